/* The register's pages that are read: from estates down to one person, and by class of need. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/register.h"
#include "core/store/envelopes/erasure.h"
#include "features/residents/content.h"
#include "features/residents/details.h"
#include "features/residents/import/import.h"
#include "features/residents/import_log.h"
#include "features/residents/listing.h"
#include "features/residents/pages.h"
#include "features/residents/pick.h"
#include "lib/db/db.h"

static const char *building_path(struct ledger_call *call, const struct person *person)
{
    return LP(call, "people/at/%s/%d", person->estate, (int)person->building);
}

static bool has_classes(const struct ledger_call *call)
{
    for (size_t i = 0; i < catalogue_len_ever(call->catalogue, CONTENT_HARDSHIP); i++) {
        if (catalogue_is_for(catalogue_hardship_ever(call->catalogue, i)->station, call->station)) {
            return true;
        }
    }
    return false;
}

static bool show_first(struct ledger_call *call)
{
    ledger_title(call, LT(call, MSG_PEOPLE_TITLE), LT(call, MSG_PEOPLE_PICK_LINE));
    pick_search_tool(call, "people");
    ledger_tool(call, "people.import", "doc", MSG_IMPORT_TITLE, PEOPLE_IMPORT_PATH);
    struct import_run *runs = NULL;
    if (import_run_list(call->store, call->station, call->arena, &runs) > 0) {
        ledger_tool(call, "people.imports", "list", MSG_IMPORTS_TITLE, IMPORTS_PATH);
    }
    pick_estates(call, "people/at");
    return true;
}

/* ---- a building ---- */

static const char *name_of(struct ledger_call *call, const struct entry *entry)
{
    return entry->details != NULL ? entry->details->name
                                  : people_number_words(entry->person, call->lang, call->arena);
}

static void add_household(struct ledger_call *call, const struct entries *entries, size_t first,
                          size_t nth)
{
    const struct entry *one = &entries->all[first];
    const char *names[12];
    size_t n = 0;
    for (size_t i = first; i < entries->n && n < sizeof names / sizeof names[0]; i++) {
        if (str_equal(entries->all[i].person->household, one->person->household)) {
            names[n++] = name_of(call, &entries->all[i]);
        }
    }
    const char *who = text_join(call->arena, call->lang, names, n);
    const char *door = one->details ? people_door_words(one->details, call->lang, call->arena) : "";
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = LP(call, "home.%zu", nth + 1),
                                           .label = door[0] != '\0' ? door : who,
                                           .line = door[0] != '\0' ? who : NULL,
                                           .go = LP(call, "people/home/%s", one->person->household),
                                           .is_personal = true});
}

/* For as long as it is known who they were, a mistake can be taken back. */
static void add_ended(struct ledger_call *call, struct people_filter filter)
{
    filter.station = call->station;
    filter.has_ended = true;
    struct people all = people_list(call->store, &filter, call->arena);
    for (size_t i = 0, n = 0; i < all.n; i++) {
        const struct person *person = &all.all[i];
        if (person_has_ended(person) && !erasure_bars_person(call->store, person->id) &&
            call->now - person->state_at < PEOPLE_ERASE_DAYS * (instant)DAY_S) {
            if (n++ == 0) {
                ledger_heading(call, LT(call, MSG_PEOPLE_LATELY_ENDED));
            }
            pick_row(call, &(struct entry){person, people_open(call, person)}, PEOPLE_PERSON);
        }
    }
}

static void show_building(struct ledger_call *call, const struct estate *estate, int32_t number)
{
    struct people_filter filter = {.estate = estate->id, .building = number};
    struct entries entries = pick_entries(call, filter);
    struct building building;
    size_t *firsts = arena_array(call->arena, entries.n, sizeof *firsts), n = 0;
    const char *here = LP(call, "%s/%d", estate->id, (int)number);
    for (size_t i = 0; i < entries.n; i++) {
        size_t first = 0;
        while (!str_equal(entries.all[first].person->household, entries.all[i].person->household)) {
            first++;
        }
        firsts[n] = i;
        n += first == i;
    }
    people_building(call->store, estate->id, number, &building);
    ledger_title(
        call, people_building_words(call->catalogue, call->lang, estate->id, number, call->arena),
        building_facts(&building, call->lang, call->arena));
    ledger_tool(call, "people.new", "plus", MSG_PEOPLE_NEW, LP(call, "people/new/%s", here));
    ledger_tool(call, "people.lift", "lift", MSG_PEOPLE_LIFT_ASK, LP(call, "people/lift/%s", here));
    struct slice slice = pick_slice(call, n, LP(call, "people/at/%s", here), call->args[3]);
    for (size_t i = slice.from; i < slice.to; i++) {
        add_household(call, &entries, firsts[i], i);
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_PEOPLE_NOBODY),
                    LT(call, MSG_PEOPLE_NOBODY_HERE));
    }
    add_ended(call, filter);
}

static bool show_place(struct ledger_call *call)
{
    const struct estate *estate = pick_estate(call, call->args[1]);
    int32_t number = pick_building(call, estate, call->args[2]);
    if (number != 0) {
        show_building(call, estate, number);
    } else if (estate != NULL && call->args[2][0] == '\0') {
        call->page.up = "people";
        pick_buildings(call, estate, "people/at");
    }
    return number != 0 || (estate != NULL && call->args[2][0] == '\0');
}

static bool show_lift(struct ledger_call *call)
{
    const struct estate *estate = pick_estate(call, call->args[1]);
    int32_t number = pick_building(call, estate, call->args[2]);
    struct building building;
    if (number == 0 || !people_building(call->store, estate->id, number, &building)) {
        return false;
    }
    call->page.up = LP(call, "people/at/%s/%d", estate->id, (int)number);
    ledger_title(
        call, LT(call, MSG_PEOPLE_LIFT_ASK),
        people_building_words(call->catalogue, call->lang, estate->id, number, call->arena));
    for (enum building_lift lift = LIFT_NONE, was = building.lift; lift <= LIFT_THERE; lift++) {
        building.lift = lift;
        ledger_add(
            call,
            (struct outline_part){
                .kind = OUTLINE_CHOICE,
                .id = lift == LIFT_THERE ? "lift.yes" : "lift.no",
                .label = LT(call, lift == LIFT_THERE ? MSG_PEOPLE_LIFT : MSG_PEOPLE_NO_LIFT),
                .state = lift == was ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                .deed = ledger_deed(call, OP_BUILDING, building_body(estate, number, &building),
                                    NULL, call->page.up, LT(call, MSG_PEOPLE_SAVED))});
    }
    return true;
}

/* ---- a household, a person ---- */

static bool show_home(struct ledger_call *call)
{
    struct entries entries = pick_entries(call, (struct people_filter){.household = call->args[1]});
    if (entries.n == 0) {
        return false;
    }
    call->page.up = building_path(call, entries.all[0].person);
    ledger_title(call, LT(call, MSG_PEOPLE_HOUSEHOLD),
                 people_building_words(call->catalogue, call->lang, entries.all[0].person->estate,
                                       entries.all[0].person->building, call->arena));
    if (entries.all[0].details != NULL) {
        ledger_tool(call, "people.join", "plus", MSG_PEOPLE_JOIN,
                    LP(call, "people/join/%s", entries.all[0].person->id));
    }
    for (size_t i = 0; i < entries.n; i++) {
        pick_row(call, &entries.all[i], PEOPLE_PERSON);
    }
    return true;
}

static void add_state(struct ledger_call *call, const struct person *person,
                      enum person_state state, enum outline_part_kind kind, const char *label)
{
    json_t *body = json_pack("{ss ss}", "person", person->id, "state", person_state_word(state));
    ledger_add(call, (struct outline_part){
                         .kind = kind,
                         .id = LP(call, "state.%s", person_state_word(state)),
                         .label = label,
                         .deed = ledger_deed(call, OP_RESIDENT_STATE, body, NULL,
                                             LP(call, PEOPLE_PERSON "/%s", person->id),
                                             LF(call, MSG_PEOPLE_STATE_SAID,
                                                people_state_words(state, call->lang)))});
}

static void add_detail(struct ledger_call *call, const char *word, const char *label,
                       const char *value, const char *go)
{
    ledger_add(
        call, (struct outline_part){.kind = OUTLINE_ROW,
                                    .id = LP(call, "set.%s", word),
                                    .label = value[0] != '\0' ? value : label,
                                    .line = value[0] != '\0' ? label : LT(call, MSG_PEOPLE_UNKNOWN),
                                    .go = go,
                                    .is_personal = true});
}

static bool is_transferred(struct ledger_call *call, const struct person *person)
{
    return db_int(store_db(call->store), 0,
                  "SELECT 1 FROM care_move WHERE person = ?1 AND state = 'accepted'", "s",
                  person->id) != 0;
}

static bool has_care_file(struct ledger_call *call, const struct person *person)
{
    return db_int(store_db(call->store), 0,
                  "SELECT 1 FROM care_file WHERE person = ?1 AND closed_at = 0", "s",
                  person->id) != 0;
}

/* Titles are said aloud, so the name stands below. */
static bool show_person(struct ledger_call *call)
{
    struct person person;
    if (!people_find_for(call, call->args[1], &person)) {
        return false;
    }
    const struct person_details *details = people_open(call, &person);
    bool has_ended = person_has_ended(&person);
    const char *state = people_say_state(call->store, &person, call->lang);
    call->page.up =
        has_ended ? building_path(call, &person) : LP(call, "people/home/%s", person.household);
    if (call->is_browser) {
        call->page.up = LP(call, PEOPLE_TO_RESIDENT "/%s", person.id);
    }
    ledger_title(
        call, people_number_words(&person, call->lang, call->arena),
        person.state == PERSON_HERE
            ? NULL
            : LP(call, "%s · %s", state, text_date(call->arena, call->lang, person.state_at)));
    if (details == NULL && call->keys != NULL) {
        bool was_asked = erasure_bars_person(call->store, person.id);
        ledger_note(call, OUTLINE_INFO,
                    LT(call, was_asked ? MSG_RIGHTS_WAS_ERASED : MSG_PEOPLE_ERASED), NULL);
    } else if (person.state == PERSON_HERE) {
        add_state(call, &person, PERSON_IN_HOSPITAL, OUTLINE_TOOL,
                  LT(call, MSG_PEOPLE_TO_HOSPITAL));
    } else if (!is_transferred(call, &person)) {
        add_state(call, &person, PERSON_HERE, OUTLINE_TOOL,
                  LT(call, has_ended ? MSG_PEOPLE_STILL_HERE : MSG_PEOPLE_BACK_HOME));
    } else {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_REASON_MOVE_GONE), NULL);
    }
    if (person.state == PERSON_IN_HOSPITAL && has_care_file(call, &person)) {
        ledger_tool(call, "people.elsewhere", NULL, MSG_CARE_LEFT_HOSPITAL,
                    LP(call, "care/enter/%s/visit/0/0/away", person.id));
    }
    if (!has_ended) {
        ledger_tool(call, "people.end", "exit", MSG_PEOPLE_END,
                    LP(call, "people/end/%s", person.id));
    }
    if (call->is_browser && details != NULL) {
        return people_show_change(call);
    }
    const char *address = pick_address(call, &(struct entry){&person, details});
    if (details == NULL) {
        ledger_fact(call, LT(call, MSG_PEOPLE_ADDRESS), address);
    }
    for (enum detail detail = 0; details != NULL && detail < DETAILS; detail++) {
        if (detail != DETAIL_CLASSES || has_classes(call)) {
            add_detail(call, detail_word(detail), detail_label(detail, call->lang),
                       detail_words(details, detail, call->catalogue, call->lang, call->arena),
                       LP(call, "people/set/%s/%s", person.id, detail_word(detail)));
        }
        if (detail == DETAIL_NAME) {
            add_detail(call, "address", LT(call, MSG_PEOPLE_ADDRESS), address,
                       LP(call, "people/move/%s", person.id));
        }
    }
    return true;
}

static bool show_end(struct ledger_call *call)
{
    struct person person;
    if (!people_find_for(call, call->args[1], &person)) {
        return false;
    }
    call->page.up = LP(call, PEOPLE_PERSON "/%s", person.id);
    ledger_title(call, LT(call, MSG_PEOPLE_END),
                 LF(call, MSG_PEOPLE_END_LINE, LN(call, PEOPLE_ERASE_DAYS)));
    ledger_fact(call, LT(call, MSG_PEOPLE_NAME), people_label(call, &person));
    if (!person_has_ended(&person) && has_care_file(call, &person)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_CHOICE,
                                               .id = "state.moved",
                                               .label = LT(call, MSG_PEOPLE_END_MOVED),
                                               .go = LP(call, PEOPLE_TO_MOVE "/%s", person.id)});
    } else {
        add_state(call, &person, PERSON_MOVED, OUTLINE_CHOICE, LT(call, MSG_PEOPLE_END_MOVED));
    }
    add_state(call, &person, PERSON_DIED, OUTLINE_CHOICE, LT(call, MSG_PEOPLE_DIED));
    return true;
}

/* ---- by class of need ---- */

/* `id` NULL: of any class. */
static bool is_in_class(const struct listing_row *row, const char *id)
{
    return (row->flags & LISTING_HAS_ENDED) == 0 && row->classes[0] != '\0' &&
           (id == NULL || classes_have(row->classes, id));
}

static size_t count_class(struct listing all, const char *id)
{
    size_t n = 0;
    for (size_t i = 0; i < all.n; i++) {
        n += is_in_class(&all.rows[i], id);
    }
    return n;
}

static struct listing read_needs(struct ledger_call *call)
{
    struct listing all = listing_read(call), some = {all.rows, 0};
    for (size_t i = 0; i < all.n; i++) {
        if (is_in_class(&all.rows[i], NULL)) {
            some.rows[some.n++] = all.rows[i];
        }
    }
    return some;
}

static void add_class(struct ledger_call *call, struct listing all, const char *id,
                      struct slice slice)
{
    struct entry entry;
    for (size_t i = 0, n = 0; i < all.n && n < slice.to; i++) {
        if (is_in_class(&all.rows[i], id) && n++ >= slice.from &&
            pick_by_number(call, all.rows[i].number, &entry)) {
            pick_row(call, &entry, PEOPLE_PERSON);
        }
    }
}

/* Its paper has figures alone, for the wall and the street office. */
static bool show_needs(struct ledger_call *call)
{
    const char *chosen = call->args[1];
    struct listing all = read_needs(call);
    call->page.up = "";
    ledger_title(call, LT(call, MSG_PEOPLE_NEEDS), NULL);
    if (call->keys == NULL) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_PEOPLE_NEEDS_OFFLINE), NULL);
        return true;
    }
    for (size_t i = 0; i < catalogue_len_ever(call->catalogue, CONTENT_HARDSHIP); i++) {
        const struct hardship *one = catalogue_hardship_ever(call->catalogue, i);
        const char *name = text_in(one->name, call->lang),
                   *path = LP(call, "people/needs/%s", one->id);
        size_t n = count_class(all, one->id);
        const char *count = LF(call, MSG_PEOPLE_COUNT, LN(call, (int64_t)n));
        bool is_listed = n > 0 || i < catalogue_len(call->catalogue, CONTENT_HARDSHIP);
        if (chosen[0] == '\0' && is_listed && catalogue_is_for(one->station, call->station)) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .id = LP(call, "class.%s", one->id),
                                                   .label = name,
                                                   .line = text_in(one->line, call->lang),
                                                   .tag = count,
                                                   .go = path});
            ledger_print(call, name, count);
        } else if (str_equal(chosen, one->id)) {
            ledger_title(call, name, count);
            add_class(call, all, one->id, pick_slice(call, n, path, call->args[2]));
            if (n == 0) {
                ledger_note(call, OUTLINE_INFO, LT(call, MSG_PEOPLE_CLASS_EMPTY), NULL);
            }
            return true;
        }
    }
    call->page.outline.line = call->page.paper.remark =
        LF(call, people_may(call, "") ? MSG_PEOPLE_NEEDS_ALL : MSG_PEOPLE_NEEDS_OWN,
           LN(call, (int64_t)all.n));
    call->page.paper.title = call->page.outline.title;
    return chosen[0] == '\0';
}

/* ---- the ledger ---- */

static bool show_search(struct ledger_call *call)
{
    return pick_search(call, "people", call->args[1], PEOPLE_PERSON, true);
}

static bool show_import(struct ledger_call *call)
{
    if (call->args[2][0] != '\0') {
        call->page.up = LP(call, "%s/%s", call->args[1], call->args[2]);
    }
    ledger_title(call, LT(call, MSG_IMPORT_TITLE), NULL);
    ledger_note(call, OUTLINE_INFO, LT(call, MSG_IMPORT_AT_COUNTER), NULL);
    struct outline help = import_help(call->store, call->lang, call->arena);
    for (size_t i = 0; i < help.n; i++) {
        ledger_add(call, help.parts[i]);
    }
    return true;
}

bool people_show(struct ledger_call *call)
{
    static const struct {
        const char *step;
        bool (*show)(struct ledger_call *call);
    } pages[] = {
        {"", show_first},           {"at", show_place},           {"lift", show_lift},
        {"home", show_home},        {"person", show_person},      {"end", show_end},
        {"needs", show_needs},      {"search", show_search},      {"new", people_show_new},
        {"join", people_show_join}, {"move", people_show_change}, {"set", people_show_change},
    };
    /* Other ledgers' tables come by this door too, also where there is no register. */
    if (str_equal(call->args[0], "import")) {
        return ledger_may(call, RIGHT_EDIT, "") && show_import(call);
    }
    ledger_note_gaps(call);
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        if (str_equal(call->args[0], pages[i].step)) {
            return people_may_any(call) && pages[i].show(call);
        }
    }
    return false;
}

void people_offer(struct ledger_call *call)
{
    if (!people_may_any(call)) {
        return;
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "ledger.people",
                                           .icon = "building",
                                           .label = LT(call, MSG_PEOPLE_TITLE),
                                           .line = LT(call, MSG_PEOPLE_LINE),
                                           .go = "people"});
    if (has_classes(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "people.needs",
                                               .icon = "list",
                                               .label = LT(call, MSG_PEOPLE_NEEDS),
                                               .line = LT(call, MSG_PEOPLE_NEEDS_LINE),
                                               .go = "people/needs"});
    }
}
