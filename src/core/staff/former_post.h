/* The posts that staff members have left: an account as it was before its station, role or grids
 * (areas of the community) changed. Content that still names a member in a former post must not
 * send visitors to that member (core/content/catalogue/departed.h). The kiosks of the former
 * station get these rows, because the account itself is no longer sent to them once the member
 * moves. */
#ifndef CORE_STAFF_FORMER_POST_H
#define CORE_STAFF_FORMER_POST_H

#include "core/domain/member.h"

struct application;
struct store;

bool former_post_differs(const struct member *before, const struct member *now);
/* Stores `before` as a former post. The hub calls this in the effect of the op that ends the
 * post. */
void former_post_add(struct application *a, const struct member *before);
/* Whether the member once worked at this station, and now works at another one. */
bool former_post_has_moved(struct store *store, const struct member *member, const char *station);
/* Updates the in-memory catalogue after a staff account or a former post has changed. Other
 * database connections load their catalogues anew. This connection's is changed in place, because
 * the code that submitted the op may still point into it. `had_left` tells whether the changed row
 * was of a member who had left. */
void former_post_update_catalogue(struct store *store, bool had_left);

#endif
