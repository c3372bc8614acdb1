/* Looking up tickets: by slip or number here and at the hub, by a texted code at the hub only. The
 * answers are shown and forgotten. */
#ifndef KIOSK_APP_LOOKUP_H
#define KIOSK_APP_LOOKUP_H

#include <stdbool.h>
#include <stdint.h>

#include "base/instant.h"
#include "core/content/catalogue/fact_table.h"
#include "core/crypto/ticket.h"
#include "core/domain/booking.h"
#include "core/domain/phone.h"
#include "core/domain/verdict.h"
#include "core/store/body.h"
#include "core/store/records/query.h"
#include "features/booking/free_turns.h"
#include "features/booking/party.h"
#include "service/intent/intent.h"
#include "service/sync/own_question.h"

enum {
    LOOKUPS_MAX = 5,
    LOOKUPS_WINDOW_MS = 10 * 60 * 1000,
    LOOKUP_EVENTS_MAX = 24,
    LOOKUP_NOTE_SIZE = NOTE_MAX + 1,
    LOOKUP_WORD_SIZE = 24,
    LOOKUP_TITLE_SIZE = 96,
};

enum lookup_state {
    LOOKUP_NONE,
    LOOKUP_FOUND,
    LOOKUP_PROVEN_ONLY, /* the slip is genuine; nothing more is known here */
    LOOKUP_LOST,        /* the hub refused this genuine ticket, or issued it and no longer has it */
    LOOKUP_UNKNOWN,
    LOOKUP_FORGED,
    LOOKUP_UNVERIFIED, /* the key that signed it is not known here yet */
    LOOKUP_FAILED,     /* the hub gave no answer */
};

struct lookup_event {
    instant at;
    char kind[LOOKUP_WORD_SIZE];
    char note[LOOKUP_NOTE_SIZE];
    char helper[MEMBER_NAME_SIZE];
    bool is_sealed; /* Its note cannot be opened here. */
};

/* What the hub calls a programme of another station. */
struct lookup_title {
    char zh[LOOKUP_TITLE_SIZE], en[LOOKUP_TITLE_SIZE];
};

/* A ticket as far as this terminal may show it. Only the replies to a scanned slip are personal. */
struct lookup_ticket {
    char number[TICKET_SIZE];
    char token[TOKEN_TEXT_SIZE]; /* "": the number alone has to do */
    enum ticket_kind kind;
    struct lookup_title title;
    struct ticket_view view;      /* Its events are kept below. */
    char state[LOOKUP_WORD_SIZE]; /* as it is told, after the moves that wait here */
    struct party attendance;      /* with shortened names, if any */
    enum verdict_code printed;    /* by the token: the verdict when the slip was made */
    enum reason refusal;          /* with LOOKUP_LOST: why the hub refused it, if it did */
    bool is_pending;              /* a move made here is not answered by the hub yet */
    bool is_taken_back;           /* that move cancels or withdraws it */
    bool is_untold;               /* a request, or its reopening, that the hub cannot know of yet */
    bool is_unreached;            /* the hub has it, but no staff can learn of it in time */
    bool is_latest;               /* the hub said so just now, or that it knows no more either */
    bool is_state_only;           /* it was found by a number that shows no details */
    bool needs_code;              /* … or one that allows no move (core/staff/bare_number.h) */
    char shown[INTENT_SHOWN_MAX]; /* a request's open answers, for who holds the slip; or "" */
    struct lookup_event events[LOOKUP_EVENTS_MAX];
    int events_n;
};

struct lookup_words {
    char zh[3 * LOOKUP_TITLE_SIZE], en[2 * LOOKUP_TITLE_SIZE];
};

/* The ticket's own station. A kiosk has no content of other stations, so the texts are empty until
 * the hub has answered. */
struct lookup_home {
    bool is_elsewhere;
    struct lookup_words name, address;
    struct lookup_words facts[FACT_ROWS_MAX]; /* those of the slip, by their rows */
    char phone[LOOKUP_TITLE_SIZE], phone_now[LOOKUP_TITLE_SIZE], text_phone[LOOKUP_TITLE_SIZE];
    bool is_unanswered; /* Nobody answers its phone before `staffed_at`. */
    instant staffed_at;
};

/* What the hub says of a session before it is booked (features/booking/advice.h). */
struct lookup_advice {
    char session[CONTENT_ID_SIZE];
    bool is_news; /* something speaks against it, and the visitor has not been told: */
    enum reason reason;
    int32_t limit;
    instant elsewhere_at; /* 0: nothing is known of another station */
    struct lookup_title station, address;
    char phone[24];
};

/* The hub's answer about the turns of one session. */
struct lookup_turns {
    char session[CONTENT_ID_SIZE];
    int32_t pool_left; /* when the hub was asked */
    bool is_known;
    struct taken_turns taken;
};

/* The tickets of a phone number that a code has confirmed (own_lookup.h). */
struct own_lookup {
    struct own_secret typed;
    int64_t ask_id; /* of the question that awaits its answer; 0: none does */
    enum own_ask asked;
    int64_t sent_ms; /* when the hub last said that a code is on its way */
    enum own_trouble {
        OWN_FINE,
        OWN_NO_ANSWER,
        OWN_CANNOT_SEND,
        OWN_TOO_OFTEN,
        OWN_WRONG,
        OWN_OTHER_NUMBER,
        OWN_TOO_SOON
    } trouble;
    int wait_s; /* with OWN_TOO_OFTEN */
    struct own_date {
        char ticket[TICKET_SIZE], lead[TICKET_SIZE], state[LOOKUP_WORD_SIZE];
        struct lookup_title title;
        char session[CONTENT_ID_SIZE];
        instant starts_at, ends_at, turn_at;
    } dates[OWN_BOOKINGS_MAX];
    struct own_request {
        struct lookup_title title;
        struct request_status status;
    } requests[OWN_REQUESTS_MAX];
    int dates_n, requests_n;
    int more;   /* dates and requests for which there is no room */
    int opened; /* the date whose page was opened last, from 1 */
};

struct lookup {
    enum lookup_state state;
    bool is_asking; /* the hub was asked and has not answered */
    bool is_late;   /* something changed since it was asked: its answer may be of before */
    int64_t ask_id; /* of the question asked last: what answers another one is not for it */
    enum lookup_by {
        LOOKUP_BY_TICKET,
        LOOKUP_BY_LIMIT,
        LOOKUP_BY_SESSION,
        LOOKUP_BY_SHORT,
        LOOKUP_BY_TURNS
    } by;
    char question[TICKET_SIZE + TOKEN_TEXT_SIZE + CONTENT_ID_SIZE + 140];
    /* The next question only follows a change. The holder may have walked away by now, so its
     * answer does not count as news that she has seen. */
    bool is_unattended;
    char number[TICKET_SIZE]; /* as typed so far */
    bool is_short_unknown;    /* the short one that was typed last led nowhere */
    char phone[PHONE_SIZE];   /* as typed so far */
    struct lookup_ticket ticket;
    struct lookup_home home;
    /* What was scanned or typed; `ticket` is that, or another of its dates. */
    char slip[TICKET_SIZE], slip_token[TOKEN_TEXT_SIZE];
    char slip_code[NUMBER_SHORT_SIZE]; /* its short code, for a reprint; "": not known */
    instant code_issued_at;            /* It was found by a plain code of this date; else 0. */
    struct slip_date dates[BOOKING_DATES_MAX];
    int dates_n;
    /* It was shown a moment ago, and what that means is still to be done
     * (kiosk/screens/booking/arrive.c). */
    enum lookup_shown { SHOWN_NOT_NOW, SHOWN_SLIP, SHOWN_DATE } shown;
    /* When the scan is recorded although the hub has not answered; 0: nothing waits for that. */
    int64_t record_at_ms;
    bool is_recorded; /* The scan is left to the hub to settle. */
    struct lookup_advice advice;
    struct lookup_turns turns;
    struct own_lookup own;
    int rating; /* chosen, 1 … 5 */
    enum lookup_sure { SURE_NO, SURE_CANCEL, SURE_WITHDRAW, SURE_REOPEN } sure;
    int reason; /* SURE_REOPEN: chosen, from 1 */
};

bool lookup_has_event(const struct lookup_ticket *ticket, enum op_kind kind);

/* lookup_booking.c, for lookup.c */
struct app;
struct json_t;
void lookup_take_title(const struct json_t *object, struct lookup_title *title);
void lookup_take_words(const struct json_t *object, const char *name, struct lookup_words *out);
/* The slip's dates by the hub's answer; NULL: by what is known here. None leaves those there are.
 */
void lookup_take_dates(struct app *app, const struct json_t *dates);
/* The ticket's party by the hub's answer; NULL: by what is known here. */
void lookup_take_party(struct app *app, const struct json_t *answer);
void lookup_take_advice(struct lookup *lookup, const struct json_t *answer);

/* lookup_home.c */
/* Takes the station of the kiosk that issued the slip for the ticket's. */
void lookup_guess_home(struct app *app);
/* Takes the member `station` of the hub's answer, which an older hub leaves out. */
void lookup_take_home(struct app *app, const struct json_t *station);

/* lookup_bare.c */
/* Whether the ticket that is looked at was found by the code on its slip. */
bool lookup_has_code(const struct app *app);
/* The id of the member who is signed in, or "". */
const char *lookup_staff(const struct app *app);
/* What the visitor has shown of that ticket's slip, if it was not its token. */
struct number_claim lookup_find_claim(const struct app *app);
/* Adds that, or the slip's token, to a move that has no proof yet. */
void lookup_prove(const struct app *app, struct intent *intent);
/* Takes from the ticket that is looked at what its bare number does not show. `answer` is the
 * hub's, or NULL if the ticket was read here. */
void lookup_restrict(struct app *app, const struct json_t *answer);

struct catalogue;
struct text;
/* By the content here, else as the hub told; lives as long as both. */
struct text lookup_programme(const struct catalogue *catalogue, enum ticket_kind kind,
                             const char *programme, const struct lookup_title *title);

#endif
