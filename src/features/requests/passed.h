/* Updates or ends an outside party's job (features/jobs/job.h) when the job's request changes
 * state. */
#ifndef FEATURES_REQUESTS_PASSED_H
#define FEATURES_REQUESTS_PASSED_H

#include "core/domain/passed.h"
#include "core/store/store.h"

struct application;

/* ---- hub, in an effect ---- */

/* Copies the request's current job into the columns that its resident reads. */
void request_passed_update(struct store *store, const char *ticket);
/* Enters the op as a step of the job in this row. */
void request_passed_add_step(struct application *a, int64_t job, instant until, const char *note);
/* The request's current job is over, if it has one. `state` is the job's new state, unless the
 * party had given it up already. Call this with "ended" when a request is closed in some other way
 * than by its moves. */
void request_passed_end(struct application *a, const char *ticket, const char *state);

/* When the party finished the request's current job, or 0. */
instant request_passed_find_finish(struct store *store, const char *ticket);
/* Before a resident's confirmation of a finished job: its event `done`, which has no op. */
void request_passed_add_done(struct application *a);
/* The finished job is not mended, so the party has it again. */
void request_passed_dispute(struct application *a);
/* After any other move. `to` is the request's state now. */
void request_passed_follow(struct application *a, enum request_state to);

/* After a restore, a kiosk can supply an accepted op that a newer merge or job forbids. This tells
 * staff and returns true, and the op must then change nothing. It returns false in a rebuild if an
 * earlier release let the op take effect. */
bool request_passed_set_aside(struct application *a);
/* Whether this op would end a job from a duplicate, although the job belongs to the lead. */
bool request_passed_is_bypassed(const struct application *a);

#endif
