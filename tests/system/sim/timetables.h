/* In two histories of three, a head changes the timetables of a room and of a class, at once or for
 * some days, and takes changes back. A kiosk often loses its line just before, and goes on selling
 * what it knows. Staff tell some of the people who are affected. */
#ifndef SYSTEM_SIM_TIMETABLES_H
#define SYSTEM_SIM_TIMETABLES_H

#include "programme.h"
#include "world.h"

/* Now and then changes a timetable or tells a holder, at the hub, which must be up. */
void timetables_act(struct world *world);
/* Sometimes replaces a visitor's pick by one of these sessions, as this kiosk shows it. */
void timetables_offer(struct world *world, struct kiosk_node *kiosk, instant now,
                      struct session_pick *pick);

/* ---- checker_timetables.c ---- */

/* Checks that the sessions that were over at the last look are unchanged. */
void timetables_look(struct world *world);
/* After the calm: kiosks have the hub's plans, no room is given twice, and each holder knows what
 * is true or is on the list to tell. */
void timetables_check(struct world *world);

#endif
