/* The screen 紧急求助 (emergency help), on which a visitor raises an alarm and reads its status. */
#ifndef KIOSK_SCREENS_EMERGENCY_SOS_H
#define KIOSK_SCREENS_EMERGENCY_SOS_H

#include "kiosk/layout/canvas.h"

/* Makes the button that opens the emergency screen. Every station has it, whatever its content
 * says. */
struct button sos_button(const struct canvas *canvas);
/* Makes a less prominent button to the emergency screen, for places where nothing suggests an
 * emergency. */
struct button sos_quiet_button(const struct canvas *canvas);
/* Returns the sentence that tells a visitor who cannot hear how to text the police. */
const char *sos_say_by_text(const struct canvas *canvas);
/* Opens the emergency screen and raises the alarm, if the screen offers its alarm button. */
void sos_raise(struct app *app, struct effects *effects);
/* Returns the status message for the alarm model.alert.own, which must not be NULL. */
struct banner sos_message(const struct canvas *canvas);
/* Call this after each event. It handles the result of submitting an alarm, and announces aloud who
 * is coming to help, or that they no longer are. */
void sos_follow(struct app *app, const struct event *event, struct effects *effects);

#endif
