/* The pages about residents' requests, as the route table calls them for a signed-in member. */
#ifndef HUB_WEB_REQUESTS_REQUESTS_H
#define HUB_WEB_REQUESTS_REQUESTS_H

#include "hub/web/counter.h"

struct turn;

/* The pseudo form id and the path of the page on which staff set a reminder for themselves. With
 * ?about=TICKET the reminder names that request. The id cannot clash with a real form's, because
 * those never begin with an underscore. */
#define REQUESTS_REMINDER "_reminder"
#define REQUESTS_REMINDER_PATH "/new/found/" REQUESTS_REMINDER

/* The list of requests at /requests, and its export at /requests.xlsx. hub/web/requests/choice.h
 * describes their query. */
enum counter_next requests_show_list(struct turn *turn);
enum counter_next requests_export(struct turn *turn);
/* The staff member's own work of a month at /my_month, and its export at /my_month.xlsx. */
enum counter_next requests_show_month(struct turn *turn);
enum counter_next requests_export_month(struct turn *turn);
/* Shows one request at /matter/NUMBER, where NUMBER is its ticket number, or the short page of an
 * action at /matter/NUMBER/MOVE. */
enum counter_next requests_show_one(struct turn *turn);
/* Handles the forms posted from a request's pages. */
enum counter_next requests_take_form(struct turn *turn);

/* The action that accepts a new request and then opens the page that completes it. */
#define REQUEST_SHORTCUT "shortcut"

#endif
