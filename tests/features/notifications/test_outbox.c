/* Tests the hub's queue of outgoing notifications, with a virtual clock and invented responses from
 * the messaging services. */
#include <string.h>

#include "base/str.h"
#include "features/notifications/failover.h"
#include "support/check.h"

#include "post_office.h"

#define ALARM(name) ((struct notification){.key = (name)})
#define NEWS(name) ((struct notification){.key = (name), .priority = NOTIFICATION_ROUTINE})
#define TEXT(name, op)                                                                             \
    ((struct notification){.key = (name),                                                          \
                           .priority = NOTIFICATION_RESIDENT,                                      \
                           .way = MESSAGING_TEXT,                                                  \
                           .envelope_op = (op)})
#define TO_LI(name, how) ((struct notification){.key = (name), .way = (how), .member = "li"})

static void test_a_post_goes_to_each_channel_of_its_station(struct office *office)
{
    CHECK_INT(office_add(office, ALARM("a")), 0);
    CHECK_INT(notification_next_due(office->store), 0);
    office_add_channel(office, "all", MESSAGING_WEBHOOK, "", 0);
    office_add_channel(office, "ours", MESSAGING_WECOM, "demo", 0);
    office_add_channel(office, "texts", MESSAGING_ALIYUN, "demo", 0);
    office_add_channel(office, "theirs", MESSAGING_WECOM, "west", 0);
    CHECK_INT(store_begin(office->store), OK);
    CHECK_INT(notification_add(office->store, &(struct notification){.key = "b", .station = "demo"},
                               TEST_NOW),
              2);
    store_rollback(office->store);
    CHECK_INT(notification_next_due(office->store), 0);

    CHECK_INT(office_add(office, ALARM("a")), 2);
    CHECK_INT(office_add(office, ALARM("a")), 0);
    CHECK_INT(office_claim(office), 2);
    CHECK_STR(office->out[1].channel, "ours");
    CHECK_STR(office->out[1].account.url, "http://127.0.0.1/SECRET-URL");
    CHECK_STR(office->out[1].message.text, "a");
    office_settle(office, 0, MESSAGING_SENT, 0);
    office_settle(office, 1, MESSAGING_REJECTED, 0);
    CHECK_STR(office_states(office, "a"), "failed:no sent:");
    CHECK_INT(notification_next_due(office->store), 0);
    CHECK(notification_can_send(office->store, "demo", MESSAGING_POST, nullptr));
}

static void test_a_flood_of_news_leaves_room_for_alarms(struct office *office)
{
    constexpr int NEWS_COUNT = 300;
    constexpr int SECONDS = 180;
    constexpr int SENT_MAX = 100;
    instant sent[SENT_MAX];
    size_t n = 0;
    office_add_channel(office, "robot", MESSAGING_DINGTALK, "", 0);
    for (int second = 0, added = 0; second < SECONDS; second++, office->world.clock.wall++) {
        for (int i = 0; i < NEWS_COUNT / MINUTE_S && added < NEWS_COUNT; i++) {
            office_add(office, NEWS(arena_printf(&office->arena, "n%d", added++)));
        }
        const char *alarm =
            second % 10 == 9 ? arena_printf(&office->arena, "a%d", second) : nullptr;
        if (alarm != nullptr) {
            office_add(office, ALARM(alarm));
        }
        size_t claimed = office_claim(office);
        if (alarm != nullptr) {
            CHECK_STR(claimed > 0 ? office->out[0].message.text : "nothing", alarm);
        }
        for (size_t i = 0; i < claimed && n < SENT_MAX; i++) {
            sent[n++] = office->world.clock.wall;
            office_settle(office, i, MESSAGING_SENT, 0);
        }
    }
    CHECK(n > SECONDS / 10 + 5);
    for (size_t i = 20; i < n; i++) {
        CHECK(sent[i] - sent[i - 20] > MINUTE_S);
    }
}

static void test_alarms_keep_the_rate_limit_too(struct office *office)
{
    size_t sent = 0;
    office_add_channel(office, "robot", MESSAGING_WECOM, "", 0);
    for (int i = 0; i < 21; i++) {
        office_add(office, ALARM(arena_printf(&office->arena, "a%d", i)));
        if (office_claim(office) == 1) {
            office_settle(office, 0, MESSAGING_SENT, 0);
            sent++;
        }
    }
    CHECK_INT(sent, 20);
    CHECK_INT(office_wait(office), 65);
    CHECK_INT(office_claim(office), 1);
}

static void test_what_must_wait_goes_in_one_post(struct office *office)
{
    office_add_channel(office, "robot", MESSAGING_WECOM, "", 0);
    /* Urgent requests use up all the sending rate that they are allowed. */
    for (int i = 0; i < 20; i++) {
        const char *key = arena_printf(&office->arena, "u%d", i);
        office_add(office, (struct notification){.key = key, .priority = NOTIFICATION_URGENT});
        CHECK_INT(office_claim(office), i < 10);
        office_settle(office, 0, MESSAGING_SENT, 0);
    }
    for (int i = 0; i < 30; i++) {
        office_add(office, ALARM(arena_printf(&office->arena, "a%d", i)));
    }
    for (size_t n = office_claim(office); n > 0; n = office_claim(office)) {
        while (n-- > 0) {
            office_settle(office, n, MESSAGING_SENT, 0);
        }
    }
    CHECK_INT(world_int(office->store, "SELECT count(*) FROM channel_try"), 20);
    CHECK_INT(world_int(office->store,
                        "SELECT count(*) FROM notification WHERE state = 'sent' AND priority = 0"),
              30);

    /* Messages that were bundled into one post fail together, and are tried again. */
    office_wait(office);
    office_add(office, (struct notification){.key = "last", .priority = NOTIFICATION_URGENT});
    CHECK(office_claim(office) > 0);
    CHECK_STR(office->out[0].message.text, "u10\n\nu11");
    office_settle(office, 0, MESSAGING_RETRY, 0);
    CHECK_STR(office_states(office, "u11"), "queued:no");
}

static void test_a_clock_that_is_set_back_holds_nothing_up(struct office *office)
{
    office_add_channel(office, "robot", MESSAGING_WECOM, "", 0);
    for (int i = 0; i < 21; i++, office->world.clock.wall += MINUTE_S) {
        office_add(office, ALARM(arena_printf(&office->arena, "a%d", i)));
        CHECK_INT(office_claim(office), 1);
        office_settle(office, 0, i < 20 ? MESSAGING_SENT : MESSAGING_RETRY, 0);
    }
    office->world.clock.wall -= 30 * (instant)MINUTE_S;
    office_add(office, ALARM("new"));
    CHECK_INT(office_wait(office), 0);
    CHECK_INT(office_claim(office), 1);
    CHECK_INT(office_wait(office), 2);
    CHECK_INT(office_claim(office), 1);
}

static void test_a_rejected_link_is_left_out(struct office *office)
{
    struct notification alarm = ALARM("see http://a.example");
    alarm.link_alarm = "000102030405060708090a0b0c0d0e0f";
    office_add_channel(office, "robot", MESSAGING_DINGTALK, "", 0);
    CHECK_INT(store_setting_set(office->store, "public_url", "HTTPS://HUB.EXAMPLE"), OK);
    office_add(office, alarm);
    CHECK_INT(office_claim(office), 1);
    CHECK(str_starts(office->out[0].message.text, "see http：//a．example\n"));
    CHECK(strstr(office->out[0].message.text, "://") != nullptr);
    office_settle(office, 0, MESSAGING_REJECTED, 0);
    CHECK_INT(office_claim(office), 1);
    CHECK_STR(office->out[0].message.text, "see http：//a．example");
    office_settle(office, 0, MESSAGING_REJECTED, 0);
    CHECK_STR(office_states(office, alarm.key), "failed:no");

    /* A group chat bot that rejects every message counts as a failing channel. */
    CHECK(notification_can_send(office->store, "demo", MESSAGING_POST, nullptr));
    office_add(office, NEWS("n"));
    CHECK_INT(office_claim(office), 1);
    office_settle(office, 0, MESSAGING_REJECTED, 0);
    CHECK(!notification_can_send(office->store, "demo", MESSAGING_POST, nullptr));
}

static const char *post_about_request(struct office *office, const char *key)
{
    struct notification message = ALARM(key);
    message.topic = NOTIFICATION_TOPIC_REQUEST;
    message.link_alarm = "001ABCDEFG";
    office_add(office, message);
    CHECK_INT(office_claim(office), 1);
    const char *text = arena_strdup(&office->arena, office->out[0].message.text);
    office_settle(office, 0, MESSAGING_SENT, 0);
    return text;
}

static void test_a_request_is_linked_if_its_page_can_be_reached(struct office *office)
{
    office_add_channel(office, "robot", MESSAGING_DINGTALK, "", 0);
    CHECK_INT(store_setting_set(office->store, "public_url", "HTTPS://HUB.EXAMPLE"), OK);
    CHECK_STR(post_about_request(office, "off"), "off");
    CHECK_INT(store_meta_set(office->store, "counter_url", "https://127.0.0.1:8443"), OK);
    CHECK_STR(post_about_request(office, "local"), "local");
    CHECK_INT(store_meta_set(office->store, "counter_url", "https://pc.example:8443"), OK);
    CHECK_STR(post_about_request(office, "own"),
              "own\nhttps://pc.example:8443/counter/matter/001ABCDEFG");
}

static void test_an_unknown_refusal_of_one_call_breaks_nothing(struct office *office)
{
    static const struct messaging_result sent = {.outcome = MESSAGING_SENT};
    office_add_channel(office, "texts", MESSAGING_ALIYUN, "", 0);
    office_add(office, TO_LI("a", MESSAGING_CALL));
    for (int i = 0; i < 4; i++) {
        office_wait(office);
        CHECK_INT(office_claim(office), 1);
        office_settle(office, 0, MESSAGING_REFUSED, 0);
        if (i == 0) { /* The call to another phone is accepted. */
            channel_note_result(office->store, "texts", MESSAGING_CALL, &sent,
                                office->world.clock.wall);
        }
    }
    CHECK_STR(office_states(office, "a"), "failed:no");
    CHECK(notification_can_send(office->store, "demo", MESSAGING_CALL, "c"));
}

static void send_to_li(struct office *office, const char *key, enum messaging_way way,
                       enum messaging_outcome outcome)
{
    office_add(office, TO_LI(key, way));
    CHECK_INT(office_claim(office), 1);
    office_settle(office, 0, outcome, 0);
}

static void test_a_text_does_not_hide_that_calls_fail(struct office *office)
{
    struct channel channel;
    office_add_channel(office, "texts", MESSAGING_ALIYUN, "", 0);
    send_to_li(office, "a", MESSAGING_CALL, MESSAGING_BROKEN);
    send_to_li(office, "b", MESSAGING_TEXT, MESSAGING_SENT);
    CHECK(channel_find(office->store, "texts", &channel) && channel.failing_since != 0);
    CHECK_STR(channel.last_failure.code, "no");
    CHECK(notification_can_send(office->store, "demo", MESSAGING_TEXT, "t"));
    CHECK(!notification_can_send(office->store, "demo", MESSAGING_CALL, "c"));
    send_to_li(office, "c", MESSAGING_CALL, MESSAGING_SENT);
    CHECK(channel_find(office->store, "texts", &channel) && channel.failing_since == 0);
}

static void test_an_alarm_tries_a_failing_provider_too(struct office *office)
{
    office_add_channel(office, "district", MESSAGING_TENCENT, "", 0);
    send_to_li(office, "old", MESSAGING_TEXT, MESSAGING_BROKEN);
    office_add_channel(office, "ours", MESSAGING_ALIYUN, "demo", 0);
    send_to_li(office, "a", MESSAGING_CALL, MESSAGING_BROKEN);
    CHECK_INT(office_claim(office), 1);
    CHECK_STR(office->out[0].channel, "district");
}

static void test_urgent_texts_leave_room_in_a_phones_day(struct office *office)
{
    office_add_channel(office, "texts", MESSAGING_ALIYUN, "", 0);
    for (int i = 0; i < 36; i++, office->world.clock.wall += MINUTE_S) {
        struct notification text = TO_LI(arena_printf(&office->arena, "u%d", i), MESSAGING_TEXT);
        text.priority = NOTIFICATION_URGENT;
        text.expires_at = office->world.clock.wall + HOUR_S;
        office_add(office, text);
        CHECK_INT(office_claim(office), i < 35);
        office_settle(office, 0, MESSAGING_SENT, 0);
    }
    CHECK_STR(office_states(office, "u35"), "failed:reserved");
    send_to_li(office, "a", MESSAGING_TEXT, MESSAGING_SENT);
}

static void test_a_dead_channel_delays_no_other(struct office *office)
{
    office_add_channel(office, "dead", MESSAGING_WEBHOOK, "", 0);
    office_add_channel(office, "live", MESSAGING_WEBHOOK, "", 0);
    for (int i = 0; i < 30; i++, office->world.clock.wall++) {
        office_add(office, NEWS(arena_printf(&office->arena, "n%d", i)));
        size_t n = office_claim(office);
        CHECK_INT(n, i < 4 ? 2 : 1);
        CHECK_STR(office->out[n - 1].channel, "live");
        office_settle(office, n - 1, MESSAGING_SENT, 0);
    }
    /* The hub has nothing to do until the hanging channel responds, but an alarm is sent without
     * waiting for the deliveries that hang. */
    CHECK(notification_next_due(office->store) > office->world.clock.wall + HOUR_S);
    office_add(office, ALARM("a"));
    CHECK_INT(office_claim(office), 2);
}

static void test_back_off_failing_and_recovery(struct office *office)
{
    static const instant pauses[] = {2, 5, 10, 20, 30, 30};
    office_add_channel(office, "robot", MESSAGING_FEISHU, "", 0);
    office_add(office, ALARM("a"));
    CHECK_INT(office_claim(office), 1);
    const char *id = office->out[0].message.id;
    for (size_t i = 0; i < sizeof pauses / sizeof pauses[0]; i++) {
        office_settle(office, 0, MESSAGING_RETRY, 0);
        CHECK_INT(notification_can_send(office->store, "demo", MESSAGING_POST, nullptr), i < 2);
        CHECK_INT(office_claim(office), 0);
        CHECK_INT(office_wait(office), pauses[i]);
        CHECK_INT(office_claim(office), 1);
        CHECK_STR(office->out[0].message.id, id);
    }
    office_settle(office, 0, MESSAGING_SENT, 0);
    CHECK(notification_can_send(office->store, "demo", MESSAGING_POST, nullptr));
}

static void test_a_block_is_waited_out(struct office *office)
{
    office_add_channel(office, "robot", MESSAGING_DINGTALK, "", 0);
    office_add(office, NEWS("n"));
    office_claim(office);
    office_settle(office, 0, MESSAGING_THROTTLED, 10 * MINUTE_S);
    office_add(office, (struct notification){.key = "brief", .expires_at = TEST_NOW + MINUTE_S});
    office_add(office, ALARM("a"));
    office_wait(office);
    CHECK_INT(office_claim(office), 0);
    CHECK_STR(office_states(office, "brief"), "failed:expired");
    office_wait(office);
    CHECK_INT(office->world.clock.wall, TEST_NOW + 10 * MINUTE_S);
    CHECK(office_claim(office) > 0);
    CHECK_STR(office->out[0].message.text, "a");
}

static void test_unknown_outcomes(struct office *office)
{
    int64_t op = office_file(office);
    office_add_channel(office, "texts", MESSAGING_ALIYUN, "", 0);
    office_add(office, TEXT("slow", op));
    office_claim(office);
    CHECK_STR(office->out[0].message.phone, "13800005678");
    CHECK_INT(world_int(office->store, "SELECT count(*) FROM report_access WHERE staff = 'hub'"
                                       " AND subject = 'messages/about/test/slow'"),
              1);
    office_settle(office, 0, MESSAGING_UNKNOWN, 0);
    CHECK_STR(office_states(office, "slow"), "unknown:no");

    office_add(office, TEXT("cut", op));
    office_wait(office);
    CHECK_INT(office_claim(office), 1);
    office_add(office, TO_LI("a", MESSAGING_TEXT));
    CHECK_INT(office_claim(office), 1);
    world_restart_hub(&office->world);
    office->store = office->world.hub.store;
    notification_recover(office->store, office->world.clock.wall);
    CHECK_STR(office_states(office, "cut"), "unknown:interrupted");
    for (int i = 0; i < 3; i++) {
        office_wait(office);
        CHECK_INT(office_claim(office), 1);
        CHECK_STR(office->out[0].message.phone, "13900000001");
        office_settle(office, 0, MESSAGING_UNKNOWN, 0);
    }
    CHECK_STR(office_states(office, "a"), "unknown:no");
}

static void test_the_daily_cap(struct office *office)
{
    int64_t op = office_file(office);
    office_add_channel(office, "texts", MESSAGING_ALIYUN, "", 2);
    static const enum messaging_outcome answers[] = {MESSAGING_REJECTED, MESSAGING_SENT,
                                                     MESSAGING_SENT};
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        office_add(office, TEXT(arena_printf(&office->arena, "t%zu", i), op));
        CHECK_INT(office_claim(office), 1);
        office_settle(office, 0, answers[i], 0);
    }
    office_add(office, TEXT("over", op));
    office_add(office, TO_LI("a", MESSAGING_TEXT));
    CHECK_INT(office_claim(office), 1);
    CHECK_STR(office_states(office, "a"), "sending:");
    CHECK_STR(office_states(office, "over"), "failed:daily_cap");
    office->world.clock.wall += DAY_S;
    office_add(office, TEXT("tomorrow", op));
    CHECK_INT(office_claim(office), 1);
}

static void test_limits_for_one_phone(struct office *office)
{
    int64_t first = office_file(office), second = office_file(office);
    office_add_channel(office, "texts", MESSAGING_TENCENT, "", 0);
    office_add(office, TEXT("one", first));
    office_add(office, TEXT("two", second));
    office_add(office, TO_LI("ring", MESSAGING_CALL));
    office_add(office, TO_LI("again", MESSAGING_CALL));
    CHECK_INT(office_claim(office), 2);
    office_settle(office, 0, MESSAGING_SENT, 0);
    office_settle(office, 1, MESSAGING_SENT, 0);
    CHECK_INT(office_wait(office), 31);
    CHECK_INT(office_claim(office), 1);
    office_settle(office, 0, MESSAGING_RETRY, HOUR_S); /* the provider's own limit for that phone */
    CHECK_INT(office_wait(office), 34);
    CHECK_INT(office_claim(office), 1);
    CHECK_STR(office->out[0].message.template_id, "TTS_1");
    CHECK_INT(world_int(office->store, "SELECT sum(failures) FROM channel_health"), 0);
}

static void test_another_provider_takes_over(struct office *office)
{
    office_add_channel(office, "ours", MESSAGING_ALIYUN, "demo", 0);
    office_add_channel(office, "district", MESSAGING_TENCENT, "", 0);
    CHECK_INT(office_add(office, TO_LI("a", MESSAGING_CALL)), 1);
    office_claim(office);
    CHECK_STR(office->out[0].channel, "ours");
    office_settle(office, 0, MESSAGING_BROKEN, 0);
    CHECK_INT(office_claim(office), 1);
    CHECK_STR(office->out[0].channel, "district");
    office_settle(office, 0, MESSAGING_BROKEN, 0);
    CHECK_STR(office_states(office, "a"), "failed:no");
    CHECK(!notification_can_send(office->store, "demo", MESSAGING_CALL, "c"));
}

static void test_a_receiver_that_is_gone(struct office *office)
{
    office_add_channel(office, "hook", MESSAGING_WEBHOOK, "", 0);
    office_add(office, ALARM("a"));
    office_add(office, (struct notification){.key = "b", .not_before = TEST_NOW + 1});
    office_claim(office);
    office_settle(office, 0, MESSAGING_GONE, 0);
    CHECK_INT(office_add(office, ALARM("c")), 0);
    office_wait(office);
    CHECK_INT(office_claim(office), 0);
    CHECK_STR(office_states(office, "b"), "failed:no");
    channel_note_result(office->store, "hook", MESSAGING_POST, &(struct messaging_result){},
                        TEST_NOW);
    CHECK_INT(office_add(office, ALARM("c")), 1);
}

static void test_withdrawing(struct office *office)
{
    office_add_channel(office, "one", MESSAGING_WECOM, "", 0);
    office_add_channel(office, "two", MESSAGING_WECOM, "", 0);
    office_add(office, ALARM("a"));
    office_claim(office);
    office_settle(office, 0, MESSAGING_RETRY, 0);
    notification_withdraw(office->store, "test", "a");
    office_settle(office, 1, MESSAGING_RETRY, 0);
    CHECK_STR(office_states(office, "a"), "withdrawn:no withdrawn:no");
    office->world.clock.wall += HOUR_S;
    office_add(office, ALARM("b"));
    CHECK_INT(office_claim(office), 2);
    office_settle(office, 0, MESSAGING_RETRY, 0);
    notification_supersede(office->store, "test", "b", "newer");
    office_settle(office, 1, MESSAGING_RETRY, 0);
    CHECK_STR(office_states(office, "b"), "withdrawn:no withdrawn:no");
    CHECK_INT(notification_next_due(office->store), 0);
}

static void test_old_news_is_not_sent(struct office *office)
{
    office_add_channel(office, "robot", MESSAGING_WECOM, "", 0);
    struct notification late = NEWS("backlog"), held = NEWS("held"), again = NEWS("again");
    late.happened_at = TEST_NOW - 7 * DAY_S;
    held.not_before = TEST_NOW + 2 * HOUR_S;
    again.happened_at = TEST_NOW + MINUTE_S;
    office_add(office, late);
    office_add(office, held);
    office_add(office, NEWS("copied"));
    office_add(office, ALARM("open"));
    office->world.clock.wall += HOUR_S;
    CHECK_INT(notification_note_restore(office->store, office->world.clock.wall++), OK);
    office_add(office, again);
    office_add(office, NEWS("new"));
    CHECK_INT(office_claim(office), 2);
    CHECK_STR(office_states(office, "open"), "sending:");
    CHECK_STR(office_states(office, "new"), "sending:");
    CHECK_STR(office_states(office, "backlog"), "failed:expired");
    CHECK_STR(office_states(office, "copied"), "unknown:restored");
    CHECK_STR(office_states(office, "again"), "unknown:restored");
    office_wait(office);
    CHECK_INT(office_claim(office), 1);
    /* world_holds rebuilds the tables from the op log and checks that they are unchanged. */
    CHECK(world_holds(&office->world));
    CHECK_STR(office_states(office, "held"), "sending:");
    CHECK_INT(notification_next_due(office->store), 0);
}

static void test_a_failover_holds_back_only_due_routine_texts(struct office *office)
{
    office_add_channel(office, "hook", MESSAGING_WEBHOOK, "", 0);
    office_add_channel(office, "texts", MESSAGING_ALIYUN, "", 0);
    struct notification due = TO_LI("due", MESSAGING_TEXT), held = TO_LI("held", MESSAGING_TEXT);
    struct notification urgent = TO_LI("urgent", MESSAGING_TEXT);
    due.priority = held.priority = NOTIFICATION_ROUTINE;
    urgent.priority = NOTIFICATION_URGENT;
    held.not_before = TEST_NOW + HOUR_S;
    office_add(office, due);
    office_add(office, held);
    office_add(office, urgent);
    office_add(office, NEWS("event"));
    CHECK_INT(store_begin(office->store), OK);
    notification_note_failover(office->store, ++office->world.clock.wall);
    CHECK_INT(store_commit(office->store), OK);
    CHECK_INT(office_claim(office), 2);
    CHECK_STR(office_states(office, "event"), "sending:");
    CHECK_STR(office_states(office, "urgent"), "sending:");
    CHECK_STR(office_states(office, "due"), "unknown:interrupted");
    CHECK_STR(office_states(office, "held"), "queued:");
}

static void test_what_was_removed(struct office *office)
{
    struct verdict verdict;
    int64_t op = office_file(office);
    office_add_channel(office, "robot", MESSAGING_WECOM, "", 0);
    office_add_channel(office, "texts", MESSAGING_ALIYUN, "", 0);
    office_add(office, ALARM("sending"));
    office_claim(office);
    office_add(office, ALARM("queued"));
    office_add(office, TO_LI("left", MESSAGING_TEXT));
    CHECK_INT(channel_remove(office->store, "robot", &verdict), OK);
    hire_end(&office->world, "li");
    office_settle(office, 0, MESSAGING_RETRY, 0);
    CHECK_INT(office_claim(office), 0);
    CHECK_STR(office_states(office, "sending"), "failed:no");
    CHECK_STR(office_states(office, "queued"), "failed:removed");
    CHECK_STR(office_states(office, "left"), "failed:no_number");
    CHECK_INT(office_add(office, TO_LI("gone", MESSAGING_TEXT)), 0);
    world_hub_time(&office->world);
    CHECK_INT(world_int(office->store, "SELECT count(*) FROM envelope WHERE box IS NOT NULL"), 2);

    struct notification text = TEXT("erased", op);
    text.not_before = TEST_NOW + 40 * (instant)DAY_S;
    office_add(office, text);
    for (int day = 0; day < 100; day += 20) {
        office->world.clock.wall += 20 * (instant)DAY_S;
        world_hub_time(&office->world);
        CHECK_INT(office_claim(office), 0);
        const char *expected = "";
        if (day < 20) {
            expected = "queued:";
        } else if (day < 80) {
            expected = "failed:no_number";
        }
        CHECK_STR(office_states(office, "erased"), expected);
    }
    CHECK_INT(office_add(office, TEXT("later", op)), 0);
    CHECK_INT(world_int(office->store, "SELECT count(*) FROM channel_try"), 0);
    CHECK_INT(world_int(office->store, "SELECT count(*) FROM due WHERE kind = 'notifications'"), 0);
    CHECK_INT(world_int(office->store, "SELECT count(*) FROM envelope WHERE box IS NOT NULL"), 1);
}

/* A channel that staff added may send only to the messaging service's official host. The staff page
 * refuses any other URL, but an op can be made without the page. */
static void test_staff_reach_only_official_hosts(struct office *office)
{
    struct channel channel;
    struct messaging_account account;
    office_add_channel(office, "robot", MESSAGING_WECOM, "", 0);
    CHECK(channel_find(office->store, "robot", &channel));
    str_copy(channel.added_by, sizeof channel.added_by, "wang");
    CHECK_STR(
        channel_open(office->store, &office->world.hub.keys, &channel, &office->arena, &account),
        "not_official");
}

int main(void)
{
    static void (*const tests[])(struct office *) = {
        test_a_post_goes_to_each_channel_of_its_station,
        test_a_flood_of_news_leaves_room_for_alarms,
        test_alarms_keep_the_rate_limit_too,
        test_what_must_wait_goes_in_one_post,
        test_a_clock_that_is_set_back_holds_nothing_up,
        test_a_rejected_link_is_left_out,
        test_a_request_is_linked_if_its_page_can_be_reached,
        test_an_unknown_refusal_of_one_call_breaks_nothing,
        test_a_text_does_not_hide_that_calls_fail,
        test_an_alarm_tries_a_failing_provider_too,
        test_urgent_texts_leave_room_in_a_phones_day,
        test_a_dead_channel_delays_no_other,
        test_back_off_failing_and_recovery,
        test_a_block_is_waited_out,
        test_unknown_outcomes,
        test_the_daily_cap,
        test_limits_for_one_phone,
        test_another_provider_takes_over,
        test_a_receiver_that_is_gone,
        test_withdrawing,
        test_old_news_is_not_sent,
        test_a_failover_holds_back_only_due_routine_texts,
        test_what_was_removed,
        test_staff_reach_only_official_hosts,
    };
    for (size_t i = 0; i < sizeof tests / sizeof tests[0]; i++) {
        struct office office;
        office_open(&office);
        tests[i](&office);
        office_close(&office);
    }
    return check_done();
}
