/* The links to the printable reply to a work order, and who gets them. */
#ifndef HUB_WEB_REQUESTS_REPLY_SHEET_LINKS_H
#define HUB_WEB_REQUESTS_REPLY_SHEET_LINKS_H

#include "hub/web/requests/view.h"

#define REPLY_SHEET_PAGE "sheet"

bool reply_sheet_may_read(const struct request_view *view);
const char *reply_sheet_make_link(const struct html *html, const char *ticket);
/* These write or return the link to the printable reply sheet. It is the main button of a closed
 * work order, and is otherwise shown above the request's history. A closed request also has a
 * button for each work order that was merged into it. */
void reply_sheet_put_button(const struct request_view *view);
struct markup reply_sheet_format_link(const struct request_view *view);
/* Returns the link to the reply sheet of `other`, a request merged with this one, if that is a work
 * order from an office. */
struct markup reply_sheet_format_other_link(const struct request_view *view,
                                            const struct request_summary *other);

#endif
