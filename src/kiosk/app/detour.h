/* A form that offers help with, or comments on, a posting of a public board (wall) means nothing
 * without that posting. A visitor who opens such a form is therefore sent to the board first, to
 * choose one. */
#ifndef KIOSK_APP_DETOUR_H
#define KIOSK_APP_DETOUR_H

#include "kiosk/app/app.h"

/* The `arg` of the public board's screen when the visitor was sent there to choose a posting to
 * help with or comment on. */
enum { DETOUR_TO_ANSWER = 1 };

/* Goes to the screen that the visitor has chosen, or first to the public board if that screen needs
 * a posting to be chosen. A form without questions is skipped. */
void detour_go(struct app *app, enum screen_id screen, const char *ref);

/* Returns SCREEN_FORM instead of a request's opening page if that page has nothing that must be
 * read first. */
enum screen_id detour_skip_opening(const struct app *app, enum screen_id screen, const char *ref);

#endif
