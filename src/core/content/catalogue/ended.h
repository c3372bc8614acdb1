/* Finds content that has ended: its last date has passed, or its remaining dates are all cancelled.
 * Such content stays published, because records refer to it and staff may give it new dates, but no
 * tile, poster or search leads visitors to it. */
#ifndef CORE_CONTENT_CATALOGUE_ENDED_H
#define CORE_CONTENT_CATALOGUE_ENDED_H

#include "core/content/catalogue/catalogue.h"

/* Returns whether the content object has ended. It is false for an unknown object, and for a kind
 * that has no last date. */
bool ended_is_object(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                     instant now);
/* Returns when the last session of an event or a room ends, or 0 if it goes on for ever. */
instant ended_find_end(const struct catalogue *catalogue, const struct series *series, instant now);
/* Returns whether the notice only advertises an activity, and that activity has ended. */
bool ended_is_advertised(const struct catalogue *catalogue, const struct notice *notice,
                         instant now);

/* Whether the station has an event of this category that has not ended. "" means any category. */
bool ended_has_events(const struct catalogue *catalogue, const char *station, const char *category,
                      instant now);

enum tile_offer { TILE_ON_OFFER, TILE_ENDED, TILE_NOT_OFFERED };
/* Returns whether the menu tile's target is on offer at the station, has ended, or is not offered
 * there. Whether the tile is hidden is not considered. */
enum tile_offer ended_find_offer(const struct catalogue *catalogue, const char *station,
                                 const struct menu_item *tile, instant now);
/* Returns whether the tile is the riders' list of all services, and the menu's other tiles already
 * open everything in that list. The riders' home screen then leaves the tile out. */
bool ended_is_repetition(const struct catalogue *catalogue, const char *station,
                         const struct menu *menu, const struct menu_item *tile, instant now);

#endif
