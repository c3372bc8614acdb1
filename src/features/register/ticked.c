/* The pages that apply one change to all the residents who were ticked in the register's table. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/staff/member.h"
#include "features/care/page_family.h"
#include "features/register/pages.h"
#include "features/register/parts.h"
#include "features/residents/details.h"
#include "features/residents/pages.h"

struct ticked {
    struct entry *all;
    size_t n, skipped;
};

static bool has_entry(const struct ticked *ticked, const char *id)
{
    for (size_t i = 0; i < ticked->n; i++) {
        if (str_equal(ticked->all[i].person->id, id)) {
            return true;
        }
    }
    return false;
}

/* Begins the page, and returns the ticked residents. With `lacks_file`, it skips those who have an
 * open care file. */
static struct ticked begin(struct ledger_call *call, enum msg title, bool lacks_file)
{
    struct ledger_ticks ticks = ledger_ticks(call);
    struct ticked ticked = {arena_array(call->arena, ticks.n, sizeof *ticked.all), 0, 0};
    for (size_t i = 0; i < ticks.n; i++) {
        struct care_file file;
        bool is_wanted =
            !has_entry(&ticked, ticks.ids[i]) &&
            !(lacks_file && care_file_find(call->store, ticks.ids[i], &file) && !file.is_over) &&
            register_open(call, ticks.ids[i], &ticked.all[ticked.n]);
        ticked.n += is_wanted;
        ticked.skipped += !is_wanted;
    }
    ledger_title(call, say(call, title), say(call, MSG_PEOPLE_COUNT, ticked.n));
    call->page.up = "people";
    if (ticks.n == 0) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_REGISTER_NONE_TICKED), nullptr);
    } else if (ticked.skipped > 0) {
        ledger_note(call, OUTLINE_CAUTION,
                    say(call, lacks_file ? MSG_REGISTER_FILES_SKIPPED : MSG_REGISTER_SKIPPED,
                        ticked.skipped),
                    nullptr);
    }
    return ticked;
}

static void add_names(struct ledger_call *call, const struct ticked *ticked)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_HEADING,
                                           .label = say(call, MSG_REGISTER_TICKED),
                                           .is_aside = true});
    for (size_t i = 0; i < ticked->n; i++) {
        pick_row(call, &ticked->all[i], PEOPLE_PERSON);
    }
}

/* ---- care files ---- */

static const char *ask_steward(struct ledger_call *call)
{
    size_t room = member_list(call->store, call->station, nullptr, 0), n = 0;
    struct member *all = arena_array(call->arena, room + 1, sizeof *all);
    struct ledger_option *options = arena_array(call->arena, room + 1, sizeof *options);
    member_list(call->store, call->station, all, room);
    for (size_t i = 0; i < room; i++) {
        if (care_may_be_steward(&all[i], call->station)) {
            options[n++] = (struct ledger_option){.id = all[i].id, .label = all[i].name};
        }
    }
    return ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                    .name = "to",
                                                    .label = say(call, MSG_CARE_STEWARD),
                                                    .stored = call->member->id,
                                                    .is_default = true,
                                                    .options = options,
                                                    .options_len = n,
                                                    .is_menu = true});
}

static const char *ask_kinds(struct ledger_call *call, const struct care_plan *plan)
{
    struct ledger_option options[CARE_KINDS_MAX];
    size_t n = 0;
    for (size_t i = 0; i < plan->kinds_len; i++) {
        if (!plan->kinds[i].needs_consent) {
            options[n++] = (struct ledger_option){
                .id = plan->kinds[i].id, .label = text_in(plan->kinds[i].name, call->lang)};
        }
    }
    return n == 0 ? ""
                  : ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                                             .name = "kinds",
                                                             .label = say(call, MSG_CARE_KINDS),
                                                             .hint = say(call, MSG_FILES_LATER),
                                                             .is_optional = true,
                                                             .options = options,
                                                             .options_len = n});
}

static void join(struct ledger_call *call, struct ledger_deed *first, enum op_kind kind,
                 json_t *body)
{
    ledger_deed_join(first, ledger_deed(call, kind, body, nullptr, nullptr, ""));
}

static void join_family(struct ledger_call *call, struct ledger_deed *first,
                        const struct care_case *one)
{
    if (care_family_is_wanted(call, one)) {
        struct ledger_field field = {
            .name = LP(call, "family_%d", (int)one->file.person.number),
            .label = care_join(call, one->details->name, say(call, MSG_FAMILY_PHONE_LABEL)),
            .is_optional = true};
        ledger_deed_join(first, care_family_add_field(call, one, field));
    }
}

bool register_show_files(struct ledger_call *call)
{
    const struct care_plan *plan = catalogue_find_care(call->catalogue, call->station);
    struct ledger_deed *all = nullptr;
    if (plan == nullptr) {
        return false;
    }
    struct ticked ticked = begin(call, MSG_REGISTER_FILES, true);
    if (ticked.n == 0) {
        return true;
    }
    ledger_form(call, MSG_REGISTER_FILES, nullptr);
    const char *steward = ask_steward(call), *kinds = ask_kinds(call, plan);
    for (size_t i = 0; i < ticked.n; i++) {
        const char *id = ticked.all[i].person->id;
        struct ledger_deed *deed =
            ledger_deed(call, OP_CARE_OPEN, json_pack("{ss}", "person", id), nullptr,
                        REGISTER_LIST "/filed", say(call, MSG_FILES_OPENED, ticked.n));
        join_family(call, deed,
                    &(struct care_case){.file.person = *ticked.all[i].person,
                                        .details = ticked.all[i].details});
        for (size_t k = 0; k < plan->kinds_len; k++) {
            if (ledger_value_has(kinds, plan->kinds[k].id)) {
                join(call, deed, OP_CARE_BEGIN,
                     json_pack("{ss ss}", "person", id, "care", plan->kinds[k].id));
            }
        }
        if (!str_equal(steward, call->member->id)) {
            join(call, deed, OP_CARE_STEWARD, json_pack("{ss ss}", "person", id, "to", steward));
        }
        all = ledger_deed_join(all, deed);
    }
    add_names(call, &ticked);
    ledger_submit(call, "people.open_files", say(call, MSG_FILES_OPEN), all);
    return true;
}

/* ---- classes of need ---- */

bool register_show_classes(struct ledger_call *call)
{
    const struct ledger_option ways[] = {
        {.id = "add", .label = say(call, MSG_REGISTER_CLASS_ADD)},
        {.id = "drop", .label = say(call, MSG_REGISTER_CLASS_DROP)}};
    struct ledger_field field = {
        .kind = LEDGER_FIELD_ONE, .name = "class", .label = say(call, MSG_PEOPLE_CLASSES)};
    struct ledger_deed *all = nullptr;
    field.options = pick_class_options(call, &field.options_len);
    struct ticked ticked = begin(call, MSG_REGISTER_CLASSES, false);
    if (field.options_len == 0 || ticked.n == 0) {
        return field.options_len > 0;
    }
    ledger_form(call, MSG_REGISTER_CLASSES, nullptr);
    const char *class = ledger_field(call, field);
    const char *way =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                 .name = "way",
                                                 .label = say(call, MSG_REGISTER_CLASS_HOW),
                                                 .options = ways,
                                                 .options_len = sizeof ways / sizeof ways[0]});
    for (size_t i = 0; ledger_form_is_good(call) && i < ticked.n; i++) {
        struct person_details details = *ticked.all[i].details;
        details.classes = classes_with(details.classes, class, str_equal(way, "add"), call->arena);
        if (!str_equal(details.classes, ticked.all[i].details->classes)) {
            all = ledger_deed_join(all, pick_save(call, register_make_body(ticked.all[i].person),
                                                  &details, REGISTER_LIST "/needs",
                                                  say(call, MSG_PEOPLE_SAVED)));
        }
    }
    if (all == nullptr && ledger_form_is_good(call)) {
        ledger_field_error(call, "way", say(call, MSG_REGISTER_CLASS_SAME));
    }
    add_names(call, &ticked);
    ledger_submit(call, "people.save", say(call, MSG_PEOPLE_SAVE), all);
    return true;
}
