/* Applies the limits of hub/public/frame/limits.h to a visit. Where a function returns false, it
 * has set the answer, so the caller returns ROUTE_ANSWERS. */
#ifndef HUB_PUBLIC_FRAME_ALLOW_H
#define HUB_PUBLIC_FRAME_ALLOW_H

#include "hub/public/frame/limits.h"
#include "hub/public/frame/visit.h"

/* The visitor's address, as the key of the LIMIT_ADDRESS_ kinds. */
const char *public_address(const struct public_visit *visit);

bool public_allow(struct public_visit *visit, enum public_limit kind, const char *key);

struct public_entry {
    bool is_request;
    const char *programme; /* the id of its form or event */
    const char *phone;     /* or "" */
};
/* Counts a new request or booking by address, station, poster or card, and phone number. The link's
 * key may be "". A confidential one is not counted by its number, because a stranger could see that
 * the number has fewer forms left. Call it when the form has no mistakes, and before outside_make.
 */
bool public_allow_entry(struct public_visit *visit, const char *station, struct public_use link,
                        struct public_entry entry);

/* For a lookup that has no valid signed code. False: the address has guessed too often. Do not ask
 * this of a visitor with a valid code, who may share the address with a guesser. */
bool public_allow_guess(struct public_visit *visit);
/* Counts a number or code that turned out to be wrong. */
void public_count_guess(struct public_visit *visit);

#endif
