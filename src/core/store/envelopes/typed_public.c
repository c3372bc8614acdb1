#include "core/store/envelopes/typed_public.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/personal.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/phrase.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"

/* Reads a public text from an op's envelope. `arrived` is the envelope if the op is not stored yet,
 * and otherwise NULL. */
static const char *read_member(struct store *store, int64_t op, const struct envelope *arrived,
                               const char *member, struct arena *arena)
{
    const struct hub_keys keys = personal_make_common_keys();
    json_auto_t *opened = arrived != nullptr && arrived->box != nullptr
                              ? envelope_open_box(&keys, arrived->box, arrived->box_len)
                              : envelope_open(store, &keys, op, nullptr);
    if (opened == nullptr) {
        return nullptr;
    }
    return arena_strdup(arena, row_text(json_object_get(opened, TYPED_IN_ENVELOPE), member));
}

const char *typed_public_read(struct store *store, int64_t op, const char *member,
                              struct arena *arena)
{
    return read_member(store, op, nullptr, member, arena);
}

void typed_public_restore(struct application *a)
{
    const struct typed_row *row = typed_find_row(a->store, (int)a->kind);
    if (row == nullptr || !row->is_public ||
        !str_equal(row_text(a->body.json, row->members), TYPED_MARK)) {
        return;
    }
    SCOPED_ARENA arena = {};
    const char *words = read_member(a->store, a->n, a->envelope, row->members, &arena);
    json_object_set_new(
        a->body.json, row->members,
        json_string(words != nullptr ? words : phrase_get(LANG_ZH, MSG_STRIKE_STRUCK)));
    a->body.note = row_text(a->body.json, "note");
}
