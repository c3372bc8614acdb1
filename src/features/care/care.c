#include "features/care/care.h"

#include "core/store/internal.h"
#include "core/store/vault.h"
#include "features/care/alarm.h"
#include "features/care/content.h"
#include "features/care/entry.h"
#include "features/care/pages.h"
#include "features/care/register.h"
#include "features/care/standing.h"

enum care_escape care_escape_of(struct store *store, const char *person)
{
    struct care_file file;
    return !care_file_find(store, person, &file) || file.is_over ? CARE_NO_FILE
           : file.is_carried                                     ? CARE_CARRY
                                                                 : CARE_CALL;
}

static void judge_load(struct application *a, const struct catalogue *next)
{
    if (care_would_lose_alert(a->store, next, a->judged_at)) {
        verdict_set(a, VERDICT_REFUSED, REASON_CARE_ALERT_OPEN);
    }
}

static void attend(struct application *a)
{
    care_erase_findings(a);
    care_merge_follow(a);
    care_alarm_note(a);
    care_register_follow(a);
}

static const struct op_row ops[] = {
    {OP_CARE_OPEN, BY_STAFF, "by person", care_file_judge, care_file_effect},
    {OP_CARE_CLOSE, BY_STAFF, "by person", care_file_judge, care_file_effect},
    {OP_CARE_LOOK, BY_STAFF, "by person", care_file_judge, care_file_effect},
    {OP_CARE_ASSESS, BY_STAFF, "by person carried", care_file_judge, care_file_effect},
    {OP_CARE_SIGN, BY_STAFF, "by person", care_file_judge, care_file_effect},
    {OP_CARE_STEWARD, BY_STAFF, "by person to", care_file_judge, care_file_effect},
    {OP_CARE_BEGIN, BY_STAFF, "by person care", care_file_judge, care_file_effect},
    {OP_CARE_STOP, BY_STAFF, "by person care", care_file_judge, care_file_effect},
    {OP_CARE_ENTER, BY_STAFF, "by person way result day", care_enter_judge, care_enter_effect},
    {OP_CARE_UNDO, BY_STAFF, "by person op", care_undo_judge, care_undo_effect},
    {OP_CARE_RESTORE, BY_STAFF, "by person op", care_restore_judge, care_restore_effect},
    {OP_CARE_WISH, BY_STAFF, "by person request urgency kiosk", care_wish_judge, care_wish_effect},
    {0},
};
static const struct replica_row rows[] = {
    {"care_file", PHASE_LAST, care_file_put, care_file_merge, NULL, NULL, NULL},
    {"care_entry", PHASE_LAST, care_entry_put, care_entry_merge, NULL, care_entry_is_over, NULL},
    {0},
};
static const struct derived_row derived[] = {
    {"care_file", "person, station, steward, is_carried, sealed, opened_at, signed_at, closed_at"},
    {"care_rhythm", "person, kind, since, consent"},
    /* An upgrade gives earlier entries the present building, so that is not compared. */
    {"care_entry", "id, op, person, day, at, turn, way, result, member, grid, undone, back_on,"
                   " says, leaves_on"},
    {"care_event", "person, turn, at, kind, member, ref, consent"},
    {0},
};
static const enum op_kind vault_ops[] = {
    OP_CARE_OPEN,    OP_CARE_CLOSE,   OP_CARE_LOOK, OP_CARE_ASSESS, OP_CARE_SIGN,
    OP_CARE_STEWARD, OP_CARE_BEGIN,   OP_CARE_STOP, OP_CARE_ENTER,  OP_CARE_UNDO,
    OP_CARE_WISH,    OP_CARE_RESTORE, OP_KIND_COUNT};
static const struct vault_table vault_tables[] = {
    {"care_file", {"care_file", "care_rhythm"}, "SELECT person FROM care_file", NULL},
    {"care_entry", {"care_entry"}, "SELECT id FROM care_entry", care_entry_over_at},
    {0},
};
static const struct vault_part vault = {vault_ops, vault_tables, NULL};
const struct mechanism mechanism_care = {.schema = &care_schema,
                                         .catalogue = &care_catalogue,
                                         .ops = ops,
                                         .rows = rows,
                                         .derived = derived,
                                         .charges = &care_charges,
                                         .ledger = &care_ledger,
                                         .describe_alarm = care_alarm_describe,
                                         .judge_load = judge_load,
                                         .vault = &vault,
                                         .vet = care_merge_vet,
                                         .attend = attend,
                                         .heard = care_file_heard};
