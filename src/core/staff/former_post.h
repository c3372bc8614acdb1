/* The posts that members of staff have left: an account as it was before its station, role or grids
 * changed. Content that still names a member there must send nobody to her
 * (core/content/catalogue/departed.h). The kiosks of the former station get these rows, because
 * they lose the account itself when she moves. */
#ifndef CORE_STAFF_FORMER_POST_H
#define CORE_STAFF_FORMER_POST_H

#include "core/domain/member.h"

struct application;
struct store;

bool former_post_differs(const struct member *before, const struct member *now);
/* Hub, in an effect: keeps the post that this op ends. */
void former_post_add(struct application *a, const struct member *before);
/* Whether the member once worked at this station, and now works at another one. */
bool former_post_has_moved(struct store *store, const struct member *member, const char *station);
/* Call it when an account or a former post has changed. Other connections then load their
 * catalogues anew. This one's is changed in place, because the op's caller may be holding it.
 * `had_left`: the changed row was of somebody who had left. */
void former_post_update_catalogue(struct store *store, bool had_left);

#endif
