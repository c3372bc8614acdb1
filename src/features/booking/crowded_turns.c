#include "features/booking/crowded_turns.h"

#include "core/domain/booking_sql.h"
#include "core/store/internal.h"

/* The people who need one time slot, even if staff serve the parties in the best order. */
struct demand {
    /* the people of all parties that begin in this slot, and of the largest one */
    int32_t beginning, largest;
    int32_t unfinished; /* the people of earlier parties who cannot have been served yet */
};

static void add_party(const struct turns *turns, int32_t first, int32_t seats,
                      struct demand demands[TURNS_MAX])
{
    demands[first].beginning += seats;
    demands[first].largest = seats > demands[first].largest ? seats : demands[first].largest;
    for (int32_t turn = first + 1; turn < turns->n && seats > (turn - first) * turns->at_once;
         turn++) {
        demands[turn].unfinished++;
    }
}

size_t crowded_turns_list(struct store *store, const char *session, const struct session_plan *plan,
                          instant out[TURNS_MAX])
{
    struct turns turns;
    struct demand demands[TURNS_MAX] = {};
    size_t n = 0;
    turns_begin(&turns, &plan->series->bookable, (int32_t)(plan->ends_at - plan->starts_at));
    if (turns.n == 0 || turns.at_once == 0) {
        return 0;
    }
    struct query *query =
        db_query(store->db,
                 "SELECT turn_s, " BOOKING_PEOPLE " FROM booking b WHERE session = ?1"
                 " AND turn_s >= 0 AND " BOOKING_HAS_PLACE,
                 "s", session);
    while (query_next(query)) {
        int64_t first = query_int(query, 0) / turns.turn_s;
        add_party(&turns, first < turns.n ? (int32_t)first : turns.n - 1,
                  (int32_t)query_int(query, 1), demands);
    }
    for (int32_t turn = 0; turn < turns.n; turn++) {
        /* A slot is overbooked only if the largest party could not even start in it. That party may
         * go last, and needs room only for its first person. */
        const struct demand *one = &demands[turn];
        if (one->beginning > 0 &&
            one->unfinished + one->beginning - one->largest >= turns.at_once) {
            out[n++] = plan->starts_at + (instant)turn * turns.turn_s;
        }
    }
    return n;
}
