/* Which sessions the list of events shows, and their cards. */
#ifndef KIOSK_SCREENS_BOOKING_COMING_H
#define KIOSK_SCREENS_BOOKING_COMING_H

#include "kiosk/layout/event_grid.h"

/* Loads the sessions of the next seven days into model.agenda. An event that a visitor cannot join
 * on any of them adds its next later date. The category "" means all. */
void coming_load(struct app *app, const char *category);
/* Whether the day has a session that is not over, or a hand-out of free supplies. */
bool coming_has_day(const struct canvas *canvas, day_number day);
/* Counts the day's cancelled sessions, which the day's list shows too. */
size_t coming_count_called_off(const struct app *app, day_number day);
/* Returns a grid with one card for each event, which shows the first date that a visitor can
 * join. */
struct event_grid coming_list_events(const struct canvas *canvas, bool has_news);
/* One card for each session of the day. */
struct event_grid coming_list_day(const struct canvas *canvas, day_number day);
/* Whether the list with one card per event already shows every session that the lists of single
 * days would show. */
bool coming_lists_every_session(const struct app *app);
/* Counts the running sessions, each of which has a card in the list of events. */
size_t coming_count_running(const struct app *app);

#endif
