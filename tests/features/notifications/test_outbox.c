/* The outbox, with a virtual clock and answers that the test makes up. */
#include "base/str.h"
#include "features/notifications/channel.h"
#include "features/notifications/notification.h"
#include "support/check.h"
#include "support/hire.h"

static void test_an_alarm_goes_out_once(void)
{
    struct world world;
    struct verdict verdict;
    struct arena arena = {0};
    struct delivery out[4];
    world_start(&world, 1);
    struct store *store = world.hub.store;
    struct channel_setup setup = {
        .id = "chat", .account = {.kind = MESSAGING_WECOM, .url = "http://127.0.0.1/x"}};
    CHECK_INT(channel_add(store, &setup, &verdict), OK);
    struct notification alarm = {.key = "a", .station = "demo", .text = "help"};
    CHECK_INT(notification_add(store, &alarm, world.clock.wall), 1);
    CHECK_INT(notification_add(store, &alarm, world.clock.wall), 0);
    CHECK_INT(notification_next_due(store), world.clock.wall);
    CHECK_INT(notification_claim(store, &world.hub.keys, &arena, world.clock.wall, out, 4), 1);
    CHECK_STR(out[0].account.url, setup.account.url);
    CHECK_STR(out[0].message.text, "help");
    notification_settle(store, out[0].row, &(struct messaging_result){0}, world.clock.wall);
    CHECK_INT(notification_next_due(store), 0);
    arena_fini(&arena);
    world_stop(&world);
}

int main(void)
{
    test_an_alarm_goes_out_once();
    return check_done();
}
