/* Lists a care file's entries, and lets staff take one back or restore it. */
#include "features/care/page.h"

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/say.h"
#include "core/pages/row.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

#define ENTRY_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(ENTRY_COLUMN_ID, "id")                                                                   \
    NEXT(ENTRY_COLUMN_OP, "op")                                                                    \
    NEXT(ENTRY_COLUMN_DAY, "day")                                                                  \
    NEXT(ENTRY_COLUMN_WAY, "way")                                                                  \
    NEXT(ENTRY_COLUMN_RESULT, "result")                                                            \
    NEXT(ENTRY_COLUMN_MEMBER, "member")                                                            \
    NEXT(ENTRY_COLUMN_BACK_ON, "back_on")                                                          \
    NEXT(ENTRY_COLUMN_AT, "at")                                                                    \
    NEXT(ENTRY_COLUMN_UNDONE, "undone")                                                            \
    NEXT(ENTRY_COLUMN_SAYS, "says")                                                                \
    NEXT(ENTRY_COLUMN_LEAVES_ON, "leaves_on")
enum { COLUMNS_NUMBERED(ENTRY_COLUMNS) };

#define SELECT_ENTRIES "SELECT " COLUMNS_SQL(ENTRY_COLUMNS) " FROM care_entry"

struct entry {
    const char *id, *by, *undone, *way, *label;
    int64_t op;
    instant at;
    enum care_result result;
};

/* Reads one care entry. Returns false if it has a way or result that only a newer software version
 * knows, or if the staff member may not see it. */
static bool read_entry(struct ledger_call *call, const struct care_case *one, struct query *row,
                       struct entry *out)
{
    int way = care_way_parse(query_text(row, ENTRY_COLUMN_WAY)),
        result = care_result_parse(query_text(row, ENTRY_COLUMN_RESULT));
    if (way < 0 || result < 0 ||
        !(one->may || str_equal(query_text(row, ENTRY_COLUMN_MEMBER), call->member->id))) {
        return false;
    }
    const char *words = care_say_report(
        call, (struct care_report){.way = (enum care_way)way,
                                   .result = (enum care_result)result,
                                   .says = care_says_parse(query_text(row, ENTRY_COLUMN_SAYS)),
                                   .trip = {(day_number)query_int(row, ENTRY_COLUMN_LEAVES_ON),
                                            (day_number)query_int(row, ENTRY_COLUMN_BACK_ON)}});
    *out = (struct entry){
        .id = arena_strdup(call->arena, query_text(row, ENTRY_COLUMN_ID)),
        .by = arena_strdup(call->arena, query_text(row, ENTRY_COLUMN_MEMBER)),
        .undone = arena_strdup(call->arena, query_text(row, ENTRY_COLUMN_UNDONE)),
        .way = text_word(call->lang, "care_way", query_text(row, ENTRY_COLUMN_WAY)),
        .label = care_join(call, care_day_words(call, (day_number)query_int(row, ENTRY_COLUMN_DAY)),
                           words),
        .op = query_int(row, ENTRY_COLUMN_OP),
        .at = query_int(row, ENTRY_COLUMN_AT),
        .result = (enum care_result)result};
    return true;
}

static bool find_entry(struct ledger_call *call, const struct care_case *one, const char *id,
                       struct entry *out)
{
    struct query *row = db_query(call->store->db, SELECT_ENTRIES " WHERE id = ?1 AND person = ?2",
                                 "ss", id, one->file.person.id);
    bool is_found = query_next(row) && read_entry(call, one, row, out);
    query_end(row);
    return is_found;
}

const char *care_say_entry(struct ledger_call *call, const struct care_case *one, const char *id)
{
    struct entry entry;
    return find_entry(call, one, id, &entry) ? entry.label : "";
}

static struct ledger_deed *make_undo(struct ledger_call *call, const struct care_case *one,
                                     const struct entry *entry, const char *then)
{
    json_t *body = json_pack("{ss ss si si}", "person", one->file.person.id, "op", entry->id,
                             "restores", 1, "keeps", 1);
    return ledger_deed(call, OP_CARE_UNDO, body, nullptr, then, say(call, MSG_CARE_UNDONE));
}

/* Adds the button that undoes a care entry. A staff member's own entry of today is undone without a
 * confirmation. */
static void put_undo(struct ledger_call *call, const struct care_case *one,
                     const struct entry *entry, int number)
{
    struct outline_part button = {.kind = OUTLINE_BUTTON,
                                  .id = LP(call, "undo.%d", number),
                                  .label = say(call, MSG_CARE_UNDO),
                                  .is_personal = true};
    if (str_equal(entry->by, call->member->id) &&
        day_of_instant(entry->at) == day_of_instant(call->now)) {
        button.deed = make_undo(call, one, entry, nullptr);
    } else {
        button.go = LP(call, "%s/%s", care_path(call, "undo", one), entry->id);
    }
    ledger_add(call, button);
}

/* Returns a text on who undid a care entry, or "". That is read from the op log, which also covers
 * entries that were undone with older software. */
static const char *say_undoing(struct ledger_call *call, const struct entry *entry)
{
    struct op_id id;
    const char *text = "";
    if (!hex_decode(entry->undone, id.bytes, sizeof id.bytes)) {
        return text;
    }
    struct query *row = db_query(
        call->store->db, "SELECT coalesce(body ->> 'by', ''), judged_at FROM op WHERE id = ?1", "b",
        id.bytes, sizeof id.bytes);
    while (query_next(row)) {
        text = say(call, MSG_CARE_UNDONE_BY, ledger_member_name(call, query_text(row, 0)),
                   care_day_words(call, day_of_instant(query_int(row, 1))));
    }
    return text;
}

static void put_restore(struct ledger_call *call, const struct care_case *one,
                        const struct entry *entry, int number)
{
    if (!one->file.is_over && entry->result != CARE_MOVED) {
        json_t *body = json_pack("{ss ss}", "person", one->file.person.id, "op", entry->id);
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_BUTTON,
                                         .id = LP(call, "restore.%d", number),
                                         .label = say(call, MSG_CARE_RESTORE),
                                         .deed = ledger_deed(call, OP_CARE_RESTORE, body, nullptr,
                                                             nullptr, say(call, MSG_CARE_RESTORED)),
                                         .is_personal = true});
    }
}

static void put_entry(struct ledger_call *call, const struct entry *entry, bool with_notes)
{
    bool is_undone = entry->undone[0] != '\0';
    const char *label =
        is_undone ? care_join(call, say(call, MSG_CARE_IS_UNDONE), entry->label) : entry->label;
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_ROW, .label = label, .is_personal = true});
    ledger_value(call, entry->way);
    ledger_value(call, entry->by[0] != '\0' ? ledger_member_name(call, entry->by) : "");
    if (with_notes) {
        ledger_value(call, care_join(call, is_undone ? say_undoing(call, entry) : "",
                                     care_read_notes(call, entry->op)));
    }
}

void care_put_entries(struct ledger_call *call, const struct care_case *one, int64_t most,
                      bool with_notes)
{
    struct entry entry;
    int counted = 0, undone = 0;
    struct query *row =
        db_query(call->store->db,
                 SELECT_ENTRIES " WHERE person = ?1 AND (undone = '' OR ?3 <> 0)"
                                " ORDER BY day DESC, at DESC, turn DESC LIMIT ?2",
                 "sii", one->file.person.id, most, (int64_t)(with_notes && call->keys != nullptr));
    while (query_next(row)) {
        if (!read_entry(call, one, row, &entry)) {
            continue;
        }
        if (counted + undone == 0) {
            ledger_heading(call, say(call, MSG_CARE_ENTRIES));
            ROW_HEADS(call, MSG_CARE_RESULT, MSG_CARE_HOW, MSG_RECAP_BY);
            if (with_notes) {
                ROW_HEADS(call, MSG_CARE_FOUND);
            }
        }
        put_entry(call, &entry, with_notes);
        if (entry.undone[0] == '\0') {
            put_undo(call, one, &entry, ++counted);
        } else {
            put_restore(call, one, &entry, ++undone);
        }
    }
}

void care_put_own_results(struct ledger_call *call, struct care_cases cases)
{
    struct entry entry;
    int n = 0;
    struct query *row =
        db_query(call->store->db,
                 "SELECT e.person, e.id FROM care_file f JOIN care_entry e ON e.person = f.person"
                 " WHERE f.station = ?1 AND e.result IN" CARE_NEWS_RESULTS
                 " AND e.day >= ?3 AND e.member = ?2 AND e.undone = '' ORDER BY e.turn DESC",
                 "ssi", call->station, call->member->id, (int64_t)day_of_instant(call->now) - 1);
    while (query_next(row)) {
        for (struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
            if (one->may || !str_equal(one->file.person.id, query_text(row, 0)) ||
                !find_entry(call, one, query_text(row, 1), &entry)) {
                continue;
            }
            if (n++ == 0) {
                ledger_heading(call, say(call, MSG_CARE_OWN_RESULTS));
            }
            ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .label = people_number_words(
                                                       &one->file.person, call->lang, call->arena),
                                                   .line = entry.label,
                                                   .is_personal = true});
            put_undo(call, one, &entry, n);
        }
    }
}

/* Builds the page care/undo/PERSON/ENTRY, which asks staff to confirm undoing a care entry. */
bool care_page_undo(struct ledger_call *call, const struct care_case *one)
{
    struct entry entry;
    if (!find_entry(call, one, call->args[2], &entry) || entry.undone[0] != '\0') {
        return false;
    }
    call->page.up = one->may ? call->page.up : "care/alerts";
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CARE_UNDO_ASK),
                say(call, MSG_CARE_UNDO_HINT, CARE_UNDONE_DAYS));
    ledger_fact(call, say(call, MSG_CARE_RESULT), care_join(call, entry.label, entry.way));
    ledger_fact(call, say(call, MSG_RECAP_BY),
                entry.by[0] != '\0' ? ledger_member_name(call, entry.by) : nullptr);
    if (one->may && care_has_looked(call, one)) {
        ledger_fact(call, say(call, MSG_CARE_FOUND), care_read_notes(call, entry.op));
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "care.undo",
                                           .label = say(call, MSG_CARE_UNDO),
                                           .deed = make_undo(call, one, &entry, call->page.up)});
    return true;
}
