/* The mechanism behind features/stats/manual_entry/supplement.h. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/staff/right.h"
#include "core/store/envelopes/erase_at_once.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "features/stats/manual_entry/pages.h"
#include "features/stats/manual_entry/restore.h"
#include "features/stats/manual_entry/sheets.h"
#include "features/stats/manual_entry/supplement.h"
#include "features/teams/recap.h"

struct said {
    char figure[CONTENT_ID_SIZE], words[4 * SUPPLEMENT_WORDS_MOST + 1];
    char batch[RECAP_BATCH_SIZE];
    char was[2 * OP_ID_SIZE + 1]; /* the one that goes, or "" */
    day_number first, last;
    int64_t n;
};

static bool take_day(const json_t *body, const char *name, day_number *out)
{
    struct date date;
    bool is_good = date_parse(row_text(body, name), &date) && date.year >= SUPPLEMENT_FIRST_YEAR;
    *out = is_good ? day_of_date(date) : 0;
    return is_good;
}

static bool take_said(const struct application *a, struct said *out)
{
    const json_t *body = a->body.json, *n = json_object_get(body, "n");
    *out = (struct said){.n = json_integer_value(n)};
    if (json_object_get(body, "op") != NULL) {
        hex_encode(a->body.op.bytes, OP_ID_SIZE, out->was);
    }
    if (!take_text(body, "batch", out->batch, sizeof out->batch) ||
        out->batch[strspn(out->batch, "0123456789abcdef")] != '\0') {
        return false;
    }
    if (a->kind == OP_SUPPLEMENT_DROP) {
        return (out->was[0] == '\0') != (out->batch[0] == '\0');
    }
    return take_text(body, "figure", out->figure, sizeof out->figure) &&
           take_text(body, "words", out->words, sizeof out->words) && out->words[0] != '\0' &&
           utf8_count(out->words) <= SUPPLEMENT_WORDS_MOST &&
           take_day(body, "first", &out->first) && take_day(body, "last", &out->last) &&
           json_is_integer(n) && out->n >= 0 && out->n <= SUPPLEMENT_N_MAX;
}

static bool may(struct application *a, const char *grid)
{
    struct member member;
    return a->context->member == NULL ||
           (right_signer(a, &member) &&
            member_may(
                member.role, RIGHT_CARE,
                &(struct right_matter){.is_of_station = member.station[0] == '\0' ||
                                                        str_equal(member.station, a->body.station),
                                       .is_of_own_grid = member_has_grid(&member, grid)}));
}

/* Of the one that goes, which only the hub knows. */
static enum reason judge_former(struct application *a, const struct said *said)
{
    char grid[CONTENT_ID_SIZE];
    if (said->was[0] == '\0' || !is_hub(a->store)) {
        return REASON_NONE;
    }
    struct query *query =
        db_query(a->store->db, "SELECT grid FROM supplement WHERE id = ?1 AND station = ?2", "ss",
                 said->was, a->body.station);
    if (!query_next(query)) {
        return REASON_EDITED_MEANWHILE;
    }
    (void)str_copy(grid, sizeof grid, query_text(query, 0));
    query_end(query);
    return may(a, grid) ? REASON_NONE : REASON_NO_RIGHT;
}

static bool fits_figure(const struct figure *figure, const struct said *said, day_number today)
{
    if (said->batch[0] == '\0') {
        return supplement_is_by_hand(figure) && said->n > 0 && said->first == said->last &&
               said->last <= today;
    }
    return figure->share_of[0] == '\0' && said->first < said->last && said->last < today &&
           months_around(said->first, A_MONTH).first == said->first &&
           months_around(said->last, A_MONTH).last == said->last &&
           date_of_day(said->first).year == date_of_day(said->last).year;
}

static enum reason judge_amount(struct application *a, const struct said *said)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const char *station = a->body.station, *grid = a->body.grid;
    const struct figure *figure =
        catalogue != NULL ? catalogue_find_figure(catalogue, station, said->figure) : NULL;
    if (!may(a, grid)) {
        return REASON_NO_RIGHT;
    }
    if (figure == NULL || catalogue_find_station(catalogue, station) == NULL) {
        return REASON_UNKNOWN_KIND;
    }
    if ((grid[0] != '\0' && supplement_grid(catalogue, station, grid) == NULL) ||
        !fits_figure(figure, said, day_of_instant(a->judged_at))) {
        return REASON_BAD_BODY;
    }
    return judge_former(a, said);
}

static enum reason judge_drop(struct application *a, const struct said *said)
{
    struct member member;
    if (a->context->member != NULL &&
        (!right_signer(a, &member) ||
         (said->batch[0] != '\0' &&
          !supplement_may_batch(a->store, &member, a->body.station, said->batch)))) {
        return REASON_NO_RIGHT;
    }
    return judge_former(a, said);
}

static void judge(struct application *a)
{
    struct said said;
    verdict_set_by_hub(a, !take_said(a, &said)       ? REASON_BAD_BODY
                          : a->kind == OP_SUPPLEMENT ? judge_amount(a, &said)
                                                     : judge_drop(a, &said));
}

/* The source that staff typed goes with its entry. An imported amount may come back. */
static void erase_source(struct application *a, const char *id)
{
    int64_t op = db_int(a->store->db, 0,
                        "SELECT o.n FROM op o JOIN supplement s ON s.id = ?2 AND s.station = ?3"
                        " WHERE o.id = ?1 AND s.is_imported = 0",
                        "bss", a->body.op.bytes, sizeof a->body.op.bytes, id, a->body.station);
    if (op != 0 && !a->store->is_rebuilding) {
        erase_at_once(a, op);
        typed_erase(a->store, op);
    }
}

static void effect(struct application *a)
{
    struct db *db = a->store->db;
    const char *station = a->body.station;
    char id[2 * OP_ID_SIZE + 1];
    struct said said;
    if (!is_hub(a->store) || !take_said(a, &said)) {
        return;
    }
    erase_source(a, said.was);
    db_run(db, "DELETE FROM supplement WHERE id = ?1 AND station = ?2", "ss", said.was, station);
    if (a->kind == OP_SUPPLEMENT) {
        hex_encode(a->op->id.bytes, OP_ID_SIZE, id);
        db_run(db,
               "INSERT INTO supplement(id, station, figure, grid, first_day, last_day, n, words,"
               " is_imported, batch, by, at)"
               " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12)",
               "ssssiiisissi", id, station, said.figure, a->body.grid, (int64_t)said.first,
               (int64_t)said.last, said.n, said.words, (int64_t)(said.batch[0] != '\0'), said.batch,
               a->body.by, a->judged_at);
    } else if (said.batch[0] != '\0') {
        db_run(db, "DELETE FROM import_batch WHERE station = ?1 AND batch = ?2", "ss", station,
               said.batch);
        if (row_int(a->body.json, "restores") != 0) {
            supplement_restore_replaced(a, said.batch);
        }
        db_run(db, "DELETE FROM supplement WHERE station = ?1 AND batch = ?2", "ss", station,
               said.batch);
        /* Undoing an import keeps the events that staff have worked on since. */
        db_run(db,
               "UPDATE recap SET batch = '' WHERE station = ?1 AND batch = ?2 AND event IN"
               " (SELECT subject FROM import_row WHERE import = ?3 AND state = 'kept')",
               "sss", station, said.batch, row_text(a->body.json, "undo"));
        recap_drop_batch(a, said.batch);
    }
}

/* An import is known by the first thing that it brings. */
static void attend(struct application *a)
{
    bool is_imported = a->kind == OP_SUPPLEMENT ||
                       (a->kind == OP_RECAP && json_object_get(a->body.json, "imported") != NULL);
    if (is_imported && row_text(a->body.json, "batch")[0] != '\0') {
        db_run(a->store->db,
               "INSERT INTO import_batch(station, batch, by, at) VALUES(?1, ?2, ?3, ?4)"
               " ON CONFLICT DO NOTHING",
               "sssi", a->body.station, row_text(a->body.json, "batch"), a->body.by, a->judged_at);
    }
}

/* ---- the typed source ---- */

static int64_t find_itself(struct application *a)
{
    return a->n;
}

/* An import names a cell of its table as the source, which is kept. */
static instant find_end(struct store *store, int64_t record, instant written_at)
{
    enum { FOR_GOOD_DAYS = 100 * 365 };
    bool is_imported =
        db_int(store->db, 0, "SELECT 1 FROM op WHERE n = ?1 AND body ->> 'batch' <> ''", "i",
               record) != 0;
    return written_at + (is_imported ? (instant)FOR_GOOD_DAYS : SUPPLEMENT_SOURCE_DAYS) * DAY_S;
}

static void forget_source(struct store *store, int64_t op, const json_t *body)
{
    (void)body;
    db_run(
        store->db,
        "UPDATE supplement SET words = ?2 WHERE id = (SELECT lower(hex(id)) FROM op WHERE n = ?1)",
        "is", op, TYPED_ERASED_MARK);
}

static const struct typed_row typed[] = {
    {OP_SUPPLEMENT, "words", .record = find_itself, .kept_until = find_end,
     .forget = forget_source},
    {0},
};
static const struct op_row ops[] = {
    {OP_SUPPLEMENT, BY_STAFF | RIGHT_ALWAYS, "station", judge, effect},
    {OP_SUPPLEMENT_DROP, BY_STAFF | RIGHT_ALWAYS, "station", judge, effect},
    {0},
};
static const struct derived_row derived[] = {
    {"supplement",
     "id, station, figure, grid, first_day, last_day, n, words, is_imported, batch, by, at"},
    {"import_batch", "station, batch, by, at"},
    {0},
};
static const struct sheet_kind *const sheets[] = {&sheet_of_events, &sheet_of_figures, NULL};
const struct mechanism mechanism_supplement = {.ops = ops,
                                               .typed = typed,
                                               .derived = derived,
                                               .ledger = &supplement_ledger,
                                               .sheets = sheets,
                                               .attend = attend};
