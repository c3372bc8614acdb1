#include "features/escalation/pages.h"

#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"
#include "features/escalation/reach.h"
#include "features/escalation/reach_update.h"
#include "features/notifications/notification.h"

static bool is_same_route(const struct notification_entry *a, const struct notification_entry *b)
{
    return a->way == b->way && str_equal(a->recipient, b->recipient) &&
           str_equal(a->member, b->member) &&
           (a->way != MESSAGING_POST || str_equal(a->channel, b->channel));
}

/* One line for all rounds: the first message that was accepted, or else the latest attempt. */
static void put_route(struct ledger_call *call, const struct notification_entry *entries, size_t n)
{
    const struct notification_entry *shown = &entries[0];
    int64_t sent = 0;
    for (size_t i = 0; i < n; i++) {
        if (is_same_route(&entries[0], &entries[i])) {
            shown = sent == 0 ? &entries[i] : shown;
            sent += entries[i].state == NOTIFICATION_SENT;
        }
    }
    const char *way = shown->way == MESSAGING_POST
                          ? shown->channel
                          : LT(call, shown->way == MESSAGING_CALL ? MSG_ESCALATION_BY_CALL
                                                                  : MSG_ESCALATION_BY_TEXT);
    const char *outcome = LP(
        call, "%s · %s", text_word(call->lang, "alarm_told", notification_state_name(shown->state)),
        text_moment(call->arena, call->lang, shown->state_at, call->now));
    ledger_fact(
        call,
        LP(call, "%s · %s", reach_name_recipient(call->store, shown, call->lang, call->arena), way),
        sent > 1 ? LF(call, MSG_ESCALATION_TIMES, outcome, LN(call, sent)) : outcome);
}

void escalation_describe_alarm(struct ledger_call *call, const char *alarm)
{
    if (!is_hub(call->store)) {
        struct reach reach; /* A kiosk without a network has only the hub's summary. */
        reach_find(call->store, REACH_ALARM, alarm, &reach);
        ledger_fact(call, LT(call, MSG_ESCALATION_TOLD), reach.names[call->lang]);
        return;
    }
    struct notification_entry *entries = NULL;
    size_t n = notification_list(call->store, REACH_ALARM, alarm, call->arena, &entries);
    if (n > 0) {
        ledger_heading(call, LT(call, MSG_ESCALATION_TOLD));
    }
    for (size_t i = 0; i < n; i++) {
        size_t first = 0;
        while (!is_same_route(&entries[first], &entries[i])) {
            first++;
        }
        if (first == i) {
            put_route(call, &entries[i], n - i);
        }
    }
}
