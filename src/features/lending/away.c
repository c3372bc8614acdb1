#include "features/lending/away.h"

#include "base/str.h"
#include "core/domain/rules_version.h"
#include "core/store/internal.h"
#include "features/lending/loan_item.h"
#include "lib/db/columns.h"

/* SQL joins: t is the latest row of thing_act (a loan, return or report) about the item c.thing,
 * and h is the item's first loan. */
#define LAST_AND_FIRST                                                                             \
    " CROSS JOIN thing_act t ON t.thing = c.thing AND t.op = (SELECT l.op FROM thing_act l"        \
    " WHERE l.thing = c.thing AND l.thing <> '' ORDER BY l.at DESC, l.op DESC LIMIT 1)"            \
    " CROSS JOIN thing_act h ON h.thing = c.thing AND h.op = (SELECT l.op FROM thing_act l"        \
    " WHERE l.thing = c.thing AND l.thing <> '' AND l.act = 'lent' ORDER BY l.at, l.op LIMIT 1)"   \
    " WHERE t.act IN('back','broken')"

#define AWAY_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(AWAY_COLUMN_GROUP, "t.grp")                                                              \
    NEXT(AWAY_COLUMN_CODE, "t.thing")                                                              \
    NEXT(AWAY_COLUMN_HOME, "h.station")                                                            \
    NEXT(AWAY_COLUMN_LIES_AT, "t.station")                                                         \
    NEXT(AWAY_COLUMN_N, "1")
enum { COLUMNS_NUMBERED(AWAY_COLUMNS) };
#define SELECT_AWAY "SELECT " COLUMNS_SQL(AWAY_COLUMNS)

static struct away_item read_item(struct query *query, struct arena *arena)
{
    return (struct away_item){.group = arena_strdup(arena, query_text(query, AWAY_COLUMN_GROUP)),
                              .code = arena_strdup(arena, query_text(query, AWAY_COLUMN_CODE)),
                              .home = arena_strdup(arena, query_text(query, AWAY_COLUMN_HOME)),
                              .lies_at =
                                  arena_strdup(arena, query_text(query, AWAY_COLUMN_LIES_AT)),
                              .n = query_int(query, AWAY_COLUMN_N)};
}

struct away_item away_find(struct store *store, const char *code, struct arena *arena)
{
    struct query *query = db_query(
        store->db, SELECT_AWAY " FROM (SELECT CAST(?1 AS TEXT) AS thing) AS c" LAST_AND_FIRST, "s",
        code);
    struct away_item item =
        query_next(query) ? read_item(query, arena) : (struct away_item){"", code, "", "", .n = 0};
    query_end(query);
    return item;
}

/* Returns the station that should fetch an unlabelled item from where it lies, or NULL. Any station
 * that lends that kind of item may, and `station` is preferred. */
static const char *find_lender(const struct catalogue *catalogue, const struct away_item *item,
                               const char *station)
{
    const char *lender = nullptr;
    if (catalogue_find_article(catalogue, item->lies_at, item->group) != nullptr) {
        return nullptr;
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_LENDABLE); i++) {
        const struct lendable *one = &catalogue_lendables(catalogue)[i];
        if ((one->lent == LENT_COUNTED) == (item->code[0] == '\0') &&
            str_equal(one->article.group, item->group) &&
            (lender == nullptr || str_equal(one->article.station, station))) {
            lender = one->article.station;
        }
    }
    return lender;
}

const struct away_item *away_list(struct store *store, const char *station, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct away_item *first = nullptr, **end = &first;
    if (catalogue == nullptr || catalogue->stations_len < 2) {
        return nullptr;
    }
    /* The recursion jumps from one item's code to the next in the index, so it does not read the
     * items' whole histories. */
    struct query *query = db_query(
        store->db,
        "WITH RECURSIVE c(thing) AS (SELECT min(f.thing) FROM thing_act f WHERE f.thing <> ''"
        " AND f.thing > '' UNION ALL SELECT (SELECT min(f.thing) FROM thing_act f"
        " WHERE f.thing <> '' AND f.thing > c.thing) FROM c WHERE c.thing IS NOT NULL) " SELECT_AWAY
        " FROM c" LAST_AND_FIRST " AND h.station <> t.station"
        " UNION ALL SELECT grp, '', '', station, n FROM stock WHERE n > 0 ORDER BY 1, 2, 4",
        "");
    while (query_next(query)) {
        struct away_item item = read_item(query, arena);
        if (item.code[0] == '\0') {
            item.home = find_lender(catalogue, &item, station);
        }
        if (item.home != nullptr &&
            (catalogue_is_for(station, item.home) || str_equal(station, item.lies_at))) {
            *end = arena_alloc(arena, sizeof item);
            **end = item;
            end = &(*end)->next;
        }
    }
    query_end(query);
    return first;
}

/* Returns whether a later stock count at the item's own station has superseded the report that it
 * is lost or broken. A count never supersedes the report of a broken item with a label code. */
static bool is_settled(struct store *store, const struct away_item *item, int64_t op)
{
    return (item->is_lost || item->code[0] == '\0') &&
           db_int(store->db, 0,
                  "SELECT 1 FROM stock WHERE station = ?1 AND grp = ?2"
                  " AND (counted_at, counted_op) > (?3, ?4)",
                  "ssii", item->home, item->group, item->reported_at, op) != 0;
}

const struct away_item *away_list_reports(struct store *store, const char *station, instant since,
                                          struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct away_item *first = nullptr;
    if (catalogue == nullptr || catalogue->stations_len < 2) {
        return nullptr;
    }
    struct query *query = db_query(
        store->db,
        "SELECT t.grp, t.thing, coalesce((SELECT h.station FROM thing_act h WHERE h.thing = t.thing"
        " AND h.thing <> '' AND h.act = 'lent' ORDER BY h.at, h.op LIMIT 1), ''), t.station, 1,"
        " t.at, t.act, t.op FROM thing_act t"
        " WHERE t.station IN (SELECT id FROM content WHERE kind = 'station')"
        " AND t.grp IN (SELECT grp FROM stock) AND t.at > ?1"
        " AND ((" AWAITS_COUNT ") OR (" IS_STILL_BROKEN ")) ORDER BY t.at DESC, t.op DESC",
        "i", since);
    while (query_next(query)) {
        struct away_item item = read_item(query, arena);
        item.reported_at = query_int(query, 5);
        item.is_lost = thing_act_parse(query_text(query, 6)) == THING_LOST;
        item.home = find_lender(catalogue, &item, item.home[0] != '\0' ? item.home : station);
        if (item.home != nullptr &&
            (catalogue_is_for(station, item.home) ||
             (!item.is_lost && str_equal(station, item.lies_at))) &&
            !is_settled(store, &item, query_int(query, 7))) {
            item.next = first;
            first = arena_alloc(arena, sizeof item);
            *first = item;
        }
    }
    query_end(query);
    return first;
}

/* Finds the other station in whose stock the item of this op is still counted. If the item is lent
 * or found broken without having been scanned on arrival, a stock count or transfer at its new
 * station is taken to have included it. */
static bool find_holder(struct application *a, int64_t op, char out[KIOSK_ID_SIZE])
{
    struct query *query = db_query(
        a->store->db,
        "SELECT h.station FROM thing_act t JOIN op o ON o.n = t.op CROSS JOIN thing_act h"
        " ON h.thing = t.thing AND h.op = (SELECT l.op FROM thing_act l WHERE l.thing = t.thing"
        "  AND l.thing <> '' AND (l.at, l.op) < (t.at, t.op) AND (l.delta > 0 OR l.act <> 'back')"
        "  ORDER BY l.at DESC, l.op DESC LIMIT 1)"
        " WHERE t.op = ?1 AND " OP_SETTLES " AND h.act = 'back' AND h.station <> t.station"
        " AND (t.act = 'back' OR NOT EXISTS (SELECT 1 FROM thing_act c WHERE c.station = t.station"
        "  AND c.grp = t.grp AND (c.at, c.op) > (h.at, h.op) AND (c.at, c.op) < (t.at, t.op)"
        "  AND (c.act = 'counted' OR (c.act = 'moved' AND c.delta > 0))))",
        "i", op);
    bool is_found = query_next(query) && str_copy(out, KIOSK_ID_SIZE, query_text(query, 0));
    query_end(query);
    return is_found;
}

void away_settle_stock(struct application *a, int64_t op, int32_t delta)
{
    char holder[KIOSK_ID_SIZE];
    bool is_carried = find_holder(a, op, holder);
    stock_change_again(a, op, delta + is_carried);
    if (is_carried) {
        stock_add_departure(a, op, holder);
    }
}

void away_settle_later(struct application *a, const char *station, const char *group)
{
    if (!is_hub(a->store) || a->verdict.rules < RULES_LATE_STOCK) {
        return;
    }
    int64_t op = 0;
    while ((op = db_int(a->store->db, 0,
                        "SELECT t.op FROM thing_act t CROSS JOIN thing_act d ON d.op = t.op"
                        " WHERE t.station = ?1 AND t.grp = ?2 AND t.at > ?3 AND t.op > ?4"
                        " AND t.thing <> '' AND t.act <> 'back' AND d.act = 'moved'"
                        " ORDER BY t.op LIMIT 1",
                        "ssii", station, group, a->judged_at, op)) != 0) {
        /* Each of these ops removed its item from the stock, hence the -1. */
        away_settle_stock(a, op, -1);
    }
}
