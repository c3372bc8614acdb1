#include "features/care/alarm.h"

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"

struct outline_part care_alarm_make_button(struct ledger_call *call, const struct care_case *one)
{
    const struct person *person = &one->file.person;
    const char *open = care_find_whistle(call, person->id), *where[LANG_COUNT];
    struct outline_part button = {
        .kind = OUTLINE_TOOL,
        .id = "care.raise",
        .icon = "whistle",
        .label = say(call, open != nullptr ? MSG_CARE_RAISED : MSG_CARE_RAISE)};
    if (open != nullptr) {
        button.go = LP(call, "alarm/one/%s", open);
        return button;
    }
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        where[lang] = people_building_words(call->catalogue, lang, person->estate, person->building,
                                            call->arena);
    }
    json_t *body = json_pack("{ss ss ss si ss ss ss ss}", "station", person->station, "resident",
                             person->id, "kind", "care", "minutes", CARE_DOOR_MINUTES, "what_zh",
                             text_get(LANG_ZH, MSG_CARE_ALARM_WHAT), "what_en",
                             text_get(LANG_EN, MSG_CARE_ALARM_WHAT), "where_zh", where[LANG_ZH],
                             "where_en", where[LANG_EN]);
    button.deed = ledger_deed(call, OP_WHISTLE, body, nullptr, "alarm/one/" LEDGER_OP,
                              say(call, MSG_ALARM_WHISTLED));
    return button;
}

bool care_alarm_is_answered(struct ledger_call *call, const struct care_case *one)
{
    return one->standing.alert == CARE_CALM && one->standing.failed_on == 0 &&
           care_find_whistle(call, one->file.person.id) != nullptr;
}

bool care_page_help(struct ledger_call *call, const struct care_case *one)
{
    call->page.up = "care/alerts";
    if (!care_alarm_is_answered(call, one)) {
        return false;
    }
    const char *alarm = care_find_whistle(call, one->file.person.id);
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CARE_HELP_ASK), say(call, MSG_CARE_HELP_HINT));
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_CHOICE,
                         .id = "help.end",
                         .label = say(call, MSG_CARE_HELP_END),
                         .deed = ledger_deed(call, OP_ALARM_CLOSE,
                                             json_pack("{ss ss}", "op", alarm, "result", "settled"),
                                             nullptr, call->page.up, say(call, MSG_ALARM_CLOSED))});
    ledger_add(call, (struct outline_part){.kind = OUTLINE_CHOICE,
                                           .id = "help.more",
                                           .label = say(call, MSG_CARE_HELP_MORE),
                                           .go = "alarm"});
    return true;
}

void care_alarm_note(struct application *a)
{
    struct care_file file;
    char id[2 * OP_ID_SIZE + 1];
    const char *person = a->kind == OP_WHISTLE ? row_text(a->body.json, "resident") : "";
    if (person[0] != '\0' && care_find_open_file(a->store, person, &file) &&
        str_equal(file.person.station, a->body.station)) {
        hex_encode(a->op->id.bytes, OP_ID_SIZE, id);
        care_event_add(a, file.person.id, OP_WHISTLE, id);
    }
}

bool care_alarm_find_file(struct store *store, const char *alarm, struct care_file *out)
{
    struct op_id id;
    if (!hex_decode(alarm, id.bytes, sizeof id.bytes)) {
        return false;
    }
    struct query *query = db_query(
        store->db,
        "SELECT coalesce(o.body ->> 'resident', ''), a.station FROM op o"
        " JOIN alarm a ON a.id = ?2 WHERE o.id = ?1 AND o.kind = 'whistle' AND a.closed_at = 0",
        "bs", id.bytes, sizeof id.bytes, alarm);
    bool is_found = query_next(query) && query_text(query, 0)[0] != '\0' &&
                    care_find_open_file(store, query_text(query, 0), out) &&
                    str_equal(out->person.station, query_text(query, 1));
    query_end(query);
    return is_found;
}

void care_alarm_put_whereabouts(struct ledger_call *call, const char *person)
{
    struct care_file file;
    struct care_standing standing;
    (void)care_file_find(call->store, person, &file);
    care_stand(call->store, &file, call->now, &standing);
    /* For a closed care file, only the register of residents knows of a stay in hospital. */
    if (file.is_over && file.person.state == PERSON_IN_HOSPITAL) {
        standing.stay.since = day_of_instant(file.person.state_at);
    }
    const char *where = care_say_whereabouts(call, &standing);
    if (where[0] != '\0') {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "care.whereabouts",
                                               .icon = "alert",
                                               .tone = OUTLINE_CAUTION,
                                               .label = say(call, MSG_CARE_RECORDED_AS, where),
                                               .line = say(call, MSG_CARE_GO_ANYWAY),
                                               .is_personal = true});
    }
}

void care_alarm_describe(struct ledger_call *call, const char *alarm)
{
    struct care_file file;
    if (call->keys == nullptr || !care_alarm_find_file(call->store, alarm, &file) ||
        !care_works_at(call->member, file.person.station)) {
        return;
    }
    struct care_case one = care_case_of(call, &file);
    struct outline_part row = {
        .kind = OUTLINE_ROW, .id = "care.resident", .icon = "visit", .is_personal = true};
    row.go = care_case_may_enter(call, &one, CARE_BY_VISIT, CARE_SEEN)
                 ? care_path(call, "enter", &one)
                 : nullptr;
    one.is_called =
        care_may_be_steward(call->member, file.person.station) ||
        care_is_on_duty(call->catalogue, file.person.station, call->member->id, call->now) ||
        call->now < DAY_S + db_int(call->store->db, 0,
                                   "SELECT taken_at FROM alarm WHERE id = ?1 AND taken_by = ?2",
                                   "ss", alarm, call->member->id);
    care_case_open(call, &one);
    row.label = care_join(call, one.label, one.address);
    row.line =
        care_join(call, care_describe_case(call, &one).state, care_steward_words(call, &file));
    ledger_add(call, row);
    care_put_phones(call, &one);
}
