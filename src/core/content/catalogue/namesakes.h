/* Recognises two content objects that stand for the same offer, so that a list or a search shows
 * the offer only once. */
#ifndef CORE_CONTENT_CATALOGUE_NAMESAKES_H
#define CORE_CONTENT_CATALOGUE_NAMESAKES_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/groups.h"

/* Returns whether the two objects are, or lead to, two different activities. */
bool namesakes_differ(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                      enum content_kind other_kind, const char *other_id);
/* Returns whether one of the two objects is a service that only leads to the other or duplicates
 * it, so that they are the same offer. The comment on namesakes_pair gives the rule. */
bool namesakes_are_one(const struct catalogue *catalogue, const char *station,
                       struct group_member one, struct group_member other);
/* If the station has two activities with this activity's name, returns this activity's next start,
 * by which visitors can tell them apart. Otherwise returns 0. */
instant namesakes_find_start(const struct catalogue *catalogue, const char *station, const char *id,
                             instant now);

/* Pairs the services among `things` with the forms, events and pages that they stand for. Returns
 * n flags in the arena, which are set for each such thing, and for each service that stands for a
 * form. A list leaves out those things, or else those services instead of their forms. An entry of
 * `things` may be NULL.
 *
 * A service stands for what it opens, if it is the only one to open that, or else has its id or
 * name. Only a service that opens nothing is paired by its name alone. */
const bool *namesakes_pair(const struct catalogue *catalogue, const char *station,
                           const struct groupable *const *things, size_t n, struct arena *arena);

#endif
