#include "features/care/page.h"

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/requests.h"
#include "core/staff/unconfirmed.h"
#include "core/store/internal.h"
#include "lib/db/rehearsal.h"

enum { LOOK_LASTS_S = 30 * MINUTE_S };

struct care_cases care_cases_of(struct ledger_call *call, bool is_over)
{
    struct care_files files = care_files_of(call->store, call->station, is_over, call->arena);
    struct care_cases cases = {arena_array(call->arena, files.n + 1, sizeof *cases.all), files.n};
    for (struct rehearsal r = db_rehearse(store_db(call->store), files.n); rehearsal_next(&r);) {
        (void)care_case_of(call, &files.all[r.i]);
    }
    for (size_t i = 0; i < files.n; i++) {
        cases.all[i] = care_case_of(call, &files.all[i]);
    }
    return cases;
}

bool care_is_mine(const struct ledger_call *call, const struct care_case *one)
{
    return one->may &&
           (one->file.steward[0] == '\0' || str_equal(one->file.steward, call->member->id));
}

bool care_owes(const struct ledger_call *call, const struct care_case *one, enum care_way way)
{
    const char *member = one->owed[way].member;
    return member[0] == '\0' ? one->may
                             : str_equal(member, call->member->id) &&
                                   (one->may || one->is_called || way == CARE_BY_CURTAIN);
}

bool care_case_may_enter(const struct ledger_call *call, const struct care_case *one,
                         enum care_way way, enum care_result result)
{
    return care_may_enter(call->member, &one->file, &one->standing, one->is_called, way, result);
}

struct care_case care_case_of(struct ledger_call *call, const struct care_file *file)
{
    struct care_case one = {.plan = catalogue_find_care(call->catalogue, file->person.station),
                            .file = *file,
                            .has_file = true,
                            .may = care_may(call->member, file)};
    care_stand(call->store, file, call->now, &one.standing);
    one.task = care_find_task(call->store, call->member, file, &one.standing, call->now);
    /* An account that awaits confirmation after a restore may be that of a dismissed steward. A
     * call that she does not make becomes an alert, which she can take. */
    if (one.task == CARE_TASK_CALL && !one.may && unconfirmed_is(call->store, call->member)) {
        one.task = CARE_TASK_NONE;
    }
    /* A kiosk would refuse the result of a task that only the hub knows of. */
    one.is_called =
        one.task != CARE_TASK_NONE && (call->is_browser || one.standing.alert != CARE_CALM);
    for (enum care_way way = 0; way < CARE_WAY_COUNT; way++) {
        one.owed[way] = care_find_owed_today(call->store, file, &one.standing, way, call->now);
    }
    return one;
}

void care_case_open(struct ledger_call *call, struct care_case *one)
{
    const struct person *person = &one->file.person;
    bool is_sent = (one->standing.alert != CARE_CALM || one->standing.is_unseen) &&
                   care_may_be_steward(call->member, person->station);
    bool owes_look = one->standing.is_unseen && care_owes(call, one, CARE_BY_CURTAIN);
    json_t *sealed =
        one->may || is_sent || one->is_called || owes_look ? ledger_open(call, person->op) : NULL;
    one->label = people_number_words(person, call->lang, call->arena);
    one->building = people_building_words(call->catalogue, call->lang, person->estate,
                                          person->building, call->arena);
    one->door = "";
    if (sealed != NULL) {
        struct person_details *details = arena_alloc(call->arena, sizeof *details);
        *details = person_details_take(sealed, call->arena);
        json_decref(sealed);
        if (!one->may && !is_sent) {
            details->name =
                call->is_browser && (one->task != CARE_TASK_NONE || owes_look) ? details->name : "";
            details->born = details->sex = details->classes = details->contact = "";
            if (!one->is_called) {
                details->phone = details->contact_phone = "";
            }
        }
        one->details = details;
        one->label = details->name[0] != '\0' ? details->name : one->label;
        one->door = people_door_words(details, call->lang, call->arena);
    }
    one->address = LP(call, "%s%s%s", one->building, one->door[0] != '\0' ? " " : "", one->door);
}

const char *care_find_whistle(struct ledger_call *call, const char *person)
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

/* ---- deeds ---- */

const char *care_path(struct ledger_call *call, const char *page, const struct care_case *one)
{
    return LP(call, "care/%s/%s", page, one->file.person.id);
}

json_t *care_body(const struct care_case *one)
{
    return json_pack("{ss}", "person", one->file.person.id);
}

struct care_report care_begin_report(const struct care_case *one, enum care_way way,
                                     enum care_result result)
{
    return (struct care_report){.way = way,
                                .result = result,
                                .says =
                                    care_find_says(result, care_find_shown_place(&one->standing))};
}

struct ledger_deed *care_entry_deed(struct ledger_call *call, const struct care_case *one,
                                    enum care_way way, enum care_result result, int32_t days_ago,
                                    json_t *sealed, const char *then)
{
    struct care_report report = care_begin_report(one, way, result);
    report.days_ago = days_ago;
    return care_report_deed(call, one, report, sealed, then);
}

static void set_number(json_t *body, const char *key, int64_t value)
{
    if (value != 0) {
        json_object_set_new(body, key, json_integer(value));
    }
}

static json_t *make_entry_body(const struct care_case *one, struct care_report report,
                               day_number day)
{
    bool is_trip = report.result == CARE_PLANNED;
    const char *way = care_way_word(report.way);
    json_t *body =
        json_pack("{ss ss ss si ss* ss*}", "person", one->file.person.id, "way", way, "result",
                  care_result_word(report.result == CARE_MET ? CARE_SEEN : report.result), "day",
                  (int)day, "exact_way", is_trip ? way : NULL, "says",
                  report.says != CARE_SAYS_BY_RESULT ? care_says_word(report.says) : NULL);
    set_number(body, "leaves", report.trip.leaves_on);
    set_number(body, is_trip ? "returns" : "back", report.trip.back_on);
    set_number(body, "late", report.days_ago > 0 && report.result != CARE_MOVED);
    set_number(body, "noted_at", report.noted_at);
    return body;
}

struct ledger_deed *care_report_deed(struct ledger_call *call, const struct care_case *one,
                                     struct care_report report, json_t *sealed, const char *then)
{
    day_number day = day_of_instant(call->now) - report.days_ago;
    enum care_result result = report.result;
    json_t *body = make_entry_body(one, report, day);
    const char *said =
        LF(call, MSG_CARE_ENTERED, care_day_words(call, day), care_say_report(call, report));
    const struct care_standing *standing = &one->standing;
    if (result == CARE_GOING) {
        said = LT(call, MSG_CARE_TAKEN);
    } else if (result == CARE_PLANNED) {
        said = LF(call, MSG_CARE_GOES_ON, care_say_report(call, report));
    } else if (result == CARE_NO_ANSWER && standing->alert == CARE_CALM &&
               standing->place == CARE_AT_HOME) {
        said = LF(call, MSG_CARE_RING_NEXT, said);
    } else if ((care_result_is_contact((int)result) || result == CARE_AWAY ||
                care_find_told_state((int)result, report.says) >= 0) &&
               care_find_whistle(call, one->file.person.id) != NULL) {
        said = LF(call, MSG_CARE_ALARM_STILL_OPEN, said);
        then = result != CARE_MOVED ? care_path(call, "help", one) : then;
    } else if (call->is_browser && one->may && report.says == CARE_SAYS_HOSPITAL &&
               report.days_ago == 0) {
        said = LF(call, MSG_CARE_ASKED_AGAIN, said, care_day_words(call, day + CARE_STAY_DAYS));
    }
    struct ledger_deed *deed = ledger_deed(call, OP_CARE_ENTER, body, sealed, then, said);
    deed->erase_days = one->plan->erase_days;
    return deed;
}

bool care_has_looked(struct ledger_call *call, const struct care_case *one)
{
    return db_int(call->store->db, 0,
                  "SELECT 1 FROM care_event WHERE person = ?1 AND kind IN('care_look', 'care_open')"
                  " AND member = ?2 AND at > ?3 LIMIT 1",
                  "ssi", one->file.person.id, call->member->id, call->now - LOOK_LASTS_S) != 0;
}

void care_lead_to_file(struct ledger_call *call, const struct care_case *one,
                       struct outline_part *part)
{
    const char *path = care_path(call, "file", one);
    if (call->keys == NULL || care_has_looked(call, one)) {
        part->go = path;
    } else {
        part->deed = ledger_deed(call, OP_CARE_LOOK, care_body(one), NULL, path,
                                 LT(call, MSG_CARE_LOOK_NOTED));
    }
}

struct care_assessment care_assessment_of(struct ledger_call *call, const struct care_case *one)
{
    struct care_assessment out = {NULL, 0};
    json_t *sealed = ledger_open(call, one->file.sealed);
    const json_t *needs = json_object_get(sealed, "needs");
    for (size_t i = 0; i < one->plan->abilities_len; i++) {
        if (str_equal(one->plan->abilities[i].id, row_text(sealed, "ability"))) {
            out.ability = &one->plan->abilities[i];
        }
    }
    for (size_t i = 0; i < one->plan->needs_len; i++) {
        for (size_t k = 0; k < json_array_size(needs); k++) {
            const char *id = json_string_value(json_array_get(needs, k));
            out.needs |= id != NULL && str_equal(id, one->plan->needs[i].id) ? 1U << i : 0U;
        }
    }
    json_decref(sealed);
    return out;
}

/* ---- words ---- */

const char *care_result_words(struct ledger_call *call, enum care_way way, enum care_result result)
{
    return way == CARE_BY_CALL && result == CARE_PHONED
               ? LT(call, MSG_CARE_SAFE)
               : text_word(call->lang, "care_result", care_result_word(result));
}

const char *care_say_report(struct ledger_call *call, struct care_report report)
{
    bool is_seen = report.result == CARE_SEEN || report.result == CARE_MET;
    if (report.result == CARE_PLANNED) {
        return report.trip.leaves_on == 0
                   ? LT(call, MSG_CARE_TRIP_OFF)
                   : LF(call, MSG_CARE_TRIP, care_day_words(call, report.trip.leaves_on),
                        care_day_words(call, report.trip.back_on));
    }
    if (report.result == CARE_AWAY && report.trip.back_on != 0) {
        return LF(call, MSG_FOLLOW_BACK_ON, care_day_words(call, report.trip.back_on));
    }
    if (care_result_is_contact((int)report.result) && report.says == CARE_SAYS_HOME) {
        return LT(call, is_seen ? MSG_CARE_SEEN_HOME : MSG_CARE_PHONED_HOME);
    }
    if (care_result_is_contact((int)report.result) && report.says == CARE_SAYS_HOSPITAL) {
        return LT(call, is_seen ? MSG_CARE_SEEN_HOSPITAL : MSG_CARE_REACHED_HOSPITAL);
    }
    return care_result_words(
        call, report.way, is_seen && report.says == CARE_SAYS_STILL_OUT ? CARE_MET : report.result);
}

bool care_stays_out(const struct care_standing *standing)
{
    return standing->place != CARE_AT_HOME && standing->expected_on == 0;
}

enum care_result care_put_usual_first(const struct care_standing *standing, enum care_result result)
{
    static const enum care_result pairs[][2] = {{CARE_SEEN, CARE_MET},
                                                {CARE_PHONED, CARE_ELSEWHERE}};
    for (size_t i = 0; care_stays_out(standing) && i < sizeof pairs / sizeof pairs[0]; i++) {
        if (result == pairs[i][0] || result == pairs[i][1]) {
            return pairs[i][result == pairs[i][0]];
        }
    }
    return result;
}

const char *care_label_result(struct ledger_call *call, const struct care_case *one,
                              enum care_way way, enum care_result result)
{
    const struct care_standing *standing = &one->standing;
    if (standing->place == CARE_IN_HOSPITAL && (result == CARE_AWAY || result == CARE_HOSPITAL)) {
        return LT(call, result == CARE_AWAY ? MSG_CARE_LEFT_HOSPITAL : MSG_CARE_STILL_HOSPITAL);
    }
    return result == CARE_AWAY && standing->expected_on != 0
               ? LT(call, MSG_CARE_NOT_BACK)
               : care_say_report(call, care_begin_report(one, way, result));
}

const char *care_day_words(struct ledger_call *call, day_number day)
{
    day_number today = day_of_instant(call->now);
    instant at = instant_of_day(day, 0);
    return day == today - 1 ? LT(call, MSG_CARE_YESTERDAY)
           : day == today || day == today + 1
               ? text_day_near(call->arena, call->lang, at, call->now)
           : day < today - CARE_REACH_DAYS ? text_date_year(call->arena, call->lang, at)
                                           : text_date(call->arena, call->lang, at);
}

const char *care_steward_words(struct ledger_call *call, const struct care_file *file)
{
    return file->steward[0] != '\0'
               ? LF(call, MSG_CARE_STEWARD_IS, ledger_member_name(call, file->steward))
               : LT(call, MSG_CARE_NO_STEWARD);
}

const char *care_rhythm_words(struct ledger_call *call, const struct care_kind *kind)
{
    return kind->every_days == 1 ? LT(call, MSG_CARE_DAILY)
                                 : LF(call, MSG_CARE_EVERY, LN(call, kind->every_days));
}

const char *care_join(struct ledger_call *call, const char *first, const char *second)
{
    return LP(call, "%s%s%s", first, first[0] != '\0' && second[0] != '\0' ? " · " : "", second);
}

/* ---- parts ---- */

void care_tab(struct ledger_call *call, const char *id, const char *label, bool is_chosen,
              const char *go)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_TAB,
                                           .id = id,
                                           .label = label,
                                           .state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                           .go = go});
}

void care_tool(struct ledger_call *call, const char *id, const char *icon, const char *label,
               const char *go)
{
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_TOOL, .id = id, .icon = icon, .label = label, .go = go});
}

const char *care_read_notes(struct ledger_call *call, int64_t op)
{
    json_t *sealed = ledger_open(call, op);
    const char *notes = care_join(
        call, row_text(json_object_get(sealed, "notes"), call->lang == LANG_EN ? "en" : "zh"),
        row_text(sealed, "words"));
    json_decref(sealed);
    return notes;
}
