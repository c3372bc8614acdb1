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

/* A press that has joined an alarm. */
struct alarm_press {
    char id[ALARM_ID_SIZE], alarm[ALARM_ID_SIZE];
    instant pressed_at;
    bool is_withdrawn;
    int64_t op;
};

/* False if the press is an alarm itself, or unknown. */
bool press_find_joined(struct store *store, const char *id, struct alarm_press *out);
/* Finds the alarm that the press has raised or joined. */
bool press_find_alarm(struct store *store, const char *id, struct alarm *out);
/* Returns the time of the latest press that has joined the alarm and still counts, or 0. */
instant press_find_last(struct store *store, const struct alarm *alarm);
/* Whether a press that still counts has joined the alarm through the op in row `op`. */
bool press_has_joined_by(struct store *store, const char *alarm, int64_t op);

/* Kiosk: returns the body of the op for a press that is made now. */
const char *press_make_body(struct store *store);
/* Kiosk: whether the op of this alarm has "again". */
bool press_is_again(struct store *store, const struct alarm *alarm);
/* Kiosk: lists the presses of untaken alarms that the hub has not placed, each as the alarm that it
 * would raise. Returns how many. */
size_t press_list_unplaced(struct store *store, struct alarm *out, size_t max);

/* ---- for effects ---- */

/* Places a press with "again", given as the alarm that it would raise. */
void press_place(struct application *a, const struct alarm *pressed);
void press_withdraw(struct store *store, const struct alarm_press *press);
/* Makes a joined press an alarm of its own. */
void press_separate(struct store *store, const struct alarm_press *press);
/* If the alarm no longer rings, places its presses from after that time anew. */
void press_place_later(struct application *a, const char *alarm, instant after);

/* ---- replication, within the alarm's row ---- */

void press_put(struct store *store, const char *alarm, struct buf *out);
/* `told` is the alarm as the hub has it, and has been merged. `body` is its row. */
void press_merge(struct store *store, const struct alarm *told, const struct json_t *body);
/* Deletes the presses of the alarms that were closed before this time. */
void press_forget(struct store *store, instant before);

#endif
