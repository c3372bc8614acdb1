/* The day's sheet at the counter (单子): from the desk's opening until it closes, once a day, one
 * terminal of the station (service/staff_api/day.h) asks what stands on it and has it printed. Main
 * thread. */
#ifndef KIOSK_SCREENS_STAFF_SHEET_H
#define KIOSK_SCREENS_STAFF_SHEET_H

#include "kiosk/app/app.h"

/* After each event. */
void sheet_follow(struct app *app, const struct event *event, struct effects *effects);

#endif
