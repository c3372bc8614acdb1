/* Read models: exactly what a screen, a page or the link asks of a store. All are short reads; none
 * changes anything. */
#ifndef CORE_STORE_RECORDS_QUERY_H
#define CORE_STORE_RECORDS_QUERY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/status.h"
#include "core/domain/booking.h"
#include "core/store/records/filing.h"
#include "core/store/records/request_status.h"
#include "core/store/store.h"

/* How full a session is, as this node knows. A session nobody touched yet is all free. */
struct session_counts {
    int32_t capacity;
    int32_t left;     /* to promise from the hub's pool, less what this kiosk has asked for
                         and not heard of yet */
    int32_t left_own; /* this kiosk may promise alone */
    int32_t waiting_parties, waiting_seats;
    int32_t pending_seats; /* asked for here, not answered */
};
struct session_counts query_session_counts(struct store *store, const char *session,
                                           int32_t capacity);

/* A ticket with its history as one JSON object (form: struct ticket_view below). Appends; false
 * when this node does not have it. kiosk: who issued it, KIOSK_ID_SIZE, may be NULL. */
bool query_ticket_json(struct store *store, const char *ticket, struct buf *out, char *kiosk);
/* That one has no encrypted text (core/store/envelopes/typed.h). Such an event has "is_sealed", and
 * its note is a sentence that a reply is waiting; a password has "is_word_sealed" in the same way.
 * This one opens them, for whoever has proved the slip's code. With NULL for keys the two are the
 * same. */
struct hub_keys;
bool query_ticket_opened_json(struct store *store, const struct hub_keys *keys, const char *ticket,
                              struct buf *out, char *kiosk);

/* For who shows a request's slip: appends {FIELD: [question, answer]…} as the visitor read them, of
 * the questions that are open by this content. false, and nothing: this node has no such request,
 * or it is confidential. */
bool query_asked_json(struct store *store, const struct catalogue *catalogue, const char *ticket,
                      struct buf *out);
/* Among those answers, the public words of the posting that the request is about. No field of a
 * form has such an id. */
#define QUERY_SHOWN_POSTING "_posting"

/* The bookings that stand on one slip with this ticket, itself among them, by their start. */
struct slip_date {
    char ticket[TICKET_SIZE];
    char state[24];
    instant starts_at, ends_at;
    int32_t seats;
    bool is_retimed; /* The station has changed its hours since the holder booked or changed it. */
};
size_t query_dates(struct store *store, const char *ticket,
                   struct slip_date out[BOOKING_DATES_MAX]);
/* Which of n > 0 is meant by who shows the slip: the first that runs or is to come, else the last
 * that has been. */
const struct slip_date *query_date_meant(const struct slip_date *dates, size_t n, instant now);
/* Appends the dates as an array of {"ticket", "starts_at", "ends_at", "seats", "state"}, with
 * "retimed": 1 where that holds. */
void query_dates_json(struct store *store, const char *ticket, struct buf *out);

enum { TICKET_EVENTS_MAX = 40, TICKET_WORDS_SIZE = 256 };

/* Only `events` is a pointer, so a kiosk keeps the rest by copying it. */
struct ticket_view {
    char ticket[TICKET_SIZE];
    bool is_request;
    char programme[CONTENT_ID_SIZE]; /* series, room or request kind */
    char state[16];                  /* a booking's or a request's state word; "called_off":
                                        cancelled, because the session does not take place,
                                        "lapsed": because nobody answered the offer */
    instant created_at;
    /* booking */
    char session[CONTENT_ID_SIZE];
    instant starts_at, ends_at;
    instant was_at;  /* her time as she last knew it, or else as she chose it; 0: it is the same */
    bool is_changed; /* It was rebooked, or has another place or length. */
    int32_t seats;
    int32_t rank;                  /* on the waiting list, else 0 */
    instant turn_at;               /* their own time within the session; 0: they have none */
    int32_t guests;                /* of a room; 0: not asked */
    char purpose[CONTENT_ID_SIZE]; /* … its id, or "" */
    int32_t adults, children;      /* named (features/booking/collect.h); only the hub knows */
    int32_t unnamed;               /* Places for children that have no name yet. */
    bool has_phone;                /* It has a phone number. Only the hub knows these two. */
    /* They moved up from there and have yet to say whether they come, by then; 0: nobody has told
     * them. */
    bool is_offered;
    instant answer_by;
    /* request */
    char urgency[CONTENT_ID_SIZE];
    char grid[CONTENT_ID_SIZE];
    char promised[4 * TICKET_WORDS_SIZE]; /* for promised_read (core/store/records/promised.h) */
    instant first_due_at;                 /* by which it is on time or late; 0: it is neither */
    instant due_at, closed_at;
    instant came_at;                   /* when staff first came, if that was the promise */
    bool lacks_number;                 /* The request has no phone number. */
    instant waits_since;               /* while it is untaken */
    instant agreed_at, agreed_until;   /* when somebody comes; else 0 */
    char door_word[TICKET_WORDS_SIZE]; /* what they say then, for who holds the slip; or "" */
    bool is_word_sealed;               /* door_word only says that there is one. */
    int32_t rating;
    struct request_status status;
    struct filing_subject subject;
    /* Only the hub tells these, and only to the holder of the slip. */
    bool has_consent;   /* She has agreed that personal data is kept. */
    int32_t erase_days; /* 0: not told */
    int32_t unread;     /* so many of the latest replies */
    int32_t additions;  /* features/requests/additions.h */
    /* The outside party that has it, or else that comes for the agreed visit;
     * "": an office whose name is not told. */
    char party[TICKET_WORDS_SIZE], party_en[TICKET_WORDS_SIZE];
    instant party_comes_at;
    struct ticket_event {
        instant at;
        const char *kind; /* an op kind, or "promoted" */
        const char *note;
        const char *helper; /* the name of the staff member who did it for the visitor, or "" */
        bool is_sealed;     /* The note only says that a reply is waiting. */
    } * events;
    size_t events_len;
    size_t events_more; /* earlier ones, which were left out */
};
/* Reads the JSON of query_ticket_json or of the hub's answer to an ask. ERR_PARSE also for the
 * ticket of something that was lent. */
enum status ticket_view_parse(const char *json, struct arena *arena,
                              struct ticket_view *out) MUST_CHECK;

/* Hub: what a ticket's maker left sealed, in the arena; false: nothing, or it is erased. */
bool query_envelope(struct store *store, const char *ticket, struct arena *arena,
                    const unsigned char **box, size_t *len);

/* The verdict in force of an op of this node; *is_final: the hub has answered (a hub: always).
 * false: no such op. */
bool query_op_verdict(struct store *store, const struct op_id *id, struct verdict *out,
                      bool *is_final);
/* Moves about this ticket made here that the hub has not answered: the last one's kind, or "".
 * Those of staff's notes that change nothing of what its holder may do are none. */
void query_pending_move(struct store *store, const char *ticket, char kind[OP_KIND_SIZE]);
/* Whether the hub has answered the op that made a ticket of this node; true for any other. */
bool query_ticket_is_told(struct store *store, const char *ticket);
/* Ops the hub has not answered yet; 0 on a hub. */
int64_t query_outbox_len(struct store *store);
/* How long the oldest of them has been waiting, by this machine's clock; 0: there is none. */
int64_t query_outbox_age_s(struct store *store);

/* What somebody was told here and the hub has decided otherwise since, or could not apply. */
struct dispute {
    char kind[OP_KIND_SIZE], ticket[TICKET_SIZE]; /* ticket: "" when it is about none */
    instant at;                                   /* when it was done */
    char told[16], told_why[24];                  /* words of verdict.h: the verdict here … */
    char decided[16], decided_why[24];            /* … and the hub's */
};
/* Those the hub has told since then, the newest first, at most `max`; returns how many. On a hub
 * there are none. */
size_t query_disputes(struct store *store, instant since, struct dispute *out, size_t max);
size_t query_count_disputes(struct store *store, instant since);

struct kiosk_row {
    char id[KIOSK_ID_SIZE];
    char station[KIOSK_ID_SIZE];
    int64_t number;
    bool is_active;
    unsigned char key[HASH_SIZE];
};
/* By the enrolment number in a ticket (number_enrolment). */
bool query_kiosk_by_number(struct store *store, int64_t number, struct kiosk_row *out);
/* The key in *kiosk of who issued the ticket with this number; NULL when no such kiosk is known. */
const unsigned char *query_ticket_key(struct store *store, const char number[TICKET_SIZE],
                                      struct kiosk_row *kiosk);
bool query_kiosk(struct store *store, const char *id, struct kiosk_row *out);

/* What a programme is called in public, {"zh":…,"en":…}: terminals of other stations do not have
 * its content. Appends. */
void query_title_json(struct store *store, const char *programme, bool is_request, struct buf *out);

#endif
