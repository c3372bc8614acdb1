#include "service/staff_api/there.h"

#include <stdlib.h>

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/timetable.h"
#include "core/domain/booking.h"
#include "core/store/body.h"
#include "core/store/records/query.h"
#include "features/booking/attendance.h"
#include "features/booking/free_places.h"
#include "features/booking/free_turns.h"
#include "features/booking/session_off.h"
#include "lib/db/rehearsal.h"

/* By the rule that will judge the op. */
static struct booking_offer offer_of(const struct desk *desk, const struct series *series,
                                     const struct coming_session *session)
{
    struct session_counts counts =
        query_session_counts(desk->store, session->id, series->bookable.capacity);
    struct booking_facts facts = {.has_clock = true,
                                  .owns_pool = true,
                                  .is_drawn_on_hub = true,
                                  .by_staff = true,
                                  .is_there = true,
                                  .is_withdrawn = session->is_withdrawn,
                                  .pool_left = counts.left,
                                  .waiting_parties = counts.waiting_parties,
                                  .waiting_seats = counts.waiting_seats};
    booking_facts_of_session(&series->bookable, session->starts_at, session->ends_at, &facts);
    if (counts.left >= facts.party_max) { /* Otherwise the hub has asked for its places back. */
        facts.pool_left = free_places_count(desk->store, session->id, &facts);
    }
    facts.pool_left += free_places_count_spare(desk->store, session->id, desk->now);
    free_turns_gather(desk->store, session->id, &series->bookable, desk->now, &facts);
    return booking_offer(&facts, desk->now);
}

/* Staff who may book it for a caller give places, too. */
static bool may_let_in(const struct desk *desk, const struct series *series)
{
    const struct right_matter matter = {
        .is_booking = true, .is_of_station = true, .is_confidential = series->is_confidential};
    return member_may(desk->member.role, RIGHT_JOT, &matter);
}

/* False: nobody is let in there now, or everybody, or not by this member. */
static bool put_one(const struct desk *desk, const struct coming_session *session,
                    const char *separator, struct buf *out)
{
    const struct series *series =
        timetable_series_of(store_catalogue(desk->store), NULL, session->id);
    if (series == NULL || series->is_room || series->bookable.capacity == 0 ||
        !may_let_in(desk, series)) {
        return false;
    }
    struct booking_offer offer = offer_of(desk, series, session);
    bool is_full = offer.verdict.code == VERDICT_REFUSED;
    if (is_full && offer.verdict.reason != REASON_FULL) {
        return false;
    }
    buf_puts(out, separator);
    buf_puts(out, "{\"session\":");
    buf_put_json(out, session->id);
    buf_puts(out, ",\"title\":");
    query_title_json(desk->store, session->programme, false, out);
    put_int(out, "starts_at", session->starts_at);
    put_int(out, "left", offer.left);
    put_int(out, "party_most", is_full ? 0 : offer.party_most);
    buf_putc(out, '}');
    return true;
}

void there_put(const struct desk *desk, struct buf *out)
{
    struct arena arena = {0};
    struct coming_session *all = NULL;
    /* Nobody is let in before the check-in opens. */
    instant latest_start = desk->now + (desk->now - booking_check_in_opens(desk->now));
    struct session_range soon = {.from = desk->now, .until = day_of_instant(latest_start) + 1};
    size_t n = session_off_between(desk->store, desk->member.station, soon, &arena, &all);
    const char *separator = "";
    for (struct rehearsal r = db_rehearse(store_db(desk->store), n); rehearsal_next(&r);) {
        (void)query_session_counts(desk->store, all[r.i].id, 0);
    }
    buf_puts(out, "{\"there\":[");
    for (size_t i = 0; i < n; i++) {
        separator = put_one(desk, &all[i], separator, out) ? "," : separator;
    }
    buf_puts(out, "]}");
    arena_fini(&arena);
}

void there_put_body(const char *ticket, const char *session, instant starts_at, int32_t seats,
                    const char *member, bool is_only_counted, struct buf *out)
{
    buf_puts(out, "{\"ticket\":");
    buf_put_json(out, ticket);
    put_text(out, "session", session);
    put_int(out, "seats", seats);
    put_text(out, "pool", "hub");
    put_int(out, "starts_at", starts_at);
    put_int(out, "there", 1);
    if (is_only_counted) {
        put_int(out, ATTENDANCE_FIELD, 1);
    }
    put_int(out, "came", seats);
    put_text(out, "helper", member);
    buf_putc(out, '}');
}
