/* The sound inputs and their levels, as the last test of the microphone found them. */
#ifndef KIOSK_SCREENS_MAINTENANCE_INPUT_ROWS_H
#define KIOSK_SCREENS_MAINTENANCE_INPUT_ROWS_H

#include "kiosk/layout/chrome.h"

/* Fills `rows` with one row for each sound input, at most SOUND_INPUTS_MAX, and returns how
 * many. */
size_t input_rows_make(const struct canvas *canvas, struct row *rows);

#endif
