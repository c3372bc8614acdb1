#include "hub/html/limit.h"

#include <string.h>

#include "core/content/catalogue/field_range.h"
#include "core/i18n/msg/length.h"

#define LIMIT_ATTRIBUTE "data-limit"

struct attributes html_limit_text(struct html *html, int32_t most)
{
    return html_attributes(html, "%a data-letters=\"%d\"", html_limit_characters(html, most),
                           field_text_limit(most, LANG_EN));
}

struct attributes html_limit_characters(struct html *html, int32_t most)
{
    return html_attributes(html, " " LIMIT_ATTRIBUTE "=\"%d\"%a", most, html_limit_words(html));
}

struct attributes html_limit_words(struct html *html)
{
    return html_attribute(html, "data-shorten", html_say(html, MSG_LENGTH_TOO_LONG, "#1", "#2"));
}

/* Returns whether the page has a text box with a length limit, by searching its HTML for the
 * attribute. Quotation marks in text are escaped, so only a real attribute can match. */
bool html_has_limit(const struct html *html)
{
    return html->out.data != nullptr &&
           strstr(html->out.data, " " LIMIT_ATTRIBUTE "=\"") != nullptr;
}
