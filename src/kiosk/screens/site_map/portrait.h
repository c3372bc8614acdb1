/* A grid's public figures (features/stats/snapshots/portrait.h) on its page. */
#ifndef KIOSK_SCREENS_SITE_MAP_PORTRAIT_H
#define KIOSK_SCREENS_SITE_MAP_PORTRAIT_H

#include "features/stats/snapshots/portrait.h"
#include "kiosk/layout/chrome.h"

/* A card for each table, with as of when it is; nothing where there is none. */
void portrait_put(const struct canvas *canvas, struct column *column,
                  const struct portrait *portrait);

#endif
