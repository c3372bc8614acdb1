/* Keeps staff who may not read a confidential request from telling it apart from its twin, the
 * ordinary request with the same title (core/content/catalogue/discreet.h). */
#ifndef CORE_STAFF_TWIN_H
#define CORE_STAFF_TWIN_H

#include "core/domain/member.h"
#include "core/store/store.h"

/* Returns whether a request of this ordinary kind is treated as confidential for a member of this
 * role, because a confidential kind has the same title. */
bool twin_is_confidential_for(struct store *store, enum member_role role, const char *kind,
                              const struct right_matter *request);

/* Returns whether a request's due time must be disguised from this member. That is so if the kinds
 * with the same title have different time limits and the member may not take such a request,
 * because the due time would reveal the kind. */
bool twin_covers_due(struct store *store, const struct member *member, const char *kind);
/* Returns the disguised due time of the request in op row `op`: the latest that any kind with the
 * same title would have. Returns `due_at` if that is later, or if the member owns the request. */
instant twin_cover_due(struct store *store, const struct member *member, int64_t op,
                       instant due_at);

#endif
