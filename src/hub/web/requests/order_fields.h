/* The fields of a work order (features/requests/work_order.h), in the form that files a request and
 * in the one that corrects the order. */
#ifndef HUB_WEB_REQUESTS_ORDER_FIELDS_H
#define HUB_WEB_REQUESTS_ORDER_FIELDS_H

#include "features/requests/work_order.h"
#include "hub/html/components.h"

struct turn;

enum order_field { ORDER_SOURCE, ORDER_NUMBER, ORDER_DAY, ORDER_TIME, ORDER_FIELDS };
extern const char *const order_field_names[ORDER_FIELDS];

struct order_fields {
    const char *typed[ORDER_FIELDS];
    const char *errors[ORDER_FIELDS]; /* each field's error, or NULL if it is valid */
    bool has_error;
    struct work_order order;
    char known[TICKET_SIZE]; /* the ticket of another request that has this order number, or "" */
};

/* Reads and checks the work order fields in `form`, a posted form or a draft. `ticket` is the
 * ticket number of the request whose order is being corrected, or "" for a new one. */
struct order_fields order_fields_read(const struct turn *turn, const char *form,
                                      const char *station, const char *ticket);
/* Returns the form fields filled in from a stored work order. */
struct order_fields order_fields_of(const struct work_order *order, struct arena *arena);
/* Writes the fields. With `is_optional`, the first choice is that the request is not a work
 * order. */
void order_fields_put(struct html *html, const struct order_fields *fields, bool is_optional);

#endif
