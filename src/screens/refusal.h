/* On the result of what was refused: why, and what can be done next. */
#ifndef SCREENS_REFUSAL_H
#define SCREENS_REFUSAL_H

#include "chrome/chrome.h"

void refusal_put(const struct canvas *canvas, struct column *column);
/* The way to other dates; false: another date would not help. */
bool refusal_button(const struct canvas *canvas, struct button *out);

#endif
