/* The station's hours and phone, as the home, idle and hours screens tell them. */
#ifndef KIOSK_LAYOUT_HOURS_H
#define KIOSK_LAYOUT_HOURS_H

#include "kiosk/layout/canvas.h"
#include "lib/ui/summary.h"

/* Every size of the summary shows today's hours, whether staff are present, and the phone that is
 * answered now. The two largest add the address, and then the usual week's hours. */
enum hours_size { HOURS_BRIEF, HOURS_CARD, HOURS_WITH_ADDRESS, HOURS_WITH_WEEK };
/* Returns the summary card of the station's hours and phone. Tapping it opens the hours screen,
 * unless `id` is NULL. */
struct summary hours_summarise(const struct canvas *canvas, enum hours_size size, const char *id);
/* Returns the largest summary that fits in the box, or else the brief one. */
struct summary hours_fit(const struct canvas *canvas, struct box box, const char *id);

#endif
