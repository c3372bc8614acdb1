/* The targets that features add to menu tiles. Such a tile opens the list of all objects of a kind,
 * or the one that its `ref` names. */
#ifndef CORE_CONTENT_LOAD_TILE_TARGET_H
#define CORE_CONTENT_LOAD_TILE_TARGET_H

#include "core/domain/content.h"
#include "core/domain/mechanism.h"

struct tile_target {
    const char *word; /* the target's name in MENU_TARGET_LIST */
    enum content_kind kind;
    const char *icon; /* the default icon of a new tile that opens the whole list */
};

/* Returns the n-th target of all features, or NULL if there are no more. */
const struct tile_target *tile_target_at(const struct mechanism *const *features, size_t n);
/* Returns the menu tile target with this name, or NULL if no feature has it. */
const struct tile_target *tile_target_find(const struct mechanism *const *features,
                                           const char *word);

#endif
