/* Applies the rate limits of hub/public/frame/limits.h to an HTTP request from a resident's phone.
 * A function that returns false has set the HTTP response, so the caller returns ROUTE_ANSWERS. */
#ifndef HUB_PUBLIC_FRAME_ALLOW_H
#define HUB_PUBLIC_FRAME_ALLOW_H

#include "hub/public/frame/limits.h"
#include "hub/public/frame/visit.h"

/* Returns the visitor's network address, as the key for the LIMIT_ADDRESS_ kinds. */
const char *public_address(const struct public_visit *visit);

bool public_allow(struct public_visit *visit, enum public_limit kind, const char *key);

struct public_entry {
    bool is_request;
    const char *programme; /* the id of the request form, or of the event being booked */
    const char *phone;     /* the phone number, or "" */
};
/* Counts a new request or booking against the rate limits for its IP address, station, phone number
 * and `link`, which is the poster or card whose QR code was scanned; the link's key may be "".
 * Returns false if a limit is exceeded. A confidential request or booking is not counted by phone
 * number, because a stranger could notice that the number's allowance has shrunk. Call it once the
 * form has no mistakes, before outside_make. */
bool public_allow_entry(struct public_visit *visit, const char *station, struct public_use link,
                        struct public_entry entry);

/* Returns whether a lookup without a valid signed token is allowed: false if this IP address has
 * guessed wrong too often. Do not call it for a visitor with a valid token, who may share the IP
 * address with a guesser. */
bool public_allow_guess(struct public_visit *visit);
/* Counts one wrong guess against the visitor's IP address: an unknown ticket number, a forged link
 * or a wrong short code. */
void public_count_guess(struct public_visit *visit);

#endif
