/* A terminal on its way into service, and out of it. */
#include "support/check.h"

#include <stdlib.h>
#include <string.h>

#include "kiosk/app/scan.h"
#include "kiosk/app/visit.h"
#include "kiosk/screens/world.h"
#include "service/sync/client.h"

static const struct link_news enrolled = {
    .state = LINK_ONLINE, .is_enrolled = true, .has_content = true};
static const struct link_news retired = {.state = LINK_OFFLINE,
                                         .problem = SYNC_RETIRED,
                                         .is_refused = true,
                                         .is_enrolled = true,
                                         .has_content = true};

static struct world *begin(void)
{
    struct world *world = xalloc(sizeof *world);
    world_open(world, "tests/support/station", &world_measure, 1080, 1920);
    world->app.setup.is_alone = false;
    return world;
}

static void finish(struct world *world)
{
    world_close(world);
    free(world);
}

static void tell(struct world *world, struct link_news news)
{
    world_event(world, (struct event){.kind = EVENT_LINK, .link = news});
}

/* What says these words on the screen, or NULL. */
static const struct draw_node *saying(struct world *world, const char *words)
{
    const struct draw_list *frame = app_frame(&world->app);
    for (const struct draw_cmd *cmd = NULL; (cmd = draw_next_node(frame, cmd)) != NULL;) {
        if (strstr(cmd->node.name, words) != NULL) {
            return &cmd->node;
        }
    }
    return NULL;
}

/* Scans a code of its own hub. */
static bool is_followed(struct world *world)
{
    char text[ENROL_CODE_SIZE];
    struct effects effects = {.n = 0};
    struct enrol_token token = {.station = "demo"};
    struct enrol_code code = {.addresses.first = "https://127.0.0.1:8443"};
    memcpy(token.hub_key, world->hub_keys.sign_public, sizeof token.hub_key);
    enrol_token_format(&token, code.token);
    CHECK(enrol_code_format(&code, text));
    return scan_take(&world->app, text, &effects) && effects.n == 1 &&
           effects.items[0].kind == EFFECT_ENROL;
}

static void test_retired_while_it_waits(void)
{
    struct world *world = begin();
    app_wipe(&world->app, SCREEN_ATTRACT, &world->effects);
    tell(world, retired);
    CHECK(saying(world, "这台机器已停用") && saying(world, "咨询台"));
    CHECK(!world_tap(world, "#attract.start") && !world_tap(world, "#menu.book"));
    finish(world);
}

/* Nobody could end that visit, and it would go on when the terminal does. */
static void test_retired_under_a_visitor(void)
{
    struct world *world = begin();
    CHECK(world_tap(world, "#visitor.rider"));
    tell(world, retired);
    CHECK_INT(world->app.visit.visitor, VISITOR_RESIDENT);
    finish(world);
}

static void test_retired_takes_a_code(void)
{
    struct world *world = begin();
    tell(world, retired);
    CHECK(is_followed(world));
    CHECK(saying(world, "登记码收到了"));
    world_wait(world, 3 * MINUTE_S * 1000);
    CHECK_STR(app_screen_name(&world->app), "enroll");
    finish(world);
}

static const struct link_news newcomer = {.state = LINK_OFFLINE, .problem = SYNC_TOKEN_BAD};

static void test_first_page_is_calm(void)
{
    struct world *world = begin();
    tell(world, newcomer);
    const struct draw_node *words = saying(world, "还没有登记码");
    CHECK(words && words->role == ROLE_TEXT);
    CHECK(scan_take_unknown(&world->app, "6901234567892"));
    words = saying(world, "登记码的写法不对");
    CHECK(words && words->role == ROLE_ALERT);
    finish(world);
}

static void test_code_on_the_page_about_the_machine(void)
{
    struct world *world = begin();
    tell(world, newcomer);
    CHECK(world_tap(world, "#enroll.machine"));
    CHECK(is_followed(world));
    CHECK_STR(app_screen_name(&world->app), "enroll");
    CHECK(saying(world, "正在和中心联系"));
    tell(world, enrolled);
    CHECK_STR(app_screen_name(&world->app), "home");
    finish(world);
}

/* Else that page would go on without the station's name, and nobody could go home from it. */
static void test_first_content_does_not_wait(void)
{
    struct world *world = begin();
    tell(world, newcomer);
    CHECK(world_tap(world, "#enroll.machine"));
    CHECK(visit_takes_content(&world->app, world->mono_ms));
    finish(world);
}

static void test_it_knows_its_number(void)
{
    struct world *world = begin();
    tell(world, enrolled);
    app_go(&world->app, SCREEN_MACHINE, "");
    CHECK(saying(world, "梧桐里驿站 1 号机"));
    finish(world);
}

int main(void)
{
    text_init();
    test_retired_while_it_waits();
    test_retired_under_a_visitor();
    test_retired_takes_a_code();
    test_first_page_is_calm();
    test_code_on_the_page_about_the_machine();
    test_first_content_does_not_wait();
    test_it_knows_its_number();
    return check_done();
}
