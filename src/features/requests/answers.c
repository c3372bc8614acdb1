#include "features/requests/answers.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/content/catalogue/filed_option.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"
#include "core/store/records/filing.h"
#include "core/store/records/query.h"
#include "core/store/records/retired.h"
#include "features/riders/amenity.h"
#include "features/riders/content.h"

/* Returns one value in words. The value is a number, DATE, DATE.am, DATE.pm, OPTION or
 * OPTION.DETAIL. */
static const char *say_one(const struct answer_reader *reader, const struct field *field,
                           const json_t *value, bool *is_whole)
{
    struct date date;
    const char *id = json_is_string(value) ? json_string_value(value) : "";
    const char *rest = id + strcspn(id, ".");
    id = arena_strndup(reader->arena, id, (size_t)(rest - id));
    if (field->kind == FIELD_NUMBER && json_is_integer(value)) {
        return text_number(reader->arena, json_integer_value(value));
    }
    if ((field->kind == FIELD_DATE || field->kind == FIELD_HALFDAYS) && date_parse(id, &date)) {
        const char *day =
            text_day(reader->arena, reader->lang, instant_of_day(day_of_date(date), 0));
        enum msg half = str_equal(rest, ".am") ? MSG_JOB_PAGE_MORNING : MSG_JOB_PAGE_AFTERNOON;
        return rest[0] == '\0' ? day : say(reader, half, day);
    }
    const struct option *option = field_find_option(field, id);
    const char *name = option != nullptr ? text_in(option->name, reader->lang) : "";
    for (size_t i = 0; option != nullptr && rest[0] != '\0' && i < option->details_len; i++) {
        if (str_equal(option->details[i].id, rest + 1)) {
            return say(reader, MSG_REQUESTS_PAIR, name,
                       text_in(option->details[i].name, reader->lang));
        }
    }
    *is_whole = *is_whole && option != nullptr && rest[0] == '\0';
    return name;
}

static const char *say_all(const struct answer_reader *reader, const struct field *field,
                           const json_t *value, bool *is_whole)
{
    size_t n = 0;
    const char **parts =
        (const char **)arena_array(reader->arena, json_array_size(value) + 1, sizeof *parts);
    for (size_t i = 0; i < json_array_size(value); i++) {
        parts[n] = say_one(reader, field, json_array_get(value, i), is_whole);
        n += parts[n][0] != '\0';
    }
    return n > 0 ? text_join(reader->arena, reader->lang, parts, n)
                 : say_one(reader, field, value, is_whole);
}

const char *answers_say_fixed(const struct answer_reader *reader, const struct field *field,
                              const json_t *value)
{
    return say_all(reader, field, value, &(bool){true});
}

static const char *append(const struct answer_reader *reader, const char *text, const char *more)
{
    return more == nullptr || more[0] == '\0' ? text
                                              : arena_printf(reader->arena, "%s %s", text, more);
}

static const char *name_place(const struct answer_reader *reader, const json_t *place,
                              bool is_exact)
{
    const struct estate *estate =
        catalogue_recall_estate(reader->catalogue, row_text(place, "estate"));
    const struct road *road = catalogue_find_road(reader->catalogue, row_text(place, "road"));
    if (estate != nullptr) {
        return building_address(estate, is_exact ? row_int(place, "building") : 0, BUILDING_USUAL,
                                reader->lang, reader->arena);
    }
    const struct landmark *landmark = road != nullptr && is_exact
                                          ? road_find_landmark(road, row_text(place, "landmark"))
                                          : nullptr;
    const struct road *other =
        landmark != nullptr ? catalogue_find_road(reader->catalogue, landmark->crossing) : nullptr;
    if (other != nullptr) {
        return say(reader, MSG_PLACE_CROSSING_OF, text_in(road->name, reader->lang),
                   text_in(other->name, reader->lang));
    }
    return append(reader, road != nullptr ? text_in(road->name, reader->lang) : "",
                  landmark != nullptr ? text_in(landmark->name, reader->lang) : "");
}

const char *answers_name_amenity(const struct answer_reader *reader, const char *spot)
{
    const struct amenity *amenity =
        reader->catalogue != nullptr && str_starts(spot, AMENITY_SPOT)
            ? catalogue_find_amenity(reader->catalogue, spot + strlen(AMENITY_SPOT))
            : nullptr;
    return amenity != nullptr ? text_in(amenity->name, reader->lang) : "";
}

const char *answers_name_point(const struct answer_reader *reader, const char *station,
                               const struct plan_point *point)
{
    if (!text_is_empty(point->name) || point->number == 0) {
        return text_in(point->name, reader->lang);
    }
    const char *label = building_find_plan_label(reader->catalogue, station, point, reader->lang);
    return label != nullptr
               ? label
               : building_name(nullptr, point->number, BUILDING_USUAL, reader->lang, reader->arena);
}

/* Returns the name of a point on a site plan, or "" if none fits. The stored answer does not name
 * its plan, and plans may share point ids, so the names in `shown`, the text that the visitor saw,
 * must match too. */
static const char *say_point(const struct answer_reader *reader, const char *id, const char *shown)
{
    for (size_t i = 0; i < reader->catalogue->plans_len; i++) {
        const struct ground_plan *plan = &reader->catalogue->plans[i];
        const struct plan_point *point = plan_find_point(plan, id);
        if (point != nullptr && strstr(shown, text_in(plan->name, LANG_EN)) != nullptr &&
            (text_is_empty(point->name) ||
             strstr(shown, text_in(point->name, LANG_EN)) != nullptr)) {
            return say(reader, MSG_PLACE_NEAR, text_in(plan->name, reader->lang),
                       answers_name_point(reader, plan->station, point));
        }
    }
    return "";
}

static const char *say_door(const struct answer_reader *reader, const json_t *place,
                            const char *shown, bool *is_whole)
{
    const char *point = row_text(place, "point"), *room = row_text(place, "room");
    const char *text = point[0] != '\0' && shown != nullptr ? say_point(reader, point, shown)
                                                            : name_place(reader, place, true);
    int64_t unit = row_int(place, "unit"), spoken_s = row_int(place, "note_s");
    *is_whole = text[0] != '\0' && (row_text(place, "landmark")[0] == '\0' ||
                                    !str_equal(text, name_place(reader, place, false)));
    const char *const parts[] = {text_word(reader->lang, "side", row_text(place, "side")),
                                 unit > 0 ? say(reader, MSG_PLACE_UNIT_NAME, unit) : "",
                                 room[0] != '\0' ? say(reader, MSG_PLACE_ROOM_NAME, room) : "",
                                 row_text(place, "words"),
                                 spoken_s > 0 ? say(reader, MSG_NOTE_KEPT, spoken_s) : ""};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        text = append(reader, text, parts[i]);
    }
    return text + strspn(text, " ");
}

static json_t *find_value(const json_t *part, const struct field *field)
{
    return json_object_get(json_object_get(part, "fields"), field->id);
}

bool answers_place_is_typed(const struct field *field, const json_t *personal)
{
    const json_t *place = find_value(personal, field);
    return field->class != FIELD_CLASS_PERSONAL && json_object_get(place, "room") == nullptr &&
           (json_object_get(place, "words") != nullptr ||
            json_object_get(place, "note_s") != nullptr);
}

static const char *find_shown(const json_t *part, const struct field *field)
{
    return json_string_value(
        json_array_get(json_object_get(json_object_get(part, "shown"), field->id), 1));
}

const char *answers_say_place(const struct answer_reader *reader, const struct field *field,
                              const json_t *filing, const json_t *personal,
                              enum place_detail detail)
{
    static const struct {
        const char *name;
        enum place_detail detail;
    } parts[] = {{"point", PLACE_SHOWS_BUILDING}, {"unit", PLACE_SHOWS_CHOSEN},
                 {"side", PLACE_SHOWS_CHOSEN},    {"room", PLACE_SHOWS_ALL},
                 {"words", PLACE_SHOWS_ALL},      {"note_s", PLACE_SHOWS_ALL}};
    json_auto_t *place = json_object();
    bool is_whole = true;
    json_object_update(place, find_value(filing, field));
    json_object_update(place, find_value(personal, field));
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i].detail > detail) {
            json_object_del(place, parts[i].name);
        }
    }
    const char *shown = find_shown(find_value(filing, field) != nullptr ? filing : personal, field);
    const char *text = detail == PLACE_SHOWS_AREA ? name_place(reader, place, false)
                                                  : say_door(reader, place, shown, &is_whole);
    /* The place is no longer in the content, so fall back on the text that the visitor read. */
    if (!is_whole && detail == PLACE_SHOWS_ALL && shown != nullptr) {
        const char *words = row_text(place, "words");
        text = append(reader, shown, strstr(shown, words) == nullptr ? words : "");
    }
    text = arena_strdup(reader->arena, text);
    return text;
}

/* Returns whether a stored question and answer must be worded anew for this reader. A request does
 * not record its language, so a Chinese question is recognised by the first UTF-8 byte of a Chinese
 * character. */
static bool needs_words(enum lang lang, const struct field *field, const json_t *pair)
{
    const char *question = json_string_value(json_array_get(pair, 0));
    return field != nullptr &&
           (question == nullptr || (lang == LANG_ZH && !str_equal(question, field->label.zh) &&
                                    strpbrk(question, "\xE4\xE5\xE6\xE7\xE8\xE9") == nullptr));
}

/* Whether an editor has renamed a chosen option since the visitor read `shown`. */
static bool is_renamed(const struct answer_reader *reader, const struct field *field,
                       const json_t *value, const char *shown)
{
    size_t n = json_is_array(value) ? json_array_size(value) : 1;
    for (size_t i = 0; shown != nullptr && i < n; i++) {
        const char *id = json_string_value(json_is_array(value) ? json_array_get(value, i) : value);
        const struct option *option =
            id != nullptr
                ? field_find_option(field, arena_strndup(reader->arena, id, strcspn(id, ".")))
                : nullptr;
        if (option != nullptr && filed_option_is_renamed(option, shown)) {
            return true;
        }
    }
    return false;
}

const char *answers_say_chosen(const struct answer_reader *reader, const struct field *field,
                               const json_t *part)
{
    const json_t *value = json_object_get(json_object_get(part, "fields"), field->id);
    const json_t *pair = json_object_get(json_object_get(part, "shown"), field->id);
    const char *shown = json_string_value(json_array_get(pair, 1));
    return is_renamed(reader, field, value, shown) ? arena_strdup(reader->arena, shown)
                                                   : answers_say_fixed(reader, field, value);
}

const char *answers_say_filed(const struct answer_reader *reader, const struct field *field,
                              const json_t *part, const char *id)
{
    const json_t *value = json_object_get(json_object_get(part, "fields"), id);
    const json_t *pair = json_object_get(json_object_get(part, "shown"), id);
    const char *shown = json_string_value(json_array_get(pair, 1));
    if (needs_words(reader->lang, field, pair) && field->kind != FIELD_TEXT &&
        !is_renamed(reader, field, value, shown)) {
        bool is_whole = true;
        const char *words = field->kind == FIELD_PLACE ? say_door(reader, value, shown, &is_whole)
                                                       : say_all(reader, field, value, &is_whole);
        if (is_whole || (shown == nullptr && field->kind == FIELD_PLACE)) {
            return words;
        }
    }
    return shown == nullptr
               ? ""
               : building_update_shown(reader->catalogue, value, arena_strdup(reader->arena, shown),
                                       reader->lang, reader->arena);
}

/* Returns the stored value itself as the answer. Typed and spoken answers have no other wording,
 * and neither has one whose question is no longer in the content. */
static json_t *copy_value(json_t *value, struct arena *arena)
{
    if (value == nullptr || json_is_string(value) || json_object_get(value, "note_s") != nullptr) {
        return json_incref(value);
    }
    size_t len = json_dumpb(value, nullptr, 0, JSON_COMPACT | JSON_ENCODE_ANY);
    char *text = arena_alloc(arena, len + 1);
    return json_stringn(text, json_dumpb(value, text, len, JSON_COMPACT | JSON_ENCODE_ANY));
}

json_t *answers_list(const struct catalogue *catalogue, const struct request_kind *form,
                     const json_t *part, enum lang lang)
{
    SCOPED_SECRET_ARENA arena = {};
    json_t *shown = json_object_get(part, "shown"), *fields = json_object_get(part, "fields");
    json_t *all = shown != nullptr ? shown : fields, *list = json_array();
    struct answer_reader reader = {catalogue, LANG_ZH, &arena};
    for (void *at = json_object_iter(all); at != nullptr; at = json_object_iter_next(all, at)) {
        const char *id = json_object_iter_key(at);
        const json_t *pair = json_object_get(shown, id);
        if (str_equal(id, FILING_COST) && json_string_length(json_array_get(pair, 1)) == 0) {
            continue;
        }
        const struct field *field = form != nullptr ? request_find_field(form, id) : nullptr;
        field = needs_words(lang, field, pair) ? field : nullptr;
        const char *question = id;
        if (field != nullptr) {
            question = field->label.zh;
        } else if (pair != nullptr) {
            question = json_string_value(json_array_get(pair, 0));
        }
        const char *words = answers_say_filed(&reader, field, part, id);
        json_t *answer = words[0] != '\0' || json_is_string(json_array_get(pair, 1))
                             ? json_string(words)
                             : copy_value(json_object_get(fields, id), &arena);
        json_array_append_new(list, json_pack("[so]", question, answer));
    }
    return list;
}

json_t *answers_read(struct store *store, const char *ticket, const json_t *part, enum lang lang)
{
    SCOPED_ARENA arena = {};
    struct query *row = db_query(
        store->db, "SELECT " REQUEST_FIRST_KIND " FROM request r WHERE ticket = ?1", "s", ticket);
    const struct request_kind *form =
        query_next(row) ? retired_find_request(store, query_text(row, 0), &arena) : nullptr;
    query_end(row);
    bool is_answer =
        json_object_get(json_object_get(part, "shown"), QUERY_SHOWN_POSTING) != nullptr;
    json_auto_t *whole = is_answer ? json_deep_copy(part) : nullptr;
    filing_add_posting(store, whole);
    return answers_list(store_catalogue_locked(store), form, is_answer ? whole : part, lang);
}
