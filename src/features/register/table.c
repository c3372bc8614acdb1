/* The register as a table. The screen masks phone numbers; a manager's export has all details. */
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/staff/administration.h"
#include "features/care/file.h"
#include "features/register/pages.h"
#include "features/register/parts.h"
#include "features/register/selection.h"
#include "features/residents/alike.h"
#include "features/residents/details.h"
#include "features/residents/import_log.h"
#include "features/residents/pages.h"
#include "lib/db/rehearsal.h"

constexpr int EXPORT_ROWS_MOST = 10000;
constexpr int PHONE_TAIL = 4;
constexpr int MOBILE_HEAD = 3;
constexpr int MOBILE_DIGITS = 11;

struct table {
    struct ledger_call *call;
    struct register_selection selection;
    bool has_care, has_classes, is_of_ticks;
};

/* ---- above the table ---- */

static bool may_export(const struct ledger_call *call)
{
    return admin_may(call->member, call->station);
}

static void add_title(const struct table *table)
{
    struct ledger_call *call = table->call;
    const struct register_selection *selection = &table->selection;
    struct building building;
    const char *line =
        say(call, people_may(call, "") ? MSG_REGISTER_LINE_ALL : MSG_REGISTER_LINE_OWN,
            selection->residents, selection->households);
    if (selection->building != 0 &&
        people_building(call->store, selection->estate->id, selection->building, &building)) {
        const char *facts = building_facts(&building, call->lang, call->arena);
        line = facts[0] != '\0' ? LP(call, "%s · %s", line, say(call, MSG_RESIDENT_BUILDING, facts))
                                : line;
    }
    if (may_export(call) && selection->n > EXPORT_ROWS_MOST) {
        line = LP(call, "%s · %s", line, say(call, MSG_REGISTER_EXPORT_MOST, EXPORT_ROWS_MOST));
    }
    ledger_title(call, say(call, MSG_PEOPLE_TITLE), line);
    call->page.up = "";
}

static void add_tools(const struct table *table)
{
    struct ledger_call *call = table->call;
    const struct register_selection *selection = &table->selection;
    struct import_run *runs = nullptr;
    const char *place = selection->estate != nullptr ? LP(call, "/%s", selection->estate->id) : "";
    if (selection->building != 0) {
        place = LP(call, "%s/%d", place, (int)selection->building);
        ledger_tool(call, "people.lift", nullptr, MSG_PEOPLE_LIFT_ASK,
                    LP(call, "people/lift%s", place));
    }
    ledger_tool(call, "people.import", nullptr, MSG_IMPORT_TITLE, PEOPLE_IMPORT_PATH);
    if (import_run_list(call->store, call->station, call->arena, &runs) > 0) {
        ledger_tool(call, "people.imports", nullptr, MSG_IMPORTS_TITLE, IMPORTS_PATH);
    }
    if (may_export(call) && selection->n > 0 && selection->n <= EXPORT_ROWS_MOST) {
        ledger_offer_export(call, say(call, MSG_REGISTER_EXPORT, selection->n));
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "people.new",
                                           .icon = "plus",
                                           .label = say(call, MSG_PEOPLE_NEW),
                                           .go = LP(call, "people/new%s", place)});
}

static void add_tick_tools(const struct table *table)
{
    const struct {
        bool is_offered;
        const char *word, *icon;
        enum msg label;
    } tools[] = {{table->has_care, "files", "heart", MSG_REGISTER_FILES},
                 {table->has_classes, "classes", nullptr, MSG_REGISTER_CLASSES},
                 {true, "merge", nullptr, MSG_REGISTER_MERGE_TICKED},
                 {may_export(table->call), "export", "doc", MSG_TABLE_EXPORT}};
    struct ledger_call *call = table->call;
    for (size_t i = 0; i < sizeof tools / sizeof tools[0]; i++) {
        if (tools[i].is_offered) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                                   .id = LP(call, "ticked.%s", tools[i].word),
                                                   .icon = tools[i].icon,
                                                   .label = say(call, tools[i].label),
                                                   .go = LP(call, "people/%s", tools[i].word),
                                                   .takes_ticks = true});
        }
    }
}

/* ---- the table ---- */

static void add_sorting_column(const struct table *table, enum msg label, bool is_age)
{
    struct ledger_call *call = table->call;
    if (table->is_of_ticks) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_COLUMN,
                                               .label = say(call, label),
                                               .is_number = is_age});
        return;
    }
    ledger_add(
        call,
        (struct outline_part){
            .kind = OUTLINE_COLUMN,
            .id = is_age ? "order.age" : "order.address",
            .label = say(call, label),
            .state = is_age == table->selection.is_by_age ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
            .is_number = is_age,
            .go = LP(call, REGISTER_LIST "/%s%s", table->selection.tab, is_age ? "/age" : "")});
}

static void add_columns(const struct table *table)
{
    static const enum msg exported[] = {MSG_RESIDENT_NUMBER, MSG_PEOPLE_BORN, MSG_PEOPLE_CONTACT,
                                        MSG_PEOPLE_CONTACT_PHONE, MSG_TABLE_STATE};
    struct ledger_call *call = table->call;
    ledger_column(call, say(call, MSG_PEOPLE_NAME));
    ledger_column(call, say(call, MSG_PEOPLE_SEX));
    add_sorting_column(table, MSG_FILES_AGE, true);
    add_sorting_column(table, MSG_PEOPLE_ADDRESS, false);
    ledger_column(call, say(call, MSG_PEOPLE_PHONE));
    if (table->has_classes) {
        ledger_column(call, say(call, MSG_PEOPLE_CLASSES));
    }
    if (table->has_care) {
        ledger_column(call, say(call, MSG_CARE_STEWARD));
        ledger_column(call, say(call, MSG_RESIDENT_LAST_VISIT));
    }
    for (size_t i = 0; call->is_export && i < sizeof exported / sizeof exported[0]; i++) {
        ledger_column(call, say(call, exported[i]));
    }
}

static const char *mask_phone(struct ledger_call *call, const char *phone)
{
    size_t len = strlen(phone);
    if (len <= PHONE_TAIL || phone[ascii_count_digits(phone)] != '\0') {
        return len > 0 ? "****" : nullptr;
    }
    return LP(call, "%.*s%s**** %s", len == MOBILE_DIGITS ? MOBILE_HEAD : 0, phone,
              len == MOBILE_DIGITS ? " " : "", phone + len - PHONE_TAIL);
}

static void add_care(struct ledger_call *call, const struct listing_row *row, const char *person)
{
    struct care_file file;
    if ((row->flags & LISTING_HAS_FILE) == 0 || !care_file_find(call->store, person, &file)) {
        ledger_value(call, nullptr);
        ledger_value(call, nullptr);
        return;
    }
    instant at = register_find_last_visit(call, person);
    bool is_this_year =
        date_of_day(day_of_instant(at)).year == date_of_day(day_of_instant(call->now)).year;
    ledger_value(call, file.steward[0] != '\0' ? ledger_member_name(call, file.steward)
                                               : say(call, MSG_REGISTER_NO_STEWARD));
    const char *day = nullptr;
    if (at != 0) {
        day = is_this_year && !call->is_export ? text_date(call->arena, call->lang, at)
                                               : text_date_year(call->arena, call->lang, at);
    }
    ledger_value(call, day);
}

static void add_values(const struct table *table, const struct listing_row *row,
                       const struct entry *entry)
{
    struct ledger_call *call = table->call;
    const struct person_details *details =
        entry->details != nullptr ? entry->details : &details_none;
    int age = details_find_age(row->born, date_of_day(day_of_instant(call->now)));
    ledger_value(call, detail_words(details, DETAIL_SEX, call->catalogue, call->lang, call->arena));
    ledger_value(call, age >= 0 ? LN(call, age) : nullptr);
    ledger_value(call, pick_address(call, entry));
    ledger_value(call, call->is_export ? details->phone : mask_phone(call, details->phone));
    if (table->has_classes) {
        ledger_value(
            call, detail_words(details, DETAIL_CLASSES, call->catalogue, call->lang, call->arena));
    }
    if (table->has_care) {
        add_care(call, row, entry->person->id);
    }
    if (call->is_export) {
        ledger_value(call, LN(call, row->number));
        ledger_value(call, details->born);
        ledger_value(call, details->contact);
        ledger_value(call, details->contact_phone);
        ledger_value(call, people_say_state(call->store, entry->person, call->lang));
    }
}

static void add_likeness(struct ledger_call *call, const struct entry *entry,
                         const struct listing_row *row, const struct listing_row *like)
{
    struct entry older;
    if (!pick_by_number(call, like->number, &older) || older.details == nullptr) {
        return;
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_REMARK,
                                           .tone = OUTLINE_CAUTION,
                                           .label = say(call, MSG_REGISTER_MAY_BE, like->name,
                                                        pick_address(call, &older)),
                                           .line = alike_say(alike_compare(row, like), call->lang),
                                           .is_personal = true});
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_BUTTON,
                         .id = LP(call, "apart.%d", (int)row->number),
                         .label = say(call, MSG_REGISTER_APART),
                         .deed = register_tell_apart(call, entry, older.person, nullptr)});
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_BUTTON,
                         .id = LP(call, "merge.%d", (int)row->number),
                         .label = say(call, MSG_REGISTER_COMPARE),
                         .go = LP(call, "people/merge/%s/%s", older.person->id, entry->person->id),
                         .is_personal = true});
}

static void add_resident(const struct table *table, uint32_t index)
{
    struct ledger_call *call = table->call;
    const struct listing_row *rows = table->selection.listing.rows, *row = &rows[index];
    struct entry entry;
    if (!pick_by_number(call, row->number, &entry)) {
        return;
    }
    const struct person *person = entry.person;
    bool has_state = person->state != PERSON_HERE && !call->is_export;
    ledger_add(call,
               (struct outline_part){
                   .kind = OUTLINE_ROW,
                   .id = LP(call, "person.%d", (int)row->number),
                   .label = entry.details != nullptr
                                ? entry.details->name
                                : people_number_words(person, call->lang, call->arena),
                   .tag = has_state ? people_say_state(call->store, person, call->lang) : nullptr,
                   .tone = has_state ? OUTLINE_CAUTION : OUTLINE_INFO,
                   .go = LP(call, PEOPLE_TO_RESIDENT "/%s", person->id),
                   .tick = person_has_ended(person) ? nullptr : person->id,
                   .is_personal = true});
    add_values(table, row, &entry);
    if (call->is_export || table->is_of_ticks || entry.details == nullptr) {
        return;
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                           .id = LP(call, "change.%d", (int)row->number),
                                           .label = say(call, MSG_RESIDENT_CHANGE),
                                           .go = LP(call, PEOPLE_PERSON "/%s", person->id),
                                           .is_aside = true});
    if (table->selection.older[index] != 0) {
        add_likeness(call, &entry, row, &rows[table->selection.older[index] - 1]);
    }
}

static struct table make_table(struct ledger_call *call)
{
    size_t classes = 0;
    (void)pick_class_options_with(call, nullptr, &classes);
    return (struct table){.call = call,
                          .has_care =
                              catalogue_find_care(call->catalogue, call->station) != nullptr,
                          .has_classes = classes > 0};
}

static void rehearse_resident(const struct table *table, uint32_t index)
{
    struct ledger_call *call = table->call;
    const struct listing_row *row = &table->selection.listing.rows[index];
    struct entry entry;
    struct care_file file;
    if (pick_by_number(call, row->number, &entry) && table->has_care &&
        (row->flags & LISTING_HAS_FILE) != 0) {
        (void)register_find_last_visit(call, entry.person->id);
        if (care_file_find(call->store, entry.person->id, &file)) {
            (void)ledger_member_name(call, file.steward);
        }
    }
}

static void add_rows(const struct table *table)
{
    add_columns(table);
    struct ledger_window window = ledger_window(table->call, table->selection.n);
    /* An export skips this prefetch, because several copies of all its rows would not fit into
     * memory. */
    size_t shown = table->call->is_export ? 0 : window.until - window.from;
    for (struct rehearsal r = db_rehearse(store_db(table->call->store), shown);
         rehearsal_next(&r);) {
        rehearse_resident(table, table->selection.found[window.from + r.i]);
    }
    for (size_t i = window.from; i < window.until; i++) {
        add_resident(table, table->selection.found[i]);
    }
}

bool register_show_table(struct ledger_call *call)
{
    struct table table = make_table(call);
    if (!register_select(call, &table.selection)) {
        return false;
    }
    add_title(&table);
    add_tools(&table);
    if (table.selection.n == 0) {
        ledger_note(
            call, OUTLINE_INFO,
            say(call, table.selection.listing.n > 0 ? MSG_TABLE_NO_MATCH : MSG_REGISTER_EMPTY),
            nullptr);
        return true;
    }
    if (call->is_export && call->page.export_label == nullptr) {
        return true;
    }
    if (!str_equal(table.selection.tab, "ended")) {
        add_tick_tools(&table);
    }
    add_rows(&table);
    return true;
}

bool register_show_export(struct ledger_call *call)
{
    struct table table = make_table(call);
    if (!may_export(call)) {
        return false;
    }
    table.is_of_ticks = true;
    register_select_ticked(call, &table.selection);
    const char *count = LN(call, (int64_t)table.selection.n);
    ledger_title(call, say(call, MSG_REGISTER_TICKED), say(call, MSG_PEOPLE_COUNT, count));
    call->page.up = "people";
    if (table.selection.n == 0) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_REGISTER_NONE_TICKED), nullptr);
        return true;
    }
    ledger_offer_export(call, say(call, MSG_REGISTER_EXPORT, count));
    add_rows(&table);
    return true;
}
