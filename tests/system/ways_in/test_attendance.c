/* Tests that a visitor can be checked in by her slip, ticket number, phone number and card, on the
 * first and a later date of her booking, and by each staff role. Staff also tick a session's list
 * afterwards. */
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/staff/slip_code.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "features/stats/indicators/measure.h"
#include "kiosk/app/card.h"
#include "kiosk/app/screen.h"
#include "support/check.h"
#include "system/ways_in/kiosk.h"
#include "system/ways_in/web.h"

constexpr int WEEK_DAYS = 7;

static bool is_web_open;

#define CHECK_IN "value=\"check_in\""

struct held_slip {
    const char *programme, *number, *qr, *phone, *card;
};

/* ---- the kiosk ---- */

/* The visitor makes a card with her details, and uses it to book a session on every Tuesday.
 * Returns her slip. */
static struct held_slip book_weekly(const char *phone)
{
    const struct intent_answer *answer = &world.app.visit.submission.answer;
    come(nullptr);
    card_begin(&world.app);
    go(TEXT("field.name name.list key.王 field.address.1 name.done %s contact.agree card.save",
            phone));
    const char *card = TEXT("%s", answer->qr);
    come(card);
    app_go(&world.app, SCREEN_SESSION, name_session("talk", 0));
    go("session.course course.next submit");
    return (struct held_slip){"talk", TEXT("%s", answer->ticket), TEXT("%s", answer->qr), phone,
                              card};
}

/* ---- the desk ---- */

static void sign_in_as(enum member_role role)
{
    if (is_web_open) {
        web_close();
    }
    is_web_open = true;
    web_open(world.store, &world.env, &world.hub_keys,
             TEXT("%.*s%d", (int)strlen(world_badge) - 1, world_badge, 1 + (int)role), world_pin);
}

static void run_timers(void)
{
    bool has_changed = false;
    instant due = 0;
    hub_step(world.hub, &arena, nullptr, 0, nullptr, &has_changed, &due);
}

static void go_to_day(int day)
{
    world.now = WORLD_NOW + (instant)day * DAY_S;
    world_event(&world, (struct event){.kind = EVENT_TIME});
    world_wait(&world, 1000);
    sign_in_as(MEMBER_GREETER);
}

static const char *open_list(const char *programme, int day)
{
    world_wait(&world, 1000);
    return web_get(TEXT("/participants/%s", name_session(programme, day)));
}

static int64_t count_present(const char *programme, int day)
{
    return db_int(world.store->db, 0,
                  "SELECT count(*) FROM booking WHERE session = ?1 AND state = 'checked_in'", "s",
                  name_session(programme, day));
}

static const char *search(const char *form, const char *words)
{
    CHECK(words != nullptr);
    const char *field = "find=";
    for (const char *at = words != nullptr ? words : ""; *at != '\0'; at++) {
        field = TEXT("%s%%%02X", field, (unsigned char)*at);
    }
    world_wait(&world, 1000);
    (void)web_get("/guests");
    return web_send(form, field);
}

/* Checks that the check-in was recorded. The manager then takes it back, so that the next way of
 * checking in can use the same booking. */
static void expect_and_undo(const struct held_slip *slip, int day, const char *way)
{
    if (count_present(slip->programme, day) != 1) {
        check_fail("%s on day %d: no check-in by %s", slip->programme, day, way);
        return;
    }
    sign_in_as(MEMBER_HEAD);
    (void)open_list(slip->programme, day);
    CHECK(HAS(web_send("check_in_undo", ""), "到了 0 位"));
}

static void check_in_at_desk(const struct held_slip *slip, int day)
{
    static const char *const forms[] = {"id=\"guest\"", "/counter/search"};
    char number[NUMBER_SHOWN_SIZE], code[NUMBER_SHORT_SIZE];
    number_show(slip->number, number);
    slip_code_write(world.store, (struct slip_keys){.hub = &world.hub_keys}, slip->number, COPY_OWN,
                    code);
    const char *ways[] = {slip->qr, number, code, slip->phone, slip->phone + 7};
    bool is_confidential = str_equal(slip->programme, "advice");
    for (enum member_role role = MEMBER_GREETER; role <= MEMBER_HEAD; role++) {
        /* The last two cases are skipped for a confidential booking, because the search of all
         * records does not find it by a phone number. */
        for (size_t i = 0; i < (is_confidential ? 8U : 10U); i++) {
            sign_in_as(role);
            const char *page = search(forms[i / 5], ways[i % 5]);
            if (is_confidential) {
                CHECK(HAS(page, "面谈") && !HAS(page, "咨询"));
                CHECK_INT(HAS(page, "Zhaolan"), role == MEMBER_HEAD);
            }
            if (HAS(page, CHECK_IN)) {
                (void)web_send(CHECK_IN, "");
            }
            expect_and_undo(
                slip, day,
                TEXT("%s in %s as %s", ways[i % 5], forms[i / 5], member_role_word(role)));
        }
    }
}

static void check_in_every_way(const struct held_slip *slip, int day)
{
    come(slip->qr);
    expect_and_undo(slip, day, "the slip at the kiosk");
    come(slip->card);
    go("card.check_in");
    expect_and_undo(slip, day, "the card");
    check_in_at_desk(slip, day);
}

/* ---- the cases ---- */

static void test_a_confidential_booking_for_a_caller(void)
{
    sign_in_as(MEMBER_OFFICER);
    (void)web_get("/new/book/advice");
    const char *link =
        strstr(web_send("name=\"phone\"",
                        TEXT("phone=13900007788&f.name=Zhaolan&f.session=%s&f.seats=1&f.consent=1",
                             name_session("advice", 0))),
               "/slip/");
    CHECK(link != nullptr);
    if (link == nullptr) {
        return;
    }
    link = arena_strndup(&arena, link, strcspn(link, "\"#"));
    const char *number = link + strlen("/slip/");
    CHECK(HAS(web_get(link), "打印小票"));
    sign_in_as(MEMBER_GREETER);
    const char *page = web_get(link);
    CHECK(HAS(page, CHECK_IN) && !HAS(page, "打印小票") && !HAS(page, "Zhaolan") &&
          !HAS(page, "咨询"));
    page = web_get("/guests");
    CHECK(HAS(page, "讲座") && !HAS(page, "面谈"));
    check_in_at_desk(&(struct held_slip){"advice", number, number, "13900007788", nullptr}, 0);

    CHECK(HAS(web_get("/ledger/corrections"), "面谈"));
    sign_in_as(MEMBER_GREETER);
    (void)web_get(link);
    (void)web_send(CHECK_IN, "");
    page = web_get("/ledger/corrections");
    CHECK(HAS(page, "讲座") && !HAS(page, "面谈"));
    (void)web_get(TEXT("/ledger/corrections/check_in/one/%s", number));
    CHECK_INT(count_present("advice", 0), 1);
    (void)web_send("entry.undo", "");
    CHECK_INT(count_present("advice", 0), 0);
}

static void test_a_class_without_a_check_in(const struct held_slip *slip)
{
    world_publish_changed(&world, WAYS_CONTENT, "series", "talk",
                          "{\"no_show_minutes\":0,\"opens_days\":30}");
    come(slip->qr);
    CHECK(HAS(read_screen(), "#ticket.done"));
    const struct draw_list *frame = app_frame(&world.app);
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(frame, cmd)) != nullptr;) {
        if (cmd->node.trait == TRAIT_FILLED) {
            CHECK_STR(cmd->node.id, "ticket.arrive");
        }
    }
    CHECK_INT(count_present("talk", WEEK_DAYS), 0);
    go("ticket.arrive");
    expect_and_undo(slip, WEEK_DAYS, "her word at the kiosk");
}

static int64_t read_figure(enum measure measure)
{
    struct count *count = count_begin(world.store, &world.hub_keys, "demo", world.now, &arena);
    day_number first = day_of_date((struct date){2026, 11, 1});
    const struct reading *reading =
        measure_read(count, measure, (struct months){.first = first, .last = first + 29});
    int64_t sum = 0;
    for (size_t i = 0; i < reading->n; i++) {
        sum += reading->rows[i].n;
    }
    return sum;
}

/* After a session is over, staff tick an absent visitor as having come. That must work although the
 * session was full, and must not check in the next date on her slip. */
static void test_ticking_the_next_day(void)
{
    CHECK_INT(read_figure(MEASURE_EVENTS), 0);
    (void)open_list("talk", 0);
    CHECK(HAS(web_send("/counter/there", ""), "到了 1 位"));
    CHECK(HAS(web_send("/counter/there", ""), "到了 2 位"));
    world.now += 2 * HOUR_S;
    run_timers();
    sign_in_as(MEMBER_GREETER);
    CHECK(HAS(open_list("talk", 0), "未到"));
    CHECK(HAS(web_send(CHECK_IN, ""), "到了 3 位"));
    CHECK_INT(count_present("talk", WEEK_DAYS), 0);
    CHECK_INT(read_figure(MEASURE_EVENTS), 1);
    CHECK_INT(read_figure(MEASURE_ATTENDANCE), 3);
    CHECK_INT(
        db_int(world.store->db, -1, "SELECT count(*) FROM staff_item WHERE kind = 'excess'", ""),
        0);

    struct verdict verdict;
    CHECK_INT(store_submit(world.store, OP_RECAP,
                           "{\"by\":\"head\",\"station\":\"demo\",\"event\":\"talk.2026-11-24\","
                           "\"date\":\"2026-11-24\",\"came\":9,\"minutes\":60,\"version\":1,"
                           "\"words\":\"\",\"teams\":[]}",
                           nullptr,
                           &(struct apply_context){.arrived_at = world.now, .by_staff = true},
                           nullptr, &verdict),
              OK);
    CHECK(HAS(web_send("/counter/there", ""), "记了 9 位"));
    CHECK_INT(read_figure(MEASURE_EVENTS), 1);
    CHECK_INT(read_figure(MEASURE_ATTENDANCE), 9);

    CHECK_INT(
        store_submit(world.store, OP_SUPPLEMENT,
                     "{\"by\":\"head\",\"station\":\"demo\",\"figure\":\"attendance\",\"n\":2,"
                     "\"first\":\"2026-11-24\",\"last\":\"2026-11-24\",\"grid\":\"\","
                     "\"words\":\"Paper\"}",
                     nullptr, &(struct apply_context){.arrived_at = world.now, .by_staff = true},
                     nullptr, &verdict),
        OK);
    CHECK(HAS(open_list("talk", 0), "已经补录了 2 人次"));

    const char *page = open_list("talk", WEEK_DAYS);
    CHECK(HAS(page, "约好了") && !HAS(page, CHECK_IN) && !HAS(page, "加一位没报名的"));
}

static void test_all_dates_on_one_page(const struct held_slip *slip)
{
    struct slip_date dates[BOOKING_DATES_MAX] = {};
    CHECK_INT(query_dates(world.store, slip->number, dates), 5);
    sign_in_as(MEMBER_HEAD);
    (void)web_get(TEXT("/slip/%s", dates[2].ticket));
    CHECK(HAS(web_send("/counter/cancel", ""), "12月8日"));
    (void)web_get(TEXT("/sessions/off/%s", name_session("talk", 3 * WEEK_DAYS)));
    (void)web_send("session_off", "why=0&note=Snow");
    run_timers();
    const char *page = web_get(TEXT("/slip/%s", slip->number));
    CHECK(HAS(page, "12月8日") && HAS(page, "工作人员取消") && HAS(page, "12月22日"));
    CHECK(HAS(page, "驿站取消了这一场 · Snow"));
}

static void test_an_event_without_bookings(void)
{
    world_publish_changed(&world, WAYS_CONTENT, "series", "talk",
                          "{\"no_show_minutes\":0,\"by_phone\":false,\"capacity\":0}");
    go_to_day(31);
    (void)open_list("talk", 31);
    CHECK(HAS(web_send("/counter/there", ""), "到了 1 位"));
    CHECK(HAS(open_list("talk", 0), "接着签到"));
    go_to_day(32);
    const char *page = open_list("talk", 0);
    CHECK(HAS(page, "已签到") && !HAS(page, "加一位没报名的"));
}

int main(void)
{
    text_init();
    world_open(&world, WAYS_CONTENT, &world_measure, 1080, 1920);
    world.maker.hub_keys = &world.hub_keys;
    for (enum member_role role = MEMBER_GREETER; role <= MEMBER_HEAD; role++) {
        world_hire(&world, member_role_word(role), "Li", role);
    }
    world_publish_changed(&world, WAYS_CONTENT, "series", "talk",
                          "{\"opens_days\":30,\"capacity\":1,\"party_max\":1}");
    struct held_slip slip = book_weekly("13800005566");
    check_in_every_way(&slip, 0);
    test_a_confidential_booking_for_a_caller();
    go_to_day(1);
    test_ticking_the_next_day();
    go_to_day(WEEK_DAYS);
    check_in_every_way(&slip, WEEK_DAYS);
    test_a_class_without_a_check_in(&slip);
    test_all_dates_on_one_page(&slip);
    test_an_event_without_bookings();
    bool is_same = false;
    char difference[128] = "";
    CHECK_INT(store_rebuild(world.store, &is_same, difference, sizeof difference), OK);
    CHECK_STR(is_same ? "" : difference, "");
    web_close();
    world_close(&world);
    arena_fini(&arena);
    return check_done();
}
