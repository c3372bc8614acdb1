/* Sends a visitor who wants to claim or comment on a posting to the wall of postings first, because
 * a claim or a comment means nothing without its posting. */
#ifndef KIOSK_APP_DETOUR_H
#define KIOSK_APP_DETOUR_H

#include "kiosk/app/app.h"

/* The arg of the wall's location, if the visitor came this way. */
enum { DETOUR_TO_ANSWER = 1 };

/* Goes where a visitor has chosen to go, or to the wall that comes first. A form without
 * questions is skipped. */
void detour_go(struct app *app, enum screen_id screen, const char *ref);

/* Returns SCREEN_FORM in place of a request's opening page that has nothing to read first. */
enum screen_id detour_skip_opening(const struct app *app, enum screen_id screen, const char *ref);

#endif
