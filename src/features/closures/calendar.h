/* Adds a station's closures to the staff's calendar of hours and duties (features/rota). */
#ifndef FEATURES_CLOSURES_CALENDAR_H
#define FEATURES_CLOSURES_CALENDAR_H

#include "core/pages/ledger.h"

/* Adds the coming closures, with buttons that change or end them if the member may publish. */
void closures_put_coming(struct ledger_call *call);
/* Returns the path of the page that changes this day's closure, or that makes one. */
const char *closures_link_day(struct ledger_call *call, day_number day);

#endif
