#include "features/lending/loan_list.h"

#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/lending/shelf_rows.h"
#include "lib/db/columns.h"

#define LOAN_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(LOAN_COLUMN_OP, "l.op")                                                                  \
    NEXT(LOAN_COLUMN_TICKET, "l.ticket")                                                           \
    NEXT(LOAN_COLUMN_STATION, "l.station")                                                         \
    NEXT(LOAN_COLUMN_GROUP, "l.grp")                                                               \
    NEXT(LOAN_COLUMN_CODE, "l.thing")                                                              \
    NEXT(LOAN_COLUMN_LENT_AT, "l.lent_at")                                                         \
    NEXT(LOAN_COLUMN_DUE_AT, "l.due_at")                                                           \
    NEXT(LOAN_COLUMN_RETURNED_AT, "coalesce(l.returned_at, 0)")                                    \
    NEXT(LOAN_COLUMN_IS_LOST, "l.is_lost")                                                         \
    NEXT(LOAN_COLUMN_IS_FORGIVEN, "l.is_forgiven")                                                 \
    NEXT(LOAN_COLUMN_HAS_PHONE,                                                                    \
         "(SELECT count(*) FROM envelope e WHERE e.op = l.op AND e.contact IS NOT NULL)")
enum { COLUMNS_NUMBERED(LOAN_COLUMNS) };

#define SELECT_LOANS "SELECT " COLUMNS_SQL(LOAN_COLUMNS) " FROM loan l"
#define OPEN_AT_STATION                                                                            \
    " WHERE l.station = ?1 AND l.returned_at IS NULL AND l.is_lost = 0 AND (l.thing <> '' OR"      \
    " l.due_at > coalesce((SELECT s.counted_at FROM stock s WHERE s.station = ?1"                  \
    " AND s.grp = l.grp), 0))"
/* The condition on `grp` filters nothing, but lets the database use its index for the time. */
#define ACTS_SINCE                                                                                 \
    " FROM thing_act WHERE station = ?1 AND grp IN (SELECT s.grp FROM stock s) AND at >= ?2"

static bool read_next(struct query *query, struct loan_row *out)
{
    if (!query_next(query)) {
        return false;
    }
    *out = (struct loan_row){.op = query_int(query, LOAN_COLUMN_OP),
                             .lent_at = query_int(query, LOAN_COLUMN_LENT_AT),
                             .due_at = query_int(query, LOAN_COLUMN_DUE_AT),
                             .returned_at = query_int(query, LOAN_COLUMN_RETURNED_AT),
                             .is_lost = query_int(query, LOAN_COLUMN_IS_LOST) != 0,
                             .is_forgiven = query_int(query, LOAN_COLUMN_IS_FORGIVEN) != 0,
                             .has_phone = query_int(query, LOAN_COLUMN_HAS_PHONE) != 0,
                             .n = 1};
    (void)str_copy(out->ticket, sizeof out->ticket, query_text(query, LOAN_COLUMN_TICKET));
    (void)str_copy(out->station, sizeof out->station, query_text(query, LOAN_COLUMN_STATION));
    (void)str_copy(out->group, sizeof out->group, query_text(query, LOAN_COLUMN_GROUP));
    (void)str_copy(out->code, sizeof out->code, query_text(query, LOAN_COLUMN_CODE));
    return true;
}

static bool read_one(struct query *query, struct loan_row *out)
{
    bool is_found = read_next(query, out);
    query_end(query);
    return is_found;
}

bool loan_list_find(struct store *store, const char *ticket, struct loan_row *out)
{
    return read_one(db_query(store->db, SELECT_LOANS " WHERE l.ticket = ?1", "s", ticket), out);
}

bool loan_list_find_code(struct store *store, const char *code, struct loan_row *out)
{
    return read_one(db_query(store->db,
                             SELECT_LOANS " WHERE l.returned_at IS NULL AND l.op = (SELECT t.op"
                                          " FROM thing_act t WHERE t.thing = ?1 AND t.thing <> ''"
                                          " AND t.act = 'lent' ORDER BY t.at DESC, t.op DESC"
                                          " LIMIT 1)",
                             "s", code),
                    out);
}

bool loan_list_find_counted(struct store *store, const char *group, struct loan_row *out)
{
    return read_one(db_query(store->db,
                             SELECT_LOANS
                             " JOIN stock s ON s.station = l.station AND s.grp = l.grp"
                             " WHERE l.grp = ?1 AND l.returned_at IS NULL AND l.is_lost = 0"
                             " AND l.thing = '' AND l.due_at > s.counted_at"
                             " ORDER BY l.lent_at, l.op LIMIT 1",
                             "s", group),
                    out);
}

static struct loan_row *find_counted(struct loan_row *rows, size_t n, const struct loan_row *loan,
                                     instant now)
{
    for (size_t i = 0; loan->code[0] == '\0' && i < n; i++) {
        if (rows[i].code[0] == '\0' && str_equal(rows[i].group, loan->group) &&
            (rows[i].due_at < now) == (loan->due_at < now)) {
            return &rows[i];
        }
    }
    return nullptr;
}

size_t loan_list_open(struct store *store, const char *station, instant now, struct arena *arena,
                      struct loan_row **out)
{
    size_t n = 0, room = (size_t)db_int(store->db, 0, "SELECT count(*) FROM loan l" OPEN_AT_STATION,
                                        "s", station);
    struct loan_row *rows = arena_array(arena, room + 1, sizeof *rows);
    struct query *query =
        db_query(store->db, SELECT_LOANS OPEN_AT_STATION " ORDER BY l.due_at, l.op", "s", station);
    while (n < room && read_next(query, &rows[n])) {
        struct loan_row *same = find_counted(rows, n, &rows[n], now);
        if (same != nullptr) {
            same->n++;
        } else {
            n++;
        }
    }
    query_end(query);
    *out = rows;
    return n;
}

struct loan_day loan_list_today(struct store *store, const char *station, instant now,
                                struct arena *arena)
{
    instant midnight = instant_of_day(day_of_instant(now), 0);
    size_t room =
        (size_t)db_int(store->db, 0, "SELECT count(*)" ACTS_SINCE, "si", station, midnight);
    struct loan_day day = {.returns = arena_array(arena, room + 1, sizeof *day.returns)};
    /* Mending an item or carrying it home also adds to the stock, but ends no loan. */
    struct query *query = db_query(
        store->db,
        "SELECT grp, thing, at, CASE act WHEN 'back' THEN delta ELSE 1 END" ACTS_SINCE
        " AND ((act = 'back' AND delta > 0) OR (act = 'broken' AND spare = 0))"
        " AND (thing = '' OR (SELECT p.act FROM thing_act p WHERE p.thing = thing_act.thing"
        "  AND p.thing <> '' AND (p.at, p.op) < (thing_act.at, thing_act.op)"
        "  ORDER BY p.at DESC, p.op DESC LIMIT 1) IN('lent','lost'))"
        " ORDER BY at DESC, op DESC",
        "si", station, midnight);
    while (day.returns_len < room && query_next(query)) {
        struct loan_event *event = &day.returns[day.returns_len++];
        *event = (struct loan_event){.at = query_int(query, 2), .n = query_int(query, 3)};
        (void)str_copy(event->group, sizeof event->group, query_text(query, 0));
        (void)str_copy(event->code, sizeof event->code, query_text(query, 1));
        day.returned += event->n;
    }
    query_end(query);
    day.lent = db_int(store->db, 0, "SELECT count(*)" ACTS_SINCE " AND act = 'lent'", "si", station,
                      midnight);
    return day;
}

int64_t loan_list_estimate_week(struct store *store, const struct article *article, instant now)
{
    constexpr int PAUSE_DAYS = 3 * SHELF_DAYS;
    struct query *query =
        db_query(store->db,
                 "SELECT -sum(CASE WHEN at > ?3 THEN delta ELSE 0 END), min(at) FROM thing_act"
                 " WHERE station = ?1 AND grp = ?2 AND at > ?4 AND act = 'given' GROUP BY grp",
                 "ssii", article->station, article->group, now - SHELF_DAYS * (instant)DAY_S,
                 now - now % HOUR_S - PAUSE_DAYS * (instant)DAY_S);
    if (!query_next(query)) {
        return 0;
    }
    int64_t given = query_int(query, 0);
    int64_t days = day_of_instant(now) - day_of_instant(query_int(query, 1)) + 1;
    query_end(query);
    return days > 0 && days < SHELF_DAYS ? given * SHELF_DAYS / days : given;
}

instant loan_list_last_count(struct store *store, const char *station)
{
    return db_int(store->db, 0, "SELECT coalesce(max(counted_at), 0) FROM stock WHERE station = ?1",
                  "s", station);
}

struct text loan_list_name_group(struct store *store, const char *station, const char *group,
                                 struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct article *article = catalogue_find_article(catalogue, station, group);
    for (size_t i = 0; article == nullptr && catalogue_article(catalogue, i) != nullptr; i++) {
        if (str_equal(catalogue_article(catalogue, i)->group, group)) {
            article = catalogue_article(catalogue, i);
        }
    }
    if (article != nullptr) {
        return article->name;
    }
    struct query *query = db_query(
        store->db,
        "SELECT item FROM loan WHERE op = (SELECT t.op FROM thing_act t WHERE t.grp = ?1"
        " AND t.station IN (SELECT s.station FROM stock s WHERE s.grp = ?1) AND t.act = 'lent'"
        " ORDER BY t.at DESC, t.op DESC LIMIT 1)",
        "s", group);
    const char *item = arena_strdup(arena, query_next(query) ? query_text(query, 0) : "");
    query_end(query);
    /* The item is still in the content if only its `group` was renamed. Otherwise use the name that
     * it had when it was removed. */
    const struct lendable *lendable = catalogue_find_lendable(catalogue, item);
    return lendable != nullptr ? lendable->article.name
                               : retired_find_name(store, CONTENT_LENDABLE, item, group, arena);
}
