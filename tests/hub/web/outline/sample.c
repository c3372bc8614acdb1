#include "hub/web/outline/sample.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/tables.h"
#include "core/pages/table.h"
#include "core/store/body.h"
#include "core/store/internal.h"
#include "features/notifications/pages.h"

static const struct ledger_option sides[] = {{.id = "east", .label = "East"},
                                             {.id = "west", .label = "West"}};
static const struct ledger_option needs[] = {
    {.id = "meals", .label = "Meals"},
    {.id = "baths", .label = "Baths"},
    {.id = "rides", .label = "Rides", .is_disabled = true}};

static const char *name_row(struct ledger_call *call, size_t number)
{
    switch (number) {
    case 0:
        return "li";
    case 1:
        return "wang";
    default:
        return LP(call, "n%zu", number);
    }
}

static void add_row(struct ledger_call *call, size_t number)
{
    const char *id = name_row(call, number);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = LP(call, "row.%s", id),
                                           .label = LP(call, "Name %zu.", number),
                                           .tick = id});
    ledger_value(call, sides[number % 2].label);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_VALUE,
                                           .label = LN(call, (int64_t)number),
                                           .amount = (int)number,
                                           .most = SAMPLE_ROWS});
    ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                           .id = LP(call, "edit.%s", id),
                                           .label = "Edit",
                                           .go = LP(call, "sample/edit/%s", id),
                                           .opens_here = true});
    if (number == 0) {
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_BUTTON, .id = "long", .label = "Long", .go = "sample/long"});
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_REMARK, .tone = OUTLINE_CAUTION, .label = "A doubt"});
    }
}

static void show_list(struct ledger_call *call)
{
    size_t found[SAMPLE_ROWS], n = 0;
    ledger_title(call, "Sample", nullptr);
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_TAB, .id = "tab.all", .label = "All", .go = "sample"});
    const char *words = ledger_search(call, "Name");
    const char *side = ledger_filter(call, "side", "Side", "Both sides", sides, 2);
    if (call->member->role == MEMBER_HEAD) {
        ledger_offer_export(call, "Export");
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                           .id = "all",
                                           .label = "Give a number",
                                           .go = "sample/ticked",
                                           .takes_ticks = true});
    for (size_t i = 0; i < SAMPLE_ROWS; i++) {
        if ((side[0] == '\0' || str_equal(side, sides[i % 2].id)) &&
            strstr(LP(call, "Name %zu.", i), words) != nullptr) {
            found[n++] = i;
        }
    }
    ledger_column(call, "Name");
    ledger_column(call, "Side");
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_COLUMN, .label = "Age", .is_number = true});
    struct ledger_window window = ledger_window(call, n);
    for (size_t i = window.from; i < window.until; i++) {
        add_row(call, found[i]);
    }
}

static const char *add_field(struct ledger_call *call, const json_t *before, json_t *after,
                             struct ledger_field field)
{
    field.label = field.name;
    field.stored = row_text(before, field.name);
    const char *value = ledger_field(call, field);
    json_object_set_new(after, field.name, json_string(value));
    return value;
}

static struct ledger_deed *save(struct ledger_call *call, const char *member, json_t *values,
                                const char *said)
{
    return ledger_deed(call, OP_STAFF_PHONE, json_pack("{ss}", "member", member), values, "sample",
                       said);
}

static void show_form(struct ledger_call *call, const char *id)
{
    json_t *before = ledger_open(call, staff_phone_op(call->store, id)), *after = json_object();
    ledger_title(call, "Edit", nullptr);
    ledger_form(call, MSG_FIELDS_SAVE, LP(call, "sample/%s", id));
    ledger_heading(call, "Who");
    const char *phone = add_field(
        call, before, after, (struct ledger_field){.kind = LEDGER_FIELD_PHONE, .name = "phone"});
    if (phone[0] != '\0' && strlen(phone) != 11) {
        ledger_field_error(call, "phone", "Eleven digits");
    }
    const char *born = add_field(
        call, before, after,
        (struct ledger_field){
            .kind = LEDGER_FIELD_DATE, .name = "born", .is_optional = true, .is_prompted = true});
    const char *at = add_field(
        call, before, after,
        (struct ledger_field){.kind = LEDGER_FIELD_TIME, .name = "at", .is_optional = true});
    ledger_heading(call, "Where");
    const char *side = add_field(call, before, after,
                                 (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                       .name = "side",
                                                       .refreshes = true,
                                                       .options = sides,
                                                       .options_len = 2});
    if (str_equal(side, "west")) {
        add_field(call, before, after,
                  (struct ledger_field){.kind = LEDGER_FIELD_CODE, .name = "gate"});
    }
    const char *needed = add_field(call, before, after,
                                   (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                                         .name = "needs",
                                                         .is_optional = true,
                                                         .options = needs,
                                                         .options_len = 3});
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_HEADING, .label = "Beside", .is_aside = true});
    ledger_fact(call, "Member", id);
    const char *said = LP(call, "[%s|%s|%s|%s|%s]", phone, born, at, side, needed);
    ledger_submit(call, "save", "Save", save(call, id, after, said));
    json_decref(before);
}

static void show_long(struct ledger_call *call)
{
    ledger_title(call, "Long", nullptr);
    for (int i = 0; i < 10; i++) {
        const char *name = LP(call, "t%d", i);
        (void)ledger_field(
            call, (struct ledger_field){
                      .name = name, .label = name, .is_optional = true, .is_prompted = true});
    }
}

static void show_ticked(struct ledger_call *call)
{
    struct ledger_ticks ticks = ledger_ticks(call);
    struct ledger_deed *all = nullptr;
    ledger_title(call, LP(call, "%zu ticked", ticks.n), nullptr);
    for (size_t i = 0; i < ticks.n; i++) {
        all = ledger_deed_join(
            all, save(call, ticks.ids[i], json_pack("{ss}", "phone", "13800000009"), "All done"));
    }
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_MAIN, .id = "give", .label = "Give", .deed = all});
}

static bool show(struct ledger_call *call)
{
    const char *page = call->args[0];
    if (page[0] == '\0') {
        show_list(call);
    } else if (str_equal(page, "long")) {
        show_long(call);
    } else if (str_equal(page, "ticked")) {
        show_ticked(call);
    } else if (str_equal(page, "edit") &&
               (str_equal(call->args[1], "li") || str_equal(call->args[1], "wang"))) {
        show_form(call, call->args[1]);
    } else {
        return false;
    }
    return true;
}

static void offer(struct ledger_call *call)
{
    ledger_add(call,
               (struct outline_part){
                   .kind = OUTLINE_ROW, .id = "ledger.sample", .label = "Sample", .go = "sample"});
}

void sample_install(struct store *store, const struct mechanism *room[SAMPLE_MECHANISMS_MAX])
{
    static const struct ledger ledger = {.word = "sample", .offer = offer, .show = show};
    static const struct op_row no_ops[] = {{0}};
    static const struct mechanism mechanism = {.ops = no_ops, .ledger = &ledger};
    size_t n = 0;
    for (; store->mechanisms[n] != nullptr && n + 2 < SAMPLE_MECHANISMS_MAX; n++) {
        room[n] = store->mechanisms[n];
    }
    room[n] = &mechanism;
    room[n + 1] = nullptr;
    store->mechanisms = room;
}
