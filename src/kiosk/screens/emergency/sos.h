/* The screen 紧急求助 (emergency help), on which a visitor raises an alarm and reads its status. */
#ifndef KIOSK_SCREENS_EMERGENCY_SOS_H
#define KIOSK_SCREENS_EMERGENCY_SOS_H

#include "kiosk/layout/canvas.h"

/* The button that leads to the screen. Every station has it, whatever its content says. */
struct button sos_button(const struct canvas *canvas);
/* The same where the visitor has said nothing that suggests an emergency. */
struct button sos_quiet_button(const struct canvas *canvas);
/* Returns the sentence that tells a visitor who cannot hear how to text the police. */
const char *sos_say_by_text(const struct canvas *canvas);
/* Opens the screen from another one and presses its button, if it has one. */
void sos_raise(struct app *app, struct effects *effects);
/* Returns the status message for the alarm model.alert.own, which must not be NULL. */
struct banner sos_message(const struct canvas *canvas);
/* Called after each event. It takes the answer to an alarm, and says good news aloud. */
void sos_follow(struct app *app, const struct event *event, struct effects *effects);

#endif
