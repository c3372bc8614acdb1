#include "service/api/form_values.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/intake.h"
#include "core/store/body.h"
#include "service/api/values.h"

static void complain(struct form_values *values, const char *field, const char *message)
{
    for (const struct api_problem *one = values->problems; one != nullptr; one = one->next) {
        if (str_equal(one->field, field)) {
            return;
        }
    }
    struct api_problem *problem = arena_alloc(values->form.arena, sizeof *problem);
    *problem = (struct api_problem){field, message, values->problems};
    values->problems = problem;
}

static struct form_value *find_value(const struct form_values *values, const char *name)
{
    struct form_value *value = values->values;
    while (value != nullptr && !str_equal(value->name, name)) {
        value = value->next;
    }
    return value;
}

static void add(struct form_values *values, const char *field, const char *name, const char *text)
{
    if (find_value(values, name) != nullptr) {
        complain(values, field, "A value is given twice.");
    } else if (text[0] != '\0') {
        struct form_value *value = arena_alloc(values->form.arena, sizeof *value);
        *value = (struct form_value){name, text, field, false, values->values};
        values->values = value;
    }
}

static const char *get(const struct phone_in *form, const char *name)
{
    struct form_value *value = find_value((const struct form_values *)form, name);
    if (value == nullptr) {
        return "";
    }
    value->is_used = true;
    return value->text;
}

/* take_string and take_integer return a JSON value as text, or "" if it is missing or invalid. An
 * invalid value is also recorded as a problem. */
static const char *take_string(struct form_values *values, const char *field, const json_t *value)
{
    if (json_is_string(value) && !api_text_has_controls(json_string_value(value))) {
        return arena_strdup(values->form.arena, json_string_value(value));
    }
    if (value != nullptr) {
        complain(values, field, "Expected a string without control characters.");
    }
    return "";
}

static const char *take_integer(struct form_values *values, const char *field, const json_t *value)
{
    if (json_is_integer(value)) {
        return text_number(values->form.arena, json_integer_value(value));
    }
    if (value != nullptr) {
        complain(values, field, "Expected a whole number.");
    }
    return "";
}

/* ---- answers ---- */

struct answer {
    struct form_values *values;
    const struct field *question;
    const char *field;
};

static void add_part(const struct answer *answer, const char *part, const char *text)
{
    struct form_values *values = answer->values;
    add(values, answer->field, phone_in_name(&values->form, answer->question, part), text);
}

/* Adds the answer to a multiple-choice question. `value` must be a JSON string of the form OPTION
 * or OPTION.DETAIL. */
static void add_option(const struct answer *answer, const json_t *value)
{
    struct arena *arena = answer->values->form.arena;
    const char *text = take_string(answer->values, answer->field, value);
    const char *id = arena_strndup(arena, text, strcspn(text, ".")), *detail = text + strlen(id);
    const struct option *option = field_find_option(answer->question, id);
    if (option == nullptr || (option->details_len > 0) != (detail[0] != '\0')) {
        complain(answer->values, answer->field,
                 "Expected the id of an option, or OPTION.DETAIL if the option has details.");
        return;
    }
    bool is_single = answer->question->kind == FIELD_CHOICE;
    add_part(answer, is_single ? "" : arena_printf(arena, "o.%s", id), id);
    add_part(answer, arena_printf(arena, "d.%s", id), detail[0] != '\0' ? detail + 1 : "");
}

static void add_date(const struct answer *answer, const json_t *value)
{
    struct date date;
    if (date_parse(take_string(answer->values, answer->field, value), &date)) {
        add_part(answer, "", text_number(answer->values->form.arena, day_of_date(date)));
    } else {
        complain(answer->values, answer->field, "Expected a date such as 2027-01-15.");
    }
}

static void add_halfday(const struct answer *answer, const json_t *value)
{
    struct arena *arena = answer->values->form.arena;
    struct date date;
    const char *text = take_string(answer->values, answer->field, value);
    const char *day = arena_strndup(arena, text, strcspn(text, ".")), *half = text + strlen(day);
    if (date_parse(day, &date) && (str_equal(half, ".am") || str_equal(half, ".pm"))) {
        add_part(answer, arena_printf(arena, "h.%d.%d", (int)day_of_date(date), half[1] == 'p'),
                 "1");
    } else {
        complain(answer->values, answer->field, "Expected half days such as 2027-01-15.am.");
    }
}

static void add_each(const struct answer *answer, const json_t *list,
                     void (*add_one)(const struct answer *answer, const json_t *value))
{
    if (!json_is_array(list)) {
        complain(answer->values, answer->field, "Expected an array.");
    }
    for (size_t i = 0; i < json_array_size(list); i++) {
        add_one(answer, json_array_get(list, i));
    }
}

/* Adds the building of an address to the form's values. The API's `building` is the building's
 * stored number, which is converted to the name that people use, because the form expects that. */
static void add_building(const struct answer *part, const json_t *place, const char *name,
                         const json_t *value)
{
    struct form_values *values = part->values;
    const struct estate *estate =
        catalogue_find_estate(store_catalogue(values->form.store), row_text(place, "estate"));
    int64_t number = row_int(place, "building");
    if (str_equal(name, "building")) {
        if (take_integer(values, part->field, value)[0] != '\0') {
            number = building_find_run(estate, number) != nullptr ? number : -1;
            add_part(part, "building",
                     building_name(estate, number, BUILDING_TYPED, LANG_ZH, values->form.arena));
        }
        return;
    }
    const char *label = take_string(values, part->field, value);
    if (api_is_blank(json_object_get(place, "building"))) {
        add_part(part, "building", label);
    } else if (building_read(estate, label) != number) {
        complain(values, part->field, "This is not the label of that building.");
    }
}

static void add_place_part(const struct answer *answer, const json_t *place, const char *name,
                           const json_t *value)
{
    struct form_values *values = answer->values;
    struct arena *arena = values->form.arena;
    struct answer part = {values, answer->question,
                          arena_printf(arena, "%s.%s", answer->field, name)};
    if (str_equal(name, "building") || str_equal(name, "building_label")) {
        add_building(&part, place, name, value);
        return;
    }
    if (str_equal(name, "unit") || str_equal(name, "room")) {
        add_part(&part, name, take_integer(values, part.field, value));
        return;
    }
    const char *text = take_string(values, part.field, value);
    if (str_equal(name, "side") || str_equal(name, "words")) {
        add_part(&part, name, text);
    } else if (str_equal(name, "estate")) {
        add_part(&part, "at", arena_printf(arena, "estate/%s", text));
    } else if (str_equal(name, "point")) {
        add_part(&part, "at", arena_printf(arena, "plan/%s", text));
    } else if (str_equal(name, "road")) {
        add_part(&part, "at", arena_printf(arena, "road/%s/%s", text, row_text(place, "landmark")));
    } else if (!str_equal(name, "landmark") || json_object_get(place, "road") == nullptr) {
        complain(
            values, part.field,
            "Expected estate, building, building_label, unit, room, road with landmark, side, point or words.");
    }
}

static void add_place(const struct answer *answer, const json_t *place)
{
    const char *name = nullptr;
    const json_t *value = nullptr;
    if (!json_is_object(place)) {
        complain(answer->values, answer->field, "Expected an object.");
    }
    json_object_foreach((json_t *)place, name, value)
    {
        if (!api_is_blank(value)) {
            add_place_part(answer, place, name, value);
        }
    }
}

static void add_answer(const struct answer *answer, const json_t *value)
{
    switch (answer->question->kind) {
    case FIELD_CHOICE:
        add_option(answer, value);
        break;
    case FIELD_CHOICES:
        add_each(answer, value, add_option);
        break;
    case FIELD_TEXT:
        add_part(answer, "", take_string(answer->values, answer->field, value));
        break;
    case FIELD_NUMBER:
        add_part(answer, "", take_integer(answer->values, answer->field, value));
        break;
    case FIELD_DATE:
        add_date(answer, value);
        break;
    case FIELD_HALFDAYS:
        add_each(answer, value, add_halfday);
        break;
    case FIELD_PLACE:
        add_place(answer, value);
        break;
    case FIELD_KIND_COUNT:
        break;
    }
}

static void add_answers(struct form_values *values, const json_t *answers)
{
    const char *id = nullptr;
    const json_t *value = nullptr;
    if (answers != nullptr && !json_is_object(answers)) {
        complain(values, "answers", "Expected an object.");
    }
    json_object_foreach((json_t *)answers, id, value)
    {
        struct answer answer = {values, request_find_field(values->form.kind, id),
                                arena_printf(values->form.arena, "answers.%s", id)};
        if (answer.question == nullptr) {
            complain(values, answer.field, "This kind has no such question.");
        } else if (!api_is_blank(value)) {
            add_answer(&answer, value);
        }
    }
}

/* ---- the contact ---- */

static const struct {
    const char *member, *name;
} contact_parts[] = {
    {"name", PHONE_IN_NAME},
    {"salutation", PHONE_IN_ADDRESS},
    {"phone", PHONE_IN_PHONE},
    {"notify", PHONE_IN_NOTIFY},
};
enum { CONTACT_PARTS = sizeof contact_parts / sizeof contact_parts[0] };

static bool is_salutation(const struct catalogue *catalogue, const char *text)
{
    for (size_t i = 0; i < catalogue->addresses_len; i++) {
        if (str_equal(catalogue->addresses[i].zh, text)) {
            return true;
        }
    }
    return false;
}

/* Validates the contact's values. The telephone form offers only valid choices for them, and would
 * silently ignore any other. */
static void check_contact(struct form_values *values, const json_t *contact)
{
    const char *phone = row_text(contact, "phone"), *notify = row_text(contact, "notify");
    const char *salutation = row_text(contact, "salutation");
    if (phone[0] != '\0' && values->form.kind->contact.phone == PHONE_NONE) {
        complain(values, "contact.phone", "This kind takes no phone number.");
    }
    if (notify[0] != '\0' &&
        (phone[0] == '\0' || (!str_equal(notify, "family") && !str_equal(notify, "text")))) {
        complain(values, "contact.notify", "Expected family or text, and a phone number.");
    }
    if (salutation[0] != '\0' &&
        (row_text(contact, "name")[0] == '\0' ||
         !is_salutation(store_catalogue(values->form.store), salutation))) {
        complain(values, "contact.salutation", "Expected a name and one of the salutations.");
    }
}

static void add_contact(struct form_values *values, const json_t *contact)
{
    const char *member = nullptr;
    const json_t *value = nullptr;
    if (contact != nullptr && !json_is_object(contact)) {
        complain(values, "contact", "Expected an object.");
    }
    json_object_foreach((json_t *)contact, member, value)
    {
        const char *field = arena_printf(values->form.arena, "contact.%s", member);
        size_t i = 0;
        while (i < CONTACT_PARTS && !str_equal(contact_parts[i].member, member)) {
            i++;
        }
        if (i < CONTACT_PARTS) {
            add(values, field, contact_parts[i].name, take_string(values, field, value));
        } else {
            complain(values, field, "The API has no such member.");
        }
    }
    check_contact(values, contact);
}

/* ---- the form's own errors ---- */

/* Returns the JSON path that corresponds to a value of the form, whether the value is present or
 * missing. */
static const char *find_field(const struct form_values *values, const char *name)
{
    const struct phone_in *form = &values->form;
    const struct form_value *value = find_value(values, name);
    if (value != nullptr) {
        return value->field;
    }
    for (size_t i = 0; i < CONTACT_PARTS; i++) {
        if (str_equal(contact_parts[i].name, name)) {
            return arena_printf(form->arena, "contact.%s", contact_parts[i].member);
        }
    }
    for (size_t i = 0; i < form->kind->fields_len; i++) {
        const struct field *question = &form->kind->fields[i];
        const char *start = phone_in_name(form, question, "");
        const char *rest = str_starts(name, start) ? name + strlen(start) : "-";
        if (rest[0] == '\0' || rest[0] == '.') {
            bool is_part = question->kind == FIELD_PLACE && !str_equal(rest, ".at");
            return arena_printf(form->arena, "answers.%s%s", question->id, is_part ? rest : "");
        }
    }
    return "answers";
}

/* Collects the form's errors by composing it again in English, the language of the API's messages.
 * One message is replaced, because it is written for a clerk who chooses from lists. */
static void add_form_errors(struct form_values *values, struct intent *intent)
{
    struct phone_in *form = &values->form;
    form->errors = nullptr;
    form->lang = LANG_EN;
    keys_wipe(intent, sizeof *intent);
    if (phone_in_compose(form, intent)) {
        complain(values, "answers", text_get(LANG_EN, MSG_INTAKE_TOO_MUCH));
    }
    for (const struct phone_in_error *error = form->errors; error != nullptr; error = error->next) {
        complain(values, find_field(values, error->name),
                 error->msg == MSG_INTAKE_GONE ? "The station does not offer this value now."
                                               : error->text);
    }
}

/* Returns whether the value is unit 1, which may go unused. The form does not ask for the unit of a
 * building that has only one, but a client may still send it. */
static bool is_needless(const struct form_value *value)
{
    const char *last = strrchr(value->name, '.');
    return last != nullptr && str_equal(last, ".unit") && str_equal(value->text, "1");
}

bool form_values_compose(struct form_values *values, const json_t *body, struct intent *out)
{
    values->form.get = get;
    values->form.lang = LANG_ZH;
    add_answers(values, json_object_get(body, "answers"));
    add_contact(values, json_object_get(body, "contact"));
    add(values, "urgency", PHONE_IN_URGENCY,
        take_string(values, "urgency", json_object_get(body, "urgency")));
    if (!phone_in_compose(&values->form, out)) {
        add_form_errors(values, out);
    }
    bool is_read = values->problems == nullptr;
    for (const struct form_value *value = values->values; value != nullptr; value = value->next) {
        if (is_read && !value->is_used && !is_needless(value)) {
            complain(values, value->field,
                     "The form does not ask for this value, or not with the other answers.");
        }
    }
    return values->problems == nullptr;
}
