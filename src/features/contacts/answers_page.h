/* The staff page that corrects what a request is about, and where. */
#ifndef FEATURES_CONTACTS_ANSWERS_PAGE_H
#define FEATURES_CONTACTS_ANSWERS_PAGE_H

#include "features/contacts/revision.h"

/* Adds the staff form's field for one of the request's questions that is neither a place nor a day,
 * and records a changed answer in `revision`. Returns the chosen options, joined by commas. */
const char *contact_ask_answer(struct answer_revision *revision, const struct field *field);

/* Builds the page that corrects a request's answers. Returns false if there is no such request, or
 * the member may not correct it. */
bool contact_show_answers(struct ledger_call *call, const char *ticket);

#endif
