#include "features/lending/shelf.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/pages/ledger.h"
#include "core/pages/list_page.h"
#include "core/store/body.h"
#include "features/lending/away.h"
#include "features/lending/content.h"
#include "features/lending/hand_out.h"
#include "features/lending/loan_item.h"
#include "features/lending/loan_list.h"
#include "lib/db/db.h"
#include "lib/db/rehearsal.h"
#include "lib/postgres/postgres.h"

enum { REACH_S = SHELF_DAYS * DAY_S };

/* SHELF_KINDS: none of them. */
static enum shelf_kind parse_kind(const char *word)
{
    int kind = 0;
    while (kind < SHELF_KINDS && !str_equal(shelf_kind_word((enum shelf_kind)kind), word)) {
        kind++;
    }
    return (enum shelf_kind)kind;
}

/* ---- gathering ---- */

/* Every row, in the order in which staff see them. */
struct gathered {
    struct shelf_sums sums;
    struct shelf_row *rows;
    size_t n, room;
    struct arena arena;
};

/* One article being looked at. */
struct look {
    const struct ledger_asker *asker;
    const struct catalogue *catalogue;
    const struct article *article;
    instant counted_at;
    int64_t counted_op;
    struct gathered *shelf;
};

/* Who works for all stations is told which one. */
static void name_row(const struct look *look, enum lang lang, char out[SHELF_NAME_SIZE])
{
    const struct station *station = catalogue_find_station(look->catalogue, look->article->station);
    struct buf name = {0};
    buf_puts(&name, text_in(look->article->name, lang));
    if (look->asker->member->station[0] == '\0' && station != NULL) {
        buf_printf(&name, " (%s)", text_in(station->name, lang));
    }
    (void)str_copy(out, SHELF_NAME_SIZE, name.data);
    buf_fini(&name);
}

static bool is_before(const struct shelf_row *a, const struct shelf_row *b)
{
    return a->kind != b->kind ? a->kind < b->kind : a->at < b->at;
}

static void add_row(const struct look *look, struct shelf_row row, const char *thing)
{
    struct gathered *shelf = look->shelf;
    if (db_is_rehearsing(store_db(look->asker->store))) {
        return;
    }
    shelf->sums.out += shelf_kind_is_loan(row.kind) ? row.n : 0;
    shelf->sums.away += row.kind > SHELF_OUT ? row.n : 0;
    shelf->sums.late += row.kind == SHELF_LATE ? row.n : 0;
    shelf->sums.soon += row.kind == SHELF_SOON ? row.n : 0;
    shelf->sums.short_of += row.kind == SHELF_SHORT;
    shelf->sums.wrong += row.kind < SHELF_SHORT;
    if (shelf->n == shelf->room) {
        shelf->room = 2 * shelf->room + 16;
        struct shelf_row *rows = arena_array(&shelf->arena, shelf->room, sizeof row);
        shelf->rows = shelf->n > 0 ? memcpy(rows, shelf->rows, shelf->n * sizeof row) : rows;
    }
    size_t at = shelf->n++;
    for (; at > 0 && is_before(&row, &shelf->rows[at - 1]); at--) {
        shelf->rows[at] = shelf->rows[at - 1];
    }
    name_row(look, LANG_ZH, row.zh);
    name_row(look, LANG_EN, row.en);
    (void)str_copy(row.thing, sizeof row.thing, thing);
    (void)str_copy(row.group, sizeof row.group, look->article->group);
    shelf->rows[at] = row;
}

/* What has no code stands in one row for each kind. */
static void add_loans(const struct look *look, const struct lendable *lendable)
{
    instant now = look->asker->now;
    struct query *query = db_query(
        store_db(look->asker->store),
        "SELECT CASE WHEN due_at < ?3 THEN 'late' WHEN due_at < ?4 THEN 'soon' ELSE 'out' END,"
        " thing, count(*), min(due_at), min(ticket), min(is_forgiven) FROM loan WHERE station = ?1"
        " AND grp = ?2 AND returned_at IS NULL AND is_lost = 0 AND (thing <> '' OR due_at > ?5)"
        " GROUP BY 1, 2 ORDER BY 1, 2",
        "ssiii", look->article->station, look->article->group, now, now + REACH_S,
        look->counted_at);
    while (query_next(query)) {
        struct shelf_row row = {.kind = parse_kind(query_text(query, 0)),
                                .n = query_int(query, 2),
                                .at = query_int(query, 3)};
        if (row.kind == SHELF_LATE && lendable->lent == LENT_SCANNED &&
            lendable->term.pause_days > 0 && query_int(query, 5) == 0) {
            (void)str_copy(row.ticket, sizeof row.ticket, query_text(query, 4));
        }
        if (row.kind == SHELF_LATE && query_text(query, 1)[0] != '\0') {
            (void)str_copy(row.overdue, sizeof row.overdue, query_text(query, 4));
        }
        add_row(look, row, query_text(query, 1));
    }
    query_end(query);
}

/* Each kind has its own SELECT, because SQLite would build a table for IN, for every article. */
#define HAND_OUTS_OF_KIND                                                                          \
    "SELECT i.kind, CAST(h.number AS TEXT), h.at FROM staff_item i JOIN hand_out h"                \
    " ON h.op = CAST(i.detail AS INTEGER) WHERE i.ref = ?1 || '/' || ?2"                           \
    " AND i.at > ?3 AND h.op > ?5 AND i.kind ="

static void add_wrongs(const struct look *look)
{
    struct query *query = db_query(
        store_db(look->asker->store),
        "SELECT act, thing, at FROM thing_act t WHERE station = ?1 AND grp = ?2 AND at > ?3"
        "  AND ((" IS_STILL_BROKEN ") OR ((at, op) > (?4, ?5) AND " AWAITS_COUNT "))"
        " UNION ALL " HAND_OUTS_OF_KIND " ?6 UNION ALL " HAND_OUTS_OF_KIND " ?7"
        " UNION ALL SELECT i.kind, i.ref, i.at FROM staff_item i JOIN loan l ON l.ticket = i.detail"
        "  WHERE i.kind = 'lent_twice' AND i.at > ?3 AND i.at > ?4 AND l.station = ?1"
        "  AND l.grp = ?2",
        "ssiiiss", look->article->station, look->article->group, look->asker->now - REACH_S,
        look->counted_at, look->counted_op, HAND_OUT_OVER_STOCK, HAND_OUT_OVER_QUOTA);
    while (query_next(query)) {
        struct shelf_row row = {
            .kind = parse_kind(query_text(query, 0)), .n = 1, .at = query_int(query, 2)};
        add_row(look, row, query_text(query, 1));
    }
    query_end(query);
}

/* How many more were lent than returned in the last week. */
static int64_t count_outflow(const struct look *look)
{
    return db_int(store_db(look->asker->store), 0,
                  "SELECT -sum(delta) FROM thing_act WHERE station = ?1 AND grp = ?2"
                  " AND at > ?3 AND act IN('lent','back')",
                  "ssi", look->article->station, look->article->group, look->asker->now - REACH_S);
}

/* least: so many are taken at once. weekly: so many go in a week. */
static void add_stock(const struct look *look, int32_t least, int64_t weekly)
{
    const struct article *article = look->article;
    struct store *store = look->asker->store;
    int32_t left = stock_left(store, article->station, article->group, article->count);
    if (left < least || left <= weekly) {
        add_row(look, (struct shelf_row){.kind = left < 0 ? SHELF_COUNT : SHELF_SHORT, .n = left},
                "");
    }
}

static void find_count(struct look *look)
{
    const struct article *article = look->article;
    struct query *query =
        db_query(store_db(look->asker->store),
                 "SELECT counted_at, counted_op FROM stock WHERE station = ?1 AND grp = ?2", "ss",
                 article->station, article->group);
    if (query_next(query)) {
        look->counted_at = query_int(query, 0);
        look->counted_op = query_int(query, 1);
        query_end(query);
    }
}

static void add_article(const struct ledger_asker *asker, const struct catalogue *catalogue,
                        size_t i, struct gathered *shelf)
{
    const struct article *article = catalogue_article(catalogue, i);
    if (!catalogue_is_for(asker->member->station, article->station)) {
        return;
    }
    struct look *look =
        &(struct look){.asker = asker, .catalogue = catalogue, .article = article, .shelf = shelf};
    const struct supply *supply = catalogue_supply_of(look->catalogue, article);
    find_count(look);
    add_wrongs(look);
    if (supply == NULL) {
        const struct lendable *lendable = catalogue_find_lendable(look->catalogue, article->id);
        /* Items with a code come back, so they are short only when none is here. */
        add_stock(look, 1, lendable->lent == LENT_SCANNED ? 0 : count_outflow(look));
        add_loans(look, lendable);
    } else if (supply_is_in_season(&supply->terms, day_of_instant(look->asker->now))) {
        add_stock(look, supply->terms.each,
                  loan_list_estimate_week(asker->store, article, asker->now));
    }
}

/* The open loans of groups that the content no longer has. */
static void add_dropped(const struct ledger_asker *asker, const struct catalogue *catalogue,
                        struct gathered *shelf)
{
    struct query *query =
        db_query(store_db(asker->store),
                 "SELECT station, grp FROM loan WHERE returned_at IS NULL"
                 " AND is_lost = 0 AND (?1 = '' OR station = ?1) GROUP BY station, grp"
                 " ORDER BY station, grp",
                 "s", asker->member->station);
    while (query_next(query)) {
        const char *station = query_text(query, 0), *group = query_text(query, 1);
        struct lendable was = {.article = {.station = station, .group = group}};
        if (catalogue_find_group(catalogue, station, group) == NULL) {
            was.article.name = loan_list_name_group(asker->store, station, group, &shelf->arena);
            struct look look = {
                .asker = asker, .catalogue = catalogue, .article = &was.article, .shelf = shelf};
            find_count(&look);
            add_loans(&look, &was);
        }
    }
    query_end(query);
}

static void add_away(const struct ledger_asker *asker, const struct away_item *items,
                     struct gathered *shelf)
{
    const struct catalogue *catalogue = store_catalogue(asker->store);
    const char *own = asker->member->station;
    for (const struct away_item *item = items; item != NULL; item = item->next) {
        bool is_here = item->reported_at == 0 && str_equal(item->lies_at, own);
        const char *id = is_here ? item->home : item->lies_at;
        const struct station *other = catalogue_find_station(catalogue, id);
        struct shelf_row row = {
            .kind = is_here ? SHELF_FOREIGN : SHELF_AWAY, .n = item->n, .at = item->reported_at};
        if (item->reported_at != 0) {
            row.kind = item->is_lost ? SHELF_LOST : SHELF_BROKEN;
        }
        struct article article = {
            .station = item->home,
            .group = item->group,
            .name = loan_list_name_group(asker->store, item->home, item->group, &shelf->arena)};
        (void)str_copy(row.other_zh, sizeof row.other_zh, other != NULL ? other->name.zh : id);
        (void)str_copy(row.other_en, sizeof row.other_en,
                       other != NULL ? text_in(other->name, LANG_EN) : id);
        add_row(
            &(struct look){
                .asker = asker, .catalogue = catalogue, .article = &article, .shelf = shelf},
            row, item->code);
    }
}

/* Returns the first second of this minute since which no loan has become due, and nothing has left
 * the reach. The shelf was then as it is now, so pages can share the server's answers about it. */
static instant find_steady_since(struct store *store, instant now)
{
    instant since = now - now % MINUTE_S;
    struct query *query = db_query(
        store_db(store),
        "SELECT at FROM (SELECT due_at + 1 - CASE WHEN due_at >= ?2 THEN ?3 ELSE 0 END AS at"
        "  FROM loan WHERE returned_at IS NULL AND is_lost = 0"
        " UNION ALL SELECT at + ?3 FROM thing_act WHERE at > ?1 - ?3 AND at < ?2 - ?3"
        "  AND station IN(SELECT id FROM content WHERE kind = 'station')"
        "  AND grp IN(SELECT grp FROM stock)"
        " UNION ALL SELECT at + ?3 FROM staff_item WHERE kind IN(?4, ?5, 'lent_twice'))"
        " AS changes WHERE at > ?1 AND at < ?2",
        "iiiss", since, since + MINUTE_S, (int64_t)REACH_S, HAND_OUT_OVER_STOCK,
        HAND_OUT_OVER_QUOTA);
    while (query_next(query)) {
        instant at = query_int(query, 0);
        since = at > since && at <= now ? at : since;
    }
    return since;
}

static void gather(const struct ledger_asker *asker, struct gathered *shelf)
{
    struct ledger_asker steady = *asker;
    if (postgres_is_engine_of(store_db(asker->store))) {
        steady.now = find_steady_since(asker->store, asker->now);
        asker = &steady;
    }
    const struct catalogue *catalogue = store_catalogue(asker->store);
    size_t n =
        catalogue_len(catalogue, CONTENT_LENDABLE) + catalogue_len(catalogue, CONTENT_SUPPLY);
    for (struct rehearsal r = db_rehearse(store_db(asker->store), n); rehearsal_next(&r);) {
        add_article(asker, catalogue, r.i, shelf);
    }
    for (size_t i = 0; i < n; i++) {
        add_article(asker, catalogue, i, shelf);
    }
    add_dropped(asker, catalogue, shelf);
    add_away(asker,
             away_list_reports(asker->store, asker->member->station, asker->now - REACH_S,
                               &shelf->arena),
             shelf);
}

/* ---- as answers ---- */

static void put_sums(const struct shelf_sums *sums, struct buf *out)
{
    buf_printf(out, ",\"shelf\":{\"out\":%lld", (long long)sums->out);
    put_int(out, "late", sums->late);
    put_int(out, "soon", sums->soon);
    put_int(out, "short", sums->short_of);
    put_int(out, "wrong", sums->wrong);
    if (sums->away > 0) {
        put_int(out, "away", sums->away);
    }
    buf_putc(out, '}');
}

void shelf_put_sums(const struct ledger_asker *asker, struct buf *out)
{
    struct gathered shelf = {.n = 0};
    gather(asker, &shelf);
    add_away(asker, away_list(asker->store, asker->member->station, &shelf.arena), &shelf);
    if (shelf.n > 0 || asker->member->station[0] == '\0' ||
        catalogue_has_stock(store_catalogue(asker->store), asker->member->station)) {
        put_sums(&shelf.sums, out);
    }
    arena_fini(&shelf.arena);
}

int64_t shelf_count_work(const struct ledger_asker *asker, const json_t *overview)
{
    struct gathered shelf = {.sums = shelf_take_sums(overview)};
    if (json_object_get(overview, "shelf") == NULL) {
        gather(asker, &shelf);
    }
    arena_fini(&shelf.arena);
    return shelf.sums.late + shelf.sums.short_of + shelf.sums.wrong;
}

void shelf_put(const struct ledger_asker *asker, const json_t *question, struct buf *out)
{
    struct gathered shelf = {.n = 0};
    gather(asker, &shelf);
    add_away(asker, away_list(asker->store, asker->member->station, &shelf.arena), &shelf);
    struct list_range range = list_page_select(question, shelf.n, SHELF_ROWS_MAX);
    buf_puts(out, "{\"rows\":[");
    for (size_t i = range.from; i < range.until; i++) {
        const struct shelf_row *row = &shelf.rows[i];
        buf_printf(out, "%s{\"kind\":\"%s\"", i > range.from ? "," : "",
                   shelf_kind_word(row->kind));
        put_text(out, "zh", row->zh);
        put_text(out, "en", row->en);
        if (row->other_zh[0] != '\0') {
            put_text(out, "other_zh", row->other_zh);
            put_text(out, "other_en", row->other_en);
        }
        put_text(out, "group", row->group);
        put_text(out, "thing", row->thing);
        put_text(out, "ticket", row->ticket);
        put_text(out, "overdue", row->overdue);
        put_int(out, "n", row->n);
        put_int(out, "at", row->at);
        buf_putc(out, '}');
    }
    buf_putc(out, ']');
    put_text(out, "station", asker->member->station);
    list_page_put(range.page, out);
    put_sums(&shelf.sums, out);
    buf_putc(out, '}');
    arena_fini(&shelf.arena);
}

struct shelf_sums shelf_take_sums(const json_t *answer)
{
    const json_t *sums = json_object_get(answer, "shelf");
    return (struct shelf_sums){.out = row_int(sums, "out"),
                               .late = row_int(sums, "late"),
                               .soon = row_int(sums, "soon"),
                               .short_of = row_int(sums, "short"),
                               .wrong = row_int(sums, "wrong"),
                               .away = row_int(sums, "away")};
}

bool shelf_take_row(const json_t *from, struct shelf_row *row)
{
    *row = (struct shelf_row){.kind = parse_kind(row_text(from, "kind")),
                              .n = row_int(from, "n"),
                              .at = row_int(from, "at")};
    (void)str_copy(row->zh, sizeof row->zh, row_text(from, "zh"));
    (void)str_copy(row->en, sizeof row->en, row_text(from, "en"));
    (void)str_copy(row->other_zh, sizeof row->other_zh, row_text(from, "other_zh"));
    (void)str_copy(row->other_en, sizeof row->other_en, row_text(from, "other_en"));
    (void)str_copy(row->group, sizeof row->group, row_text(from, "group"));
    (void)str_copy(row->thing, sizeof row->thing, row_text(from, "thing"));
    (void)str_copy(row->ticket, sizeof row->ticket, row_text(from, "ticket"));
    (void)str_copy(row->overdue, sizeof row->overdue, row_text(from, "overdue"));
    return row->kind != SHELF_KINDS;
}

void shelf_take(const json_t *answer, struct shelf *out)
{
    const json_t *rows = json_object_get(answer, "rows");
    out->sums = shelf_take_sums(answer);
    out->rows_n = 0;
    for (size_t i = 0; i < json_array_size(rows) && out->rows_n < SHELF_ROWS_MAX; i++) {
        out->rows_n += shelf_take_row(json_array_get(rows, i), &out->rows[out->rows_n]);
    }
}
