/* What changes a file. A new one leads through needs and ability to its kinds of care. */
#include "features/care/page.h"

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/tables.h"
#include "core/pages/row.h"
#include "core/pages/table.h"
#include "core/staff/member.h"
#include "features/care/page_day_off.h"
#include "features/care/page_family.h"

static void put_main(struct ledger_call *call, const char *id, enum msg label,
                     const struct ledger_deed *deed)
{
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_MAIN, .id = id, .label = LT(call, label), .deed = deed});
}

bool care_page_new(struct ledger_call *call, const struct care_case *one)
{
    call->page.up = "care/files";
    if (person_has_ended(&one->file.person)) {
        return false;
    }
    if (!one->file.is_over) {
        struct outline_part main = {
            .kind = OUTLINE_MAIN, .id = "care.look", .label = LT(call, MSG_CARE_LOOK)};
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARE_HAS_FILE),
                    care_steward_words(call, &one->file));
        care_lead_to_file(call, one, &main);
        ledger_add(call, main);
        return true;
    }
    ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARE_NEW_ASK), LT(call, MSG_CARE_NEW_HINT));
    enum msg label = one->has_file ? MSG_CARE_REOPEN : MSG_CARE_NEW;
    struct ledger_deed *deed =
        ledger_deed(call, OP_CARE_OPEN, care_body(one), NULL, care_path(call, "assess", one),
                    LT(call, MSG_CARE_EVENT_CARE_OPEN));
    /* A kiosk makes one op for each touch, so it asks on a page of its own. */
    if (call->is_browser && care_family_is_wanted(call, one)) {
        struct ledger_deed *family = care_family_ask(call, one);
        ledger_submit(call, "care.open", LT(call, label),
                      family != NULL ? ledger_deed_join(deed, family) : deed);
    } else {
        care_family_offer(call, one);
        put_main(call, "care.open", label, deed);
    }
    return true;
}

bool care_page_close(struct ledger_call *call, const struct care_case *one)
{
    if (care_is_pressing(&one->standing)) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_REASON_CARE_ALERT_OPEN), NULL);
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "care.alert_first",
                                               .label = LT(call, MSG_CARE_ALERT_FIRST),
                                               .go = care_path(call, "enter", one)});
        return true;
    }
    (void)care_note_follow_up(call, one);
    ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_CARE_CLOSE_ASK),
                LF(call, MSG_CARE_CLOSE_HINT, LN(call, one->plan->erase_days)));
    put_main(call, "care.closed", MSG_CARE_CLOSE,
             ledger_deed(call, OP_CARE_CLOSE, care_body(one), NULL, "care/files",
                         LT(call, MSG_CARE_EVENT_CARE_CLOSE)));
    return true;
}

bool care_page_steward(struct ledger_call *call, const struct care_case *one)
{
    size_t room = member_list(call->store, call->station, NULL, 0) + 1;
    struct member *all = arena_array(call->arena, room, sizeof *all);
    size_t n = member_list(call->store, call->station, all, room);
    ledger_heading(call, LT(call, MSG_CARE_WHO_STEWARD));
    for (size_t i = 0; i < n && i < room; i++) {
        if (!care_may_be_steward(&all[i], call->station)) {
            continue;
        }
        struct outline_part row = {.kind = OUTLINE_ROW,
                                   .id = LP(call, "to.%zu", i + 1),
                                   .icon = "steward",
                                   .label = all[i].name};
        if (str_equal(all[i].id, one->file.steward)) {
            row.tag = LT(call, MSG_CARE_STEWARD);
        } else {
            row.deed =
                ledger_deed(call, OP_CARE_STEWARD,
                            json_pack("{ssss}", "person", one->file.person.id, "to", all[i].id),
                            NULL, "care/files", LF(call, MSG_CARE_STEWARD_IS, all[i].name));
        }
        ledger_add(call, row);
    }
    ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARE_ALL_AT_ONCE), NULL);
    return true;
}

/* ---- needs and ability ---- */

static const struct care_ability *ask_ability(struct ledger_call *call,
                                              const struct care_plan *plan,
                                              const struct care_ability *known)
{
    if (plan->abilities_len == 0) {
        return NULL;
    }
    struct ledger_option *options = arena_array(call->arena, plan->abilities_len, sizeof *options);
    for (size_t i = 0; i < plan->abilities_len; i++) {
        options[i] = (struct ledger_option){.id = plan->abilities[i].id,
                                            .label = text_in(plan->abilities[i].name, call->lang)};
    }
    const char *id = ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                              .name = "ability",
                                                              .label = LT(call, MSG_CARE_ABILITY),
                                                              .stored = known ? known->id : NULL,
                                                              .is_optional = true,
                                                              .refreshes = true,
                                                              .options = options,
                                                              .options_len = plan->abilities_len});
    for (size_t i = 0; i < plan->abilities_len; i++) {
        if (str_equal(id, plan->abilities[i].id)) {
            return &plan->abilities[i];
        }
    }
    return NULL;
}

/* If the ability changes while this field is left alone, it errs towards carrying. */
static bool ask_carried(struct ledger_call *call, bool is_carried)
{
    const struct ledger_option options[] = {{.id = "call", .label = LT(call, MSG_CARE_CALLED)},
                                            {.id = "carry", .label = LT(call, MSG_CARE_CARRIED)}};
    return str_equal(ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                              .name = "escape",
                                                              .label = LT(call, MSG_CARE_ESCAPE),
                                                              .stored = options[is_carried].id,
                                                              .is_default = !is_carried,
                                                              .options = options,
                                                              .options_len = 2}),
                     "carry");
}

static json_t *ask_needs(struct ledger_call *call, const struct care_plan *plan, uint32_t known)
{
    struct ledger_option options[CARE_NEEDS_MAX];
    const char *ids = "";
    json_t *needs = json_array();
    for (size_t i = 0; i < plan->needs_len; i++) {
        options[i] = (struct ledger_option){.id = plan->needs[i].id,
                                            .label = text_in(plan->needs[i].name, call->lang)};
        if ((known >> i & 1U) != 0) {
            ids = LP(call, "%s%s%s", ids, ids[0] != '\0' ? "," : "", options[i].id);
        }
    }
    if (plan->needs_len > 0) {
        ids = ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                                       .name = "needs",
                                                       .label = LT(call, MSG_CARE_NEEDS),
                                                       .stored = ids,
                                                       .is_optional = true,
                                                       .options = options,
                                                       .options_len = plan->needs_len});
    }
    for (size_t i = 0; i < plan->needs_len; i++) {
        if (ledger_value_has(ids, options[i].id)) {
            json_array_append_new(needs, json_string(options[i].id));
        }
    }
    return needs;
}

bool care_page_assess(struct ledger_call *call, const struct care_case *one)
{
    struct care_assessment known = care_assessment_of(call, one);
    ledger_form(call, MSG_CARE_ASSESS, care_path(call, "assess", one));
    const struct care_ability *ability = ask_ability(call, one->plan, known.ability);
    bool is_new = ability != NULL && ability != known.ability;
    bool is_carried = ask_carried(call, is_new ? ability->is_carried : one->file.is_carried);
    json_t *needs = ask_needs(call, one->plan, known.needs);
    struct ledger_deed *deed = ledger_deed(
        call, OP_CARE_ASSESS,
        json_pack("{sssb}", "person", one->file.person.id, "carried", (int)is_carried),
        json_pack("{ssso}", "ability", ability != NULL ? ability->id : "", "needs", needs),
        care_path(call, one->standing.dues_len == 0 ? "kinds" : "file", one),
        LT(call, MSG_CARE_EVENT_CARE_ASSESS));
    deed->erase_days = one->plan->erase_days;
    ledger_submit(call, "care.save", LT(call, MSG_CARE_SAVE), deed);
    return true;
}

/* ---- kinds of care: care/kinds/PERSON, and /KIND for who agrees to it ---- */

static struct ledger_deed *kind_deed(struct ledger_call *call, const struct care_case *one,
                                     enum op_kind op, const struct care_kind *kind,
                                     const char *consent)
{
    return ledger_deed(
        call, op,
        json_pack("{ssssss*}", "person", one->file.person.id, "care", kind->id, "consent", consent),
        NULL, care_path(call, "kinds", one),
        LF(call, op == OP_CARE_BEGIN ? MSG_CARE_BEGUN : MSG_CARE_STOPPED,
           text_in(kind->name, call->lang)));
}

static void put_consent(struct ledger_call *call, const struct care_case *one,
                        const struct care_kind *kind)
{
    call->page.up = care_path(call, "kinds", one);
    ledger_note(call, OUTLINE_INFO, LF(call, MSG_CARE_CONSENT_ASK, text_in(kind->name, call->lang)),
                LT(call, MSG_CARE_CONSENT_HINT));
    for (size_t i = 0; i < CARE_CONSENTS; i++) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_TOOL,
                             .id = LP(call, "consent.%s", care_consents[i]),
                             .label = text_word(call->lang, "care_consent", care_consents[i]),
                             .deed = kind_deed(call, one, OP_CARE_BEGIN, kind, care_consents[i])});
    }
}

static void put_kind(struct ledger_call *call, const struct care_case *one, size_t index)
{
    const struct care_kind *kind = &one->plan->kinds[index];
    bool is_on = false;
    for (size_t i = 0; i < one->standing.dues_len; i++) {
        is_on = is_on || one->standing.dues[i].kind == kind;
    }
    struct outline_part button = {.kind = OUTLINE_BUTTON,
                                  .id = LP(call, "%s.%zu", is_on ? "stop" : "begin", index + 1),
                                  .icon = is_on ? "undo" : NULL,
                                  .undoes = is_on,
                                  .label = LT(call, !is_on                ? MSG_CARE_BEGIN
                                                    : kind->needs_consent ? MSG_CARE_WITHDRAW
                                                                          : MSG_CARE_STOP)};
    if (!is_on && kind->needs_consent) {
        button.go = LP(call, "%s/%s", care_path(call, "kinds", one), kind->id);
        button.opens_here = true;
    } else {
        button.deed = kind_deed(call, one, is_on ? OP_CARE_STOP : OP_CARE_BEGIN, kind, NULL);
    }
    struct outline_part row = {.kind = OUTLINE_ROW,
                               .label = text_in(kind->name, call->lang),
                               .line = care_rhythm_words(call, kind),
                               .tag = is_on ? LT(call, MSG_CARE_IS_ON) : NULL,
                               .tone = OUTLINE_GOOD};
    ROW_ADD(call, row, row.line);
    ledger_add(call, button);
}

static void put_lost(struct ledger_call *call, const struct care_case *one)
{
    const char *id = arena_strdup(call->arena, one->standing.lost);
    const struct care_kind *kind = care_find_kind(one->plan, id),
                           gone = {.id = id,
                                   .name = {text_get(LANG_ZH, MSG_CARE_KIND_GONE),
                                            text_get(LANG_EN, MSG_CARE_KIND_GONE)}};
    kind = kind != NULL ? kind : &gone;
    struct outline_part row = {.kind = OUTLINE_ROW,
                               .label = text_in(kind->name, call->lang),
                               .line = LT(call, MSG_CARE_LOST_LINE),
                               .tag = LT(call, MSG_CARE_FILES_LOST),
                               .tone = OUTLINE_CAUTION};
    ROW_ADD(call, row, row.line);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                           .id = "stop.lost",
                                           .label = LT(call, MSG_CARE_STOP),
                                           .deed = kind_deed(call, one, OP_CARE_STOP, kind, NULL)});
}

bool care_page_kinds(struct ledger_call *call, const struct care_case *one)
{
    const struct care_kind *asked = care_find_kind(one->plan, call->args[2]);
    if (asked != NULL) {
        put_consent(call, one, asked);
        return true;
    }
    if (call->is_browser) { /* On a phone, nobody would see it below the list. */
        care_day_off_ask(call, one);
    }
    ledger_heading(call, LT(call, MSG_CARE_KINDS));
    ROW_HEADS(call, MSG_CARE_HOW, MSG_CARE_HOW_OFTEN, MSG_TABLE_STATE);
    if (one->standing.lost[0] != '\0') {
        put_lost(call, one);
    }
    for (size_t i = 0; i < one->plan->kinds_len; i++) {
        put_kind(call, one, i);
    }
    if (!call->is_browser) {
        care_day_off_ask(call, one);
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "care.done",
                                           .label = LT(call, MSG_CARE_DONE),
                                           .go = call->page.up});
    return true;
}
