/* A visitor at a kiosk that is its own hub. */
#ifndef SYSTEM_WAYS_IN_KIOSK_H
#define SYSTEM_WAYS_IN_KIOSK_H

#include <string.h>

#include "kiosk/screens/world.h"

extern struct world world;
extern struct arena arena; /* keeps every text until the test ends */

#define TEXT(...) arena_printf(&arena, __VA_ARGS__)
#define HAS(page, words) (strstr(page, words) != nullptr)

const char *read_screen(void);
/* Taps these ids, on whichever page they are, and types what begins with a digit or a capital.
 * False: one of the ids is not there. */
bool try_to_go(const char *way);
/* The same, but a missing id fails the test. */
void go(const char *way);
/* Begins a visit, and scans `code` unless it is NULL. */
void come(const char *code);
/* Returns the id of the session so many days after WORLD_NOW. */
const char *name_session(const char *programme, int day);

#endif
