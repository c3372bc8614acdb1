/* Writes the length limit of a text box as the attribute data-limit. Boxes have no maxlength,
 * because a browser would silently cut pasted text. hub/web/forms/limit.js warns when a text is too
 * long, and the hub checks it again and sends it back uncut. */
#ifndef HUB_HTML_LIMIT_H
#define HUB_HTML_LIMIT_H

#include "hub/html/markup.h"

/* Returns the limit attributes for a text that the hub checks with field_text_fits. */
struct attributes html_limit_text(struct html *html, int32_t most);
/* Returns the limit attributes for a text in which every character counts the same, such as a
 * name. */
struct attributes html_limit_characters(struct html *html, int32_t most);
/* Returns the warning that limit.js shows, as an attribute for a text box or for the page's
 * body. */
struct attributes html_limit_words(struct html *html);
/* Returns whether the page written so far has a text box with a limit, and so needs limit.js. */
bool html_has_limit(const struct html *html);

#endif
