/* A verdict is the answer to an op: a normal answer, with the data a screen or slip needs, and with
 * all that its effects need, so that replaying it never judges again. */
#ifndef CORE_DOMAIN_VERDICT_H
#define CORE_DOMAIN_VERDICT_H

#include <stdbool.h>
#include <stdint.h>

#include "base/instant.h"

/* From the best that can become of a wish to the worst. */
enum verdict_code {
    VERDICT_ACCEPTED,    /* final: a promise */
    VERDICT_WAITING,     /* final: on the waiting list, at `rank` */
    VERDICT_PROVISIONAL, /* recorded, not promised: the hub decides later */
    VERDICT_REFUSED,     /* final: nothing happened, `reason` says why */
    VERDICT_PARKED,      /* cannot be applied as it stands: staff look at it */
};

/* Why, as a word that is stored, replicated and looked up in the message catalogue. */
#define REASON_LIST(X)                                                                             \
    X(NONE, "none")                                                                                \
    X(FULL, "full")                           /* no room, waiting list full or not kept */         \
    X(UNKNOWN_SESSION, "unknown_session")     /* no such date in the series, or withdrawn */       \
    X(NOT_OPEN, "not_open")                   /* booking opens at `until` */                       \
    X(CLOSED, "closed")                       /* booking closed at `until` */                      \
    X(PARTY_SIZE, "party_size")               /* more than `limit` in one party */                 \
    X(ALREADY_BOOKED, "already_booked")       /* this contact has a place in the session */        \
    X(TOO_MANY_BOOKINGS, "too_many_bookings") /* `limit` open bookings per contact */              \
    X(TOO_MANY_HERE, "too_many_here")         /* `limit` per kiosk in ten minutes */               \
    X(NO_CLOCK, "no_clock")                   /* nothing with a deadline may be promised */        \
    X(NO_ALLOTMENT, "no_allotment")           /* offline and this kiosk's pool is empty */         \
    X(AWAITING_HUB, "awaiting_hub")           /* drawn on the hub's pool, not answered yet */      \
    X(UNKNOWN_KIND, "unknown_kind")           /* no such request kind in force */                  \
    X(UNKNOWN_TICKET, "unknown_ticket")       /* the hub does not know it (yet) */                 \
    X(NOT_ALLOWED_NOW, "not_allowed_now")     /* the ticket's state forbids this move */           \
    X(NOT_PROVEN, "not_proven")               /* no valid token for the ticket */                  \
    X(NEEDS_NOTE, "needs_note")               /* refusal, closing, transfer need a reason */       \
    X(ALREADY_CALLED, "already_called")       /* the desk knows; again from `until` on */          \
    X(TOO_LATE, "too_late")                   /* nobody waits any more, or that time is over */    \
    X(OTHER_CONTENT, "other_content")         /* same op id, other content: an alarm */            \
    X(BAD_BODY, "bad_body")                   /* the op's body is not in the form */               \
    X(UNKNOWN_OP, "unknown_op")               /* kind newer than this program */                   \
    X(RETIRED, "retired")                     /* the kiosk was retired */                          \
    X(NO_RIGHT, "no_right")                   /* not this member's to do (core/domain/member.h) */ \
    X(TAKEN, "taken")                         /* somebody else has taken it */                     \
    X(TO_CONFIDENTIAL, "to_confidential")     /* told in confidence, and not to whom it goes */    \
    X(TO_OTHER_STATION, "to_other_station")   /* whom it goes to works elsewhere */                \
    X(ALREADY_HERE, "already_here")           /* a stay counts once; it ends at `until` */         \
    X(QUOTA, "quota")                         /* had it `limit` times; anew from `until` */        \
    X(OUT_OF_STOCK, "out_of_stock")           /* none is left to hand out */                       \
    X(OVERDUE, "overdue")                     /* lent; something else was due back at `until` */   \
    X(PAUSED, "paused")                       /* lent; asked to borrow no more before `until` */   \
    X(EDITED_MEANWHILE, "edited_meanwhile")   /* somebody else has changed the same thing */       \
    X(UNSOUND, "unsound")                     /* the content would have an error */                \
    X(TOO_LONG, "too_long")                   /* more than `limit` slots of a room */              \
    X(OTHER_PHONE, "other_phone")             /* it was booked with another number */              \
    X(TOO_MANY_NAMES, "too_many_names")       /* `limit` are named already */                      \
    X(NOT_NAMED, "not_named")                 /* that person may not collect the child */          \
    X(OTHERS_WAIT, "others_wait")             /* others share the report or queue */               \
    X(WITH_OUTSIDER, "with_outsider")         /* an outside party or system works on it */         \
    X(SHOWS_MORE, "shows_more")     /* more people could read it than the resident was told */     \
    X(NOT_ALIKE, "not_alike")       /* of another kind or station, or discreet */                  \
    X(VISIT_AGREED, "visit_agreed") /* the resident expects somebody */                            \
    X(OWN_COURSE, "own_course")     /* a wall, a board or a list depends on its kind */            \
    X(NO_CARD, "no_card")           /* the phone number has no card in force */                    \
    X(WORDS_ENOUGH, "words_enough") /* the request takes no more additions */                      \
    X(UNKNOWN_RESIDENT, "unknown_resident")                                                        \
    X(RESIDENT_CHANGED, "resident_changed")                                                        \
    X(UNKNOWN_BUILDING, "unknown_building")                                                        \
    X(CARE_NO_CONSENT, "care_no_consent") /* nobody has agreed to this kind of care */             \
    X(CARE_NO_STEWARD, "care_no_steward") /* that member cannot look after care files here */      \
    X(CARE_ALERT_OPEN, "care_alert_open") /* nobody knows yet how the resident is */               \
    X(POSTING_CLAIMED, "posting_claimed") /* somebody else was first */                            \
    X(POSTING_OVER, "posting_over")       /* it is done, off the wall, or never was there */       \
    X(POSTING_CLAIM_OVER, "posting_claim_over") /* that claim holds no more */                     \
    X(POSTING_TWICE, "posting_twice")           /* the request is on the wall already */           \
    X(POSTING_UNCHECKED, "posting_unchecked")   /* nobody works on the request */                  \
    X(POSTING_TELLS, "posting_tells")           /* public words that tell who it is */             \
    X(POSTING_ENOUGH, "posting_enough")         /* touched too often at this terminal today */     \
    X(OFFER_GONE, "offer_gone")                 /* it has ended, or never was */                   \
    X(OFFER_PHONE, "offer_phone")               /* a phone number in words that everybody reads */ \
    X(NEED_ORDERED, "need_ordered")             /* it has a taker already */                       \
    X(RECAP_CONFIDENTIAL, "recap_confidential") /* nothing is told in public of such an event */   \
    X(VOLUNTEER_GONE, "volunteer_gone")         /* not on the list any more */                     \
    X(NOT_ON_ROSTER, "not_on_roster")           /* never was, or has left */                       \
    X(FIRE_ALARM_OPEN, "fire_alarm_open") /* the content must go on saying that it is a fire */    \
    X(MOVE_WAITING, "move_waiting")       /* the care file is waiting for another station */       \
    X(MOVE_SETTLED, "move_settled")       /* that transfer is not waiting any more */              \
    X(MOVE_GONE, "move_gone")             /* another station has accepted the resident */          \
    X(TURN_GONE, "turn_gone")             /* another party has the wanted turn */

enum reason {
#define REASON_ENUM(name, word) REASON_##name,
    REASON_LIST(REASON_ENUM)
#undef REASON_ENUM
        REASON_COUNT
};

enum { TICKET_SIZE = 11, CONTENT_ID_SIZE = 64, KIOSK_ID_SIZE = 20, VERDICT_PROMOTED_MAX = 16 };
enum { VERDICT_CARD_SIZE = 33 };

struct verdict {
    enum verdict_code code;
    enum reason reason;
    instant judged_at;
    int32_t
        rank; /* WAITING: 1 is next; QUOTA: features/lending/rules_supply.h; queue: the number */
    int32_t limit;   /* the number a refusal speaks of */
    int32_t left;    /* places left for others afterwards, when it matters; else -1 */
    instant until;   /* NOT_OPEN, CLOSED: when; else 0 */
    instant turn_at; /* book, rebook, accept: their own time within the session (turn.h); else 0 */
    /* The party has places but no turn: it has moved to a session without turns, or it was promised
     * places before the hub could look for one. */
    bool has_no_turn;
    bool is_danger; /* The op has raised or moved an alarm (features/emergency/life.h). */
    /* The op also concerns a job's party or merged neighbours (features/jobs/changes.h). The ops
     * of earlier releases lack this, and so keep their effects. */
    bool concerns_others;
    instant due_at;             /* file, reopen: when it will be settled; else 0 */
    char next[CONTENT_ID_SIZE]; /* FULL: the next session of the series with room, or ""; TO_…, of
                                   all at once: the first ticket that cannot go; card: the one that
                                   is in force no more by this, perhaps itself, or ""; file by card:
                                   the grid */
    char kin[VERDICT_CARD_SIZE]; /* card, card_stop: the phone number's newest card, or "" */
    char pool[KIOSK_ID_SIZE];    /* book, accepted: the pool it was promised from; else "" */
    int32_t promoted_count;      /* cancel, miss: who moved up from the waiting list, in order */
    char promoted[VERDICT_PROMOTED_MAX][TICKET_SIZE];
    instant promoted_at[VERDICT_PROMOTED_MAX]; /* the turn of each, or 0 */
    /* A posting or an offer follows this op by today's rules. The ops of the releases lack this,
     * and so keep their effects. */
    bool is_followed;
    int32_t rules; /* The version of the rules (rules_version.h), if the effect depends on it. */
};

/* Stored words: "accepted" … "parked" and the words above. */
const char *verdict_code_word(enum verdict_code code);
const char *reason_word(enum reason reason);
/* -1 when word is none of them. */
int verdict_code_parse(const char *word);
int reason_parse(const char *word);

#endif
