/* One file as it is read: how it stands, what has been, and the agreement on paper. */
#include "features/care/page.h"

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/tables.h"
#include "core/pages/row.h"
#include "core/store/internal.h"
#include "features/care/move_pages.h"
#include "features/care/page_family.h"

enum { ENTRIES_SHOWN = 5 };

static const char *date_of(struct ledger_call *call, instant at)
{
    return text_date_year(call->arena, call->lang, at);
}

static const char *consent_words(struct ledger_call *call, const char *consent)
{
    const char *who = text_word(call->lang, "care_consent", consent);
    return who != NULL ? LF(call, MSG_CARE_AGREED_BY, who) : "";
}

static void put_assessment(struct ledger_call *call, const struct care_case *one)
{
    struct care_assessment known = care_assessment_of(call, one);
    const char *names[CARE_NEEDS_MAX];
    size_t n = 0;
    for (size_t i = 0; i < one->plan->needs_len; i++) {
        if ((known.needs >> i & 1U) != 0) {
            names[n++] = text_in(one->plan->needs[i].name, call->lang);
        }
    }
    ledger_fact(call, LT(call, MSG_CARE_NEEDS), text_join(call->arena, call->lang, names, n));
    if (known.ability == NULL) {
        return;
    }
    n = 0;
    for (size_t i = 0; i < known.ability->services_len && n < CARE_NEEDS_MAX; i++) {
        const struct service *service =
            catalogue_find_service(call->catalogue, known.ability->services[i]);
        if (service != NULL) {
            names[n++] = text_in(service->name, call->lang);
        }
    }
    ledger_fact(call, LT(call, MSG_CARE_ABILITY), text_in(known.ability->name, call->lang));
    ledger_fact(call, LT(call, MSG_CARE_FITS), text_join(call->arena, call->lang, names, n));
}

static void put_tools(struct ledger_call *call, const struct care_case *one)
{
    static const struct {
        const char *page, *icon;
        enum msg label;
    } changes[] = {{"assess", "list", MSG_CARE_ASSESS},
                   {"kinds", "calendar", MSG_CARE_KINDS},
                   {"agreement", "stamp", MSG_CARE_AGREEMENT},
                   {"steward", "swap", MSG_CARE_CHANGE_STEWARD},
                   {"close", "close", MSG_CARE_CLOSE}};
    bool can_change = call->keys != NULL && !one->file.is_over;
    care_tool(call, "care.history", "clock", LT(call, MSG_CARE_HISTORY),
              care_path(call, "history", one));
    for (size_t i = 0; can_change && i < sizeof changes / sizeof changes[0]; i++) {
        care_tool(call, LP(call, "care.%s", changes[i].page), changes[i].icon,
                  LT(call, changes[i].label), care_path(call, changes[i].page, one));
    }
    if (can_change) {
        ledger_tool(call, "care.move", "exit", MSG_MOVE_AWAY,
                    LP(call, "moves/out/%s", one->file.person.id));
    }
    if (can_change && call->is_browser) {
        care_family_offer(call, one);
    }
    if (call->keys != NULL && one->file.is_over && !person_has_ended(&one->file.person)) {
        care_tool(call, "care.reopen", "undo", LT(call, MSG_CARE_REOPEN),
                  care_path(call, "new", one));
    }
}

bool care_page_file(struct ledger_call *call, const struct care_case *one)
{
    const struct care_file *file = &one->file;
    call->page.up = file->is_over ? "care/files/over" : "care/files";
    if (file->is_over) {
        ledger_note(call, OUTLINE_CAUTION,
                    file->closed_at != 0
                        ? LF(call, MSG_CARE_CLOSED_ON, date_of(call, file->closed_at))
                        : people_say_state(call->store, &file->person, call->lang),
                    NULL);
    }
    care_move_put_note(call, one);
    const char *absence = care_say_absence(call, &one->standing);
    if (!care_note_follow_up(call, one) && absence[0] != '\0') {
        ledger_note(call, OUTLINE_CAUTION, absence, NULL);
    }
    ledger_fact(call, LT(call, MSG_CARE_RESULT_PLANNED), care_say_trip(call, &one->standing));
    ledger_fact(call, LT(call, MSG_CARE_LAST_CONTACT), care_say_last_contact(call, one));
    ledger_fact(call, LT(call, MSG_CARE_STEWARD),
                file->steward[0] != '\0' ? ledger_member_name(call, file->steward)
                                         : LT(call, MSG_CARE_NO_STEWARD));
    ledger_fact(call, LT(call, MSG_CARE_PHONE),
                one->details != NULL ? text_phone(call->arena, one->details->phone) : NULL);
    put_assessment(call, one);
    ledger_fact(call, LT(call, MSG_CARE_ESCAPE),
                LT(call, file->is_carried ? MSG_CARE_CARRIED : MSG_CARE_CALLED));
    ledger_fact(call, LT(call, MSG_CARE_AGREEMENT),
                file->signed_at != 0 ? LF(call, MSG_CARE_SIGNED_ON, date_of(call, file->signed_at))
                                     : LT(call, MSG_CARE_UNSIGNED));
    for (size_t i = 0; i < one->standing.dues_len; i++) {
        const struct care_due *due = &one->standing.dues[i];
        ledger_fact(call, text_in(due->kind->name, call->lang),
                    care_join(call,
                              one->standing.place == CARE_IN_HOSPITAL
                                  ? LT(call, MSG_CARE_PAUSED_IN_HOSPITAL)
                                  : LF(call, MSG_CARE_NEXT, care_day_words(call, due->day)),
                              consent_words(call, due->consent)));
    }
    if (!file->is_over && one->standing.dues_len == 0) {
        ledger_fact(call, LT(call, MSG_CARE_KINDS), LT(call, MSG_CARE_NOTHING_AGREED));
    }
    put_tools(call, one);
    care_put_entries(call, one, ENTRIES_SHOWN, true);
    if (!file->is_over) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "care.enter",
                                               .icon = "pen",
                                               .label = LT(call, MSG_CARE_ENTER),
                                               .go = care_path(call, "enter", one)});
    }
    return true;
}

/* ---- what has been ---- */

/* Of a row kind, ref, consent. */
static const char *event_words(struct ledger_call *call, const struct care_case *one,
                               struct query *event)
{
    const char *word = query_text(event, 0), *ref = query_text(event, 1);
    const struct care_kind *kind = care_find_kind(one->plan, ref);
    const char *name =
        kind != NULL ? text_in(kind->name, call->lang) : LT(call, MSG_CARE_KIND_GONE);
    char number[NUMBER_SHOWN_SIZE];
    if (str_equal(word, CARE_EVENT_CALLER)) {
        return LF(call, MSG_DAY_OFF_CALLER_IS, ledger_member_name(call, ref));
    }
    switch (op_kind_parse(word)) {
    case OP_CARE_STEWARD:
        return ref[0] != '\0' ? LF(call, MSG_CARE_STEWARD_IS, ledger_member_name(call, ref))
                              : LT(call, MSG_CARE_NO_STEWARD);
    case OP_CARE_BEGIN:
        return care_join(call, LF(call, MSG_CARE_BEGUN, name),
                         consent_words(call, query_text(event, 2)));
    case OP_CARE_STOP:
        return LF(call, MSG_CARE_STOPPED, name);
    case OP_CARE_WISH:
        number_show(ref, number);
        return care_join(call, LT(call, MSG_CARE_WISH), number);
    case OP_CARE_UNDO:
    case OP_CARE_RESTORE:
        return care_join(call, text_word(call->lang, "care_event", word),
                         care_say_entry(call, one, ref));
    default:
        return text_word(call->lang, "care_event", word);
    }
}

static void put_events(struct ledger_call *call, const struct care_case *one, bool of_looks)
{
    struct query *query =
        db_query(call->store->db,
                 "SELECT kind, ref, consent, at, member FROM care_event WHERE person = ?1"
                 " AND kind <> 'resident_state'"
                 " AND CASE WHEN kind = 'care_look' THEN 1 ELSE 0 END = ?2"
                 " ORDER BY turn DESC, kind DESC",
                 "si", one->file.person.id, (int64_t)of_looks);
    for (int n = 1; query_next(query); n++) {
        bool is_wish = op_kind_parse(query_text(query, 0)) == OP_CARE_WISH;
        instant at = query_int(query, 3);
        const char *when = LP(call, "%s %s", date_of(call, at), text_clock(call->arena, at));
        const char *by = ledger_member_name(call, query_text(query, 4));
        if (n == 1) {
            ROW_HEADS(call, MSG_TABLE_WHAT, MSG_TABLE_WHEN, MSG_TABLE_WHO);
        }
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_ROW,
                       .id = LP(call, "event.%d", n),
                       .label = event_words(call, one, query),
                       .go = is_wish ? LP(call, LEDGER_TO_MATTER "%s", query_text(query, 1)) : NULL,
                       .is_personal = true});
        ledger_value(call, when);
        ledger_value(call, by);
    }
}

/* care/history/PERSON/WHICH */
bool care_page_history(struct ledger_call *call, const struct care_case *one)
{
    static const char *const tabs[] = {"entries", "changes", "readers"};
    const char *which = call->keys != NULL && call->args[2][0] != '\0' ? call->args[2] : tabs[0];
    for (size_t i = 0; call->keys != NULL && i < sizeof tabs / sizeof tabs[0]; i++) {
        care_tab(call, LP(call, "history.%s", tabs[i]),
                 text_word(call->lang, "care_history", tabs[i]), str_equal(which, tabs[i]),
                 LP(call, "%s/%s", care_path(call, "history", one), tabs[i]));
    }
    size_t before = call->page.outline.n;
    if (str_equal(which, tabs[0])) {
        care_put_entries(call, one, INT64_MAX, true);
    } else {
        put_events(call, one, str_equal(which, "readers"));
    }
    if (call->page.outline.n == before) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARE_NOTHING_YET), NULL);
    }
    return true;
}

/* ---- 结对帮扶协议 ---- */

static void put_term(struct ledger_call *call, const char *label, const char *text)
{
    ledger_fact(call, label, text);
    (void)ledger_print(call, label, text);
}

/* Today's terms must not stand under the date on which other ones were signed. Returns whether they
 * have changed since then. */
static bool note_changes(struct ledger_call *call, const struct care_file *file)
{
    const char *steward = "", *signer = "";
    bool has_changed = false;
    struct query *query = db_query(
        call->store->db,
        "SELECT kind, ref FROM care_event WHERE person = ?1"
        " AND kind IN('care_sign', 'care_steward', 'care_begin', 'care_stop') ORDER BY turn",
        "s", file->person.id);
    while (query_next(query)) {
        int kind = op_kind_parse(query_text(query, 0));
        if (kind == OP_CARE_STEWARD) {
            steward = arena_strdup(call->arena, query_text(query, 1));
        } else {
            has_changed = kind != OP_CARE_SIGN;
            signer = kind == OP_CARE_SIGN ? steward : signer;
        }
    }
    if (file->signed_at == 0 || (!has_changed && str_equal(signer, file->steward))) {
        return false;
    }
    ledger_note(
        call, OUTLINE_CAUTION, LT(call, MSG_CARE_CHANGED_SINCE_SIGNING),
        LF(call, MSG_CARE_SIGNED_WITH, date_of(call, file->signed_at),
           signer[0] != '\0' ? ledger_member_name(call, signer) : LT(call, MSG_CARE_NO_STEWARD)));
    return true;
}

bool care_page_agreement(struct ledger_call *call, const struct care_case *one)
{
    const struct care_file *file = &one->file;
    const char *blank = "\n________________";
    bool is_signed = !note_changes(call, file) && file->signed_at != 0;
    ledger_title(call, LT(call, MSG_CARE_AGREEMENT),
                 is_signed ? LF(call, MSG_CARE_SIGNED_ON, date_of(call, file->signed_at))
                           : LT(call, MSG_CARE_AGREEMENT_HINT));
    call->page.paper.title = LT(call, MSG_CARE_AGREEMENT_TITLE);
    call->page.paper.foot = LT(call, MSG_CARE_AGREEMENT_FOOT);
    put_term(call, LT(call, MSG_CARE_RESIDENT), care_join(call, one->label, one->address));
    put_term(call, LT(call, MSG_CARE_STEWARD), ledger_member_name(call, file->steward));
    put_term(call, LT(call, MSG_CARE_TERMS), text_in(one->plan->agreement, call->lang));
    for (size_t i = 0; i < one->standing.dues_len; i++) {
        const struct care_kind *kind = one->standing.dues[i].kind;
        put_term(call, text_in(kind->name, call->lang), care_rhythm_words(call, kind));
    }
    (void)ledger_print(call, LT(call, MSG_CARE_RESIDENT_SIGNS), blank);
    (void)ledger_print(call, LT(call, MSG_CARE_STEWARD_SIGNS), blank);
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_MAIN,
                         .id = "care.sign",
                         .label = LT(call, MSG_CARE_SIGN),
                         .is_aside = is_signed,
                         .deed = ledger_deed(call, OP_CARE_SIGN, care_body(one), NULL,
                                             call->page.up, LT(call, MSG_CARE_EVENT_CARE_SIGN))});
    return true;
}
