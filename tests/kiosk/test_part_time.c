/* Tests a station that is staffed only on Monday, Wednesday and Friday, and has no night phone.
 * Kiosk and phone must say that somebody is there, or will come, only when that is so. */
#include <string.h>

#include "base/scope.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/text.h"
#include "hub/public/ticket/phone.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/world.h"
#include "service/intent/field_limits.h"
#include "service/public/switch.h"
#include "support/check.h"

#define CONTENT "tests/support/station"
#define KEPT "{\"open\":\"6-22\",\"staffed\":\"10-14\"}"

static bool shows(struct world *world, const char *words)
{
    SCOPED_BUF text = {};
    dump_page(nullptr, app_frame(&world->app), &text);
    return strstr(text.data, words) != nullptr;
}

static void open_screen(struct world *world, enum screen_id screen, const char *ref)
{
    app_go(&world->app, screen, ref);
    world_event(world, (struct event){.kind = EVENT_TIME});
}

/* Files a report and checks whether the kiosk promises a time for it. A message reaches the group
 * chat either way. */
static void check_report(struct world *world, bool is_promised)
{
    static const char *const taps[] = {"#item.go",
                                       "#place.street",
                                       "#place.wutong-road",
                                       "#place.station",
                                       "#field.what.blocked",
                                       "#form.next",
                                       "#contact.none",
                                       "#submit"};
    SCOPED_ARENA arena = {};
    struct phone phone;
    open_screen(world, SCREEN_REQUEST, "fire-risk");
    CHECK_INT(shows(world, "现在没人值班，有危险请打 110"), !is_promised);
    for (size_t i = 0; i < sizeof taps / sizeof taps[0]; i++) {
        CHECK(world_tap(world, taps[i]));
    }
    CHECK_INT(shows(world, "2 小时内"), is_promised);
    CHECK_INT(shows(world, "11月27日 10:00 起有人"), !is_promised);
    const struct intent_answer *answer = &world->app.visit.submission.answer;
    phone_open(&phone, world->reader, nullptr, nullptr);
    phone.now = world->now;
    phone_get(&phone, arena_printf(&arena, "/T/%s.%s", answer->ticket, answer->token));
    CHECK_INT(phone_shows(&phone, "2 小时内"), is_promised);
    CHECK_INT(phone_shows(&phone, "现在没人值班"), !is_promised);
    phone_close(&phone);
}

static void check_help(struct world *world, bool is_staffed)
{
    open_screen(world, SCREEN_CALL, "");
    CHECK(shows(world, is_staffed ? "现在有人值班，到 14:00" : "明天 10:00 起有人"));
    open_screen(world, SCREEN_SOS, "");
    CHECK_INT(shows(world, "站里没人"), !is_staffed);
    CHECK(world_tap(world, "#sos.call"));
    /* An alarm is raised at any hour, even when the station is not staffed. */
    CHECK(world->app.model.alert.own != nullptr);
    CHECK_INT(shows(world, "值班电话"), is_staffed);
    CHECK_INT(shows(world, "请马上打 119、120 或 110"), !is_staffed);
}

static bool answers_with_hours(const struct phone *phone)
{
    return strstr(phone->body, "6:00–22:00") != nullptr;
}

static void check_search(struct world *world)
{
    static const char *const questions[] = {"几点开门", "你们几点关门", "jidiankaimen",
                                            "放假",     "春节开门吗",   "opening hours"};
    open_screen(world, SCREEN_SEARCH, "");
    for (size_t i = 0; i < sizeof questions / sizeof questions[0]; i++) {
        finder_set(&world->app, questions[i]);
        CHECK_INT(world->app.visit.finder.state, FINDER_FOUND);
        CHECK_STR(world->app.visit.finder.hits[0].id, "hours");
    }
    CHECK(world_tap(world, "#found.function.hours"));
    CHECK(shows(world, "这七天") && shows(world, "10:00–14:00 有人"));
    CHECK(shows(world, "节假日"));
    struct phone phone;
    CHECK_INT(public_switch_set(world->store, true), OK);
    phone_open(&phone, world->reader, nullptr, nullptr);
    phone_get(&phone, "/S/demo/services?q=几点开门");
    CHECK(answers_with_hours(&phone));
    phone_get(&phone, "/S/demo/services?q=理发");
    CHECK(phone_shows(&phone, "services/service/haircut") && !answers_with_hours(&phone));
    phone_close(&phone);
}

static void visit(enum weekday weekday)
{
    static struct world world;
    world_open(&world, CONTENT, &world_measure, 1080, 1920);
    world_publish_changed(&world, CONTENT, "station", "demo",
                          "{\"night_phone\":\"\",\"week\":{\"mon\":" KEPT ",\"wed\":" KEPT
                          ",\"fri\":" KEPT ",\"thu\":{\"open\":\"6-22\"}}}");
    world.now = instant_of_day(day_of_instant(WORLD_NOW) + (int)weekday - TUESDAY, 11 * HOUR_S);
    world_event(&world, (struct event){.kind = EVENT_TIME});
    CHECK(world_escalate(&world, "channel"));
    check_search(&world);
    open_screen(&world, SCREEN_REQUEST, "message");
    CHECK(shows(&world, "1 个值班日") && !shows(&world, "工作日"));
    open_screen(&world, SCREEN_REQUEST, "rider-voice");
    CHECK_INT(shows(&world, "12 小时"), weekday == WEDNESDAY);
    check_report(&world, weekday == WEDNESDAY);
    check_help(&world, weekday == WEDNESDAY);
    world_close(&world);
}

static void test_joining_a_team(void)
{
    static struct world world;
    world_open(&world, "kiosk-config", &world_measure, 1080, 1920);
    world_publish_changed(&world, "kiosk-config", "station", "demo",
                          "{\"week\":{\"mon\":" KEPT "}}");
    open_screen(&world, SCREEN_TEAM, "repair-group");
    CHECK(shows(&world, "3 个值班日内") && !shows(&world, "工作日"));
    world_close(&world);
}

static void test_days_on_offer(struct world *world)
{
    world_publish_changed(world, CONTENT, "station", "demo",
                          "{\"week\":{\"mon\":" KEPT
                          ",\"thu\":{\"open\":\"6-22\",\"staffed\":\"14-17\"},"
                          "\"sat\":{\"open\":\"6-22\",\"staffed\":\"9-12:30\"}}}");
    const struct catalogue *catalogue = world->app.setup.catalogue;
    day_number tuesday = day_of_instant(WORLD_NOW), days[FIELD_DAYS_MAX];
    struct field field = {.min = 1, .max = 3, .days = {.are_working = true}};
    CHECK_INT(field_list_days(&field, catalogue, "demo", tuesday, days), 3);
    CHECK(days[0] == tuesday + 2 && days[1] == tuesday + 4 && days[2] == tuesday + 6);
    CHECK_INT(field_offer_halfdays(&field, catalogue, "demo", WORLD_NOW),
              2 << 4 | 1 << 8 | 3 << 12);
    const struct term term = {
        .unit = TERM_WORKING_DAYS, .n = 2, .follows = "when", .days = field.days};
    CHECK_INT(day_of_instant(catalogue_due(catalogue, catalogue_find_station(catalogue, "demo"),
                                           &term, WORLD_NOW)),
              tuesday + 4);
    /* Staff's call to the resident is due on Saturday, after the last day that the date question
     * would offer, so the question offers the next day. */
    field = (struct field){.max = 3, .contact_days = 2};
    CHECK_INT(field_list_days(&field, catalogue, "demo", tuesday, days), 1);
    CHECK_INT(days[0], tuesday + 5);
    /* A service that comes only on an unstaffed weekday can still be asked for. */
    field = (struct field){.max = 1, .days = {.weekday_mask = 1 << WEDNESDAY, .are_working = true}};
    CHECK_INT(field_offer_halfdays(&field, catalogue, "demo", WORLD_NOW), 3 << 2);
}

static bool is_closed(const struct closure *closure, day_number day, bool is_afternoon)
{
    instant from = instant_of_day(day, (is_afternoon ? 14 : 9) * HOUR_S);
    return from < closure->until && closure->from < from + 3 * HOUR_S;
}

static void check_closure(const struct catalogue *catalogue, const struct closure *closure,
                          struct service_days service)
{
    const struct station *station = catalogue->stations;
    day_number today = day_of_instant(WORLD_NOW), days[FIELD_DAYS_MAX];
    const struct field field = {.min = 1, .max = 3, .days = service};
    const struct term term = {.unit = TERM_HOURS, .n = 48, .follows = "when", .days = service};
    size_t n = field_list_days(&field, catalogue, "demo", today, days);
    uint64_t offered = field_offer_halfdays(&field, catalogue, "demo", WORLD_NOW);
    CHECK(n > 0 && offered != 0);
    for (size_t i = 0; i < n; i++) {
        CHECK(!is_closed(closure, days[i], false) || !is_closed(closure, days[i], true));
    }
    for (int bit = 2; bit < 2 * 14; bit++) {
        const struct chosen_times chosen = {{{today + bit / 2, bit % 2 == 1}}, 1};
        bool is_off = is_closed(closure, chosen.all[0].day, chosen.all[0].is_afternoon);
        CHECK(!is_off || (offered >> bit & 1) == 0);
        /* An offline kiosk may still send a chosen half day that lies in the closure. The request
         * must then not fall due on a closed day. */
        day_number due =
            day_of_instant(catalogue_due_as_chosen(catalogue, station, &term, WORLD_NOW, &chosen));
        CHECK(!is_closed(closure, due, false) || !is_closed(closure, due, true));
    }
    const struct term leak = {.unit = TERM_HOURS, .n = 4};
    CHECK_INT(catalogue_due(catalogue, station, &leak, closure->from), closure->from + 4 * HOUR_S);
}

static void test_no_day_of_a_closure_is_on_offer(struct world *world)
{
    static const struct service_days services[] = {
        {0}, {.are_working = true}, {.weekday_mask = 1 << WEDNESDAY | 1 << SATURDAY}};
    struct closure closure = {};
    const struct notice notice = {.closure = &closure};
    struct station_period period = {.kind = CONTENT_NOTICE, .notice = &notice};
    struct catalogue catalogue = *world->app.setup.catalogue;
    struct station station = *catalogue_find_station(&catalogue, "demo");
    station.periods = &period;
    catalogue.stations = &station;
    catalogue.stations_len = 1;
    for (int first_h = 0; first_h < 3 * 24; first_h += 13) {
        for (int hours = 5; hours < 9 * 24; hours += 35) {
            period.from = closure.from =
                instant_of_day(day_of_instant(WORLD_NOW), first_h * HOUR_S);
            period.until = closure.until = closure.from + hours * (instant)HOUR_S;
            closure.is_shut = hours % 2 == 0;
            for (size_t i = 0; i < sizeof services / sizeof services[0]; i++) {
                check_closure(&catalogue, &closure, services[i]);
            }
        }
    }
}

static void test_a_service_opens_the_stations_form(struct world *world)
{
    world_publish_changed(world, CONTENT, "request", "rider-voice", "{\"replaces\":\"shared\"}");
    const struct catalogue *published = world->app.setup.catalogue;
    struct catalogue catalogue = *published;
    struct service service = *catalogue_find_service(published, "haircut-home");
    service.action_ref = "shared";
    catalogue.services = &service;
    catalogue.services_len = 1;
    world->app.setup.catalogue = &catalogue;
    open_screen(world, SCREEN_SERVICE, service.id);
    CHECK(world_tap(world, "#item.go"));
    CHECK_STR(world->app.visit.draft.ref, "rider-voice");
    world->app.setup.catalogue = published;
}

int main(void)
{
    static struct world world;
    text_init();
    test_joining_a_team();
    visit(WEDNESDAY);
    visit(THURSDAY);
    world_open(&world, CONTENT, &world_measure, 1080, 1920);
    test_no_day_of_a_closure_is_on_offer(&world);
    test_days_on_offer(&world);
    test_a_service_opens_the_stations_form(&world);
    world_close(&world);
    return check_done();
}
