/* The question “hand_over” of service/staff_api/desk.h. */
#ifndef SERVICE_STAFF_API_HAND_OVER_H
#define SERVICE_STAFF_API_HAND_OVER_H

#include "base/buf.h"
#include "service/staff_api/desk.h"

/* What the member has taken and not settled, and what of it cannot go to that colleague, each with
 * its reason; to "": only how many. Appends {"n":N,"kept":[{ticket title reason}…],"charges":N,
 * "keeps_charges":0 or 1}: the care files (core/staff/owner.h), and whether they cannot go. */
void hand_over_put(const struct desk *desk, const char *to, struct buf *out);

#endif
