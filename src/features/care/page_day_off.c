#include "features/care/page_day_off.h"

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/say.h"
#include "core/store/database/colleagues.h"
#include "features/publishing/page_edit.h"
#include "lib/db/rehearsal.h"

/* Care calls on days off are shown in reminders, and listed, for this many days ahead, counting
 * today. */
constexpr int REMINDED_DAYS = 3;
constexpr int LISTED_DAYS = 14;

static bool is_own(const struct ledger_call *call, const struct care_case *one,
                   const struct care_owed *next)
{
    return next->due_at != 0 &&
           (next->member[0] == '\0' ? one->may : str_equal(next->member, call->member->id));
}

/* Returns the resident's next call on a day off within `days` days. Its `due_at` is 0 if there is
 * none. */
static struct care_owed find_next(struct ledger_call *call, const struct care_case *one, int days,
                                  bool only_own)
{
    day_number today = day_of_instant(call->now);
    for (day_number day = today; call->keys != nullptr && day < today + days; day++) {
        const struct care_kind *kind = care_find_call(&one->standing, day, call->now);
        if (kind != nullptr &&
            care_is_day_off(call->catalogue, call->station, instant_of_day(day, kind->until_s))) {
            struct care_owed owed = care_find_owed(call->store, &one->file, kind, day, call->now);
            if (!only_own || is_own(call, one, &owed)) {
                return owed;
            }
        }
    }
    return (struct care_owed){.due_at = 0};
}

static const struct care_owed *list_next(struct ledger_call *call, struct care_cases cases,
                                         int days, bool only_own)
{
    struct care_owed *all = arena_array(call->arena, cases.n + 1, sizeof *all);
    for (struct rehearsal r = db_rehearse(store_db(call->store), cases.n); rehearsal_next(&r);) {
        (void)find_next(call, &cases.all[r.i], days, only_own);
    }
    for (size_t i = 0; i < cases.n; i++) {
        all[i] = find_next(call, &cases.all[i], days, only_own);
    }
    return all;
}

static const char *say_time(struct ledger_call *call, instant at)
{
    return text_moment(call->arena, call->lang, at, call->now);
}

/* ---- choosing who calls ---- */

/* Adds the setting for whether the staff on duty make the calls. The manager chooses it once for
 * the station, and only in a browser, because kiosks cannot edit the care plan. */
static void put_duty_choice(struct ledger_call *call)
{
    const struct care_plan *plan = catalogue_find_care(call->catalogue, call->station);
    bool is_on = plan->has_duty_calls, may = call->is_browser && call->member->role == MEMBER_HEAD;
    if (is_on || may) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .icon = "users",
                             .label = say(call, is_on ? MSG_CARE_DUTY_ON : MSG_CARE_DUTY_ASK),
                             .line = say(call, MSG_CARE_DUTY_HINT)});
    }
    if (may) {
        struct page_edit edit = page_edit_begin(call);
        json_auto_t *changed = json_deep_copy(copy_object(edit.before, "care", plan->id));
        json_object_set_new(changed, "duty_calls", json_boolean(!is_on));
        copy_set(edit.after, &(struct thing){"care", plan->id, "", ""}, changed);
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_BUTTON,
                             .id = "care.duty_calls",
                             .label = say(call, is_on ? MSG_CARE_DUTY_STOP : MSG_CARE_DUTY_BEGIN),
                             .deed = page_edit_publish(call, page_edit_end(&edit), nullptr,
                                                       say(call, MSG_ALARM_NOTED))});
    }
}

void care_day_off_ask(struct ledger_call *call, const struct care_case *one)
{
    struct care_owed next = find_next(call, one, LISTED_DAYS, false);
    if (next.due_at == 0) {
        return;
    }
    ledger_heading(call, say(call, MSG_DAY_OFF_TITLE));
    if (next.as == CARE_AS_STEWARD && !one->plan->has_duty_calls) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_DAY_OFF_ASK),
                    say(call, MSG_DAY_OFF_ASK_LINE, say_time(call, next.due_at)));
    }
    put_duty_choice(call);
    struct colleagues staff = colleagues_read(call->store, call->arena);
    for (size_t i = 0; next.as != CARE_AS_ON_DUTY && i < staff.len; i++) {
        const struct member *member = &staff.all[i];
        if (!member->is_active || !care_may(member, &one->file)) {
            continue;
        }
        struct outline_part row = {.kind = OUTLINE_ROW,
                                   .id = LP(call, "caller.%s", member->id),
                                   .icon = "phone",
                                   .label = member->name};
        if (next.as == CARE_AS_CHOSEN && str_equal(member->id, next.member)) {
            row.tag = say(call, MSG_DAY_OFF_CHOSEN);
        } else {
            json_t *body = json_pack("{ss ss ss}", "person", one->file.person.id, "care",
                                     care_due_by(&one->standing, CARE_BY_CALL)->kind->id, "caller",
                                     member->id);
            row.deed = ledger_deed(call, OP_CARE_BEGIN, body, nullptr, nullptr,
                                   say(call, MSG_DAY_OFF_CALLER_IS, member->name));
        }
        ledger_add(call, row);
    }
}

/* ---- reminders ---- */

static void put_reminder(struct ledger_call *call, const char *id, const char *label)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = id,
                                           .tone = OUTLINE_CAUTION,
                                           .icon = "phone",
                                           .label = label,
                                           .go = "care/off"});
}

/* Returns the due time of the care call that the signed-in staff member must still make to this
 * resident today, or 0. It is 0 for a resident with an alert, who has a separate reminder. */
static instant find_own_today(const struct ledger_call *call, const struct care_case *one)
{
    day_number today = day_of_instant(call->now);
    const struct care_kind *kind = care_find_call(&one->standing, today, call->now);
    const struct care_owed *owed = &one->owed[CARE_BY_CALL];
    return kind != nullptr && is_own(call, one, owed) && one->standing.alert == CARE_CALM
               ? owed->due_at
               : 0;
}

/* Returns whether the staff member's shift is over, and a care call that the member had to make has
 * passed to a colleague. */
static bool has_passed_on(const struct ledger_call *call, const struct care_case *one)
{
    return one->task == CARE_TASK_CALL && !is_own(call, one, &one->owed[CARE_BY_CALL]);
}

/* Returns the reminder text for the earliest care calls that the staff member must make on a day
 * off, or NULL if there are none. Tomorrow's deadline is never shown while a call of today is still
 * to be made. */
static const char *say_own(struct ledger_call *call, struct care_cases cases)
{
    const struct care_owed *next = list_next(call, cases, REMINDED_DAYS, true);
    int64_t n = 0;
    instant first_at = INT64_MAX;
    bool has_any = false;
    for (size_t i = 0; i < cases.n; i++) {
        bool owes = next[i].due_at != 0 && cases.all[i].standing.alert == CARE_CALM;
        instant at = find_own_today(call, &cases.all[i]);
        at = at == 0 && owes ? next[i].due_at : at;
        has_any = has_any || owes;
        if (at != 0 && at <= first_at) {
            n = at == first_at ? n + 1 : 1;
            first_at = at;
        }
    }
    if (!has_any) {
        return nullptr;
    }
    if (day_of_instant(first_at - 1) == day_of_instant(call->now)) {
        return say(call, MSG_CARE_CALLS_TODAY, n, text_clock(call->arena, first_at));
    }
    return say(call, MSG_DAY_OFF_DUE_N, n, say_time(call, first_at));
}

void care_day_off_remind(struct ledger_call *call, struct care_cases cases)
{
    const struct care_owed *next = list_next(call, cases, REMINDED_DAYS, false);
    const char *own = say_own(call, cases);
    int64_t open = 0, passed = 0;
    for (size_t i = 0; i < cases.n; i++) {
        passed +=
            has_passed_on(call, &cases.all[i]) && cases.all[i].standing.alert == CARE_CALM &&
            care_find_call(&cases.all[i].standing, day_of_instant(call->now), call->now) != nullptr;
        open += next[i].due_at > call->now && next[i].as == CARE_AS_STEWARD &&
                !cases.all[i].plan->has_duty_calls &&
                (is_own(call, &cases.all[i], &next[i]) || call->member->role == MEMBER_HEAD);
    }
    if (own != nullptr) {
        put_reminder(call, "care.off", own);
    }
    if (passed > 0) {
        put_reminder(call, "care.passed", say(call, MSG_CARE_PASSED_N, passed));
    }
    if (open > 0) {
        put_reminder(call, "care.off_open", say(call, MSG_DAY_OFF_OPEN_N, open));
    }
}

/* ---- the page ---- */

static bool is_of_today(const struct ledger_call *call, const struct care_case *one)
{
    return one->task != CARE_TASK_NONE &&
           (care_owes(call, one, CARE_BY_CALL) || (one->is_called && has_passed_on(call, one))) &&
           care_due_by(&one->standing, CARE_BY_CALL) != nullptr;
}

/* Adds the row for a resident's call of today. The row stays in its place after the call is made,
 * so that a second tap does not hit another resident. */
static void put_today(struct ledger_call *call, struct care_case *one)
{
    const struct care_latest *latest = &one->standing.latest;
    bool is_alert = one->standing.alert != CARE_CALM;
    bool is_due = care_due_by(&one->standing, CARE_BY_CALL)->day <= day_of_instant(call->now);
    const char *heir = one->owed[CARE_BY_CALL].member;
    const char *passed = "";
    if (is_due && has_passed_on(call, one)) {
        passed = heir[0] != '\0' ? say(call, MSG_CARE_PASSED_TO, ledger_member_name(call, heir))
                                 : say(call, MSG_CARE_NO_STEWARD);
    }
    care_case_open(call, one);
    const char *tag;
    enum outline_tone tone;
    if (is_alert) {
        tag = care_alert_words(call, &one->standing);
        tone = OUTLINE_WRONG;
    } else if (is_due) {
        tag = say(call, MSG_CARE_TO_CALL);
        tone = OUTLINE_CAUTION;
    } else {
        tag = care_result_words(call, latest->way, latest->result);
        tone = OUTLINE_GOOD;
    }
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_ROW,
                         .id = LP(call, "call.%d", (int)one->file.person.number),
                         .icon = "phone",
                         .label = one->label,
                         .line = care_join(call,
                                           care_join(call, one->address,
                                                     care_say_whereabouts(call, &one->standing)),
                                           passed),
                         .tag = tag,
                         .tone = tone,
                         .go = LP(call, "%s/%s", care_path(call, "enter", one),
                                  one->standing.failed_on != 0 ? "visit" : "call"),
                         .is_personal = true});
}

static void put_next(struct ledger_call *call, struct care_case *one, const struct care_owed *next)
{
    int number = (int)one->file.person.number;
    care_case_open(call, one);
    const char *who = next->as != CARE_AS_STEWARD ? ledger_member_name(call, next->member)
                                                  : care_steward_words(call, &one->file);
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_ROW,
                                     .id = LP(call, "off.%d", number),
                                     .icon = "phone",
                                     .label = one->label,
                                     .line = care_join(call, say_time(call, next->due_at), who),
                                     .go = LP(call, "%s/call", care_path(call, "enter", one)),
                                     .is_personal = true});
    if (next->as != CARE_AS_ON_DUTY) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                               .id = LP(call, "choose.%d", number),
                                               .label = say(call, MSG_DAY_OFF_CHOOSE),
                                               .go = care_path(call, "kinds", one)});
    }
}

static void put_callers(struct ledger_call *call, struct care_cases cases, bool has_own)
{
    const struct care_owed *next = list_next(call, cases, LISTED_DAYS, false);
    size_t shown = 0;
    ledger_heading(call, say(call, MSG_DAY_OFF_ASK));
    put_duty_choice(call);
    for (size_t i = 0; i < cases.n; i++) {
        if (next[i].due_at != 0 && cases.all[i].may) {
            put_next(call, &cases.all[i], &next[i]);
            shown++;
        }
    }
    if (shown == 0 && !has_own) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_DAY_OFF_NONE), nullptr);
    }
}

enum { TODAY, OWN, OTHER, UNLISTED };

static int rank_case(const struct ledger_call *call, const struct care_case *one,
                     const struct care_owed *next)
{
    if (is_of_today(call, one)) {
        return TODAY;
    }
    if (next->due_at == 0 || !one->may) {
        return UNLISTED;
    }
    return is_own(call, one, next) ? OWN : OTHER;
}

/* Returns one page of the listed residents, the member's own first. The list is paged because an
 * entry of the access log has no room for more names. */
static struct care_cases cut_page(struct ledger_call *call, struct care_cases cases)
{
    const struct care_owed *next = list_next(call, cases, LISTED_DAYS, false);
    struct care_case *listed = arena_array(call->arena, cases.n + 1, sizeof *listed);
    const struct person **people = (const struct person **)arena_array(
        call->arena, cases.n + 1, sizeof(const struct person *));
    size_t n = 0;
    for (int wanted = TODAY; wanted < UNLISTED; wanted++) {
        for (size_t i = 0; i < cases.n; i++) {
            const struct care_case *one = &cases.all[i];
            if (rank_case(call, one, &next[i]) == wanted) {
                people[n] = &one->file.person;
                listed[n++] = *one;
            }
        }
    }
    struct slice slice = people_slice(call, people, n, "care/off", call->args[1]);
    return (struct care_cases){.all = listed + slice.from, .n = slice.to - slice.from};
}

bool care_page_day_off(struct ledger_call *call)
{
    if (call->keys == nullptr) {
        return false;
    }
    struct care_cases cases = care_cases_of(call, false);
    const char *own = say_own(call, cases);
    bool has_files = care_may_be_steward(call->member, call->station), has_today = false,
         has_open = false, has_passed = false;
    for (const struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        has_today = has_today || is_of_today(call, one);
        has_passed = has_passed || has_passed_on(call, one);
        has_open = has_open ||
                   (is_of_today(call, one) &&
                    (one->standing.alert != CARE_CALM ||
                     care_due_by(&one->standing, CARE_BY_CALL)->day <= day_of_instant(call->now)));
    }
    ledger_title(call, say(call, MSG_DAY_OFF_TITLE), nullptr);
    call->page.up = has_files ? "care" : LEDGER_TO_DESK;
    if (has_today && !has_open) {
        ledger_note(call, OUTLINE_GOOD, say(call, MSG_CARE_CALLS_DONE), nullptr);
    } else if (own != nullptr && !has_passed) {
        ledger_note(call, OUTLINE_INFO, own,
                    has_today || has_files ? nullptr : say(call, MSG_CARE_CALLS_ON_WEB));
    } else if (!has_today && !has_files) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_CARE_NONE_DUE), nullptr);
    }
    cases = cut_page(call, cases);
    for (struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        if (is_of_today(call, one)) {
            put_today(call, one);
        }
    }
    if (has_files) {
        put_callers(call, cases, has_today || own != nullptr);
    }
    return true;
}
