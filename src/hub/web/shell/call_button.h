/* A link that makes a phone call. */
#ifndef HUB_WEB_SHELL_CALL_BUTTON_H
#define HUB_WEB_SHELL_CALL_BUTTON_H

#include "hub/html/components.h"

/* Writes a button that dials the number, or nothing if it is not a phone number. With `is_icon`,
 * the label is only for screen readers. */
void phone_put_call(struct html *html, const char *number, const char *label, bool is_icon);

#endif
