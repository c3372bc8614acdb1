/* The op `follow_up` records a call to the resident. Its note is the result:
 *
 *   unreached  Nobody answered.
 *   satisfied  The request is done, and the resident is content (features/requests/caller.h).
 *   reached    The request is in hand, and the contact that was promised has been made. The verdict
 *              has the new due time, which is the urgency's `days_after_contact` from now,
 *              and at the earliest the working day after a date that the resident chose. */
#ifndef FEATURES_REQUESTS_FOLLOW_UP_H
#define FEATURES_REQUESTS_FOLLOW_UP_H

#include "core/domain/request.h"
#include "core/store/store.h"

struct application;
struct station;

/* Returns whether the request is open, promises only that staff will contact the resident, and they
 * have yet to do so. */
bool follow_up_awaits_contact(struct store *store, const char *ticket);
/* Like follow_up_awaits_contact, for an open request whose time limit is a work order's deadline.
 * Contacting the resident is then only recorded, and sets no new due time. */
bool follow_up_takes_order_contact(struct store *store, const char *ticket);
/* Returns whether staff have reached a resident of the request's merged group, or agreed a visit
 * with one. */
bool follow_up_is_contacted(struct store *store, const char *ticket);

/* Decides on a follow-up op that has passed the general checks for ops on a request. `station` may
 * be NULL. */
void follow_up_judge(struct application *application, enum request_state state,
                     const struct station *station);
/* Treats agreeing a visit as a contact with the resident. If a contact was awaited, the verdict
 * gets the new due time. */
void follow_up_judge_visit(struct application *application, const struct station *station);
/* Writes the effect of a follow-up op. `op` is the request's row. */
void follow_up_write(struct application *application, int64_t op);
/* Updates the request's due times after staff have contacted the resident. */
void follow_up_write_contact(struct application *application, int64_t op);

#endif
