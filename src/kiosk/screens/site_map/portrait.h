/* A grid's public figures (census/portrait.h) on its page. */
#ifndef PLAN_PORTRAIT_H
#define PLAN_PORTRAIT_H

#include "features/stats/snapshots/portrait.h"
#include "kiosk/layout/chrome.h"

/* A card for each table, with as of when it is; nothing where there is none. */
void portrait_put(const struct canvas *canvas, struct column *column,
                  const struct portrait *portrait);

#endif
