/* What the files of the roster's ledger share. Its paths, behind "roster/":
 *
 *   team/GRID   can/ABILITY   vacant/ESTATE   offers   calendar/GRID
 *   training/COURSE/on/DAY/GRID
 *   person/PERSON[/end]
 *   enter/WHO[/POST/PLACE]   the form. WHO: "new", "from.TICKET", or a PERSON who is corrected. It
 *                            begins with POST and PLACE, which is GRID or ESTATE.BUILDING */
#ifndef FEATURES_ROSTER_PAGES_H
#define FEATURES_ROSTER_PAGES_H

#include "core/pages/row.h"
#include "features/roster/card.h"
#include "features/roster/content.h"
#include "features/wardens/link.h"

extern const struct ledger roster_ledger;

struct roster_view {
    struct ledger_call *call;
    const struct roster *roster;
    struct roster_people people; /* by post, then by place */
    struct warden_links wardens; /* Only the hub knows them. */
    day_number today;
    int rows; /* of people, so far */
};

/* words.c */
const char *roster_text(const struct roster_view *view, struct text text);
/* "" where content has it no more. */
const char *roster_term_name(const struct roster_view *view, struct roster_terms terms,
                             const char *id);
/* Of notes, or of a body that has the same members. */
const char *roster_place_name(const struct roster_view *view, const struct json_t *notes);
const char *roster_day_name(const struct roster_view *view, day_number day);
const char *roster_day_word(const struct roster_view *view, day_number day);
struct roster_contact {
    const char *name, *phone; /* "": unknown here */
};
struct roster_contact roster_open(const struct roster_view *view, int64_t op);
/* Never empty. */
const char *roster_name(const struct roster_view *view, const struct roster_card *person);
/* Call it before listing many people (lib/db/rehearsal.h). */
void roster_rehearse_names(const struct roster_view *view);
/* Numbered; it leads to their page. */
struct outline_part roster_row(struct roster_view *view, const struct roster_card *person);
/* Adds such a row with its columns. `more` is the text of the column `head`. The heads come before
 * the first row, and after a heading. In a browser, a deed gets a button with the label `does`. */
void roster_add_row(const struct roster_view *view, const struct roster_card *person,
                    struct outline_part row, enum msg head, const char *more, enum msg does);
void roster_link(const struct roster_view *view, enum outline_part_kind kind, const char *id,
                 const char *label, const char *go, bool is_chosen);
/* As options. The grids are the station's, and their number is returned. */
struct ledger_option *roster_list_terms(const struct roster_view *view, struct roster_terms terms);
size_t roster_list_grids(const struct roster_view *view, struct ledger_option **out);
/* A tab for each grid, which leads to PATH/GRID. */
void roster_grid_tabs(const struct roster_view *view, const char *path, const char *chosen);
/* Takes over the body, to which the station is added. */
struct ledger_deed *roster_deed(const struct roster_view *view, enum op_kind kind,
                                struct json_t *body, const char *then, enum msg said);

/* training.c */
bool roster_is_untrained(const struct roster_view *view, const struct roster_card *person);
/* What they have had or lack, as rows. */
void roster_put_courses(const struct roster_view *view, const struct roster_card *person);
bool roster_show_training(struct roster_view *view);

/* person.c */
bool roster_show_person(struct roster_view *view);
/* NULL: nobody has a post under this id. */
const struct roster_card *roster_find_person(const struct roster_view *view, const char *id);
/* Those who sign in at the station. */
size_t roster_members(const struct roster_view *view, struct member **out);
extern const struct roster_way {
    const char *word;
    enum msg name;
} roster_ways[]; /* up to one without a word */
/* NULL: it is none. */
const char *roster_way_name(const struct roster_view *view, const char *word);

/* enter.c */
bool roster_show_entry(struct roster_view *view, const char *who);
/* The op of the open offer with this ticket if the member has taken it; else 0. */
int64_t roster_own_offer(const struct roster_view *view, const char *ticket);

/* calendar.c; these need no people */
bool roster_show_calendar(struct roster_view *view);
void roster_remind(struct roster_view *view);

#endif
