/* Simulates residents with their own phones, who reach the hub without a kiosk. They book, file
 * requests, cancel, and send a form again when the hub's response was lost. */
#ifndef SYSTEM_SIM_PHONES_H
#define SYSTEM_SIM_PHONES_H

#include "world.h"

/* Simulates one action by a resident on her phone, and schedules the next a little later. */
void phones_act(struct world *world);
/* Checks that bookings from phones never hold a place that is reserved for the kiosk, or one that
 * is not offered to phones. */
void phones_check(struct world *world);

#endif
