#include "features/contacts/place.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/domain/text_limits.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/store/body.h"
#include "features/requests/answers.h"

/* These option ids cannot clash with an estate's option, which is the estate's id, because no id in
 * the content has a dot. */
#define ELSEWHERE "place.other"
#define ON_PLAN "place.plan"
#define ON_ROAD "road."

constexpr int BUILDING_MOST = 12;
constexpr int UNIT_DIGITS = 2;
constexpr int ROOM_MOST = 6;

struct place_form {
    struct answer_revision *revision;
    struct ledger_call *call;
    const struct field *field;
    const char *suffix; /* tells the fields of a second place from those of the first */
    json_t *stored, *place;
    const char *grid, *spot; /* NULL unless the place is one of those listed in the content */
    bool hides_door;
};

static const char *name_field(const struct place_form *form, const char *name)
{
    return LP(form->call, "%s%s", name, form->suffix);
}

/* Adds one field of the place form and returns its value. A stored choice that is no longer offered
 * is marked as a mere default, so that the form drops it. Other stored values must not be marked
 * so, or an untouched field would undo a colleague's correction. */
static const char *ask(const struct place_form *form, struct ledger_field field)
{
    bool is_offered = field.options == nullptr;
    for (size_t i = 0; !is_offered && i < field.options_len; i++) {
        is_offered = str_equal(field.options[i].id, field.stored);
    }
    field.is_default = field.is_default || !is_offered;
    field.name = name_field(form, field.name);
    return ledger_field(form->call, field);
}

/* Adds a form field for the JSON member of the place that has the field's name, and stores the
 * value in the new place unless it is empty. Returns that value. */
static const char *ask_member(const struct place_form *form, struct ledger_field field)
{
    field.stored = row_text(form->stored, field.name);
    const char *value = ask(form, field);
    if (value[0] != '\0') {
        json_object_set_new(form->place, field.name, json_string(value));
    }
    return value;
}

/* Returns whether this field is the place of a hazard report that others can join. A public board
 * shows such a report under its listed place. */
static bool is_sighting(const struct place_form *form)
{
    return row_text(form->revision->filing, "spot")[0] != '\0' &&
           form->field == request_first_field(form->revision->form, FIELD_PLACE, FIELD_CLASS_OPEN);
}

static const char *find_stored_area(const struct place_form *form)
{
    const char *estate = row_text(form->stored, "estate"), *road = row_text(form->stored, "road");
    if (estate[0] != '\0') {
        return estate;
    }
    if (road[0] != '\0') {
        return LP(form->call, ON_ROAD "%s", road);
    }
    if (row_text(form->stored, "point")[0] != '\0') {
        return ON_PLAN;
    }
    return json_object_size(form->stored) > 0 ? ELSEWHERE : "";
}

static const char *ask_area(const struct place_form *form, bool is_optional)
{
    struct ledger_call *call = form->call;
    const struct catalogue *catalogue = call->catalogue;
    const char *station = form->revision->station;
    const struct ground_plan *plan = catalogue_find_plan(catalogue, station);
    bool is_spot = form->field->place == PLACE_SPOT;
    struct ledger_option *options = arena_array(
        call->arena, catalogue->estates_len + catalogue->roads_len + 2, sizeof *options);
    size_t n = 0;
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        const struct estate *estate = &catalogue->estates[i];
        if (catalogue_is_for(estate->station, station)) {
            options[n++] =
                (struct ledger_option){estate->id, .label = text_in(estate->name, call->lang)};
        }
    }
    for (size_t i = 0; is_spot && i < catalogue->roads_len; i++) {
        const struct road *road = &catalogue->roads[i];
        if (catalogue_is_for(road->station, station)) {
            options[n++] = (struct ledger_option){LP(call, ON_ROAD "%s", road->id),
                                                  .label = text_in(road->name, call->lang)};
        }
    }
    if (is_spot && plan != nullptr) {
        options[n++] = (struct ledger_option){
            ON_PLAN, .label = say(call, MSG_AMEND_ON_PLAN, text_in(plan->name, call->lang))};
    }
    if (form->revision->person != nullptr && !is_sighting(form)) {
        options[n++] = (struct ledger_option){ELSEWHERE, .label = say(call, MSG_DETAILS_ELSEWHERE)};
    }
    bool is_personal = form->field->class == FIELD_CLASS_PERSONAL;
    return ask(form, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                           .name = "estate",
                                           .label = text_in(form->field->label, call->lang),
                                           .hint = say(call, is_personal ? MSG_DETAILS_DOOR_HINT
                                                                         : MSG_AMEND_ON_PAPER),
                                           .stored = find_stored_area(form),
                                           .is_optional = is_optional,
                                           .width = 4,
                                           .refreshes = true,
                                           .options = options,
                                           .options_len = n});
}

/* Adds the form field for an address's unit or room. A stored value that is hidden from the staff
 * member stays as it is, unless they type another. */
static const char *ask_in_building(const struct place_form *form, struct ledger_field field)
{
    const char *kept = form->hides_door ? field.stored : "";
    if (kept[0] != '\0') {
        field.stored = nullptr;
        field.hint = say(form->call, MSG_AMEND_KEPT);
    }
    field.width = 1;
    const char *value = ask(form, field);
    return value[0] != '\0' ? value : kept;
}

static void ask_door(struct place_form *form)
{
    struct ledger_call *call = form->call;
    int64_t unit = row_int(form->stored, "unit");
    bool is_door = form->field->place == PLACE_DOOR, is_new = json_object_size(form->stored) == 0;
    struct ledger_field field = {.kind = LEDGER_FIELD_NUMBER,
                                 .name = "unit",
                                 .label = say(call, MSG_REGISTER_UNIT),
                                 .stored = unit > 0 ? LN(call, unit) : "",
                                 .most = UNIT_DIGITS,
                                 .is_optional = true,
                                 .is_prompted = is_new};
    bool has_unit =
        is_door || unit > 0 || (form->field->place == PLACE_BUILDING && is_sighting(form));
    if (has_unit && str_to_int(ask_in_building(form, field), 1, INT16_MAX, &unit)) {
        json_object_set_new(form->place, "unit", json_integer(unit));
        form->spot = LP(call, "%s/%d", form->spot, (int)unit);
    }
    field = (struct ledger_field){.name = "room",
                                  .label = say(call, MSG_DETAILS_ROOM),
                                  .stored = row_text(form->stored, "room"),
                                  .most = ROOM_MOST,
                                  .is_optional = !is_new};
    const char *room = is_door ? ask_in_building(form, field) : "";
    if (room[0] != '\0') {
        json_object_set_new(form->place, "room", json_string(room));
    }
}

static void ask_building(struct place_form *form, const struct estate *estate)
{
    struct ledger_call *call = form->call;
    bool is_same = str_equal(row_text(form->stored, "estate"), estate->id);
    int64_t stored = is_same ? row_int(form->stored, "building") : 0;
    const char *name = stored > 0
                           ? building_name(estate, stored, BUILDING_TYPED, call->lang, call->arena)
                           : nullptr;
    name = ask(form, (struct ledger_field){.name = "building",
                                           .label = say(call, MSG_REGISTER_BUILDING),
                                           .stored = name,
                                           .is_default = !is_same,
                                           .most = BUILDING_MOST,
                                           .is_optional = is_same && stored == 0,
                                           .width = 1});
    int32_t building = building_read(estate, name);
    json_object_set_new(form->place, "estate", json_string(estate->id));
    if (building != 0) {
        json_object_set_new(form->place, "building", json_integer(building));
    } else if (name[0] != '\0') {
        ledger_field_error(
            call, name_field(form, "building"),
            say(call, MSG_DETAILS_BUILDINGS, building_list_names(estate, call->lang, call->arena)));
    }
    form->grid = estate->grid;
    form->spot = LP(call, "estate/%.40s/%d", estate->id, (int)building);
    ask_door(form);
}

static const char *ask_side(const struct place_form *form)
{
    struct ledger_option options[] = {
        {.id = "east"}, {.id = "west"}, {.id = "south"}, {.id = "north"}, {.id = "middle"}};
    size_t n = sizeof options / sizeof options[0];
    for (size_t i = 0; i < n; i++) {
        options[i].label = text_word(form->call->lang, "side", options[i].id);
    }
    return ask_member(form,
                      (struct ledger_field){LEDGER_FIELD_ONE, "side",
                                            say(form->call, MSG_INTAKE_SIDE), .is_optional = true,
                                            .options = options, .options_len = n, .is_menu = true});
}

static void ask_landmark(struct place_form *form, const struct road *road)
{
    struct ledger_call *call = form->call;
    struct ledger_option *options = arena_array(call->arena, road->landmarks_len, sizeof *options);
    for (size_t i = 0; i < road->landmarks_len; i++) {
        options[i] = (struct ledger_option){road->landmarks[i].id,
                                            .label = text_in(road->landmarks[i].name, call->lang)};
    }
    json_object_set_new(form->place, "road", json_string(road->id));
    const char *id = ask_member(
        form, (struct ledger_field){LEDGER_FIELD_ONE, "landmark", say(call, MSG_AMEND_NEAR),
                                    .options = options, .options_len = road->landmarks_len});
    const struct landmark *landmark = road_find_landmark(road, id);
    form->grid = landmark != nullptr ? landmark->grid : "";
    form->spot = LP(call, "road/%.40s/%.40s/%s", road->id, id, ask_side(form));
}

static void ask_point(struct place_form *form, const struct ground_plan *plan)
{
    struct ledger_call *call = form->call;
    struct answer_reader reader = {call->catalogue, call->lang, call->arena};
    struct ledger_option *options = arena_array(call->arena, plan->points_len, sizeof *options);
    for (size_t i = 0; i < plan->points_len; i++) {
        const struct plan_point *point = &plan->points[i];
        options[i] = (struct ledger_option){
            point->id, .label = answers_name_point(&reader, plan->station, point)};
    }
    const char *id = ask_member(
        form, (struct ledger_field){LEDGER_FIELD_ONE, "point", say(call, MSG_AMEND_NEAR),
                                    .options = options, .options_len = plan->points_len});
    form->grid = plan->grid;
    form->spot = LP(call, "plan/%s/%.40s", form->revision->station, id);
}

/* Asks for the typed description of the place. A voice recording of the stored answer is kept. */
static void ask_words(const struct place_form *form, bool is_elsewhere)
{
    json_t *spoken = json_object_get(form->stored, "note_s");
    if (spoken != nullptr) {
        json_object_set(form->place, "note_s", spoken);
    }
    const char *stored = row_text(form->stored, "words");
    if (!is_elsewhere && stored[0] == '\0') {
        return;
    }
    bool is_kept = form->hides_door && is_elsewhere && stored[0] != '\0';
    const char *words = ask(
        form, (struct ledger_field){.name = "words",
                                    .label = say(form->call, MSG_DETAILS_DOOR),
                                    .hint = is_kept ? say(form->call, MSG_AMEND_KEPT) : nullptr,
                                    .stored = is_kept ? nullptr : stored,
                                    .most = 2 * PLACE_WORDS_CHARACTERS /* letters */,
                                    .is_optional = is_kept || !is_elsewhere || spoken != nullptr});
    if (words[0] != '\0' || is_kept) {
        json_object_set_new(form->place, "words", json_string(words[0] != '\0' ? words : stored));
    }
}

/* Removes the typed description and the voice recording's member from a place, because they are
 * personal. Returns them as a new JSON object, or NULL if the place has neither. */
static json_t *take_personal(json_t *place)
{
    json_t *words = json_object_get(place, "words"), *spoken = json_object_get(place, "note_s");
    json_t *personal = words != nullptr || spoken != nullptr
                           ? json_pack("{sO* sO*}", "words", words, "note_s", spoken)
                           : nullptr;
    json_object_del(place, "words");
    json_object_del(place, "note_s");
    return personal;
}

static void set_place(const struct place_form *form, bool is_first)
{
    struct answer_revision *revision = form->revision;
    const json_t *sealed = answer_revision_find(revision->person, form->field);
    /* A question that is not personal now may have been personal when it was answered, and then its
     * answer stays personal. */
    bool is_personal = form->field->class == FIELD_CLASS_PERSONAL ||
                       (sealed != nullptr && json_object_get(sealed, "words") == nullptr &&
                        json_object_get(sealed, "note_s") == nullptr);
    /* The encrypted envelope gets the whole place, so that code which reads it never finds only the
     * typed description. */
    json_t *whole = json_deep_copy(form->place);
    json_t *words = is_personal ? nullptr : take_personal(form->place);
    json_t *personal = nullptr;
    if (words != nullptr) {
        bool is_unchanged =
            json_equal(words, sealed) &&
            json_equal(form->place, answer_revision_find(revision->filing, form->field));
        personal = json_incref(is_unchanged ? words : whole);
    }
    json_decref(words);
    json_decref(whole);
    json_t *rest = json_object_size(form->place) > 0 ? json_incref(form->place) : nullptr;
    bool has_changed = answer_revision_set(revision, form->field, is_personal ? nullptr : rest,
                                           is_personal ? rest : personal);
    if (form->grid == nullptr) {
        return;
    }
    if (!is_personal && form->field->class == FIELD_CLASS_STAFF &&
        row_int(revision->filing, "picked") == 0) {
        json_object_set_new(revision->body, "amends", json_integer(1));
        json_object_set_new(revision->body, "picked", json_integer(1));
    }
    if (has_changed && is_first && revision->form->grid[0] == '\0') {
        json_object_set_new(revision->body, "grid", json_string(form->grid));
    }
    if (has_changed && is_sighting(form)) {
        json_object_set_new(revision->body, "spot", json_string(form->spot));
    }
}

void contact_ask_place(struct answer_revision *revision, const struct field *field,
                       enum place_start start)
{
    struct ledger_call *call = revision->call;
    size_t earlier = 0;
    for (const struct field *one = revision->form->fields; one < field; one++) {
        earlier += one->kind == FIELD_PLACE;
    }
    bool is_alone = start == PLACE_FROM_NOTHING;
    struct place_form form = {.revision = revision,
                              .call = call,
                              .field = field,
                              .suffix = earlier > 0 && !is_alone ? LP(call, "_%zu", earlier) : "",
                              .stored = json_object(),
                              .place = json_object(),
                              .hides_door = start == PLACE_FROM_BUILDING &&
                                            field->class == FIELD_CLASS_PERSONAL};
    if (!is_alone) {
        json_object_update(form.stored, answer_revision_find(revision->filing, field));
        json_object_update(form.stored, answer_revision_find(revision->person, field));
    }
    const char *area = ask_area(&form, !is_alone && json_object_size(form.stored) == 0);
    if (str_starts(area, ON_ROAD)) {
        ask_landmark(&form, catalogue_find_road(call->catalogue, area + strlen(ON_ROAD)));
    } else if (str_equal(area, ON_PLAN)) {
        ask_point(&form, catalogue_find_plan(call->catalogue, revision->station));
    } else if (area[0] != '\0' && !str_equal(area, ELSEWHERE)) {
        ask_building(&form, catalogue_find_estate(call->catalogue, area));
    }
    if (area[0] != '\0') {
        if (revision->person != nullptr) {
            ask_words(&form, str_equal(area, ELSEWHERE));
        }
        set_place(&form, earlier == 0);
    }
    json_decref(form.stored);
    json_decref(form.place);
}
