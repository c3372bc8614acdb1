/* Shows emergency phone numbers when the free text typed into a form suggests a personal crisis.
 * The form goes on as usual. */
#ifndef KIOSK_LAYOUT_FORM_HELP_H
#define KIOSK_LAYOUT_FORM_HELP_H

#include "kiosk/layout/chrome.h"

/* Looks for signs of a crisis in what the visitor has typed or spoken into the current form, and
 * stores the result in visit.draft_crisis. The kiosk calls it after handling each `struct event`,
 * such as a touch, but the search is repeated only if the form's answers have changed. */
void form_help_follow(struct app *app);
/* Adds the emergency phone numbers to the column, if the form's text suggests a crisis. */
void form_help_put(struct column *column);
/* Draws the help in place of the title while a keyboard is shown, shortened to leave room for the
 * text field. Call it only if there is a crisis. */
void form_help_put_above_field(struct column *column);

#endif
