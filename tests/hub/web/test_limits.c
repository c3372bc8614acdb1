/* Tests HTTP requests that are too long, and staff pages that exceed their memory limit. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "hub/web/browser.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

constexpr int LINKS_MAX = 40;
constexpr int LINK_SIZE = 200;

static void test_addresses(struct browser *head)
{
    char path[COUNTER_ADDRESS_MAX + 2] = "/ledger/";
    memset(path + strlen(path), 'a', sizeof path - 1 - strlen(path));
    look(head, path);
    CHECK_INT(head->status, 414);
    CHECK(says(head, "这个网址不对"));
    look(head, "/receipts/\xff");
    CHECK_INT(head->status, 400);
}

/* A long, meaningless path must not exhaust the page's memory, although each of its segments is
 * tried in turn. */
static void test_meaningless_path(struct browser *head)
{
    SCOPED_BUF path = {};
    buf_puts(&path, "/ledger/none");
    for (int i = 0; i < 120; i++) {
        buf_puts(&path, "/x");
    }
    head->memory_most = 1 << 20;
    look(head, path.data);
    CHECK_INT(head->status, 200);
    head->memory_most = 0;
}

static size_t add_links(const char *html, char links[LINKS_MAX][LINK_SIZE], size_t n)
{
    static const char mark[] = "href=\"/counter";
    for (const char *at = html; n < LINKS_MAX && (at = strstr(at, mark)) != nullptr;) {
        at += strlen(mark);
        snprintf(links[n], LINK_SIZE, "%.*s", (int)strcspn(at, "\"?#"), at);
        /* Links to the page's own static files are skipped. */
        bool is_new = !str_starts(links[n], "/counter.");
        for (size_t i = 0; i < n; i++) {
            is_new = is_new && !str_equal(links[i], links[n]);
        }
        n += is_new;
    }
    return n;
}

/* With no memory at all, a page is refused and never shown in part. Afterwards it works again. */
static void test_pages_without_memory(struct browser *head)
{
    char links[LINKS_MAX][LINK_SIZE] = {"", "/ledger/"};
    size_t n = 2, refused = 0;
    for (size_t i = 0; i < n; i++) {
        head->memory_most = 1;
        look(head, links[i]);
        CHECK(head->status != 200);
        refused += head->status == 422 && says(head, "这一页的内容太多");
        head->memory_most = 0;
        look(head, links[i]);
        CHECK(head->status < 400);
        n = add_links(head->html, links, n);
    }
    CHECK(refused > 10);
}

static void test_endless_list(struct store *store)
{
    struct arena arena = {};
    struct arena_budget budget;
    size_t rows = 0;
    arena_budget_begin(&budget, 1 << 20);
    struct query *query = db_query(
        store_db(store),
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000) SELECT i"
        " FROM n",
        "");
    while (query_next(query)) {
        arena_alloc(&arena, 1024);
        rows++;
    }
    CHECK_INT(db_int(store_db(store), 0, "SELECT 7", ""), 7);
    arena_budget_end();
    CHECK(budget.is_spent);
    CHECK_INT(rows, 1025);
    arena_fini(&arena);
}

int main(void)
{
    static struct counter_world home;
    char badge[BADGE_CODE_SIZE];
    struct browser head = {.home = &home};
    start(&home);
    hire(&home, "wang", MEMBER_HEAD, badge);
    sign_in(&head, badge, pin);
    test_addresses(&head);
    test_meaningless_path(&head);
    test_pages_without_memory(&head);
    test_endless_list(home.world.hub.store);
    close_browser(&head);
    stop(&home);
    return check_done();
}
