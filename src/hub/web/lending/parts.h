/* The parts that the files of this folder share. */
#ifndef HUB_WEB_LENDING_PARTS_H
#define HUB_WEB_LENDING_PARTS_H

#include "core/staff/access.h"
#include "features/lending/away.h"
#include "features/lending/loan_list.h"
#include "features/lending/shelf_rows.h"
#include "hub/web/lending/lending.h"

/* ---- place.c ---- */

/* The state of one HTTP request to the lending pages of one station. */
struct lending_place {
    struct turn *turn;
    struct html html;
    const struct catalogue *catalogue;
    const struct station *station;
    const char *query; /* "", or "?station=…" for a staff member who works at several stations */
    instant now;
    struct access_shown shown; /* the loans whose borrowers the page names, for the access log */
};
/* Fills `out` for the station that the request is about. If there is none, sets an error response
 * and returns false. */
bool lending_find_place(struct turn *turn, struct lending_place *out);
/* Returns a link below COUNTER_ROOT; `page` follows LENDING_ROOT, and `query` may be "". */
const char *lending_link(const struct lending_place *place, const char *page, const char *query);
const char *lending_href(const struct lending_place *place, const char *page, const char *query);
/* Writes the frame and heading of a subpage of the main lending page. */
void lending_begin_page(struct lending_place *place, enum msg title, const char *classes);
/* Opens a form that is posted to the handler lending_take_form. */
void lending_begin_form(struct lending_place *place, const char *classes);

/* Returns an item's name, such as "Wheelchair no. 3", or the group's name if `code` is "". */
const char *lending_name(const struct lending_place *place, const char *group, const char *code);
/* Returns the item's name as a link to its card, with the quantity `n` if the item has no code of
 * its own and is only counted. */
struct markup lending_link_item(struct lending_place *place, const char *group, const char *code,
                                int64_t n);
/* Returns the borrower's name and the last digits of the phone number, and adds the loan to `shown`
 * for the access log. */
struct markup lending_describe_borrower(struct lending_place *place, const struct loan_row *loan);
/* Returns whether the staff member may see any part of the station's register of residents. */
bool lending_may_look_up(const struct lending_place *place);
/* Returns the names of the residents with this phone number whom the member may see, and sets *n.
 * They are added to `shown` for the access log. */
const char *lending_look_up(struct lending_place *place, const char *phone, size_t *n);
/* Returns the markup of the loan's due time, or of how late it is. */
struct markup lending_describe_due(struct lending_place *place, const struct loan_row *loan);
/* Writes a form with the actions for an open loan: all of them if `has_all`, or else the two
 * commonest. */
void lending_put_moves(struct lending_place *place, const struct loan_row *loan, bool has_all);

/* ---- item.c ---- */

struct lending_item {
    char group[GROUP_SIZE], code[THING_SIZE];
    const struct lendable *lendable; /* NULL if this station does not lend the item */
    /* the loan of an item with its own code; its `op` is 0 if the item is not out */
    struct loan_row loan;
    bool is_broken, lies_elsewhere;
    struct away_item where; /* the whereabouts of an item with its own code */
    /* Set if the item is a supply that is handed out. The other fields are then empty. */
    const struct supply *supply;
};
/* Fills `out` for the item whose label has the code `code` or, without a code, for the stock group
 * `group`. Returns false if there is no such item. */
bool lending_find_item(const struct lending_place *place, const char *code, const char *group,
                       struct lending_item *out);

/* The typed values and errors with which the lending form is shown again. */
struct lending_typed {
    const char *phone, *name;
    const char *phone_error, *name_error;
    instant until;
    /* the result of looking the phone number up in the register, or NULL */
    const char *in_register;
};
void lending_put_item(struct lending_place *place, const struct lending_item *item,
                      const struct lending_typed *typed);

/* ---- supply.c ---- */

const struct supply *lending_find_supply(const struct lending_place *place, const char *group);
void lending_put_supply(struct lending_place *place, const struct supply *supply,
                        const struct lending_typed *typed);
/* Completes the op body in the job for handing out a supply. If the supply has a quota per person,
 * the op also gets a hash of the phone number. */
void lending_make_hand_out(const struct lending_place *place, const struct supply *supply,
                           const char *phone);
/* Writes the result of handing out a supply, or of undoing that, for the op with this id. */
void lending_put_hand_out(struct lending_place *place, const char *id);

/* ---- page.c ---- */

/* Responds with the main lending page, showing the card of `item` unless that is NULL. */
enum counter_next lending_answer(struct lending_place *place, const struct lending_item *item,
                                 const struct lending_typed *typed);

/* ---- outcome.c ---- */

/* Writes the result of the last action, if the address refers to one. */
void lending_put_outcome(struct lending_place *place);

/* ---- away.c ---- */

const char *lending_name_station(const struct lending_place *place, const char *id);
void lending_put_away(struct lending_place *place);

/* ---- stock.c ---- */

void lending_put_stock(struct lending_place *place, const struct shelf *shelf);

#endif
