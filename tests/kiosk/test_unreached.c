/* The ticket's page on a phone promises a time limit only if staff can learn of the request. */
#include <string.h>

#include "base/scope.h"
#include "core/i18n/text.h"
#include "hub/public/ticket/phone.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/world.h"
#include "support/check.h"

static void file_at_night(struct world *world)
{
    static const char *const taps[] = {"#item.go",
                                       "#place.street",
                                       "#place.wutong-road",
                                       "#place.station",
                                       "#field.what.blocked",
                                       "#form.next",
                                       "#contact.none",
                                       "#submit"};
    world->now = instant_of_day(day_of_instant(world->now), 23 * HOUR_S);
    world_event(world, (struct event){.kind = EVENT_TIME});
    app_go(&world->app, SCREEN_REQUEST, "fire-risk");
    for (size_t i = 0; i < sizeof taps / sizeof taps[0]; i++) {
        CHECK(world_tap(world, taps[i]));
    }
    CHECK_STR(app_screen_name(&world->app), "result");
}

static void check_page(struct world *world, instant now, bool is_promised)
{
    SCOPED_ARENA arena = {};
    struct phone phone;
    const struct intent_answer *answer = &world->app.visit.submission.answer;
    phone_open(&phone, world->reader, nullptr, nullptr);
    phone.now = now;
    phone_get(&phone, arena_printf(&arena, "/T/%s.%s", answer->ticket, answer->token));
    CHECK_INT(phone.status, 200);
    CHECK_INT(phone_shows(&phone, "2 小时内"), is_promised);
    CHECK_INT(phone_shows(&phone, "已经超过约定时间"), is_promised && now > answer->verdict.due_at);
    CHECK_INT(phone_shows(&phone, "急事请打电话 <a class=\"whole\" href=\"tel:000-0102\""),
              !is_promised);
    phone_close(&phone);
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, "tests/support/station", &world_measure, 1080, 1920);
    file_at_night(&world);
    check_page(&world, world.now, false);
    check_page(&world, world.now + (instant)3 * HOUR_S, false);
    /* Staff are back at work by then. */
    check_page(&world, world.now + (instant)10 * HOUR_S, true);
    CHECK(world_escalate(&world, "channel"));
    check_page(&world, world.now, true);
    CHECK(world_escalate(&world, "failed"));
    check_page(&world, world.now, false);
    CHECK(world_escalate(&world, "sent"));
    check_page(&world, world.now, true);
    world_close(&world);
    return check_done();
}
