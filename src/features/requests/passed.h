/* Updates or ends an outside party's job (features/jobs/job.h) when the job's request changes
 * state. */
#ifndef FEATURES_REQUESTS_PASSED_H
#define FEATURES_REQUESTS_PASSED_H

#include "core/domain/passed.h"
#include "core/store/store.h"

struct application;

/* ---- hub, in an effect ---- */

/* Copies the state of the outside party's current job into the columns of the request that its
 * resident is shown. */
void request_passed_update(struct store *store, const char *ticket);
/* Adds the op to the history (job_step) of the job whose op row is `job`. */
void request_passed_add_step(struct application *a, int64_t job, instant until, const char *note);
/* Ends the outside party's current job for the request, if there is one. `state` is the job's new
 * state, unless the party had given it up already. Call this with "ended" when a request is closed
 * by an op that is not about that request itself. */
void request_passed_end(struct application *a, const char *ticket, const char *state);

/* When the party finished the request's current job, or 0. */
instant request_passed_find_finish(struct store *store, const char *ticket);
/* Adds the event `done` for a job that the outside party has finished, which has no op of its own.
 * Call it before recording the resident's confirmation. */
void request_passed_add_done(struct application *a);
/* Gives a finished job back to the outside party, because the problem is not fixed. */
void request_passed_dispute(struct application *a);
/* Updates the outside party's job after any op on its request other than a dispute. `to` is the
 * request's state now. */
void request_passed_follow(struct application *a, enum request_state to);

/* After a restore, a kiosk can supply an accepted op that a newer merge or job forbids. This
 * function then tells staff and returns true, and the op must change nothing. It returns false in a
 * rebuild if an earlier release let the op take effect. */
bool request_passed_set_aside(struct application *a);
/* Returns whether this op on a merged duplicate would end a job that belongs to the group's lead
 * request. */
bool request_passed_is_bypassed(const struct application *a);

#endif
