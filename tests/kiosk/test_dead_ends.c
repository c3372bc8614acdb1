/* Checks that none of the example station's pages is a dead end. It is Tuesday, 24 November
 * 2026. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/alternatives.h"
#include "kiosk/screens/booking/days.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/visitor.h"
#include "lib/db/db.h"

static int64_t count_booked(struct world *world, const char *programme)
{
    return db_int(store_db(world->reader), -1,
                  "SELECT count(*) FROM booking WHERE programme = ?1 AND state = 'booked'", "s",
                  programme);
}

static void test_a_booking_moves_to_an_alternative(struct world *world)
{
    begin(world, SCREEN_SERVICE, "haircut");
    touch(world, "session.haircut-day.2026-12-10 session.book contact.none submit");
    const struct intent_answer booked = world->app.visit.submission.answer;
    scan(world, booked.qr);
    touch(world, "ticket.date");
    CHECK(shows(world, "修甲") && !shows(world, "别的日子都没有位子"));
    touch(world, "date.haircut-nails.2026-12-20 turn.any");
    CHECK(shows(world, "改好了") && shows(world, "修甲"));
    CHECK(prints(world, "修甲") && prints(world, "12月20日"));
    CHECK_INT(count_booked(world, "haircut-nails"), 1);
    CHECK_INT(count_booked(world, "haircut-day"), 0);
    begin(world, SCREEN_SESSION, "haircut-day.2026-12-10");
    CHECK_INT(world->app.model.session.facts.pool_left, 16);
    CHECK(!alternatives_allow_move(world->app.setup.catalogue, "haircut-day", "photo-class"));
    world_publish_changed(world, "kiosk-config", "series", "haircut-day",
                          "{\"contact\":{\"phone\":\"required\"}}");
    scan(world, booked.qr);
    touch(world, "ticket.date");
    CHECK(shows(world, "几点") && !has(world, "date.haircut-day.2026-12-10"));
}

static void test_later_weeks(struct world *world)
{
    begin(world, SCREEN_ACTIVITIES, "");
    for (int page = 0; page < 10 && !has(world, "session.haircut-day.2026-12-10"); page++) {
        touch(world, "nav.next");
    }
    touch(world, "session.haircut-day.2026-12-10");
    CHECK(has(world, "session.book"));
    SCOPED_ARENA arena = {};
    const struct canvas canvas = {.app = &world->app, .arena = &arena, .lang = LANG_ZH};
    CHECK_STR(days_lead(&canvas, WORLD_NOW + 5 * DAY_S), "周日");
    CHECK_STR(days_lead(&canvas, WORLD_NOW + 6 * DAY_S), "11/30");
    CHECK_STR(days_lead(&canvas, WORLD_NOW + 11 * DAY_S), "12/5");
}

static void test_a_labelled_item_says_how_to_borrow(struct world *world)
{
    begin(world, SCREEN_THING, "wheelchairs");
    CHECK(shows(world, "想借："));
    touch(world, "thing.call");
    CHECK_STR(app_screen_name(&world->app), "call");
    world->now = WORLD_NOW + 6 * HOUR_S;
    world_event(world, (struct event){.kind = EVENT_TIME});
    begin(world, SCREEN_THING, "wheelchairs");
    CHECK(shows(world, "想借：") && !has(world, "thing.call"));
}

static void test_a_policy_prints_without_questions(struct world *world)
{
    begin(world, SCREEN_PAGE, "old-age");
    int64_t slips = world->slips;
    touch(world, "policy.print");
    CHECK_INT(world->slips, slips + 1);
    CHECK(prints(world, "户口簿") && prints(world, "满 80 岁了") && prints(world, "这是举例"));
    CHECK(!prints(world, "还没到") && !prints(world, "您可以去申请"));
}

static void test_weak_results_offer_help(struct world *world)
{
    begin(world, SCREEN_SEARCH, "");
    finder_set(&world->app, "我怀孕八个月下面留了好多水");
    CHECK(has(world, "nav.sos"));
    finder_set(&world->app, "理发");
    CHECK(has(world, "search.call") && !has(world, "nav.sos"));
}

static void test_common_questions_get_an_answer_first(struct world *world)
{
    static const char *const rows[][2] = {
        {"丢钥匙", "lost-and-found"},
        {"捡", "lost-and-found"},
        {"丢", "lost-and-found"},
        {"lost keys", "lost-and-found"},
        {"医院", "find-doctor"},
        {"医院怎么走", "find-doctor"},
        {"health centre", "find-doctor"},
        {"hospital", "find-doctor"},
        {"陪我去医院复查", "escort"},
        {"垃圾分类", "sorting-waste"},
        {"recycling", "sorting-waste"},
        {"垃圾没人清", "looks"},
        {"register my address", "foreign-nationals"},
        {"热线", "help-lines"},
        {"常用电话", "help-lines"},
        {"派出所电话", "help-lines"},
        {"工会", "help-lines"},
        {"物业电话", "help-lines"},
        {"plumber's number", "help-lines"},
        {"工伤", "work-injury"},
        {"药店", "find-doctor"},
        {"买药", "find-doctor"},
        {"沙发", "sorting-waste"},
        {"sofa", "sorting-waste"},
        {"旧家具", "sorting-waste"},
        {"hammer", "toolboxes"},
        {"食堂", "where-to-eat"},
        {"fire drill", "fire-drill"},
        {"家里水管漏了", "home-repair"},
        {"换电", "battery"},
        {"学手机", "phone-lessons"},
    };
    begin(world, SCREEN_SEARCH, "");
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct finder *finder = &world->app.visit.finder;
        world->app.visit.lang = (unsigned char)rows[i][0][0] < 0x80 ? LANG_EN : LANG_ZH;
        finder_set(&world->app, rows[i][0]);
        CHECK_STR(finder->state == FINDER_FOUND ? finder->hits[0].id : rows[i][0], rows[i][1]);
    }
    world->app.visit.lang = LANG_EN;
    static const char *const lacking[] = {"parcel", "post office", "ladder", "electric drill"};
    for (size_t i = 0; i < sizeof lacking / sizeof lacking[0]; i++) {
        finder_set(&world->app, lacking[i]);
        CHECK(shows(world, "Nothing found"));
    }
    begin(world, SCREEN_PAGE, "residence");
    CHECK(shows(world, "24 小时内到派出所"));
}

static void test_staff_are_offered_while_they_are_in(struct world *world, bool is_staffed)
{
    begin(world, SCREEN_LENDING, "");
    CHECK_INT(has(world, "lending.ask"), is_staffed);
    begin(world, SCREEN_THING, "wheelchairs");
    CHECK_INT(shows(world, "帮您借"), is_staffed);
    begin(world, SCREEN_SEARCH, "");
    finder_set(&world->app, "乒乓球");
    CHECK_INT(has(world, "search.send"), !is_staffed);
    CHECK_INT(has(world, "search.call"), is_staffed);
    finder_set(&world->app, "骗子");
    CHECK(world_tap(world, "手写"));
    touch(world, "crisis.call");
    CHECK_STR(app_screen_name(&world->app), is_staffed ? "call" : "sos");
    CHECK(!shows(world, "您填的"));
}

static void test_the_hours_include_the_saturday_duty(struct world *world)
{
    begin(world, SCREEN_SEARCH, "");
    finder_set(&world->app, "几点开门");
    CHECK(shows(world, "周六 8:30–12:00"));
}

static void test_an_estate_alone_is_kept(struct world *world)
{
    begin(world, SCREEN_FORM, "rider-voice");
    touch(world, "field.words.locked form.next field.about.gate place.home place.fangji");
    CHECK(shows(world, "哪栋楼") && !shows(world, "不填"));
    touch(world, "form.next contact.none contact.agree");
    CHECK(shows(world, "纺机新村"));
    touch(world, "submit");
    CHECK_INT(db_int(store_db(world->reader), -1,
                     "SELECT count(*) FROM request WHERE kind = 'rider-voice' AND grid = 'g1'", ""),
              1);
}

static void test_an_earlier_number_stays_masked(struct world *world)
{
    begin(world, SCREEN_FORM, "rider-voice");
    world->app.visit.memo.contact =
        (struct draft_contact){.phone = "13800376021", .choice = PHONE_CHOICE_GIVEN};
    touch(world, "field.words.pay form.next field.about.rights contact.memo nav.back");
    CHECK(has(world, "field.phone") && shows(world, "**** 6021") && !shows(world, "0037"));
    touch(world, "key.delete");
    CHECK_STR(world->app.visit.draft.contact.phone, "");
}

static void test_a_station_says_that_it_names_no_worker(struct world *world)
{
    begin(world, SCREEN_PAGE, "grids");
    CHECK(has(world, "steward.find") && !shows(world, "还没公布"));
    const struct catalogue *catalogue = world->app.setup.catalogue;
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        ((struct grid *)&catalogue->grids[i])->written.steward.zh = "";
    }
    begin(world, SCREEN_PAGE, "grids");
    CHECK(!has(world, "steward.find") && shows(world, "还没公布"));
}

static void test_a_facility_leads_with_its_answer(struct world *world)
{
    begin(world, SCREEN_AMENITY, "toilet");
    const struct draw_list *list = app_frame(&world->app);
    const struct draw_cmd *broken = draw_find_id(list, "say.broken");
    CHECK(broken != nullptr && broken->node.trait != TRAIT_FILLED &&
          broken->box.w < list->window.w / 2);
    CHECK(find_size(world, "大厅右手边") > find_size(world, "坏了"));
}

static bool lists_monday(struct world *world)
{
    const struct draw_list *list = app_frame(&world->app);
    bool lists = false;
    for (const struct draw_cmd *cmd = nullptr;
         !lists && (cmd = draw_next_node(list, cmd)) != nullptr;) {
        lists = cmd->node.id != nullptr && strstr(cmd->node.id, ".2026-11-30") != nullptr;
    }
    return lists;
}

static void test_a_wide_list_has_the_whole_week(struct world *world)
{
    begin(world, SCREEN_ACTIVITIES, "");
    CHECK(!lists_monday(world));
    for (int page = 0; page < PAGES_MAX && !lists_monday(world); page++) {
        (void)world_tap(world, "#nav.next");
    }
    CHECK(lists_monday(world));
}

int main(void)
{
    static struct world world;
    text_init();
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    test_later_weeks(&world);
    test_a_facility_leads_with_its_answer(&world);
    test_an_estate_alone_is_kept(&world);
    test_an_earlier_number_stays_masked(&world);
    test_a_policy_prints_without_questions(&world);
    test_weak_results_offer_help(&world);
    test_common_questions_get_an_answer_first(&world);
    test_the_hours_include_the_saturday_duty(&world);
    test_staff_are_offered_while_they_are_in(&world, true);
    test_a_booking_moves_to_an_alternative(&world);
    test_a_labelled_item_says_how_to_borrow(&world);
    test_staff_are_offered_while_they_are_in(&world, false);
    test_a_station_says_that_it_names_no_worker(&world);
    world_close(&world);
    world_open(&world, "kiosk-config", &world_measure, 1280, 800);
    test_a_wide_list_has_the_whole_week(&world);
    world_close(&world);
    return check_done();
}
