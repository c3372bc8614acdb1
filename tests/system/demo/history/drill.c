/* Last week's night drill and test call, which let the page that checks alarms report that the
 * phones work. They go through a provider that exists only for these minutes and sends nothing. */
#include "features/alarm_chain/drill.h"
#include "base/str.h"
#include "core/domain/phone.h"
#include "features/notifications/channel.h"
#include "features/notifications/notification.h"
#include "features/notifications/staff_phone.h"
#include "system/demo/history/history.h"

#define PROVIDER "sample-provider"

constexpr int DAYS_AGO = 6;
constexpr int BEGINS_S = 22 * HOUR_S + 30 * MINUTE_S;
constexpr int DELIVERIES_MAX = 8;

static void check(enum status status, const struct verdict *verdict, const char *what)
{
    if (status != OK || verdict->code != VERDICT_ACCEPTED) {
        history_warn("left out %s for the drill", what);
    }
}

/* Simulates a messaging provider that accepts every pending message, and reports every phone call
 * as answered. */
static void deliver(struct history *history, [[maybe_unused]] struct event *event)
{
    struct store *store = history->data.store;
    struct delivery all[DELIVERIES_MAX];
    history_catch_up(history);
    size_t n = notification_claim(store, &history->data.keys, &history->arena, history->now, all,
                                  DELIVERIES_MAX);
    for (size_t i = 0; i < n; i++) {
        const struct messaging_message *message = &all[i].message;
        struct messaging_result result = {.outcome = MESSAGING_SENT};
        if (message->call_id == nullptr || message->call_id[0] == '\0') {
            str_copy(result.call_id, sizeof result.call_id, "sample");
        } else {
            result.pickup =
                message->way == MESSAGING_CALL ? MESSAGING_ANSWERED : MESSAGING_DELIVERED;
        }
        notification_settle(store, all[i].row, &result, history->now);
    }
}

static void take(struct history *history, [[maybe_unused]] struct event *event)
{
    struct drill drill;
    struct store *store = history->data.store;
    if (!drill_find_open(store, HISTORY_STATION, &drill) ||
        drill_take(store, drill.id, history->staff[MEMBER_GREETER].id, history->now) !=
            DRILL_ALLOWED) {
        history_warn("left out the drill, which could not be taken");
    }
    ACT_STAFF(history, MEMBER_HEAD, OP_CHANNEL_TEST, "'channel':'" PROVIDER "','way':'call'");
}

static void remove_provider(struct history *history, [[maybe_unused]] struct event *event)
{
    struct verdict verdict;
    check(channel_remove(history->data.store, PROVIDER, &verdict), &verdict, "the provider's end");
}

static void begin(struct history *history, struct event *event)
{
    static const struct channel_template templates[] = {
        {MESSAGING_CALL, "staff_alarm_short_call", "call"},
        {MESSAGING_TEXT, "staff_alarm", "text"}};
    static const struct channel_setup provider = {.id = PROVIDER,
                                                  .station = HISTORY_STATION,
                                                  .account = {.kind = MESSAGING_ALIYUN,
                                                              .url = "http://127.0.0.1:9/",
                                                              .key_id = "sample",
                                                              .secret = "sample",
                                                              .sign_name = "sample"},
                                                  .templates = templates,
                                                  .templates_len = LENGTH(templates)};
    struct store *store = history->data.store;
    const char *manager = history->staff[MEMBER_HEAD].id;
    struct verdict verdict;
    check(channel_add(store, &provider, &verdict), &verdict, "the provider");
    check(staff_phone_set(store, manager, history->station->night_phone, &verdict), &verdict,
          "the manager's number");
    (void)drill_plan(store, &(struct drill_plan){HISTORY_STATION, manager, "5a3b1e", 0},
                     history->now);
    for (int second = 0; second < 5 * MINUTE_S; second += 30) {
        history_schedule(history, event, deliver, history->now + second);
    }
    history_schedule(history, event, take, history->now + 48);
    history_schedule(history, event, remove_provider, history->now + 5 * (instant)MINUTE_S);
}

void drill_plan_day(struct history *history)
{
    if (history_today(history) + DAYS_AGO == day_of_instant(history->end) &&
        phone_is_national(history->station->night_phone)) {
        history_schedule(history, nullptr, begin, instant_of_day(history_today(history), BEGINS_S));
    }
}
