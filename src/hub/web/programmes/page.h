/* Declares what the pages that list, add, change and stop programmes share. */
#ifndef HUB_WEB_PROGRAMMES_PAGE_H
#define HUB_WEB_PROGRAMMES_PAGE_H

#include "core/content/diff/edit.h"
#include "features/studio/object_batch.h"
#include "hub/web/editor/place.h"
#include "hub/web/frame.h"
#include "hub/web/programmes/programmes.h"
#include "service/setup/kinds.h"
#include "service/setup/questions.h"
#include "service/setup/stopping/stopping.h"

struct programme_page {
    struct turn *turn;
    struct editor_place place;
    struct examples examples;
    /* the state for adding programmes to the content, including the staff member's draft */
    struct installer installer;
    const struct station *station;
    struct installed_list list;
    /* `key`, `programme` and `row` are set only on the pages about one programme, which `key`
     * names. */
    const char *key;
    const struct programme *programme; /* NULL unless the programme is among the ready-made ones */
    const struct installed *row;       /* NULL unless the station has installed the programme */
};

/* ---- stoppable.c ---- */

/* Returns an array with one flag for each programme of `page->list`: whether this staff member is
 * offered the link that stops it. */
const bool *programme_list_stoppable(const struct programme_page *page);

/* ---- page.c ---- */

/* Sets up `page` for this request. If that fails or is not allowed, sets an error response and
 * returns false. */
bool programme_enter(struct turn *turn, struct programme_page *page);
/* Returns the address of a programme's page. `tail` is "" or "/stop". */
const char *programme_address(const struct programme_page *page, const char *key, const char *tail);
/* Returns the URL of the list of programmes with `parameter` added to its query. The parameter must
 * need no encoding. */
const char *programme_list_address(const struct programme_page *page, const char *parameter);
const char *programme_name(const struct programme_page *page, const struct installed *row);
/* The address of the object's form, or NULL if the member cannot open one. */
const char *programme_edit_address(const struct programme_page *page,
                                   const struct installed_object *object);
/* Writes the scheduled starts and stops of the page's programme or, on the list page, of all
 * programmes. */
void programme_put_plans(const struct programme_page *page, struct html *html);
void programme_begin_page(const struct programme_page *page, struct html *html, const char *title,
                          const char *classes);
/* Opens the page's form. `stamp` is a hash of the change that the page shows, which
 * programme_is_confirmed later compares. */
void programme_begin_form(const struct programme_page *page, struct html *html, const char *classes,
                          const char *stamp);
/* Writes the fields of all of a programme's setup questions. These pages have room, so none is
 * collapsed. */
void programme_put_questions(struct html *html, const struct questions *questions);
/* Returns a field of the form that was sent, or NULL. */
const char *programme_take_field(const struct programme_page *page, const char *name);
/* Returns whether the request is a posted form that carries this `stamp`, which means that the
 * staff member has seen and confirmed exactly this change. */
bool programme_is_confirmed(const struct programme_page *page, const char *stamp);
/* Returns a stamp (a digest) of the difference between the draft and `after`. */
const char *programme_stamp_change(const struct programme_page *page, const json_t *after);
/* Writes the reasons why the content `after` cannot become the staff member's draft. Returns
 * whether there are any. */
bool programme_put_obstacles(const struct programme_page *page, struct html *html,
                             const json_t *after);
/* Writes which other programmes stop or restart in the content `after`. Their names fill the
 * placeholder in `message`. */
void programme_put_others(const struct programme_page *page, struct html *html, const json_t *after,
                          enum msg message);

/* ---- home_tiles.c ---- */

struct programme_tiles {
    enum tile_room room[VISITOR_COUNT];
};
/* Adds the ticked home screen tiles of the page's programme to the content `after`. Returns, for
 * each kind of visitor, whether a tile fits. */
struct programme_tiles programme_add_tiles(const struct programme_page *page, json_t *after);
void programme_put_tiles(const struct programme_page *page, struct html *html,
                         const struct programme_tiles *tiles);

/* ---- offers.c, page_start.c, page_change.c and page_stop.c ---- */

struct programme_addition {
    struct addition addition;
    /* the content with room made for tiles, if the first try had to leave some out */
    json_t *roomier;
    struct station_kinds kinds;
};
/* Adds or restarts the page's programme in a copy of the content. If that fails, sets an error
 * response and returns false. */
bool programme_add(const struct programme_page *page, struct programme_addition *out);
/* Adjusts the time limits that a newly added request form promises. It must not promise a response
 * at hours when the station cannot be reached, and a new form for reports promises no more than the
 * station's other such forms. */
void programme_fit_to_hours(const struct programme_page *page, struct programme_addition *added);
/* Warns of a new home screen, of other programmes that restart, and of tiles without room. */
void programme_put_effects(const struct programme_page *page, struct html *html,
                           const struct addition *addition);
void programme_addition_fini(struct programme_addition *added);

/* Whether the text has these words, whatever their case. */
bool programme_has_words(const char *text, const char *words, struct arena *arena);
/* Writes a box that searches both the station's programmes and those on offer. */
void programme_put_search(const struct programme_page *page, struct html *html, enum msg label,
                          const char *anchor);
/* Writes the cards from which staff add a blank programme or a ready-made one. */
void programme_put_additions(const struct programme_page *page, struct html *html);
/* page_ready_made.c: sets up the editor's form for the ready-made programme whose key is
 * turn->rest, and calls the editor's handler `handle` with it. */
enum counter_next
programme_handle_ready_made(struct turn *turn,
                            enum counter_next (*handle)(const struct editor_place *));
enum counter_next programme_handle_start(const struct programme_page *page);
enum counter_next programme_handle_change(const struct programme_page *page);
enum counter_next programme_handle_stop(const struct programme_page *page);

#endif
