/* Booking: sessions with a capacity, parties all-or-none, a waiting list, one place per contact.
 * Pure: facts and judged time in, verdict out. A refusal carries its reason and the next free time.
 */
#ifndef CORE_DOMAIN_BOOKING_H
#define CORE_DOMAIN_BOOKING_H

#include <stdbool.h>
#include <stdint.h>

#include "core/domain/session.h"
#include "core/domain/verdict.h"

/* Dates on one slip: a month of them. People who may come to one session on one phone number. */
enum { BOOKING_DATES_MAX = 31, BOOKING_SHARERS_MAX = 3, BOOKING_SLOTS_MAX = 24 };

/* What a booking is for beside its session and places; zeroed: nothing. */
struct booking_extras {
    int32_t slots;                 /* of a room, its own among them; 0: that alone */
    int32_t guests;                /* … how many come; 0: not asked */
    char purpose[CONTENT_ID_SIZE]; /* … and what for */
    bool is_sharer;                /* somebody else has booked it with this phone number */
    instant turn_at;               /* the time that the visitor has chosen (turn.h), or 0 */
    struct further_date {
        day_number day;             /* of the session's id */
        instant starts_at, ends_at; /* as the visitor read it */
    } dates[BOOKING_DATES_MAX - 1];
    int32_t dates_n; /* each gets a ticket of its own, on the first one's slip */
};

/* Numbers from content (limits.yaml); 0: no limit. Neither binds staff. */
struct booking_limits {
    int32_t open_per_contact; /* slips; all that order meals of one event count as one */
    int32_t per_kiosk_10_min; /* bookings without a contact, except for meals */
};

struct booking_facts {
    bool session_exists; /* the series or room takes place then, in the revision in force */
    bool is_withdrawn;   /* a notice cancelled this session */
    instant starts_at, ends_at;
    instant opens_at, closes_at; /* booking is possible in [opens_at, closes_at) */
    int32_t party_max;
    int32_t more_slots, slots_max; /* of a room: how many follow the first, and the most in all */
    int32_t waiting_max;           /* places on the waiting list, 0: none is kept */
    int32_t waiting_seats;         /* seats already waiting */
    int32_t waiting_parties;
    int32_t pool_left;    /* balance of the one pool the op draws on */
    bool owns_pool;       /* whether this node may promise from it */
    bool is_drawn_on_hub; /* the pool is the hub's */
    bool has_clock;       /* judged_at may be trusted */
    bool has_contact;
    int32_t contact_in_session; /* open bookings of this contact in this session */
    int32_t contact_open;       /* slips of this contact with an open booking, sharers' aside */
    bool is_sharer;       /* somebody else than who has booked this session with that contact */
    int32_t kiosk_recent; /* bookings without a contact at this kiosk in the ten minutes
                             before judged_at: with one, six in a row are a queue */
    bool by_staff;        /* Staff may book until the start, whatever the deadline is. */
    /* Staff let in who stands there without a booking: possible as long as who has one may check
     * in, and nobody is put on a waiting list. */
    bool is_there;
    /* The visitor asks on their own phone; booking_facts_of_phone sets these. */
    bool is_by_phone, is_closed_to_phones;
    int32_t phone_share, phone_left; /* places that phones may have in all, and may still have */
    /* Only the hub knows the turns (turn.h), and the largest party that fits into those ahead. */
    bool has_turns;
    int32_t turn_most;
    struct booking_limits limits;
};

/* The one rule that gives out the hub's places, for booking, resizing, promotion and walk-ins: a
 * free place goes to the first party in line that fits both the seats and the turns still ahead.
 * The caller asks for those who wait in their order, and for a newcomer last. */
bool booking_fit(const struct booking_facts *facts, int32_t seats);
/* The largest party that fits. */
int32_t booking_count_room(const struct booking_facts *facts);

/* code, reason, rank, limit, left and until are set; `next` is for the caller to fill on FULL.
 * The first of these that applies answers: unknown or withdrawn session, party size (under one seat
 * is BAD_BODY), too many slots, no clock (provisional), not open, closed, already booked, too many
 * of this contact, too many here (neither for staff, the latter not with a contact), and then the
 * pool: not this node's      PROVISIONAL AWAITING_HUB this kiosk's         ACCEPTED while it lasts,
 * else PROVISIONAL NO_ALLOTMENT the hub's, as owner  ACCEPTED if the party fits (booking_fit),
 * else WAITING if the list has room, else FULL; `left` of FULL: what a smaller party could still
 * get. */
struct verdict booking_judge(const struct booking_facts *facts, int32_t seats, instant judged_at);

/* The part of it that limits one contact. ACCEPTED: nothing speaks against this one. */
struct verdict booking_judge_contact(const struct booking_facts *facts, instant judged_at);

/* Fills in what follows from content alone: that the session exists, its times and limits. */
void booking_facts_of_session(const struct bookable *bookable, instant starts_at, instant ends_at,
                              struct booking_facts *facts);

/* The visitor asks on their own phone, and phones hold `phone_seats` places. The rule then refuses
 * with NO_RIGHT if content does not offer it. A party that would need a place that is reserved for
 * the kiosk does not fit, and may wait for one of the phones' places. */
void booking_facts_of_phone(const struct bookable *bookable, int32_t phone_seats,
                            struct booking_facts *facts);

/* The moment from which this visitor or member of staff can no longer book. */
instant booking_find_deadline(const struct booking_facts *facts);

/* The booking is for the slot that follows, too: all or none, so nobody waits for them. */
void booking_facts_add_slot(struct booking_facts *facts, const struct booking_facts *next);

/* What a session has to offer now, by the same rule: for who shows it and lets people choose. */
struct booking_offer {
    struct verdict verdict; /* of a party of one */
    int32_t party_most;     /* the largest party with that answer; 0 when it is a refusal */
    int32_t left;           /* places that would be promised now */
};
struct booking_offer booking_offer(const struct booking_facts *facts, instant judged_at);

/* Nobody is MISSED where content has no check-in, nor before somebody of the same session has
 * checked in: until then nobody can tell who did not come from who could not say so (no terminal
 * that checks in, no network, no scanner), and whoever came would lose the place to the next. So a
 * room that one party has to itself is not given on by time, and who was still WAITING at the end
 * stays that: they were not absent. */
enum booking_state {
    BOOKING_BOOKED,
    BOOKING_WAITING,
    BOOKING_PROVISIONAL,
    BOOKING_CANCELLED,
    BOOKING_CHECKED_IN,
    BOOKING_MISSED,
    BOOKING_REFUSED,
};
const char *booking_state_word(enum booking_state state);
int booking_state_parse(const char *word);

/* Cancel: what is booked, waiting or provisional, until the session ends. Check in: what is booked,
 * from 60 minutes before it starts until it ends; of a provisional booking it is recorded and
 * provisional, too. The token must be proven; for staff the caller says that it is. A ticket not
 * known here is PROVISIONAL UNKNOWN_TICKET if proven (the op waits for it), else REFUSED. */
struct booking_move_facts {
    bool is_known, is_proven, has_clock;
    enum booking_state state;
    instant starts_at, ends_at;
    bool is_offered;   /* they moved up and have not said yet whether they come */
    instant answer_by; /* … which they have to by then; 0: nobody has told them */
};
struct verdict booking_judge_cancel(const struct booking_move_facts *facts, instant judged_at);
struct verdict booking_judge_check_in(const struct booking_move_facts *facts, instant judged_at);
/* An offer from the waiting list, where content gives people some hours to answer (answer_hours).
 * Who moves up before it begins has the place and is asked whether they come. Their time counts
 * from the moment in which staff told them, never past the start: until when, 0 without hours. */
bool booking_is_asked(int32_t answer_hours, instant starts_at, instant now);
instant booking_answer_by(int32_t answer_hours, instant told_at, instant starts_at);
/* The same when it has been moved to begin earlier since. */
instant booking_until(instant answer_by, instant starts_at);
/* Accept: they come, and the place is theirs for good. It counts as long as the offer stands,
 * whoever heard of it from whom. Lapse: their time is over, or it has begun and nobody reached
 * them; that is no absence. */
struct verdict booking_judge_accept(const struct booking_move_facts *facts, instant judged_at);
struct verdict booking_judge_lapse(const struct booking_move_facts *facts, instant judged_at);
/* A slip that is scanned in its time checks in, also that of who came to cancel: until her own time
 * `comes_at` she still may. */
/* Children who are signed in are in staff's care, and only signed out. */
bool booking_may_leave(enum booking_state state, bool is_collected, instant comes_at, instant now);
/* From when on who has booked may check in. */
instant booking_check_in_opens(instant starts_at);

/* The share of a session lent to kiosks: a fifth, nothing of a capacity under ten; split evenly, so
 * each of `kiosks` gets this many. */
int32_t booking_allotment(int32_t capacity, int32_t kiosks);

#endif
