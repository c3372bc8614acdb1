/* The parts of the voice search 说一说 (Say it; kiosk/app/listen.h) that several screens show. */
#ifndef KIOSK_LAYOUT_SPOKEN_H
#define KIOSK_LAYOUT_SPOKEN_H

#include "kiosk/layout/canvas.h"

/* The button that begins to listen. It has no label where the kiosk cannot. */
struct button spoken_make_button(const struct canvas *canvas, const char *id);
/* Whether home has that button in its bottom bar. Otherwise it is above the tiles. */
bool spoken_is_in_bar(const struct app *app);
/* The beginning of a transcript, in quotation marks. */
const char *spoken_quote(const struct canvas *canvas, const char *words);
/* The same as a line that tells the visitor what was heard. The loudspeaker leaves it out. */
struct text_block spoken_make_line(const struct canvas *canvas, const char *words);

#endif
