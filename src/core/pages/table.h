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

/* Adds an OUTLINE_COLUMN, or an OUTLINE_VALUE, that has only a label; it may be NULL. */
void ledger_column(struct ledger_call *call, const char *label);
void ledger_value(struct ledger_call *call, const char *label);

/* Adds a filter, and returns the id of the chosen option, or "". `all` names the lack of a choice.
 * `name` consists of small letters. It serves for the order of a list, too. */
const char *ledger_filter(struct ledger_call *call, const char *name, const char *label,
                          const char *all, const struct ledger_option *options, size_t n);
/* Adds the page's search field, and returns the words, or "". They are never part of the path. */
const char *ledger_search(struct ledger_call *call, const char *label);
/* The path with the page's filters after it, with `name` set to `id`, or cleared by "". `name` may
 * be NULL. */
const char *ledger_filtered(struct ledger_call *call, const char *path, const char *name,
                            const char *id);

/* For a list too long to be made whole: says which of `total` rows to add now, and the links to the
 * other pages are added later. An export gets all rows. At most once a page. Any other long list is
 * split into pages after it was made. */
struct ledger_window {
    size_t from, until;
};
struct ledger_window ledger_window(struct ledger_call *call, size_t total);

/* Lets this member download the page's tables, with its filters, as a spreadsheet. The page is then
 * made with call->is_export, and the export is recorded. A kiosk gets no such button. */
void ledger_offer_export(struct ledger_call *call, const char *label);

/* On the page that a tool with `takes_ticks` leads to: the `tick`s of the rows that were ticked, at
 * most LEDGER_TICKS_MAX. They come from the browser, so check each as you would a path. Join the
 * ops for them with ledger_deed_join. */
struct ledger_ticks {
    const char *const *ids;
    size_t n;
};
struct ledger_ticks ledger_ticks(struct ledger_call *call);
/* Appends `next` to `first`, which may be NULL, and returns the first. A browser does them in their
 * order, follows the first's `then`, and says its `said`, or how many were refused. A kiosk does
 * one op at a time, so it shows the button of joined deeds disabled. */
struct ledger_deed *ledger_deed_join(struct ledger_deed *first, struct ledger_deed *next);

#endif
