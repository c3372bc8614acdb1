/* Marks parts of a screen that may be read aloud only over headphones, although their widgets are
 * not marked as secret. */
#ifndef KIOSK_LAYOUT_ALOUD_H
#define KIOSK_LAYOUT_ALOUD_H

#include "kiosk/layout/chrome.h"

/* Keeps the loudspeaker from reading anything drawn so far that contains these words. */
void aloud_withhold(const struct canvas *canvas, const char *words);

#endif
