/* Parts of the page that makes a tile of several things (group.c). `answers` is an object with the
 * tile's `name` and `holds` so far. Private to studio/. */
#ifndef FEATURES_STUDIO_GROUP_CHOICES_H
#define FEATURES_STUDIO_GROUP_CHOICES_H

#include "core/content/catalogue/groups.h"
#include "features/studio/maker.h"

/* As the key of the page's path: the tile is published at once, apart from the draft. */
#define GROUP_AT_ONCE "now"
#define GROUP_TAB_LIKELY "likely"

/* Leads to a new tile on the page's menu. */
void group_put_link(struct maker *maker);

/* Returns the length of the list if it lacks the thing. */
size_t group_find_held(const json_t *holds, const char *kind, const char *id);
/* Adds a tick for everything that the station offers, under a heading for each kind. */
void group_put_all(struct maker *maker, const struct catalogue *catalogue, const json_t *answers);
/* Adds the tabs, and the ticks of the place's tab. Each tick's deed is `deed` with its thing. */
void group_put_tab(struct maker *maker, const json_t *answers, struct studio_deed deed);
/* Returns an icon that suits the name or one of the things, and that the menu does not use yet. */
const char *group_choose_icon(const struct catalogue *catalogue, const json_t *menu,
                              const json_t *answers);

#endif
