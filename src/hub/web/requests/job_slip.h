/* The printed sheet (slip) and the link that staff hand to the outside party that does a request's
 * job. */
#ifndef HUB_WEB_REQUESTS_JOB_SLIP_H
#define HUB_WEB_REQUESTS_JOB_SLIP_H

#include "hub/web/requests/view.h"

#define JOB_SLIP_PATH "/job_slip/"

/* Shows the printable sheet for an outside party's job. The request's ticket number follows
 * JOB_SLIP_PATH in the URL. */
turn_handler job_slip_show;
/* These write two parts of the current job's card: whether its party has been told, and the job's
 * link. */
void job_slip_put_reach(const struct request_view *view);
void job_slip_put_link(const struct request_view *view);
struct job_sheet;
/* Offers staff to choose the request's location from the station's list, if the outside party's
 * sheet has no location or could have a more exact one. */
void job_slip_put_place_offer(const struct turn *turn, struct html *html, const char *ticket,
                              const struct job_sheet *sheet);

#endif
