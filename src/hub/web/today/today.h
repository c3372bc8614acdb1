/* The staff's start page 今天 (Today), which lists the work that needs attention now. */
#ifndef HUB_WEB_TODAY_TODAY_H
#define HUB_WEB_TODAY_TODAY_H

#include "features/health/health.h"
#include "hub/web/counter_private.h"

enum counter_next today_show(struct turn *turn);

/* ---- its cards; `overview` is the staff API's answer to “overview” ---- */

/* Writes the card of requests that cannot wait (pressing.c). Returns how many other requests need a
 * call back to the resident. */
size_t today_put_pressing(struct turn *turn, struct html *html);
/* Writes the card of tasks that wait on other pages (reminders.c). */
void today_put_reminders(const struct turn *turn, struct html *html, const struct json_t *overview,
                         size_t to_ring);
/* These write today's sessions, the state of the kiosks, and who is on duty (station.c). */
void today_put_sessions(const struct turn *turn, struct html *html, bool has_bookings);
void today_put_kiosks(const struct turn *turn, struct html *html, const struct health *health);
void today_put_duty(const struct turn *turn, struct html *html);
/* shortcuts.c: the shortcut buttons, only for a member who may change the station's content. */
void today_put_shortcuts(const struct turn *turn, struct html *html);
/* These write the cards of riders' check-ins (check_ins.c) and of amenities and stock (things.c).
 * `uses` is a bit set of enum usage: the features that the station has. */
void today_put_check_ins(struct html *html, const char *station);
void today_put_things(struct html *html, const char *station, unsigned uses);

#endif
