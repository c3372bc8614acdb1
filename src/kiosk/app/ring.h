/* The place of whoever goes by keys or switches: a visible ring around one touchable thing, or for
 * a switch around a row of them. It appears with the first key that moves or acts, disappears when
 * a finger comes down, and is remembered by the thing's id, so that it survives what is drawn anew.
 * On another page and after a choice it stands on what comes next (kiosk/accessibility/stops.h),
 * after 返回 where it was; in a dialog it stays inside. Acting is the same as touching. Main
 * thread. */
#ifndef KIOSK_APP_RING_H
#define KIOSK_APP_RING_H

#include "kiosk/app/app.h"

/* The node that has the ring in this list; NULL: none is shown, or nothing can be touched. */
const struct draw_cmd *ring_find(const struct app *app, const struct draw_list *list);
/* Whether the ring is around the whole row of that node; fills both then. */
bool ring_row(const struct app *app, const struct draw_list *list, struct stops *stops,
              struct stops_row *row);
/* Tells one page from another, for who does not see it as a whole. */
uint64_t ring_page(const struct app *app);

/* Whether the frame shows an input that characters go to, and whether the ring is on it. */
bool ring_has_input(struct app *app);
bool ring_is_on_input(struct app *app);

/* Something is typed: Space and Enter belong to them from now on. */
void ring_to_input(struct app *app);
/* After every update: the page may be another one, or a number whole. */
void ring_follow(struct app *app);
void ring_hide(struct app *app);

/* For ring_keys.c. The page and how it stands: a ticket's has other things to press when it is
 * found, and while it asks. */
uint64_t ring_where(const struct app *app);
void ring_stops(const struct app *app, const struct draw_list *list, struct stops *out);
/* A hash of the lead; 0: there is none, or it cannot be pressed yet. */
uint64_t ring_lead_of(const struct stops *stops);
void ring_set(struct app *app, const struct draw_cmd *cmd);
/* The same where nobody has led it there; NULL: it stays. */
void ring_come_to(struct app *app, const struct draw_cmd *cmd);

/* ---- keys (ring_keys.c) ---- */
/* Shows it for who steps with that; false: it was there already. */
bool ring_show(struct app *app, enum stops_by by, struct effects *effects);
/* A key of enum event_key that moves, goes back or home, or turns a page; false: none of these. */
bool ring_move(struct app *app, uint32_t key, struct effects *effects);
/* A digit where nothing is typed: to the building or room whose number begins so. */
void ring_seek(struct app *app, char digit, struct effects *effects);
/* What Enter and Space mean: acts on the thing with the ring; without one it only shows it. */
void ring_press(struct app *app, struct effects *effects);

/* ---- switches ----
 * A switch steps from row to row, and in a row that was taken from thing to thing; behind the last
 * the ring is around the row again. One switch does all by how long it is held, which is shown and
 * said while it is down, and counts when it is let go. Who has a second one takes with that, and
 * may rest on the first as long as they like. */
enum { SWITCH_TAKES_MS = 700, SWITCH_BACK_MS = 3000, SWITCH_RESTS_MS = 6000 };

/* EVENT_KEY_SWITCH, _SWITCH_UP or _ACT. */
void ring_switch(struct app *app, uint32_t key, int64_t at_ms, struct effects *effects);
/* What letting go now would do, and in thousandths how near the next meaning is; false: no switch
 * is held of which that matters. */
bool ring_held(const struct app *app, enum switch_hold *hold, int *permille);
/* A deadline may have come. */
void ring_time(struct app *app, struct effects *effects);
int64_t ring_deadline_ms(const struct app *app);

#endif
