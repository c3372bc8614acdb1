/* The parts of the voice search 说一说 (Say it; kiosk/app/listen.h) that several screens show. */
#ifndef KIOSK_LAYOUT_SPOKEN_H
#define KIOSK_LAYOUT_SPOKEN_H

#include "kiosk/layout/canvas.h"

/* Makes the button that starts the voice search. It has no label if the kiosk cannot listen. */
struct button spoken_make_button(const struct canvas *canvas, const char *id);
/* Returns whether the home screen has the voice search button in its bottom bar. Otherwise the
 * button is above the tiles. */
bool spoken_is_in_bar(const struct app *app);
/* The beginning of a transcript, in quotation marks. */
const char *spoken_quote(const struct canvas *canvas, const char *words);
/* Makes the line that tells the visitor what was heard, by quoting the beginning of the transcript.
 * The line is not read aloud. */
struct text_block spoken_make_line(const struct canvas *canvas, const char *words);

#endif
