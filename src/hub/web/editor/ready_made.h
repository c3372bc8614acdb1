/* Makes the form of a ready-made object ask for the facts that only the station knows. Both
 * functions do nothing in any other form. */
#ifndef HUB_WEB_EDITOR_READY_MADE_H
#define HUB_WEB_EDITOR_READY_MADE_H

#include "hub/web/editor/place.h"
#include "hub/web/editor/sheet.h"

/* Empties the fields that hold the example's own days, hours and prices. */
void ready_made_clear(const struct editor_place *place, struct sheet *sheet);
/* Marks the required fields that are still empty, as problems if `are_problems` or else as
 * warnings. Either expands the field's collapsed section. */
void ready_made_check(const struct editor_place *place, struct sheet *sheet, bool are_problems);

#endif
