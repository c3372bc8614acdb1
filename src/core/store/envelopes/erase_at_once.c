#include "core/store/envelopes/erase_at_once.h"

#include "core/store/internal.h"

void erase_at_once(struct application *a, int64_t op)
{
    db_run(a->store->db,
           "UPDATE envelope SET box = NULL, contact = NULL, erase_at = ?2"
           " WHERE op = ?1 AND box IS NOT NULL",
           "ii", op, a->judged_at);
}
