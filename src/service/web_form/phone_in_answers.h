/* These functions read the values of a request or booking form that was submitted to the hub into a
 * draft. Invalid values are recorded in `call->errors`. */
#ifndef SERVICE_WEB_FORM_PHONE_IN_ANSWERS_H
#define SERVICE_WEB_FORM_PHONE_IN_ANSWERS_H

#include "service/intent/draft.h"
#include "service/web_form/phone_in.h"

void phone_in_read_request(struct phone_in *call, struct draft *draft);
void phone_in_read_booking(struct phone_in *call, struct draft *draft);
/* Reads who else may collect the children of a booking. The person's phone number must have been
 * set first. */
struct intent_person;
void phone_in_read_collector(struct phone_in *call, struct intent_person *person);
void phone_in_read_contact(struct phone_in *call, struct draft *draft);

#endif
