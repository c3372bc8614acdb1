/* Extends the coloured area behind a page's title (the field), for the home screen and other
 * prominent headers. The conventions of widget.h apply. */
#ifndef LIB_UI_PAGE_FIELD_H
#define LIB_UI_PAGE_FIELD_H

#include "lib/ui/page.h"

/* Draws a greeting like page_field, with the button `link` as a last line. The link's subtitle is
 * shown before its label if one line holds both. The link may be NULL. */
int page_field_with_link(const struct ui *ui, struct box box, const struct page_field *field,
                         const struct button *link);
/* Draws the ornament in the right corner of `field`, the coloured area behind the title, if the
 * text leaves room for it. */
void page_field_put_trim(const struct ui *ui, struct box field, int words_end_x);

#endif
