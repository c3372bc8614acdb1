/* The invariants, which are checked after every move. */
#include "core/domain/turn.h"
#include "support/check.h"
#include "system/moves/told.h"

#define CLOCK(at) text_clock(&told->walk.phone.arena, at)

/* The test's own count of the places and chairs that the holders' pages account for. */
struct room {
    int32_t seats, phone_seats;
    int32_t turns_n, chairs, load[TURNS_MAX];
};

static instant find_turn_start(const struct told *told, int32_t turn)
{
    return told->starts_at + (instant)turn * told->series->bookable.turn_s;
}

/* Seats a party in consecutive time slots, starting at the slot `turn`. Returns false if it does
 * not fit. */
static bool seat_party(struct room *room, int32_t turn, int32_t seats)
{
    for (; seats > 0 && turn < room->turns_n && room->load[turn] < room->chairs; turn++) {
        for (; seats > 0 && room->load[turn] < room->chairs; seats--) {
            room->load[turn]++;
        }
    }
    return seats == 0;
}

static int32_t count_people(const struct told *told, const struct holder *holder, bool is_there)
{
    return is_there && NOW >= told->starts_at && holder->came > 0 ? holder->came
                                                                  : holder->page.seats;
}

static bool counts_for_phones(const struct holder *holder)
{
    return holder->is_by_phone ||
           (holder->resized_from > 0 && holder->page.seats > holder->resized_from);
}

static struct room count_room(const struct told *told, bool is_there)
{
    const struct bookable *rules = &told->series->bookable;
    struct room room = {.seats = rules->capacity,
                        .phone_seats = rules->capacity - rules->kiosk_places};
    if (rules->turn_s > 0) {
        room.turns_n = (int32_t)(told->ends_at - told->starts_at) / rules->turn_s;
        room.chairs = (rules->capacity + room.turns_n - 1) / room.turns_n;
    }
    for (int32_t turn = -1; turn < room.turns_n; turn++) {
        for (const struct holder *one = told->holders; one < told->holders + told->walk.slips;
             one++) {
            int32_t seats = booking_has_place(one->page.status) && !one->is_unsent
                                ? count_people(told, one, is_there)
                                : 0;
            if (turn < 0) {
                room.seats -= seats;
                room.phone_seats -= counts_for_phones(one) ? seats : 0;
            }
            bool begins =
                one->page.is_own_time && one->page.comes_at == find_turn_start(told, turn);
            for (int32_t next = turn; begins && seats > 0 && next < room.turns_n;) {
                bool is_seated = seat_party(&room, next, 1);
                seats -= is_seated;
                next += !is_seated;
            }
        }
    }
    return room;
}

static bool fits(const struct told *told, int32_t seats, bool is_by_phone, bool is_there)
{
    const struct room room = count_room(told, is_there);
    bool has_turn = room.turns_n == 0;
    for (int32_t turn = 0; turn < room.turns_n; turn++) {
        struct room tried = room;
        has_turn |= find_turn_start(told, turn + is_there) > NOW && seat_party(&tried, turn, seats);
    }
    return has_turn && seats <= room.seats - told->lent &&
           (!is_by_phone || seats <= room.phone_seats);
}

/* ---- the rules; each returns what is wrong, or NULL ---- */

static const char *check_start_is_kept(struct told *told, int slip)
{
    const struct holder *holder = &told->holders[slip];
    const struct terms *was = &holder->page_before, *is = &holder->page;
    bool has_moved = was->is_own_time && (!is->is_own_time || is->comes_at != was->comes_at);
    return told->wish.slip == slip && told->wish.keeps_start && has_moved
               ? FORMAT("she had %s", CLOCK(was->comes_at))
               : nullptr;
}

/* Returns whether a party that has not shown up may still hold its places. It keeps them until the
 * kiosk has synced, because it may have checked in there. */
static bool may_be_held(const struct told *told)
{
    bool is_held = false;
    for (const struct holder *one = told->holders; one < told->holders + told->walk.slips; one++) {
        is_held |= one->page.status == BOOKING_STATUS_MISSED &&
                   (told->is_offline || one->page_before.status != BOOKING_STATUS_MISSED);
    }
    return is_held;
}

static const char *check_no_waiter_fits(struct told *told, int slip)
{
    const struct holder *holder = &told->holders[slip];
    return holder->page.status == BOOKING_STATUS_WAITING && !may_be_held(told) &&
                   fits(told, holder->page.seats, counts_for_phones(holder), false)
               ? FORMAT("%d wait", (int)holder->page.seats)
               : nullptr;
}

static const char *check_no_refused_party_fits(struct told *told, int slip)
{
    const struct wish *wish = &told->wish;
    return slip == 0 && wish->is_refused && !may_be_held(told) &&
                   fits(told, wish->seats, wish->is_by_phone, wish->is_there)
               ? FORMAT("%d were refused", (int)wish->seats)
               : nullptr;
}

static const char *check_kept_places_stay_kept(struct told *told, int slip)
{
    const struct holder *holder = &told->holders[slip];
    bool is_promoted = holder->page_before.status == BOOKING_STATUS_WAITING &&
                       booking_has_place(holder->page.status);
    return is_promoted && counts_for_phones(holder) && count_room(told, false).phone_seats < 0
               ? "she has moved up into one"
               : nullptr;
}

static const char *check_phones_may_wait(struct told *told, int slip)
{
    const struct bookable *rules = &told->series->bookable;
    int32_t waiting = told->wish.seats;
    for (const struct holder *one = told->holders; one < told->holders + told->walk.slips; one++) {
        waiting += one->page.status == BOOKING_STATUS_WAITING ? one->page.seats : 0;
    }
    return slip == 0 && told->wish.is_refused && told->wish.is_by_phone &&
                   waiting <= rules->waiting_max &&
                   told->wish.seats <= rules->capacity - rules->kiosk_places
               ? "the list has room"
               : nullptr;
}

static const char *check_a_place_has_a_turn(struct told *told, int slip)
{
    const struct holder *holder = &told->holders[slip];
    return told->series->bookable.turn_s > 0 && holder->page.status == BOOKING_STATUS_BOOKED &&
                   !holder->is_unsent && !holder->was_promised && !holder->page.is_own_time
               ? "she has none"
               : nullptr;
}

static const char *check_no_time_is_past(struct told *told, int slip)
{
    constexpr int MOVE_S = MINUTE_S; /* The last move was made at most this many seconds ago. */
    const struct holder *holder = &told->holders[slip];
    const struct terms *was = &holder->page_before, *is = &holder->page;
    bool is_given = booking_is_open(is->status) && booking_has_place(is->status) &&
                    (!booking_has_place(was->status) || was->comes_at != is->comes_at);
    if (is_given && is->is_own_time && is->comes_at < NOW - MOVE_S) {
        return FORMAT("she is to come at %s", CLOCK(is->comes_at));
    }
    return is_given && is->limit_at != 0 && is->limit_at < NOW - MOVE_S
               ? FORMAT("she is to come by %s", CLOCK(is->limit_at))
               : nullptr;
}

static const char *check_no_time_precedes_her_turn(struct told *told, int slip)
{
    struct holder *holder = &told->holders[slip];
    instant shown = holder->early_limit != 0 ? holder->early_limit : holder->early_time;
    if (!holder->page.is_own_time) {
        return nullptr;
    }
    holder->early_time = holder->early_limit = 0;
    return shown != 0 && shown < holder->page.comes_at
               ? FORMAT("she read %s, and has %s", CLOCK(shown), CLOCK(holder->page.comes_at))
               : nullptr;
}

static const char *check_a_scan_leaves_cancelling(struct told *told, int slip)
{
    const struct holder *holder = &told->holders[slip];
    const struct terms *was = &holder->page_before, *is = &holder->page;
    if (was->status != BOOKING_STATUS_BOOKED || was->comes_at <= NOW + HOUR_S) {
        return nullptr;
    }
    /* An offline kiosk decides by the booking's time as it last knew it. If the holder has changed
     * the booking since, only her phone page has to offer to cancel. */
    if (told->wish.slip == slip && told->wish.is_scan && !holder->is_outdated &&
        !told->wish.scan_offers_cancel) {
        return "the kiosk does not offer it";
    }
    /* A check-in by a scan at an offline kiosk takes effect only when the kiosk is online again. */
    return is->status == BOOKING_STATUS_CHECKED_IN && !is->offers_cancel
               ? "her page does not offer it"
               : nullptr;
}

static const struct {
    const char *name;
    const char *(*check)(struct told *told, int slip);
} rules[] = {
    {"resizing keeps her start", check_start_is_kept},
    {"no waiting party fits", check_no_waiter_fits},
    {"no refused party fits", check_no_refused_party_fits},
    {"the kiosk's places stay kept", check_kept_places_stay_kept},
    {"a phone may join the waiting list", check_phones_may_wait},
    {"a place has a turn", check_a_place_has_a_turn},
    {"no time is past when it is given", check_no_time_is_past},
    {"no time precedes her turn", check_no_time_precedes_her_turn},
    {"a scan long before her time leaves cancelling on offer", check_a_scan_leaves_cancelling},
};

void told_check(struct told *told)
{
    for (size_t i = 0; i < sizeof rules / sizeof rules[0]; i++) {
        for (int slip = 0; slip < told->walk.slips; slip++) {
            const char *wrong = rules[i].check(told, slip);
            if (wrong != nullptr && (told->broken & 1U << i) == 0) {
                told->broken |= 1U << i;
                check_fail("%s: %s, on slip %d of %s at %s; seed %lld:%s", rules[i].name, wrong,
                           slip, told->series->id, CLOCK(NOW), (long long)told->seed,
                           told->walk.history);
            }
        }
    }
}
