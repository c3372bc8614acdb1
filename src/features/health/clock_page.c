/* Warns staff when the hub's clock has leapt by more than 30 days, and lets a manager confirm the
 * new date. Until it is confirmed, the hub postpones erasures (core/store/ops/clock_doubt.h).
 *
 *   clock_confirm   {"at": the time that the page showed, "by": ID} */
#include <jansson.h>

#include "core/domain/calendar.h"
#include "core/i18n/msg/backups.h"
#include "core/i18n/say.h"
#include "core/pages/ledger.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "core/store/ops/clock_doubt.h"

static const char *say_date(struct ledger_call *call, instant at)
{
    struct date date = date_of_day(day_of_instant(at));
    return say(call, MSG_CLOCK_DOUBT_DATE, LP(call, "%d", date.year), date.month, date.day);
}

static void remind(struct ledger_call *call)
{
    if (clock_doubt_find(call->store, call->now) != 0) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = "clock.doubt",
                             .tone = OUTLINE_WRONG,
                             .icon = "clock",
                             .label = say(call, MSG_CLOCK_DOUBT_ASK, say_date(call, call->now)),
                             .line = say(call, MSG_CLOCK_DOUBT_LINE),
                             .go = "clock"});
    }
}

static bool show(struct ledger_call *call)
{
    instant believed = clock_doubt_find(call->store, call->now);
    if (believed == 0) {
        return false;
    }
    ledger_title(call, say(call, MSG_CLOCK_DOUBT_ASK, say_date(call, call->now)), nullptr);
    call->page.up = LEDGER_TO_DESK;
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_CLOCK_DOUBT_WHY, say_date(call, believed)),
                say(call, MSG_CLOCK_DOUBT_WAITS));
    ledger_note(call, OUTLINE_INFO, say(call, MSG_CLOCK_DOUBT_IF_WRONG), nullptr);
    if (ledger_may(call, RIGHT_ADMINISTER, "")) {
        json_t *body = json_pack("{sI}", "at", (json_int_t)call->now);
        ledger_add(call,
                   (struct outline_part){
                       .kind = OUTLINE_MAIN,
                       .id = "clock.confirm",
                       .label = say(call, MSG_CLOCK_DOUBT_CONFIRM),
                       .deed = ledger_deed(call, OP_CLOCK_CONFIRM, body, nullptr, LEDGER_TO_DESK,
                                           say(call, MSG_CLOCK_DOUBT_CONFIRMED))});
    } else {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_CLOCK_DOUBT_ASK_MANAGER), nullptr);
    }
    return true;
}

static void judge(struct application *a)
{
    struct member by;
    bool may = a->context->member == nullptr ||
               (right_signer(a, &by) && member_may(by.role, RIGHT_ADMINISTER,
                                                   &(struct right_matter){.is_of_station = true}));
    verdict_set_by_hub(a, may ? REASON_NONE : REASON_NO_RIGHT);
}

/* Deliberately does nothing when a manager's confirmation of the clock is applied. This function
 * also runs when the log is replayed, and an old confirmation must not clear a later warning about
 * the clock. after_live_apply acts on a new confirmation. */
static void derive_nothing([[maybe_unused]] struct application *a)
{
}

static void after_live_apply(struct application *a)
{
    if (a->kind == OP_CLOCK_CONFIRM && a->verdict.code == VERDICT_ACCEPTED && is_hub(a->store)) {
        const struct env *env = a->store->env;
        clock_doubt_hear(a->store, row_int(a->body.json, "at"), env->wall(env->ctx), "a manager");
    }
}

/* Adds no entry to the staff menu, because the page for confirming the clock is reached only from
 * the warning that the clock may be wrong. */
static void offer_nothing([[maybe_unused]] struct ledger_call *call)
{
}

static const struct ledger ledger = {"clock", offer_nothing, remind, show};
static const struct op_row ops[] = {{OP_CLOCK_CONFIRM, BY_STAFF, "by", judge, derive_nothing}, {0}};
const struct mechanism mechanism_clock_doubt = {
    .ops = ops, .ledger = &ledger, .heard = after_live_apply};
