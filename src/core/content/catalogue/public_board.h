/* The public board (公开栏): the notices that stay readable, by their date, after their last day.
 */
#ifndef CORE_CONTENT_CATALOGUE_PUBLIC_BOARD_H
#define CORE_CONTENT_CATALOGUE_PUBLIC_BOARD_H

#include "core/content/catalogue/catalogue.h"

constexpr int PUBLIC_BOARD_USUAL_MONTHS = 12;
constexpr int PUBLIC_BOARD_MONTHS_MAX = 60;
/* The page id that the public board's menu tile leads to. No content object can have this id. */
#define PUBLIC_BOARD_PAGE "_board"

/* Returns the notice's last day on the board. */
day_number public_board_find_last_day(const struct notice *notice);
/* Returns whether a notice with these values of `until` and `board_months` is still on the public
 * board. It takes plain values for the content editor, which has no catalogue of its draft.
 * `months` is 0 if the notice states none. */
bool public_board_keeps(day_number until, int64_t months, day_number today);
bool public_board_holds(const struct notice *notice, const char *station, day_number today);
bool public_board_has_any(const struct catalogue *catalogue, const char *station, day_number today);
/* Returns the board's notices in the arena, the newest first. */
const struct notice **public_board_list(const struct catalogue *catalogue, const char *station,
                                        day_number today, struct arena *arena, size_t *n);
/* Returns the notice if the station's visitors may read it today, among the current notices or on
 * the public board, and otherwise NULL. Every route that serves a notice's pictures calls this. */
const struct notice *public_board_find_readable(const struct catalogue *catalogue,
                                                const char *station, const char *id,
                                                day_number today);
/* Returns the tile that home screens get while the board has a notice, and otherwise NULL. */
const struct menu_item *public_board_make_tile(const struct catalogue *catalogue,
                                               const char *station, day_number today,
                                               struct arena *arena);

#endif
