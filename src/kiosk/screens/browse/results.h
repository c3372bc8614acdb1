/* Runs the search whenever the typed text changes. It keeps the results that the visitor can use in
 * visit.finder, in the order in which they are shown. */
#ifndef KIOSK_SCREENS_BROWSE_RESULTS_H
#define KIOSK_SCREENS_BROWSE_RESULTS_H

#include "kiosk/app/screen.h"

/* Starts a new search for this text. */
void finder_set(struct app *app, const char *text);
/* Starts a new search for the cleaned transcript of a voice search. Its words are neither kept nor
 * recorded for the usage statistics. */
void finder_set_heard(struct app *app, const char *transcript);
/* Runs the search if the typed text or the language has changed since the last search. */
void finder_follow(struct app *app, struct effects *effects);
/* Runs the search again, because the content or the sessions may have changed. */
void finder_refresh(struct app *app);

#endif
