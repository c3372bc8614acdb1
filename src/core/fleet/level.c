#include "core/fleet/level.h"

#include <stdio.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/body.h"
#include "core/store/internal.h"

#define META_LEVEL "content_keys."

static int64_t read_level(struct store *store, const char *kiosk, char name[CONTENT_ID_SIZE])
{
    (void)snprintf(name, CONTENT_ID_SIZE, META_LEVEL "%s", kiosk);
    return store_meta_int(store, name, INT64_MAX);
}

enum status level_keep(struct store *store, const char *kiosk, int64_t level)
{
    char name[CONTENT_ID_SIZE];
    if (read_level(store, kiosk, name) != level) {
        store_meta_int_set(store, name, level);
    }
    return db_status(store->db);
}

bool level_is_outdated(struct store *store, const char *kiosk)
{
    char name[CONTENT_ID_SIZE];
    return read_level(store, kiosk, name) < LEVEL_MINIMUM;
}

/* The tables whose rows are still sent to outdated kiosks. These rows may gain fields, but must
 * never change their meaning. */
static const char *const lasting_tables[] = {
    "alarm",  "reach",   "reach_ways", "response", "member", "kiosk",      "setting",     "erased",
    "remote", "verdict", "card",       "call",     "pool",   "desk_order", "session_off",
};

/* Returns whether the row is part of the content or its revision. An outdated kiosk gets none of
 * these, so that its content stays consistent and its ops name the revision that visitors saw. */
static bool is_of_content(const char *table, const char *key)
{
    return str_equal(table, "content") || str_equal(table, "timeline") ||
           (str_equal(table, "setting") && str_equal(key, "revision"));
}

static bool is_lasting(const json_t *row)
{
    const char *table = row_text(row, "t");
    bool is_listed = row_int(row, "d") != 0;
    for (size_t i = 0; i < sizeof lasting_tables / sizeof lasting_tables[0]; i++) {
        is_listed = is_listed || str_equal(table, lasting_tables[i]);
    }
    return is_listed && !is_of_content(table, row_text(row, "k"));
}

void level_reduce_rows(json_t *rows)
{
    for (size_t i = json_array_size(rows); i-- > 0;) {
        if (!is_lasting(json_array_get(rows, i))) {
            json_array_remove(rows, i);
        }
    }
}
