/* The row of faces from which a rating is chosen, on residents' phones and on staff pages. */
#ifndef HUB_HTML_RATING_H
#define HUB_HTML_RATING_H

#include "hub/html/markup.h"

/* Writes the faces as a field named "rating", with the worst first, as at a kiosk. `chosen` is 0 if
 * none is selected. */
void html_ratings(struct html *html, int chosen, bool is_required);

#endif
