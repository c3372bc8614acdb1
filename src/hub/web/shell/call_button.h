/* A link that makes a phone call. */
#ifndef HUB_WEB_SHELL_CALL_BUTTON_H
#define HUB_WEB_SHELL_CALL_BUTTON_H

#include "hub/html/components.h"

/* Writes a button that dials the number, or nothing if that is no phone number. With `is_icon`
 * only a screen reader says the label. */
void phone_put_call(struct html *html, const char *number, const char *label, bool is_icon);

#endif
