/* Parts of the page that makes one home screen tile for several services, events or forms
 * (group.c). `answers` is an object with the tile's `name` and its items (`holds`) so far. Private
 * to studio/. */
#ifndef FEATURES_STUDIO_GROUP_CHOICES_H
#define FEATURES_STUDIO_GROUP_CHOICES_H

#include "core/content/catalogue/groups.h"
#include "features/studio/maker.h"

/* When this is the key in the page's path, the tile is published at once, separately from the
 * draft. */
#define GROUP_AT_ONCE "now"
#define GROUP_TAB_LIKELY "likely"

/* Adds a link that starts a new group tile on the page's menu. */
void group_put_link(struct maker *maker);

/* Returns the index of the item with this kind and id in a group tile's list `holds`, or the length
 * of the list if it is not there. */
size_t group_find_held(const json_t *holds, const char *kind, const char *id);
/* Adds a checkbox for everything that the station offers, under a heading for each kind. */
void group_put_all(struct maker *maker, const struct catalogue *catalogue, const json_t *answers);
/* Adds the tabs, and the checkboxes of the selected tab. Each checkbox triggers the action `deed`,
 * with its own content object filled in. */
void group_put_tab(struct maker *maker, const json_t *answers, struct studio_deed deed);
/* Returns an icon for a group tile that suits its name or one of its items, and that the menu does
 * not use yet. */
const char *group_choose_icon(const struct catalogue *catalogue, const json_t *menu,
                              const json_t *answers);

#endif
