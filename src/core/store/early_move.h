/* Holds back a step of a request (an op that changes its state) that reaches the hub before the
 * step that it depends on. Kiosks resend their ops to a restored hub in any order, so "not solved"
 * can arrive before "done", or "done" before "taken". Such an op is stored without an effect, and
 * is applied once the request's state allows it. If the earlier op was lost for good, it keeps
 * waiting, and appears on a list for staff. */
#ifndef CORE_STORE_EARLY_MOVE_H
#define CORE_STORE_EARLY_MOVE_H

#include "core/store/internal.h"

/* An op's `turn` is its position in the order in which ops take effect: its row number times
 * TURN_STEP. The gaps leave room for ops that were held back until that op arrived. */
enum { TURN_STEP = 1024 };

/* The values of op.waits. A rebuild gives an effect only to ops that wait for nothing. */
enum op_wait { WAIT_NONE, WAIT_FOR_TICKET, WAIT_FOR_STEP };

/* A timer of this kind, with a ticket number as its key, records that an op on that request which
 * is being held back had raised an alarm. */
#define DUE_HELD_DANGER "held_danger"

/* Returns whether this op must be held back until an earlier state change of its request arrives.
 * If so, it is put on the list of held-back ops that staff see. */
bool early_move_hold(struct application *application);
/* Returns the row number of the oldest held-back op that this request's state now allows, or 0. The
 * op is taken off the list that staff see, so the caller has to apply it. */
int64_t early_move_release(struct store *store, const char *ticket);
/* Returns whether ops of this kind are steps in a request's progress, such as "taken" or "done",
 * which can be held back. */
bool early_move_is_step(enum op_kind kind);

#endif
