/* A hub's writing and reading database connections share one cache of content rows. This tests that
 * whatever happens to the content, each returns what its own connection would fetch. */
#include "base/scope.h"
#include "core/store/database/kept_rows.h"
#include "features/objects/office.h"
#include "features/publishing/publication.h"
#include "features/publishing/publish.h"
#include "support/check.h"

struct sharing {
    struct office office;
    struct parsed_rows *rows;
    struct store *writer, *reader;
};

static struct store *open_beside(struct sharing *sharing, enum store_access access,
                                 struct parsed_rows *rows)
{
    char why[256];
    struct store *store = nullptr;
    const struct store_options options = {.path = store_path(sharing->writer),
                                          .role = STORE_HUB,
                                          .access = access,
                                          .env = &sharing->office.world.hub.env,
                                          .mechanisms = store_mechanisms(sharing->writer),
                                          .parsed_rows = rows};
    CHECK_INT(store_open(&options, &store, why, sizeof why), OK);
    return store;
}

/* Checks that the cached content of each station equals what the database returns, including the
 * order of the objects. */
static void check_copies(struct store *store)
{
    static const char *const stations[] = {"", "demo", "hill", "nowhere"};
    SCOPED_ARENA arena = {};
    for (size_t i = 0; i < sizeof stations / sizeof stations[0]; i++) {
        struct content_row *rows = nullptr;
        size_t n = store_content(store, stations[i], &arena, &rows);
        json_t *fetched = copy_of_rows(rows, n),
               *kept = publication_read_content(store, stations[i]);
        CHECK(json_equal(kept, fetched));
        void *at = json_object_iter(kept);
        for (size_t k = 0; k < n && at != nullptr; k++, at = json_object_iter_next(kept, at)) {
            CHECK_STR(json_object_iter_key(at),
                      arena_printf(&arena, "%s/%s", rows[k].kind, rows[k].id));
        }
        json_decref(kept);
        json_decref(fetched);
    }
}

/* Checks the cached content both before the store has noticed a change and afterwards, and that
 * `page` has this name. */
static void check_store(struct store *store, const char *page, const char *name)
{
    check_copies(store);
    const struct page *found = catalogue_find_page(store_catalogue(store), page);
    CHECK_STR(found != nullptr ? found->name.zh : "", name);
    CHECK(kept_rows_find(store) != nullptr);
    check_copies(store);
}

static void check_both(struct sharing *sharing, const char *page, const char *name)
{
    check_store(sharing->writer, page, name);
    check_store(sharing->reader, page, name);
}

static const char *create_page(struct sharing *sharing, struct editor *editor)
{
    return office_create(&sharing->office, editor, CONTENT_PAGE,
                         "{'icon':'doc','name':'甲','card':{'note':'带证件'}}");
}

static const char *rename_page(struct sharing *sharing, const char *page)
{
    struct office *office = &sharing->office;
    CHECK_INT(office_change(office, &office->head, CONTENT_PAGE, page, "'name':'乙'").errors, 0);
    return office_publish(office, &office->head);
}

static void test_publications(struct sharing *sharing)
{
    struct office *office = &sharing->office;
    const char *page = create_page(sharing, &office->head);
    check_both(sharing, page, "甲");
    check_both(sharing, create_page(sharing, &office->hill), "甲");
    const char *renamed = rename_page(sharing, page);
    check_both(sharing, page, "乙");
    CHECK(kept_rows_find(sharing->reader) == kept_rows_find(sharing->writer));
    CHECK_INT(office_take_back(office, &office->head, renamed), REASON_NONE);
    check_both(sharing, page, "甲");
    (void)office_retire(office, &office->head, CONTENT_PAGE, page);
    (void)office_publish(office, &office->head);
    check_both(sharing, page, "");
}

static void test_a_held_reader_stays_behind(struct sharing *sharing)
{
    const char *page = create_page(sharing, &sharing->office.head);
    store_hold(sharing->reader);
    (void)store_edition(sharing->reader); /* The first query fixes the reader's snapshot. */
    (void)rename_page(sharing, page);
    check_store(sharing->reader, page, "甲");
    store_let_go(sharing->reader);
    check_both(sharing, page, "乙");
}

/* Tests the cache while a publication has written its rows but not committed them, so the content's
 * revision number is still the old one. */
static void test_uncommitted_rows(struct sharing *sharing)
{
    const char *page = create_page(sharing, &sharing->office.head);
    check_both(sharing, page, "甲");
    CHECK_INT(store_begin(sharing->writer), OK);
    publish_row(&(struct application){.store = sharing->writer},
                &(struct content_row){"page", page, nullptr}, nullptr);
    check_copies(sharing->writer);
    catalogue_forget(sharing->writer);
    check_store(sharing->writer, page, "");
    catalogue_forget(sharing->reader);
    check_store(sharing->reader, page, "甲");
    store_rollback(sharing->writer);
    catalogue_forget(sharing->reader);
    check_both(sharing, page, "甲");
}

/* Tests the cache when another database connection changes the content, as yizhanctl does. */
static void test_another_writer(struct sharing *sharing)
{
    struct test_hub *hub = &sharing->office.world.hub;
    const char *page = create_page(sharing, &sharing->office.head);
    check_both(sharing, page, "甲");
    hub->store = open_beside(sharing, STORE_READ_WRITE, nullptr);
    (void)rename_page(sharing, page);
    store_close(hub->store);
    hub->store = sharing->writer;
    check_store(sharing->reader, page, "乙");
    check_store(sharing->writer, page, "乙");
}

int main(void)
{
    void (*const tests[])(struct sharing *) = {test_publications, test_a_held_reader_stays_behind,
                                               test_uncommitted_rows, test_another_writer};
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct sharing sharing = {.rows = parsed_rows_create_lasting()};
        office_open(&sharing.office);
        sharing.writer = sharing.office.world.hub.store;
        store_share_rows(sharing.writer, sharing.rows);
        sharing.reader = open_beside(&sharing, STORE_READ_ONLY, sharing.rows);
        tests[i](&sharing);
        store_close(sharing.reader);
        office_close(&sharing.office);
        parsed_rows_destroy(sharing.rows);
    }
    return check_done();
}
