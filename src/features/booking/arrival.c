#include "features/booking/arrival.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "features/booking/absence_scan.h"
#include "features/booking/places.h"

constexpr int FAILURES_MAX = 10;
constexpr int FAILURES_S = 10 * MINUTE_S;
/* Failed check-ins are counted among this many of the kiosk's latest ops. */
constexpr int RECENT_OPS = 300;
/* A visitor at the kiosk waits at most this long for the hub's verdict on a check-in. */
constexpr int WAITS_S = 10;

/* `verdict.next` has room for this many tickets, each followed by a space. */
constexpr int BOOKINGS_MAX = (CONTENT_ID_SIZE - 1) / TICKET_SIZE;
static_assert(BOOKINGS_MAX > BOOKING_SHARERS_MAX, "the first booking and all sharers fit");

/* The bookings of one phone number in one session. */
struct number_bookings {
    struct awaited_booking {
        char ticket[TICKET_SIZE];
        int32_t seats;
        instant turn_at; /* the start of a newly assigned time slot, or 0 */
        bool has_lapsed;
    } awaited[BOOKINGS_MAX];
    int awaited_n;
    int32_t awaited_people;
    int all_n; /* all bookings, including those that are checked in or have no place */
    bool has_come;
};

bool arrival_is_open(const struct session_plan *plan, instant now)
{
    return !plan->is_withdrawn && plan->series->bookable.capacity > 0 &&
           booking_check_in_opens(plan->starts_at) <= now && now < plan->ends_at;
}

bool arrival_takes_number(const struct series *series)
{
    return !series->is_confidential && !series->is_collected;
}

bool arrival_is_in_op(const struct application *a)
{
    return a->kind == OP_CHECK_IN && a->body.ticket[0] == '\0';
}

static bool is_unattended(const struct application *a)
{
    return row_int(a->body.json, "offline") != 0 || a->context->arrived_at - a->judged_at > WAITS_S;
}

/* Returns whether a check-in by phone number is possible for this session at all. The result does
 * not depend on which phone number was typed. */
static bool is_possible(struct application *a)
{
    struct session_plan plan;
    char station[KIOSK_ID_SIZE];
    return a->envelope != nullptr && a->envelope->has_contact &&
           session_lookup(a->store, a->body.session, &plan) &&
           arrival_is_open(&plan, a->judged_at) && arrival_takes_number(plan.series) &&
           station_of_op(a, station) && catalogue_is_for(plan.series->station, station);
}

/* Returns when the op's kiosk may try a check-in by phone number again after too many failures, or
 * 0 if it may now. */
static instant find_pause_end(struct application *a)
{
    return db_int(a->store->db, 0,
                  "SELECT judged_at + ?5 FROM op WHERE kiosk = ?1 AND incarnation = ?2 AND seq > ?3"
                  " AND kind = 'check_in' AND ticket IS NULL AND reason = 'unknown_ticket'"
                  " AND judged_at > ?4 AND judged_at <= ?4 + ?5"
                  " ORDER BY seq DESC LIMIT 1 OFFSET ?6",
                  "siiiii", a->op->kiosk, a->op->incarnation, a->op->seq - RECENT_OPS,
                  a->judged_at - FAILURES_S, (int64_t)FAILURES_S, (int64_t)FAILURES_MAX - 1);
}

/* Adds `ticket`, one of the bookings made with the typed phone number, to `bookings` if it can be
 * checked in. `claimed` counts the free places that this op already gives to that phone's other
 * bookings which hold no place, such as those marked as missed. */
static void consider(struct application *a, const char *ticket, int32_t *claimed,
                     struct number_bookings *bookings)
{
    struct application one = *a;
    struct booking_row row;
    (void)str_copy(one.body.ticket, sizeof one.body.ticket, ticket);
    if (!booking_read(&one, ticket, &row)) {
        return;
    }
    int32_t seats = row.seats;
    bookings->all_n += row.facts.state != BOOKING_CANCELLED;
    bookings->has_come |= row.facts.state == BOOKING_CHECKED_IN;
    row.seats += *claimed;
    struct verdict verdict = check_in_decide(&one, &row);
    if (verdict.code != VERDICT_ACCEPTED || bookings->awaited_n == BOOKINGS_MAX) {
        return;
    }
    struct awaited_booking *booking = &bookings->awaited[bookings->awaited_n++];
    *booking = (struct awaited_booking){
        .seats = seats, .turn_at = verdict.turn_at, .has_lapsed = verdict.pool[0] != '\0'};
    (void)str_copy(booking->ticket, sizeof booking->ticket, ticket);
    bookings->awaited_people += seats;
    *claimed += row.facts.state != BOOKING_BOOKED ? seats : 0;
}

/* Finds the bookings of the op's phone number for its session. The one that is most likely meant
 * comes first. */
static struct number_bookings find_bookings(struct application *a)
{
    struct number_bookings bookings = {};
    int32_t claimed = 0;
    struct session_plan plan;
    bool is_room = session_lookup(a->store, a->body.session, &plan) && plan.series->is_room;
    instant early_s = a->judged_at - booking_check_in_opens(a->judged_at);
    struct query *query =
        db_query(a->store->db,
                 "SELECT b.ticket FROM envelope e JOIN booking b ON b.op = e.op"
                 " WHERE e.contact = ?1 AND b.state <> 'refused' AND (b.session = ?2"
                 " OR (b.programme = ?3 AND b.ends_at > ?4 AND b.starts_at <= ?5))"
                 " ORDER BY CAST(b.state <> 'booked' AS INTEGER), " BOOKING_OWN_TIME ", b.op",
                 "bssii", a->envelope->contact, (size_t)HASH_SIZE, a->body.session,
                 is_room ? plan.series->id : "", a->judged_at, a->judged_at + early_s);
    while (query_next(query)) {
        char ticket[TICKET_SIZE];
        (void)str_copy(ticket, sizeof ticket, query_text(query, 0));
        consider(a, ticket, &claimed, &bookings);
    }
    return bookings;
}

static int32_t count_people(const struct number_bookings *bookings, unsigned chosen)
{
    int32_t people = 0;
    for (int i = 0; i < bookings->awaited_n; i++) {
        people += (chosen >> i & 1) != 0 ? bookings->awaited[i].seats : 0;
    }
    return people;
}

/* Chooses which of a phone number's bookings to check in when `people` have come, and returns them
 * as a bit mask. It takes the first set of bookings that has enough seats with the fewest to spare.
 * With 0 people, or more than were booked, it returns all bookings. */
static unsigned choose(const struct number_bookings *bookings, int32_t people)
{
    const unsigned all = (1U << bookings->awaited_n) - 1;
    unsigned best = all;
    for (unsigned chosen = 1; people > 0 && chosen < all; chosen++) {
        int32_t held = count_people(bookings, chosen);
        if (held >= people && held < count_people(bookings, best)) {
            best = chosen;
        }
    }
    return best;
}

/* Sets the verdict that checks in the bookings in the bit mask `chosen`. A verdict holds only one
 * new time slot, so if several latecomers need one, the op's effect finds the others by itself. */
static void accept(struct application *a, const struct number_bookings *bookings, unsigned chosen)
{
    struct verdict *verdict = &a->verdict;
    size_t len = 0;
    verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    verdict->rank = bookings->all_n > 1 ? count_people(bookings, chosen) : 0;
    for (int i = 0; i < bookings->awaited_n; i++) {
        const struct awaited_booking *booking = &bookings->awaited[i];
        if ((chosen >> i & 1) == 0) {
            continue;
        }
        verdict->turn_at = len == 0 ? booking->turn_at : verdict->turn_at;
        if (booking->has_lapsed) {
            (void)str_copy(verdict->pool, sizeof verdict->pool, "hub");
        }
        memcpy(verdict->next + len, booking->ticket, TICKET_SIZE - 1);
        len += TICKET_SIZE;
        verdict->next[len - 1] = ' ';
    }
    verdict->next[len] = '\0';
}

static void judge_number(struct application *a)
{
    bool is_attended = !is_unattended(a);
    a->verdict.until = is_attended ? find_pause_end(a) : 0;
    if (a->verdict.until != 0) {
        verdict_set(a, VERDICT_REFUSED, REASON_TOO_MANY_HERE);
        return;
    }
    const struct number_bookings bookings = find_bookings(a);
    if (bookings.awaited_n == 0 && !bookings.has_come) {
        verdict_set(a, VERDICT_REFUSED,
                    is_attended ? REASON_UNKNOWN_TICKET : REASON_NOT_ALLOWED_NOW);
    } else if (bookings.awaited_n > 1 && a->body.seats == 0 && is_attended) {
        verdict_set(a, VERDICT_REFUSED, REASON_PARTY_SIZE);
        a->verdict.limit = bookings.awaited_people;
    } else {
        accept(a, &bookings, choose(&bookings, a->body.seats));
    }
}

void arrival_judge(struct application *a)
{
    if (a->body.session[0] == '\0') {
        verdict_set(a, VERDICT_PARKED, REASON_BAD_BODY);
    } else if (!is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    } else if (!is_possible(a)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_OPEN);
    } else {
        judge_number(a);
    }
}

void arrival_effect(struct application *a)
{
    const size_t len = strlen(a->verdict.next);
    for (size_t at = 0; is_hub(a->store) && at + TICKET_SIZE <= len; at += TICKET_SIZE) {
        struct application one = *a;
        struct booking_row row;
        memcpy(one.body.ticket, a->verdict.next + at, TICKET_SIZE - 1);
        one.body.ticket[TICKET_SIZE - 1] = '\0';
        one.verdict.turn_at = at == 0 ? a->verdict.turn_at : 0;
        if (booking_read(&one, one.body.ticket, &row)) {
            check_in_apply(&one, &row);
        }
    }
}

void arrival_follow_late_booking(struct application *a)
{
    if (a->kind != OP_BOOK || a->envelope == nullptr || !a->envelope->has_contact ||
        a->context->arrived_at - a->judged_at <= WAITS_S) {
        return;
    }
    instant tried_at =
        db_int(a->store->db, 0,
               "SELECT o.judged_at FROM envelope e JOIN op o ON o.n = e.op WHERE e.contact = ?1"
               " AND o.kind = 'check_in' AND o.reason IN('unknown_ticket', 'not_allowed_now')"
               " AND o.body ->> 'session' = ?2 AND o.judged_at >= ?3 ORDER BY o.n LIMIT 1",
               "bsi", a->envelope->contact, (size_t)HASH_SIZE, a->body.session, a->judged_at);
    if (tried_at != 0) {
        absence_keep_arrival(a->store, a->body.ticket, tried_at);
    }
}
