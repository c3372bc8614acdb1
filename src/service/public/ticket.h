/* A ticket as its page on a phone knows it, and what the visitor may do with it there. */
#ifndef SERVICE_PUBLIC_TICKET_H
#define SERVICE_PUBLIC_TICKET_H

#include "core/content/catalogue/catalogue.h"
#include "core/crypto/ticket.h"
#include "core/domain/request.h"
#include "core/store/query.h"

enum public_access {
    ACCESS_UNKNOWN,    /* There is no such number. */
    ACCESS_FORGED,     /* The code does not belong to the number. */
    ACCESS_ON_ITS_WAY, /* The code is genuine, but its kiosk has not sent the ticket yet. */
    ACCESS_NUMBER,     /* The visitor has only the number, which can be guessed. */
    ACCESS_CODE,       /* The visitor has the signed code. */
};

/* Its pointers lie in the arena and in the store's catalogue. */
struct public_ticket {
    enum public_access access;
    char number[TICKET_SIZE]; /* as on the slip */
    char token[TOKEN_TEXT_SIZE];
    struct ticket_view view;       /* of the chosen date, if the slip has several */
    const struct station *station; /* NULL: content has it no more */
    const char *phone_to_call;     /* is set if no staff can learn of the request in time */

    /* The rest is set only with ACCESS_CODE. */
    struct slip_date dates[BOOKING_DATES_MAX];
    size_t dates_n;
    const struct series *series;     /* of a booking, or NULL */
    const struct request_kind *kind; /* NULL also if it is discreet, so the page stays neutral */
    struct request_wording wording;  /* of that kind, or empty; is_untimed also by number */
    struct text wall_name, posting_words; /* of the wish or topic that it answers; may be empty */
};

/* `reference` is NUMBER or NUMBER.TOKEN. `date` is the ticket of one date on the slip; anything
 * else means the next date. Both may be any text. */
void public_ticket_find(struct store *store, struct arena *arena, const char *reference,
                        const char *date, instant now, struct public_ticket *out);

/* Opens the replies and the password of a request, if the visitor has its code. The arena's owner
 * wipes it. */
void public_ticket_open(struct store *store, const struct hub_keys *keys, struct arena *arena,
                        struct public_ticket *ticket);

/* The word of its state, for the message groups request_state and booking_state. */
const char *public_ticket_state(const struct public_ticket *ticket, instant now);
/* Whether the request is still to be settled, or the booking still has or awaits its places. */
bool public_ticket_is_open(const struct public_ticket *ticket, instant now);
struct request_limit public_ticket_limit(const struct public_ticket *ticket);
/* Whether the visitor was promised a time that still counts. */
bool public_ticket_is_timed(const struct public_ticket *ticket);
/* The request's own words for its present step, or NULL. */
const struct wording_step *public_ticket_step(const struct public_ticket *ticket, instant now);
/* Its latest event of this kind since it was last reopened, or NULL. */
const struct ticket_event *public_ticket_event(const struct public_ticket *ticket,
                                               enum op_kind kind);

/* Whether a phone may ask for this kind of op about such a ticket at all. */
bool public_ticket_knows(const struct public_ticket *ticket, enum op_kind kind);
/* Whether the rules would accept it now, so that the page offers it. */
bool public_ticket_offers(const struct public_ticket *ticket, enum op_kind kind, instant now);
bool public_ticket_may_cancel(const struct public_ticket *ticket, const struct slip_date *date,
                              instant now);

#endif
