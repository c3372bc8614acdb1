#include "features/escalation/pages.h"

#include "base/str.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/say.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"
#include "features/escalation/reach.h"
#include "features/escalation/reach_update.h"
#include "features/notifications/advice.h"
#include "features/notifications/notification.h"

static bool is_same_route(const struct notification_entry *a, const struct notification_entry *b)
{
    return a->way == b->way && str_equal(a->recipient, b->recipient) &&
           str_equal(a->member, b->member) &&
           (a->way != MESSAGING_POST || str_equal(a->channel, b->channel));
}

static const char *say_outcome(struct ledger_call *call, const struct notification_entry *entry)
{
    const char *why = advice_for(call->lang, entry->code).problem;
    const char *outcome =
        text_word(call->lang, "alarm_told", notification_state_name(entry->state));
    const char *ending = advice_say_outcome(call->lang, entry);
    if (ending != nullptr) {
        outcome = ending;
    } else if (str_equal(entry->code, NOTIFICATION_SAME_PHONE)) {
        outcome = why;
    } else if (notification_code_is_limit(entry->code)) {
        /* A sending limit stopped this message, so show it as queued or failed, even if it has been
         * withdrawn since. */
        outcome = say(call, MSG_CALL_TOLD_BECAUSE,
                      text_word(call->lang, "alarm_told",
                                entry->state <= NOTIFICATION_SENDING ? "queued" : "failed"),
                      why);
    }
    return LP(call, "%s · %s", outcome,
              text_moment(call->arena, call->lang, entry->state_at, call->now));
}

static const char *name_way(const struct ledger_call *call, const struct notification_entry *entry)
{
    if (entry->way == MESSAGING_POST) {
        return entry->channel;
    }
    return say(call,
               entry->way == MESSAGING_CALL ? MSG_ESCALATION_BY_CALL : MSG_ESCALATION_BY_TEXT);
}

/* Adds one line to the page for all messages to one recipient by one means (post, SMS or call). It
 * shows the first message that was accepted, or else the latest attempt. If a later one hit a
 * sending limit, was missed or was confirmed, the line says that too. */
static void put_route(struct ledger_call *call, const struct notification_entry *entries, size_t n)
{
    const struct notification_entry *shown = &entries[0], *latest = shown;
    int64_t sent = 0;
    for (size_t i = 0; i < n; i++) {
        /* A message that was withdrawn before any attempt is skipped, so that it does not hide the
         * outcome of the previous one. */
        bool is_blank = entries[i].state == NOTIFICATION_WITHDRAWN && entries[i].code[0] == '\0';
        if (is_same_route(&entries[0], &entries[i]) && !is_blank) {
            latest = &entries[i];
            shown = sent == 0 ? latest : shown;
            sent += latest->state == NOTIFICATION_SENT;
        }
    }
    const char *way = name_way(call, shown);
    const char *outcome = say_outcome(call, shown);
    if (sent > 1) {
        outcome = say(call, MSG_ESCALATION_TIMES, outcome, sent);
    }
    if (latest != shown &&
        (notification_code_is_limit(latest->code) || notification_code_is_missed(latest->code) ||
         (advice_is_unconfirmed(shown) && latest->state == NOTIFICATION_SENT &&
          !advice_is_unconfirmed(latest)))) {
        outcome = say(call, MSG_CALL_TOLD_LATEST, outcome, say_outcome(call, latest));
    }
    ledger_fact(
        call,
        LP(call, "%s · %s", reach_name_recipient(call->store, shown, call->lang, call->arena), way),
        outcome);
}

void escalation_describe_alarm(struct ledger_call *call, const char *alarm)
{
    if (!is_hub(call->store)) {
        struct reach reach; /* A kiosk without a network has only the hub's summary. */
        reach_find(call->store, REACH_ALARM, alarm, &reach);
        ledger_fact(call, say(call, MSG_ESCALATION_TOLD), reach.names[call->lang]);
        return;
    }
    struct notification_entry *entries = nullptr;
    size_t n = notification_list(call->store, REACH_ALARM, alarm, call->arena, &entries);
    if (n > 0) {
        ledger_heading(call, say(call, MSG_ESCALATION_TOLD));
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
