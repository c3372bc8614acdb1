/* Recognises two content objects that stand for the same offer, so that a list or a search shows
 * the offer only once. */
#ifndef CORE_CONTENT_CATALOGUE_NAMESAKES_H
#define CORE_CONTENT_CATALOGUE_NAMESAKES_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/groups.h"

/* Whether both objects are activities or lead to one, and not to the same. */
bool namesakes_differ(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                      enum content_kind other_kind, const char *other_id);
/* Whether one of the two is a service that stands for the other, as namesakes_pair describes. */
bool namesakes_are_one(const struct catalogue *catalogue, const char *station,
                       struct group_member one, struct group_member other);
/* If the station has another activity of this one's name, returns this one's next start, by which
 * visitors can tell them apart. Otherwise returns 0. */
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
