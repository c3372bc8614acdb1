/* GET /kinds, which lists the request forms that an outside system can fill in. */
#include <jansson.h>

#include "service/api/filing.h"
#include "service/api/station.h"
#include "service/api/values.h"
#include "service/intent/field_limits.h"
#include "service/web_form/phone_in.h"

#define WORD_OF(name, word) word,
static const char *const type_words[] = {FIELD_KIND_LIST(WORD_OF)};
static const char *const place_words[] = {PLACE_SCOPE_LIST(WORD_OF)};
static const char *const phone_words[] = {PHONE_NEED_LIST(WORD_OF)};
static const char *const name_words[] = {NAME_NEED_LIST(WORD_OF)};

static json_t *make_options(const struct field *field)
{
    json_t *options = json_array();
    for (size_t i = 0; i < field->options_len; i++) {
        const struct option *option = &field->options[i];
        json_t *one = api_name(option->id, option->name), *details = json_array();
        for (size_t j = 0; j < option->details_len; j++) {
            json_array_append_new(details,
                                  api_name(option->details[j].id, option->details[j].name));
        }
        json_object_set_new(one, "details", details);
        json_array_append_new(options, one);
    }
    return options;
}

static json_t *list_dates(const struct phone_in *form, const struct field *field)
{
    char date[DATE_TEXT_SIZE];
    day_number days[FIELD_DAYS_MAX];
    json_t *offered = json_array();
    size_t n = field_list_days(field, store_catalogue(form->store), form->station,
                               day_of_instant(form->now), days);
    for (size_t i = 0; i < n; i++) {
        date_write(days[i], date);
        json_array_append_new(offered, json_string(date));
    }
    return offered;
}

static json_t *list_halfdays(const struct phone_in *form, const struct field *field)
{
    char date[DATE_TEXT_SIZE];
    json_t *offered = json_array();
    uint64_t halves =
        field_offer_halfdays(field, store_catalogue(form->store), form->station, form->now);
    for (int half = 0; half < FIELD_HALFDAYS_MAX; half++) {
        if (halves >> half & 1) {
            date_write(day_of_instant(form->now) + half / 2, date);
            json_array_append_new(offered, json_sprintf("%s.%s", date, half % 2 ? "pm" : "am"));
        }
    }
    return offered;
}

static void add_limits(const struct phone_in *form, const struct field *field, json_t *question)
{
    switch (field->kind) {
    case FIELD_CHOICES:
        api_set_count(question, "min", field->min);
        api_set_count(question, "max", field->max);
        json_object_set_new(question, "options", make_options(field));
        break;
    case FIELD_CHOICE:
        json_object_set_new(question, "options", make_options(field));
        break;
    case FIELD_TEXT:
        api_set_count(question, "max", field_text_most(field));
        break;
    case FIELD_NUMBER:
        json_object_set_new(question, "min", json_integer(field->min));
        json_object_set_new(question, "max", json_integer(field_number_most(field)));
        break;
    case FIELD_DATE:
        json_object_set_new(question, "offered", list_dates(form, field));
        break;
    case FIELD_HALFDAYS:
        json_object_set_new(question, "offered", list_halfdays(form, field));
        break;
    case FIELD_PLACE:
        api_set_string(question, "place", place_words[field->place]);
        break;
    case FIELD_KIND_COUNT:
        break;
    }
}

static json_t *make_question(const struct phone_in *form, const struct field *field)
{
    json_t *question = api_name(field->id, field->label);
    api_set_string(question, "type", type_words[field->kind]);
    json_object_set_new(question, "required", json_boolean(phone_in_requires(form, field)));
    json_object_set_new(question, "personal", json_boolean(field->class == FIELD_CLASS_PERSONAL));
    if (field->condition.kind != CONDITION_NONE) {
        const struct field *earlier = &form->kind->fields[field->condition.field];
        json_object_set_new(
            question, field->condition.kind == CONDITION_IF ? "asked_if" : "asked_unless",
            json_sprintf("%s.%s", earlier->id, earlier->options[field->condition.option].id));
    }
    add_limits(form, field, question);
    return question;
}

json_t *api_list_questions(const struct phone_in *form, const struct request_kind *kind)
{
    json_t *questions = json_array();
    for (size_t i = 0; i < kind->fields_len; i++) {
        json_array_append_new(questions, make_question(form, &kind->fields[i]));
    }
    return questions;
}

static json_t *make_kind(const struct api_call *call, const char *station,
                         const struct request_kind *kind)
{
    struct phone_in form = {
        .store = call->store, .station = station, .now = call->now, .kind = kind};
    json_t *object = api_name(kind->id, kind->name);
    json_t *questions = api_list_questions(&form, kind), *urgencies = json_array();
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        json_t *urgency = api_name(kind->urgencies[i].id, kind->urgencies[i].name);
        json_object_set_new(urgency, "selectable", json_boolean(phone_in_offers_urgency(&form, i)));
        json_array_append_new(urgencies, urgency);
    }
    json_object_set_new(object, "questions", questions);
    json_object_set_new(object, "urgencies", urgencies);
    json_object_set_new(object, "contact",
                        json_pack("{ss ss}", "phone", phone_words[kind->contact.phone], "name",
                                  name_words[kind->contact.name]));
    return object;
}

void api_list_kinds(struct api_call *call)
{
    const struct catalogue *catalogue = store_catalogue(call->store);
    const struct station *station = api_find_station(call, api_parameter(call, "station"));
    if (station == nullptr) {
        return;
    }
    json_t *kinds = json_array(), *salutations = json_array();
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        if (api_may_file(catalogue, station->id, &catalogue->requests[i])) {
            json_array_append_new(kinds, make_kind(call, station->id, &catalogue->requests[i]));
        }
    }
    for (size_t i = 0; i < catalogue->addresses_len; i++) {
        json_array_append_new(salutations, json_string(catalogue->addresses[i].zh));
    }
    api_answer(call, 200, json_pack("{so so}", "kinds", kinds, "salutations", salutations));
}
