/* Fills in a request's form as a visitor would, and sends it. */
#ifndef SYSTEM_DEMO_HISTORY_REQUEST_FORM_H
#define SYSTEM_DEMO_HISTORY_REQUEST_FORM_H

#include "system/demo/history/history.h"
#include "system/demo/history/request_cases.h"

/* Sets event->id to the ticket, event->due_at, and event->by to whoever will handle it. Returns
 * false if the request was not filed. */
bool request_form_send(struct history *history, const struct request_kind *kind,
                       const struct request_case *one, struct event *event);

#endif
