/* An event's form asks for the deadline as a day and a time, for the number of people per time
 * slot, and for a room or another place. These fields are converted to the event's content keys
 * before anything else reads them. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/event_faults.h"
#include "core/content/diff/copy.h"
#include "core/content/facts/follow.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/editor.h"
#include "features/studio/event_defaults.h"
#include "features/studio/object_batch.h"
#include "hub/html/moment_field.h"
#include "hub/web/editor/place.h"
#include "hub/web/editor/sheet.h"
#include "hub/web/shell/html.h"

#define CLOSES "closes_minutes"
/* the number of days before the session; empty if there is no deadline */
#define CLOSES_DAY CLOSES ".day"
#define CLOSES_TIME CLOSES ".time"
#define TURN "turn_minutes"
#define TURN_PEOPLE TURN ".people"
#define TURN_SHOWN TURN ".shown" /* the number of people per time slot that the page showed */
/* In the value of the room field, this prefix marks a suggested location that is not a bookable
 * room. The location's Chinese name follows it. */
#define LISTED "@"
/* The form field that remembers which suggested location was chosen, while the form is redrawn
 * without saving. */
#define CHOSEN_PLACE "chosen_place"

constexpr int PLACES_MOST = 30;
constexpr int DAY_MINUTES = DAY_S / MINUTE_S;
constexpr int DAYS_OFFERED = 7;
constexpr int DAYS_MOST = 366;
constexpr int PEOPLE_MOST = 500;

bool sheet_is_fresh(const struct sheet *sheet)
{
    return json_object_size(sheet->seen) == 0;
}

static const char *get(const struct sheet *sheet, const char *path)
{
    return values_get(sheet->values, path);
}

static bool read_minute(const struct sheet *sheet, const char *path, int32_t *minute)
{
    int32_t second = 0;
    bool is_time =
        get(sheet, path)[0] != '\0' &&
        moment_read_time(get(sheet, path), sheet->lang, sheet->arena, &second) == nullptr;
    *minute = second / MINUTE_S;
    return is_time;
}

/* Returns the number typed into the form field `path`, or 0 if there is none. It is parsed like any
 * integer key in the editor, so that full-width digits count. */
static int32_t read_number(const struct sheet *sheet, const char *path, int32_t most)
{
    const struct rule rule = {.key = path, .type = VALUE_INT, .max = most};
    const char *problem = nullptr;
    json_auto_t *value = get(sheet, path)[0] == '\0'
                             ? nullptr
                             : content_key_read(&rule, get(sheet, path), sheet->today, sheet->lang,
                                                sheet->arena, &problem);
    return (int32_t)json_integer_value(value);
}

/* ---- the deadline ---- */

/* Returns the booking deadline as minutes before the start, or -1 if it is invalid. *problem stays
 * NULL if the fault is in the start time. */
static int32_t compute_deadline(const struct sheet *sheet, const char **problem)
{
    int32_t starts = 0, closes_s = 0;
    int64_t days = 0;
    const char *time = get(sheet, CLOSES_TIME);
    *problem = str_to_int(get(sheet, CLOSES_DAY), 0, DAYS_MOST, &days) && time[0] != '\0'
                   ? moment_read_time(time, sheet->lang, sheet->arena, &closes_s)
                   : text_get(sheet->lang, MSG_EVENT_FORM_DEADLINE_TIME);
    if (*problem != nullptr || !read_minute(sheet, "starts", &starts)) {
        return -1;
    }
    int32_t minutes = (int32_t)days * DAY_MINUTES + starts - closes_s / MINUTE_S;
    *problem = minutes < 0 ? text_get(sheet->lang, MSG_EVENT_FORM_DEADLINE_LATE) : nullptr;
    return minutes < 0 ? -1 : minutes;
}

static void settle_deadline(struct sheet *sheet)
{
    const json_t *seen = json_object_get(sheet->seen, CLOSES);
    const char *was = sheet_spell(sheet, rule_find(sheet->shape, CLOSES), seen), *problem = nullptr;
    if (get(sheet, CLOSES_DAY)[0] != '\0') {
        int32_t minutes = compute_deadline(sheet, &problem);
        values_set(sheet->values, CLOSES, minutes < 0 ? "" : text_number(sheet->arena, minutes));
        if (minutes < 0) {
            return;
        }
    } else if (get(sheet, CLOSES)[0] == '\0' && str_equal(was, "0")) {
        values_set(sheet->values, CLOSES, was);
    }
    values_set(sheet->values, CLOSES_DAY, "");
    values_set(sheet->values, CLOSES_TIME, "");
}

static bool has_problem(const struct sheet *sheet, const char *path)
{
    for (size_t i = 0; i < sheet->problems_len; i++) {
        if (values_is_within(sheet->problems[i].path, path)) {
            return true;
        }
    }
    return false;
}

static struct attributes describe(struct sheet *sheet, struct html *html, const char *key)
{
    return html_attributes(
        html, "%a%a",
        has_problem(sheet, key)
            ? html_attributes(html, " aria-invalid=\"true\" aria-describedby=\"error-%s\"", key)
            : ATTRIBUTES(""),
        sheet_take_focus(sheet, key));
}

static const char *say_deadline(const struct html *html, int64_t days, const char *number)
{
    switch (days) {
    case 0:
        return html_say(html, MSG_EVENT_FORM_SAME_DAY);
    case 1:
        return html_say(html, MSG_EVENT_FORM_DAY_BEFORE);
    default:
        return html_say(html, MSG_EVENT_FORM_DAYS_BEFORE, number);
    }
}

static void put_days(struct sheet *sheet, struct html *html, const char *chosen)
{
    const struct web_field field = {html_say(html, MSG_EVENT_FORM_DEADLINE),
                                    .name = VALUES_PREFIX CLOSES_DAY};
    int64_t own = 0;
    (void)str_to_int(chosen, 0, DAYS_MOST, &own);
    html_select_begin(html, &field);
    html_option(html, "", html_say(html, MSG_EVENT_FORM_NO_DEADLINE), false);
    for (int64_t days = 0; days <= DAYS_OFFERED || days <= own; days++) {
        const char *number = text_number(sheet->arena, days);
        if (days <= DAYS_OFFERED || days == own) {
            html_option(html, number, say_deadline(html, days, number), str_equal(number, chosen));
        }
    }
    html_select_end(html, &field);
}

/* Converts the deadline from minutes before the start into a number of days and a time of day.
 * Returns false if it cannot. */
static bool spell_deadline(const struct sheet *sheet, const char **day, const char **time)
{
    int32_t minutes = read_number(sheet, CLOSES, DAYS_MOST * DAY_MINUTES), starts = 0;
    if (minutes == 0 || !read_minute(sheet, "starts", &starts)) {
        return false;
    }
    int32_t days = (minutes - starts + DAY_MINUTES - 1) / DAY_MINUTES;
    *day = text_number(sheet->arena, days);
    *time = moment_write_time((days * DAY_MINUTES + starts - minutes) * MINUTE_S, sheet->arena);
    return true;
}

void sheet_spell_eve(struct sheet *sheet)
{
    const char *day = nullptr, *time = nullptr;
    if (spell_deadline(sheet, &day, &time) && !str_equal(day, "0")) {
        values_set(sheet->values, CLOSES, "");
        values_set(sheet->values, CLOSES_DAY, day);
        values_set(sheet->values, CLOSES_TIME, time);
    }
}

/* Writes the booking deadline as two fields, a day and a time. Returns false if the stored minutes
 * cannot be shown that way; the caller then writes the key's ordinary field. */
static bool put_deadline(struct sheet *sheet, struct html *html)
{
    const char *day = get(sheet, CLOSES_DAY), *time = get(sheet, CLOSES_TIME);
    if (get(sheet, CLOSES)[0] != '\0' && !str_equal(get(sheet, CLOSES), "0") &&
        !spell_deadline(sheet, &day, &time)) {
        return false;
    }
    html_write(html, "<div class=\"key-pair\"><div>");
    put_days(sheet, html, day);
    html_write(
        html, "</div><div data-on=\"" VALUES_PREFIX CLOSES_DAY "\" data-words=\"-\" data-unless%a>",
        html_flag(day[0] == '\0', "hidden"));
    html_input(html, (struct web_field){html_say(html, MSG_EVENT_FORM_DEADLINE_AT),
                                        VALUES_PREFIX CLOSES_TIME, time,
                                        .more = html_attributes(html, "%a%a",
                                                                html_moment(html, MOMENT_TIME),
                                                                describe(sheet, html, CLOSES))});
    html_write(html, "</div></div>");
    sheet_put_problems(sheet, html, CLOSES, true);
    return true;
}

/* ---- time slots (turns) ---- */

/* Returns how many time slots a session has, or 0. editor.js counts in the same way. */
static int32_t count_turns(const struct sheet *sheet)
{
    int32_t starts = 0, ends = 0, minutes = read_number(sheet, TURN, DAY_MINUTES);
    if (minutes == 0 || !read_minute(sheet, "starts", &starts) ||
        !read_minute(sheet, "ends", &ends)) {
        return 0;
    }
    int32_t length = ends - starts + (get(sheet, "overnight")[0] != '\0' ? DAY_MINUTES : 0);
    if (length <= 0) {
        return 0;
    }
    if (length < minutes) {
        return 1;
    }
    return length / minutes;
}

/* Recomputes the event's capacity if staff have typed a new number of people per time slot. */
static void settle_turns(struct sheet *sheet)
{
    if (get(sheet, TURN_PEOPLE)[0] != '\0' &&
        !str_equal(get(sheet, TURN_PEOPLE), get(sheet, TURN_SHOWN))) {
        int32_t places = count_turns(sheet) * read_number(sheet, TURN_PEOPLE, PEOPLE_MOST);
        if (places == 0) {
            return;
        }
        values_set(sheet->values, "capacity", text_number(sheet->arena, places));
    }
    values_set(sheet->values, TURN_PEOPLE, "");
    values_set(sheet->values, TURN_SHOWN, "");
}

static void put_turns(struct sheet *sheet, struct html *html)
{
    int32_t turns = count_turns(sheet), places = read_number(sheet, "capacity", INT32_MAX);
    const char *people = get(sheet, TURN_PEOPLE), *shown = "";
    if (people[0] == '\0' && turns > 0 && places > 0 && places % turns == 0) {
        people = shown = text_number(sheet->arena, places / turns);
    }
    html_hidden(html, VALUES_PREFIX TURN_SHOWN, shown);
    html_write(html, "<div class=\"key-pair\"><div>");
    html_input(html, (struct web_field){html_say(html, MSG_EVENT_FORM_TURN), VALUES_PREFIX TURN,
                                        get(sheet, TURN),
                                        .beside = html_some(html, " <small>%s</small>",
                                                            html_say(html, MSG_EDITOR_OPTIONAL)),
                                        .more = describe(sheet, html, TURN)});
    html_write(html,
               "</div><div data-on=\"" VALUES_PREFIX TURN "\" data-words=\"-\" data-unless%a>",
               html_flag(get(sheet, TURN)[0] == '\0', "hidden"));
    html_input(html, (struct web_field){html_say(html, MSG_EVENT_FORM_TURN_PEOPLE),
                                        VALUES_PREFIX TURN_PEOPLE, .value = people});
    html_write(html, "</div></div>");
    sheet_put_problems(sheet, html, TURN, true);
}

/* ---- the place ---- */

bool sheet_is_event_place(const struct sheet *sheet, struct level level, const struct rule *rule)
{
    return sheet->kind == CONTENT_SERIES && level.path[0] == '\0' && str_equal(rule->key, "where");
}

struct places {
    struct text all[PLACES_MOST];
    size_t n;
};

/* Adds a location to the suggestions for an event. One that contains a room's name is left out,
 * because only choosing the room itself reserves it. */
static void add_place(const struct sheet *sheet, struct places *places, struct text place)
{
    const struct catalogue *catalogue = store_catalogue(sheet->store);
    const char *zh = text_in(place, LANG_ZH), *en = text_in(place, LANG_EN);
    bool is_new = places->n < PLACES_MOST && zh[0] != '\0' && !event_faults_lacks_chinese(zh);
    for (size_t i = 0; is_new && i < catalogue->rooms_len; i++) {
        const struct series *room = &catalogue->rooms[i];
        is_new = !catalogue_is_for(room->station, sheet->station) ||
                 strstr(zh, text_in(room->name, LANG_ZH)) == nullptr;
    }
    for (size_t i = 0; is_new && i < places->n; i++) {
        is_new = !str_equal(zh, places->all[i].zh) && !str_equal(en, places->all[i].en);
    }
    if (is_new) {
        places->all[places->n++] = (struct text){zh, en};
    }
}

/* Returns the locations to suggest for an event: those of this station's events, and then those
 * that most stations have. The latter come last because the drop-down list opens at its end, where
 * "elsewhere" is selected. */
static struct places list_places(const struct sheet *sheet)
{
    static const enum msg usual[] = {MSG_EVENT_FORM_PLACE_HALL, MSG_EVENT_FORM_PLACE_ACTIVITY_ROOM,
                                     MSG_EVENT_FORM_PLACE_READING_ROOM,
                                     MSG_EVENT_FORM_PLACE_COURTYARD, MSG_EVENT_FORM_PLACE_ENTRANCE};
    const struct catalogue *catalogue = store_catalogue(sheet->store);
    struct places places = {};
    for (size_t i = 0; i < catalogue->series_len; i++) {
        const struct series *event = &catalogue->series[i];
        if (catalogue_is_for(event->station, sheet->station) && event->room[0] == '\0') {
            add_place(sheet, &places, event->facts.where);
        }
    }
    for (size_t i = 0; i < sizeof usual / sizeof usual[0]; i++) {
        add_place(sheet, &places,
                  (struct text){text_get(LANG_ZH, usual[i]), text_get(LANG_EN, usual[i])});
    }
    return places;
}

/* If a suggested location rather than a room was chosen in the room field, copies it into the
 * `where` fields in both languages. No room is reserved. */
static void settle_place(struct sheet *sheet)
{
    if (!str_starts(get(sheet, "room"), LISTED)) {
        return;
    }
    const char *zh = arena_strdup(sheet->arena, get(sheet, "room") + strlen(LISTED)), *en = "";
    struct places places = list_places(sheet);
    for (size_t i = 0; i < places.n; i++) {
        if (str_equal(places.all[i].zh, zh) && !str_equal(places.all[i].en, zh)) {
            en = places.all[i].en;
        }
    }
    values_set(sheet->values, "room", "");
    values_set(sheet->values, CHOSEN_PLACE, zh);
    values_set(sheet->values, "where", zh);
    values_set(sheet->values, "where.en", en);
}

/* Returns the event's location if staff chose it from the suggestions `places`, and otherwise
 * "". */
static const char *find_chosen_place(const struct sheet *sheet, const struct places *places)
{
    const char *where = get(sheet, "where");
    for (size_t i = 0; i < places->n && get(sheet, "room")[0] == '\0'; i++) {
        if (str_equal(places->all[i].zh, where) && str_equal(get(sheet, CHOSEN_PLACE), where)) {
            return where;
        }
    }
    return "";
}

static void put_rooms(struct sheet *sheet, struct html *html)
{
    const struct web_field field = {html_say(html, MSG_KEY_ANY_WHERE), VALUES_PREFIX "room",
                                    .more = describe(sheet, html, "room")};
    const char *chosen = get(sheet, "room");
    struct choices rooms = sheet_choices(sheet, sheet_top(sheet), rule_find(sheet->shape, "room"));
    bool is_found = chosen[0] == '\0';
    html_select_begin(html, &field);
    for (size_t i = 0; i < rooms.n; i++) {
        is_found = is_found || str_equal(rooms.all[i].value, chosen);
        html_option(html, rooms.all[i].value, rooms.all[i].label,
                    str_equal(rooms.all[i].value, chosen));
    }
    if (!is_found) {
        html_option(html, chosen, html_say(html, MSG_EDITOR_GONE), true);
    }
    struct places places = list_places(sheet);
    const char *listed = find_chosen_place(sheet, &places);
    for (size_t i = 0; i < places.n; i++) {
        html_option(html, arena_printf(sheet->arena, LISTED "%s", places.all[i].zh),
                    text_in(places.all[i], sheet->lang), str_equal(places.all[i].zh, listed));
    }
    html_option(html, "", html_say(html, MSG_EVENT_FORM_ELSEWHERE),
                chosen[0] == '\0' && listed[0] == '\0');
    html_select_end(html, &field);
    sheet_put_problems(sheet, html, "room", true);
}

/* Writes the fields for typing an event's location. They are hidden while a room is chosen, unless
 * they say more than the room's name. */
static void put_other_place(struct sheet *sheet, struct html *html)
{
    const char *room = get(sheet, "room"), *where = get(sheet, "where");
    json_t *object = room[0] != '\0' ? objects_get(sheet->studio, CONTENT_ROOM, room) : nullptr;
    bool is_own =
        where[0] != '\0' && !str_equal(where, json_text(json_object_get(object, "name"), LANG_ZH));
    json_decref(object);
    struct places places = list_places(sheet);
    bool is_listed = find_chosen_place(sheet, &places)[0] != '\0' && !has_problem(sheet, "where");
    html_write(html,
               "<div class=\"key-pair\" data-on=\"" VALUES_PREFIX
               "room\" data-words=\"- %s\"%a><div>",
               is_own ? room : "", html_flag(is_listed || (room[0] != '\0' && !is_own), "hidden"));
    const char *label = html_say(html, MSG_EVENT_FORM_OTHER_PLACE);
    html_input(html, (struct web_field){sheet_mark_chinese(sheet, label), VALUES_PREFIX "where",
                                        where, .more = describe(sheet, html, "where")});
    html_write(html, "</div><div>");
    html_input(html, (struct web_field){html_say(html, MSG_EDITOR_IN_ENGLISH, label),
                                        VALUES_PREFIX "where.en", get(sheet, "where.en"),
                                        .beside = html_some(html, " <small>%s</small>",
                                                            html_say(html, MSG_EDITOR_OPTIONAL)),
                                        .more = ATTRIBUTES(" lang=\"en\"")});
    html_write(html, "</div></div>");
    sheet_put_problems(sheet, html, "where", true);
}

/* If a service does nothing but lead to this event, writes a link to that service's form, because
 * the editor's list of services leaves such a service out. */
static void put_service(struct sheet *sheet, struct html *html)
{
    const struct object_entry *all = nullptr;
    size_t n = sheet->is_new
                   ? 0
                   : objects_list(sheet->studio, CONTENT_SERVICE, sheet->lang, sheet->arena, &all);
    for (size_t i = 0; i < n; i++) {
        json_auto_t *service = objects_get(sheet->studio, CONTENT_SERVICE, all[i].id);
        struct object_entry category;
        if (all[i].may_edit && all[i].state != OBJECT_NEW &&
            str_equal(json_word(service, "ref"), json_word(sheet->seen, "id")) &&
            follow_is_part_of_event(objects_content(sheet->studio), all[i].id) &&
            objects_find(sheet->studio, CONTENT_CATEGORY, json_word(service, "category"),
                         sheet->lang, sheet->arena, &category)) {
            html_write(html, "<p class=\"small\"><a href=\"%s\">%s</a></p>",
                       place_edit_address(sheet->arena, sheet->station, CONTENT_SERVICE, all[i].id),
                       html_say(html, MSG_EVENT_FORM_AS_SERVICE, category.name));
        }
    }
}

/* ---- the whole event ---- */

bool sheet_put_event_control(struct sheet *sheet, struct html *html, struct level level,
                             const struct rule *rule)
{
    if (sheet->kind != CONTENT_SERIES || level.path[0] != '\0') {
        return false;
    }
    if (str_equal(rule->key, TURN)) {
        put_turns(sheet, html);
    } else if (str_equal(rule->key, "category")) {
        sheet_put_control(sheet, html, level, rule, true);
        put_service(sheet, html);
    } else if (str_equal(rule->key, "cover")) {
        sheet_put_cover(sheet, html);
    } else if (str_equal(rule->key, "room")) {
        put_rooms(sheet, html);
    } else if (sheet_is_event_place(sheet, level, rule)) {
        put_other_place(sheet, html);
    } else {
        return str_equal(rule->key, CLOSES) && put_deadline(sheet, html);
    }
    return true;
}

void sheet_settle_event(struct sheet *sheet)
{
    settle_deadline(sheet);
    settle_turns(sheet);
    settle_place(sheet);
}

static bool is_newly_set(const struct sheet *sheet, const json_t *event, const char *flag)
{
    return json_is_true(json_object_get(event, flag)) &&
           !json_is_true(json_object_get(sheet->seen, flag));
}

/* Makes the event ask for a phone number, because staff must be able to ring the person who
 * collects a child. */
static void require_phone(json_t *event)
{
    if (json_object_get(event, "contact") == nullptr) {
        json_object_set_new(event, "contact", json_pack("{s:s}", "name", "full"));
    }
    json_t *contact = json_object_get(event, "contact");
    if (json_object_get(contact, "phone") == nullptr) {
        json_object_set_new(contact, "phone", json_string("required"));
    }
}

/* Adds a default question about the child, because carers must know of allergies. Staff can reword
 * or clear it. */
static void ask_about_child(json_t *event)
{
    if (json_object_get(event, "question") == nullptr) {
        json_object_set_new(event, "question",
                            json_pack("{s:s, s:s}", "zh",
                                      text_get(LANG_ZH, MSG_EVENT_FORM_CHILD_QUESTION), "en",
                                      text_get(LANG_EN, MSG_EVENT_FORM_CHILD_QUESTION)));
    }
}

void sheet_read_event(struct sheet *sheet, json_t *event)
{
    const char *problem = nullptr;
    bool is_booked = !str_equal(get(sheet, "capacity"), "0");
    if (is_booked && get(sheet, CLOSES_DAY)[0] != '\0' && compute_deadline(sheet, &problem) < 0 &&
        problem != nullptr) {
        sheet_add_problem(sheet, CLOSES, problem);
    }
    if (is_booked && get(sheet, TURN)[0] != '\0' && get(sheet, TURN_PEOPLE)[0] != '\0' &&
        read_number(sheet, TURN_PEOPLE, PEOPLE_MOST) == 0) {
        sheet_add_problem(sheet, TURN, text_get(sheet->lang, MSG_EVENT_FORM_TURN_PEOPLE_WRONG));
    }
    if (is_newly_set(sheet, event, "collected")) {
        require_phone(event);
        ask_about_child(event);
    }
    if (!is_booked || is_newly_set(sheet, event, "confidential")) {
        json_object_del(event, "by_phone");
        json_object_del(event, "kiosk_places");
    }
    if (sheet_is_fresh(sheet)) {
        event_defaults_complete(event, sheet->today);
    } else {
        event_defaults_follow(sheet->seen, event, sheet->today);
    }
}
