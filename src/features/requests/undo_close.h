/* Lets staff take back a `done` or a `refuse` that they made by mistake. The op is `redo` with
 * "undoes_close": 1. Unlike a reopening, it keeps the owner and the due time, gives an outside
 * party its job back, and counts in no statistics: the closing event is replaced by one that says
 * that the work goes on. It applies to the whole merged group. An agreed visit is not restored. Hub
 * only. */
#ifndef FEATURES_REQUESTS_UNDO_CLOSE_H
#define FEATURES_REQUESTS_UNDO_CLOSE_H

#include "core/store/store.h"

/* The JSON key that marks a `redo` op as undoing the closing of a request. An op on a public wall
 * posting is also applied as a `redo` with its own body, so that op must have no key of this
 * name. */
#define UNDO_CLOSE_MEMBER "undoes_close"

struct application;

/* Returns whether closing the request can be undone: staff closed it within the last day, no
 * resident has responded since, and it is on no public wall or board. The staff member also needs
 * RIGHT_SETTLE. */
bool undo_close_is_possible(struct store *store, const char *ticket, instant now);

bool undo_close_is_op(const struct application *a);
void undo_close_judge(struct application *a);
void undo_close_write(struct application *a);

#endif
