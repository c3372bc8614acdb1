/* Finds a ticket at the hub, by its ticket number alone or together with the signed token in its
 * slip's QR code. */
#ifndef SERVICE_PUBLIC_TICKET_H
#define SERVICE_PUBLIC_TICKET_H

#include "core/crypto/ticket.h"
#include "features/tickets/description.h"

/* The URL in an English slip's QR code has this after "/T/". The QR code has no room for a query
 * string, and kiosks of every release read what follows the last "/T/". */
#define PUBLIC_TICKET_ENGLISH "EN/T/"
/* Changes the URL in a slip's QR code so that it opens the page in the slip's language, if the QR
 * code has room for that. */
void public_ticket_link_language(char qr[QR_TEXT_MAX + 1], enum lang lang);

enum public_access {
    ACCESS_UNKNOWN, /* There is no ticket with this ticket number. */
    ACCESS_FORGED,  /* The slip's signed token does not belong to the ticket number. */
    /* The slip's signed token is genuine, but its kiosk has not sent the ticket yet. */
    ACCESS_ON_ITS_WAY,
    ACCESS_NUMBER, /* The visitor has only the ticket number, which can be guessed. */
    ACCESS_CODE,   /* The visitor has the signed token from the slip's QR code. */
};

/* A ticket as its public page shows it. Its pointers lead into the arena and into the store's
 * catalogue. */
struct public_ticket {
    enum public_access access;
    char number[TICKET_SIZE]; /* the ticket number, as on the slip */
    char token[TOKEN_TEXT_SIZE];
    struct ticket_view view;       /* the chosen date, if the slip has several */
    const struct station *station; /* NULL if the content no longer has the station */
    const char *phone_to_call;     /* set if no staff can learn of the request in time */

    /* The rest is set only with ACCESS_CODE. */
    struct slip_date dates[BOOKING_DATES_MAX];
    size_t dates_n;
    /* the name of the public board, and the text of the posting that this ticket responds to; may
     * be empty */
    struct text wall_name, posting_words;
};

/* Finds the ticket that a phone's URL names. `reference` is a ticket number, or NUMBER.TOKEN.
 * `date` is the ticket number of one date on a slip with several; anything else means the next
 * date. Both may be untrusted text. */
void public_ticket_find(struct store *store, struct arena *arena, const char *reference,
                        const char *date, instant now, struct public_ticket *out);

/* Decrypts a request's replies and the password of its home visit, if the visitor has the slip's
 * signed token. The arena's owner must wipe it. */
void public_ticket_open(struct store *store, const struct hub_keys *keys, struct arena *arena,
                        struct public_ticket *ticket);

/* Whether the request is still to be settled, or the booking still has or awaits its places. */
bool public_ticket_is_open(const struct public_ticket *ticket, instant now);
/* Returns the input from which ticket_describe describes the ticket to the slip's holder, on paper
 * or a phone. */
struct ticket_reading public_ticket_read(struct store *store, const struct ticket_view *view,
                                         enum lang lang, instant now, struct arena *arena);

#endif
