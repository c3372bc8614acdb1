#include "features/care/alarm.h"

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "features/residents/merged.h"

/* The id of the open alarm about the resident, or NULL. */
static const char *find_open(struct ledger_call *call, const char *person)
{
    const char *id = NULL;
    struct query *query =
        db_query(call->store->db,
                 "SELECT a.id FROM care_event e JOIN alarm a ON a.id = e.ref WHERE e.person = ?1"
                 " AND e.kind = 'whistle' AND a.closed_at = 0 ORDER BY e.turn",
                 "s", person);
    while (query_next(query)) {
        id = arena_strdup(call->arena, query_text(query, 0));
    }
    return id;
}

bool care_alarm_is_open(struct ledger_call *call, const struct care_case *one)
{
    return find_open(call, one->file.person.id) != NULL;
}

struct outline_part care_alarm_make_button(struct ledger_call *call, const struct care_case *one)
{
    const struct person *person = &one->file.person;
    const char *open = find_open(call, person->id), *where[LANG_COUNT];
    struct outline_part button = {.kind = OUTLINE_TOOL,
                                  .id = "care.raise",
                                  .icon = "whistle",
                                  .label =
                                      LT(call, open != NULL ? MSG_CARE_RAISED : MSG_CARE_RAISE)};
    if (open != NULL) {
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
    button.deed = ledger_deed(call, OP_WHISTLE, body, NULL, "alarm/one/" LEDGER_OP,
                              LT(call, MSG_ALARM_WHISTLED));
    return button;
}

/* The entry in the register may have been merged into another one. */
static bool find_file(struct store *store, const char *id, struct care_file *out)
{
    struct person kept;
    return care_file_find(store, merged_find_kept(store, id, &kept) ? kept.id : id, out) &&
           !out->is_over;
}

void care_alarm_note(struct application *a)
{
    struct care_file file;
    char id[2 * OP_ID_SIZE + 1];
    const char *person = a->kind == OP_WHISTLE ? row_text(a->body.json, "resident") : "";
    if (person[0] != '\0' && find_file(a->store, person, &file) &&
        str_equal(file.person.station, a->body.station)) {
        hex_encode(a->op->id.bytes, OP_ID_SIZE, id);
        care_event_add(a, file.person.id, OP_WHISTLE, id);
    }
}

/* The file that the alarm is about, while the alarm is open. */
static bool find_subject(struct ledger_call *call, const char *alarm, struct care_file *out)
{
    struct op_id id;
    const char *person = "";
    if (call->keys == NULL || !hex_decode(alarm, id.bytes, sizeof id.bytes)) {
        return false;
    }
    struct query *query =
        db_query(call->store->db,
                 "SELECT coalesce(o.body ->> 'resident', '') FROM op o JOIN alarm a ON a.id = ?2"
                 " WHERE o.id = ?1 AND o.kind = 'whistle' AND a.closed_at = 0",
                 "bs", id.bytes, sizeof id.bytes, alarm);
    while (query_next(query)) {
        person = arena_strdup(call->arena, query_text(query, 0));
    }
    return person[0] != '\0' && find_file(call->store, person, out) &&
           find_open(call, out->person.id) != NULL;
}

/* An officer who answers the alarm needs the door, as with a sensor's alarm. Only those who have
 * the right to the file get further. */
void care_alarm_describe(struct ledger_call *call, const char *alarm)
{
    struct care_file file;
    if (!find_subject(call, alarm, &file) || !care_works_at(call->member, file.person.station)) {
        return;
    }
    struct care_case one = {.file = file, .may = care_may(call->member, &file)};
    struct outline_part row = {.kind = OUTLINE_ROW,
                               .id = "care.resident",
                               .icon = "visit",
                               .line = care_steward_words(call, &file),
                               .is_personal = true};
    care_case_open(call, &one);
    row.label = care_join(call, one.label, one.address);
    if (one.may) {
        row.go = care_path(call, "enter", &one);
    } else if (care_may_be_steward(call->member, file.person.station)) {
        json_t *sealed = ledger_open(call, file.person.op);
        struct person_details details = person_details_take(sealed, call->arena);
        json_decref(sealed);
        row.label =
            LP(call, "%s %s", row.label, people_door_words(&details, call->lang, call->arena));
    }
    ledger_add(call, row);
}
