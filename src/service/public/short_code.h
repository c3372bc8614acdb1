/* The short code on a slip (core/staff/slip_code.h), as visitors read and type it. */
#ifndef SERVICE_PUBLIC_SHORT_CODE_H
#define SERVICE_PUBLIC_SHORT_CODE_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/crypto/ticket.h"
#include "core/staff/slip_code.h"

struct short_code_hit {
    char number[TICKET_SIZE];
    /* "" if this short code gives fewer rights than scanning the slip */
    char token[TOKEN_TEXT_SIZE];
    instant issued_at; /* when the copy of the slip with this code was issued */
};

/* Finds the one current slip with this eight-digit short code among those that the hub or the
 * station's kiosks have issued. A kiosk's store has only its own tickets. */
bool short_code_find(struct store *store, struct slip_keys keys, const char *station, uint32_t code,
                     instant now, struct short_code_hit *out);

/* The second proof that a visitor on a phone gives besides the slip's short code. */
struct short_code_second {
    const char *number;           /* the ticket number on the receipt, or "" */
    const unsigned char *contact; /* the contact key of the ticket's phone number, or NULL */
};
/* Hub only: finds the current slip of any station that has this short code and matches the ticket
 * number or the phone number in `second`. It never finds a slip from release 0.8, whose short code
 * can be derived from its ticket number. */
bool short_code_find_with(struct store *store, const struct hub_keys *keys, uint32_t code,
                          struct short_code_second second, instant now, struct short_code_hit *out);

/* Returns the short code's digits grouped in pairs, or NULL if `digits` is "". */
const char *short_code_show(struct arena *arena, const char *digits);
/* Returns the line with the short code that is printed on a slip, or NULL if `digits` is "". */
const char *short_code_say(struct arena *arena, enum lang lang, const char *digits);

#endif
