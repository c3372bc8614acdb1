#include "core/domain/booking.h"

#include <assert.h>
#include <stddef.h>

#include "base/str.h"

enum { CHECK_IN_BEFORE_S = HOUR_S, SHARE_LENT = 5, CAPACITY_LENT_MIN = 10 };

static struct verdict answer(enum verdict_code code, enum reason reason, instant judged_at)
{
    return (struct verdict){.code = code, .reason = reason, .judged_at = judged_at, .left = -1};
}

static struct verdict refuse_with_limit(enum reason reason, int32_t limit, instant judged_at)
{
    struct verdict verdict = answer(VERDICT_REFUSED, reason, judged_at);
    verdict.limit = limit;
    return verdict;
}

static struct verdict refuse_until(enum reason reason, instant until, instant judged_at)
{
    struct verdict verdict = answer(VERDICT_REFUSED, reason, judged_at);
    verdict.until = until;
    return verdict;
}

static bool is_over(int32_t count, int32_t limit)
{
    return limit > 0 && count >= limit;
}

instant booking_check_in_opens(instant starts_at)
{
    return starts_at - CHECK_IN_BEFORE_S;
}

bool booking_may_leave(enum booking_state state, bool is_collected, instant comes_at, instant now)
{
    return !is_collected && state == BOOKING_CHECKED_IN && now < comes_at;
}

instant booking_find_deadline(const struct booking_facts *facts)
{
    if (facts->is_there) {
        return facts->ends_at;
    }
    return facts->by_staff && facts->closes_at < facts->starts_at ? facts->starts_at
                                                                  : facts->closes_at;
}

struct verdict booking_judge_contact(const struct booking_facts *facts, instant judged_at)
{
    int32_t most = facts->is_sharer ? BOOKING_SHARERS_MAX : 1;
    if (facts->has_contact && facts->contact_in_session >= most) {
        return refuse_with_limit(REASON_ALREADY_BOOKED, most, judged_at);
    }
    if (!facts->by_staff && facts->has_contact && facts->contact_in_session == 0 &&
        is_over(facts->contact_open, facts->limits.open_per_contact)) {
        return refuse_with_limit(REASON_TOO_MANY_BOOKINGS, facts->limits.open_per_contact,
                                 judged_at);
    }
    if (!facts->by_staff && !facts->has_contact &&
        is_over(facts->kiosk_recent, facts->limits.per_kiosk_10_min)) {
        return refuse_with_limit(REASON_TOO_MANY_HERE, facts->limits.per_kiosk_10_min, judged_at);
    }
    return answer(VERDICT_ACCEPTED, REASON_NONE, judged_at);
}

/* What does not depend on room; code ACCEPTED means that nothing speaks against it so far. */
static struct verdict judge_standing(const struct booking_facts *facts, int32_t seats,
                                     instant judged_at)
{
    if (!facts->session_exists || facts->is_withdrawn) {
        return answer(VERDICT_REFUSED, REASON_UNKNOWN_SESSION, judged_at);
    }
    if (facts->is_closed_to_phones) {
        return answer(VERDICT_REFUSED, REASON_NO_RIGHT, judged_at);
    }
    if (seats < 1) {
        return answer(VERDICT_REFUSED, REASON_BAD_BODY, judged_at);
    }
    if (seats > facts->party_max) {
        return refuse_with_limit(REASON_PARTY_SIZE, facts->party_max, judged_at);
    }
    if (facts->more_slots > 0 && facts->more_slots >= facts->slots_max) {
        return refuse_with_limit(REASON_TOO_LONG, facts->slots_max, judged_at);
    }
    if (!facts->has_clock) {
        return answer(VERDICT_PROVISIONAL, REASON_NO_CLOCK, judged_at);
    }
    instant opens_at = facts->is_there ? booking_check_in_opens(facts->starts_at) : facts->opens_at;
    instant closes_at = booking_find_deadline(facts);
    if (judged_at < opens_at) {
        return refuse_until(REASON_NOT_OPEN, opens_at, judged_at);
    }
    if (judged_at >= closes_at) {
        return refuse_until(REASON_CLOSED, closes_at, judged_at);
    }
    return booking_judge_contact(facts, judged_at);
}

/* The places of the pool that this visitor may have. */
static int32_t places_left(const struct booking_facts *facts)
{
    return facts->is_by_phone && facts->phone_left < facts->pool_left ? facts->phone_left
                                                                      : facts->pool_left;
}

int32_t booking_count_room(const struct booking_facts *facts)
{
    int32_t seats = places_left(facts);
    seats = facts->has_turns && facts->turn_most < seats ? facts->turn_most : seats;
    return seats > 0 ? seats : 0;
}

bool booking_fit(const struct booking_facts *facts, int32_t seats)
{
    return seats <= booking_count_room(facts);
}

static struct verdict promise(const struct booking_facts *facts, int32_t seats, instant judged_at)
{
    struct verdict verdict = answer(VERDICT_ACCEPTED, REASON_NONE, judged_at);
    verdict.left = facts->pool_left - seats;
    return verdict;
}

static struct verdict judge_hub_pool(const struct booking_facts *facts, int32_t seats,
                                     instant judged_at)
{
    bool may_wait = !facts->is_there && (!facts->is_by_phone || seats <= facts->phone_share);
    if (booking_fit(facts, seats)) {
        return promise(facts, seats, judged_at);
    }
    if (may_wait && (int64_t)facts->waiting_seats + seats <= facts->waiting_max) {
        struct verdict verdict = answer(VERDICT_WAITING, REASON_NONE, judged_at);
        verdict.rank = facts->waiting_parties + 1;
        return verdict;
    }
    struct verdict verdict = answer(VERDICT_REFUSED, REASON_FULL, judged_at);
    verdict.left = booking_count_room(facts);
    return verdict;
}

struct verdict booking_judge(const struct booking_facts *facts, int32_t seats, instant judged_at)
{
    struct verdict standing = judge_standing(facts, seats, judged_at);
    if (standing.code != VERDICT_ACCEPTED) {
        return standing;
    }
    if (!facts->owns_pool) {
        return answer(VERDICT_PROVISIONAL, REASON_AWAITING_HUB, judged_at);
    }
    if (facts->is_drawn_on_hub) {
        return judge_hub_pool(facts, seats, judged_at);
    }
    if (seats <= facts->pool_left) {
        return promise(facts, seats, judged_at);
    }
    return answer(VERDICT_PROVISIONAL, REASON_NO_ALLOTMENT, judged_at);
}

void booking_facts_of_session(const struct bookable *bookable, instant starts_at, instant ends_at,
                              struct booking_facts *facts)
{
    facts->session_exists = true;
    facts->starts_at = starts_at;
    facts->ends_at = ends_at;
    facts->opens_at = session_opens_at(bookable, starts_at);
    facts->closes_at = session_closes_at(bookable, starts_at);
    facts->party_max = bookable->party_max;
    facts->waiting_max = bookable->waiting_max;
    facts->slots_max = bookable->slots_max;
}

void booking_facts_of_phone(const struct bookable *bookable, int32_t phone_seats,
                            struct booking_facts *facts)
{
    facts->is_by_phone = true;
    facts->is_closed_to_phones = !bookable->is_by_phone;
    facts->phone_share =
        bookable->kiosk_places > 0 ? bookable->capacity - bookable->kiosk_places : INT32_MAX;
    facts->phone_left = facts->phone_share - phone_seats;
}

void booking_facts_add_slot(struct booking_facts *facts, const struct booking_facts *next)
{
    facts->more_slots++;
    facts->session_exists = facts->session_exists && next->session_exists;
    facts->is_withdrawn = facts->is_withdrawn || next->is_withdrawn;
    facts->ends_at = next->ends_at;
    facts->waiting_max = 0;
    facts->pool_left = next->pool_left < facts->pool_left ? next->pool_left : facts->pool_left;
}

struct booking_offer booking_offer(const struct booking_facts *facts, instant judged_at)
{
    struct booking_offer offer = {.verdict = booking_judge(facts, 1, judged_at)};
    if (offer.verdict.code == VERDICT_REFUSED) {
        return offer;
    }
    if (offer.verdict.code == VERDICT_ACCEPTED) {
        offer.left = places_left(facts);
    }
    offer.party_most = 1;
    while (offer.party_most < facts->party_max &&
           booking_judge(facts, offer.party_most + 1, judged_at).code == offer.verdict.code) {
        offer.party_most++;
    }
    return offer;
}

static const char *const state_words[] = {
    [BOOKING_BOOKED] = "booked",           [BOOKING_WAITING] = "waiting",
    [BOOKING_PROVISIONAL] = "provisional", [BOOKING_CANCELLED] = "cancelled",
    [BOOKING_CHECKED_IN] = "checked_in",   [BOOKING_MISSED] = "missed",
    [BOOKING_REFUSED] = "refused",
};

enum { STATE_COUNT = sizeof state_words / sizeof state_words[0] };

const char *booking_state_word(enum booking_state state)
{
    assert((size_t)state < STATE_COUNT);
    return state_words[state];
}

int booking_state_parse(const char *word)
{
    for (int i = 0; i < STATE_COUNT; i++) {
        if (str_equal(state_words[i], word)) {
            return i;
        }
    }
    return -1;
}

/* Whether the ticket may be acted upon at all; code ACCEPTED means that it may. */
static struct verdict judge_holder(const struct booking_move_facts *facts, instant judged_at)
{
    if (!facts->is_known) {
        return answer(facts->is_proven ? VERDICT_PROVISIONAL : VERDICT_REFUSED,
                      REASON_UNKNOWN_TICKET, judged_at);
    }
    if (!facts->is_proven) {
        return answer(VERDICT_REFUSED, REASON_NOT_PROVEN, judged_at);
    }
    return answer(VERDICT_ACCEPTED, REASON_NONE, judged_at);
}

struct verdict booking_judge_cancel(const struct booking_move_facts *facts, instant judged_at)
{
    struct verdict verdict = judge_holder(facts, judged_at);
    if (verdict.code != VERDICT_ACCEPTED) {
        return verdict;
    }
    if (facts->state != BOOKING_BOOKED && facts->state != BOOKING_WAITING &&
        facts->state != BOOKING_PROVISIONAL) {
        return answer(VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW, judged_at);
    }
    if (!facts->has_clock) {
        return answer(VERDICT_PROVISIONAL, REASON_NO_CLOCK, judged_at);
    }
    if (judged_at >= facts->ends_at) {
        return refuse_until(REASON_CLOSED, facts->ends_at, judged_at);
    }
    return verdict;
}

struct verdict booking_judge_check_in(const struct booking_move_facts *facts, instant judged_at)
{
    struct verdict verdict = judge_holder(facts, judged_at);
    if (verdict.code != VERDICT_ACCEPTED) {
        return verdict;
    }
    if (facts->state != BOOKING_BOOKED && facts->state != BOOKING_PROVISIONAL) {
        return answer(VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW, judged_at);
    }
    if (!facts->has_clock) {
        return answer(VERDICT_PROVISIONAL, REASON_NO_CLOCK, judged_at);
    }
    instant opens_at = booking_check_in_opens(facts->starts_at);
    if (judged_at < opens_at) {
        return refuse_until(REASON_NOT_OPEN, opens_at, judged_at);
    }
    if (judged_at >= facts->ends_at) {
        return refuse_until(REASON_CLOSED, facts->ends_at, judged_at);
    }
    if (facts->state == BOOKING_PROVISIONAL) {
        /* The visitor stands here; the hub decides the place first and then this. */
        return answer(VERDICT_PROVISIONAL, REASON_AWAITING_HUB, judged_at);
    }
    return verdict;
}

bool booking_is_asked(int32_t answer_hours, instant starts_at, instant now)
{
    return answer_hours > 0 && now < starts_at;
}

instant booking_until(instant answer_by, instant starts_at)
{
    return answer_by < starts_at ? answer_by : starts_at;
}

instant booking_answer_by(int32_t answer_hours, instant told_at, instant starts_at)
{
    return answer_hours <= 0 ? 0
                             : booking_until(told_at + answer_hours * (instant)HOUR_S, starts_at);
}

struct verdict booking_judge_accept(const struct booking_move_facts *facts, instant judged_at)
{
    struct verdict verdict = judge_holder(facts, judged_at);
    if (verdict.code != VERDICT_ACCEPTED) {
        return verdict;
    }
    if (facts->state != BOOKING_BOOKED || !facts->is_offered) {
        return answer(VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW, judged_at);
    }
    if (!facts->has_clock) {
        return answer(VERDICT_PROVISIONAL, REASON_NO_CLOCK, judged_at);
    }
    return judged_at >= facts->ends_at ? refuse_until(REASON_CLOSED, facts->ends_at, judged_at)
                                       : verdict;
}

struct verdict booking_judge_lapse(const struct booking_move_facts *facts, instant judged_at)
{
    bool is_over =
        judged_at >= facts->starts_at || (facts->answer_by != 0 && judged_at >= facts->answer_by);
    bool is_open = facts->is_known && facts->state == BOOKING_BOOKED && facts->is_offered;
    return is_open && is_over ? answer(VERDICT_ACCEPTED, REASON_NONE, judged_at)
                              : answer(VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW, judged_at);
}

int32_t booking_allotment(int32_t capacity, int32_t kiosks)
{
    if (capacity < CAPACITY_LENT_MIN || kiosks < 1) {
        return 0;
    }
    return capacity / SHARE_LENT / kiosks;
}
