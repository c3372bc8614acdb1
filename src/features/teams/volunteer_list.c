/* The list of volunteers and students; and the same to tick who helped at an event. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/consent.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/teams.h"
#include "core/parse/person_name.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/teams/content.h"
#include "features/teams/measure_sql.h"
#include "features/teams/pages.h"
#include "features/teams/recap.h"
#include "features/teams/volunteer.h"
#include "lib/db/rehearsal.h"

enum { FOUND_FROM = 8 };

#define VOLUNTEER_COLUMNS "SELECT v.id, v.op, v.is_student"

/* False: the name does not open. */
static bool read_volunteer(struct ledger_call *call, struct query *query, struct volunteer *out)
{
    json_t *opened = ledger_open(call, query_int(query, 1));
    *out = (struct volunteer){.id = arena_strdup(call->arena, query_text(query, 0)),
                              .name = arena_strdup(call->arena, row_text(opened, "name")),
                              .is_student = query_int(query, 2) != 0};
    json_decref(opened);
    return out->name[0] != '\0';
}

bool volunteer_open(struct ledger_call *call, const char *id, struct volunteer *out)
{
    struct query *query =
        db_query(call->store->db, VOLUNTEER_COLUMNS VOLUNTEER_NAMED " AND v.id = ?2", "ss",
                 call->station, id);
    bool is_there = query_next(query) && read_volunteer(call, query, out);
    query_end(query);
    return is_there;
}

const char *volunteers_at(struct ledger_call *call, const char *event)
{
    size_t room = (size_t)db_int(
        call->store->db, 0, "SELECT count(*) FROM volunteer_hours WHERE event = ?1", "s", event);
    const char **names = (const char **)arena_array(call->arena, room + 1, sizeof *names);
    size_t n = 0;
    struct volunteer one;
    struct query *query =
        db_query(call->store->db,
                 VOLUNTEER_COLUMNS " FROM volunteer_hours h JOIN volunteer v ON v.id = h.volunteer"
                                   " WHERE h.event = ?1 ORDER BY v.op",
                 "s", event);
    while (n < room && query_next(query)) {
        if (read_volunteer(call, query, &one)) {
            names[n++] = one.name;
        }
    }
    query_end(query);
    return n > 0 ? text_join(call->arena, call->lang, names, n) : "";
}

static const struct ledger_deed *volunteer_deed(struct ledger_call *call,
                                                struct volunteer volunteer, const char *then)
{
    bool is_to_tick = str_equal(call->args[0], "at"); /* being added gives no hours yet */
    json_t *body = json_pack("{ss sb ss* ss*}", "station", call->station, "student",
                             volunteer.is_student, "op", volunteer.id, "from", volunteer.from);
    struct ledger_deed *deed =
        ledger_deed(call, OP_VOLUNTEER, body, json_pack("{ss}", "name", volunteer.name), then,
                    LT(call, is_to_tick ? MSG_VOLUNTEER_ADDED_TICK : MSG_RECAP_SAVED));
    deed->erase_days = VOLUNTEER_KEPT_DAYS;
    return deed;
}

const struct ledger_deed *volunteer_hours_deed(struct ledger_call *call, const char *id,
                                               const char *event, int32_t minutes, const char *then)
{
    return ledger_deed(
        call, OP_VOLUNTEER_HOURS,
        json_pack("{ss ss si si}", "op", id, "event", event, "minutes", minutes, "alone", 1), NULL,
        then, LT(call, minutes > 0 ? MSG_RECAP_SAVED : MSG_VOLUNTEER_HOURS_GONE));
}

const char *volunteer_say_other_hours(struct ledger_call *call, const char *id, const char *event,
                                      day_number day)
{
    int64_t minutes = db_int(
        call->store->db, 0,
        "SELECT sum(minutes) FROM volunteer_hours WHERE volunteer = ?1 AND day = ?2 AND event <> ?3",
        "sis", id, (int64_t)day, event);
    return minutes > 0 ? LF(call, MSG_VOLUNTEER_OTHER_HOURS, teams_hours(call, minutes)) : NULL;
}

/* ---- the list ---- */

struct list {
    const char *path;
    const struct recap *event; /* NULL: it is the list itself */
    const char *sought;        /* part of a name, or "" */
};

/* At the list's event, or in all. */
static int64_t count_minutes(struct db *db, const struct list *list, const char *id)
{
    return list->event == NULL
               ? db_int(db, 0, "SELECT sum(minutes) FROM volunteer_hours WHERE volunteer = ?1", "s",
                        id)
               : db_int(db, 0,
                        "SELECT minutes FROM volunteer_hours WHERE volunteer = ?1 AND event = ?2",
                        "ss", id, list->event->event);
}

/* Only names are kept, so namesakes are told apart by their hours. */
static const char *describe_namesake(struct ledger_call *call, const char *id)
{
    struct query *row = db_query(
        call->store->db, "SELECT min(day), sum(minutes) FROM volunteer_hours WHERE volunteer = ?1",
        "s", id);
    const char *words =
        query_next(row) && query_int(row, 1) > 0
            ? LF(call, MSG_VOLUNTEER_NAMESAKE, teams_day(call, (day_number)query_int(row, 0)),
                 teams_hours(call, query_int(row, 1)))
            : LT(call, MSG_VOLUNTEER_NAMESAKE_NEW);
    query_end(row);
    return words;
}

static void put_row(struct ledger_call *call, const struct list *list, const struct volunteer *one,
                    size_t number, bool has_namesake)
{
    struct db *db = call->store->db;
    struct outline_part row = {.kind = OUTLINE_ROW,
                               .id = LP(call, "volunteer.%zu", number),
                               .label = one->name,
                               .line = one->is_student ? LT(call, MSG_VOLUNTEER_STUDENT) : NULL,
                               .is_personal = true};
    const char *kind = LT(call, one->is_student ? MSG_VOLUNTEER_STUDENT : MSG_VOLUNTEER_ONE);
    if (has_namesake) {
        row.line = kind = LP(call, "%s · %s", kind, describe_namesake(call, one->id));
    }
    if (number == 1) {
        ROW_HEADS(call, MSG_VOLUNTEER_NAME, MSG_MATCHING_KIND,
                  list->event == NULL ? MSG_VOLUNTEER_SUM : MSG_VOLUNTEER_HOW_LONG);
    }
    if (list->event == NULL) {
        int64_t sum = count_minutes(db, list, one->id);
        row.tag = teams_hours(call, sum);
        row.go = LP(call, "volunteers/one/%s", one->id);
        ROW_ADD(call, row, kind);
        row_add_opener(call, &row, "hours", LT(call, MSG_VOLUNTEER_HOURS_ADD),
                       LP(call, "%s/add", row.go));
        if (sum > 0 && call->is_browser) {
            teams_lead(call, OUTLINE_BUTTON, LP(call, "%s.paper", row.id), MSG_VOLUNTEER_PAPER,
                       LP(call, "%s/paper", row.go));
        }
        return;
    }
    int64_t minutes = count_minutes(db, list, one->id);
    row.tag = minutes > 0 ? teams_hours(call, minutes) : LT(call, MSG_VOLUNTEER_ABSENT);
    row.tone = minutes > 0 ? OUTLINE_GOOD : OUTLINE_INFO;
    const char *other =
        volunteer_say_other_hours(call, one->id, list->event->event, list->event->day);
    if (other != NULL) {
        row.line = kind = LP(call, "%s · %s", kind, other);
    }
    row.deed = volunteer_hours_deed(call, one->id, list->event->event,
                                    minutes > 0 ? 0 : list->event->minutes, NULL);
    row_add_doing(call, row, minutes > 0 ? MSG_ROSTER_UNDO : MSG_ROSTER_CAME, &kind, 1);
}

/* The newest first: an order that no tick changes under the finger. */
static void put_rows(struct ledger_call *call, const struct list *list, size_t most)
{
    struct volunteer *all = arena_array(call->arena, most + 1, sizeof *all);
    struct volunteer one;
    size_t n = 0;
    struct query *query =
        db_query(call->store->db, VOLUNTEER_COLUMNS VOLUNTEER_NAMED " ORDER BY v.op DESC", "s",
                 call->station);
    for (struct rehearsal r = query_rehearse(query); rehearsal_next(&r);) {
        (void)read_volunteer(call, query, &one);
        (void)count_minutes(call->store->db, list, one.id);
        (void)describe_namesake(call, one.id);
    }
    while (n < most && query_next(query)) {
        if (!read_volunteer(call, query, &one) || !person_name_contains(one.name, list->sought)) {
            continue;
        }
        all[n++] = one;
    }
    query_end(query);
    for (size_t i = 0; i < n; i++) {
        size_t same = 0;
        for (size_t k = 0; k < n; k++) {
            same += person_name_equal(all[i].name, all[k].name);
        }
        put_row(call, list, &all[i], i + 1, same > 1);
    }
    if (n == 0) {
        ledger_note(
            call, OUTLINE_INFO,
            LT(call, list->sought[0] != '\0' ? MSG_VOLUNTEER_NOT_FOUND : MSG_VOLUNTEER_NONE),
            LT(call, MSG_VOLUNTEER_NONE_DO));
    }
}

static void show_list(struct ledger_call *call, struct list *list)
{
    if (list->event != NULL) {
        ledger_title(call, LT(call, call->is_browser ? MSG_RECAP_VOLUNTEERS : MSG_VOLUNTEER_WHO),
                     teams_event_name(call, list->event->event));
        call->page.up = LP(call, "events/one/%s", list->event->event);
    } else {
        ledger_title(call, LT(call, MSG_VOLUNTEER_TITLE), NULL);
    }

    if (call->keys == NULL) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_VOLUNTEER_OFFLINE),
                    LT(call, MSG_VOLUNTEER_OFFLINE_DO));
        return;
    }
    int64_t count =
        db_int(call->store->db, 0, "SELECT count(*)" VOLUNTEER_NAMED, "s", call->station);
    if (count >= FOUND_FROM) {
        list->sought = ledger_search(call, LT(call, MSG_VOLUNTEER_FIND));
    }
    ledger_add(call,
               (struct outline_part){.kind = list->event != NULL ? OUTLINE_TOOL : OUTLINE_MAIN,
                                     .id = "volunteers.add",
                                     .icon = "plus",
                                     .label = LT(call, MSG_VOLUNTEER_ADD),
                                     .go = LP(call, "%s/name", list->path),
                                     .opens_here = true});
    put_rows(call, list, (size_t)count);
    if (list->event != NULL) {
        teams_lead(call, OUTLINE_MAIN, "volunteers.done", MSG_RECAP_CHOSEN,
                   LP(call, "events/one/%s", list->event->event));
    }
}

void volunteer_put_form(struct ledger_call *call, struct volunteer known, const char *then)
{
    const struct ledger_option kinds[] = {
        {.id = "resident", .label = LT(call, MSG_VOLUNTEER_AS_RESIDENT)},
        {.id = "student", .label = LT(call, MSG_VOLUNTEER_AS_STUDENT)}};
    struct consent_facts consent = {.subject = CONSENT_VOLUNTEER,
                                    .erase_days = VOLUNTEER_KEPT_DAYS};
    struct volunteer one = known;
    one.name = ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_TEXT,
                                                        .name = "name",
                                                        .label = LT(call, MSG_VOLUNTEER_NAME),
                                                        .hint = LT(call, MSG_VOLUNTEER_NAME_HINT),
                                                        .stored = known.name,
                                                        .is_default = known.from != NULL,
                                                        .most = VOLUNTEER_NAME_MOST});
    one.is_student =
        str_equal(ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                           .name = "kind",
                                                           .label = LT(call, MSG_MATCHING_KIND),
                                                           .stored = kinds[known.is_student].id,
                                                           .is_default = known.id == NULL,
                                                           .options = kinds,
                                                           .options_len = 2}),
                  "student");
    ledger_note(call, OUTLINE_INFO, LT(call, MSG_VOLUNTEER_TELL),
                consent_word_paragraph(&consent, call->lang, call->arena));
    ledger_submit(call, "volunteer.save", LT(call, MSG_RECAP_SAVE),
                  volunteer_deed(call, one, then));
}

static bool came_by(struct ledger_call *call, const char *ticket)
{
    return db_int(call->store->db, 0,
                  "SELECT 1 FROM volunteer v CROSS JOIN op o ON o.n = v.op"
                  " WHERE v.station = ?1 AND o.body ->> 'from' = ?2 LIMIT 1",
                  "ss", call->station, ticket) != 0;
}

bool volunteer_is_awaited(struct ledger_call *call, const char *ticket, const char *kind)
{
    for (size_t i = 0; call->keys != NULL && i < catalogue_len(call->catalogue, CONTENT_TEAM);
         i++) {
        const struct team *team = &catalogue_teams(call->catalogue)[i];
        if (!team->does_perform && str_equal(team->join, kind)) {
            return (teams_are_kept(call) || !ledger_may(call, RIGHT_EDIT, "")) &&
                   !came_by(call, ticket);
        }
    }
    return false;
}

/* Only the member who has the request reads its name without giving a reason. */
static bool show_applicant(struct ledger_call *call, const char *ticket)
{
    ledger_title(call, LT(call, MSG_NEXT_STEP_ENTER), NULL);
    call->page.up = "volunteers";
    if (came_by(call, ticket)) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_NEXT_STEP_LISTED), NULL);
        teams_lead(call, OUTLINE_MAIN, "volunteer.matter", MSG_REQUESTS_BACK,
                   LP(call, LEDGER_TO_MATTER "%s", ticket));
        return true;
    }
    struct query *row =
        db_query(call->store->db,
                 "SELECT r.op, r.kind, r.owner FROM request r JOIN kiosk k ON k.id = r.kiosk"
                 " WHERE r.ticket = ?1 AND k.station = ?2 AND " REQUEST_IS_OPEN,
                 "ss", ticket, call->station);
    bool is_awaited = query_next(row) &&
                      !retired_is_discreet(call->store, true, query_text(row, 1)) &&
                      volunteer_is_awaited(call, ticket, query_text(row, 1));
    if (is_awaited) {
        json_t *person = str_equal(query_text(row, 2), call->member->id)
                             ? ledger_open(call, query_int(row, 0))
                             : NULL;
        const char *path = LP(call, "volunteers/from/%s", ticket);
        const char *name = arena_strdup(call->arena, row_text(person, "name"));
        ledger_form(call, MSG_VOLUNTEER_ADD, path);
        volunteer_put_form(call, (struct volunteer){.name = name, .from = ticket}, path);
        json_decref(person);
    }
    query_end(row);
    return is_awaited;
}

static bool show(struct ledger_call *call)
{
    struct recap event;
    struct list list = {.path = "volunteers", .sought = ""};
    const char *step = call->args[0];
    if (!teams_are_kept(call)) {
        return false;
    }
    if (str_equal(step, "one")) {
        return volunteer_page_show(call);
    }
    if (str_equal(step, "from")) {
        return show_applicant(call, call->args[1]);
    }
    if (str_equal(step, "at")) {
        if (!recap_find(call->store, call->args[1], call->arena, &event) || event.minutes == 0) {
            return false;
        }
        list = (struct list){LP(call, "volunteers/at/%s", event.event), &event, ""};
        step = call->args[2];
    }
    if (str_equal(step, "name") || str_equal(step, "new")) {
        ledger_form(call, MSG_VOLUNTEER_ADD, NULL);
        ledger_title(call, LT(call, MSG_VOLUNTEER_ADD), NULL);
        volunteer_put_form(call, (struct volunteer){0},
                           list.event != NULL ? list.path : "volunteers/one/" LEDGER_OP);
        return true;
    }
    if (step[0] != '\0') {
        return false;
    }
    show_list(call, &list);
    return true;
}

static void offer(struct ledger_call *call)
{
    if (teams_are_kept(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "volunteers",
                                               .icon = "stamp",
                                               .label = LT(call, MSG_VOLUNTEER_TITLE),
                                               .line = LT(call, MSG_VOLUNTEER_LINE),
                                               .go = "volunteers"});
    }
}

const struct ledger volunteer_ledger = {"volunteers", offer, NULL, show};
