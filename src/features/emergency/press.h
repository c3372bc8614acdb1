/* One emergency stays one alarm, however often 叫值班员 is pressed. A press is the op `sos`, and
 * has that op's id. The first press is the alarm. If its kiosk knows of an earlier alarm at which
 * staff have not arrived, the body has "again":1, and each node then places the press by what it
 * knows:
 *
 *   - It joins the kiosk's untaken alarm. Without one, it is a new alarm.
 *   - `sos_off` withdraws only the press that it names. If that is the first, the alarm ends, and
 *     the others are placed anew.
 *   - A taking or an end answers only the presses before it. If it reaches the hub late, the later
 *     presses are placed anew.
 *   - A press that staff take or end by its own id becomes an alarm, as their kiosk has shown it.
 *
 * The hub's placing replaces the kiosk's. A press without "again", as of release 0.9 and earlier,
 * is always an alarm. */
#ifndef FEATURES_EMERGENCY_PRESS_H
#define FEATURES_EMERGENCY_PRESS_H

#include "features/emergency/alarm.h"

#define PRESS_COLUMNS "id, alarm, pressed_at, is_withdrawn, op"

/* A press of the help button that was added to an existing alarm instead of raising a new one. */
struct alarm_press {
    char id[ALARM_ID_SIZE], alarm[ALARM_ID_SIZE];
    instant pressed_at;
    bool is_withdrawn;
    int64_t op;
};

/* Finds a press that joined an alarm. Returns false if the press raised its own alarm or is
 * unknown. */
bool press_find_joined(struct store *store, const char *id, struct alarm_press *out);
/* Finds the alarm that the press has raised or joined. */
bool press_find_alarm(struct store *store, const char *id, struct alarm *out);
/* Returns the time of the latest help-button press that has joined the alarm and was not withdrawn,
 * or 0. */
instant press_find_last(struct store *store, const struct alarm *alarm);
/* Returns whether the op in row `op` added a help-button press to the alarm, and that press was not
 * withdrawn. */
bool press_has_joined_by(struct store *store, const char *alarm, int64_t op);

/* At a kiosk: returns the JSON body of the op for a press of the help button that is made now. */
const char *press_make_body(struct store *store);
/* At a kiosk: returns whether the op of this alarm has the flag "again", which marks a press made
 * while another alarm was open. */
bool press_is_again(struct store *store, const struct alarm *alarm);
/* At a kiosk: lists the presses of untaken alarms that the hub has not yet assigned to an alarm,
 * each as the alarm that it would raise. Returns how many. */
size_t press_list_unplaced(struct store *store, struct alarm *out, size_t max);

/* ---- for effects ---- */

/* Joins a repeated press (flag "again") to an alarm, or raises a new alarm for it. `pressed` is the
 * alarm that the press would raise. */
void press_place(struct application *a, const struct alarm *pressed);
void press_withdraw(struct store *store, const struct alarm_press *press);
/* Makes a joined press an alarm of its own. */
void press_separate(struct store *store, const struct alarm_press *press);
/* If the alarm no longer rings, takes its help-button presses that were made later than `after`,
 * and joins each to another alarm or raises a new one for it. */
void press_place_later(struct application *a, const char *alarm, instant after);

/* ---- replication, within the alarm's row ---- */

void press_put(struct store *store, const char *alarm, struct buf *out);
/* Merges the presses that the hub sent with an alarm. `told` is the hub's version of the alarm,
 * which is already merged, and `body` is its replicated row. */
void press_merge(struct store *store, const struct alarm *told, const struct json_t *body);
/* Deletes the presses of the alarms that were closed before this time. */
void press_forget(struct store *store, instant before);

#endif
