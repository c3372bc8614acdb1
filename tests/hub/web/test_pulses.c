/* Tests the long poll by which open staff pages wait for changes: they are told only of what
 * concerns their station. */
#include <stdatomic.h>
#include <stdio.h>
#include <time.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/member.h"
#include "features/emergency/alarm.h"
#include "hub/threads/pulses.h"
#include "hub/web/browser.h"
#include "service/staff_api/news.h"
#include "support/check.h"

struct waiter {
    char text[PULSE_TEXT_SIZE];
    atomic_bool is_answered;
};

static void take_text_of(void *request, const char *text)
{
    struct waiter *waiter = request;
    str_copy(waiter->text, sizeof waiter->text, text);
    atomic_store(&waiter->is_answered, true);
}

static bool hears(const struct waiter *waiter, const char *word)
{
    for (int i = 0; i < 3000 && !waiter->is_answered; i++) {
        nanosleep(&(struct timespec){.tv_nsec = 10000000}, nullptr);
    }
    return waiter->is_answered && str_starts(waiter->text, word);
}

static void wait_at(struct pulses *pulses, struct browser *browser, struct waiter *waiter)
{
    static struct counter_job job;
    struct store *hub = browser->home->world.hub.store;
    SCOPED_ARENA arena = {};
    struct counter_answer answer;
    struct counter_request request = {
        .path = "/pulse",
        .cookies = browser->cookies,
        .is_by_itself = true,
        .query = {{"after", arena_printf(&arena, "%lld", (long long)news_last(hub))},
                  {"wait", "1"}},
        .query_len = 2};
    CHECK_INT(counter_ask(browser->home->counter, hub, &arena, &request, &job, &answer),
              COUNTER_ANSWERS);
    CHECK(answer.waits != nullptr);
    atomic_store(&waiter->is_answered, false);
    pulses_hold(pulses, answer.waits, waiter);
}

static void test_news(struct counter_world *home, struct pulses *pulses, struct browser *li,
                      struct browser *far)
{
    static struct waiter near_page, far_page;
    char ticket[TICKET_SIZE];
    wait_at(pulses, far, &far_page);
    wait_at(pulses, li, &near_page);
    CHECK_INT(world_file(&home->world.kiosks[0], ticket).code, VERDICT_ACCEPTED);
    world_settle(&home->world);
    CHECK(hears(&near_page, "news "));

    /* A staff action on the web page is an op of the hub rather than of a kiosk, but only the pages
     * of the ticket's station must be told of it. */
    wait_at(pulses, li, &near_page);
    move(li, "take", "");
    CHECK_STR(world_state(home->world.hub.store, home->ticket), "taken");
    CHECK(hears(&near_page, "news "));
    CHECK(!far_page.is_answered);
    CHECK(news_since(home->world.hub.store, "", news_last(home->world.hub.store) - 1));

    char same[PULSE_TEXT_SIZE];
    (void)snprintf(same, sizeof same, "same %lld zhao",
                   (long long)news_last(home->world.hub.store));
    pass(home, PULSES_HOLD_MS);
    CHECK(hears(&far_page, same));
}

/* No op is made when the member who took an alarm is late, but open pages must still hear of it. */
static void test_a_late_taker(struct counter_world *home, struct pulses *pulses, struct browser *li)
{
    static struct waiter page;
    struct store *hub = home->world.hub.store;
    struct apply_context context = {.arrived_at = home->world.clock.wall, .by_staff = true};
    struct op_id op;
    struct verdict verdict;
    char id[ALARM_ID_SIZE], body[100];
    CHECK_INT(store_submit(hub, OP_WHISTLE,
                           "{\"by\":\"li\",\"station\":\"demo\",\"kind\":\"water\",\"minutes\":5}",
                           nullptr, &context, &op, &verdict),
              OK);
    hex_encode(op.bytes, sizeof op.bytes, id);
    (void)snprintf(body, sizeof body, "{\"op\":\"%s\",\"by\":\"li\"}", id);
    wait_at(pulses, li, &page);
    CHECK_INT(store_submit(hub, OP_ALARM_TAKE, body, nullptr, &context, nullptr, &verdict), OK);
    CHECK(hears(&page, "news "));
    /* Two deadlines pass in turn, and each must wake the page: the alarm's own, and then the end of
     * the minimum time that the member is allowed for getting there. */
    for (int i = 0; i < 2; i++) {
        look(li, "");
        CHECK(says(li, "在路上"));
        wait_at(pulses, li, &page);
        home->world.clock.wall += 5 * MINUTE_S + 1;
        CHECK(hears(&page, "news "));
    }
    look(li, "");
    CHECK(says(li, "还没报到场") && !says(li, "在路上"));
}

static void test_tabs_and_the_end(struct counter_world *home, struct pulses *pulses,
                                  struct browser *li, struct browser *far)
{
    static struct waiter tabs[PULSES_EACH_MAX + 1], far_page;
    wait_at(pulses, far, &far_page);
    for (size_t i = 0; i <= PULSES_EACH_MAX; i++) {
        wait_at(pulses, li, &tabs[i]);
    }
    CHECK(hears(&tabs[0], "same ") && !tabs[1].is_answered);
    post(li, "/out", "");
    for (size_t i = 1; i <= PULSES_EACH_MAX; i++) {
        CHECK(hears(&tabs[i], "out"));
    }
    CHECK(!far_page.is_answered);
    pass(home, SESSION_IDLE_MS);
    CHECK(hears(&far_page, "out"));
}

int main(void)
{
    static struct counter_world home;
    static struct waiter last;
    struct browser li = {.home = &home}, far = {.home = &home};
    struct pulses *pulses = nullptr;
    char badge[BADGE_CODE_SIZE], why[256];
    start(&home);
    hire_at(&home, "far", "zhao", MEMBER_GREETER, badge);
    sign_in(&li, home.badge, pin);
    sign_in(&far, badge, pin);
    look(&li, "");
    struct store_options options = {.path = store_path(home.world.hub.store),
                                    .role = STORE_HUB,
                                    .env = &home.world.hub.env,
                                    .mechanisms = store_mechanisms(home.world.hub.store)};
    CHECK_INT(pulses_start(&options, home.counter, take_text_of, &pulses, why, sizeof why), OK);
    test_news(&home, pulses, &li, &far);
    test_a_late_taker(&home, pulses, &li);
    test_tabs_and_the_end(&home, pulses, &li, &far);
    look(&li, "");
    sign_in(&li, home.badge, pin);
    wait_at(pulses, &li, &last);
    pulses_end(pulses);
    CHECK(hears(&last, "same "));
    close_browser(&li);
    close_browser(&far);
    stop(&home);
    return check_done();
}
