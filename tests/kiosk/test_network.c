/* The network screen: Wi-Fi codes, who may join, the keyboard, and the diagnosis. */
#include "support/check.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "kiosk/app/alert.h"
#include "kiosk/app/network.h"
#include "kiosk/app/wifi_code.h"
#include "kiosk/screens/inspect.h"
#include "kiosk/screens/world.h"
#include "service/sync/client.h"

static void test_good_codes(void)
{
    static const struct {
        const char *code, *ssid, *password;
        enum wifi_security security;
        bool is_hidden;
    } cases[] = {
        {"WIFI:T:WPA;S:hall;P:12345678;;", "hall", "12345678", WIFI_WPA, false},
        {"WIFI:P:12345678;H:true;R:1;S:驿站;T:WPA2;", "驿站", "12345678", WIFI_WPA, true},
        {"WIFI:S:\\\"a\\;b\\,\\:\\\";P:\\\\ a\\b:c 1\\\\;;", "\"a;b,:\"", "\\ a\\b:c 1\\", WIFI_WPA,
         false},
        {"WIFI:S:\"ABCD\";T:SAE;P:\"1\";H:false;;", "ABCD", "1", WIFI_SAE, false},
        {"WIFI:S:cafe;T:nopass;P:ignored;;", "cafe", "", WIFI_OPEN, false},
        {"WIFI:S:100%;P:1234%3B78;;", "100%", "1234%3B78", WIFI_WPA, false},
        {"WIFI:S:%E7%A4%BE%E5%8C%BA%e9%a9%bf%E7%AB%99;P:1234%3B6%\\;;", "社区驿站", "1234;6%\\",
         WIFI_WPA, false},
        {"WIFI:S:cafe;T:;P:;;", "cafe", "", WIFI_OPEN, false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct wifi_join join;
        CHECK_INT(wifi_code_parse(cases[i].code, &join), JOIN_NONE);
        CHECK_STR(join.name.ssid, cases[i].ssid);
        CHECK_STR(join.password, cases[i].password);
        CHECK_INT(join.security, cases[i].security);
        CHECK_INT(join.is_hidden, cases[i].is_hidden);
    }
}

static void test_refused_codes(void)
{
    static const struct {
        const char *code;
        enum join_result result;
    } cases[] = {
        {"WIFI:T:WPA2-EAP;S:a;I:me;P:12345678;;", JOIN_ENTERPRISE},
        {"WIFI:T:WPA;S:a;E:PEAP;P:12345678;;", JOIN_ENTERPRISE},
        {"WIFI:T:WEP;S:a;P:12345;;", JOIN_WEP},
        {"WIFI:T:WPA;S:;P:12345678;;", JOIN_NOT_FOUND},
        {"WIFI:S:123456789012345678901234567890123;;", JOIN_NOT_FOUND},
        {"WIFI:", JOIN_BAD_CODE},
        {"WIFI:S:a;P:123456789", JOIN_BAD_CODE},
        {"WIFI:S:a;P:12345678\\;", JOIN_BAD_CODE},
        {"WIFI:S:a;P:12345678;;9;;", JOIN_BAD_CODE},
        {"WIFI:S:a;S:b;;", JOIN_BAD_CODE},
        {"WIFI:T:WPA;S:a;P:1234567;;", JOIN_BAD_CODE},
        {"WIFI:T:WPA;S:a;P:密码密码密码;;", JOIN_BAD_CODE},
        {"WIFI:T:WAPI;S:a;P:12345678;;", JOIN_BAD_CODE},
        {"wifi:t:wpa;s:HALL;p:12345678;;", JOIN_BAD_CODE},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct wifi_join join;
        CHECK_INT(wifi_code_parse(cases[i].code, &join), cases[i].result);
    }
}

static struct world *begin(bool is_enrolled)
{
    struct world *world = xalloc(sizeof *world);
    world_open(world, "tests/support/station", &world_measure, 1080, 1920);
    if (!is_enrolled) {
        world_event(world, (struct event){.kind = EVENT_LINK, .link.state = LINK_OFFLINE});
    }
    return world;
}

static void finish(struct world *world)
{
    world_close(world);
    free(world);
}

static void scan(struct world *world, const char *text)
{
    world_wait(world, 500);
    world_type(world, text, 4);
    world_type(world, "\n", 4);
}

static bool shows(struct world *world, const char *words)
{
    SCOPED_BUF tree = {};
    inspect_put_tree(&world->app, app_frame(&world->app), 0, &tree);
    return strstr(tree.data, words) != nullptr;
}

static bool remembers(const struct world *world, const char *text)
{
    const char *bytes = (const char *)&world->app;
    for (size_t at = 0; at + strlen(text) <= sizeof world->app; at++) {
        if (memcmp(bytes + at, text, strlen(text)) == 0) {
            return true;
        }
    }
    return false;
}

#define CODE "WIFI:T:WPA;S:Station;P:secret-word;;"

static void test_visitor_changes_nothing(void)
{
    struct world *world = begin(true);
    CHECK(world_tap(world, "#home.search"));
    scan(world, CODE);
    CHECK_STR(app_screen_name(&world->app), "scan");
    CHECK(world_tap(world, "#scan.close"));
    CHECK_STR(world_written(world, "field.search"), "");
    CHECK(!remembers(world, "secret"));
    world_wait(world, 60 * 60 * 1000);
    CHECK_INT(world->network_requests, 0);
    finish(world);
}

static void check_scan_is_idle(struct world *world, const char *screen)
{
    CHECK_STR(app_screen_name(&world->app), screen);
    scan(world, CODE);
    CHECK(!remembers(world, "secret") && !shows(world, "secret"));
    CHECK_INT(world->network_requests, 0);
    (void)world_tap(world, "#scan.close"); /* A kiosk that is out of use shows no dialog. */
}

static void test_visitor_on_other_screens(void)
{
    struct world *world = begin(true);
    world_hire(world, "wang", "王", MEMBER_HEAD);
    check_scan_is_idle(world, "home");
    CHECK(world_tap(world, "#nav.sos"));
    check_scan_is_idle(world, "sos");
    CHECK(world_tap(world, "#nav.back"));
    scan(world, world_badge);
    check_scan_is_idle(world, "sign_in");
    world_wait(world, 10 * 60 * 1000);
    check_scan_is_idle(world, "attract");
    struct link_news link = {.state = LINK_OFFLINE,
                             .problem = SYNC_RETIRED,
                             .is_refused = true,
                             .is_enrolled = true,
                             .has_content = true};
    world_event(world, (struct event){.kind = EVENT_LINK, .link = link});
    check_scan_is_idle(world, "enroll");
    world->app.setup.data_state = DATA_REPAIRED;
    link = (struct link_news){.state = LINK_OFFLINE, .is_enrolled = true};
    world_event(world, (struct event){.kind = EVENT_LINK, .link = link});
    check_scan_is_idle(world, "enroll");
    world->app.setup.data_state = DATA_NEEDS_RESTORE;
    world_event(world, (struct event){.kind = EVENT_LINK, .link.state = LINK_NONE});
    check_scan_is_idle(world, "enroll");
    finish(world);
}

static void sign_in(struct world *world, enum member_role role)
{
    world_hire(world, "wang", "王", role);
    scan(world, world_badge);
    for (const char *digit = world_pin; *digit != '\0'; digit++) {
        CHECK(world_tap(world, (char[]){'#', 'k', 'e', 'y', '.', *digit, '\0'}));
    }
    CHECK_STR(app_screen_name(&world->app), "desk");
}

static void test_sign_in_ends_during_a_join(void)
{
    struct world *world = begin(true);
    world->is_helper_slow = true;
    sign_in(world, MEMBER_HEAD);
    scan(world, CODE);
    world_wait(world, 3 * 60 * 1000);
    CHECK_STR(app_screen_name(&world->app), "attract");
    scan(world, "WIFI:S:Guests;;");
    world_event(world, (struct event){.kind = EVENT_NETWORK, .network = &world->network});
    CHECK_STR(world->joined.name.ssid, "Station");
    CHECK(world->network_requests == 1 && !remembers(world, "secret"));
    finish(world);
}

static void test_alarm_outlasts_a_join(void)
{
    struct world *world = begin(true);
    CHECK(world_tap(world, "#nav.sos") && world_tap(world, "#sos.call"));
    sign_in(world, MEMBER_HEAD);
    scan(world, CODE);
    CHECK(shows(world, "(W0)") && alert_is_waited_for(&world->app));
    world_wait(world, 3 * 60 * 1000);
    CHECK(!network_may_change(&world->app) && alert_is_waited_for(&world->app));
    finish(world);
}

static void test_only_the_manager_joins(void)
{
    for (enum member_role role = MEMBER_GREETER; role <= MEMBER_HEAD; role++) {
        struct world *world = begin(true);
        sign_in(world, role);
        app_go(&world->app, SCREEN_NETWORK, "");
        world_wait(world, 1);
        CHECK(shows(world, "192.168.1.23"));
        CHECK_INT(shows(world, "network.1"), role == MEMBER_HEAD);
        scan(world, CODE);
        CHECK_STR(world->joined.password, role == MEMBER_HEAD ? "secret-word" : "");
        finish(world);
    }
}

static void test_connected_only_while_true(void)
{
    struct world *world = begin(false);
    scan(world, CODE);
    CHECK(shows(world, "已连上 Station (W0)"));
    CHECK(!remembers(world, "secret"));
    world->network.networks[0].is_connected = false;
    world_wait(world, 11 * 1000);
    CHECK(shows(world, "没有连接") && !shows(world, "已连上"));
    world_wait(world, 10 * 60 * 1000);
    CHECK_STR(app_screen_name(&world->app), "enroll");
    int64_t requests = world->network_requests;
    world_wait(world, 60 * 60 * 1000);
    CHECK_INT(world->network_requests, requests);
    finish(world);
}

static void test_each_outcome_has_its_code(void)
{
    static const char *const codes[] = {"(W1)", "(W2)", "(W3)", "(W4)",
                                        "(W5)", "(W6)", "(W7)", "(W8)"};
    struct world *world = begin(false);
    CHECK(world_tap(world, "#enroll.network"));
    for (int result = JOIN_WRONG_PASSWORD; result <= JOIN_UNPROTECTED; result++) {
        world->network.result = (enum join_result)result;
        scan(world, CODE);
        CHECK(shows(world, codes[result - JOIN_WRONG_PASSWORD]) && !shows(world, "secret"));
    }
    finish(world);
}

static void test_slow_helper(void)
{
    struct world *world = begin(false);
    world->is_helper_slow = true;
    scan(world, CODE);
    scan(world, CODE);
    CHECK(shows(world, "(W9)") && world_tap(world, "#nav.back"));
    CHECK(world_tap(world, "#enroll.network") && shows(world, "(W9)"));
    CHECK_INT(world->network_requests, 1);
    world->network.command = NETWORK_JOIN;
    world->network.result = JOIN_WRONG_PASSWORD;
    world_event(world, (struct event){.kind = EVENT_NETWORK, .network = &world->network});
    CHECK(shows(world, "(W1)") && !remembers(world, "secret"));
    finish(world);
}

static void test_join_that_waits_outlasts_the_screen(void)
{
    struct world *world = begin(false);
    world->is_helper_slow = true;
    CHECK(world_tap(world, "#enroll.network"));
    scan(world, CODE);
    CHECK(shows(world, "(W9)") && world_tap(world, "#nav.back"));
    CHECK(world_tap(world, "#enroll.network") && shows(world, "正在连 Station"));
    CHECK(world_tap(world, "#nav.back"));
    CHECK_STR(world->joined.password, "");
    world->is_helper_slow = false;
    world_event(world, (struct event){.kind = EVENT_NETWORK, .network = &world->network});
    CHECK_STR(world->joined.password, "secret-word");
    CHECK(!remembers(world, "secret"));
    world_wait(world, 60 * 1000);
    CHECK_INT(world->network_requests, 2);
    finish(world);
}

static void answer_join(struct world *world, enum join_result result)
{
    world->network.result = result;
    world_event(world, (struct event){.kind = EVENT_NETWORK, .network = &world->network});
}

static void test_both_readings_are_tried(void)
{
    static const struct {
        const char *code, *ssid, *password;
        enum join_result result;
        int tries;
    } cases[] = {
        {"WIFI:S:a;P:secret%3Bword;;", "a", "secret;word", JOIN_WRONG_PASSWORD, 2},
        {"WIFI:S:%E9%A9%BF;P:secret%3Bword;;", "驿", "secret;word", JOIN_NOT_FOUND, 2},
        {"WIFI:S:%E6%E4;P:secret-word;;", "\xE6\xE4", "secret-word", JOIN_NOT_FOUND, 2},
        {"WIFI:S:a;P:secret%3Bword;;", "a", "secret%3Bword", JOIN_DONE, 1},
        {"WIFI:S:a%41;P:secret%3Bword;;", "a%41", "secret%3Bword", JOIN_WRONG_PASSWORD, 1},
        {"WIFI:S:a;P:secret-word%00;;", "a", "secret-word%00", JOIN_WRONG_PASSWORD, 1},
        {"WIFI:S:a;P:secret%word;;", "a", "secret%word", JOIN_WRONG_PASSWORD, 1},
    };
    struct world *world = begin(false);
    world->is_helper_slow = true;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        int64_t before = world->network_requests;
        for (int try = 0; try < cases[i].tries; try++) {
            /* The same Wi-Fi QR code is scanned again, as when the phone stays under the
             * scanner. */
            scan(world, cases[i].code);
            CHECK(shows(world, "(W9)"));
            answer_join(world, cases[i].result);
        }
        CHECK_INT(world->network_requests - before, cases[i].tries);
        CHECK_INT(world->app.network.result, cases[i].result);
        CHECK_STR(world->joined.name.ssid, cases[i].ssid);
        CHECK_STR(world->joined.password, cases[i].password);
        CHECK_INT(remembers(world, "secret"), cases[i].result == JOIN_NOT_FOUND);
    }
    finish(world);
}

static void tap_character(struct world *world, char c)
{
    static const char *const sets[] = {"#keys.lower", "#keys.upper", "#keys.signs"};
    char id[] = {'#', 'k', 'e', 'y', '.', c, '\0'};
    bool is_typed = false;
    for (size_t i = 0; i < 3 && !is_typed; i++) {
        is_typed = world_tap(world, c == ' ' ? "#key.space" : id) ||
                   (world_tap(world, sets[i]) && world_tap(world, id));
    }
    CHECK(is_typed);
}

static void test_keyboard_has_all_of_ascii(void)
{
    struct world *world = begin(false);
    CHECK(world_tap(world, "#enroll.network"));
    for (int first = ' '; first <= '~'; first += 48) {
        char password[49] = "";
        CHECK(world_tap(world, "#network.1"));
        CHECK(!world_tap(world, "#key.done") || shows(world, "field.wifi-password"));
        for (int i = 0; i < 48 && first + i <= '~'; i++) {
            password[i] = (char)(first + i);
            tap_character(world, password[i]);
        }
        CHECK_STR(world_written(world, "field.wifi-password"), "************");
        CHECK(world_tap(world, "#key.done"));
        CHECK_STR(world->joined.password, password);
    }
    CHECK(world_tap(world, "#network.other"));
    tap_character(world, 'x');
    CHECK(world_tap(world, "#key.done") && world_tap(world, "#key.done"));
    CHECK_STR(world->joined.name.ssid, "x");
    CHECK(world->joined.is_hidden && world->joined.security == WIFI_OPEN);
    finish(world);
}

static void test_diagnosis(void)
{
    struct world *world = begin(false);
    struct app *app = &world->app;
    CHECK(world_tap(world, "#enroll.network"));
    CHECK_INT(network_diagnose(app), DIAGNOSIS_UNTOLD);
    app->link.has_token = true;
    app->link.problem = SYNC_UNREACHABLE;
    static const enum diagnosis of[] = {DIAGNOSIS_SILENT, DIAGNOSIS_NAME, DIAGNOSIS_ROUTE,
                                        DIAGNOSIS_REFUSED, DIAGNOSIS_SILENT};
    for (app->link.failure = FAILURE_NONE; app->link.failure <= FAILURE_SILENT;
         app->link.failure++) {
        CHECK_INT(network_diagnose(app), of[app->link.failure]);
    }
    app->link.problem = SYNC_UNPROVED;
    CHECK_INT(network_diagnose(app), DIAGNOSIS_CERTIFICATE);
    app->setup.now = DAY_S;
    CHECK_INT(network_diagnose(app), DIAGNOSIS_CLOCK);
    app->link.state = LINK_ONLINE;
    CHECK_INT(network_diagnose(app), DIAGNOSIS_REACHED);
    app->network.news.addresses_len = 0;
    CHECK_INT(network_diagnose(app), DIAGNOSIS_NO_ADDRESS);
    app->network.news.has_link = false;
    CHECK_INT(network_diagnose(app), DIAGNOSIS_NO_LINK);
    app->link.is_hub_local = true;
    CHECK_INT(network_diagnose(app), DIAGNOSIS_REACHED);
    finish(world);
}

int main(void)
{
    test_good_codes();
    test_refused_codes();
    test_visitor_changes_nothing();
    test_visitor_on_other_screens();
    test_sign_in_ends_during_a_join();
    test_alarm_outlasts_a_join();
    test_only_the_manager_joins();
    test_connected_only_while_true();
    test_each_outcome_has_its_code();
    test_slow_helper();
    test_join_that_waits_outlasts_the_screen();
    test_keyboard_has_all_of_ascii();
    test_both_readings_are_tried();
    test_diagnosis();
    return check_done();
}
