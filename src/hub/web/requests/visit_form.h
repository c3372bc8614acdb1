/* The fields with which staff agree a visit: its day, its hours, who comes, and whether the
 * resident must be at home. features/requests/times.h reads the day and the hours. */
#ifndef HUB_WEB_REQUESTS_VISIT_FORM_H
#define HUB_WEB_REQUESTS_VISIT_FORM_H

#include "hub/web/requests/view.h"

/* Whether the form that was sent has a day or hours that cannot be used. */
bool visit_form_has_problem(const struct turn *turn);
/* Writes the fields. If the page answers a posted form with an unusable day or hours, it also says
 * what is wrong. */
void visit_form_put(const struct request_view *view, const struct web_draft *draft);

#endif
