/* A webhook's event outlasts a receiver that fails, and staff can send it again. */
#include "base/log.h"
#include "base/str.h"
#include "features/notifications/webhook.h"
#include "lib/messaging/answer.h"
#include "support/check.h"

#include "post_office.h"

#define NEWS(name) ((struct notification){.key = (name), .priority = NOTIFICATION_ROUTINE})

static void answer_with(struct office *office, int status)
{
    struct messaging_result result =
        messaging_answer_read(MESSAGING_WEBHOOK, MESSAGING_POST,
                              &(struct messaging_answer){.status = status, .body = ""});
    notification_settle(office->store, office->out[0].row, &result, office->world.clock.wall);
}

static void test_every_failure_is_tried_again(struct office *office)
{
    static const int statuses[] = {301, 302, 307, 400, 401, 403, 404, 405, 413, 422, 500};
    for (size_t i = 0; i < 2 * (sizeof statuses / sizeof statuses[0]); i++) {
        const char *key = arena_printf(&office->arena, "e%zu", i);
        office->world.clock.wall += MINUTE_S;
        office_add(office, i % 2 == 0 ? NEWS(key) : (struct notification){.key = key});
        CHECK_INT(office_claim(office), 1);
        const char *id = office->out[0].message.id;
        answer_with(office, statuses[i / 2]);
        CHECK_INT(office_wait(office), i % 2 == 0 ? 5 : 2);
        CHECK_INT(office_claim(office), 1);
        CHECK_STR(office->out[0].message.id, id);
        answer_with(office, 204);
        CHECK_STR(office_states(office, key), "sent:");
    }
}

/* Lets the webhook's receiver answer every delivery with 404 for this many seconds, and returns the
 * number of attempts. */
static int fail_for(struct office *office, instant seconds)
{
    int tries = 0;
    instant end = office->world.clock.wall + seconds;
    for (int i = 0;
         i < 100 && office->world.clock.wall < end && notification_next_due(office->store) != 0;
         i++) {
        office_wait(office);
        if (office_claim(office) == 1) {
            answer_with(office, 404);
            tries++;
        }
    }
    return tries;
}

static void test_waiting_events_follow_a_success(struct office *office)
{
    office_add(office, NEWS("waits"));
    CHECK_INT(fail_for(office, HOUR_S), 7);
    office_add(office, NEWS("new"));
    CHECK_INT(office_claim(office), 1);
    answer_with(office, 200);
    CHECK_INT(office_claim(office), 1);
    answer_with(office, 200);
    CHECK_STR(office_states(office, "waits"), "sent:");
}

static void test_an_event_fails_after_days_and_is_sent_again(struct office *office)
{
    instant began = office->world.clock.wall;
    office_add(office, NEWS("lost"));
    CHECK_INT(fail_for(office, 10 * (instant)DAY_S), 12);
    const char *id = office->out[0].message.id;
    CHECK(office->world.clock.wall > began + 3 * (instant)DAY_S);
    CHECK_STR(office_states(office, "lost"), "failed:http_404");
    CHECK_INT(webhook_count_undelivered(office->store, "hook", "west"), 0);
    CHECK_INT(webhook_count_undelivered(office->store, "hook", "demo"), 1);

    /* A restore after the event does not stop staff from sending it again. */
    CHECK_INT(notification_note_restore(office->store, office->world.clock.wall++), OK);
    CHECK_INT(store_begin(office->store), OK);
    webhook_resend(office->store, "hook", "demo", office->world.clock.wall,
                   office->world.clock.wall);
    CHECK_INT(store_commit(office->store), OK);
    CHECK_INT(office_claim(office), 1);
    CHECK_STR(office->out[0].message.id, id);
    CHECK_INT(office->out[0].message.created_at, began);
    answer_with(office, 200);
    CHECK_INT(webhook_count_undelivered(office->store, "hook", "demo"), 0);
}

int main(void)
{
    struct office office;
    log_set_level(LOG_LEVEL_ERROR);
    office_open(&office);
    office_add_channel(&office, "hook", MESSAGING_WEBHOOK, "", 0);
    test_every_failure_is_tried_again(&office);
    test_waiting_events_follow_a_success(&office);
    test_an_event_fails_after_days_and_is_sent_again(&office);
    office_close(&office);
    return check_done();
}
