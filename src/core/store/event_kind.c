#include "core/store/event_kind.h"

#include <jansson.h>

#include "base/str.h"
#include "core/domain/passed.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"

void event_kind_put(const char *kind, struct buf *out)
{
    bool is_step = str_starts(kind, JOB_EVENT_START) || str_equal(kind, op_kind_word(OP_MERGE)) ||
                   str_equal(kind, op_kind_word(OP_RECLASSIFY)) || str_equal(kind, "carried_on");
    const char *words = is_step ? text_word(LANG_ZH, "event", kind) : NULL;
    if (words != NULL) {
        put_text(out, "kind", words);
        put_text(out, "step", kind);
        return;
    }
    /* Kiosks of release 9652cf89 have room for 23 bytes of these words. */
    bool is_new = str_equal(kind, op_kind_word(OP_REPLY));
    put_text(out, "kind", is_new ? text_get(LANG_ZH, MSG_EVENT_REPLY) : kind);
    if (is_new) {
        put_text(out, "is", kind);
    }
}

const char *event_kind_read(const json_t *event)
{
    const char *kind = row_text(event, row_text(event, "step")[0] != '\0' ? "step" : "is");
    return kind[0] != '\0' ? kind : row_text(event, "kind");
}
