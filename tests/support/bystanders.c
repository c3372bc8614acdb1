#include "support/bystanders.h"

#include <assert.h>
#include <stdlib.h>

#include <jansson.h>
#include <sqlite3.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"
#include "lib/postgres/postgres.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

/* Only the first few ops of each kind are applied among look-alike rows, so that a long history
 * stays quick. */
constexpr int OPS_OF_A_KIND = 6;
constexpr int MECHANISMS_MAX = 200;
constexpr int TABLES_MAX = 200;

/* A look-alike row is a copy of a real row that no op should touch. It has different values in
 * these id columns, changed so that look-alikes still refer to each other. */
static const char id_columns[] =
    " id op ticket number lead merged_into job person new_person kept other own_op sealed thing"
    " posting claim source offer volunteer event import subject channel device alarm session badge"
    " attempt card former kin target made_op was_op ";
/* Look-alike rows at other stations also differ in these columns. */
static const char station_columns[] =
    " station origin kiosk estate grid grp wall map programme member owner steward batch item ";
/* An op with one of these fields is about a single record. */
static const char *const naming_fields[] = {"ticket", "op", "person", "posting", "thing", "event"};
/* The catalogue is made from these tables, and all stations share it. */
static const char content_tables[] =
    " content content_privacy content_version picture publication retired_content session_off"
    " timeline ";

/* No look-alike rows are added for these ops, which change the content of all stations or only set
 * up the test. */
static const char shared_ops[] =
    " publish edit edit_back edit_begin edit_end timelines enroll grant ";

/* Each set of look-alike rows has a `mark`, which replaces the first character of its texts, and a
 * `shift`, which is added to its numbers. */
#define LOOK_ALIKES                                                                                \
    "(SELECT '!' AS mark, -2000000 AS shift, 1 AS is_far UNION ALL VALUES('~', 2000000, 1),"       \
    " ('#', -1000000, 0), ('}', 1000000, 0))"

struct table_copy {
    const char *name;
    /* Both statements return the look-alike rows that they add or remove. */
    sqlite3_stmt *add, *remove;
    /* A hash of the table's look-alike rows, or 0 if it has none now. */
    uint64_t digest;
};

struct bystanders {
    /* This member comes first, so that the store's pointer to it can be cast back to this
     * struct. */
    const struct mechanism *mechanisms[MECHANISMS_MAX];
    struct mechanism copies[MECHANISMS_MAX];
    struct derived_row derived[MECHANISMS_MAX + TABLES_MAX];
    sqlite3 *db;
    bool has_deferred_keys;
    sqlite3_stmt *filled; /* lists the tables that have rows */
    struct table_copy tables[TABLES_MAX];
    size_t tables_len;
    int ops[OP_KIND_COUNT];
};

static bool is_listed(const char *list, const char *name)
{
    char word[64];
    (void)snprintf(word, sizeof word, " %s ", name);
    return strstr(list, word) != nullptr;
}

/* Prepares the statement, and frees the buffer with its text. */
static sqlite3_stmt *prepare(sqlite3 *db, struct buf *sql)
{
    sqlite3_stmt *statement = nullptr;
    if (sqlite3_prepare_v2(db, sql->data, -1, &statement, nullptr) != SQLITE_OK) {
        check_fail("%s: %s", sql->data, sqlite3_errmsg(db));
        exit(check_done());
    }
    buf_fini(sql);
    return statement;
}

/* Returns whether every look-alike row differs from its original in this column. That includes an
 * alarm's kiosk, because a press of the emergency button rightly joins any alarm of the same kiosk
 * that staff have not yet taken. */
static bool always_differs(const char *table, const char *column)
{
    return is_listed(id_columns, column) ||
           (str_equal(table, "alarm") && str_equal(column, "kiosk"));
}

static void put_column(const char *table, const char *name, const char *type, struct buf *add,
                       struct buf *remove)
{
    const char *differs = nullptr;
    if (always_differs(table, name)) {
        differs = "1";
    } else if (is_listed(station_columns, name)) {
        differs = "l.is_far";
    }
    if (differs != nullptr && str_equal(type, "TEXT")) {
        /* An empty `station` means all stations, so it is altered like any other value. In other
         * columns, '' (none) and 'hub' are kept as they are. */
        buf_printf(add, "iif(%s AND t.%s NOT IN(%s), l.mark || substr(t.%s, 2), t.%s)", differs,
                   name, str_equal(name, "station") ? "" : "'', 'hub'", name, name);
        buf_printf(remove, " OR %s GLOB '[!~#}]*'", name);
    } else if (differs != nullptr && str_equal(type, "INTEGER")) {
        buf_printf(add, "t.%s + l.shift * (%s AND t.%s <> 0)", name, differs, name);
        buf_printf(remove, " OR abs(%s) > 500000", name);
    } else if (str_equal(name, "contact") && str_equal(type, "BLOB")) {
        buf_puts(add, "CAST(l.mark || t.contact AS BLOB)");
    } else {
        buf_printf(add, "t.\"%s\"", name);
    }
}

static void prepare_table(sqlite3 *db, struct table_copy *table)
{
    struct buf sql = {}, add = {}, remove = {};
    buf_printf(&sql, "PRAGMA table_info(%s)", table->name);
    buf_printf(&add, "INSERT OR IGNORE INTO %s SELECT ", table->name);
    buf_printf(&remove, "DELETE FROM %s WHERE 0", table->name);
    sqlite3_stmt *column = prepare(db, &sql);
    for (int i = 0; sqlite3_step(column) == SQLITE_ROW; i++) {
        buf_puts(&add, i > 0 ? ", " : "");
        put_column(table->name, (const char *)sqlite3_column_text(column, 1),
                   (const char *)sqlite3_column_text(column, 2), &add, &remove);
    }
    sqlite3_finalize(column);
    buf_printf(&add, " FROM %s t, " LOOK_ALIKES " l WHERE (l.is_far OR ?1)", table->name);
    /* Only booked sessions are copied, to save time: every test world has a week of sessions. */
    if (is_listed(" session session_place pool ", table->name)) {
        buf_printf(&add, " AND t.%s IN (SELECT session FROM booking)",
                   str_equal(table->name, "session") ? "id" : "session");
    }
    buf_puts(&add, " RETURNING *");
    buf_puts(&remove, " RETURNING *");
    table->add = prepare(db, &add);
    table->remove = prepare(db, &remove);
}

static void list_table(struct bystanders *all, const char *name, struct buf *sql)
{
    assert(all->tables_len < TABLES_MAX);
    buf_printf(sql, "%sSELECT %zu WHERE EXISTS (SELECT 1 FROM %s)",
               sql->len > 0 ? " UNION ALL " : "", all->tables_len, name);
    all->tables[all->tables_len++].name = name;
}

static void list_tables(struct bystanders *all, const struct store *hub)
{
    struct buf sql = {};
    list_table(all, "kiosk", &sql);
    list_table(all, "envelope", &sql);
    for (size_t m = 0; hub->mechanisms[m] != nullptr; m++) {
        const struct derived_row *row = hub->mechanisms[m]->derived;
        for (; row != nullptr && row->table != nullptr; row++) {
            if (!is_listed(content_tables, row->table)) {
                list_table(all, row->table, &sql);
            }
        }
    }
    all->filled = prepare(all->db, &sql);
}

/* Runs the statement, and returns a hash of its rows that does not depend on their order. */
static uint64_t digest_rows(sqlite3_stmt *rows)
{
    static const uint64_t prime = 1099511628211U;
    uint64_t sum = 0;
    while (sqlite3_step(rows) == SQLITE_ROW) {
        uint64_t hash = 1;
        for (int i = 0; i < sqlite3_column_count(rows); i++) {
            int type = sqlite3_column_type(rows, i);
            hash = (hash ^ (uint64_t)type) * prime;
            if (type == SQLITE_INTEGER) {
                hash = (hash ^ (uint64_t)sqlite3_column_int64(rows, i)) * prime;
                continue;
            }
            const unsigned char *bytes = sqlite3_column_blob(rows, i);
            for (int at = sqlite3_column_bytes(rows, i); at-- > 0;) {
                hash = (hash ^ bytes[at]) * prime;
            }
        }
        sum += hash ^ (hash >> 32);
    }
    CHECK_INT(sqlite3_reset(rows), SQLITE_OK);
    return sum;
}

void bystanders_add(struct bystanders *all, bool has_near)
{
    if (!all->has_deferred_keys) {
        /* Foreign keys are deferred until the transaction ends, because the look-alikes' ops are
         * not in the log. */
        CHECK_INT(
            sqlite3_exec(all->db, "PRAGMA defer_foreign_keys = ON", nullptr, nullptr, nullptr),
            SQLITE_OK);
        all->has_deferred_keys = true;
    }
    while (sqlite3_step(all->filled) == SQLITE_ROW) {
        struct table_copy *table = &all->tables[sqlite3_column_int(all->filled, 0)];
        if (table->add == nullptr) {
            prepare_table(all->db, table);
        }
        sqlite3_bind_int(table->add, 1, has_near && !is_listed(" kiosk member ", table->name));
        table->digest = digest_rows(table->add);
    }
    CHECK_INT(sqlite3_reset(all->filled), SQLITE_OK);
}

static void free_statements(struct bystanders *all)
{
    for (size_t i = 0; i < all->tables_len; i++) {
        sqlite3_finalize(all->tables[i].add);
        sqlite3_finalize(all->tables[i].remove);
    }
    sqlite3_finalize(all->filled);
}

void bystanders_remove(struct bystanders *all, const char *cause)
{
    for (struct table_copy *table = all->tables; table < all->tables + all->tables_len; table++) {
        if (table->digest != 0 && digest_rows(table->remove) != table->digest) {
            check_fail("%s changed a bystander in the table %s (support/bystanders.h)", cause,
                       table->name);
        }
        table->digest = 0;
    }
}

struct bystanders *bystanders_open(struct store *hub)
{
    struct bystanders *all = xalloc(sizeof *all);
    all->db = db_handle(hub->db);
    list_tables(all, hub);
    return all;
}

void bystanders_close(struct bystanders *all)
{
    free_statements(all);
    free(all);
}

/* ---- effects ---- */

bool bystanders_suit(enum op_kind kind)
{
    return !is_listed(shared_ops, op_kind_word(kind));
}

static bool names_its_record(const struct application *a)
{
    bool is_named = false;
    for (size_t i = 0; i < sizeof naming_fields / sizeof naming_fields[0]; i++) {
        is_named = is_named || row_text(a->body.json, naming_fields[i])[0] != '\0';
    }
    return is_named && !op_makes_ticket(a->kind);
}

static void add_bystanders(struct application *a)
{
    struct bystanders *all = (struct bystanders *)a->store->mechanisms;
    if (!bystanders_suit(a->kind) || all->ops[a->kind]++ >= OPS_OF_A_KIND) {
        return;
    }
    bystanders_add(all, names_its_record(a));
}

static void remove_bystanders(struct application *a)
{
    char cause[300];
    (void)snprintf(cause, sizeof cause, "the op %s %.200s", a->op->kind, a->op->body);
    bystanders_remove((struct bystanders *)a->store->mechanisms, cause);
}

static void put_filled_tables(struct bystanders *all, struct buf *out)
{
    buf_putc(out, ' ');
    while (sqlite3_step(all->filled) == SQLITE_ROW) {
        buf_printf(out, "%s ", all->tables[sqlite3_column_int(all->filled, 0)].name);
    }
    CHECK_INT(sqlite3_reset(all->filled), SQLITE_OK);
}

/* Copies the list of features, and adds the hooks that add and remove look-alikes. Empty tables are
 * left out of the copy: most tables are empty, and the rebuild would spend half its time on copying
 * and comparing them. */
static void copy_mechanisms(struct bystanders *all, const struct mechanism *const *own,
                            const char *filled)
{
    static const struct mechanism hooks = {.redirect = add_bystanders, .attend = remove_bystanders};
    size_t n = 0, rows = 0;
    for (; own[n] != nullptr; n++, rows++) {
        assert(n + 2 < MECHANISMS_MAX);
        all->mechanisms[n] = &all->copies[n];
        all->copies[n] = *own[n];
        all->copies[n].derived = &all->derived[rows];
        for (const struct derived_row *row = own[n]->derived;
             row != nullptr && row->table != nullptr; row++) {
            if (is_listed(filled, row->table) || is_listed(content_tables, row->table)) {
                all->derived[rows++] = *row;
            }
        }
    }
    all->mechanisms[n] = &hooks;
}

enum status bystanders_rebuild(struct store *hub, bool *same, char *difference, size_t size)
{
    if (postgres_is_engine_of(hub->db)) {
        return store_rebuild(hub, same, difference, size);
    }
    struct bystanders all = {.db = db_handle(hub->db)};
    const struct mechanism *const *own = hub->mechanisms;
    struct buf before = {}, after = {};
    list_tables(&all, hub);
    put_filled_tables(&all, &before);
    copy_mechanisms(&all, own, before.data);
    hub->mechanisms = all.mechanisms;
    enum status status = store_rebuild(hub, same, difference, size);
    hub->mechanisms = own;
    /* The cached catalogue was made with the longer list of features, so it is dropped. */
    catalogue_forget(hub);
    put_filled_tables(&all, &after);
    if (status == OK && *same && !str_equal(before.data, after.data)) {
        *same = false;
        (void)snprintf(difference, size, "one of these tables was empty:%s", after.data);
    }
    buf_fini(&before);
    buf_fini(&after);
    free_statements(&all);
    return status;
}

/* ---- pages ---- */

constexpr int PAGES_MAX = 60;
constexpr int LINKS_OF_A_PAGE = 4;
constexpr int DEPTH_MAX = 3;

struct crawl {
    struct ledger_asker asker;
    struct arena arena;
    struct crawled_page {
        const char *path, *text;
        int depth;
    } pages[PAGES_MAX];
    size_t len;
};

static void add_link(struct crawl *crawl, const char *path, int depth)
{
    for (size_t i = 0; i < crawl->len; i++) {
        if (str_equal(crawl->pages[i].path, path)) {
            return;
        }
    }
    /* The pages under "posts" (staff positions) are skipped, because they rightly look for people
     * of the same name at other stations. */
    if (crawl->len < PAGES_MAX && !str_equal(path, "posts") && strncmp(path, "out/", 4) != 0) {
        crawl->pages[crawl->len++] = (struct crawled_page){.path = path, .depth = depth};
    }
}

static const char *or_empty(const char *text)
{
    return text != nullptr ? text : "";
}

/* Returns the text of a staff page. On the first reading, it also queues the pages that the page's
 * rows and tabs link to. */
static const char *read_page(struct crawl *crawl, const struct crawled_page *at)
{
    SCOPED_BUF words = {};
    struct ledger_place place = {.station = "demo"};
    str_copy(place.path, sizeof place.path, at->path);
    struct outline page = ledger_make(&crawl->asker, &place, &crawl->arena).outline;
    int links = 0;
    if (at->text == nullptr && at->depth != DEPTH_MAX) {
        links = at->depth == 0 ? PAGES_MAX : LINKS_OF_A_PAGE;
    }
    for (size_t i = 0; i < page.n; i++) {
        const struct outline_part *part = &page.parts[i];
        buf_printf(&words, "%s %s %s; ", or_empty(part->label), or_empty(part->line),
                   or_empty(part->tag));
        if (part->go != nullptr && (part->kind == OUTLINE_ROW || part->kind == OUTLINE_TAB) &&
            links-- > 0) {
            add_link(crawl, arena_strdup(&crawl->arena, part->go), at->depth + 1);
        }
    }
    return arena_strdup(&crawl->arena, or_empty(words.data));
}

void bystanders_check_pages(struct store *hub, const struct hub_keys *keys)
{
    static const struct member manager = {
        .id = "head", .station = "demo", .role = MEMBER_HEAD, .is_active = true};
    if (postgres_is_engine_of(hub->db)) {
        return;
    }
    struct bystanders all = {.db = db_handle(hub->db)};
    struct crawl crawl = {.asker = {hub, keys, &manager, hub->env->wall(hub->env->ctx), LANG_EN}};
    db_script(hub->db, "BEGIN");
    add_link(&crawl, "", 0);
    for (size_t i = 0; i < crawl.len; i++) {
        crawl.pages[i].text = read_page(&crawl, &crawl.pages[i]);
    }
    list_tables(&all, hub);
    bystanders_add(&all, false);
    for (const struct crawled_page *page = crawl.pages; page < crawl.pages + crawl.len; page++) {
        const char *text = read_page(&crawl, page);
        if (!str_equal(text, page->text)) {
            check_fail(
                "bystanders (support/bystanders.h) change the page \"%s\"\n  from %s\n  to   %s",
                page->path, page->text, text);
        }
    }
    free_statements(&all);
    db_script(hub->db, "ROLLBACK");
    arena_fini(&crawl.arena);
}
