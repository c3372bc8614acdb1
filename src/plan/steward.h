/* Who looks after the place where somebody lives. */
#ifndef PLAN_STEWARD_H
#define PLAN_STEWARD_H

#include "chrome/chrome.h"

/* The row that leads there; nothing at a station without estates. */
void steward_put_row(const struct canvas *canvas, struct column *column);

#endif
