/* A list on a ledger's page that a browser shows as a table, with filters, ticks and an export. A
 * kiosk shows its rows as ever.
 *
 *     const char *words = ledger_search(call, LT(call, MSG_NAME_OR_PHONE));
 *     const char *estate = ledger_filter(call, "estate", LT(call, MSG_ESTATE),
 *                                        LT(call, MSG_ALL_ESTATES), options, options_len);
 *     ledger_offer_export(call, LT(call, MSG_TABLE_EXPORT));
 *     ledger_column(call, LT(call, MSG_NAME));
 *     ledger_column(call, LT(call, MSG_ADDRESS));
 *     struct ledger_window window = ledger_window(call, found);
 *     for (size_t i = window.from; i < window.until; i++) {
 *         ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW, .label = name, .tick = id…});
 *         ledger_value(call, address);
 *         ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON, .opens_here = true…});
 *     }
 *
 * The choices of the filters are steps of the path that features do not see among `args`:
 * "residents/_estate.east/_age.70". Any link may have such steps. Tabs, column heads and the `then`
 * of deeds keep the page's filters by themselves, unless they have their own. */
#ifndef CORE_PAGES_TABLE_H
#define CORE_PAGES_TABLE_H

#include "core/pages/form.h"

enum { LEDGER_WINDOW_ROWS = 50, LEDGER_TICKS_MAX = 100 };

/* These add an OUTLINE_COLUMN or an OUTLINE_VALUE that has only a label. The label may be NULL. */
void ledger_column(struct ledger_call *call, const char *label);
void ledger_value(struct ledger_call *call, const char *label);

/* Adds a filter, and returns the id of the chosen option, or "". `all` is the label for choosing
 * nothing. `name` consists of lower-case letters. A filter can also choose the order of a list. */
const char *ledger_filter(struct ledger_call *call, const char *name, const char *label,
                          const char *all, const struct ledger_option *options, size_t n);
/* Adds the page's search field, and returns the text typed into it, or "". That text is never part
 * of the page's path. */
const char *ledger_search(struct ledger_call *call, const char *label);
/* Returns `path` followed by the page's filters, with the filter `name` set to `id`, or cleared if
 * `id` is "". `name` may be NULL. */
const char *ledger_filtered(struct ledger_call *call, const char *path, const char *name,
                            const char *id);

/* ledger_window is for a list that is too long to build whole. It says which of `total` rows to add
 * now, and the links to the other pages are added later. An export gets all rows. Call it at most
 * once a page. Any other long list is split into pages after it was built. */
struct ledger_window {
    size_t from, until;
};
struct ledger_window ledger_window(struct ledger_call *call, size_t total);

/* Lets this member download the page's tables, with its filters, as a spreadsheet. The page is then
 * made with call->is_export, and the export is recorded. A kiosk gets no such button. */
void ledger_offer_export(struct ledger_call *call, const char *label);

/* The `tick` values of the rows that the user ticked, at most LEDGER_TICKS_MAX, for the page that a
 * tool button with `takes_ticks` leads to. They come from the browser, so each must be validated
 * like an id in a path. Chain the actions on those rows with ledger_deed_join. */
struct ledger_ticks {
    const char *const *ids;
    size_t n;
};
struct ledger_ticks ledger_ticks(struct ledger_call *call);
/* Chains the action `next` after `first`, which may be NULL, and returns the head of the chain. A
 * browser performs the actions in order, opens the first one's page `then`, and shows its message
 * `said`, or how many were refused. A kiosk does one op at a time, so it disables the button of a
 * chain. */
struct ledger_deed *ledger_deed_join(struct ledger_deed *first, struct ledger_deed *next);

#endif
