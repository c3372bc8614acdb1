/* The one form in which a resident is added or changed. A kiosk that changes one detail gets only
 * those fields. Each op seals all details anew, so without the hub only somebody new can be saved.
 */
#include <string.h>

#include <jansson.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/register.h"
#include "core/pages/form.h"
#include "features/residents/alike.h"
#include "features/residents/content.h"
#include "features/residents/details.h"
#include "features/residents/import/sheet.h"
#include "features/residents/pages.h"
#include "features/residents/pick.h"

enum { NAME_MOST = 30, ROOM_MOST = 4, BIRTH_DIGITS = 8, BIRTH_MOST = 12, HOUSEMATES_MOST = 12 };
/* The fields of a form: a bit for each detail, and one for the address. */
enum { FIELD_ADDRESS = 1 << DETAILS, FIELDS_ALL = 2 * FIELD_ADDRESS - 1 };

/* It begins with what is stored, and ends with what will be saved. */
struct form {
    struct ledger_call *call;
    const struct person *was; /* NULL: somebody new */
    unsigned fields;
    const struct estate *estate;
    int32_t building;
    const char *household; /* "": their own */
    struct person_details details;
    const char *apart; /* the namesake who is somebody else, or NULL */
};

static bool is_digits(const char *text)
{
    return text[ascii_count_digits(text)] == '\0';
}

/* An import may have stored what cannot be typed here. That must not hold up other changes. */
static const char *add_text(const struct form *form, struct ledger_field field)
{
    int len = (int)utf8_count(field.stored);
    field.kind = is_digits(field.stored) ? field.kind : LEDGER_FIELD_TEXT;
    field.most = len > field.most ? len : field.most;
    field.is_default = form->was == NULL;
    field.width = field.width != 0 ? field.width : 1;
    return ledger_field(form->call, field);
}

/* A kiosk asks a newcomer's phone number, and the one detail that is being changed. */
static struct ledger_field field_of(const struct form *form, enum detail detail,
                                    enum ledger_field_kind kind, int most)
{
    return (struct ledger_field){.kind = kind,
                                 .name = detail == DETAIL_CLASSES ? "class" : detail_word(detail),
                                 .label = detail_label(detail, form->call->lang),
                                 .stored = detail_get(&form->details, detail),
                                 .is_default = form->was == NULL,
                                 .most = most,
                                 .is_optional = detail != DETAIL_NAME,
                                 .is_prompted = form->was != NULL || detail == DETAIL_PHONE};
}

/* ---- the details ---- */

static const char *ask_phone(const struct form *form, enum detail detail)
{
    struct ledger_call *call = form->call;
    struct ledger_field field = field_of(form, detail, LEDGER_FIELD_PHONE, PHONE_SIZE - 1);
    const char *typed = add_text(form, field);
    char phone[PHONE_SIZE];
    if (typed[0] == '\0' || str_equal(typed, field.stored)) {
        return typed;
    }
    if (!phone_dial(typed, phone)) {
        ledger_field_error(call, field.name, LT(call, MSG_PEOPLE_BAD_PHONE));
    }
    return arena_strdup(call->arena, phone);
}

static const char *without_dashes(const char *text, struct arena *arena)
{
    char *digits = arena_alloc(arena, strlen(text) + 1), *to = digits;
    for (; *text != '\0'; text++) {
        *to = *text != '-' ? *text : '\0';
        to += *text != '-';
    }
    return digits;
}

/* The day may be missing, so it is not a date field. */
static const char *ask_birth(const struct form *form)
{
    struct ledger_call *call = form->call;
    struct ledger_field field = field_of(form, DETAIL_BORN, LEDGER_FIELD_TEXT, BIRTH_MOST);
    field.hint = LT(call, call->is_browser ? MSG_REGISTER_BORN_HINT : MSG_PEOPLE_BORN_LINE);
    if (!call->is_browser) {
        field.kind = LEDGER_FIELD_NUMBER;
        field.most = BIRTH_DIGITS;
        field.stored = without_dashes(field.stored, call->arena);
    }
    const char *typed = add_text(form, field);
    if (str_equal(typed, field.stored)) {
        return form->details.born;
    }
    const char *born =
        typed[0] != '\0' ? birth_read(typed, day_of_instant(call->now), call->arena) : "";
    if (born == NULL) {
        ledger_field_error(call, field.name, LT(call, MSG_PEOPLE_BAD_DATE));
    }
    return born != NULL ? born : "";
}

static const char *ask_sex(const struct form *form)
{
    struct ledger_call *call = form->call;
    const struct ledger_option options[] = {{.id = "m", .label = LT(call, MSG_PEOPLE_MALE)},
                                            {.id = "f", .label = LT(call, MSG_PEOPLE_FEMALE)}};
    struct ledger_field field = field_of(form, DETAIL_SEX, LEDGER_FIELD_ONE, 0);
    field.options = options;
    field.options_len = sizeof options / sizeof options[0];
    field.width = 1;
    field.is_menu = true;
    return ledger_field(call, field);
}

/* A retired class can be taken from a resident, but not given. An unknown one stays as it is. */
static const char *ask_classes(const struct form *form)
{
    struct ledger_call *call = form->call;
    struct ledger_field field = field_of(form, DETAIL_CLASSES, LEDGER_FIELD_SEVERAL, 0);
    const char *classes = form->details.classes, *stored = "";
    field.options = pick_class_options_with(call, classes, &field.options_len);
    if (field.options_len == 0) {
        return classes;
    }
    for (size_t i = 0; i < field.options_len; i++) {
        if (classes_have(classes, field.options[i].id)) {
            stored = LP(call, "%s%s%s", stored, stored[0] != '\0' ? "," : "", field.options[i].id);
        }
    }
    field.stored = stored;
    const char *chosen = ledger_field(call, field);
    for (size_t i = 0; i < field.options_len; i++) {
        const char *id = field.options[i].id;
        classes = classes_with(classes, id, ledger_value_has(chosen, id), call->arena);
    }
    return classes;
}

static void ask_detail(struct form *form, enum detail detail)
{
    const char *value = NULL;
    if ((form->fields & 1U << detail) == 0) {
        return;
    }
    if (detail == DETAIL_PHONE || detail == DETAIL_CONTACT_PHONE) {
        value = ask_phone(form, detail);
    } else if (detail == DETAIL_BORN) {
        value = ask_birth(form);
    } else if (detail == DETAIL_SEX) {
        value = ask_sex(form);
    } else if (detail == DETAIL_CLASSES) {
        value = ask_classes(form);
    } else {
        struct ledger_field field = field_of(form, detail, LEDGER_FIELD_TEXT, NAME_MOST);
        field.width = detail == DETAIL_CONTACT ? 2 : 1;
        value = add_text(form, field);
    }
    detail_set(&form->details, detail, value);
}

/* ---- the address ---- */

static struct ledger_field menu_of(const struct form *form, const char *name, enum msg label,
                                   const char *stored)
{
    return (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                 .name = name,
                                 .label = LT(form->call, label),
                                 .stored = stored,
                                 .is_default = form->was == NULL,
                                 .is_prompted = form->was != NULL,
                                 .is_menu = true,
                                 .width = 1};
}

/* A kiosk's buttons have always been numbered, as `estate.1`. */
static const struct estate *ask_estate(const struct form *form)
{
    struct ledger_call *call = form->call;
    size_t n = 0;
    const struct ledger_option *estates = pick_estate_options(call, &n);
    struct ledger_option *options = arena_array(call->arena, n, sizeof *options);
    struct ledger_field field = menu_of(form, "estate", MSG_FILES_ESTATE, "");
    for (size_t i = 0; i < n; i++) {
        options[i] = estates[i];
        options[i].id = call->is_browser ? estates[i].id : LN(call, (int64_t)i + 1);
        if (form->estate != NULL ? str_equal(form->estate->id, estates[i].id)
                                 : n == 1 && form->was == NULL) {
            field.stored = options[i].id;
        }
    }
    field.options = options;
    field.options_len = n;
    field.refreshes = true;
    field.hint = form->was != NULL && !people_may(call, "") ? LT(call, MSG_PEOPLE_MOVE_LINE) : NULL;
    const char *chosen = ledger_field(call, field);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(options[i].id, chosen)) {
            return pick_estate(call, estates[i].id);
        }
    }
    return NULL;
}

static int32_t ask_building(const struct form *form, const struct estate *estate)
{
    struct ledger_call *call = form->call;
    bool is_known = estate != NULL && estate == form->estate && form->building != 0;
    struct ledger_field field =
        menu_of(form, "building", MSG_REGISTER_BUILDING, is_known ? LN(call, form->building) : "");
    field.options = pick_building_options(call, estate, &field.options_len);
    field.refreshes = true;
    return pick_building(call, estate, ledger_field(call, field));
}

/* The option "kept" stands for an imported unit that the content does not know. */
static const char *ask_unit(const struct form *form, const struct estate *estate, int32_t number)
{
    struct ledger_call *call = form->call;
    struct building building = {.units = 0};
    const char *stored =
        number != 0 && estate == form->estate && number == form->building ? form->details.unit : "";
    bool is_odd = stored[0] != '\0';
    if (number != 0) {
        people_building(call->store, estate->id, number, &building);
    }
    if (number != 0 && building.units == 0) { /* The station has not counted them. */
        const char *typed =
            add_text(form, (struct ledger_field){.kind = LEDGER_FIELD_NUMBER,
                                                 .name = "unit",
                                                 .label = LT(call, MSG_REGISTER_UNIT),
                                                 .stored = stored,
                                                 .most = 2,
                                                 .is_optional = true,
                                                 .is_prompted = true});
        return typed + (str_equal(typed, stored) ? 0 : strspn(typed, "0"));
    }
    size_t n = (size_t)building.units;
    struct ledger_option *options = arena_array(call->arena, n + 1, sizeof *options);
    for (size_t i = 0; i < n; i++) {
        options[i].id = LN(call, (int64_t)i + 1);
        options[i].label = LF(call, MSG_PEOPLE_UNIT, options[i].id);
        is_odd = is_odd && !str_equal(stored, options[i].id);
    }
    if (is_odd) {
        options[n++] =
            (struct ledger_option){.id = "kept", .label = LF(call, MSG_PEOPLE_UNIT, stored)};
    }
    if (n == 0) {
        return "";
    }
    struct ledger_field field = menu_of(form, "unit", MSG_REGISTER_UNIT, is_odd ? "kept" : stored);
    field.options = options;
    field.options_len = n;
    field.is_optional = field.is_prompted = true;
    const char *chosen = ledger_field(call, field);
    return str_equal(chosen, "kept") ? stored : chosen;
}

static void ask_address(struct form *form)
{
    struct ledger_call *call = form->call;
    if ((form->fields & FIELD_ADDRESS) == 0) {
        return;
    }
    struct form asked = *form;
    if (form->was != NULL && !call->is_browser) { /* A move at a kiosk asks for all of it. */
        asked.estate = NULL;
        asked.details = details_none;
    }
    const struct estate *estate = ask_estate(&asked);
    int32_t building = ask_building(&asked, estate);
    const char *unit = ask_unit(&asked, estate, building);
    const char *room = add_text(
        form,
        (struct ledger_field){.kind = LEDGER_FIELD_NUMBER,
                              .name = "room",
                              .label = LT(call, MSG_PEOPLE_ROOM),
                              .hint = call->is_browser ? NULL : LT(call, MSG_PEOPLE_ROOM_LINE),
                              .stored = asked.details.room,
                              .most = ROOM_MOST,
                              .is_optional = true,
                              .is_prompted = true});
    room += str_equal(room, form->details.room) ? 0 : strspn(room, "0");
    if (estate != form->estate || building != form->building ||
        !str_equal(unit, form->details.unit) || !str_equal(room, form->details.room)) {
        form->household = "";
    }
    form->estate = estate;
    form->building = building;
    form->details.unit = unit;
    form->details.room = room;
}

/* ---- other people ---- */

static void add_person(struct ledger_call *call, const struct entry *entry, const char *line)
{
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_ROW,
                                     .icon = "user",
                                     .id = LP(call, "person.%d", (int)entry->person->number),
                                     .label = entry->details->name,
                                     .line = line,
                                     .go = LP(call, PEOPLE_TO_RESIDENT "/%s", entry->person->id),
                                     .is_for_browser = true,
                                     .is_personal = true});
}

/* The resident joins the household that already lives at this address. */
static void meet_housemates(struct form *form)
{
    struct ledger_call *call = form->call;
    size_t shown = 0;
    if (form->building == 0 || form->details.room[0] == '\0') {
        return;
    }
    struct entries there = pick_entries(
        call, (struct people_filter){.estate = form->estate->id, .building = form->building});
    for (const struct entry *one = there.all; one < there.all + there.n; one++) {
        if (one->details == NULL || !details_share_door(one->details, &form->details) ||
            (form->was != NULL && str_equal(one->person->id, form->was->id))) {
            continue;
        }
        form->household = form->household[0] != '\0' ? form->household : one->person->household;
        if (shown == 0 && call->is_browser) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_HEADING,
                                                   .label = LT(call, MSG_REGISTER_HOUSEMATES),
                                                   .is_aside = true});
        }
        if (shown++ < HOUSEMATES_MOST) {
            add_person(call, one,
                       details_describe(one->details, call->now, call->lang, call->arena));
        }
    }
}

/* Copies the typed details into the existing entry. An empty field changes nothing. */
static void become(struct form *form, const struct entry *known)
{
    struct person_details typed = form->details;
    form->was = known->person;
    form->details = *known->details;
    details_add(&form->details, &typed, form->call->arena);
    bool stays = str_equal(form->estate->id, known->person->estate) &&
                 form->building == known->person->building &&
                 (typed.room[0] == '\0' || details_share_door(&typed, known->details));
    if (stays) {
        form->household = known->person->household;
    } else {
        form->details.unit = typed.unit;
        form->details.room = typed.room;
    }
}

/* The answer names the namesake, so it does not count for another one. */
static void ask_about_namesake(struct form *form)
{
    struct ledger_call *call = form->call;
    if (form->was != NULL || form->building == 0 || form->details.name[0] == '\0') {
        return;
    }
    struct listing_building building = {form->estate->id, form->estate->grid, form->building};
    struct listing_row row = listing_make_row(&building, &form->details);
    const struct listing_row *like = alike_find(listing_read(call), &row);
    struct entry known;
    if (like == NULL || !pick_by_number(call, like->number, &known) || known.details == NULL) {
        return;
    }
    const struct ledger_option options[] = {
        {.id = LP(call, "same-%d", (int)like->number), .label = LT(call, MSG_REGISTER_IS_SAME)},
        {.id = LP(call, "other-%d", (int)like->number), .label = LT(call, MSG_REGISTER_IS_OTHER)}};
    const char *why = alike_say(alike_compare(&row, like), call->lang);
    if (call->is_browser) {
        ledger_heading(call, LT(call, MSG_REGISTER_NAMESAKE));
        add_person(call, &known,
                   LP(call, "%s %s",
                      details_describe(known.details, call->now, call->lang, call->arena),
                      pick_address(call, &known)));
    }
    const char *answer = ledger_field(
        call, (struct ledger_field){
                  .kind = LEDGER_FIELD_ONE,
                  .name = "namesake",
                  .label = LF(call, MSG_REGISTER_NAMESAKE_ASK,
                              people_number_words(known.person, call->lang, call->arena)),
                  .hint = why,
                  .options = options,
                  .options_len = sizeof options / sizeof options[0]});
    if (str_equal(answer, options[0].id)) {
        become(form, &known);
    } else if (answer[0] != '\0') {
        form->apart = known.person->id;
    }
}

/* ---- the form ---- */

static json_t *make_body(const struct form *form)
{
    json_t *body = resident_body(form->estate, form->building, form->household, form->was);
    if (form->apart != NULL) {
        json_object_set_new(body, "apart", json_string(form->apart));
    }
    return body;
}

static const struct ledger_deed *save(const struct form *form, const char *then)
{
    struct ledger_call *call = form->call;
    if (!ledger_form_is_good(call) || form->estate == NULL || form->building == 0) {
        return NULL;
    }
    return pick_save(call, make_body(form), &form->details,
                     LP(call, "%s/%s", then, form->was != NULL ? form->was->id : LEDGER_OP),
                     LT(call, MSG_PEOPLE_SAVED));
}

static void add_group(const struct form *form, enum msg title)
{
    if (form->call->is_browser) {
        ledger_heading(form->call, LT(form->call, title));
    }
}

/* At a kiosk the building was chosen before, so the door comes first. */
static void add_form(struct form *form)
{
    struct ledger_call *call = form->call;
    bool is_new = form->was == NULL;
    if (!call->is_browser) {
        ask_address(form);
    }
    add_group(form, MSG_REGISTER_WHO);
    ask_detail(form, DETAIL_NAME);
    ask_detail(form, DETAIL_SEX);
    ask_detail(form, DETAIL_BORN);
    ask_detail(form, DETAIL_PHONE);
    if (call->is_browser) {
        add_group(form, MSG_REGISTER_WHERE);
        ask_address(form);
    }
    add_group(form, MSG_REGISTER_MORE);
    ask_detail(form, DETAIL_CLASSES);
    ask_detail(form, DETAIL_CONTACT);
    ask_detail(form, DETAIL_CONTACT_PHONE);
    ask_about_namesake(form);
    meet_housemates(form);
    ledger_submit(call, "people.save", LT(call, MSG_PEOPLE_SAVE),
                  save(form, call->is_browser ? PEOPLE_TO_RESIDENT : PEOPLE_PERSON));
    if (is_new && call->is_browser) {
        ledger_submit(call, "people.save_more", LT(call, MSG_REGISTER_SAVE_MORE),
                      save(form, "people/join"));
    }
}

static struct form begin_new(struct ledger_call *call)
{
    ledger_form(call, MSG_PEOPLE_NEW, NULL);
    ledger_title(call, LT(call, MSG_PEOPLE_NEW), NULL);
    return (struct form){
        .call = call, .fields = FIELDS_ALL, .household = "", .details = details_none};
}

bool people_show_new(struct ledger_call *call)
{
    struct form form = begin_new(call);
    form.estate = pick_estate(call, call->args[1]);
    form.building = pick_building(call, form.estate, call->args[2]);
    call->page.up = form.building != 0
                        ? LP(call, "people/at/%s/%d", form.estate->id, (int)form.building)
                        : "people";
    add_form(&form);
    return true;
}

json_t *people_ask_arrival(struct ledger_call *call, const char *estate,
                           struct person_details *details)
{
    struct form form = {.call = call,
                        .fields = FIELD_ADDRESS,
                        .estate = pick_estate(call, estate),
                        .household = "",
                        .details = *details};
    form.details.unit = form.details.room = "";
    ask_address(&form);
    ask_about_namesake(&form);
    const struct person_details *known = form.was != NULL ? people_open(call, form.was) : NULL;
    if (known != NULL) {
        details_add(&form.details, known, call->arena); /* This station's own are the newer. */
    }
    meet_housemates(&form);
    *details = form.details;
    return form.estate != NULL ? make_body(&form) : NULL;
}

static bool find_named(struct ledger_call *call, struct entry *out)
{
    struct person *person = arena_alloc(call->arena, sizeof *person);
    *out = (struct entry){
        person, people_find_for(call, call->args[1], person) ? people_open(call, person) : NULL};
    return out->details != NULL;
}

bool people_show_join(struct ledger_call *call)
{
    struct entry known;
    if (!find_named(call, &known)) {
        return false;
    }
    struct form form = begin_new(call);
    form.estate = pick_estate(call, known.person->estate);
    form.building = known.person->building;
    form.household = known.person->household;
    form.details.unit = known.details->unit;
    form.details.room = known.details->room;
    if (form.estate != NULL && !call->is_browser) {
        form.fields &= ~(unsigned)FIELD_ADDRESS;
        ledger_fact(call, LT(call, MSG_PEOPLE_ADDRESS), pick_address(call, &known));
    }
    call->page.up = call->is_browser ? LP(call, PEOPLE_TO_RESIDENT "/%s", known.person->id)
                                     : LP(call, "people/home/%s", form.household);
    add_form(&form);
    return true;
}

static unsigned find_fields(const struct ledger_call *call)
{
    if (call->is_browser) {
        return FIELDS_ALL;
    }
    for (enum detail detail = 0; detail < DETAILS; detail++) {
        if (str_equal(call->args[0], "set") && str_equal(call->args[2], detail_word(detail))) {
            return 1U << detail;
        }
    }
    return str_equal(call->args[0], "move") ? FIELD_ADDRESS : 0;
}

bool people_show_change(struct ledger_call *call)
{
    struct entry known;
    unsigned fields = find_fields(call);
    if (fields == 0 || !find_named(call, &known)) {
        return false;
    }
    const struct person *was = known.person;
    struct form form = {.call = call,
                        .was = was,
                        .fields = fields,
                        .estate = catalogue_find_estate(call->catalogue, was->estate),
                        .building = was->building,
                        .household = was->household,
                        .details = *known.details};
    form.fields |= form.estate == NULL ? FIELD_ADDRESS : 0U;
    ledger_form(call, MSG_PEOPLE_FORM, LP(call, PEOPLE_PERSON "/%s", was->id));
    if (call->is_browser) {
        call->page.outline.title = LF(call, MSG_REGISTER_CHANGE_TITLE, known.details->name);
    } else {
        ledger_title(call, LT(call, fields == FIELD_ADDRESS ? MSG_PEOPLE_MOVE : MSG_PEOPLE_FORM),
                     NULL);
        ledger_fact(call, LT(call, MSG_PEOPLE_NAME), known.details->name);
    }
    call->page.up =
        LP(call, "%s/%s", call->is_browser ? PEOPLE_TO_RESIDENT : PEOPLE_PERSON, was->id);
    add_form(&form);
    return true;
}
