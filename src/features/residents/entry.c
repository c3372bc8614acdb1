/* The register's pages on which somebody is entered, corrected or moved. Each op seals all that is
 * known of them anew, so only who is new can be entered without the hub. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/phone.h"
#include "features/residents/content.h"
#include "features/residents/details.h"
#include "features/residents/pages.h"
#include "features/residents/pick.h"
#include "features/residents/sheet.h"

/* Somebody as they will be saved. */
struct form {
    struct ledger_call *call;
    const struct person *was; /* NULL: somebody new */
    const struct estate *estate;
    int32_t building;
    const char *household;
    struct person_details details;
    const char *path;        /* as far as it was read */
    const char *const *args; /* the steps behind that */
};

static void step_on(struct form *form)
{
    form->path = LP(form->call, "%s/%s", form->path, *form->args++);
}

static const struct ledger_deed *save(const struct form *form, const char *then)
{
    struct ledger_call *call = form->call;
    struct ledger_deed *deed = ledger_deed(
        call, OP_RESIDENT, resident_body(form->estate, form->building, form->household, form->was),
        person_details_json(&form->details), then, LT(call, MSG_PEOPLE_SAVED));
    deed->erase_days = PEOPLE_ERASE_DAYS;
    return deed;
}

static void add_save(const struct form *form)
{
    struct ledger_call *call = form->call;
    const char *then = LP(call, PEOPLE_PERSON "/%s", form->was != NULL ? form->was->id : LEDGER_OP);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "people.save",
                                           .icon = "check",
                                           .label = LT(call, MSG_PEOPLE_SAVE),
                                           .deed = save(form, then)});
}

static void add_address(const struct form *form)
{
    struct person there = {.building = form->building};
    str_copy(there.estate, sizeof there.estate, form->estate->id);
    ledger_fact(form->call, LT(form->call, MSG_PEOPLE_ADDRESS),
                pick_address(form->call, &(struct entry){&there, &form->details}));
}

/* ---- steps: each shows its page, or takes what was said there and returns true ---- */

static const char *take_typed(struct ledger_call *call, enum detail detail)
{
    const char *typed = ledger_typed(call, detail_word(detail));
    char phone[PHONE_SIZE];
    if (typed[0] == '\0') {
        return detail != DETAIL_NAME ? typed : NULL;
    }
    if (detail == DETAIL_PHONE || detail == DETAIL_CONTACT_PHONE) {
        return phone_dial(typed, phone) ? arena_strdup(call->arena, phone) : NULL;
    }
    return detail == DETAIL_BORN ? birth_read(typed, day_of_instant(call->now), call->arena)
                                 : typed;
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

/* What will not do is asked for again. */
static bool ask_detail(struct form *form, enum detail detail)
{
    struct ledger_call *call = form->call;
    bool is_answered = str_equal(form->args[0], "ok"), is_date = detail == DETAIL_BORN;
    bool is_text = detail == DETAIL_NAME || detail == DETAIL_CONTACT;
    const char *value = is_answered ? take_typed(call, detail) : NULL;
    const char *before = detail_get(&form->details, detail);
    if (value != NULL) {
        detail_set(&form->details, detail, value);
        step_on(form);
        return true;
    }
    ledger_title(call, detail_label(detail, call->lang),
                 is_date                 ? LT(call, MSG_PEOPLE_BORN_LINE)
                 : detail != DETAIL_NAME ? LT(call, MSG_PEOPLE_MAY_BE_EMPTY)
                                         : NULL);
    if (is_answered && !is_text) {
        ledger_note(call, OUTLINE_WRONG,
                    LT(call, is_date ? MSG_PEOPLE_BAD_DATE : MSG_PEOPLE_BAD_PHONE), NULL);
    }
    ledger_ask(call,
               (struct ledger_input){.kind = is_text   ? LEDGER_TEXT
                                             : is_date ? LEDGER_NUMBER
                                                       : LEDGER_PHONE,
                                     .name = detail_word(detail),
                                     .text = is_date ? without_dashes(before, call->arena) : before,
                                     .most = is_text   ? 30
                                             : is_date ? 8
                                                       : PHONE_SIZE - 1,
                                     .is_optional = detail != DETAIL_NAME,
                                     .then = LP(call, "%s/ok", form->path)});
    return false;
}

/* In a building without units that step is left out. */
static bool ask_unit(struct form *form)
{
    struct ledger_call *call = form->call;
    struct building building;
    int64_t unit = 0;
    people_building(call->store, form->estate->id, form->building, &building);
    if (building.units == 0 || str_to_int(form->args[0], 1, building.units, &unit)) {
        form->details.unit = unit != 0 ? LN(call, unit) : "";
        if (unit != 0) {
            step_on(form);
        }
        return true;
    }
    ledger_title(call, LT(call, MSG_PEOPLE_WHICH_UNIT),
                 people_building_words(call->catalogue, call->lang, form->estate->id,
                                       form->building, call->arena));
    for (int32_t i = 1; i <= building.units; i++) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = LP(call, "unit.%d", (int)i),
                                               .label = LF(call, MSG_PEOPLE_UNIT, LN(call, i)),
                                               .go = LP(call, "%s/%d", form->path, (int)i)});
    }
    return false;
}

static bool ask_door(struct form *form)
{
    struct ledger_call *call = form->call;
    if (!ask_unit(form)) {
        return false;
    }
    if (!str_equal(form->args[0], "ok")) {
        ledger_title(call, LT(call, MSG_PEOPLE_ROOM), LT(call, MSG_PEOPLE_ROOM_LINE));
        ledger_ask(call, (struct ledger_input){.kind = LEDGER_NUMBER,
                                               .name = "room",
                                               .most = 4,
                                               .is_optional = true,
                                               .then = LP(call, "%s/ok", form->path)});
        return false;
    }
    const char *room = ledger_typed(call, "room");
    form->details.room = room + strspn(room, "0");
    step_on(form);
    return true;
}

/* Who lives behind that door already gives the household, and may be the same person. */
static void meet_neighbours(struct form *form)
{
    struct ledger_call *call = form->call;
    struct entries there = pick_entries(
        call, (struct people_filter){.estate = form->estate->id, .building = form->building});
    for (size_t i = 0; i < there.n; i++) {
        const struct entry *one = &there.all[i];
        if (one->details == NULL || !details_share_door(one->details, &form->details)) {
            continue;
        }
        form->household = one->person->household;
        if (form->was == NULL && str_equal(one->details->name, form->details.name)) {
            ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_PEOPLE_THERE_ALREADY), NULL);
        }
    }
}

/* ---- somebody new ---- */

static struct outline_part class_row(struct ledger_call *call, const struct hardship *hardship,
                                     bool has)
{
    return (struct outline_part){.kind = OUTLINE_ROW,
                                 .id = LP(call, "class.%s", hardship->id),
                                 .label = text_in(hardship->name, call->lang),
                                 .tag = LT(call, has ? MSG_PEOPLE_IS : MSG_PEOPLE_IS_NOT),
                                 .tone = has ? OUTLINE_GOOD : OUTLINE_INFO,
                                 .is_personal = true};
}

/* The rest is added on their page. */
static void ask_who(struct form *form)
{
    struct ledger_call *call = form->call;
    if (!ask_detail(form, DETAIL_NAME) || !ask_detail(form, DETAIL_PHONE)) {
        return;
    }
    ledger_title(call, LT(call, MSG_PEOPLE_NEW), LT(call, MSG_PEOPLE_NEW_LINE));
    meet_neighbours(form);
    ledger_fact(call, LT(call, MSG_PEOPLE_NAME), form->details.name);
    add_address(form);
    ledger_fact(call, LT(call, MSG_PEOPLE_PHONE), form->details.phone);
    add_save(form);
}

static struct form form_at(struct ledger_call *call)
{
    struct form form = {.call = call,
                        .household = "",
                        .details = details_none,
                        .path = "people",
                        .args = call->args};
    step_on(&form);
    return form;
}

static bool take_building(struct form *form)
{
    form->estate = pick_estate(form->call, form->args[0]);
    form->building = pick_building(form->call, form->estate, form->args[1]);
    step_on(form);
    step_on(form);
    return form->building != 0;
}

/* On the first page of a form 返回 leads to where it was begun. */
static void begin_from(struct form *form, const char *up)
{
    if (form->args[0][0] == '\0') {
        form->call->page.up = up;
    }
}

bool people_show_new(struct ledger_call *call)
{
    struct form form = form_at(call);
    if (!take_building(&form)) {
        return false;
    }
    ledger_form(call, MSG_PEOPLE_NEW, NULL);
    begin_from(&form, LP(call, "people/at/%s/%d", form.estate->id, (int)form.building));
    if (ask_door(&form)) {
        ask_who(&form);
    }
    return true;
}

/* The form holds them as they are. */
static bool take_person(struct form *form)
{
    struct person *person = arena_alloc(form->call->arena, sizeof *person);
    const struct person_details *details =
        people_find_for(form->call, form->args[0], person) ? people_open(form->call, person) : NULL;
    if (details == NULL) {
        return false;
    }
    form->was = person;
    form->estate = catalogue_find_estate(form->call->catalogue, person->estate);
    form->building = person->building;
    form->household = person->household;
    form->details = *details;
    step_on(form);
    return true;
}

bool people_show_join(struct ledger_call *call)
{
    struct form form = form_at(call);
    if (!take_person(&form) || form.estate == NULL) {
        return false;
    }
    struct person_details details = details_none;
    details.unit = form.details.unit;
    details.room = form.details.room;
    form.details = details;
    form.was = NULL;
    ledger_form(call, MSG_PEOPLE_NEW, NULL);
    begin_from(&form, LP(call, "people/home/%s", form.household));
    ask_who(&form);
    return true;
}

/* ---- somebody known ---- */

bool people_show_move(struct ledger_call *call)
{
    struct form form = form_at(call);
    if (!take_person(&form)) {
        return false;
    }
    const struct estate *estate = pick_estate(call, form.args[0]);
    ledger_form(call, MSG_PEOPLE_MOVE, form.path);
    begin_from(&form, LP(call, PEOPLE_PERSON "/%s", form.was->id));
    if (form.args[0][0] == '\0') {
        ledger_title(call, LT(call, MSG_PEOPLE_MOVE), LT(call, MSG_PEOPLE_MOVE_LINE));
        pick_estates(call, form.path);
    } else if (estate != NULL && form.args[1][0] == '\0') {
        pick_buildings(call, estate, form.path);
    } else if (!take_building(&form)) {
        return false;
    } else if (ask_door(&form)) {
        form.household = "";
        meet_neighbours(&form);
        ledger_title(call, LT(call, MSG_PEOPLE_MOVE), NULL);
        ledger_fact(call, LT(call, MSG_PEOPLE_NAME), form.details.name);
        add_address(&form);
        add_save(&form);
    }
    return true;
}

/* Each touch is saved at once. */
static void choose_classes(struct form *form)
{
    struct ledger_call *call = form->call;
    const char *classes = form->details.classes;
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_HARDSHIP); i++) {
        const struct hardship *one = &catalogue_hardships(call->catalogue)[i];
        if (catalogue_is_for(one->station, call->station)) {
            bool has = classes_have(classes, one->id);
            struct outline_part row = class_row(call, one, has);
            form->details.classes = classes_with(classes, one->id, !has, call->arena);
            row.deed = save(form, NULL);
            ledger_add(call, row);
        }
    }
}

static void choose_sex(struct form *form)
{
    struct ledger_call *call = form->call;
    const char *was = form->details.sex;
    for (int i = 0; i < 2; i++) {
        form->details.sex = i == 0 ? "f" : "m";
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_CHOICE,
                       .id = LP(call, "sex.%s", form->details.sex),
                       .label = LT(call, i == 0 ? MSG_PEOPLE_FEMALE : MSG_PEOPLE_MALE),
                       .state = str_equal(was, form->details.sex) ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                       .deed = save(form, call->page.up)});
    }
}

bool people_show_set(struct ledger_call *call)
{
    struct form form = form_at(call);
    enum detail detail = 0;
    if (!take_person(&form) || form.estate == NULL) {
        return false;
    }
    while (detail < DETAILS && !str_equal(form.args[0], detail_word(detail))) {
        detail++;
    }
    if (detail == DETAILS) {
        return false;
    }
    const char *name = form.details.name;
    step_on(&form);
    ledger_form(call, MSG_PEOPLE_FORM, form.path);
    begin_from(&form, LP(call, PEOPLE_PERSON "/%s", form.was->id));
    ledger_title(call, detail_label(detail, call->lang), NULL);
    if (detail == DETAIL_CLASSES || detail == DETAIL_SEX) {
        ledger_fact(call, LT(call, MSG_PEOPLE_NAME), name);
        (detail == DETAIL_SEX ? choose_sex : choose_classes)(&form);
    } else if (ask_detail(&form, detail)) {
        const char *value = detail_get(&form.details, detail);
        ledger_fact(call, LT(call, MSG_PEOPLE_NAME), name);
        ledger_fact(call, LT(call, MSG_PEOPLE_NOW),
                    value[0] != '\0' ? value : LT(call, MSG_PEOPLE_UNKNOWN));
        add_save(&form);
    }
    return true;
}
