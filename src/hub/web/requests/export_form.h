/* The card that asks which days of requests to export. The request list shows it when its URL has
 * ?export=1. */
#ifndef HUB_WEB_REQUESTS_EXPORT_FORM_H
#define HUB_WEB_REQUESTS_EXPORT_FORM_H

#include "hub/web/requests/choice.h"

struct html;

void export_form_put(const struct turn *turn, struct html *html,
                     const struct request_choice *choice);

#endif
