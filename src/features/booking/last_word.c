/* What the holder of a booking said last, where they said it at several terminals. */
#include "features/booking/places.h"

bool last_word_is_later(struct application *a, enum op_kind kind)
{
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
