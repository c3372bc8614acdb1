/* What nobody has received carries no time limit: a request kept without a network says whom to
 * ring, and says its time, counted from filing, once the hub has it. */
#include "support/check.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/text.h"
#include "core/store/records/query.h"
#include "features/help_calls/call.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/screens.h"
#include "kiosk/screens/world.h"
#include "service/public/switch.h"
#include "support/link.h"

static const char untold[] = "值班员还不知道，请找人或打电话";
static const char phone[] = "000"; /* the fixture's station */

/* The clock comes first: it is what the stores' doors lead to. */
struct stage {
    struct test_clock clock;
    struct test_hub hub;
    struct test_kiosk terminal;
    struct world world; /* the terminal's screen */
    char folder[FOLDER_SIZE];
};

static int64_t mono_of(void *ctx)
{
    return ((struct stage *)ctx)->world.mono_ms;
}

static void set_link(struct stage *stage, enum link_state state)
{
    struct link_news link = {.state = state, .is_enrolled = true, .has_content = true};
    world_event(&stage->world, (struct event){.kind = EVENT_LINK, .link = link});
}

static void start_screen(struct stage *stage)
{
    struct world *world = &stage->world;
    world->now = stage->clock.wall;
    world->env = stage->terminal.env;
    world->env.mono_ms = mono_of;
    world->maker = (struct op_maker){.store = stage->terminal.store,
                                     .env = &world->env,
                                     .keys = &stage->terminal.keys,
                                     .cost = &contact_cost_least};
    struct app_setup setup = {.screens = &all_screens,
                              .station = "demo",
                              .lang = LANG_ZH,
                              .catalogue = store_catalogue(stage->terminal.store),
                              .store = stage->terminal.store,
                              .measure = &world_measure,
                              .width_px = 1080,
                              .height_px = 1920,
                              .now = world->now};
    app_init(&world->app, &setup);
}

static struct stage *stage_open(void)
{
    struct stage *stage = xalloc(sizeof *stage);
    char token[96];
    memset(stage, 0, sizeof *stage);
    stage->clock = (struct test_clock){.wall = TEST_NOW, .random = 7};
    folder_make(stage->folder);
    link_hub_start(&stage->hub, stage->folder, &stage->clock);
    fixture_publish(stage->hub.store, 1, 12);
    link_token(&stage->hub, token);
    link_kiosk_start(&stage->terminal, stage->folder, "terminal.db", &stage->clock, token);
    CHECK(link_settle(&stage->terminal, &stage->hub));
    start_screen(stage);
    set_link(stage, LINK_OFFLINE);
    return stage;
}

static void stage_close(struct stage *stage)
{
    app_destroy(&stage->world.app);
    link_kiosk_stop(&stage->terminal);
    link_hub_stop(&stage->hub);
    fixture_remove(stage->folder);
    free(stage);
}

static void wait_minutes(struct stage *stage, int minutes)
{
    stage->clock.wall += minutes * (int64_t)MINUTE_S;
    stage->clock.mono_ms += minutes * (int64_t)MINUTE_S * 1000;
    stage->world.now = stage->clock.wall;
}

/* The hub is in reach again, and has everything. */
static void reconnect(struct stage *stage)
{
    CHECK(link_settle(&stage->terminal, &stage->hub));
    world_event(&stage->world, (struct event){.kind = EVENT_DATA});
    set_link(stage, LINK_ONLINE);
}

static bool says(struct stage *stage, const char *words)
{
    const struct draw_list *list = app_frame(&stage->world.app);
    for (const struct draw_cmd *cmd = draw_next_node(list, NULL); cmd;
         cmd = draw_next_node(list, cmd)) {
        if ((cmd->node.name && strstr(cmd->node.name, words)) ||
            (cmd->node.value && strstr(cmd->node.value, words))) {
            return true;
        }
    }
    return false;
}

static const char *slip_when(struct stage *stage, struct arena *arena)
{
    struct slip_data slip = {0};
    CHECK(submission_slip(&stage->world.app, arena, &slip));
    return slip.when.text ? slip.when.text : "";
}

/* What the worker does; without the hub nothing is waited for. */
static void carry_out(struct stage *stage, const struct intent *intent)
{
    struct intent_answer answer;
    intent_submit(&stage->world.maker, intent, &answer);
    CHECK(intent_check(&stage->world.maker, &answer));
    world_event(&stage->world, (struct event){.kind = EVENT_SUBMITTED, .answer = &answer});
}

static void file_hazard(struct stage *stage)
{
    struct intent intent = {.kind = OP_FILE, .file = {.request = "hazard", .urgency = "urgent"}};
    struct effects effects = {0};
    app_send(&stage->world.app, &intent, &effects);
    carry_out(stage, &stage->world.app.visit.submission.intent);
    CHECK_STR(app_screen_name(&stage->world.app), "result");
}

/* Withdrawn before anybody heard of it: nobody needs to be rung about it. */
static void test_withdrawn(void)
{
    struct stage *stage = stage_open();
    struct app *app = &stage->world.app;
    char number[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    file_hazard(stage);
    (void)str_copy(number, sizeof number, app->visit.submission.answer.ticket);
    (void)str_copy(token, sizeof token, app->visit.submission.answer.token);
    CHECK(world_tap(&stage->world, "#result.done"));
    lookup_scan(app, number, token, &stage->world.effects);
    CHECK(says(stage, untold));
    CHECK(world_tap(&stage->world, "#ticket.withdraw"));
    CHECK(world_tap(&stage->world, "#submit"));
    CHECK(!says(stage, untold) && !says(stage, "11:00"));
    CHECK(says(stage, "已撤回") && !says(stage, "还没人接"));
    lookup_scan(app, number, token, &stage->world.effects);
    CHECK(says(stage, "已撤回") && !says(stage, "还没人接"));
    stage_close(stage);
}

/* Nobody who cancelled is told to come, neither then nor when they scan the slip again. */
static void test_cancelled(void)
{
    struct stage *stage = stage_open();
    struct app *app = &stage->world.app;
    struct intent intent = {.kind = OP_BOOK, .book = {.session = "large.2026-11-25", .seats = 1}};
    struct effects effects = {0};
    char number[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    app_send(app, &intent, &effects);
    carry_out(stage, &app->visit.submission.intent);
    (void)str_copy(number, sizeof number, app->visit.submission.answer.ticket);
    (void)str_copy(token, sizeof token, app->visit.submission.answer.token);
    reconnect(stage);
    set_link(stage, LINK_OFFLINE);
    CHECK(world_tap(&stage->world, "#result.done"));
    lookup_scan(app, number, token, &stage->world.effects);
    CHECK(says(stage, "请您到场"));
    CHECK(world_tap(&stage->world, "#ticket.cancel"));
    CHECK(world_tap(&stage->world, "#submit"));
    for (int i = 0; i < 2; i++) {
        CHECK(says(stage, "已取消") && !says(stage, "约好了") && !says(stage, "请您到场"));
        lookup_scan(app, number, token, &stage->world.effects);
    }
    reconnect(stage);
    CHECK(says(stage, "已取消"));
    stage_close(stage);
}

/* Screen and slip offer the phone exactly while it can cancel. */
static void test_cancelling_by_phone_is_offered(void)
{
    static const struct {
        const char *url;
        bool is_on, is_offered;
    } cases[] = {{"HTTPS://A.EXAMPLE", true, true},
                 {"HTTPS://A.EXAMPLE", false, false},
                 {"HTTPS://YIZHAN.INVALID", true, false}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct stage *stage = stage_open();
        struct app *app = &stage->world.app;
        struct intent intent = {.kind = OP_BOOK,
                                .book = {.session = "large.2026-11-25", .seats = 1}};
        struct effects effects = {0};
        struct arena arena = {0};
        struct slip_data slip;
        CHECK_INT(store_setting_set(stage->hub.store, "public_url", cases[i].url), OK);
        CHECK_INT(public_switch_set(stage->hub.store, cases[i].is_on), OK);
        reconnect(stage);
        set_link(stage, LINK_OFFLINE);
        app_send(app, &intent, &effects);
        carry_out(stage, &app->visit.submission.intent);
        CHECK(says(stage, text_get(LANG_ZH, MSG_BY_PHONE_FOOTER_BOOKING)) == cases[i].is_offered);
        CHECK(submission_slip(app, &arena, &slip));
        CHECK_STR(slip.uses[2], text_get(LANG_ZH, cases[i].is_offered ? MSG_BY_PHONE_FOOTER_BOOKING
                                                                      : MSG_SLIP_FOOTER_BOOKING));
        arena_fini(&arena);
        stage_close(stage);
    }
}

/* Filed at 9:00, due within two hours; the hub hears of it at 9:30. */
static void test_result_and_slip(void)
{
    struct stage *stage = stage_open();
    struct arena arena = {0};
    file_hazard(stage);
    CHECK(says(stage, untold) && says(stage, phone));
    CHECK(!says(stage, "11:00"));
    CHECK_STR(slip_when(stage, &arena), phone);
    wait_minutes(stage, 30);
    reconnect(stage);
    CHECK(!says(stage, untold));
    CHECK(says(stage, "11:00"));
    CHECK(strstr(slip_when(stage, &arena), "11:00") != NULL);
    arena_fini(&arena);
    stage_close(stage);
}

/* What was printed before the hub had heard of it still asks to ring the desk. */
static void test_slip_overtaken(void)
{
    static const char old[] = "原来的小票不准了";
    struct stage *stage = stage_open();
    stage->world.prints = PRINTER_JOB_CONFIRMED;
    world_event(&stage->world, (struct event){.kind = EVENT_PRINTER, .printer = PRINTER_OK});
    file_hazard(stage);
    CHECK(says(stage, "请取走小票") && !says(stage, old));
    reconnect(stage);
    CHECK(says(stage, "已经收到") && says(stage, old) && !says(stage, "请取走小票"));
    CHECK(world_tap(&stage->world, "#print.again"));
    CHECK(says(stage, "请取走小票") && !says(stage, old));
    stage_close(stage);
}

static void test_a_reprint_is_announced_once(void)
{
    struct stage *stage = stage_open();
    struct app *app = &stage->world.app;
    stage->world.prints = PRINTER_JOB_CONFIRMED;
    world_event(&stage->world, (struct event){.kind = EVENT_PRINTER, .printer = PRINTER_OK});
    file_hazard(stage);
    const struct intent_answer filed = app->visit.submission.answer;
    lookup_scan(app, filed.ticket, filed.token, &stage->world.effects);
    CHECK(world_tap(&stage->world, "#print.again"));
    CHECK(says(stage, "请取走小票"));
    CHECK(world_tap(&stage->world, "#nav.home"));
    lookup_scan(app, filed.ticket, filed.token, &stage->world.effects);
    CHECK_STR(app_screen_name(app), "ticket");
    CHECK(!says(stage, "请取走小票"));
    CHECK(world_tap(&stage->world, "#print.again"));
    CHECK(says(stage, "请取走小票"));
    stage_close(stage);
}

/* Its page, opened by its number while the network is away, and still open when it is back. */
static void test_ticket(void)
{
    struct stage *stage = stage_open();
    struct app *app = &stage->world.app;
    char number[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    file_hazard(stage);
    (void)str_copy(number, sizeof number, app->visit.submission.answer.ticket);
    (void)str_copy(token, sizeof token, app->visit.submission.answer.token);
    CHECK(world_tap(&stage->world, "#result.done"));
    wait_minutes(stage, 150);
    lookup_scan(app, number, token, &stage->world.effects);
    CHECK_STR(app_screen_name(app), "ticket");
    CHECK(says(stage, untold) && says(stage, phone));
    /* Nor is it late while nobody could begin. */
    CHECK(!says(stage, "11:00") && !says(stage, "超"));
    reconnect(stage);
    CHECK(!says(stage, untold));
    CHECK(says(stage, "11:00"));
    set_link(stage, LINK_OFFLINE);
    lookup_scan(app, number, token, &stage->world.effects);
    CHECK(says(stage, "11:00") && !says(stage, untold));
    stage_close(stage);
}

/* ---- calls to the desk ---- */

static size_t calls_at_desk(struct stage *stage)
{
    struct call_row open[4];
    return call_open(stage->hub.store, "demo", open, 4);
}

/* Whoever still stands there when the network is back is heard, and stays so after leaving. */
static void test_call_that_waits(void)
{
    struct stage *stage = stage_open();
    CHECK(world_tap(&stage->world, "#nav.call"));
    CHECK_INT(call_state_of(&stage->world.app), CALL_UNTOLD);
    reconnect(stage);
    CHECK_INT(calls_at_desk(stage), 1);
    CHECK_INT(call_state_of(&stage->world.app), CALL_TOLD);
    CHECK(world_end(&stage->world));
    reconnect(stage);
    CHECK_INT(calls_at_desk(stage), 1);
    stage_close(stage);
}

/* The desk never hears of a call whose visitor has left, however soon the network is back. */
static void test_call_of_who_left(void)
{
    struct stage *stage = stage_open();
    CHECK(world_tap(&stage->world, "#nav.call"));
    CHECK(world_end(&stage->world));
    CHECK(app_is_settled(&stage->world.app));
    CHECK(link_exchange(&stage->terminal, &stage->hub, false));
    CHECK_INT(calls_at_desk(stage), 0);
    reconnect(stage);
    CHECK_INT(calls_at_desk(stage), 0);
    /* The next one is heard. */
    CHECK(world_tap(&stage->world, "#nav.call"));
    reconnect(stage);
    CHECK_INT(calls_at_desk(stage), 1);
    stage_close(stage);
}

/* They left while the terminal still waited for the hub's word. */
static void test_call_answered_late(void)
{
    struct stage *stage = stage_open();
    struct app *app = &stage->world.app;
    struct event event = {
        .kind = EVENT_TIME, .at_ms = stage->world.mono_ms, .now = stage->world.now};
    struct effects effects;
    app_update(app, &event, &effects);
    call_tap(app, &effects);
    struct intent call = app->visit.call.intent;
    CHECK(world_end(&stage->world));
    carry_out(stage, &call);
    reconnect(stage);
    CHECK_INT(calls_at_desk(stage), 0);
    stage_close(stage);
}

int main(void)
{
    text_init();
    test_withdrawn();
    test_cancelled();
    test_cancelling_by_phone_is_offered();
    test_call_that_waits();
    test_call_of_who_left();
    test_call_answered_late();
    test_result_and_slip();
    test_slip_overtaken();
    test_a_reprint_is_announced_once();
    test_ticket();
    return check_done();
}
