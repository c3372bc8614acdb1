/* Fills in a request's form as a visitor would, and sends it. */
#ifndef SYSTEM_DEMO_HISTORY_REQUEST_FORM_H
#define SYSTEM_DEMO_HISTORY_REQUEST_FORM_H

#include "features/requests/work_order.h"
#include "system/demo/history/history.h"
#include "system/demo/history/request_cases.h"

/* Sets event->id to the ticket, event->due_at, and event->by to whoever will handle it. Returns
 * false if the request was not filed. */
bool request_form_send(struct history *history, const struct request_kind *kind,
                       const struct request_case *one, struct event *event);
/* The same, but the manager enters it at the hub as an office's order. */
bool request_form_enter_order(struct history *history, const struct request_kind *kind,
                              const struct request_case *one, const struct work_order *order,
                              struct event *event);

#endif
