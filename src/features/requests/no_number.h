/* Finds the requests whose resident cannot be rung, for promise_words_fit_number. */
#ifndef FEATURES_REQUESTS_NO_NUMBER_H
#define FEATURES_REQUESTS_NO_NUMBER_H

#include "core/store/store.h"

/* SQL about `request r` at the hub: it has no phone number. A request whose personal data has been
 * erased does not count, because it may have had one. */
#define REQUEST_LACKS_NUMBER                                                                       \
    "(NOT EXISTS (SELECT 1 FROM envelope e"                                                        \
    " WHERE e.op = r.op AND (e.contact IS NOT NULL OR e.box IS NULL)))"

/* A kiosk erases the number's key once the hub has the request, so it notes the lack at the
 * filing and whenever the hub reports the request. */
void no_number_note(struct store *store, const char *ticket, bool lacks_number);
bool no_number_is_noted(struct store *store, const char *ticket);
/* Forgets the notes about requests that the kiosk no longer has. */
void no_number_forget(struct store *store);

#endif
