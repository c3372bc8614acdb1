/* Keeps staff who may not read a confidential request from telling it apart from its twin, the
 * ordinary request with the same title (core/content/catalogue/discreet.h). */
#ifndef CORE_STAFF_TWIN_H
#define CORE_STAFF_TWIN_H

#include "core/domain/member.h"
#include "core/store/store.h"

/* Whether a request of this ordinary kind counts as confidential for a member of this role. */
bool twin_is_confidential_for(struct store *store, enum member_role role, const char *kind,
                              const struct right_matter *request);

/* Whether the kinds under this one's title have different time limits, and the member may not take
 * such a request. A due time would then tell her the kind. */
bool twin_covers_due(struct store *store, const struct member *member, const char *kind);
/* For a request of such a kind, which is in this row of ops: the latest due time that any kind
 * under its title would have, unless its own is later or the member has the request. */
instant twin_cover_due(struct store *store, const struct member *member, int64_t op,
                       instant due_at);

#endif
