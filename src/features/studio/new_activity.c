/* Making a one-off or weekly activity with a finger. Four short pages ask for its category, days,
 * start and name. The answers travel in the path until the name completes them, so a draft never
 * has half an activity. The activity's own page then leads back to each question and to a few more.
 *
 * The path is activity/QUESTION/ID/CATEGORY/DAYS/MORE. ID is empty until the activity exists. DAYS
 * is "w" with a mask of weekdays, or "d" with the number of a day. MORE is the month that is shown,
 * or the start in minutes. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/diff/editable.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/say.h"
#include "features/studio/event_defaults.h"
#include "features/studio/objects.h"
#include "features/studio/pages.h"

constexpr int WEEK_DAYS = 7;
constexpr int DAY_MINUTES = 24 * 60;
constexpr int USUAL_MINUTES = 60;
constexpr int USUAL_PLACES = 20;

/* ---- the answers ---- */

static const char *path_to(struct arena *arena, const struct place *place, const char *question)
{
    const struct thing *thing = &place->thing;
    bool exists = thing->id[0] != '\0';
    return path_make(
        arena, "activity",
        &(struct thing){question, thing->id, exists ? "" : thing->item, exists ? "" : thing->key},
        "");
}

static const char *path_with_days(struct maker *maker, const char *question, const char *days)
{
    const struct thing *thing = &maker->place.thing;
    return path_make(maker->arena, "activity",
                     &(struct thing){question, thing->id, thing->item, days}, "");
}

/* Parses the days chosen for a new activity: "w" and a bit mask of weekdays, or "d" and a day
 * number. Returns the number if the letter is `letter`, and otherwise 0. */
static int number_of_days(const char *days, char letter)
{
    int64_t number = 0, most = letter == 'w' ? (1 << WEEK_DAYS) - 1 : 100000;
    return days[0] == letter && str_to_int(days + 1, 1, most, &number) ? (int)number : 0;
}

static const char *days_of_series(struct maker *maker, const struct series *series)
{
    const struct recurrence *recurrence = &series->bookable.recurrence;
    return recurrence->kind == RECUR_DATES ? FORMAT(maker, "d%d", (int)recurrence->dates[0])
                                           : FORMAT(maker, "w%d", recurrence->weekday_mask);
}

static json_t *make_repeat(const char *days, day_number today)
{
#define WORD(name, word) word,
    static const char *const weekdays[] = {WEEKDAY_LIST(WORD)};
#undef WORD
    int mask = number_of_days(days, 'w');
    if (mask == 0) {
        return json_pack("{s:s, s:[o]}", "every", "date", "dates",
                         json_make_day(number_of_days(days, 'd')));
    }
    json_t *chosen = json_array();
    for (int i = 0; i < WEEK_DAYS; i++) {
        if ((mask >> i & 1) != 0) {
            json_array_append_new(chosen, json_string(weekdays[i]));
        }
    }
    return json_pack("{s:s, s:o, s:b, s:o}", "every", "week", "weekdays", chosen, "skip_holidays",
                     true, "from", json_make_day(today));
}

static int minutes_of(const json_t *clock)
{
    char *colon = nullptr;
    long hours = strtol(json_string_value(clock), &colon, 10);
    return (int)(60 * hours + strtol(colon + 1, nullptr, 10));
}

/* Returns the start and end times as JSON. The end is capped at the day's last minute. */
static json_t *make_times(int starts, int length)
{
    int ends = starts + length < DAY_MINUTES ? starts + length : DAY_MINUTES - 1;
    return json_pack("{s:o, s:o}", "starts", json_sprintf("%02d:%02d", starts / 60, starts % 60),
                     "ends", json_sprintf("%02d:%02d", ends / 60, ends % 60));
}

/* Sets these keys on the activity and goes to its page. Takes ownership of `keys`, in which a null
 * removes a key. If the content checker objects, the current page stays and shows why. */
static void put_keys(struct doing *doing, json_t *keys)
{
    const char *id = doing->place.thing.id;
    json_auto_t *object =
        id[0] != '\0' ? objects_get(doing->studio, CONTENT_SERIES, id) : json_object();
    json_auto_t *was = json_copy(object);
    json_object_update(object, keys);
    bool was_booked = json_integer_value(json_object_get(was, "capacity")) > 0;
    if (was_booked && json_integer_value(json_object_get(object, "capacity")) > 0) {
        event_defaults_follow(was, object, studio_today(doing->studio));
    } else {
        event_defaults_begin(object);
        event_defaults_complete(object, studio_today(doing->studio));
    }
    struct object_result result = objects_put(
        doing->studio, &(struct object_change){.kind = CONTENT_SERIES, .id = id, .object = object},
        doing->lang, doing->arena);
    if (result.errors > 0) {
        studio_say(doing->studio, OUTLINE_WRONG, result.problems[0].text);
    } else {
        doing->next =
            path_make(doing->arena, "activity", &(struct thing){"all", result.id, "", ""}, "");
    }
    json_decref(keys);
}

/* ---- the category ---- */

static void choose_category(struct doing *doing, const struct studio_deed *deed)
{
    const struct category *category =
        catalogue_find_category(&doing->studio->catalogue, deed->word);
    if (doing->place.thing.id[0] != '\0') {
        put_keys(doing, json_pack("{s:s, s:s}", "category", category->id, "icon", category->icon));
    } else {
        doing->next =
            path_make(doing->arena, "activity", &(struct thing){"days", "", deed->word, ""}, "");
    }
}

/* Returns the activity with this id, or NULL unless it is new in the draft and simple enough for
 * these pages to describe. */
static const struct series *find_activity(struct maker *maker, const char *id)
{
    const struct series *series = catalogue_find_series(&maker->studio->catalogue, id);
    if (series == nullptr || series->is_room ||
        copy_object(maker->studio->base, "series", id) != nullptr) {
        return nullptr;
    }
    const struct recurrence *recurrence = &series->bookable.recurrence;
    bool is_simple = recurrence->kind == RECUR_WEEKLY ||
                     (recurrence->kind == RECUR_DATES && recurrence->dates_len == 1);
    return is_simple && series->bookable.other_hours_len == 0 ? series : nullptr;
}

static void put_unpublished(struct maker *maker)
{
    const struct catalogue *catalogue = &maker->studio->catalogue;
    for (size_t i = 0; i < catalogue->series_len; i++) {
        const struct series *series = find_activity(maker, catalogue->series[i].id);
        if (series != nullptr) {
            maker_put(maker,
                      (struct outline_part){.kind = OUTLINE_ROW,
                                            .id = FORMAT(maker, "item.%s", series->id),
                                            .icon = series->icon,
                                            .label = text_in(series->name, maker->lang),
                                            .line = say(maker, MSG_NEW_ACTIVITY_UNPUBLISHED),
                                            .go = FORMAT(maker, "activity/all/%s", series->id)});
        }
    }
}

static void ask_category(struct maker *maker, const struct series *series)
{
    const struct catalogue *catalogue = &maker->studio->catalogue;
    maker->page.title = say(maker, MSG_NEW_ACTIVITY_CATEGORY);
    if (series == nullptr) {
        if (maker->studio->news != nullptr) {
            /* Offer undo, to bring back an activity that was just deleted. */
            maker_put_travel(maker);
        }
        put_unpublished(maker);
    }
    size_t before = maker->page.n;
    bool is_alone = maker->studio->is_alone;
    for (size_t i = 0; i < catalogue->categories_len; i++) {
        const struct category *category = &catalogue->categories[i];
        bool is_chosen = series != nullptr && str_equal(series->category, category->id);
        if (category->of == CATEGORY_OF_ACTIVITIES) {
            maker_put(maker,
                      (struct outline_part){
                          .kind = OUTLINE_ROW,
                          .state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                          .id = FORMAT(maker, "category.%s", category->id),
                          .icon = category->icon,
                          .label = text_in(category->name, maker->lang),
                          .deed = DEED(maker, .run = choose_category, .word = category->id)});
        }
    }
    if (maker->page.n == before) {
        maker_put_note(maker, OUTLINE_CAUTION,
                       say(maker, is_alone ? MSG_NEW_ACTIVITY_NO_CATEGORY_ALONE
                                           : MSG_NEW_ACTIVITY_NO_CATEGORY),
                       nullptr);
    } else if (series == nullptr) {
        maker_put_note(
            maker, OUTLINE_INFO, say(maker, MSG_NEW_ACTIVITY_SIMPLE),
            say(maker, is_alone ? MSG_NEW_ACTIVITY_SIMPLE_ALONE : MSG_NEW_ACTIVITY_SIMPLE_LINE));
    }
}

/* ---- the days ---- */

/* Records the days chosen for a new activity as the letter deed->word ("w" for weekdays, "d" for
 * one date) followed by deed->number (the weekday mask or the day number). */
static void choose_days(struct doing *doing, const struct studio_deed *deed)
{
    struct place place = doing->place;
    place.thing.key = FORMAT(doing, "%s%d", deed->word, deed->number);
    if (place.thing.id[0] != '\0') {
        put_keys(doing, json_pack("{s:o}", "repeat",
                                  make_repeat(place.thing.key, studio_today(doing->studio))));
    } else {
        doing->next = path_to(doing->arena, &place, "starts");
    }
}

static void ask_weekdays(struct maker *maker, int mask)
{
    maker_put_heading(maker, say(maker, MSG_NEW_ACTIVITY_WEEKDAYS));
    for (int i = 0; i < WEEK_DAYS; i++) {
        maker_put(maker,
                  (struct outline_part){
                      .kind = OUTLINE_TOOL,
                      .state = (mask >> i & 1) != 0 ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                      .id = FORMAT(maker, "weekday.%d", i + 1),
                      .label = say(maker, (enum msg)(MSG_DAY_MON + i)),
                      .go = path_with_days(maker, "days", FORMAT(maker, "w%d", mask ^ (1 << i)))});
    }
    maker_put(maker, (struct outline_part){
                         .kind = OUTLINE_MAIN,
                         .state = mask != 0 ? OUTLINE_PLAIN : OUTLINE_DISABLED,
                         .id = "next",
                         .icon = "check",
                         .label = say(maker, MSG_NEW_ACTIVITY_THESE_DAYS),
                         .deed = DEED(maker, .run = choose_days, .word = "w", .number = mask)});
}

static void ask_date(struct maker *maker, day_number day)
{
    json_auto_t *chosen = day != 0 ? json_make_day(day) : nullptr;
    maker_put_days(maker, &(struct days){.shown = day,
                                         .least = studio_today(maker->studio),
                                         .chosen = chosen,
                                         .deed = {.run = choose_days, .word = "d"}});
}

static void put_rhythm(struct maker *maker, const char *id, enum msg label, const char *days)
{
    maker_put(maker, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = id,
                                           .icon = "calendar",
                                           .label = say(maker, label),
                                           .go = path_with_days(maker, "days", days)});
}

static void ask_days(struct maker *maker)
{
    const char *days = maker->place.thing.key;
    if (days[0] == 'w') {
        maker->page.title = say(maker, MSG_NEW_ACTIVITY_WEEKLY);
        ask_weekdays(maker, number_of_days(days, 'w'));
    } else if (days[0] == 'd') {
        maker->page.title = say(maker, MSG_NEW_ACTIVITY_DATE);
        ask_date(maker, number_of_days(days, 'd'));
    } else {
        maker->page.title = say(maker, MSG_NEW_ACTIVITY_HOW_OFTEN);
        const struct series *series = find_activity(maker, maker->place.thing.id);
        const char *now = series != nullptr ? days_of_series(maker, series) : "";
        put_rhythm(maker, "once", MSG_NEW_ACTIVITY_ONCE, now[0] == 'd' ? now : "d");
        put_rhythm(maker, "weekly", MSG_NEW_ACTIVITY_WEEKLY, now[0] == 'w' ? now : "w");
        return;
    }
    maker->page.up = path_with_days(maker, "days", "");
}

/* ---- the places ---- */

static void choose_places(struct doing *doing, const struct studio_deed *deed)
{
    const char *here = doing->next;
    put_keys(doing, json_pack("{s:i}", "capacity", deed->number));
    doing->next = str_equal(deed->word, "stay") ? here : doing->next;
}

static const char *words_of_places(struct maker *maker, int places)
{
    return places == 0 ? say(maker, MSG_NEW_ACTIVITY_NO_BOOKING)
                       : say(maker, MSG_NEW_ACTIVITY_PLACES, places);
}

static void ask_places(struct maker *maker, int now)
{
    static const int usual[] = {5, 10, 15, 20, 30, 40, 50, 80, 100, 0};
    maker->page.title = say(maker, MSG_NEW_ACTIVITY_HOW_MANY);
    for (size_t i = 0; i < sizeof usual / sizeof usual[0]; i++) {
        maker_put(maker, (struct outline_part){
                             .kind = OUTLINE_TOOL,
                             .state = usual[i] == now ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .id = FORMAT(maker, "places.%d", usual[i]),
                             .label = words_of_places(maker, usual[i]),
                             .deed = DEED(maker, .run = choose_places, .number = usual[i])});
    }
    maker_put_heading(maker, say(maker, MSG_NEW_ACTIVITY_NOW, words_of_places(maker, now)));
    for (int by = -1; by <= 1; by += 2) {
        maker_put(
            maker,
            (struct outline_part){
                .kind = OUTLINE_TOOL,
                .state = now + by > 0 ? OUTLINE_PLAIN : OUTLINE_DISABLED,
                .id = by < 0 ? "fewer" : "more",
                .label = say(maker, by < 0 ? MSG_NEW_ACTIVITY_FEWER : MSG_NEW_ACTIVITY_MORE),
                .deed = DEED(maker, .run = choose_places, .word = "stay", .number = now + by)});
    }
    maker_put(maker, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "next",
                                           .icon = "check",
                                           .label = say(maker, MSG_PAD_DONE),
                                           .go = maker->page.up});
}

/* ---- typed answers ---- */

static void write_key(struct doing *doing, const json_t *value)
{
    put_keys(doing, json_pack("{s:O?}", doing->place.thing.kind, value));
}

/* Sets the activity's start time. The end moves with it, so that the duration stays the same. */
static void write_start(struct doing *doing, const json_t *starts)
{
    const json_t *object = copy_object(doing->studio->copy, "series", doing->place.thing.id);
    struct thing next = doing->place.thing;
    next.kind = "name";
    if (minutes_of(starts) >= DAY_MINUTES - 1) {
        studio_say(doing->studio, OUTLINE_WRONG, say(doing, MSG_NEW_ACTIVITY_TOO_LATE));
        return;
    }
    if (object == nullptr) {
        doing->next = path_make(doing->arena, "activity", &next, TN(doing, minutes_of(starts)));
        return;
    }
    int length =
        minutes_of(json_object_get(object, "ends")) - minutes_of(json_object_get(object, "starts"));
    put_keys(doing, make_times(minutes_of(starts), length > 0 ? length : USUAL_MINUTES));
}

static void write_first_name(struct doing *doing, const json_t *name)
{
    const struct thing *answers = &doing->place.thing;
    const struct category *category =
        catalogue_find_category(&doing->studio->catalogue, answers->item);
    json_t *keys = json_pack(
        "{s:O, s:s, s:s, s:o, s:i}", "name", name, "category", category->id, "icon", category->icon,
        "repeat", make_repeat(answers->key, studio_today(doing->studio)), "capacity", USUAL_PLACES);
    json_object_update_new(keys,
                           make_times((int)strtol(doing->place.more, nullptr, 10), USUAL_MINUTES));
    put_keys(doing, keys);
}

static struct content_key find_key(const struct maker *maker, const char *name)
{
    return content_key_of(editable_shape(maker->studio->features, CONTENT_SERIES), name);
}

static void ask_typed(struct maker *maker, const json_t *object)
{
    const char *name = maker->place.thing.kind;
    maker->key = find_key(maker, name);
    maker->page.title = content_key_label(&maker->key, maker->lang);
    maker->page.line = content_key_hint(&maker->key, maker->lang);
    values_put_input(maker, json_object_get(object, name));
    if (str_equal(name, "starts")) {
        maker->write = write_start;
    } else {
        maker->write = object == nullptr ? write_first_name : write_key;
    }
}

/* ---- the activity's page ---- */

/* Joins the words into a list. Chinese uses a different comma (、) between list items than between
 * clauses. */
static const char *enumerate(struct maker *maker, const char *const *words, size_t n)
{
    const char *list = n > 0 ? words[0] : "";
    for (size_t i = 1; i < n; i++) {
        list = say(maker, MSG_NEW_ACTIVITY_AND, list, words[i]);
    }
    return list;
}

static const char *words_of_days(struct maker *maker, const struct recurrence *recurrence)
{
    const char *names[WEEK_DAYS];
    size_t n = 0;
    if (recurrence->kind == RECUR_DATES) {
        return words_of_day(&maker->wording, recurrence->dates[0]);
    }
    for (int i = 0; i < WEEK_DAYS; i++) {
        if ((recurrence->weekday_mask >> i & 1) != 0) {
            names[n++] = say(maker, (enum msg)(MSG_DAY_MON + i));
        }
    }
    return say(maker, MSG_NEW_ACTIVITY_EVERY, enumerate(maker, names, n));
}

/* Adds the activity's next dates to the page. A session that has already begun today is left out,
 * because it can no longer be booked. */
static void put_next_dates(struct maker *maker, const struct series *series, const json_t *object)
{
    constexpr int SHOWN = 3;
    constexpr int AHEAD_DAYS = 3 * 366;
    const struct studio *studio = maker->studio;
    const struct recurrence *recurrence = &series->bookable.recurrence;
    const char *words[SHOWN];
    day_number days[SHOWN], first = studio_today(studio);
    first +=
        instant_of_day(first, 60 * minutes_of(json_object_get(object, "starts"))) <= studio->now;
    size_t n = recurrence_days(recurrence, &studio->catalogue.calendar, first, first + AHEAD_DAYS,
                               days, SHOWN);
    for (size_t i = 0; i < n; i++) {
        words[i] = words_of_day(&maker->wording, days[i]);
    }
    if (n == 0) {
        maker_put_note(maker, OUTLINE_CAUTION, say(maker, MSG_NEW_ACTIVITY_PAST), nullptr);
    } else if (recurrence->kind == RECUR_WEEKLY) {
        maker_put_note(maker, OUTLINE_INFO, say(maker, MSG_NEW_ACTIVITY_NEXT_DATES),
                       text_join(maker->arena, maker->lang, words, n));
    }
}

static void put_answer(struct maker *maker, const char *question, const char *key,
                       const char *answer)
{
    struct content_key found = find_key(maker, key);
    maker_put(maker, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = FORMAT(maker, "key.%s", key),
                                           .label = content_key_label(&found, maker->lang),
                                           .line = answer[0] != '\0' ? maker_keep(maker, answer)
                                                                     : say(maker, MSG_EDIT_NONE),
                                           .go = path_to(maker->arena, &maker->place, question)});
}

static void put_typed(struct maker *maker, const json_t *object, const char *key)
{
    put_answer(maker, key, key, json_text(json_object_get(object, key), maker->lang));
}

static void discard(struct doing *doing, const struct studio_deed *deed)
{
    struct object_retirement retirement = objects_retire(
        doing->studio, CONTENT_SERIES, doing->place.thing.id, doing->lang, doing->arena);
    if (retirement.obstacles.n > 0) {
        studio_say(doing->studio, OUTLINE_WRONG, retirement.obstacles.all[0]);
    } else {
        studio_say(doing->studio, OUTLINE_INFO, say(doing, MSG_STUDIO_DELETED, deed->word));
        doing->next = "activity";
    }
}

static void show_all(struct maker *maker, const struct series *series, const json_t *object)
{
    const struct category *category =
        catalogue_find_category(&maker->studio->catalogue, series->category);
    maker->page.title = text_in(series->name, maker->lang);
    maker->page.line = say(maker, MSG_NEW_ACTIVITY_CHECK);
    maker->page.up = "daily";
    maker_put_travel(maker);
    maker_put(maker, (struct outline_part){
                         .kind = OUTLINE_TOOL,
                         .id = "delete",
                         .label = say(maker, MSG_STUDIO_DELETE),
                         .icon = "trash",
                         .deed = DEED(maker, .run = discard, .word = maker->page.title)});
    maker_put_problems(maker, &(struct thing){"series", series->id, "", ""});
    put_next_dates(maker, series, object);
    put_answer(maker, "days", "repeat", words_of_days(maker, &series->bookable.recurrence));
    put_typed(maker, object, "starts");
    put_typed(maker, object, "ends");
    put_answer(maker, "places", "capacity", words_of_places(maker, series->bookable.capacity));
    put_typed(maker, object, "where");
    put_typed(maker, object, "cost");
    put_typed(maker, object, "name");
    put_typed(maker, object, "line");
    put_answer(maker, "category", "category",
               category != nullptr ? text_in(category->name, maker->lang) : "");
    maker_put_publish(maker);
}

/* ---- the pages ---- */

static bool make_existing(struct maker *maker, const struct series *series)
{
    const char *question = maker->place.thing.kind;
    const json_t *object = copy_object(maker->studio->copy, "series", series->id);
    maker->page.up = path_to(maker->arena, &maker->place, "all");
    if (str_equal(question, "all")) {
        show_all(maker, series, object);
    } else if (str_equal(question, "category")) {
        ask_category(maker, series);
    } else if (str_equal(question, "days")) {
        ask_days(maker);
    } else if (str_equal(question, "places")) {
        ask_places(maker, series->bookable.capacity);
    } else if (strstr(" name line where cost starts ends ", FORMAT(maker, " %s ", question))) {
        ask_typed(maker, object);
    } else {
        return false;
    }
    return true;
}

/* Builds the page with the next question about a new activity. A question is asked only if all
 * earlier answers are valid. */
static bool make_new(struct maker *maker)
{
    const struct thing *answers = &maker->place.thing;
    const struct category *category =
        catalogue_find_category(&maker->studio->catalogue, answers->item);
    bool has_days =
        number_of_days(answers->key, 'w') != 0 || number_of_days(answers->key, 'd') != 0;
    int64_t starts = 0;
    if (answers->kind[0] == '\0') {
        ask_category(maker, nullptr);
        return true;
    }
    maker->page.up = "activity";
    if (category == nullptr || category->of != CATEGORY_OF_ACTIVITIES) {
        return false;
    }
    if (str_equal(answers->kind, "days")) {
        ask_days(maker);
        return true;
    }
    bool is_name = str_equal(answers->kind, "name");
    maker->page.up = path_to(maker->arena, &maker->place, is_name ? "starts" : "days");
    if (!has_days || (is_name ? !str_to_int(maker->place.more, 0, DAY_MINUTES - 1, &starts)
                              : !str_equal(answers->kind, "starts"))) {
        return false;
    }
    ask_typed(maker, nullptr);
    return true;
}

bool studio_make_activity(struct maker *maker)
{
    const char *id = maker->place.thing.id;
    const struct series *series = find_activity(maker, id);
    maker->page.up = "daily";
    if (!objects_may_create(maker->studio, CONTENT_SERIES) ||
        (id[0] != '\0' && series == nullptr)) {
        return false;
    }
    maker_put_news(maker);
    return series != nullptr ? make_existing(maker, series) : make_new(maker);
}

void new_activity_put_elsewhere(struct maker *maker)
{
    enum content_kind kinds[CONTENT_KIND_COUNT];
    const char *names[CONTENT_KIND_COUNT];
    size_t n = 0;
    for (size_t i = 0, kinds_n = objects_kinds(maker->studio, kinds); i < kinds_n; i++) {
        /* Name only the common kinds of content. Skip those for managers unless the staff member is
         * one, because this page already has all the station settings that a community worker may
         * edit. */
        const struct editable_kind *editable = editable_find(kinds[i]);
        names[n] = text_word(maker->lang, "editor_kind", content_kind_word(kinds[i]));
        n += editable->shelf <= SHELF_STATION &&
             (!editable->is_for_heads || maker->studio->member.role == MEMBER_HEAD);
    }
    maker_put_note(maker, OUTLINE_INFO,
                   say(maker, maker->studio->is_alone ? MSG_NEW_ACTIVITY_ELSEWHERE_ALONE
                                                      : MSG_NEW_ACTIVITY_ELSEWHERE),
                   enumerate(maker, names, n));
}
