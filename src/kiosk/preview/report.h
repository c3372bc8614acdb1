/* Describes a drawn page in words: its text, and the texts that do not fit. */
#ifndef KIOSK_PREVIEW_REPORT_H
#define KIOSK_PREVIEW_REPORT_H

#include <jansson.h>

#include "lib/ui/text.h"

/* Returns {"texts": [TEXT…], "misfits": [{"problem", "text"}…]}, which the caller owns. A problem
 * is "cut" for a text that is shortened or left out, "overflow" for one that leaves its place, and
 * "long_name" for a name that leaves no room for its tile's line. */
json_t *report_page(const struct draw_list *list, const struct text_measure *measure,
                    const json_t *low_tiles);
/* Adds the ids of the tiles whose lines are left out to the object `low_tiles`. If the page was
 * drawn with short lines, these tiles have no room for any line, and report_page does not blame
 * theirs. It blames the name, unless a second call with short names has added the tile again. */
void report_note_low_tiles(const struct draw_list *list, json_t *low_tiles);

#endif
