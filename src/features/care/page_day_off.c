#include "features/care/page_day_off.h"

#include <jansson.h>

#include "base/str.h"
#include "features/care/day_off.h"

enum { REMINDED_DAYS = 3 }; /* today and the next two */

static struct care_days_off read_days(struct ledger_call *call, int days)
{
    return care_days_off_read(call->store, call->station, call->now, call->keys != NULL ? days : 0,
                              call->arena);
}

static const char *say_time(struct ledger_call *call, instant at)
{
    return text_moment(call->arena, call->lang, at, call->now);
}

void care_day_off_ask(struct ledger_call *call, const struct care_case *one)
{
    struct care_days_off off = read_days(call, CARE_OFF_DAYS_AHEAD);
    struct care_off_call next = care_days_off_find_call(&off, &one->file, &one->standing);
    if (next.due_at == 0) {
        return;
    }
    ledger_heading(call, LT(call, MSG_DAY_OFF_TITLE));
    if (!next.is_chosen) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_DAY_OFF_ASK),
                    LF(call, MSG_DAY_OFF_ASK_LINE, say_time(call, next.due_at)));
    }
    for (size_t i = 0; i < off.staff.len; i++) {
        const struct member *member = &off.staff.all[i];
        if (!member->is_active || !care_may(member, &one->file)) {
            continue;
        }
        struct outline_part row = {.kind = OUTLINE_ROW,
                                   .id = LP(call, "caller.%s", member->id),
                                   .icon = "phone",
                                   .label = member->name};
        if (next.is_chosen && str_equal(member->id, next.caller)) {
            row.tag = LT(call, MSG_DAY_OFF_CHOSEN);
        } else {
            json_t *body = json_pack("{ss ss ss}", "person", one->file.person.id, "care", next.kind,
                                     "caller", member->id);
            row.deed = ledger_deed(call, OP_CARE_BEGIN, body, NULL, NULL,
                                   LF(call, MSG_DAY_OFF_CALLER_IS, member->name));
        }
        ledger_add(call, row);
    }
}

static bool is_own(const struct ledger_call *call, struct care_off_call next)
{
    return next.caller[0] == '\0' || str_equal(next.caller, call->member->id);
}

static void put_reminder(struct ledger_call *call, const char *id, const char *label)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = id,
                                           .tone = OUTLINE_CAUTION,
                                           .icon = "phone",
                                           .label = label,
                                           .go = "care/off"});
}

void care_day_off_remind(struct ledger_call *call, struct care_cases cases)
{
    struct care_days_off off = read_days(call, cases.n > 0 ? REMINDED_DAYS : 0);
    int64_t own = 0, open = 0;
    instant first_at = INT64_MAX;
    for (const struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        struct care_off_call next = care_days_off_find_call(&off, &one->file, &one->standing);
        if (next.due_at == 0 || !one->may) {
            continue;
        }
        open += !next.is_chosen && (is_own(call, next) || call->member->role == MEMBER_HEAD);
        if (is_own(call, next) && next.due_at <= first_at) {
            own = next.due_at == first_at ? own + 1 : 1;
            first_at = next.due_at;
        }
    }
    if (own > 0) {
        put_reminder(call, "care.off",
                     LF(call, MSG_DAY_OFF_DUE_N, LN(call, own), say_time(call, first_at)));
    }
    if (open > 0) {
        put_reminder(call, "care.off_open", LF(call, MSG_DAY_OFF_OPEN_N, LN(call, open)));
    }
}

static void put_call(struct ledger_call *call, struct care_case *one, struct care_off_call next)
{
    int number = (int)one->file.person.number;
    care_case_open(call, one);
    const char *who =
        next.is_chosen ? ledger_member_name(call, next.caller) : LT(call, MSG_DAY_OFF_OPEN);
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_ROW,
                                     .id = LP(call, "off.%d", number),
                                     .icon = "phone",
                                     .label = one->label,
                                     .line = care_join(call, say_time(call, next.due_at), who),
                                     .go = LP(call, "%s/call", care_path(call, "enter", one)),
                                     .is_personal = true});
    ledger_add(call, (struct outline_part){.kind = OUTLINE_BUTTON,
                                           .id = LP(call, "choose.%d", number),
                                           .label = LT(call, MSG_DAY_OFF_CHOOSE),
                                           .go = care_path(call, "kinds", one)});
}

bool care_page_day_off(struct ledger_call *call)
{
    if (call->keys == NULL) {
        return false;
    }
    struct care_cases cases = care_cases_of(call, false);
    struct care_days_off off = read_days(call, CARE_OFF_DAYS_AHEAD);
    size_t shown = 0;
    ledger_title(call, LT(call, MSG_DAY_OFF_TITLE), NULL);
    call->page.up = "care";
    for (int own_first = 1; own_first >= 0; own_first--) {
        for (struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
            struct care_off_call next = care_days_off_find_call(&off, &one->file, &one->standing);
            if (next.due_at != 0 && one->may && is_own(call, next) == (own_first != 0)) {
                put_call(call, one, next);
                shown++;
            }
        }
    }
    if (shown == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_DAY_OFF_NONE), NULL);
    }
    return true;
}
