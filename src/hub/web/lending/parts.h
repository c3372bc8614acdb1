/* The parts that the files of this folder share. */
#ifndef HUB_WEB_LENDING_PARTS_H
#define HUB_WEB_LENDING_PARTS_H

#include "core/staff/access.h"
#include "features/lending/away.h"
#include "features/lending/loan_list.h"
#include "features/lending/shelf_rows.h"
#include "hub/web/lending/lending.h"

/* ---- place.c ---- */

/* One request at one station. */
struct lending_place {
    struct turn *turn;
    struct html html;
    const struct catalogue *catalogue;
    const struct station *station;
    const char *query; /* "", or "?station=…" for a member who works at several */
    instant now;
    struct access_shown shown; /* the loans whose borrowers the page names */
};
/* False: there is no station, and the answer says so. */
bool lending_find_place(struct turn *turn, struct lending_place *out);
/* Returns a link below COUNTER_ROOT; `page` follows LENDING_ROOT, and `query` may be "". */
const char *lending_link(const struct lending_place *place, const char *page, const char *query);
const char *lending_href(const struct lending_place *place, const char *page, const char *query);
/* Writes the frame and the head of a page below the first one. */
void lending_begin_page(struct lending_place *place, enum msg title, const char *classes);
/* Opens a form for lending_take_form. */
void lending_begin_form(struct lending_place *place, const char *classes);

/* "Wheelchair no. 3"; with the code "", the group's name. */
const char *lending_name(const struct lending_place *place, const char *group, const char *code);
/* The name as a link to the item's card, with the amount if the item is only counted. */
struct markup lending_link_item(struct lending_place *place, const char *group, const char *code,
                                int64_t n);
/* The borrower's name and the end of the phone number. The reading is added to `shown`. */
struct markup lending_describe_borrower(struct lending_place *place, const struct loan_row *loan);
/* Whether the member may see any part of the station's register. */
bool lending_may_look_up(const struct lending_place *place);
/* Returns the names of the residents with this number whom the member may see, and sets *n. The
 * reading is added to `shown`. */
const char *lending_look_up(struct lending_place *place, const char *phone, size_t *n);
/* The due time, or how late the loan is. */
struct markup lending_describe_due(struct lending_place *place, const struct loan_row *loan);
/* Writes a form with what staff may do about an open loan: the commonest two, or all of it. */
void lending_put_moves(struct lending_place *place, const struct loan_row *loan, bool has_all);

/* ---- item.c ---- */

struct lending_item {
    char group[GROUP_SIZE], code[THING_SIZE];
    const struct lendable *lendable; /* NULL: this station does not lend it. */
    struct loan_row loan;            /* of a coded item; its `op` is 0 if it is not out */
    bool is_broken, lies_elsewhere;
    struct away_item where;      /* of a coded item */
    const struct supply *supply; /* It is handed out, and the rest is empty. */
};
/* Finds an item by the body of its code, or else a group. */
bool lending_find_item(const struct lending_place *place, const char *code, const char *group,
                       struct lending_item *out);

/* The values of a form for lending that is shown again. */
struct lending_typed {
    const char *phone, *name;
    const char *phone_error, *name_error;
    instant until;
    const char *in_register; /* the answer to looking the number up, or NULL */
};
void lending_put_item(struct lending_place *place, const struct lending_item *item,
                      const struct lending_typed *typed);

/* ---- supply.c ---- */

const struct supply *lending_find_supply(const struct lending_place *place, const char *group);
void lending_put_supply(struct lending_place *place, const struct supply *supply,
                        const struct lending_typed *typed);
/* Completes the body that the job has begun, and seals the phone number if a quota needs it. */
void lending_make_hand_out(const struct lending_place *place, const struct supply *supply,
                           const char *phone);
/* Writes how the hand-out with this id went, or its undoing. */
void lending_put_hand_out(struct lending_place *place, const char *id);

/* ---- page.c ---- */

/* `item` may be NULL. */
enum counter_next lending_answer(struct lending_place *place, const struct lending_item *item,
                                 const struct lending_typed *typed);

/* ---- outcome.c ---- */

/* Writes how the last form went, if the address says so. */
void lending_put_outcome(struct lending_place *place);

/* ---- away.c ---- */

const char *lending_name_station(const struct lending_place *place, const char *id);
void lending_put_away(struct lending_place *place);

/* ---- stock.c ---- */

void lending_put_stock(struct lending_place *place, const struct shelf *shelf);

#endif
