/* Tests that a withdrawn message is never sent again, however the delivery attempt that was under
 * way ends. */
#include "base/log.h"
#include "support/check.h"

#include "post_office.h"

/* Stands for the outcome in which the hub stops during a delivery attempt, so that it never gets
 * the service's response. */
constexpr int CUT = -1;

static const int answers[] = {MESSAGING_SENT,     MESSAGING_RETRY,   MESSAGING_THROTTLED,
                              MESSAGING_UNKNOWN,  MESSAGING_REFUSED, MESSAGING_BROKEN,
                              MESSAGING_REJECTED, MESSAGING_GONE,    CUT};

static const char *name_final_state(int answer)
{
    switch (answer) {
    case MESSAGING_SENT:
        return "sent:";
    case MESSAGING_UNKNOWN:
        return "unknown:no";
    case CUT:
        return "unknown:interrupted";
    default:
        return "withdrawn:no";
    }
}

static void add_channels(struct office *office, enum messaging_kind kind, size_t round)
{
    office_add_channel(office, arena_printf(&office->arena, "a%zu", round), kind, "demo", 0);
    /* Add a second provider, which would take over a message that the first has failed to send. */
    if (kind == MESSAGING_ALIYUN) {
        office_add_channel(office, arena_printf(&office->arena, "b%zu", round), MESSAGING_TENCENT,
                           "", 0);
    }
}

static void remove_channels(struct office *office, size_t round)
{
    struct verdict verdict;
    for (const char *letter = "ab"; *letter != '\0'; letter++) {
        const char *id = arena_printf(&office->arena, "%c%zu", *letter, round);
        CHECK_INT(channel_remove(office->store, id, &verdict), OK);
    }
}

static void test_during_a_try(enum messaging_kind kind, enum messaging_way way)
{
    struct office office;
    office_open(&office);
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        const char *key = arena_printf(&office.arena, "alarm%zu", i);
        add_channels(&office, kind, i);
        office_add(&office,
                   (struct notification){
                       .key = key, .way = way, .member = way != MESSAGING_POST ? "li" : nullptr});
        CHECK_INT(office_claim(&office), 1);
        notification_withdraw(office.store, "test", key);
        if (answers[i] == CUT) {
            notification_recover(office.store, office.world.clock.wall);
        } else {
            office_settle(&office, 0, (enum messaging_outcome)answers[i], 0);
        }
        office.world.clock.wall += 2 * (instant)MINUTE_S;
        CHECK_INT(office_claim(&office), 0);
        CHECK_STR(office_states(&office, key), name_final_state(answers[i]));
        CHECK_INT(notification_next_due(office.store), 0);
        remove_channels(&office, i);
        CHECK_INT(world_int(office.store, "SELECT count(*) FROM channel_health"), 0);
        office.world.clock.wall += HOUR_S;
    }
    office_close(&office);
}

static void test_between_tries_and_only_that_one(void)
{
    struct office office;
    office_open(&office);
    office_add_channel(&office, "hook", MESSAGING_WEBHOOK, "", 0);
    office_add(&office, (struct notification){.key = "a"});
    office_add(&office, (struct notification){.key = "b"});
    CHECK_INT(office_claim(&office), 2);
    office_settle(&office, 0, MESSAGING_UNKNOWN, 0);
    office_settle(&office, 1, MESSAGING_UNKNOWN, 0);
    notification_withdraw(office.store, "test", "a");
    notification_withdraw(office.store, "another topic", "b");
    office.world.clock.wall += MINUTE_S;
    CHECK_INT(office_claim(&office), 1);
    CHECK_STR(office_states(&office, "a"), "withdrawn:no");
    CHECK_STR(office_states(&office, "b"), "sending:no");
    office_close(&office);
}

int main(void)
{
    log_set_level(LOG_LEVEL_ERROR);
    test_during_a_try(MESSAGING_WECOM, MESSAGING_POST);
    test_during_a_try(MESSAGING_WEBHOOK, MESSAGING_POST);
    test_during_a_try(MESSAGING_ALIYUN, MESSAGING_TEXT);
    test_during_a_try(MESSAGING_ALIYUN, MESSAGING_CALL);
    test_between_tries_and_only_that_one();
    return check_done();
}
