/* Decides which fields of an editor form are always in view (the front), rather than in a collapsed
 * section. */
#ifndef HUB_WEB_EDITOR_FRONT_H
#define HUB_WEB_EDITOR_FRONT_H

#include "hub/web/editor/sheet.h"

bool sheet_is_foldable(const struct sheet *sheet, struct level level, const struct rule *rule);
/* Returns whether the key is in the `front` list of its object's form layout, which names the
 * fields that are never collapsed. */
bool sheet_is_listed(const struct sheet *sheet, struct level level, const struct rule *rule);
bool sheet_is_front(const struct sheet *sheet, struct level level, const struct rule *rule);

#endif
