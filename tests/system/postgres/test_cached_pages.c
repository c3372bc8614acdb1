/* The staff pages are the same with and without the result cache, after commits of every kind: real
 * ops, and in every table an insert, a delete and an update of each column.
 *
 * The hub's writer commits the changes, so the cache keeps every result that it believes to be
 * unchanged. Each comparison also fills the cache for the next one. */
#include <assert.h>
#include <ctype.h>
#include <stdlib.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/store/disk/location.h"
#include "hub/preview/card.h"
#include "hub/web/browser.h"
#include "lib/db/engine.h"
#include "lib/postgres/lease.h"
#include "lib/postgres/postgres.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "support/sampling.h"
#include "system/recount/life.h"

constexpr int PAGES_MAX = 400;
constexpr int STATEMENTS_MAX = 2048;
constexpr int NAMES_MAX = 256;
constexpr int HISTORY_DAYS = 20;
enum { CACHED, PLAIN, SIDES };

/* One side of the comparison, with or without the result cache. Each has its own `counter` (the
 * staff web page), because that caches figures. */
struct side {
    struct counter_world home;
    struct browser browser;
    struct store *reader;
};

struct staff_page {
    const char *path, *shape;
    /* Hashes of the page's latest text, and of its text before the test changed a database
     * table. */
    uint64_t hash, usual_hash;
    bool runs[STATEMENTS_MAX];
};

struct scene {
    /* The engine of the uncached reader. It comes first, so that note_statement can cast it to this
     * struct. */
    struct db_engine engine;
    const struct db_engine *real_engine;
    struct arena arena;
    struct life *life;
    struct lease *lease;
    struct db *writer;
    struct store *outsider; /* A store that writes like yizhanctl, without telling the cache. */
    struct side sides[SIDES];
    char badge[BADGE_CODE_SIZE];
    struct staff_page pages[PAGES_MAX], *open_page;
    const char *statements[STATEMENTS_MAX];
    size_t pages_n, statements_n;
    bool is_restored;
    unsigned long cases;
    int commits, seen_commits, comparisons;
};

/* ---- pages ---- */

static void note_statement(struct query *query, const struct db_value *values, int n,
                           enum db_rows rows)
{
    struct scene *scene = (struct scene *)query->db->engine;
    size_t i = 0;
    while (i < scene->statements_n && !str_equal(scene->statements[i], query->sql)) {
        i++;
    }
    if (i == scene->statements_n) {
        assert(i < STATEMENTS_MAX);
        scene->statements[scene->statements_n++] = arena_strdup(&scene->arena, query->sql);
    }
    scene->open_page->runs[i] = true;
    scene->real_engine->start(query, values, n, rows);
}

/* Returns the page's status and text, without the login's token. Access to personal data is not
 * logged, because that would add a commit between the two sides' readings. */
static char *read_page(struct scene *scene, struct side *side, const char *path,
                       struct arena *arena)
{
    struct counter_job *job = arena_alloc(arena, sizeof *job);
    struct counter_answer answer;
    struct preview_order preview = {};
    struct counter_request request = {.path = path,
                                      .cookies = side->browser.cookies,
                                      .is_secure = true,
                                      .is_for_all = true,
                                      .preview = &preview};
    side->home.world.clock.wall = life_now(scene->life);
    side->home.world.clock.random = 1;
    store_hold(side->reader);
    enum counter_next next =
        counter_ask(side->home.counter, side->reader, arena, &request, job, &answer);
    if (next == COUNTER_READS) {
        job->next = job->read(job, side->reader);
    }
    store_let_go(side->reader);
    free(preview.input);
    if (next == COUNTER_WRITES) {
        counter_write(job, false, arena, &answer);
    } else if (next != COUNTER_ANSWERS) {
        counter_finish(job, true, arena, &answer);
    }
    char *text = arena_printf(arena, "%d %.*s", answer.status, (int)answer.body_len,
                              answer.body != nullptr ? answer.body : "");
    for (char *at = text; (at = strstr(at, side->browser.token)) != nullptr;) {
        memset(at, '-', strlen(side->browser.token));
    }
    return text;
}

/* Checks that the page is the same with and without the cache, and returns its text. */
static const char *compare_page(struct scene *scene, struct staff_page *page, const char *cause,
                                struct arena *arena)
{
    scene->open_page = page;
    scene->comparisons++;
    const char *cached = read_page(scene, &scene->sides[CACHED], page->path, arena);
    if (scene->is_restored && hash_text(HASH_BEGIN, cached) == page->usual_hash) {
        return cached; /* The uncached side has already given this text for the same rows. */
    }
    const char *plain = read_page(scene, &scene->sides[PLAIN], page->path, arena);
    size_t at = 0;
    while (plain[at] != '\0' && plain[at] == cached[at]) {
        at++;
    }
    if (plain[at] != cached[at]) {
        at = at > 60 ? at - 60 : 0;
        check_fail("after %s, /counter%s has\n%.160s\nwith the cache, and without it\n%.160s\n",
                   cause, page->path, cached + at, plain + at);
    }
    return plain;
}

static bool is_in_name(char c)
{
    return isalnum((unsigned char)c) || c == '_';
}

static bool has_name(const char *sql, const char *name)
{
    for (const char *at = sql; (at = strstr(at, name)) != nullptr; at++) {
        if ((at == sql || !is_in_name(at[-1])) && !is_in_name(at[strlen(name)])) {
            return true;
        }
    }
    return false;
}

/* Compares enough pages to run every statement that has the table's name anywhere in its text.
 * If `table` is NULL, that is every statement. */
static void compare_pages(struct scene *scene, const char *table, const char *cause)
{
    bool is_left[STATEMENTS_MAX] = {false}, is_seen = false;
    for (size_t i = 0; i < scene->statements_n; i++) {
        is_left[i] = table == nullptr || has_name(scene->statements[i], table);
    }
    for (struct staff_page *page = scene->pages; page < scene->pages + scene->pages_n; page++) {
        bool is_needed = false;
        for (size_t i = 0; i < scene->statements_n; i++) {
            is_needed = is_needed || (is_left[i] && page->runs[i]);
            is_left[i] = is_left[i] && !page->runs[i];
        }
        if (is_needed) {
            SCOPED_ARENA arena = {};
            uint64_t hash = hash_text(HASH_BEGIN, compare_page(scene, page, cause, &arena));
            is_seen = is_seen || hash != page->hash;
            page->hash = hash;
        }
    }
    scene->commits++;
    scene->seen_commits += is_seen;
}

/* Returns the path's shape: the path without its segments that have digits, and without those after
 * the third. Pages of one shape are treated as alike. */
static const char *find_shape(const char *path, struct arena *arena)
{
    const char *shape = "";
    for (int parts = 0; path[0] == '/'; parts++) {
        int len = 1 + (int)strcspn(path + 1, "/");
        bool is_id = parts >= 3 || (int)strcspn(path, "0123456789") < len;
        shape = arena_printf(arena, "%s%.*s", shape, is_id ? 1 : len, path);
        path += len;
    }
    return shape;
}

/* Adds the page's links to the crawl. The guide's and the editor's pages are skipped: they read
 * little but the content, which each store keeps in memory. */
static void add_links(struct scene *scene, const char *html)
{
    static const char mark[] = "<a href=\"/counter";
    for (const char *at = html; (at = strstr(at, mark)) != nullptr && scene->pages_n < PAGES_MAX;) {
        at += strlen(mark);
        const char *path = arena_strndup(&scene->arena, at, strcspn(at, "\"?#"));
        const char *shape = find_shape(path, &scene->arena);
        size_t i = 0;
        while (i < scene->pages_n && !str_equal(scene->pages[i].shape, shape)) {
            i++;
        }
        if (i == scene->pages_n && !str_starts(path, "/guide/") && !str_starts(path, "/content/")) {
            scene->pages[scene->pages_n++] = (struct staff_page){.path = path, .shape = shape};
        }
    }
}

/* Crawls the staff pages, following the links of each page that has run an SQL statement not seen
 * before. */
static void find_pages(struct scene *scene)
{
    int shown = 0;
    add_links(scene, "<a href=\"/counter/more\">");
    for (struct staff_page *page = scene->pages; page < scene->pages + scene->pages_n; page++) {
        size_t known = scene->statements_n;
        const char *text = compare_page(scene, page, "the start", &scene->arena);
        page->hash = hash_text(HASH_BEGIN, text);
        shown += str_starts(text, "200 ") && strstr(text, "<body class=\"staff\"") != nullptr;
        add_links(scene, scene->statements_n > known ? text : "");
    }
    CHECK(shown > 60);
}

/* Signs in again on both sides, because a change of the member's row can end the logins. */
static void sign_in_both(struct scene *scene)
{
    for (struct side *side = scene->sides; side < scene->sides + SIDES; side++) {
        side->home.world.clock.wall = life_now(scene->life);
        side->home.world.clock.random = (uint64_t)(SIDES * scene->commits + (side - scene->sides))
                                        << 32;
        look(&side->browser, "/guide");
        if (!is_at_desk(&side->browser)) {
            sign_in(&side->browser, scene->badge, pin);
            look(&side->browser, "/guide");
        }
        assert(is_at_desk(&side->browser));
    }
}

/* ---- changes ---- */

/* Returns whether to run this case. A sample takes every 59th case, at an offset that sampling_turn
 * varies. */
static bool is_chosen(struct scene *scene)
{
    return (scene->cases++ + sampling_turn()) % (unsigned long)sampling_choose(59, 1) == 0;
}

static void run_sql(struct db *db, const char *sql)
{
    db_script(db, sql);
    if (db_status(db) != OK) {
        check_fail("PostgreSQL refuses %s\n", sql);
        db_clear(db);
        db_script(db, "ROLLBACK");
    }
}

static void commit(struct scene *scene, struct db *db, const char *table, const char *sql)
{
    run_sql(db, sql);
    compare_pages(scene, table, sql);
}

static size_t list_texts(struct scene *scene, const char *sql, const char *parameter,
                         const char *out[NAMES_MAX])
{
    size_t n = 0;
    for (struct query *query = db_query(store_db(scene->outsider), sql, "s", parameter);
         query_next(query);) {
        assert(n < NAMES_MAX);
        out[n++] = arena_strdup(&scene->arena, query_text(query, 0));
    }
    return n;
}

#define COLUMNS                                                                                    \
    " FROM pg_attribute WHERE attrelid = CAST(?1 AS regclass) AND attnum > 0 AND NOT attisdropped"
#define BY_TYPE(number, text, bytes)                                                               \
    "CASE CAST(CAST(atttypid AS regtype) AS text) WHEN 'bigint' THEN " number                      \
    " WHEN 'text' THEN " text " ELSE " bytes " END"

/* SQL that builds an expression for a different value of a column. An integer flips between 0 and
 * 1, which most conditions notice, but unique keys stay distinct. A ticket number keeps its length,
 * and a request gets a real state, because pages rely on both. */
#define OTHER_NUMBER                                                                               \
    "CASE WHEN EXISTS(SELECT 1 FROM pg_index WHERE indrelid = attrelid AND indisunique"            \
    " AND attnum = ANY(indkey)) THEN '%2$I + 10000000'"                                            \
    " ELSE 'CASE WHEN %2$I <> 0 THEN 0 ELSE 1 END' END"
#define OTHER_TEXT                                                                                 \
    "CASE WHEN ?1 = 'request' AND attname = 'state' THEN '''taken'''"                              \
    " ELSE 'CASE WHEN %2$I ~ ''^0[0-9A-Z]{9}$'' THEN overlay(%2$I PLACING ''1'' FROM 1)"           \
    " ELSE concat(%2$I, '' '') END' END"
#define OTHER_VALUE BY_TYPE(OTHER_NUMBER, OTHER_TEXT, "'sha256(coalesce(%2$I, ''''))'")
static const char updates_sql[] = "SELECT format('UPDATE %s SET %I = ' || " OTHER_VALUE
                                  ", ?1, attname)" COLUMNS " ORDER BY attnum";
static const char made_up_row_sql[] =
    "SELECT format('INSERT INTO %s VALUES(%s)', ?1, string_agg(" BY_TYPE(
        "'1'", "'''demo'''", "'sha256('''')'") ", ', ' ORDER BY attnum))" COLUMNS;

/* Changes the table in several ways, and compares the cached and uncached pages after each. The
 * rows are restored in between, so that one change cannot hide the next from the pages. */
static void change_table(struct scene *scene, const char *table)
{
    struct arena *arena = &scene->arena;
    const char *changes[NAMES_MAX], *made_up[NAMES_MAX];
    const char *delete = arena_printf(arena, "DELETE FROM %s", table);
    const char *insert = arena_printf(arena, "INSERT INTO %s SELECT * FROM saved", table);
    const char *restore = arena_printf(arena, "BEGIN IMMEDIATE; %s; %s; COMMIT", delete, insert);
    size_t n = 0;
    for (size_t i = 0, all = list_texts(scene, updates_sql, table, changes); i < all; i++) {
        changes[n] = changes[i];
        n += is_chosen(scene);
    }
    bool has_delete = is_chosen(scene);
    if (n == 0 && !has_delete) {
        return;
    }
    printf("%s\n", table);
    (void)fflush(stdout);
    bool is_empty =
        db_int(scene->writer, 0, arena_printf(arena, "SELECT 1 FROM %s", table), "") == 0;
    if (is_empty && list_texts(scene, made_up_row_sql, table, made_up) == 1) {
        run_sql(scene->writer, made_up[0]);
    }
    commit(
        scene, scene->writer, table,
        arena_printf(arena, "DROP TABLE IF EXISTS saved; CREATE TABLE saved AS TABLE %s", table));
    for (size_t i = 0; i < scene->pages_n; i++) {
        scene->pages[i].usual_hash = scene->pages[i].hash;
    }
    for (size_t i = 0; i < n; i++) {
        commit(scene, scene->writer, table, changes[i]);
        run_sql(scene->writer, restore);
        sign_in_both(scene);
        scene->is_restored = true;
        compare_pages(scene, table, restore);
        scene->is_restored = false;
    }
    for (int i = 0; has_delete && i < 2; i++) {
        commit(scene, i == 0 ? scene->writer : store_db(scene->outsider), table, delete);
        commit(scene, scene->writer, table, insert);
    }
    if (is_empty) {
        run_sql(scene->writer, delete);
    }
    sign_in_both(scene);
}

static void change_every_table(struct scene *scene)
{
    const char *names[NAMES_MAX];
    size_t n = list_texts(scene,
                          "SELECT string_agg(format('ALTER TABLE %s DROP CONSTRAINT %I',"
                          " CAST(conrelid AS regclass), conname), ';') FROM pg_constraint"
                          " WHERE contype IN('c', 'f') AND connamespace = to_regnamespace(?1)",
                          POSTGRES_SCHEMA, names);
    assert(n == 1);
    run_sql(scene->writer, names[0]);
    n = list_texts(scene,
                   "SELECT CAST(tablename AS text) FROM pg_tables WHERE schemaname = ?1"
                   " AND tablename <> 'database_state' ORDER BY 1",
                   POSTGRES_SCHEMA, names);
    CHECK(n > 50);
    for (size_t i = 0; i < n && check_failures == 0; i++) {
        change_table(scene, names[i]);
    }
}

static int64_t count_ops(struct scene *scene)
{
    return db_int(scene->writer, 0, "SELECT max(n) FROM op", "");
}

/* Lets the simulation run on, a minute at a time until it makes an op. A minute seldom has more
 * than one op. */
static void live_on(struct scene *scene)
{
    for (int n = sampling_choose(1, 20); n > 0 && check_failures == 0; n--) {
        int64_t before = count_ops(scene);
        for (int minutes = 0; minutes < 24 * 60 && count_ops(scene) == before; minutes++) {
            life_live(scene->life, life_now(scene->life) + MINUTE_S);
        }
        CHECK(count_ops(scene) > before);
        sign_in_both(scene);
        compare_pages(scene, nullptr, "an op");
    }
}

/* ---- the scene ---- */

static struct store *open_store(struct scene *scene, const char *path, enum store_access access,
                                struct lease *lease)
{
    char why[512];
    struct store *store = nullptr;
    struct store_options options = {.mechanisms = mechanisms,
                                    .path = path,
                                    .role = STORE_HUB,
                                    .env = &life_hub(scene->life)->env,
                                    .access = access,
                                    .lease = lease};
    enum status status = store_open(&options, &store, why, sizeof why);
    assert(status == OK);
    return store;
}

/* Moves the hub's database to PostgreSQL. The history is first simulated on SQLite, which is
 * quicker. */
static void move_hub(struct scene *scene, const char *path)
{
    char url[LOCATION_URL_SIZE] = "", why[512];
    struct test_hub *hub = life_hub(scene->life);
    struct db *server = nullptr;
    fixture_choose_engine(path);
    bool is_ready =
        location_find_url(path, url) &&
        postgres_open(&(struct postgres_options){.url = url}, &server, why, sizeof why) == OK;
    assert(is_ready);
    fixture_transfer(store_db(hub->store), server);
    run_sql(server, "ANALYZE");
    db_close(server);
    link_hub_stop(hub);
    scene->lease = lease_create(url);
    CHECK_INT(lease_take(scene->lease, why, sizeof why), OK);
    hub->store = open_store(scene, path, STORE_READ_WRITE, scene->lease);
    CHECK_INT(hub_open(hub->store, &hub->keys, &hub->env, "HTTPS://YIZHAN.INVALID", &hub->hub, why,
                       sizeof why),
              OK);
    scene->writer = store_db(hub->store);
    scene->outsider = open_store(scene, path, STORE_READ_WRITE, nullptr);
}

static void open_sides(struct scene *scene, const char *path)
{
    struct test_hub *hub = life_hub(scene->life);
    for (int i = 0; i < SIDES; i++) {
        struct side *side = &scene->sides[i];
        struct world *world = &side->home.world;
        world->clock = (struct test_clock){.wall = life_now(scene->life), .random = 1};
        world->hub = (struct test_hub){.store = hub->store, .env = fixture_env(&world->clock)};
        counter_init(&world->hub.env, &hub->keys, &counter_costs_least, &side->home.counter);
        side->browser.home = &side->home;
        side->reader =
            open_store(scene, path, STORE_READ_ONLY, i == CACHED ? scene->lease : nullptr);
    }
    hire(&scene->sides[CACHED].home, "reader", MEMBER_HEAD, scene->badge);
    struct db *plain = store_db(scene->sides[PLAIN].reader);
    scene->real_engine = plain->engine;
    scene->engine = *plain->engine;
    scene->engine.start = note_statement;
    plain->engine = &scene->engine;
}

static void close_scene(struct scene *scene)
{
    for (struct side *side = scene->sides; side < scene->sides + SIDES; side++) {
        close_browser(&side->browser);
        counter_destroy(side->home.counter);
        store_close(side->reader);
    }
    store_close(scene->outsider);
    life_end(scene->life);
    lease_destroy(scene->lease);
    arena_fini(&scene->arena);
    free(scene);
}

int main(void)
{
    char folder[FOLDER_SIZE];
    struct scene *scene = xalloc(sizeof *scene);
    folder_make(folder);
    struct life_plan plan = {.folder = folder,
                             .content = "kiosk-config",
                             .seed = 1,
                             .first = {2026, 12, 23},
                             .own = {.residents = 20, .pace = 30},
                             .other = {.residents = 5, .pace = 2}};
    ON_SQLITE(scene->life = life_begin(&plan));
    life_live(scene->life, instant_of_day(day_of_date(plan.first) + HISTORY_DAYS, 10 * HOUR_S));
    const char *path = arena_printf(&scene->arena, "%s/server.db", folder);
    move_hub(scene, path);
    open_sides(scene, path);
    sign_in_both(scene);
    find_pages(scene);
    live_on(scene);
    change_every_table(scene);
    int64_t cached = postgres_round_trips(store_db(scene->sides[CACHED].reader));
    int64_t plain = postgres_round_trips(store_db(scene->sides[PLAIN].reader));
    printf("%zu pages with %zu statements; %d commits, of which %d changed a page; %d comparisons;"
           " %lld round trips with the cache and %lld without\n",
           scene->pages_n, scene->statements_n, scene->commits, scene->seen_commits,
           scene->comparisons, (long long)cached, (long long)plain);
    CHECK(scene->seen_commits > 0);
    CHECK(3 * cached < 2 * plain);
    close_scene(scene);
    fixture_remove(folder);
    return check_done();
}
