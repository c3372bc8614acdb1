/* The pages 岗位和交接 (posts and hand-over), on which a manager reviews changes of post, and on
 * which staff hand over chosen work. A hand-over makes one op for each row (transfer, call_back,
 * care_steward, care_begin or warden_pass), and changes nobody's rights. The paths, after "posts/":
 *
 *   (none)              what waits for the manager
 *   staff               everybody who works at the station
 *   of/ID[/saved]       what names this account, and its work; for a manager or its owner
 *   give/WHOSE[/TO]     WHOSE is an id or POSTS_STATION. A kiosk chooses TO, and then hands over
 *                       each row that is touched. A browser sends ticked rows to "shift/WHOSE".
 *   link/ID             asks which card on the roster is this warden's */
#ifndef FEATURES_POSTS_PAGES_H
#define FEATURES_POSTS_PAGES_H

#include "core/pages/row.h"

/* Used in a path instead of an account's id, for the care files that the manager should review. No
 * account has this id. */
#define POSTS_STATION "all.files"

/* The kinds of work that can be handed over. WORK_DAY_OFF is calling a colleague's resident on days
 * off. */
enum work_kind { WORK_REQUEST, WORK_CALL_BACK, WORK_FILE, WORK_BUILDING, WORK_ELDER, WORK_DAY_OFF };

struct work {
    enum work_kind kind;
    const char *id;   /* a ticket number, a resident's id, or a housing estate's id */
    int32_t building; /* the building, if `id` is an estate */
    /* for WORK_DAY_OFF: the kind of care for which the resident is called */
    const char *care;
    /* the staff account that has this item now, and the one that had it before; "" for nobody */
    const char *holder, *former;
    const char *label, *place; /* for a resident, these are set only by work_open */
    bool is_of_other_grid;
    /* This WORK_CALL_BACK is only a call to tell the resident what has changed in the request. */
    bool is_news;
    /* The request is not confidential, so work_open adds its problem and place. */
    bool is_plain_request;
};

struct works {
    struct work *all;
    size_t n;
};

/* pages.c: finds the account that a path names, or NULL for POSTS_STATION. Returns false if the
 * member may not hand over that account's work. */
bool posts_find_whose(struct ledger_call *call, const char *id, const struct member **whose);

/* work.c: lists the items of work that an account holds or, if `whose` is NULL, the care files that
 * the manager should review. A manager also gets the care files that this account held last and
 * that are now unassigned. */
struct works work_list(struct ledger_call *call, const struct member *whose);
/* Says how many people are on the account's list of people to notify (要通知的人), if any. Returns
 * whether there are any. */
bool work_put_untold(struct ledger_call *call, const struct member *whose);
const char *work_name_kind(const struct ledger_call *call, const struct work *work);
void work_open(struct ledger_call *call, struct work *work);
/* Returns the page row for an item of work, in a form that a kiosk can show without table
 * columns. */
struct outline_part work_make_row(struct ledger_call *call, struct work *work);
/* Adds the table in which items of work are ticked, and the button that leads to the page for
 * handing them over. */
void work_put_table(struct ledger_call *call, struct works works, const struct member *whose);

/* give.c: shows the page on which the ticked work is handed over. */
bool posts_show_give(struct ledger_call *call, const struct member *whose);
/* Adds the choice of who is to take over these items of work. Returns the chosen account, or NULL
 * until there is one. */
const struct member *posts_ask_receiver(struct ledger_call *call, const struct member *whose,
                                        struct works works);
const char *posts_say_given(struct ledger_call *call, const struct member *to, int64_t n);
/* Returns why the account `to` cannot take over all of these items of work, or NULL if it can. */
const char *posts_find_obstacle(struct ledger_call *call, const struct member *to,
                                struct works works);
/* Returns the page action whose op hands one item of work over to `to`. `note` is for the new owner
 * of a request, and may be "". */
struct ledger_deed *posts_make_deed(struct ledger_call *call, const struct work *work,
                                    const struct member *to, const char *note);
/* link.c: shows the page that asks which card on the public roster belongs to a building rep
 * (warden). */
bool posts_show_link(struct ledger_call *call);

#endif
