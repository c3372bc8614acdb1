/* The row of faces from which a rating is chosen, on residents' phones and on staff pages. */
#ifndef HUB_HTML_RATING_H
#define HUB_HTML_RATING_H

#include "hub/html/markup.h"

/* The field's name is "rating", and the worst comes first, as at a kiosk. `chosen` may be 0. */
void html_ratings(struct html *html, int chosen, bool is_required);

#endif
