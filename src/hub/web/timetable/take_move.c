/* Checks the form of sheet_move.c, and publishes it as a change of the content. Kiosks of every
 * release understand such a change, and it can be undone from the studio's history. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/during.h"
#include "core/content/catalogue/timetable.h"
#include "core/content/catalogue/unkept.h"
#include "core/content/diff/edit.h"
#include "core/content/facts/follow.h"
#include "core/domain/public_words.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/timetable.h"
#include "core/parse/moment.h"
#include "core/store/internal.h"
#include "features/booking/session_off.h"
#include "hub/form/form.h"
#include "hub/web/residents/parts.h"
#include "hub/web/station.h"
#include "hub/web/timetable/parts.h"
#include "hub/web/timetable/timetable.h"

constexpr int FIELD_SIZE = 1024;
constexpr int AHEAD_DAYS = 366;

struct move {
    struct turn *turn;
    const struct catalogue *catalogue;
    const char *station;
    instant now;
    struct listed_session session;
    struct move_form form;
    struct session_plan wanted;
};

static const char *take(const struct turn *turn, const char *name)
{
    char *text = form_take_pasted(turn->request->form, name, false, turn->arena);
    if (text == nullptr) {
        return "";
    }
    utf8_tidy_typed(text);
    return text;
}

static void read_form(struct move *move)
{
    const struct turn *turn = move->turn;
    const struct session_plan *plan = &move->session.plan;
    const char *day = take(turn, take(turn, "date")[0] != '\0' ? "date" : "day");
    int64_t starts_s = 0;
    if (!str_to_int(take(turn, "starts"), 0, DAY_S - 1, &starts_s)) {
        starts_s = second_of_instant(plan->starts_at);
    }
    move->form = (struct move_form){.day = day_of_instant(plan->starts_at),
                                    .starts_s = (int32_t)(starts_s - starts_s % MINUTE_S),
                                    .place = take(turn, "place"),
                                    .own_place = take(turn, "text"),
                                    .why = take(turn, "note")};
    if (day[0] != '\0') {
        move->form.error = moment_read_day(day, moment_look_ahead(day_of_instant(move->now)),
                                           turn->lang, turn->arena, &move->form.day);
        move->form.unread_day = move->form.error != nullptr ? day : nullptr;
    }
}

/* Builds the session's wanted time and place from the form. A typed place takes precedence over a
 * chosen one. */
static void make_plan(struct move *move)
{
    const struct move_form *form = &move->form;
    const struct series *series = move->session.plan.series;
    const struct series *room = catalogue_find_room(move->catalogue, form->place);
    struct session_plan *plan = &move->wanted;
    *plan = move->session.plan;
    plan->starts_at = instant_of_day(form->day, form->starts_s);
    plan->ends_at += plan->starts_at - move->session.plan.starts_at;
    if (form->own_place[0] != '\0') {
        plan->where = (struct text){form->own_place, ""};
        plan->room = "";
        plan->is_elsewhere = true;
    } else if (room != nullptr && catalogue_is_for(room->station, move->station)) {
        plan->where = room->name;
        plan->room = room->id;
        plan->is_elsewhere = true;
    } else if (str_equal(form->place, PLACE_USUAL)) {
        plan->where = series->facts.where;
        plan->room = series->room;
        plan->is_elsewhere = false;
    }
}

/* ---- checks ---- */

/* Returns the notice of a closure that would call off the session at its new time, or NULL. */
static const struct notice *find_call_off(const struct move *move)
{
    const struct station *station =
        catalogue_find_station(move->catalogue, move->wanted.series->station);
    struct session_plan plan = move->wanted;
    plan.change = nullptr;
    return station != nullptr ? station_find_call_off(station, &plan) : nullptr;
}

static bool is_same(const struct move *move)
{
    struct arena *arena = move->turn->arena;
    return str_equal(timetable_make_version(arena, &move->wanted),
                     timetable_make_version(arena, &move->session.plan)) &&
           str_equal(move->wanted.room, move->session.plan.room);
}

static bool is_stale(const struct move *move)
{
    char seen[FIELD_SIZE];
    return !form_take(move->turn->request->form, "version", seen, sizeof seen) ||
           !str_equal(seen, timetable_make_version(move->turn->arena, &move->session.plan));
}

static const char *find_error(const struct move *move)
{
    struct arena *arena = move->turn->arena;
    enum lang lang = move->turn->lang;
    const struct move_form *form = &move->form;
    instant starts_at = move->wanted.starts_at;
    if (utf8_count(form->why) > MOVE_WHY_MAX || utf8_count(form->own_place) > MOVE_PLACE_MAX) {
        return text_fmt(arena, lang, MSG_SESSIONS_TOO_LONG, text_number(arena, MOVE_WHY_MAX),
                        text_number(arena, MOVE_PLACE_MAX));
    }
    if (public_words_have_phone(form->why) || public_words_have_phone(form->own_place)) {
        return text_get(lang, MSG_REASON_OFFER_PHONE);
    }
    if (str_equal(form->place, PLACE_TYPED) && form->own_place[0] == '\0') {
        return text_get(lang, MSG_SESSIONS_NEEDS_PLACE);
    }
    if (is_stale(move) || (is_same(move) && !move->session.plan.is_withdrawn)) {
        return text_get(lang, is_stale(move) ? MSG_SESSIONS_STALE : MSG_SESSIONS_SAME);
    }
    if (move->wanted.is_elsewhere && text_is_empty(move->wanted.series->facts.where)) {
        return text_get(lang, MSG_SESSIONS_NO_USUAL_PLACE);
    }
    if (starts_at == move->session.plan.starts_at) {
        return nullptr;
    }
    if (starts_at <= move->now) {
        return text_get(lang, MSG_SESSIONS_PAST);
    }
    if (form->day > day_of_instant(move->now) + AHEAD_DAYS) {
        return text_get(lang, MSG_SESSIONS_BAD_DAY);
    }
    return nullptr;
}

/* Returns another activity that needs the room at the wanted time, or NULL. The session's own
 * current hours do not count as a clash. */
static const struct series *find_user(const struct move *move)
{
    const struct session_plan *old = &move->session.plan, *plan = &move->wanted;
    bool is_own = str_equal(old->room, plan->room) && old->starts_at < plan->ends_at &&
                  plan->starts_at < old->ends_at;
    bool is_later = plan->starts_at > old->starts_at;
    return catalogue_room_user(move->catalogue, plan->room,
                               is_own && is_later ? old->ends_at : plan->starts_at,
                               is_own && !is_later ? old->starts_at : plan->ends_at);
}

static const char *find_room_clash(const struct move *move)
{
    struct arena *arena = move->turn->arena;
    enum lang lang = move->turn->lang;
    const struct session_plan *plan = &move->wanted;
    const struct series *room = catalogue_find_room(move->catalogue, plan->room);
    if (room == nullptr) {
        return nullptr;
    }
    if (session_off_count_displaced(move->turn->store, plan) > 0) {
        return text_fmt(arena, lang, MSG_SESSIONS_ROOM_BOOKED, text_in(room->name, lang));
    }
    const struct series *user = find_user(move);
    return user != nullptr ? text_fmt(arena, lang, MSG_SESSIONS_ROOM_USED,
                                      text_in(room->name, lang), text_in(user->name, lang))
                           : nullptr;
}

/* Returns all warnings about the move as one text, because one button overrules them all. */
static const char *find_clash(const struct move *move)
{
    const struct session_plan *plan = &move->wanted;
    const char *clash = find_room_clash(move);
    bool is_twice = timetable_has_overlap(move->catalogue, move->session.id, plan);
    if (plan->starts_at == move->session.plan.starts_at && !move->session.plan.is_withdrawn) {
        return clash;
    }
    struct arena *arena = move->turn->arena;
    enum lang lang = move->turn->lang;
    const struct station *station = catalogue_find_station(move->catalogue, move->station);
    const struct notice *closure =
        station != nullptr ? station_find_closure(station, plan->starts_at, plan->ends_at)
                           : nullptr;
    const char *shut = nullptr;
    if (closure != nullptr) {
        shut = text_fmt(arena, lang, MSG_CLOSURE_MOVE_INTO, text_in(closure->title, lang));
    } else if (unkept_is_shut(move->catalogue, move->station, plan->starts_at, plan->ends_at)) {
        shut = text_get(lang, MSG_SESSIONS_SHUT);
    }
    const char *more[] = {is_twice ? text_get(lang, MSG_SESSIONS_TWICE) : nullptr, shut};
    for (size_t i = 0; i < sizeof more / sizeof more[0]; i++) {
        if (more[i] != nullptr) {
            clash = clash != nullptr ? arena_printf(arena, "%s %s", clash, more[i]) : more[i];
        }
    }
    return clash;
}

/* Returns whether the member has accepted exactly this warning. The "anyway" button sends the text
 * of the warning that it was shown for. */
static bool is_overruled(const struct move *move, const char *clash)
{
    char accepted[FIELD_SIZE];
    return form_take(move->turn->request->form, "anyway", accepted, sizeof accepted) &&
           str_equal(accepted, clash);
}

/* ---- the publication ---- */

static const char *write_clock(struct arena *arena, instant at)
{
    int32_t second = second_of_instant(at);
    return arena_printf(arena, "%02d:%02d", (int)(second / HOUR_S), (int)(second / MINUTE_S % 60));
}

/* Returns whether to change the event's own place instead of one session's, which suits an event
 * that takes place only once. That is impossible once it has begun, because a session uses the
 * content as it was at its start. */
static bool relocates_event(const struct move *move)
{
    const struct series *series = move->wanted.series;
    const struct recurrence *days = &series->bookable.recurrence;
    struct session_ref ref;
    return move->wanted.is_elsewhere && series->station[0] != '\0' && days->kind == RECUR_DATES &&
           days->dates_len == 1 && days->also_len == 0 &&
           session_id_parse(move->session.id, &ref) &&
           instant_of_day(ref.day, session_find_hours(&series->bookable, ref.day).starts_s) >
               move->now &&
           move->session.plan.starts_at > move->now &&
           catalogue_find_series(move->catalogue, series->id) != nullptr;
}

/* Returns the content edits that move the whole event, and any service that repeats the event's
 * details, to the wanted place. */
static json_t *make_event_edits(const struct move *move, const json_t *copy)
{
    const struct session_plan *plan = &move->wanted;
    json_auto_t *after = json_copy((json_t *)copy);
    json_auto_t *where = json_make_text(plan->where.zh, plan->where.en);
    json_auto_t *room = plan->room[0] != '\0' ? json_string(plan->room) : nullptr;
    (void)copy_set(after, &(struct thing){"series", plan->series->id, "", "where"}, where);
    (void)copy_set(after, &(struct thing){"series", plan->series->id, "", "room"}, room);
    follow_changes(copy, after, FOLLOW_OUTSIDE_FORMS, move->turn->arena);
    return edits_between(store_mechanisms(move->turn->store), copy, after);
}

/* Returns the content object of kind "change" that overrides the session's time or place, or NULL
 * if the wanted time and place are the event's usual ones. */
static json_t *make_change(const struct move *move, const char *id)
{
    struct arena *arena = move->turn->arena;
    const struct session_plan *plan = &move->wanted;
    const struct bookable *usual_times = &plan->series->bookable;
    struct session_ref ref;
    bool is_on_time =
        session_id_parse(move->session.id, &ref) &&
        instant_of_day(ref.day, session_find_hours(usual_times, ref.day).starts_s) ==
            plan->starts_at &&
        instant_of_day(ref.day, session_find_hours(usual_times, ref.day).ends_s) == plan->ends_at;
    struct closure_ids during = {};
    if (find_call_off(move) != nullptr) {
        during = during_list(catalogue_find_station(move->catalogue, move->station),
                             plan->starts_at, plan->ends_at, arena);
    }
    bool has_place = plan->is_elsewhere && !relocates_event(move);
    bool has_reason = plan->is_elsewhere && move->form.why[0] != '\0';
    if (is_on_time && !has_place && !has_reason && during.n == 0) {
        return nullptr;
    }
    bool is_overnight = day_of_instant(plan->ends_at) > move->form.day;
    return json_pack("{s:s, s:s, s:s, s:o, s:s, s:s, s:o*, s:s*, s:o*, s:s*, s:o*}", "id", id,
                     "station", move->station, "session", move->session.id, "date",
                     json_make_day(move->form.day), "starts", write_clock(arena, plan->starts_at),
                     "ends", write_clock(arena, plan->ends_at), "overnight",
                     is_overnight ? json_true() : nullptr, "why",
                     move->form.why[0] != '\0' ? move->form.why : nullptr, "where",
                     has_place ? json_make_text(plan->where.zh, plan->where.en) : nullptr, "room",
                     has_place && plan->room[0] != '\0' ? plan->room : nullptr, "during",
                     during_make_json(during));
}

/* Returns the edits for the move. An earlier change of the session is replaced as a whole, because
 * kiosks cannot edit a change's place. If two members do that at once, the session would have two
 * changes, and the hub refuses the second. */
static json_t *make_edits(const struct move *move)
{
    struct turn *turn = move->turn;
    struct content_row *rows = nullptr;
    char id[CONTENT_NAME_MAX + 1];
    size_t n = store_content(turn->store, move->station, turn->arena, &rows);
    json_t *copy = copy_of_rows(rows, n), *changes = copy_list(copy, "change");
    json_t *edits = relocates_event(move) ? make_event_edits(move, copy) : json_array();
    const char *old_id = "";
    for (size_t i = 0; i < json_array_size(changes); i++) {
        const json_t *old = json_array_get(changes, i);
        if (str_equal(json_word(old, "session"), move->session.id)) {
            old_id = json_word(old, "id");
            edit_append(edits, &(struct edit){{"change", old_id, "", ""}, old, nullptr});
        }
    }
    edit_make_id("change", move->session.id,
                 arena_printf(turn->arena, "%s %s", old_id,
                              timetable_make_version(turn->arena, &move->wanted)),
                 id);
    json_auto_t *change = make_change(move, id);
    if (change != nullptr) {
        edit_append(edits, &(struct edit){{"change", id, "", ""}, nullptr, change});
    }
    json_decref(changes);
    json_decref(copy);
    return edits;
}

static void publish(const struct move *move, const char *sheet)
{
    struct turn *turn = move->turn;
    json_auto_t *body = json_pack("{s:s, s:s, s:o, s:b}", "by", turn->member.id, "station",
                                  move->station, "edits", make_edits(move), "keeps_draft", 1);
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    signed_whole(turn, OP_EDIT, text);
    counter_return_to_session(turn, sheet);
}

enum counter_next timetable_take_move(struct turn *turn)
{
    const struct desk *desk = residents_make_desk(turn);
    struct move move = {.turn = turn, .now = desk->now};
    bool is_place = str_equal(take(turn, "sheet"), "place");
    if (!participants_find_session(desk, take(turn, "session"), turn->arena, &move.session)) {
        counter_refuse(turn, 404, MSG_REASON_UNKNOWN_SESSION);
        return COUNTER_ANSWERS;
    }
    if (move.session.plan.is_withdrawn && !timetable_may_move(turn, &move.session)) {
        return timetable_refuse(turn, SHEET_TELL, &move.session, MSG_SESSIONS_STALE_OFF);
    }
    if (!timetable_may_move(turn, &move.session)) {
        counter_refuse(turn, 409, MSG_REASON_NOT_ALLOWED_NOW);
        return COUNTER_ANSWERS;
    }
    move.station = move.session.plan.series->station;
    move.station = move.station[0] != '\0' ? move.station : turn_station(turn);
    move.catalogue = store_catalogue(turn->store);
    read_form(&move);
    make_plan(&move);
    if (is_stale(&move) && is_same(&move)) { /* The form was sent twice. */
        return turn_go(turn, arena_printf(turn->arena, "/sessions/tell/%s#here", move.session.id));
    }
    move.form.error = move.form.error != nullptr ? move.form.error : find_error(&move);
    move.form.clash = move.form.error == nullptr ? find_clash(&move) : nullptr;
    if (move.form.error != nullptr ||
        (move.form.clash != nullptr && !is_overruled(&move, move.form.clash))) {
        (void)str_copy(turn->station, sizeof turn->station, move.station);
        return timetable_answer(turn, is_place ? SHEET_PLACE : SHEET_MOVE, move.session.id,
                                &move.form);
    }
    publish(&move, is_place ? "place" : "move");
    return COUNTER_CHANGES;
}
