/* The numbers to ring when the free text of a form tells of a crisis. The form goes on as usual. */
#ifndef KIOSK_LAYOUT_FORM_HELP_H
#define KIOSK_LAYOUT_FORM_HELP_H

#include "kiosk/layout/chrome.h"

/* Sets visit.draft_crisis after an event. The check runs only if the text has changed. */
void form_help_follow(struct app *app);
/* Puts nothing if there is no crisis. */
void form_help_put(struct column *column);
/* Takes the title's place above a keyboard, and says as much as leaves room for the field. There
 * must be a crisis. */
void form_help_put_above_field(struct column *column);

#endif
