/* The texts of the result page and the slip that depend on the kind of request or booking that was
 * submitted. */
#ifndef KIOSK_SCREENS_TICKETS_RESULT_WORDS_H
#define KIOSK_SCREENS_TICKETS_RESULT_WORDS_H

#include "kiosk/layout/chrome.h"

/* Returns the title of what was submitted, with the size of the party or the posting that it is
 * about. */
const char *result_name_subject(const struct canvas *canvas);
/* The heading of the ticket's slip. */
const char *result_name_ticket(const struct canvas *canvas);
/* Returns the label of the submitted request's due time. */
const char *result_label_due(const struct canvas *canvas);
const struct request_wording *result_find_wording(const struct app *app);
/* Returns the sentence in which the submitted request's form says what happens next, or NULL if it
 * has none. */
const char *result_say_next(const struct app *app, enum lang lang);
void result_put_next(const struct canvas *canvas, struct column *column);

#endif
