#include "features/emergency/life_words.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/phrase.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"

#define NEUTRAL_KIND "request"

static struct text say(enum msg msg)
{
    return (struct text){phrase_get(LANG_ZH, msg), phrase_get(LANG_EN, msg)};
}

static struct text join(struct arena *arena, struct text first, struct text second)
{
    return (struct text){
        arena_printf(arena, "%s %s", text_in(first, LANG_ZH), text_in(second, LANG_ZH)),
        arena_printf(arena, "%s, %s", text_in(first, LANG_EN), text_in(second, LANG_EN))};
}

static void set_words(char out[LANG_COUNT][ALARM_WORDS_SIZE], struct text text)
{
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        (void)str_copy(out[lang], ALARM_WORDS_SIZE, text_in(text, (enum lang)lang));
    }
}

/* Returns what has happened, for the alarm's text. A staff-only form has an uninformative name, so
 * the selected answer that set the urgency is named instead. */
static struct text say_what(const struct request_kind *kind, const struct urgency *urgency,
                            const json_t *answers, struct arena *arena)
{
    if (kind != nullptr && kind->visitors != 0) {
        struct text why = urgency != nullptr ? urgency->name : say(MSG_DANGER_LIFE);
        return (struct text){
            arena_printf(arena, "%s · %s", text_in(kind->name, LANG_ZH), text_in(why, LANG_ZH)),
            arena_printf(arena, "%s · %s", text_in(kind->name, LANG_EN), text_in(why, LANG_EN))};
    }
    for (size_t i = 0; kind != nullptr && i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        const struct option *option = field_find_option(field, row_text(answers, field->id));
        if (field->class != FIELD_CLASS_PERSONAL && option != nullptr && option->urgency >= 0 &&
            &kind->urgencies[option->urgency] == urgency) {
            return option->name;
        }
    }
    return say(MSG_DANGER_LIFE);
}

static struct text say_building(const struct estate *estate, int64_t building, struct arena *arena)
{
    return join(arena, estate->name,
                (struct text){building_name(estate, building, BUILDING_ALARM, LANG_ZH, arena),
                              building_name(estate, building, BUILDING_ALARM, LANG_EN, arena)});
}

/* Returns the building that the reporting building rep (楼栋长) looks after. The text is empty for
 * any other reporter or building. */
static struct text say_charge(struct store *store, const json_t *body, struct arena *arena)
{
    struct query *row = db_query(store->db, "SELECT estate, building FROM warden WHERE member = ?1",
                                 "s", row_text(body, "by"));
    const struct estate *estate =
        query_next(row) && row_int(body, "away") == 0 && row_int(body, "picked") == 0
            ? catalogue_recall_estate(store_catalogue_locked(store), query_text(row, 0))
            : nullptr;
    struct text where =
        estate != nullptr ? say_building(estate, query_int(row, 1), arena) : (struct text){"", ""};
    query_end(row);
    return where;
}

/* Returns the place for the alarm's text. The building is named only if the form's place field is
 * public. */
static struct text say_place(const struct catalogue *catalogue, const struct field *field,
                             const json_t *place, struct arena *arena)
{
    const struct estate *estate = catalogue_recall_estate(catalogue, row_text(place, "estate"));
    const struct road *road = catalogue_find_road(catalogue, row_text(place, "road"));
    const struct landmark *landmark =
        road != nullptr ? road_find_landmark(road, row_text(place, "landmark")) : nullptr;
    if (estate != nullptr && field->class == FIELD_CLASS_OPEN && row_int(place, "building") > 0) {
        return say_building(estate, row_int(place, "building"), arena);
    }
    if (estate != nullptr) {
        return estate->name;
    }
    if (landmark != nullptr) {
        return join(arena, road->name, landmark->name);
    }
    return road != nullptr ? road->name : (struct text){"", ""};
}

static struct text say_where(const struct catalogue *catalogue, const struct request_kind *form,
                             const json_t *answers, const char *grid, struct arena *arena)
{
    struct text where = {"", ""};
    for (size_t i = 0; form != nullptr && i < form->fields_len; i++) {
        const struct field *field = &form->fields[i];
        if (field->kind == FIELD_PLACE && field->class != FIELD_CLASS_PERSONAL) {
            where = say_place(catalogue, field, json_object_get(answers, field->id), arena);
        }
    }
    for (size_t i = 0; text_is_empty(where) && i < catalogue->grids_len; i++) {
        where = str_equal(catalogue->grids[i].id, grid) ? catalogue->grids[i].name : where;
    }
    return text_is_empty(where) ? say(MSG_DANGER_SEE_PLACE) : where;
}

void life_words_fill(struct store *store, const struct life_report *report, struct alarm *alarm)
{
    SCOPED_ARENA arena = {};
    json_auto_t *body = json_loads(report->body, 0, nullptr);
    const json_t *answers = json_object_get(body, "fields");
    const struct request_kind *kind = retired_find_request(store, report->kind, &arena);
    /* The form is that of the original filing, because staff may have changed the request's kind
     * since. */
    const struct request_kind *form =
        retired_find_request(store, row_text(body, "request"), &arena);
    const struct urgency *urgency =
        kind != nullptr ? request_find_urgency(kind, report->urgency) : nullptr;
    (void)str_copy(alarm->kind, sizeof alarm->kind, report->kind);
    set_words(alarm->what, say_what(kind, urgency, answers, &arena));
    struct text charge = say_charge(store, body, &arena);
    set_words(alarm->where, !text_is_empty(charge) ? charge
                                                   : say_where(store_catalogue_locked(store), form,
                                                               answers, report->grid, &arena));
}

void life_words_hide(struct alarm *alarm)
{
    alarm->is_discreet = true;
    (void)str_copy(alarm->kind, sizeof alarm->kind, NEUTRAL_KIND);
    set_words(alarm->what, say(MSG_DANGER_DISCREET));
    set_words(alarm->where, say(MSG_DANGER_SEE_PLACE));
}
