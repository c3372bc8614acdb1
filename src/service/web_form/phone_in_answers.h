/* Reads the values of a telephone form into a draft, and notes what is wrong with them. */
#ifndef SERVICE_WEB_FORM_PHONE_IN_ANSWERS_H
#define SERVICE_WEB_FORM_PHONE_IN_ANSWERS_H

#include "service/intent/draft.h"
#include "service/web_form/phone_in.h"

void phone_in_read_request(struct phone_in *call, struct draft *draft);
void phone_in_read_booking(struct phone_in *call, struct draft *draft);
/* Reads who else may collect the children, once the person's phone number is set. */
struct intent_person;
void phone_in_read_collector(struct phone_in *call, struct intent_person *person);
void phone_in_read_contact(struct phone_in *call, struct draft *draft);

#endif
