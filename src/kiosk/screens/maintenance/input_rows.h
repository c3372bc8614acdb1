/* The sound inputs and their levels, as the last test of the microphone found them. */
#ifndef KIOSK_SCREENS_MAINTENANCE_INPUT_ROWS_H
#define KIOSK_SCREENS_MAINTENANCE_INPUT_ROWS_H

#include "kiosk/layout/chrome.h"

/* Fills at most SOUND_INPUTS_MAX rows, and returns their number. */
size_t input_rows_make(const struct canvas *canvas, struct row *rows);

#endif
