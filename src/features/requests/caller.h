/* Staff note what a resident says on the phone: that the work is done or is not, how she rates it,
 * or that she withdraws. The ops are her own `confirm`, `reopen`, `rate` and `withdraw`, with
 * "via": "call" and the clerk as `helper`. A `follow_up` that found her satisfied counts as such a
 * confirmation, and so does a move that a member makes at a kiosk without the slip.
 *
 * Her own confirmation, rating or reopening replaces what staff have noted. Staff may correct a
 * rating that they have noted, but never hers. */
#ifndef FEATURES_REQUESTS_CALLER_H
#define FEATURES_REQUESTS_CALLER_H

#include "core/domain/member.h"
#include "core/domain/passed.h"
#include "core/store/store.h"

struct application;

#define CALLER_VIA "call"
enum { CALLER_SATISFIED_RATING = 4 };

/* Returns whether the member may note what the resident says on the phone. Anybody who answers the
 * station's phone may, but a confidential request needs the right to open it. */
bool caller_may_note(const struct member *member, const struct right_matter *request);
/* Returns whether staff can now record an op of this kind on behalf of a resident who has phoned
 * about the request. Has no side effects. */
bool caller_offers(const struct request_status *status, enum op_kind kind);

/* For an op that the rules allow the resident to make: if staff made it on the resident's behalf,
 * returns why they may not, or REASON_NONE. */
enum reason caller_find_objection(struct application *a, const struct request_status *status);
/* Returns whether the op records a follow-up call in which the resident confirmed that the request
 * is resolved. */
bool caller_is_satisfied(const struct application *a);
/* Stores the op's rating, and who has confirmed or rated. Call it from the op's effect. `op` is the
 * request's row, and `before` its status before the op. */
void caller_write(struct application *a, int64_t op, const struct request_status *before);

#endif
