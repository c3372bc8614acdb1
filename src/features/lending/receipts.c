#include "features/lending/receipts.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/pages/ledger.h"
#include "core/store/body.h"
#include "core/store/database/retired_read.h"
#include "features/lending/content.h"
#include "features/lending/hand_out.h"
#include "lib/db/db.h"

/* The lines of supply ?1 since ?2. A hand-out that was undone keeps its line, with no items, so
 * that the lines after it stay beside their signatures. */
#define LINES                                                                                      \
    "(SELECT op, at, number, n, is_for_other, station || '/' || grp AS ref FROM hand_out"          \
    " WHERE item = ?1 AND at >= ?2 UNION ALL SELECT made_op, made_at, number, 0, 0, ''"            \
    " FROM correction WHERE kind = 'hand_out' AND made_at >= ?2 AND item = ?1) h"

const struct supply *receipts_find_supply(struct store *store, const char *id, struct arena *arena)
{
    const struct supply *supply = catalogue_find_supply(store_catalogue(store), id);
    return supply != NULL ? supply : catalogue_find_supply(retired_read(store, id, arena), id);
}

size_t receipts_list_supplies(struct store *store, const char *station, instant now,
                              struct arena *arena, const struct supply **out)
{
    enum { RETIRED_MOST = 20, YEAR_S = 366 * DAY_S };
    const struct catalogue *catalogue = store_catalogue(store);
    size_t n = 0, in_force = catalogue_len(catalogue, CONTENT_SUPPLY);
    struct supply *all = arena_array(arena, in_force + RETIRED_MOST, sizeof *all);
    for (size_t i = 0; i < in_force; i++) {
        all[n] = catalogue_supplies(catalogue)[i];
        n += all[n].is_signed && str_equal(all[n].article.station, station);
    }
    struct query *query = db_query(
        store_db(store),
        "SELECT c.id FROM retired_content c WHERE c.kind = 'supply' AND EXISTS (SELECT 1 FROM"
        " hand_out h WHERE h.item = c.id AND h.at > ?2 AND h.station = ?1) ORDER BY c.id LIMIT ?3",
        "sii", station, now - YEAR_S, (int64_t)RETIRED_MOST);
    while (query_next(query)) {
        const struct supply *supply = receipts_find_supply(store, query_text(query, 0), arena);
        if (supply != NULL && supply->is_signed) {
            all[n++] = *supply;
        }
    }
    *out = all;
    return n;
}

/* Of the season that is, else of the one in which something was handed out last. */
static instant season_start(const struct ledger_asker *asker, const struct supply *supply)
{
    day_number day = day_of_instant(asker->now);
    if (!supply_is_in_season(&supply->terms, day) ||
        catalogue_find_supply(store_catalogue(asker->store), supply->article.id) == NULL) {
        day = day_of_instant(
            db_int(store_db(asker->store), asker->now,
                   "SELECT at FROM hand_out WHERE item = ?1 ORDER BY at DESC, op DESC LIMIT 1", "s",
                   supply->article.id));
    }
    return instant_of_day(supply_period(&supply->terms, PERIOD_SEASON, day).first, 0);
}

static void put_sheet(const struct ledger_asker *asker, const char *which, struct arena *arena,
                      struct buf *out)
{
    char id[CONTENT_ID_SIZE];
    int len = (int)strcspn(which, "/");
    snprintf(id, sizeof id, "%.*s", len, which);
    const struct supply *supply = receipts_find_supply(asker->store, id, arena);
    if (supply == NULL || !catalogue_is_for(asker->member->station, supply->article.station)) {
        buf_printf(out, "{\"refused\":\"%s\"}", reason_word(REASON_NO_RIGHT));
        return;
    }
    struct db *db = store_db(asker->store);
    instant since = season_start(asker, supply);
    int64_t n = db_int(db, 0, "SELECT count(*) FROM " LINES, "si", id, since);
    int64_t sheets = n / RECEIPTS_A_SHEET + 1, sheet = 0;
    if (which[len] != '/' || !str_to_int(which + len + 1, 1, sheets, &sheet)) {
        sheet = sheets;
    }
    struct query *query = db_query(
        db,
        "SELECT at, number, n, is_for_other, EXISTS (SELECT 1 FROM staff_item i"
        "  WHERE i.kind = ?5 AND i.ref = h.ref"
        "  AND i.detail = CAST(h.op AS TEXT)) FROM " LINES " ORDER BY op LIMIT ?3 OFFSET ?4",
        "siiis", id, since, (int64_t)RECEIPTS_A_SHEET, (sheet - 1) * RECEIPTS_A_SHEET,
        HAND_OUT_OVER_QUOTA);
    buf_puts(out, "{\"lines\":[");
    for (int i = 0; query_next(query); i++) {
        buf_printf(out, "%s{\"at\":%lld", i > 0 ? "," : "", (long long)query_int(query, 0));
        put_int(out, "number", query_int(query, 1));
        put_int(out, "n", query_int(query, 2));
        put_int(out, "is_for_other", query_int(query, 3));
        put_int(out, "is_twice", query_int(query, 4));
        buf_putc(out, '}');
    }
    query_end(query);
    buf_putc(out, ']');
    put_text(out, "supply", id);
    put_int(out, "is_partial", asker->keys == NULL);
    put_int(out, "sheet", sheet);
    put_int(out, "sheets", sheets);
    buf_putc(out, '}');
}

void receipts_put(const struct ledger_asker *asker, const char *which, struct buf *out)
{
    struct arena arena = {0};
    put_sheet(asker, which, &arena, out);
    arena_fini(&arena);
}

void receipts_take(const json_t *answer, struct receipts *out)
{
    const json_t *lines = json_object_get(answer, "lines");
    *out =
        (struct receipts){.sheet = row_int(answer, "sheet"), .sheets = row_int(answer, "sheets")};
    out->is_partial = row_int(answer, "is_partial") != 0;
    (void)str_copy(out->supply, sizeof out->supply, row_text(answer, "supply"));
    for (size_t i = 0; i < json_array_size(lines) && i < RECEIPTS_A_SHEET; i++) {
        const json_t *line = json_array_get(lines, i);
        out->lines[out->lines_n++] =
            (struct receipt){.at = row_int(line, "at"),
                             .number = row_int(line, "number"),
                             .n = row_int(line, "n"),
                             .is_twice = row_int(line, "is_twice") != 0,
                             .is_for_other = row_int(line, "is_for_other") != 0};
    }
}
