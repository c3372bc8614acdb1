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

/* Whether the request is open, its promise is only a contact, and staff have yet to make it. */
bool follow_up_awaits_contact(struct store *store, const char *ticket);
/* The same for an open request whose time limit is an order's deadline. The contact is only noted,
 * and its verdict has no due time. */
bool follow_up_takes_order_contact(struct store *store, const char *ticket);
/* Whether staff have reached a resident of the request's group, or agreed a visit with her. */
bool follow_up_is_contacted(struct store *store, const char *ticket);

/* Judges an op that the rule for moves has accepted. `station` may be NULL. */
void follow_up_judge(struct application *application, enum request_state state,
                     const struct station *station);
/* Agreeing a visit is a contact too. If one was awaited, the verdict gets the new due time. */
void follow_up_judge_visit(struct application *application, const struct station *station);
/* `op` is the request's row. */
void follow_up_write(struct application *application, int64_t op);
/* The effect of a contact on the due times. */
void follow_up_write_contact(struct application *application, int64_t op);

#endif
