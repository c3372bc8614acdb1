/* How outlines (core/pages/outline.h), and what else the studio's pages have, are drawn on the
 * glass. Private to this folder. */
#ifndef KIOSK_SCREENS_PAGES_ARRANGE_H
#define KIOSK_SCREENS_PAGES_ARRANGE_H

#include "kiosk/layout/chrome.h"
#include "kiosk/screens/pages/editing.h"

/* The one that is shown, in the frame's arena. */
struct studio_page arrange_page(const struct canvas *canvas);

/* ---- parts.c ---- */
struct tap part_tap_of(const struct outline_part *part);
struct banner part_banner_of(const struct outline_part *part);
/* Its tag; without an icon where it has no mark. */
struct tag part_mark_of(const struct outline_part *part);
/* The bottom bar with the page's main button; takes it off *rest. */
void parts_put_bottom(const struct canvas *canvas, struct box *rest, const struct outline *page);
/* All parts one after the other, on as many pages as they take. id: of the list; beside: one more
 * button for the bottom bar, or NULL. */
void parts_put_list(const struct canvas *canvas, struct box rest, const char *id,
                    const struct outline *page, const struct button *beside);

/* ---- cells.c ---- */
void cells_put(struct column *column, const struct outline_part *parts, size_t n);

/* ---- map.c ---- */
/* How many of these belong to the map that is the first. */
size_t map_parts(const struct outline_part *parts, size_t n);
/* Such parts, as large as box allows, from its top on. Returns the w and h that they take. */
struct box map_put(const struct canvas *canvas, const struct ui *ui, struct box box,
                   const struct outline_part *parts, size_t n);

/* ---- table.c ---- */
/* The tiles as they stand on home, with their tools. False, and nothing is drawn: there is no room.
 */
bool table_put(const struct canvas *canvas, struct box rest, const struct studio_page *page);

/* ---- write.c ---- */
void write_view(struct canvas *canvas, const struct studio_page *page);
void write_key(struct app *app, uint32_t code, struct effects *effects);
/* False: it is not about writing. */
bool write_act(struct app *app, const struct action *action, struct effects *effects);

/* ---- trial.c ---- */
/* Draws home into canvas's list as the page's audience would see its menu, in this language and
 * size; `screen` is what the frame around it takes itself for. */
struct trial_look {
    enum screen_id screen;
    enum lang lang;
    enum type_scale type_scale;
    bool shows_more;
};
void trial_put_home(const struct canvas *canvas, const struct studio_page *page,
                    const struct menu *menu, struct trial_look look);
/* Whether the lines that are drawn in the box hold the whole text. */
bool trial_is_drawn_whole(const struct draw_list *list, struct box box, const char *text);
/* The page's tile with the words that are being typed, on the real home in that size. */
struct trial_tile {
    struct menu_item item;
    struct box box;  /* empty: it is not shown there at all */
    bool loses_line; /* Its small line would be shown if the typed text were shorter. */
    bool is_whole;   /* every character of those words is */
};
struct trial_tile trial_of_tile(const struct canvas *canvas, const struct studio_page *page,
                                enum type_scale type_scale);

#endif
