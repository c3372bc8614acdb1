#include "features/residents/import_runs/import_pages.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "features/residents/pages.h"
#include "features/residents/pick.h"
#include "lib/db/columns.h"

constexpr int REMINDED_DAYS = 7;

/* ---- words ---- */

static const char *name_of(struct ledger_call *call, const char *member)
{
    return member[0] != '\0' ? ledger_member_name(call, member)
                             : say(call, MSG_SUPPLEMENT_OPERATOR);
}

const char *import_words_origin(struct ledger_call *call, const struct import_run *run)
{
    return LP(call, "%s %s · %s", text_date_year(call->arena, call->lang, run->at),
              text_clock(call->arena, run->at), name_of(call, run->by));
}

struct outline_part import_words_state(struct ledger_call *call, const struct import_run *run)
{
    const char *done = LN(call, run->done), *total = LN(call, run->total);
    if (import_run_is_unfinished(run, call->now)) {
        return (struct outline_part){
            .tone = OUTLINE_CAUTION,
            .label =
                say(call, run->state == IMPORT_OPEN ? MSG_IMPORTS_STOPPED : MSG_IMPORTS_PARTIAL,
                    done, total),
            .line = say(call, MSG_IMPORTS_FINISH)};
    }
    if (run->state == IMPORT_OPEN) {
        return (struct outline_part){.label = say(call, MSG_IMPORTS_RUNNING, done, total)};
    }
    if (run->state == IMPORT_DONE) {
        return (struct outline_part){.tone = OUTLINE_GOOD,
                                     .label = say(call, MSG_IMPORTS_DONE, done)};
    }
    if (run->state == IMPORT_UNDOING) {
        return (struct outline_part){
            .label = say(call, MSG_IMPORTS_UNDOING, import_run_count(call->store, run, "in"))};
    }
    int64_t kept = import_run_count(call->store, run, "kept");
    return (struct outline_part){
        .label = say(call, MSG_IMPORTS_UNDONE, run->done - kept, kept),
        .line = say(call, MSG_IMPORTS_UNDONE_BY, name_of(call, run->undone_by))};
}

const char *import_words_undo(struct ledger_call *call, const struct import_run *run)
{
    const char *text = say(call, MSG_IMPORTS_UNDO_LINE);
    if (run->batch[0] != '\0') {
        text = LP(call, "%s %s", text, say(call, MSG_IMPORTS_UNDO_FIGURES));
    }
    bool has_later = db_int(call->store->db, 0,
                            "SELECT 1 FROM import_run WHERE station = ?1 AND state <> 'undone'"
                            " AND last_op > (SELECT last_op FROM import_run WHERE id = ?2)",
                            "ss", run->station, run->id) != 0;
    return has_later ? LP(call, "%s %s", text, say(call, MSG_IMPORTS_UNDO_LATER)) : text;
}

#define KEPT_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(KEPT_COLUMN_KIND, "r.kind")                                                              \
    NEXT(KEPT_COLUMN_SUBJECT, "r.subject")                                                         \
    NEXT(KEPT_COLUMN_ESTATE, "r.estate")                                                           \
    NEXT(KEPT_COLUMN_OP, "r.op")                                                                   \
    NEXT(KEPT_COLUMN_LABEL,                                                                        \
         "coalesce((o.body ->> 'date') || ' ' || (o.body ->> 'title'), r.subject)")
enum { COLUMNS_NUMBERED(KEPT_COLUMNS) };
#define SELECT_KEPT_COLUMNS "SELECT " COLUMNS_SQL(KEPT_COLUMNS)

static struct outline_part kept_row(struct ledger_call *call, struct query *query)
{
    const char *kind = query_text(query, KEPT_COLUMN_KIND);
    const char *subject = query_text(query, KEPT_COLUMN_SUBJECT);
    struct outline_part part = {.kind = OUTLINE_ROW, .line = say(call, MSG_IMPORTS_KEPT_CHANGED)};
    struct person person;
    int64_t number = 0;
    if (people_find(call->store, subject, &person)) {
        part.id = LP(call, "person.%d", (int)person.number);
        part.label = LP(call, "%s · %s", people_number_words(&person, call->lang, call->arena),
                        people_building_words(call->catalogue, call->lang, person.estate,
                                              person.building, call->arena));
        part.go = LP(call, PEOPLE_PERSON "/%s", person.id);
        if (erasure_bars_person(call->store, person.id)) {
            part.line = say(call, MSG_RIGHTS_STATE_ERASED);
        } else if (person.op == query_int(query, KEPT_COLUMN_OP)) {
            part.line =
                say(call, str_equal(kind, "new") ? MSG_IMPORTS_KEPT_USED : MSG_IMPORTS_KEPT_LATE);
        }
    } else if (str_equal(kind, "building") &&
               str_to_int(strrchr(subject, '/') + 1, 0, INT32_MAX, &number)) {
        part.label = people_building_words(call->catalogue, call->lang,
                                           query_text(query, KEPT_COLUMN_ESTATE), (int32_t)number,
                                           call->arena);
    } else {
        part.label = arena_strdup(call->arena, query_text(query, KEPT_COLUMN_LABEL));
    }
    return part;
}

size_t import_words_kept(struct ledger_call *call, const struct import_run *run, size_t from,
                         size_t most, struct outline_part **out)
{
    size_t n = 0;
    *out = arena_array(call->arena, most, sizeof **out);
    struct query *query = db_query(
        call->store->db,
        SELECT_KEPT_COLUMNS
        " FROM import_row r JOIN op o ON o.n = r.op WHERE r.import = ?1 AND r.state = 'kept'"
        " ORDER BY r.op LIMIT ?2 OFFSET ?3",
        "sii", run->id, (int64_t)most, (int64_t)from);
    while (query_next(query)) {
        (*out)[n++] = kept_row(call, query);
    }
    return n;
}

/* ---- pages ---- */

/* Returns whether the staff member may see this import. A manager sees all imports of the station,
 * and a community worker only their own. */
static bool is_seen(const struct ledger_call *call, const struct import_run *run)
{
    return str_equal(run->station, call->station) &&
           (ledger_may(call, RIGHT_CARE, "") || str_equal(run->by, call->member->id));
}

static void show_list(struct ledger_call *call)
{
    struct import_run *runs = nullptr;
    size_t all = import_run_list(call->store, call->station, call->arena, &runs), n = 0;
    for (size_t i = 0; i < all; i++) {
        if (is_seen(call, &runs[i])) {
            runs[n++] = runs[i];
        }
    }
    ledger_title(call, say(call, MSG_IMPORTS_TITLE), nullptr);
    struct slice slice = pick_slice(call, n, IMPORTS_PATH "/page", call->args[1]);
    for (size_t i = slice.from; i < slice.to; i++) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = LP(call, "import.%zu", i + 1),
                                               .icon = "doc",
                                               .label = import_words_state(call, &runs[i]).label,
                                               .line = import_words_origin(call, &runs[i]),
                                               .go = LP(call, IMPORTS_PATH "/%s", runs[i].id)});
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO,
                    say(call, call->keys != nullptr ? MSG_IMPORTS_NONE : MSG_IMPORTS_OFFLINE),
                    nullptr);
    }
    call->page.up = "people";
}

static void add_kept(struct ledger_call *call, const struct import_run *run, const char *path)
{
    size_t kept = (size_t)import_run_count(call->store, run, "kept");
    if (kept == 0) {
        return;
    }
    ledger_heading(call, say(call, MSG_IMPORTS_KEPT));
    struct slice slice = pick_slice(call, kept, path, call->args[1]);
    struct outline_part *rows = nullptr;
    size_t n = import_words_kept(call, run, slice.from, slice.to - slice.from, &rows);
    for (size_t i = 0; i < n; i++) {
        ledger_add(call, rows[i]);
    }
}

static void add_tool(struct ledger_call *call, const char *id, enum msg label, const char *go)
{
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_TOOL, .id = id, .label = say(call, label), .go = go});
}

static void show_run(struct ledger_call *call, const struct import_run *run)
{
    const char *path = LP(call, IMPORTS_PATH "/%s", run->id);
    bool may = import_undo_why_not(call->store, run, call->member, call->now) == REASON_NONE;
    ledger_title(call, say(call, MSG_IMPORTS_TITLE), import_words_origin(call, run));
    if (may && str_equal(call->args[1], "undo")) {
        json_t *body = json_pack("{ss ss}", "station", run->station, "undo", run->id);
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_IMPORTS_UNDO_SURE, run->done),
                    import_words_undo(call, run));
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_MAIN,
                             .id = "import.sure",
                             .label = say(call, MSG_IMPORTS_UNDO),
                             .deed = ledger_deed(call, OP_IMPORT_UNDO, body, nullptr, path,
                                                 say(call, MSG_IMPORTS_UNDO_BEGUN))});
        return;
    }
    ledger_add(call, import_words_state(call, run));
    if (import_run_is_unfinished(run, call->now)) {
        add_tool(call, "import.finish", MSG_IMPORTS_AGAIN, PEOPLE_IMPORT_PATH);
    } else if (run->state == IMPORT_OPEN || run->state == IMPORT_UNDOING) {
        add_tool(call, "import.refresh", MSG_IMPORTS_REFRESH, path);
    }
    if (may) {
        add_tool(call, "import.undo", MSG_IMPORTS_UNDO, LP(call, "%s/undo", path));
    } else if (run->state < IMPORT_UNDOING) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_IMPORTS_UNDO_WHO, IMPORT_UNDO_DAYS), nullptr);
    }
    add_kept(call, run, path);
    call->page.up = IMPORTS_PATH;
}

static bool show(struct ledger_call *call)
{
    struct import_run run;
    if (!ledger_may(call, RIGHT_EDIT, "")) {
        return false;
    }
    if (call->args[0][0] == '\0' || str_equal(call->args[0], "page")) {
        show_list(call);
        return true;
    }
    if (!import_run_find(call->store, call->args[0], &run) || !is_seen(call, &run)) {
        return false;
    }
    show_run(call, &run);
    return true;
}

/* Adds no menu entry, because the register's first page leads here. */
static void offer([[maybe_unused]] struct ledger_call *call)
{
}

/* Reminds staff of recent unfinished imports, unless the same person has imported again since. */
static void remind(struct ledger_call *call)
{
    struct import_run run;
    struct query *query = db_query(
        call->store->db,
        "SELECT id FROM import_run r WHERE station = ?1 AND at > ?2 AND state IN('open', 'partial')"
        " AND NOT EXISTS (SELECT 1 FROM import_run l WHERE l.station = ?1 AND l.at >= r.at"
        "  AND l.by = r.by AND l.last_op > r.last_op)",
        "si", call->station, call->now - REMINDED_DAYS * (instant)DAY_S);
    while (query_next(query)) {
        if (import_run_find(call->store, query_text(query, 0), &run) && is_seen(call, &run) &&
            import_run_is_unfinished(&run, call->now)) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .id = LP(call, "import.%.8s", run.id),
                                                   .icon = "doc",
                                                   .tone = OUTLINE_CAUTION,
                                                   .label = import_words_state(call, &run).label,
                                                   .go = LP(call, IMPORTS_PATH "/%s", run.id)});
        }
    }
}

const struct ledger import_ledger = {
    .word = IMPORTS_PATH, .offer = offer, .remind = remind, .show = show};
