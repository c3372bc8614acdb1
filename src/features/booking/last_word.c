/* What the holder of a booking said last, where they said it at several terminals. */
#include "features/booking/places.h"

/* A change to the date and the number of people that a booking already has leaves no event, so it
 * is looked for among the ops that have arrived since this one was made. Releases up to 9652cf89
 * ignored such a change, and a rebuild must still do so: their verdicts name no pool. */
static bool is_rebooked_later(struct application *a)
{
    int64_t turn = a->turn != 0 ? a->turn : INT64_MAX;
    return db_int(a->store->db, 0,
                  "SELECT 1 FROM op WHERE n <= ?3 / 1024 AND n > coalesce((SELECT e.n FROM op e"
                  "  WHERE e.n <= ?3 / 1024 AND e.arrived_at <= ?2 ORDER BY e.n DESC LIMIT 1), 0)"
                  " AND ticket = ?1 AND kind = 'rebook' AND code = 'accepted' AND waits = 0"
                  " AND judged_at > ?2 AND turn < ?3 AND data ->> 'pool' IS NOT NULL LIMIT 1",
                  "sii", a->body.ticket, a->judged_at, turn) != 0;
}

bool last_word_is_later(struct application *a, enum op_kind kind)
{
    if (kind == OP_REBOOK && is_hub(a->store) && is_rebooked_later(a)) {
        return true;
    }
    return db_int(a->store->db, 0,
                  "SELECT 1 FROM ticket_event WHERE ticket = ?1 AND kind = ?2 AND at > ?3 LIMIT 1",
                  "ssi", a->body.ticket, op_kind_word(kind), a->judged_at) != 0;
}

bool last_word_was_before_absence(struct application *a, const struct booking_row *row)
{
    return row->facts.state == BOOKING_MISSED && last_word_is_later(a, OP_MISS);
}

bool last_word_is_to_come(struct application *a)
{
    return last_word_is_later(a, OP_REBOOK) || last_word_is_later(a, OP_ACCEPT);
}
