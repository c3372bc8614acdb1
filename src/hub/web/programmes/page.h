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
    struct installer installer; /* has begun on the content with the member's draft */
    const struct station *station;
    struct installed_list list;
    /* These are set on the pages of one programme. */
    const char *key;
    const struct programme *programme; /* NULL unless it is on offer */
    const struct installed *row;       /* NULL unless the station has it */
};

/* ---- stoppable.c ---- */

/* Says for each programme of `page->list` whether to offer this member the link that stops it. */
const bool *programme_list_stoppable(const struct programme_page *page);

/* ---- page.c ---- */

/* Returns false if it has made a refusal the answer. */
bool programme_enter(struct turn *turn, struct programme_page *page);
/* `tail` is "" or "/stop". */
const char *programme_address(const struct programme_page *page, const char *key, const char *tail);
/* The address of the list with one more parameter, whose value needs no encoding. */
const char *programme_list_address(const struct programme_page *page, const char *parameter);
const char *programme_name(const struct programme_page *page, const struct installed *row);
/* The address of the object's form, or NULL if the member cannot open one. */
const char *programme_edit_address(const struct programme_page *page,
                                   const struct installed_object *object);
/* Writes the starts and stops that are to come: those of the page's programme, or else all. */
void programme_put_plans(const struct programme_page *page, struct html *html);
void programme_begin_page(const struct programme_page *page, struct html *html, const char *title,
                          const char *classes);
/* Begins the page's form. `stamp` stands for what the member is shown. */
void programme_begin_form(const struct programme_page *page, struct html *html, const char *classes,
                          const char *stamp);
/* Writes the fields of all questions. These pages have room, so none is folded away. */
void programme_put_questions(struct html *html, const struct questions *questions);
/* Returns a field of the form that was sent, or NULL. */
const char *programme_take_field(const struct programme_page *page, const char *name);
/* Whether a form was sent from a page with this stamp. */
bool programme_is_confirmed(const struct programme_page *page, const char *stamp);
/* Makes a stamp of the difference between the draft and `after`. */
const char *programme_stamp_change(const struct programme_page *page, const json_t *after);
/* Writes why `after` cannot become the draft. Returns whether there is such a reason. */
bool programme_put_obstacles(const struct programme_page *page, struct html *html,
                             const json_t *after);
/* Writes which other programmes stop or restart in `after`. The message takes their names. */
void programme_put_others(const struct programme_page *page, struct html *html, const json_t *after,
                          enum msg message);

/* ---- home_tiles.c ---- */

struct programme_tiles {
    enum tile_room room[VISITOR_COUNT];
};
/* Adds the ticked tiles of the page's programme, and returns the choices that there were. */
struct programme_tiles programme_add_tiles(const struct programme_page *page, json_t *after);
void programme_put_tiles(const struct programme_page *page, struct html *html,
                         const struct programme_tiles *tiles);

/* ---- offers.c, page_start.c, page_change.c and page_stop.c ---- */

struct programme_addition {
    struct addition addition;
    json_t *roomier; /* the content that it was added to, if the first try left tiles out */
    struct station_kinds kinds;
};
/* Adds or restarts the page's programme in a copy of the content. Returns false if it has made a
 * refusal the answer. */
bool programme_add(const struct programme_page *page, struct programme_addition *out);
/* A new form must not promise somebody at hours when the station cannot be reached, and a new
 * report promises no more than the station's other reports. */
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
/* Writes the cards of the empty forms and of the ready-made programmes. */
void programme_put_additions(const struct programme_page *page, struct html *html);
/* page_ready_made.c: passes the form of the programme turn->rest to one of the editor's pages. */
enum counter_next
programme_handle_ready_made(struct turn *turn,
                            enum counter_next (*handle)(const struct editor_place *));
enum counter_next programme_handle_start(const struct programme_page *page);
enum counter_next programme_handle_change(const struct programme_page *page);
enum counter_next programme_handle_stop(const struct programme_page *page);

#endif
