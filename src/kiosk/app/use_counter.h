/* Watches the app's state and counts its visits for the daily totals (features/kiosk_use/use.h). It
 * counts in memory, and sets no timer: the clock in the header turns every minute anyway.
 *
 * A visit counts once it has gone beyond the home screen. Nothing at all is counted of a visit with
 * a crisis, an alarm, a confidential programme or a twin, and nothing that signed-in staff do. */
#ifndef KIOSK_APP_USE_COUNTER_H
#define KIOSK_APP_USE_COUNTER_H

#include "features/kiosk_use/use.h"
#include "kiosk/app/app.h"

/* The state for counting the kiosk's use. Zero it before its first use. */
struct use_counter {
    struct use_visit visit;
    bool has_visit, is_discreet;
    bool was_visit_on, was_in_service; /* the state after the previous update */
    day_number day;                    /* the day of the previous update */
    int64_t at_ms, touched_ms;
    int64_t served_ms; /* the kiosk's running time that has not yet been stored in a usage entry */
};

/* Updates the usage counts after each app_update. Returns true if it has filled *out with an entry,
 * which the caller must store and then wipe. That happens when a visit or a day has ended, and
 * after an hour without either, so that a power cut loses little. */
bool use_counter_follow(struct use_counter *counter, struct app *app, const struct event *event,
                        struct use_entry *out);
/* Fills *out with the last entry when the program ends, which also ends the visit. */
void use_counter_end(struct use_counter *counter, struct use_entry *out);

#endif
