#include "core/store/records/event_kind.h"

#include <jansson.h>

#include "base/str.h"
#include "core/domain/passed.h"
#include "core/store/early_move.h"
#include "core/store/internal.h"

/* `turn`, the op's position in the order of effects, is normally its row number times TURN_STEP.
 * Any other value means that the op was held back until a later op arrived. Its row then comes
 * before that op's, so all earlier rows are searched. */
const char *event_kind_find(struct store *store, int64_t turn, const char *stored)
{
    if (!is_hub(store) || !str_equal(stored, op_kind_word(OP_REFUSE))) {
        return stored;
    }
    int64_t last = turn / TURN_STEP, first = turn % TURN_STEP == 0 ? last : 0;
    struct query *row = db_query(
        store->db,
        "SELECT body FROM op WHERE n BETWEEN ?1 AND ?2 AND turn = ?3 ORDER BY n DESC LIMIT 1",
        "iii", first, last, turn);
    json_auto_t *body = query_next(row) ? json_loads(query_text(row, 0), 0, nullptr) : nullptr;
    query_end(row);
    bool is_referral = row_int(body, "referred") == 1;
    return is_referral ? EVENT_REFERRAL : stored;
}

void event_kind_put(const char *kind, struct buf *out)
{
    put_text(out, "kind", kind);
}

/* The JSON members "step", "is" and "event" are tried before "kind", because events stored by
 * releases up to 0.8 have the newer kinds in one of those. */
const char *event_kind_read(const json_t *event)
{
    const char *kind = row_text(event, row_text(event, "step")[0] != '\0' ? "step" : "is");
    kind = kind[0] != '\0' ? kind : row_text(event, "event");
    return kind[0] != '\0' ? kind : row_text(event, "kind");
}
