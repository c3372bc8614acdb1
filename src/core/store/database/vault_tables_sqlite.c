/* Creates the in-memory tables that take the place of a kiosk's encrypted tables. */
#include <stdio.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/vault_private.h"

const struct vault_table *vault_find_table(const struct store *store, const char *feed)
{
    for (const struct mechanism *const *one = store->mechanisms; *one != nullptr; one++) {
        const struct vault_table *table =
            (*one)->vault != nullptr ? (*one)->vault->tables : nullptr;
        for (; table != nullptr && table->feed != nullptr; table++) {
            if (str_equal(table->feed, feed)) {
                return table;
            }
        }
    }
    return nullptr;
}

static void visit_sql_tables(struct store *store, void (*visit)(struct db *db, const char *name))
{
    for (const struct mechanism *const *one = store->mechanisms; *one != nullptr; one++) {
        const struct vault_table *table =
            (*one)->vault != nullptr ? (*one)->vault->tables : nullptr;
        for (; table != nullptr && table->feed != nullptr; table++) {
            for (const char *const *name = table->sql_tables; *name != nullptr; name++) {
                visit(store->db, *name);
            }
        }
    }
}

/* Creates a temporary table with the same name and indexes as a stored one. It hides the stored
 * table, because SQLite looks for a table's name among the temporary ones first, even in CREATE
 * INDEX. */
static void hide_table(struct db *db, const char *name)
{
    SCOPED_BUF script = {};
    struct query *query =
        db_query(db,
                 "SELECT replace(sql, 'CREATE TABLE', 'CREATE TEMP TABLE') FROM main.sqlite_schema"
                 " WHERE tbl_name = ?1 AND type IN('table', 'index') AND sql IS NOT NULL"
                 " AND ?1 NOT IN (SELECT name FROM temp.sqlite_schema) ORDER BY type DESC",
                 "s", name);
    while (query_next(query)) {
        buf_printf(&script, "%s;", query_text(query, 0));
    }
    if (script.len > 0) {
        db_script(db, script.data);
    }
}

void vault_hide_tables(struct store *store)
{
    visit_sql_tables(store, hide_table);
}

static void drop_table(struct db *db, const char *name)
{
    char sql[64];
    (void)snprintf(sql, sizeof sql, "DROP TABLE IF EXISTS temp.%s", name);
    db_script(db, sql);
}

bool vault_unhide_tables(struct store *store)
{
    if (store->role == STORE_HUB ||
        db_int(store->db, 0, "SELECT count(*) FROM temp.sqlite_schema", "") == 0) {
        return false;
    }
    visit_sql_tables(store, drop_table);
    store->vault->is_open = false;
    return true;
}

static void empty_table(struct db *db, const char *name)
{
    char sql[64];
    (void)snprintf(sql, sizeof sql, "DELETE FROM temp.%s", name);
    db_script(db, sql);
}

void vault_empty_tables(struct store *store)
{
    visit_sql_tables(store, empty_table);
}
