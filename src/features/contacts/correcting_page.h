/* The staff page for choosing between a request's stored answer and the holder's correction that
 * waits beside it (correcting.h). */
#ifndef FEATURES_CONTACTS_CORRECTING_PAGE_H
#define FEATURES_CONTACTS_CORRECTING_PAGE_H

#include "features/contacts/revision.h"

/* Asks staff whether to accept the request's earliest correction that is waiting for their
 * decision. Returns false if there is none that the staff member may read. */
bool correcting_show_choice(struct answer_revision *revision);

#endif
