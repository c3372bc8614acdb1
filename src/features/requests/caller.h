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

/* Whoever answers the station's phone may, unless the request is confidential for her. */
bool caller_may_note(const struct member *member, const struct right_matter *request);
/* Whether staff can note this move now. Pure. */
bool caller_offers(const struct request_status *status, enum op_kind kind);

/* For a move that the rules allow the resident: why staff may not note it, if the op is theirs. */
enum reason caller_find_objection(struct application *a, const struct request_status *status);
/* Whether the op is a follow-up call that confirms the request. */
bool caller_is_satisfied(const struct application *a);
/* In the effect of a move: stores its rating, and who has confirmed or rated. `op` is the request's
 * row, and `before` its status before the move. */
void caller_write(struct application *a, int64_t op, const struct request_status *before);

#endif
