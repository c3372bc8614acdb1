/* A terminal on its way into service, and out of it. */
#include "support/check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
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
    CHECK(saying(world, "这台机器已停用") && saying(world, "服务台"));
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
    CHECK(saying(world, "正在和服务器联系"));
    tell(world, enrolled);
    CHECK_STR(app_screen_name(&world->app), "home");
    finish(world);
}

static void make_code(const struct world *world, const char *reserve, char text[ENROL_CODE_SIZE])
{
    struct enrol_token token = {.station = "demo"};
    struct enrol_code code = {.addresses.first = "https://hub.example.org:8443"};
    memcpy(token.hub_key, world->hub_keys.sign_public, sizeof token.hub_key);
    enrol_token_format(&token, code.token);
    CHECK(str_copy(code.addresses.reserve, sizeof code.addresses.reserve, reserve));
    CHECK(enrol_code_format(&code, text));
}

/* Every run of characters is left out in turn, and then every two single ones. */
static void check_losses(const char *text)
{
    struct enrol_code code;
    char cut[ENROL_CODE_SIZE];
    int len = (int)strlen(text), taken = 0;
    CHECK(enrol_code_parse(text, &code));
    for (int from = 0; from < len; from++) {
        for (int to = from + 1; to <= len; to++) {
            (void)snprintf(cut, sizeof cut, "%.*s%s", from, text, text + to);
            taken += enrol_code_parse(cut, &code);
            (void)snprintf(cut, sizeof cut, "%.*s%.*s%s", from, text, to - from - 1,
                           text + from + 1, text + (to < len ? to + 1 : len));
            taken += enrol_code_parse(cut, &code);
        }
    }
    CHECK_INT(taken, 0);
}

static void test_code_that_lost_characters(void)
{
    struct world *world = begin();
    char text[ENROL_CODE_SIZE];
    make_code(world, "https://10.20.30.40:18443", text);
    check_losses(text);
    make_code(world, "", text);
    check_losses(text);
    text[strlen(text) - 1] = '\0';
    tell(world, newcomer);
    world_type(world, text, 5); /* the Enter is lost with the end */
    world_wait(world, 200);
    CHECK(saying(world, "登记码没有扫全") && !world->app.link.has_token);
    CHECK(is_followed(world));
    CHECK(!saying(world, "登记码没有扫全") && saying(world, "正在和服务器联系"));
    finish(world);
}

/* Earlier hubs put one space between the words, and earlier kiosks read only the words. */
static void test_code_of_earlier_hubs(void)
{
    struct world *world = begin();
    char text[ENROL_CODE_SIZE], plain[ENROL_CODE_SIZE];
    struct enrol_code code;
    size_t n = 0, spaces = 0;
    make_code(world, "https://10.20.30.40", text);
    for (const char *at = text; *at != '\0'; at++) {
        if (at[0] != ' ' || at[1] != ' ') {
            plain[n++] = *at;
            spaces += *at == ' ';
        }
    }
    plain[n] = '\0';
    CHECK(n < strlen(text) && spaces == 3 && enrol_code_parse(plain, &code));
    CHECK_STR(code.addresses.first, "https://hub.example.org:8443");
    CHECK_STR(code.addresses.reserve, "https://10.20.30.40");
    finish(world);
}

static void test_card_that_lost_characters(void)
{
    struct world *world = begin();
    char text[CODE_SHOWN_SIZE];
    code_show(&(struct code){CODE_CARD, "6KYH0S8Z1677T52"}, text);
    CHECK(!scan_is_whole(text) && !scan_take(&world->app, text, &world->effects));
    code_show(&(struct code){CODE_CARD, "6KYH0S8Z1677T522"}, text);
    CHECK(scan_is_whole(text) && scan_take(&world->app, text, &world->effects));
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
    test_code_that_lost_characters();
    test_code_of_earlier_hubs();
    test_card_that_lost_characters();
    test_first_content_does_not_wait();
    test_it_knows_its_number();
    return check_done();
}
