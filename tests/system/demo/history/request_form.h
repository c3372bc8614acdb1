/* Fills in a request's form as a visitor would, and sends it. */
#ifndef SYSTEM_DEMO_HISTORY_REQUEST_FORM_H
#define SYSTEM_DEMO_HISTORY_REQUEST_FORM_H

#include "features/requests/work_order.h"
#include "system/demo/history/history.h"
#include "system/demo/history/request_cases.h"

/* Files the request `one` as a visitor. Sets event->id to its ticket number, event->due_at to its
 * deadline, and event->by to the role of the staff member who will handle it. Returns false if the
 * request was not filed. */
bool request_form_send(struct history *history, const struct request_kind *kind,
                       const struct request_case *one, struct event *event);
/* Like request_form_send, but the manager enters the request at the hub, as a work order from a
 * government office. */
bool request_form_enter_order(struct history *history, const struct request_kind *kind,
                              const struct request_case *one, const struct work_order *order,
                              struct event *event);

#endif
