#include "service/staff_api/session_offers.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "core/content/catalogue/timetable.h"
#include "core/store/records/query.h"
#include "features/booking/free_places.h"
#include "features/booking/free_turns.h"

static void add_offer(struct store *store, const struct session_ref *ref, struct session_plan plan,
                      instant now, struct buf *offers)
{
    const struct series *series = plan.series;
    struct session_offer one = {.series = series,
                                .starts_at = plan.starts_at,
                                .ends_at = plan.ends_at,
                                .where = plan.where};
    session_id_make(series->id, ref->day, ref->start_s, one.id);
    struct session_counts counts = query_session_counts(store, one.id, series->bookable.capacity);
    struct booking_facts facts = {.has_clock = true,
                                  .owns_pool = true,
                                  .is_drawn_on_hub = true,
                                  .by_staff = true,
                                  .is_withdrawn = plan.is_withdrawn,
                                  .pool_left = counts.left,
                                  .waiting_parties = counts.waiting_parties,
                                  .waiting_seats = counts.waiting_seats};
    booking_facts_of_session(&series->bookable, plan.starts_at, plan.ends_at, &facts);
    free_turns_gather(store, one.id, &series->bookable, now, &facts);
    one.offer = booking_offer(&facts, now);
    if (one.offer.left > 0 && counts.left < counts.capacity) {
        one.offer.left = free_places_count(store, one.id, &facts);
    }
    if (one.offer.verdict.code != VERDICT_REFUSED || one.offer.verdict.reason == REASON_FULL) {
        buf_append(offers, &one, sizeof one);
    }
}

static int by_start(const void *a, const void *b)
{
    const struct session_offer *x = a, *y = b;
    if (x->starts_at != y->starts_at) {
        return x->starts_at < y->starts_at ? -1 : 1;
    }
    return strcmp(x->id, y->id);
}

size_t session_offers_list(struct store *store, const struct series *series, instant now,
                           struct arena *arena, struct session_offer **out)
{
    day_number today = day_of_instant(now);
    struct session_walk walk = timetable_walk(store_catalogue(store), series, today - 1,
                                              today + series->bookable.opens_days);
    SCOPED_BUF offers = {};
    while (timetable_next(&walk)) {
        if (walk.plan.series->bookable.capacity > 0) {
            add_offer(store, &walk.ref, walk.plan, now, &offers);
        }
    }
    size_t n = offers.len / sizeof **out;
    *out = arena_array(arena, n + 1, sizeof **out);
    if (n > 0) {
        qsort(memcpy(*out, offers.data, offers.len), n, sizeof **out, by_start);
    }
    return n;
}
