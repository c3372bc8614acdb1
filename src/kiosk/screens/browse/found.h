/* Makes the rows that show search results, and the actions that open them. */
#ifndef KIOSK_SCREENS_BROWSE_FOUND_H
#define KIOSK_SCREENS_BROWSE_FOUND_H

#include "kiosk/layout/chrome.h"

/* Returns whether a search hit can be opened. It cannot if it is a function that this kiosk
 * lacks. */
bool found_can_open(const struct app *app, const struct search_hit *hit);
/* Returns the title of the hit's row, or "" for a notice. */
const char *found_name(struct app *app, const struct search_hit *hit);
/* Makes a row for each of the finder's hits that the content still has. Returns how many. */
size_t found_rows(const struct canvas *canvas, struct row **out);
/* Whether the action is one that opens a search result. */
bool found_is_opened_by(const struct app *app, const struct action *action);

#endif
