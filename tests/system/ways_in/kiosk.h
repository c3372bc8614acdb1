/* Helpers that act as a visitor at a stand-alone kiosk, which is its own hub. */
#ifndef SYSTEM_WAYS_IN_KIOSK_H
#define SYSTEM_WAYS_IN_KIOSK_H

#include <string.h>

#include "kiosk/screens/world.h"

extern struct world world;
extern struct arena arena; /* keeps every text until the test ends */

#define TEXT(...) arena_printf(&arena, __VA_ARGS__)
#define HAS(page, words) (strstr(page, words) != nullptr)

const char *read_screen(void);
/* Performs the space-separated steps in `way`. A word that begins with a digit or a capital is
 * typed, and any other is the id of a control to tap, on whichever page it is. Returns false if one
 * of the controls is missing. */
bool try_to_go(const char *way);
/* Like try_to_go, but a missing id fails the test. */
void go(const char *way);
/* Begins a visit, and scans `code` unless it is NULL. */
void come(const char *code);
/* Returns the id of the session so many days after WORLD_NOW. */
const char *name_session(const char *programme, int day);

#endif
