/* Turns the JSON of a new request into the values of the telephone form
 * (service/web_form/phone_in.h), so that a system's request passes the same checks as a caller's.
 */
#ifndef SERVICE_API_FORM_VALUES_H
#define SERVICE_API_FORM_VALUES_H

#include "service/api/call.h"
#include "service/web_form/phone_in.h"

struct form_value {
    const char *name, *text; /* the value's name and text in the telephone form */
    const char *field;       /* its place in the JSON, such as answers.door.room */
    bool is_used;
    struct form_value *next;
};

/* The caller sets `form`, apart from `get`, and zeroes the rest. */
struct form_values {
    struct phone_in form; /* the first member, so that a pointer to it can be cast to this struct */
    struct form_value *values;
    struct api_problem *problems;
};

/* Reads `answers`, `contact` and `urgency` of the body, and fills the zeroed intent, which the
 * caller wipes. If it returns false, `problems` says what is wrong. A value that the form does not
 * use is a problem too, because it would be lost. */
bool form_values_compose(struct form_values *values, const struct json_t *body, struct intent *out);

#endif
