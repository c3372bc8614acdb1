#include "system/budgets/pages.h"

#include <assert.h>
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "hub/web/browser.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

static const struct budgeted_page {
    const char *path;
    /* An SQL statement that selects the last segment of the path, or NULL. */
    const char *last_step;
    bool may_grow;
    /* Whether the data changes between the page's two openings, so that no cache helps. */
    bool follows_change;
} pages[] = {
    {.path = "/"},
    /* This page counts up to REQUEST_COUNT_MAX settled requests. */
    {.path = "/requests", .may_grow = true},
    {.path = "/matter/",
     .last_step = "SELECT ticket FROM request WHERE kiosk LIKE 'demo-%' ORDER BY op DESC LIMIT 1"},
    {.path = "/new"},
    {.path = "/new?after=change", .follows_change = true},
    {.path = "/guests"},
    {.path = "/sessions"},
    {.path = "/shelf"},
    {.path = "/ledger/people"},
    {.path = "/resident/",
     .last_step = "SELECT id FROM resident WHERE station = 'demo' ORDER BY op DESC LIMIT 1"},
    {.path = "/ledger/care"},
    /* This page's figures cover the year to date, so its cost grows with the history. */
    {.path = "/figures", .may_grow = true},
    {.path = "/figures/use"},
    {.path = "/ledger/figures/2026-11/in/contest"},
    {.path = "/ledger/figures/2026-11/grid/g1"},
    /* These show the year so far, of which the usual history has only a month. */
    {.path = "/ledger/reports/2026-11/form/street-monthly", .may_grow = true},
    {.path = "/ledger/figures/2026/in/contest", .may_grow = true},
    {.path = "/ledger/figures/2026/one/filed", .may_grow = true},
    {.path = "/ledger/reports/2026/form/street-monthly", .may_grow = true},
    {.path = "/ledger/reports/2026/events", .may_grow = true},
};
static_assert(sizeof pages / sizeof pages[0] < COSTS_MAX, "the kiosk's page needs a place too");

/* Opens the page twice, and returns the SQLite steps of the second time. The first opening may log
 * the access or fill a cache. */
static struct steps count_page(struct browser *browser, struct store *store,
                               const struct budgeted_page *page)
{
    char path[200];
    struct query *query =
        page->last_step != nullptr ? db_query(store_db(store), page->last_step, "") : nullptr;
    (void)snprintf(path, sizeof path, "%s%s", page->path,
                   query != nullptr && query_next(query) ? query_text(query, 0) : "");
    if (query != nullptr) {
        query_end(query);
    }
    look(browser, path);
    if (page->follows_change) {
        db_run(store_db(store), "UPDATE meta SET value = value WHERE key = 'role'", "");
    }
    (void)steps_collect(store);
    look(browser, path);
    if (browser->status != 200 || browser->body_len == 0) {
        check_fail("%s has the status %d", path, browser->status);
    }
    return steps_collect(store);
}

size_t pages_count_steps(struct life *life, struct cost out[COSTS_MAX])
{
    SCOPED_FREE struct counter_world *home = xalloc(sizeof *home);
    struct browser browser = {.home = home};
    size_t n = 0;
    home->world.hub = *life_hub(life);
    home->world.clock.wall = life_now(life);
    counter_init(&home->world.hub.env, &home->world.hub.keys, &counter_costs_least, &home->counter);
    hire(home, "wang", MEMBER_HEAD, home->badge);
    sign_in(&browser, home->badge, pin);
    for (; n < sizeof pages / sizeof pages[0]; n++) {
        out[n] = (struct cost){pages[n].path, pages[n].may_grow,
                               count_page(&browser, home->world.hub.store, &pages[n])};
    }
    close_browser(&browser);
    counter_destroy(home->counter);
    return n;
}
