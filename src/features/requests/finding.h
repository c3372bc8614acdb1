/* A finding is a request that a member of staff files for something that she has seen herself. It
 * is the op `file`, made at the hub with her as its `helper`, and with one more member:
 *
 *   found   the time by which it must be put right, or 0 for the usual limit of its kind
 *
 * It is hers at once. A danger keeps the limit of its urgency. Nobody was promised anything, so it
 * has no first due time, stays out of the on-time rate, and is confirmed when it is done.
 * A `care_wish` with that member is its signer's own task in the same way: the next visit. It is
 * nobody's report, so the figures leave it out (REQUEST_IS_REPORTED). So is a finding with
 * "reminder": 1, which she has set for herself. */
#ifndef FEATURES_REQUESTS_FINDING_H
#define FEATURES_REQUESTS_FINDING_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

#define FINDING_MEMBER "found"
#define FINDING_REMINDER "reminder"

struct application;

/* Whether staff can file this kind as a finding: their own note, or a report of a public place. */
bool finding_fits(const struct catalogue *catalogue, const struct request_kind *kind);
bool finding_is(struct store *store, const char *ticket);

/* These two functions add to the verdict and to the rows of a newly filed request, and do nothing
 * unless staff filed it as a finding. `kind` may be NULL. */
void finding_judge(struct application *a, const struct request_kind *kind, const char *station);
void finding_write(struct application *a);

#endif
