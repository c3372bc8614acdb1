/* Finds a ticket at the hub by its number or by the code on its slip. */
#ifndef SERVICE_PUBLIC_TICKET_H
#define SERVICE_PUBLIC_TICKET_H

#include "core/crypto/ticket.h"
#include "features/tickets/description.h"

/* The code of an English slip has this after "/T/". A code has no room for a query, and kiosks of
 * every release read what follows the last "/T/". */
#define PUBLIC_TICKET_ENGLISH "EN/T/"
/* Makes a slip's code open the page in the slip's language, if the code has room for that. */
void public_ticket_link_language(char qr[QR_TEXT_MAX + 1], enum lang lang);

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

/* Whether the request is still to be settled, or the booking still has or awaits its places. */
bool public_ticket_is_open(const struct public_ticket *ticket, instant now);
/* Prepares the description for the slip's holder, on paper or a phone. */
struct ticket_reading public_ticket_read(struct store *store, const struct ticket_view *view,
                                         enum lang lang, instant now, struct arena *arena);

#endif
