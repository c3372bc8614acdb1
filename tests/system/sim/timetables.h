/* In two simulation runs of three, a manager changes the timetables of a room and of a class, at
 * once or for some days, and takes changes back. A kiosk often loses its connection just before,
 * and goes on taking bookings by the old timetable. Staff tell some of the people who are
 * affected. */
#ifndef SYSTEM_SIM_TIMETABLES_H
#define SYSTEM_SIM_TIMETABLES_H

#include "programme.h"
#include "world.h"

/* Now and then changes a timetable, or tells a booking's holder of a change. This happens at the
 * hub, which must be up. */
void timetables_act(struct world *world);
/* Sometimes replaces the session that a simulated visitor has picked by one of the room or class
 * whose timetable changes, as this kiosk shows it. */
void timetables_offer(struct world *world, struct kiosk_node *kiosk, instant now,
                      struct session_pick *pick);

/* ---- checker_timetables.c ---- */

/* Checks that the sessions that were over at the previous call are unchanged. */
void timetables_look(struct world *world);
/* Checks at the end that kiosks have the hub's timetables, that no room is booked twice, and that
 * each booking's holder either knows its current time and location or is on the list of people to
 * tell. */
void timetables_check(struct world *world);

#endif
