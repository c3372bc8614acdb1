/* The one control for dates and times on staff pages: a text field, which core/parse/moment.h
 * reads. hub/web/forms/calendar.js gives a date field its calendar. */
#ifndef HUB_HTML_MOMENT_FIELD_H
#define HUB_HTML_MOMENT_FIELD_H

#include "core/parse/moment.h"
#include "hub/html/markup.h"

/* Returns the attributes of a date or time input, or none for MOMENT_NONE. */
struct attributes html_moment(struct html *html, enum moment_kind kind);

#endif
