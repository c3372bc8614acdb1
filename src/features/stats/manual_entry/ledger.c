/* 补录 for staff: what was added and imported, and taking it back. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/tables.h"
#include "core/pages/table.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "features/residents/pages.h"
#include "features/stats/indicators/pages.h"
#include "features/stats/manual_entry/pages.h"
#include "features/teams/pages.h"

static void offer(struct ledger_call *call)
{
    if (figures_may(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "supplement",
                                               .icon = "pencil",
                                               .label = LT(call, MSG_SUPPLEMENT_TITLE),
                                               .line = LT(call, MSG_SUPPLEMENT_LINE),
                                               .go = "supplement"});
    }
}

static const struct figure *figure_of(struct ledger_call *call, const struct supplement *one)
{
    return catalogue_find_figure(call->catalogue, call->station, one->figure);
}

/* 上门探访 12 人次 */
static const char *name_of(struct ledger_call *call, const struct supplement *one)
{
    const struct figure *figure = figure_of(call, one);
    return LF(call, MSG_SUPPLEMENT_NAME,
              figure != NULL ? text_in(figure->name, call->lang) : one->figure,
              supplement_amount_words(figure, one->n, call->lang, call->arena));
}

static const char *grid_of(struct ledger_call *call, const struct supplement *one)
{
    return one->grid[0] != '\0'
               ? teams_grid_name(call, one->grid)
               : LT(call, one->batch[0] != '\0' ? MSG_SUPPLEMENT_WHOLE : MSG_SUPPLEMENT_NO_GRID);
}

static const char *who(struct ledger_call *call, const char *member)
{
    return member[0] != '\0' ? ledger_member_name(call, member) : LT(call, MSG_SUPPLEMENT_OPERATOR);
}

static const char *when(struct ledger_call *call, instant at)
{
    return LP(call, "%s %s", teams_day(call, day_of_instant(at)), text_clock(call->arena, at));
}

/* Takes over `body`. */
static void put_drop(struct ledger_call *call, json_t *body, enum msg label, const char *then)
{
    json_object_set_new(body, "station", json_string(call->station));
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_MAIN,
                                     .id = "supplement.sure",
                                     .label = LT(call, label),
                                     .deed = ledger_deed(call, OP_SUPPLEMENT_DROP, body, NULL, then,
                                                         LT(call, MSG_SUPPLEMENT_DROPPED))});
}

/* ---- by months ---- */

/* Those by hand first. A year's amount stands in each of its months. */
static bool show_months(struct ledger_call *call)
{
    struct months months = figures_months(call, call->args[0]);
    size_t n = 0;
    call->page.up = "";
    ledger_title(call, LT(call, MSG_SUPPLEMENT_TITLE),
                 months_words(months, call->lang, call->arena));
    figures_offer_months(call, months, "supplement", "");
    teams_lead(call, OUTLINE_TOOL, "supplement.imports", MSG_SUPPLEMENT_IMPORTS,
               SUPPLEMENT_IMPORTS_PATH);
    ledger_column(call, LT(call, MSG_TABLE_WHAT));
    ledger_column(call, LT(call, MSG_SUPPLEMENT_WHEN));
    ledger_column(call, LT(call, MSG_SUPPLEMENT_GRID));
    ledger_column(call, LT(call, MSG_SUPPLEMENT_BY));
    struct query *query =
        db_query(call->store->db,
                 SUPPLEMENT_COLUMNS " WHERE station = ?1 AND last_day >= ?2 AND last_day <= ?3"
                                    " AND first_day <= ?4"
                                    " ORDER BY is_imported, last_day DESC, at DESC, figure, grid",
                 "siii", call->station, (int64_t)months.first,
                 (int64_t)months_around(months.last, A_YEAR).last, (int64_t)months.last);
    while (query_next(query)) {
        struct supplement one = supplement_read(query, call->arena);
        const char *parts[] = {
            supplement_days_words(one.first, one.last, call->lang, call->arena),
            grid_of(call, &one),
            LP(call, "%s %s", who(call, one.by), text_date(call->arena, call->lang, one.at))};
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = LP(call, "supplement.%zu", ++n),
                             .label = name_of(call, &one),
                             .tag = one.batch[0] != '\0' ? LT(call, MSG_SUPPLEMENT_IMPORTED) : NULL,
                             .go = LP(call, "supplement/one/%s", one.id)});
        for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
            ledger_value(call, parts[i]);
        }
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_SUPPLEMENT_NONE),
                    LT(call, MSG_SUPPLEMENT_NONE_DO));
    }
    teams_lead(call, OUTLINE_MAIN, "supplement.add", MSG_SUPPLEMENT_ADD,
               supplement_new_path(call, months.last));
    return true;
}

static const char *say_source(struct ledger_call *call, const struct supplement *one, bool may_read)
{
    if (one->batch[0] != '\0' || typed_is_ready(one->words)) {
        return text_said(call->lang, one->words);
    }
    if (!may_read) {
        return NULL;
    }
    call->page.has_opened = true;
    return typed_say(call->lang, typed_read(call->store, call->keys, one->words, call->arena));
}

static bool show_one(struct ledger_call *call)
{
    struct supplement one;
    if (!supplement_find(call->store, call->station, call->args[1], call->arena, &one)) {
        return false;
    }
    const struct figure *figure = figure_of(call, &one);
    bool may = ledger_may(call, RIGHT_CARE, one.grid), is_imported = one.batch[0] != '\0';
    bool is_of_month = months_around(one.last, A_MONTH).first <= one.first;
    const char *months =
        months_word(months_around(one.last, is_of_month ? A_MONTH : A_YEAR), call->arena);
    ledger_title(call, name_of(call, &one),
                 LT(call, is_imported ? MSG_RECAP_IMPORTED : MSG_SUPPLEMENT_TITLE));
    if (str_equal(call->args[2], "drop") && may) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_SUPPLEMENT_DROP_SURE),
                    LT(call, MSG_SUPPLEMENT_DROP_LINE));
        put_drop(call, json_pack("{ss}", "op", one.id), MSG_SUPPLEMENT_DROP,
                 LP(call, "supplement/%s", months));
        return true;
    }
    call->page.up = LP(call, "supplement/%s", months);
    ledger_fact(call, LT(call, MSG_SUPPLEMENT_WHEN),
                supplement_days_words(one.first, one.last, call->lang, call->arena));
    ledger_fact(call, LT(call, MSG_SUPPLEMENT_GRID), grid_of(call, &one));
    ledger_fact(call, LT(call, MSG_SUPPLEMENT_SOURCE), say_source(call, &one, may));
    ledger_fact(call, LT(call, MSG_SUPPLEMENT_BY), who(call, one.by));
    ledger_fact(call, LT(call, MSG_SUPPLEMENT_AT), when(call, one.at));
    if (figure != NULL) {
        teams_lead(call, OUTLINE_TOOL, "supplement.figure", MSG_SUPPLEMENT_FIGURE,
                   LP(call, "figures/%s/one/%s", months, figure->id));
    }
    if (is_imported) {
        teams_lead(call, OUTLINE_TOOL, "supplement.import", MSG_SUPPLEMENT_IMPORT,
                   LP(call, SUPPLEMENT_IMPORTS_PATH "/%s", one.batch));
    } else if (may && figure != NULL && supplement_is_by_hand(figure)) {
        teams_lead(call, OUTLINE_TOOL, "supplement.correct", MSG_RECAP_CORRECT,
                   supplement_form_path(call, &one));
    }
    if (may) {
        teams_lead(call, OUTLINE_TOOL, "supplement.drop", MSG_SUPPLEMENT_DROP,
                   LP(call, "supplement/one/%s/drop", one.id));
    }
    return true;
}

/* ---- imports ---- */

#define BATCH_COLUMNS                                                                              \
    "SELECT b.batch, b.by, b.at,"                                                                  \
    " (SELECT count(*) FROM supplement s WHERE s.station = b.station AND s.batch = b.batch),"      \
    " (SELECT count(*) FROM recap r WHERE r.station = b.station AND r.batch = b.batch"             \
    " AND r.minutes > 0) FROM import_batch b WHERE b.station = ?1"

struct batch {
    const char *id, *sum, *made; /* what is left of it; by whom and when */
    bool is_empty;
};

static struct batch batch_read(struct ledger_call *call, struct query *query)
{
    int64_t amounts = query_int(query, 3), events = query_int(query, 4);
    return (struct batch){
        arena_strdup(call->arena, query_text(query, 0)),
        LF(call, MSG_SUPPLEMENT_IMPORT_SUM, LN(call, amounts), LN(call, events)),
        LP(call, "%s · %s", who(call, query_text(query, 1)), when(call, query_int(query, 2))),
        amounts + events == 0};
}

static bool show_imports(struct ledger_call *call)
{
    size_t n = 0;
    ledger_title(call, LT(call, MSG_SUPPLEMENT_IMPORTS), NULL);
    struct query *query =
        db_query(call->store->db, BATCH_COLUMNS " ORDER BY b.at DESC, b.batch", "s", call->station);
    while (query_next(query)) {
        struct batch batch = batch_read(call, query);
        if (!batch.is_empty) {
            ledger_add(call, (struct outline_part){
                                 .kind = OUTLINE_ROW,
                                 .id = LP(call, "import.%zu", ++n),
                                 .icon = "doc",
                                 .label = batch.sum,
                                 .line = batch.made,
                                 .go = LP(call, SUPPLEMENT_IMPORTS_PATH "/%s", batch.id)});
        }
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_SUPPLEMENT_IMPORTS_NONE),
                    LT(call, MSG_SUPPLEMENT_IMPORTS_NONE_DO));
    }
    teams_lead(call, OUTLINE_MAIN, "supplement.table", MSG_IMPORT_TITLE,
               PEOPLE_IMPORT_PATH "/" SUPPLEMENT_IMPORTS_PATH);
    return true;
}

/* Of days that come in order: a row for each month with events, or each year with amounts. */
static void put_stretches(struct ledger_call *call, struct query *days, bool are_events)
{
    for (bool has_more = query_next(days); has_more;) {
        struct months months =
            months_around((day_number)query_int(days, 0), are_events ? A_MONTH : A_YEAR);
        const char *word = months_word(months, call->arena);
        int64_t n = 0;
        for (; has_more && query_int(days, 0) <= months.last; has_more = query_next(days)) {
            n++;
        }
        ledger_add(
            call,
            (struct outline_part){
                .kind = OUTLINE_ROW,
                .id = LP(call, "of.%s", word),
                .icon = are_events ? "stage" : "chart",
                .label = are_events ? LF(call, MSG_SUPPLEMENT_IMPORT_EVENTS,
                                         months_words(months, call->lang, call->arena), LN(call, n))
                                    : LF(call, MSG_SUPPLEMENT_IMPORT_AMOUNTS, word, LN(call, n)),
                .go = are_events ? LP(call, "events/month/%s", teams_date(call, months.first))
                                 : LP(call, "supplement/%s", word)});
    }
}

static bool show_import(struct ledger_call *call)
{
    struct db *db = call->store->db;
    struct query *query =
        db_query(db, BATCH_COLUMNS " AND b.batch = ?2", "ss", call->station, call->args[1]);
    if (!query_next(query)) {
        return false;
    }
    struct batch batch = batch_read(call, query);
    query_end(query);
    bool may = supplement_may_batch(call->store, call->member, call->station, batch.id);
    ledger_title(call, batch.sum, batch.made);
    if (str_equal(call->args[2], "drop") && may) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_SUPPLEMENT_IMPORT_DROP_SURE),
                    LT(call, MSG_SUPPLEMENT_IMPORT_DROP_LINE));
        put_drop(call, json_pack("{ss si}", "batch", batch.id, "restores", 1),
                 MSG_SUPPLEMENT_IMPORT_DROP, SUPPLEMENT_IMPORTS_PATH);
        return true;
    }
    if (may) {
        teams_lead(call, OUTLINE_TOOL, "import.drop", MSG_SUPPLEMENT_IMPORT_DROP,
                   LP(call, SUPPLEMENT_IMPORTS_PATH "/%s/drop", batch.id));
    }
    put_stretches(call,
                  db_query(db,
                           "SELECT last_day FROM supplement WHERE station = ?1 AND batch = ?2"
                           " ORDER BY last_day",
                           "ss", call->station, batch.id),
                  false);
    put_stretches(call,
                  db_query(db,
                           "SELECT day FROM recap WHERE station = ?1 AND batch = ?2"
                           " AND minutes > 0 ORDER BY day",
                           "ss", call->station, batch.id),
                  true);
    return true;
}

static bool show(struct ledger_call *call)
{
    const char *page = call->args[0];
    if (!figures_may(call)) {
        return false;
    }
    ledger_title(call, LT(call, MSG_SUPPLEMENT_TITLE), NULL);
    if (!figures_are_here(call)) {
        call->page.up = "";
        return true;
    }
    if (str_equal(page, "imports")) {
        return call->args[1][0] == '\0' ? show_imports(call) : show_import(call);
    }
    return str_equal(page, "new")   ? supplement_form_show(call)
           : str_equal(page, "one") ? show_one(call)
                                    : show_months(call);
}

const struct ledger supplement_ledger = {"supplement", offer, NULL, show};
