#include "service/staff_api/session_offers.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/store/query.h"

static void add_offer(struct store *store, const struct series *series,
                      const struct session_ref *ref, instant now, struct buf *offers)
{
    struct session_plan plan;
    if (!catalogue_plan_session(store_catalogue(store), series, ref, &plan)) {
        return;
    }
    struct session_offer one = {.starts_at = plan.starts_at, .ends_at = plan.ends_at};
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
    one.offer = booking_offer(&facts, now);
    if (one.offer.verdict.code != VERDICT_REFUSED || one.offer.verdict.reason == REASON_FULL) {
        buf_append(offers, &one, sizeof one);
    }
}

static int by_start(const void *a, const void *b)
{
    const struct session_offer *x = a, *y = b;
    return x->starts_at != y->starts_at ? (x->starts_at < y->starts_at ? -1 : 1)
                                        : strcmp(x->id, y->id);
}

size_t session_offers_list(struct store *store, const struct series *series, instant now,
                           struct arena *arena, struct session_offer **out)
{
    const struct catalogue *catalogue = store_catalogue(store);
    const struct bookable *bookable = &series->bookable;
    day_number first = day_of_instant(now) - 1, last = first + 1 + bookable->opens_days;
    struct session_ref ref = {.start_s = -1};
    struct buf offers = {0};
    (void)str_copy(ref.bookable, sizeof ref.bookable, series->id);
    for (ref.day = first; ref.day <= last; ref.day++) {
        if (bookable->slot_s == 0) {
            add_offer(store, series, &ref, now, &offers);
            continue;
        }
        for (ref.start_s = bookable->starts_s; ref.start_s + bookable->slot_s <= bookable->ends_s;
             ref.start_s += bookable->slot_s) {
            add_offer(store, series, &ref, now, &offers);
        }
    }
    /* A session that was moved keeps the id of its first day. */
    for (size_t i = 0; i < catalogue->changes_len; i++) {
        if (session_id_parse(catalogue->changes[i].session, &ref) &&
            str_equal(ref.bookable, series->id) && (ref.day < first || ref.day > last)) {
            add_offer(store, series, &ref, now, &offers);
        }
    }
    size_t n = offers.len / sizeof **out;
    *out = arena_array(arena, n + 1, sizeof **out);
    if (n > 0) {
        qsort(memcpy(*out, offers.data, offers.len), n, sizeof **out, by_start);
    }
    buf_fini(&offers);
    return n;
}
