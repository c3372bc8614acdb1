/* Everything that can be shown, for app_setup, and the slip. */
#ifndef KIOSK_SCREENS_SCREENS_H
#define KIOSK_SCREENS_SCREENS_H

#include "kiosk/app/screen.h"
#include "lib/printer/orders.h"

extern const struct screens all_screens;

/* What the intent just answered is about, as it may be shown in public. */
const char *submission_title(const struct app *app, enum lang lang);
/* The slip for it, or with the way on the plan when that was wanted last; texts lie in arena. false
 * when there is none. */
bool submission_slip(const struct app *app, struct arena *arena, struct slip_data *out);

/* Whether orders come out at the station's counter. */
bool order_slip_is_possible(const struct app *app);
/* The slip for the counter, in two steps: the words, when the intent is sent and before anything is
 * forgotten; and when its answer is there, what became of it (answer NULL: the words are lost).
 * order->event and ref are set before the second; false: it need not come out. */
void order_slip_begin(const struct app *app, const struct intent *intent, struct order *order);
bool order_slip_finish(struct app *app, const struct intent_answer *answer, struct order *order);

/* The slip of an order that was made elsewhere, at the kiosk `from`: without names. order->event
 * says what became of the ticket; grid may be "". */
void order_slip_elsewhere(struct app *app, const struct lookup_ticket *ticket, const char *grid,
                          const char *from, struct order *order);
/* The day's sheet for the counter, of what service/staff_api/day.h says; false: it says nothing of
 * a day. */
bool day_slip_fill(const struct app *app, const char *day, struct order *order);

#endif
