/* 吹哨 as staff see it:
 *
 *   alarm                              what is open, what to raise, the last month's
 *   alarm/one/ID                       one of them, with its moves
 *   alarm/one/ID/RESULT                asks before it is closed with that result
 *   alarm/new/KIND[/AREA[/SPOT[/MINUTES]]]   AREA: here, other, e.ESTATE or r.ROAD */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/content/catalogue/presence.h"
#include "core/domain/request_sql.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/phrase.h"
#include "core/pages/ringing.h"
#include "core/pages/table.h"
#include "features/emergency/alarm_names.h"
#include "features/emergency/content.h"
#include "features/emergency/cry.h"
#include "features/emergency/life.h"
#include "features/emergency/pages.h"
#include "features/emergency/press.h"
#include "lib/db/db.h"

enum { REMINDED_MAX = 4, PAST_DAYS = 31 };
enum { SOON_MINUTES = 30, LATER_MINUTES = 120 };

const char *alarm_words(const struct alarm *alarm, struct text station_name, const char *here,
                        enum lang lang, struct arena *arena)
{
    const char *name = text_in(station_name, lang);
    if (alarm->kind[0] == '\0') {
        return text_fmt(arena, lang, MSG_ALARM_SOS_AT, name);
    }
    const char *what = text_in((struct text){alarm->what[LANG_ZH], alarm->what[LANG_EN]}, lang);
    if (cry_is(alarm)) {
        return what;
    }
    const char *words =
        arena_printf(arena, "%s · %s", what,
                     text_in((struct text){alarm->where[LANG_ZH], alarm->where[LANG_EN]}, lang));
    return str_equal(alarm->station, here)
               ? words
               : text_fmt(arena, lang, MSG_ALARM_NEXT_DOOR, name, words);
}

static const char *name_of(struct ledger_call *call, const char *member)
{
    char name[MEMBER_NAME_SIZE];
    struct member account;
    if (member_find_any(call->store, member, &account)) {
        return LP(call, "%s", alarm_names_show(&account, call->member->station, call->lang));
    }
    return LP(call, "%s", alarm_names_find(call->store, member, name) ? name : member);
}

static struct alarm_origin origin_of(struct ledger_call *call, const struct alarm *alarm)
{
    return alarm_names_find_origin(call->store, call->catalogue, alarm, call->arena);
}

static const char *moment(struct ledger_call *call, instant at)
{
    return at != 0 ? text_moment(call->arena, call->lang, at, call->now) : NULL;
}

/* “李姐 · 今天 14:32” */
static const char *by_whom(struct ledger_call *call, const char *member, instant at)
{
    return at == 0 || member[0] == '\0'
               ? moment(call, at)
               : LP(call, "%s · %s", name_of(call, member), moment(call, at));
}

const char *alarm_say_state(struct ledger_call *call, const struct alarm *alarm)
{
    if (alarm->closed_at != 0) {
        return text_word(call->lang, "alarm_result", alarm->result);
    }
    if (alarm_is_overdue(call->store, alarm, call->now)) {
        return LF(call, MSG_FOLLOW_NOT_ARRIVED, name_of(call, alarm->taken_by));
    }
    bool is_there = alarm_find_arrival(call->store, alarm) != 0;
    const char *who = alarm->taken_at == 0 ? LT(call, MSG_ALARM_NOBODY)
                                           : LF(call,
                                                is_there            ? MSG_ALARM_THERE
                                                : alarm->is_by_link ? MSG_ALARM_GOING_BY_LINK
                                                                    : MSG_ALARM_GOING,
                                                name_of(call, alarm->taken_by));
    if (is_there || cry_is(alarm)) {
        return who;
    }
    instant pressed_at = press_find_last(call->store, alarm);
    if (pressed_at != 0) {
        who = LP(call, "%s · %s", who, LF(call, MSG_ALARM_PRESSED_AGAIN, moment(call, pressed_at)));
    }
    return LP(call, "%s · %s", who,
              LF(call, call->now > alarm->due_at ? MSG_ALARM_WAS_DUE : MSG_ALARM_DUE,
                 moment(call, alarm->due_at)));
}

static struct outline_part row_of(struct ledger_call *call, const struct alarm *alarm,
                                  const char *id)
{
    bool is_open = alarm->closed_at == 0;
    return (struct outline_part){
        .kind = OUTLINE_ROW,
        .id = id,
        .icon = is_open ? "whistle" : NULL,
        .label =
            alarm_words(alarm, origin_of(call, alarm).name, call->station, call->lang, call->arena),
        .line = is_open ? alarm_say_state(call, alarm) : moment(call, alarm->raised_at),
        .tag = is_open ? LT(call, alarm->is_by_link ? MSG_ALARM_TO_CONFIRM : MSG_LEDGER_URGENT)
                       : alarm_say_state(call, alarm),
        .tone = is_open ? OUTLINE_WRONG : OUTLINE_INFO,
        .mark = is_open && alarm->is_by_link ? OUTLINE_YELLOW : OUTLINE_UNMARKED,
        .state = is_open && alarm->taken_at == 0 ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
        .go = LP(call, "alarm/one/%s", alarm->id)};
}

static size_t put_open(struct ledger_call *call, size_t most)
{
    struct alarm *open = NULL;
    size_t n = alarm_list_all(call->store, call->station, 0, call->arena, &open), shown = 0;
    /* First those that nobody has taken, then those that wait for a confirmation. */
    for (int rank = 0; rank <= 2; rank++) {
        for (size_t i = 0; i < n && shown < most; i++) {
            if (rank == (open[i].taken_at == 0 ? 0 : open[i].is_by_link ? 1 : 2)) {
                ledger_add(call, row_of(call, &open[i], LP(call, "alarm.%zu", ++shown)));
            }
        }
    }
    return n;
}

size_t alarm_list_discreet(struct store *store, const struct member *member, const char *station,
                           struct arena *arena, struct alarm **out)
{
    size_t n = life_list_discreet(store, member, arena, out), kept = 0;
    for (size_t i = 0; i < n; i++) {
        if (str_equal((*out)[i].station, station)) {
            (*out)[kept++] = (*out)[i];
        }
    }
    return kept;
}

static void put_discreet(struct ledger_call *call)
{
    struct alarm *open = NULL;
    size_t n = alarm_list_discreet(call->store, call->member, call->station, call->arena, &open);
    for (size_t i = 0; i < n; i++) {
        ledger_add(call, row_of(call, &open[i], LP(call, "discreet.%zu", i + 1)));
    }
}

static void show_all(struct ledger_call *call, const struct emergency *emergency)
{
    struct alarm *past = NULL;
    ledger_title(call, LT(call, MSG_ALARM_TITLE), LT(call, MSG_ALARM_LINE));
    if (call->is_browser) { /* Bystanders can read a kiosk's screen. */
        put_discreet(call);
    }
    put_open(call, SIZE_MAX);
    if (emergency != NULL) {
        ledger_heading(call, LT(call, MSG_ALARM_WHAT));
    }
    for (size_t i = 0; emergency != NULL && i < emergency->alarms_len; i++) {
        const struct alarm_kind *kind = &emergency->alarms[i];
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = LP(call, "kind.%s", kind->id),
                                               .icon = kind->icon,
                                               .label = text_in(kind->name, call->lang),
                                               .go = LP(call, "alarm/new/%s", kind->id)});
    }
    size_t n = alarm_list_all(call->store, call->station, call->now - PAST_DAYS * (instant)DAY_S,
                              call->arena, &past);
    for (size_t i = 0; i < n; i++) {
        if (i == 0) {
            ledger_heading(call, LT(call, MSG_ALARM_PAST));
            ledger_column(call, LT(call, MSG_TABLE_WHAT));
            ledger_column(call, LT(call, MSG_TABLE_WHEN));
            ledger_column(call, LT(call, MSG_TABLE_WHO));
        }
        ledger_add(call, row_of(call, &past[i], LP(call, "past.%zu", i + 1)));
        ledger_value(call, moment(call, past[i].raised_at));
        ledger_value(call, past[i].taken_at != 0 ? name_of(call, past[i].taken_by) : NULL);
    }
}

/* ---- one ---- */

static const char *const results[] = {ALARM_SETTLED, ALARM_PASSED, ALARM_FALSE};
enum { RESULTS = sizeof results / sizeof results[0] };

static void put_closings(struct ledger_call *call, const struct alarm *alarm)
{
    ledger_heading(call, LT(call, MSG_ALARM_END));
    for (size_t i = 0; i < RESULTS; i++) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_TOOL,
                                         .id = LP(call, "alarm.%s", results[i]),
                                         .label = text_word(call->lang, "alarm_result", results[i]),
                                         .go = LP(call, "alarm/one/%s/%s", alarm->id, results[i])});
    }
}

/* Closing silences the alarm for everybody and cannot be undone, so it has a page of its own. */
static bool show_closing(struct ledger_call *call, const struct alarm *alarm, const char *result)
{
    size_t i = 0;
    while (i < RESULTS && !str_equal(results[i], result)) {
        i++;
    }
    if (i == RESULTS || alarm->closed_at != 0) {
        return false;
    }
    const char *back = LP(call, "alarm/one/%s", alarm->id);
    ledger_title(
        call, LT(call, MSG_ALARM_END_ASK),
        alarm_words(alarm, origin_of(call, alarm).name, call->station, call->lang, call->arena));
    ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_ALARM_END_NOTE),
                alarm->taken_at == 0 ? LT(call, MSG_ALARM_END_UNTAKEN) : NULL);
    ledger_fact(call, LT(call, MSG_ALARM_END_RESULT),
                text_word(call->lang, "alarm_result", result));
    ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                           .id = "alarm.keep",
                                           .label = LT(call, MSG_ALARM_END_NOT),
                                           .go = back});
    ledger_add(call,
               (struct outline_part){
                   .kind = OUTLINE_MAIN,
                   .id = "alarm.end",
                   .icon = "check",
                   .label = LT(call, MSG_ALARM_END_DO),
                   .deed = ledger_deed(call, OP_ALARM_CLOSE,
                                       json_pack("{s:s, s:s}", "op", alarm->id, "result", result),
                                       NULL, back, LT(call, MSG_ALARM_CLOSED))});
    return true;
}

static void put_confirming(struct ledger_call *call, const struct alarm *alarm)
{
    bool is_own = str_equal(alarm->link_by, call->member->id);
    json_t *body = json_pack("{s:s, s:s, s:I}", "op", alarm->id, "to", alarm->link_by, "link_at",
                             (json_int_t)alarm->link_at);
    ledger_add(call,
               (struct outline_part){
                   .kind = OUTLINE_MAIN,
                   .id = "alarm.confirm",
                   .icon = "check",
                   .label = is_own ? LT(call, MSG_ALARM_CONFIRM_OWN)
                                   : LF(call, MSG_ALARM_CONFIRM, name_of(call, alarm->link_by)),
                   .deed = ledger_deed(call, OP_ALARM_TAKE, body, NULL, NULL,
                                       LT(call, MSG_ALARM_CONFIRMED))});
}

static void put_link_note(struct ledger_call *call, const struct alarm *alarm)
{
    const char *name = name_of(call, alarm->link_by);
    if (alarm->is_by_link) {
        ledger_note(
            call, OUTLINE_CAUTION, LF(call, MSG_ALARM_CONFIRM_NOTE, name),
            LF(call, MSG_ALARM_CONFIRM_HINT, text_clock(call->arena, alarm_confirm_by(alarm))));
    } else if (alarm->taken_at == 0 && alarm->lapsed_at != 0 &&
               alarm->link_at > alarm->dropped_at) {
        ledger_note(call, OUTLINE_WRONG, LF(call, MSG_ALARM_LAPSED, name), NULL);
    } else if (alarm->taken_at == 0 && alarm->dropped_at != 0) {
        ledger_note(call, OUTLINE_WRONG, LT(call, MSG_FOLLOW_DROPPED), NULL);
    } else if (alarm_is_overdue(call->store, alarm, call->now)) {
        bool is_own = str_equal(alarm->taken_by, call->member->id);
        ledger_note(call, OUTLINE_WRONG, LT(call, MSG_FOLLOW_OVERDUE_NOTE),
                    LT(call, is_own ? MSG_FOLLOW_OVERDUE_OWN : MSG_FOLLOW_OVERDUE_OTHER));
    }
}

static void put_facts(struct ledger_call *call, const struct alarm *alarm)
{
    bool is_confirmed = alarm->confirmed_by[0] != '\0';
    ledger_fact(call, LT(call, MSG_ALARM_RAISED),
                by_whom(call, alarm->raised_by, alarm->raised_at));
    struct alarm_origin origin = origin_of(call, alarm);
    const char *address =
        text_in(text_is_empty(origin.address) ? origin.name : origin.address, call->lang);
    if (alarm->kind[0] == '\0') {
        ledger_fact(call, LT(call, MSG_ALARM_LINK_WHERE),
                    kiosk_name_at(call->arena, call->lang, address,
                                  kiosk_name(call->store, call->arena, call->lang, alarm->kiosk)));
    } else if (!str_equal(alarm->station, call->station) &&
               alarm_names_is_at_origin(alarm, &origin)) {
        ledger_fact(call, LT(call, MSG_ALARM_LINK_WHERE), address);
    }
    ledger_fact(call, LT(call, MSG_ALARM_BY_LINK), by_whom(call, alarm->link_by, alarm->link_at));
    if (!alarm->is_by_link && !(is_confirmed && alarm->taken_at == alarm->link_at)) {
        ledger_fact(call, LT(call, MSG_ALARM_TAKEN),
                    by_whom(call, alarm->taken_by, alarm->taken_at));
    }
    ledger_fact(call, LT(call, MSG_ALARM_CONFIRMED_BY),
                is_confirmed ? name_of(call, alarm->confirmed_by) : NULL);
    ledger_fact(call, LT(call, MSG_ALARM_ARRIVED), moment(call, alarm->arrived_at));
    ledger_fact(call, LT(call, MSG_ALARM_END), by_whom(call, alarm->closed_by, alarm->closed_at));
}

/* Only what concerns this station is shown. */
static bool find_concerning(struct ledger_call *call, const char *id, struct alarm *out)
{
    return alarm_find(call->store, id, out) &&
           alarm_concerns(call->store, out->station, call->station) &&
           (!out->is_discreet || alarm_may_answer(call->store, out, call->member) ||
            cry_lacks_reader(call->store, out, call->member));
}

/* Staff of a neighbouring station cannot open the request. */
static void put_whom_to_ask(struct ledger_call *call, const struct alarm *alarm)
{
    const struct station *station = catalogue_find_station(call->catalogue, alarm->station);
    const char *name = text_in(origin_of(call, alarm).name, call->lang);
    const char *phone =
        station != NULL ? presence_find(call->catalogue, station, call->now).phone.number : "";
    if (alarm->closed_at == 0) {
        ledger_note(call, OUTLINE_CAUTION, LF(call, MSG_DANGER_ASK_STATION, name),
                    phone[0] != '\0' ? LF(call, MSG_ESCALATION_PHONE, phone) : NULL);
    }
}

static void put_request(struct ledger_call *call, const struct alarm *alarm)
{
    if (alarm->ticket[0] == '\0') {
        return;
    }
    if (!str_equal(alarm->station, call->station)) {
        put_whom_to_ask(call, alarm);
        return;
    }
    if (alarm->closed_at == 0 &&
        db_int(store_db(call->store), 0,
               "SELECT 1 FROM request r WHERE ticket = ?1 AND NOT " REQUEST_IS_AWAITED, "s",
               alarm->ticket) != 0) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_DANGER_REQUEST_ENDED),
                    LT(call, MSG_DANGER_REQUEST_ENDED_HINT));
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "alarm.request",
                                           .icon = "doc",
                                           .label = LT(call, MSG_DANGER_SEE_REQUEST),
                                           .go = LP(call, LEDGER_TO_MATTER "%s", alarm->ticket)});
}

/* This comes after the buttons, so that a long list does not push them onto a second page. */
static void put_other_features(struct ledger_call *call, const struct alarm *alarm)
{
    for (const struct mechanism *const *one = call->catalogue->features; *one != NULL; one++) {
        if ((*one)->describe_alarm != NULL) {
            (*one)->describe_alarm(call, alarm->id);
        }
    }
}

static void put_taking(struct ledger_call *call, const struct alarm *alarm,
                       enum outline_part_kind kind, enum msg label, const char *said)
{
    instant after = alarm_is_overdue(call->store, alarm, call->now) ? alarm_last_taking(alarm)
                                                                    : alarm->dropped_at;
    json_t *body = json_pack("{s:s}", "op", alarm->id);
    if (after != 0) {
        json_object_set_new(body, "after", json_integer(after));
    }
    ledger_add(call, (struct outline_part){
                         .kind = kind,
                         .id = "alarm.take",
                         .icon = kind == OUTLINE_MAIN ? "check" : NULL,
                         .label = LT(call, label),
                         .deed = ledger_deed(call, OP_ALARM_TAKE, body, NULL, NULL, said)});
}

/* `body` is taken over. */
static void put_arriving(struct ledger_call *call, enum outline_part_kind kind, const char *id,
                         const char *label, json_t *body)
{
    ledger_add(call, (struct outline_part){.kind = kind,
                                           .id = id,
                                           .icon = kind == OUTLINE_MAIN ? "check" : NULL,
                                           .label = label,
                                           .deed = ledger_deed(call, OP_ALARM_ARRIVE, body, NULL,
                                                               NULL, LT(call, MSG_ALARM_NOTED))});
}

/* A colleague says either that she is there herself, which makes the alarm hers, or that the taker
 * is. */
static void put_colleague_arriving(struct ledger_call *call, const struct alarm *alarm)
{
    put_arriving(
        call, OUTLINE_TOOL, "alarm.arrive", LT(call, MSG_ALARM_ARRIVE_FIRST),
        json_pack("{s:s, s:I}", "op", alarm->id, "after", (json_int_t)alarm_last_taking(alarm)));
    put_arriving(call, OUTLINE_TOOL, "alarm.there",
                 LF(call, MSG_ALARM_THERE, name_of(call, alarm->taken_by)),
                 json_pack("{s:s}", "op", alarm->id));
}

static void put_moves(struct ledger_call *call, const struct alarm *alarm)
{
    bool is_own = str_equal(alarm->taken_by, call->member->id);
    bool is_overdue = alarm_is_overdue(call->store, alarm, call->now);
    const char *yours = LT(call, MSG_ALARM_YOURS);
    if (is_overdue && is_own) {
        put_taking(call, alarm, OUTLINE_TOOL, MSG_FOLLOW_STILL_GOING,
                   LF(call, MSG_FOLLOW_MORE_TIME, LN(call, ALARM_WAY_MINUTES)));
    } else if (alarm->is_by_link && !is_own) {
        put_taking(call, alarm, OUTLINE_TOOL, MSG_ALARM_TAKE_INSTEAD, yours);
    } else if (!is_own && alarm->taken_at != 0 && alarm->arrived_at == 0) {
        put_colleague_arriving(call, alarm);
    }
    put_closings(call, alarm);
    if (alarm->is_by_link) {
        put_confirming(call, alarm);
    } else if (alarm->taken_at == 0) {
        put_taking(call, alarm, OUTLINE_MAIN, MSG_ALARM_TAKE, yours);
    } else if (is_overdue && !is_own) {
        put_taking(call, alarm, OUTLINE_MAIN, MSG_ALARM_TAKE_INSTEAD, yours);
    } else if (is_own && alarm->arrived_at == 0) {
        put_arriving(call, OUTLINE_MAIN, "alarm.arrive", LT(call, MSG_ALARM_ARRIVE),
                     json_pack("{s:s}", "op", alarm->id));
    }
}

static bool show_one(struct ledger_call *call)
{
    struct alarm *alarm = arena_alloc(call->arena, sizeof *alarm);
    if (!find_concerning(call, call->args[1], alarm)) {
        return false;
    }
    if (cry_is(alarm)) {
        cry_show(call, alarm);
        put_other_features(call, alarm);
        return true;
    }
    alarm->arrived_at = alarm_find_arrival(call->store, alarm);
    /* The brief page has only the buttons, for a member whom the details have failed. */
    bool is_brief = str_equal(call->args[2], "brief");
    if (call->args[2][0] != '\0' && !is_brief) {
        return show_closing(call, alarm, call->args[2]);
    }
    call->page.up = "alarm";
    ledger_title(
        call,
        alarm_words(alarm, origin_of(call, alarm).name, call->station, call->lang, call->arena),
        alarm_say_state(call, alarm));
    if (is_brief) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "alarm.details",
                                               .label = LT(call, MSG_DANGER_SEE_REQUEST),
                                               .go = LP(call, "alarm/one/%s", alarm->id)});
        if (alarm->closed_at == 0) {
            put_moves(call, alarm);
        }
        return true;
    }
    if (alarm->closed_at == 0 && !alarm_is_told(call->store, alarm)) {
        ledger_note(call, OUTLINE_WRONG, LT(call, MSG_ALARM_UNTOLD), NULL);
    }
    if (alarm->closed_at == 0) {
        put_link_note(call, alarm);
    }
    put_request(call, alarm);
    put_facts(call, alarm);
    if (alarm->closed_at != 0) {
        put_other_features(call, alarm);
        return true;
    }
    put_moves(call, alarm);
    put_other_features(call, alarm);
    return true;
}

/* ---- a new one ---- */

static void put_choice(struct ledger_call *call, const char *step, const char *label)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                           .id = LP(call, "place.%s", step),
                                           .label = label,
                                           .go = LP(call, "%s/%s", call->page.path, step)});
}

static void put_areas(struct ledger_call *call)
{
    const struct catalogue *catalogue = call->catalogue;
    put_choice(call, "here", LT(call, MSG_ALARM_HERE));
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        const struct estate *estate = &catalogue->estates[i];
        if (str_equal(estate->station, call->station)) {
            put_choice(call, LP(call, "e.%s", estate->id), text_in(estate->name, call->lang));
        }
    }
    for (size_t i = 0; i < catalogue->roads_len; i++) {
        const struct road *road = &catalogue->roads[i];
        if (str_equal(road->station, call->station)) {
            put_choice(call, LP(call, "r.%s", road->id), text_in(road->name, call->lang));
        }
    }
    put_choice(call, "other", LT(call, MSG_ALARM_ELSEWHERE));
}

static struct text joined(struct ledger_call *call, struct text area, const char *zh,
                          const char *en)
{
    return (struct text){LP(call, "%s %s", text_in(area, LANG_ZH), zh),
                         LP(call, "%s, %s", text_in(area, LANG_EN), en)};
}

/* The words for the chosen spot of the area; without a choice it lists them, and is empty. */
static struct text spot_of(struct ledger_call *call, const struct estate *estate,
                           const struct road *road, const char *spot)
{
    struct text area = estate != NULL ? estate->name : road->name, found = {"", ""};
    if (spot[0] == '\0') {
        put_choice(call, "any", LT(call, MSG_ALARM_ANYWHERE));
    }
    for (size_t i = 0; estate != NULL && i < estate->buildings_len; i++) {
        for (int32_t n = estate->buildings[i].first; n <= estate->buildings[i].last; n++) {
            const char *number = LN(call, n);
            if (spot[0] == '\0') {
                put_choice(call, number,
                           building_name(estate, n, BUILDING_ALARM, call->lang, call->arena));
            } else if (str_equal(spot, number)) {
                found = joined(call, area,
                               building_name(estate, n, BUILDING_ALARM, LANG_ZH, call->arena),
                               building_name(estate, n, BUILDING_ALARM, LANG_EN, call->arena));
            }
        }
    }
    for (size_t i = 0; road != NULL && i < road->landmarks_len; i++) {
        const struct landmark *mark = &road->landmarks[i];
        if (spot[0] == '\0') {
            put_choice(call, mark->id, text_in(mark->name, call->lang));
        } else if (str_equal(spot, mark->id)) {
            found = joined(call, area, text_in(mark->name, LANG_ZH), text_in(mark->name, LANG_EN));
        }
    }
    return str_equal(spot, "any") && text_is_empty(found) ? area : found;
}

static const char *span_words(struct ledger_call *call, int64_t minutes)
{
    return minutes % 60 == 0 ? LF(call, MSG_ALARM_HOURS, LN(call, minutes / 60))
                             : LF(call, MSG_ALARM_MINUTES, LN(call, minutes));
}

static void put_whistle(struct ledger_call *call, const struct alarm_kind *kind, struct text where)
{
    const int64_t spans[] = {SOON_MINUTES, LATER_MINUTES, kind->minutes};
    size_t n = kind->minutes == SOON_MINUTES || kind->minutes == LATER_MINUTES ? 2 : 3;
    int64_t minutes = kind->minutes;
    const char *spot = call->args[3][0] != '\0' ? call->args[3] : "any";
    (void)str_to_int(call->args[4], 1, ALARM_MINUTES_MAX, &minutes);
    call->page.up = LP(call, "alarm/new/%s", kind->id);
    ledger_title(call, text_in(kind->name, call->lang), text_in(where, call->lang));
    ledger_heading(call, LT(call, MSG_ALARM_HOW_SOON));
    for (size_t i = 0; i < n; i++) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_CHOICE,
                                               .id = LP(call, "within.%d", (int)spans[i]),
                                               .label = span_words(call, spans[i]),
                                               .state = spans[i] == minutes ? OUTLINE_CHOSEN
                                                                            : OUTLINE_PLAIN,
                                               .go = LP(call, "alarm/new/%s/%s/%s/%d", kind->id,
                                                        call->args[2], spot, (int)spans[i])});
    }
    ledger_note(call, OUTLINE_INFO, LT(call, MSG_ALARM_RINGS), LT(call, MSG_ALARM_NO_119));
    json_t *body =
        json_pack("{s:s, s:s, s:I, s:s, s:s, s:s, s:s}", "station", call->station, "kind", kind->id,
                  "minutes", (json_int_t)minutes, "what_zh", text_in(kind->name, LANG_ZH),
                  "what_en", text_in(kind->name, LANG_EN), "where_zh", text_in(where, LANG_ZH),
                  "where_en", text_in(where, LANG_EN));
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "alarm.whistle",
                                           .icon = "whistle",
                                           .label = LT(call, MSG_ALARM_WHISTLE),
                                           .deed = ledger_deed(call, OP_WHISTLE, body, NULL,
                                                               "alarm/one/" LEDGER_OP,
                                                               LT(call, MSG_ALARM_WHISTLED))});
}

static bool show_new(struct ledger_call *call, const struct alarm_kind *kind)
{
    const char *area = call->args[2];
    const struct estate *estate =
        str_starts(area, "e.") ? catalogue_find_estate(call->catalogue, area + 2) : NULL;
    const struct road *road =
        str_starts(area, "r.") ? catalogue_find_road(call->catalogue, area + 2) : NULL;
    struct text where = {phrase_get(LANG_ZH, MSG_ALARM_HERE), phrase_get(LANG_EN, MSG_ALARM_HERE)};
    ledger_title(call, LT(call, MSG_ALARM_WHERE), text_in(kind->name, call->lang));
    if (area[0] == '\0') {
        call->page.up = "alarm";
        put_areas(call);
        return true;
    }
    if (estate != NULL || road != NULL) {
        where = spot_of(call, estate, road, call->args[3]);
    } else if (str_equal(area, "other")) {
        where = (struct text){phrase_get(LANG_ZH, MSG_ALARM_ASK_PLACE),
                              phrase_get(LANG_EN, MSG_ALARM_ASK_PLACE)};
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_ALARM_TELL_PLACE), NULL);
    } else if (!str_equal(area, "here")) {
        return false;
    }
    if (text_is_empty(where)) {
        return call->args[3][0] == '\0';
    }
    put_whistle(call, kind, where);
    return true;
}

/* ---- the ledger ---- */

static bool show(struct ledger_call *call)
{
    const struct emergency *emergency = catalogue_find_emergency(call->catalogue, call->station);
    if (call->args[0][0] == '\0') {
        show_all(call, emergency);
        return true;
    }
    for (size_t i = 0; emergency != NULL && i < emergency->alarms_len; i++) {
        if (str_equal(call->args[0], "new") && str_equal(call->args[1], emergency->alarms[i].id)) {
            return show_new(call, &emergency->alarms[i]);
        }
    }
    return str_equal(call->args[0], "one") && show_one(call);
}

static void offer(struct ledger_call *call)
{
    /* A request can raise an alarm also at a station without an emergency plan. */
    if (call->is_browser || catalogue_find_emergency(call->catalogue, call->station) != NULL) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.alarm",
                                               .icon = "whistle",
                                               .label = LT(call, MSG_ALARM_TITLE),
                                               .line = LT(call, MSG_ALARM_LINE),
                                               .go = "alarm"});
    }
}

static void remind(struct ledger_call *call)
{
    size_t n = put_open(call, REMINDED_MAX);
    if (n > REMINDED_MAX) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "alarm.more",
                                               .icon = "whistle",
                                               .tone = OUTLINE_WRONG,
                                               .label = LF(call, MSG_ALARM_MORE,
                                                           LN(call, (int64_t)(n - REMINDED_MAX))),
                                               .go = "alarm"});
    }
}

const struct ledger alarm_ledger = {RINGING_LEDGER, offer, remind, show};
