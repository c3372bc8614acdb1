/* Holds back a step of a request that reaches the hub before the step that it depends on. Kiosks
 * resend their ops to a restored hub in any order, so an accepted step of a request can arrive
 * before the step that it followed: "not solved" before "done", or "done" before "taken". Such a
 * step is stored without an effect, and gets its turn once the request allows it. If the earlier
 * step was lost for good, it stays so, and the list for staff names it. */
#ifndef CORE_STORE_EARLY_MOVE_H
#define CORE_STORE_EARLY_MOVE_H

#include "core/store/internal.h"

/* Order of turns: room for what waited for one ticket. */
enum { TURN_STEP = 1024 };

/* The values of op.waits. A rebuild gives an effect only to ops that wait for nothing. */
enum op_wait { WAIT_NONE, WAIT_FOR_TICKET, WAIT_FOR_STEP };

/* This timer, with a ticket as its key, says that a waiting step had raised an alarm. */
#define DUE_HELD_DANGER "held_danger"

/* Whether this op has to wait for an earlier step. If so, it is put on the list for staff. */
bool early_move_hold(struct application *application);
/* The row of the oldest waiting step that this request now allows, or 0. The step is taken off the
 * list for staff, so the caller has to apply it. */
int64_t early_move_release(struct store *store, const char *ticket);
/* Whether ops of this kind are steps of a request. */
bool early_move_is_step(enum op_kind kind);

#endif
