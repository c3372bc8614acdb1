/* The list of events, an event's page and the result of a booking, at the example station. It is
 * Tuesday, 24 November 2026. */
#include "base/str.h"
#include "kiosk/visitor.h"
#include "service/public/short_code.h"

static bool has_cover(struct world *world)
{
    const struct draw_list *list = app_frame(&world->app);
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_PICTURE && str_starts(cmd->picture.drawing, "covers/")) {
            return true;
        }
    }
    return false;
}

static void test_no_empty_day_is_offered(struct world *world)
{
    begin(world, SCREEN_ACTIVITIES, "");
    CHECK(has(world, "day.4") && !has(world, "day.5") && has(world, "day.6"));
    /* The list of all days shows the daily class only once, and the list of a single day shows that
     * day's session. */
    CHECK(has(world, "session.half-past-four.2026-11-24"));
    CHECK(!has(world, "session.half-past-four.2026-11-25"));
    touch(world, "day.1");
    CHECK(has(world, "session.half-past-four.2026-11-25"));
}

static void test_another_date_keeps_the_party(struct world *world)
{
    begin(world, SCREEN_SESSION, "calligraphy.2026-11-28");
    touch(world, "party.more which.calligraphy.2026-12-05 session.book contact.none submit");
    CHECK_STR(world->app.visit.submission.intent.book.session, "calligraphy.2026-12-05");
    CHECK_INT(world->app.visit.submission.intent.book.seats, 2);
    CHECK(has_cover(world));
}

static void test_the_code_is_large_only_without_a_slip(struct world *world, bool is_large)
{
    SCOPED_ARENA arena = {};
    begin(world, SCREEN_SESSION, "calligraphy.2026-11-28");
    touch(world, is_large ? "nav.large session.book contact.none submit"
                          : "session.book contact.none submit");
    const char *code = short_code_show(&arena, world->app.visit.submission.answer.code);
    int printed_px = find_size(world, code), number_px = find_size(world, "001-");
    CHECK(number_px > 0 && printed_px > number_px);
    world->app.visit.submission.job_state = PRINTER_JOB_FAILED;
    world->app.is_stale = true;
    CHECK(2 * find_size(world, code) > 3 * printed_px || is_large);
    CHECK(find_size(world, code) > find_size(world, "001-") && shows(world, "二楼共享教室"));
}

static void test_a_confidential_result_has_no_cover(struct world *world)
{
    begin(world, SCREEN_SESSION, "law-thursday.2026-11-26");
    touch(world, "session.book contact.none submit");
    CHECK_STR(app_screen_name(&world->app), "result");
    CHECK(shows(world, "约个时间") && !has_cover(world));
}

static void test_weeks_have_headings(struct world *world)
{
    begin(world, SCREEN_ACTIVITIES, "");
    CHECK(shows(world, "本周") && shows(world, "11月23日–11月29日"));
    touch(world, "day.1");
    CHECK(!shows(world, "本周"));
}

static void test_several_dates_have_a_card(struct world *world)
{
    begin(world, SCREEN_SESSION, "calligraphy.2026-11-28");
    touch(world, "session.course course.next contact.none submit");
    CHECK(world->app.visit.submission.answer.dates_n > 1);
    CHECK(has_cover(world) && shows(world, "第一回") && shows(world, "12月5"));
}

static void test_waiting_has_a_card(struct world *world)
{
    begin(world, SCREEN_SESSION, "calligraphy.2026-11-28");
    touch(world, "session.book contact.none submit");
    world->app.visit.submission.answer.verdict =
        (struct verdict){.code = VERDICT_WAITING, .rank = 3};
    world->app.is_stale = true;
    CHECK(has_cover(world) && shows(world, "第 3"));
    CHECK(!shows(world, "到时候见") && !shows(world, "签到、改动"));
}

static void test_an_early_deadline_is_a_date(struct world *world)
{
    world_publish_changed(world, "kiosk-config", "series", "calligraphy",
                          "{\"closes_minutes\":2880}");
    begin(world, SCREEN_SESSION, "calligraphy.2026-12-05");
    CHECK(shows(world, "12月3日") && !shows(world, "提前 2 天"));
}

static void test_every_page_leads_to_her_bookings(struct world *world)
{
    begin(world, SCREEN_ACTIVITIES, "");
    touch(world, "nav.large");
    int pages = 1;
    CHECK(has(world, "activities.mine") && has(world, "by.kind"));
    for (; pages < 50 && world_tap(world, "#nav.next") && app_location(&world->app)->page == pages;
         pages++) {
        CHECK(has(world, "activities.mine"));
    }
    CHECK(pages > 1);
    touch(world, "activities.mine");
    CHECK_INT(app_location(&world->app)->screen, SCREEN_TICKETS);
}

/* Opens the list of events and removes all but these two sessions, which may be the same. */
static void keep_sessions(struct world *world, const char *one, const char *other)
{
    begin(world, SCREEN_ACTIVITIES, "");
    struct agenda *agenda = &world->app.model.agenda;
    size_t n = 0;
    for (size_t i = 0; i < agenda->n; i++) {
        if (str_equal(agenda->items[i].id, one) || str_equal(agenda->items[i].id, other)) {
            agenda->items[n++] = agenda->items[i];
        }
    }
    agenda->n = n;
    world->app.is_stale = true;
}

/* Counts the cover pictures that fill more than a sixth of the screen, and checks that no cover is
 * taller than 16:9. */
static int count_large_covers(struct world *world)
{
    const struct style *style = &world->app.style;
    const struct draw_list *list = app_frame(&world->app);
    int large = 0;
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_PICTURE && str_starts(cmd->picture.drawing, "covers/")) {
            CHECK(cmd->box.h <= cmd->box.w * 9 / 16 + 1);
            large += 6 * cmd->box.w * cmd->box.h > style->width_px * style->height_px;
        }
    }
    return large;
}

/* A centre made by the setup wizard has only two events. Their covers must grow to fill the
 * page. */
static void test_few_events_fill_the_page(int width_px, int height_px)
{
    static struct world world;
    world_open(&world, "kiosk-config", &world_measure, width_px, height_px);
    keep_sessions(&world, "calligraphy.2026-11-28", "rider-tea.2026-11-25");
    CHECK_INT(count_large_covers(&world), 2);
    CHECK(!has(&world, "days.all") && has(&world, "activities.mine") && has(&world, "by.kind"));
    keep_sessions(&world, "calligraphy.2026-11-28", "calligraphy.2026-11-28");
    CHECK_INT(count_large_covers(&world), 1);
    CHECK(!has(&world, "days.all"));
    /* With two sessions of one event, the second can be reached only through its day's button, so
     * that button must be shown. */
    keep_sessions(&world, "half-past-four.2026-11-24", "half-past-four.2026-11-25");
    CHECK(has(&world, "day.1"));
    world_close(&world);
}

static void test_a_running_session_is_listed(struct world *world)
{
    keep_sessions(world, "half-past-four.2026-11-24", "half-past-four.2026-11-25");
    struct session_info *today = world->app.model.agenda.items;
    today->mark = SESSION_CLOSED;
    today->starts_at = world->app.setup.now - MINUTE_S;
    CHECK(has(world, "session.half-past-four.2026-11-24") && shows(world, "正在进行"));
    CHECK(has(world, "session.half-past-four.2026-11-25") && shows(world, "1 项活动"));
    CHECK(shows(world, "1 场进行中"));
}

static void test_a_closed_session_leads_to_the_next(struct world *world)
{
    begin(world, SCREEN_SESSION, "law-thursday.2026-11-26");
    world->app.model.session.mark = SESSION_CLOSED;
    world->app.is_stale = true;
    CHECK(!has(world, "session.book") && has(world, "which.other"));
    CHECK_INT(count_large_covers(world), 1);
    touch(world, "which.next");
    CHECK_STR(world->app.model.session.id, "law-thursday.2026-12-03");
    CHECK(has(world, "session.book"));
}

static void test_the_result_names_a_party_of_one(struct world *world)
{
    begin(world, SCREEN_SESSION, "calligraphy.2026-11-28");
    CHECK_INT(count_large_covers(world), 1);
    touch(world, "session.book contact.none submit");
    CHECK(find_size(world, "1 位") > 0);
}

static int find_top(struct world *world, const char *words)
{
    const struct draw_list *list = app_frame(&world->app);
    for (const struct draw_cmd *cmd = list->cmds; cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_TEXT && strstr(cmd->text.utf8, words)) {
            return cmd->box.y;
        }
    }
    return -1;
}

static void test_a_daily_event_begins_with_its_time_and_price(struct world *world)
{
    begin(world, SCREEN_SERVICE, "haircut");
    app_go(&world->app, SCREEN_SERIES, "half-past-four");
    int weekly_y = find_top(world, "都来");
    int time_y = find_top(world, "16:30"), price_y = find_top(world, "免费");
    CHECK(time_y > 0 && time_y < weekly_y && price_y > 0 && price_y < weekly_y);
}

static void test_a_reprint_moves_nothing(struct world *world)
{
    begin(world, SCREEN_SESSION, "calligraphy.2026-12-05");
    touch(world, "session.book contact.none submit");
    const struct intent_answer booked = world->app.visit.submission.answer;
    scan(world, booked.qr);
    int time_y = find_top(world, "12月5"), button_y = find_top(world, "再打一张");
    touch(world, "print.again");
    CHECK(time_y > 0 && button_y > 0 && shows(world, "请取走小票"));
    CHECK_INT(find_top(world, "12月5"), time_y);
    CHECK_INT(find_top(world, "再打一张"), button_y);
}

/* Expects the page of a booking, whose bar has two buttons. */
static void test_a_tickets_labels_keep_clear_of_the_edges(struct world *world)
{
    constexpr int CLEAR_PX = 16;
    touch(world, "nav.large");
    const struct draw_list *list = app_frame(&world->app);
    const struct draw_cmd *button = draw_find_id(list, "ticket.cancel");
    int lines = 0;
    for (const struct draw_cmd *cmd = list->cmds; button && cmd < list->cmds + list->n; cmd++) {
        if (cmd->kind == DRAW_TEXT && !box_is_empty(box_intersect(cmd->box, button->box))) {
            CHECK(cmd->box.x >= button->box.x + CLEAR_PX &&
                  cmd->box.x + cmd->box.w <= button->box.x + button->box.w - CLEAR_PX);
            lines++;
        }
    }
    CHECK(lines > 0);
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    test_no_empty_day_is_offered(&world);
    test_another_date_keeps_the_party(&world);
    test_the_code_is_large_only_without_a_slip(&world, false);
    test_the_code_is_large_only_without_a_slip(&world, true);
    test_a_confidential_result_has_no_cover(&world);
    test_weeks_have_headings(&world);
    test_a_running_session_is_listed(&world);
    test_a_closed_session_leads_to_the_next(&world);
    test_several_dates_have_a_card(&world);
    test_waiting_has_a_card(&world);
    test_an_early_deadline_is_a_date(&world);
    test_every_page_leads_to_her_bookings(&world);
    world_close(&world);
    world_open(&world, "kiosk-config", &world_measure, 1920, 1080);
    test_every_page_leads_to_her_bookings(&world);
    world_close(&world);
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    test_the_result_names_a_party_of_one(&world);
    test_a_daily_event_begins_with_its_time_and_price(&world);
    test_a_reprint_moves_nothing(&world);
    test_a_tickets_labels_keep_clear_of_the_edges(&world);
    world_close(&world);
    test_few_events_fill_the_page(1080, 1920);
    test_few_events_fill_the_page(1920, 1080);
    return check_done();
}
