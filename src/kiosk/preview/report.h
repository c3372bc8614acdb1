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
/* Records in the JSON object `low_tiles` the id of each tile that is drawn without its subtitle.
 * The value is true if the id was already there. Call it for a page drawn with very short
 * subtitles, and then for one that also has short names. report_page does not report the subtitle
 * of a recorded tile, which has no room for any. It reports the tile's name as too long instead,
 * unless the second call recorded the tile too. */
void report_note_low_tiles(const struct draw_list *list, json_t *low_tiles);

#endif
