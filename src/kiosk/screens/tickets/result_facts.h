/* The parts of the result page that say what was promised, and for when. */
#ifndef KIOSK_SCREENS_TICKETS_RESULT_FACTS_H
#define KIOSK_SCREENS_TICKETS_RESULT_FACTS_H

#include "kiosk/layout/chrome.h"

struct result_outcome {
    enum msg title;
    enum msg line; /* the subtitle; MSG_COUNT if there is none */
    const char *icon;
    bool is_good;
};

struct result_outcome result_find_outcome(const struct submission *submission);
/* Adds a warning if the booked session starts at another time than the visitor saw before
 * submitting. */
void result_put_moved(const struct canvas *canvas, struct column *column);
/* Adds a note if another visitor took the chosen time slot a moment earlier. */
void result_put_other_turn(const struct canvas *canvas, struct column *column);
void result_put_when(const struct canvas *canvas, struct column *column);
/* Returns whether the page has room for more than its essential content. */
bool result_has_air(const struct canvas *canvas, const struct column *column);
bool result_has_little_height(const struct app *app);
void result_put_offline(const struct canvas *canvas, struct column *column);
void result_put_waiting(const struct canvas *canvas, struct column *column);
/* Shows the slip's instructions on the screen if the visitor gets no slip. With has_card, a
 * booking's place and cost are left out because the result card has them, and the card shrinks to
 * make room. */
void result_put_instructions(const struct canvas *canvas, struct column *column, bool has_card);

#endif
