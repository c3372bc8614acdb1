/* The slip and the link of a request's job, which staff hand to its outside party. */
#ifndef HUB_WEB_REQUESTS_JOB_SLIP_H
#define HUB_WEB_REQUESTS_JOB_SLIP_H

#include "hub/web/requests/view.h"

#define JOB_SLIP_PATH "/job_slip/"

/* The ticket's number follows the path. */
turn_handler job_slip_show;
/* For the card of the request's current job: whether its party has been told, and the link. */
void job_slip_put_reach(const struct request_view *view);
void job_slip_put_link(const struct request_view *view);
struct job_sheet;
/* Offers to pick a listed place, if the sheet has none or could have a more exact one. */
void job_slip_put_place_offer(const struct turn *turn, struct html *html, const char *ticket,
                              const struct job_sheet *sheet);

#endif
