/* Tests that a manager can dismiss a health warning, which stays hidden until it ends or
 * changes. */
#include <string.h>

#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/ctl.h"
#include "core/store/disk/location.h"
#include "features/health/dismissal.h"
#include "features/health/report.h"
#include "hub/web/today/scene.h"
#include "support/check.h"

/* A health check that warns on every test hub with the database engine in use, and the advice that
 * its warning shows. */
static enum health_check check;
static const char *advice;

constexpr int CONFLICT = 409;

static const char *find_warning(struct browser *browser)
{
    go(browser, "");
    if (strstr(cut(browser->html, "fold dismissed", "</details>"), advice) != nullptr) {
        return "dismissed";
    }
    return strstr(browser->html, advice) != nullptr ? "shown" : "absent";
}

static void press(struct browser *browser)
{
    go(browser, "");
    submit(browser, arena_printf(&arena, "value=\"%s/none", health_check_id(check)), "");
    CHECK_INT(browser->status, REDIRECT);
}

/* Reports the hub's health as its monitor does, but forces the warning to have this level and
 * variant. */
static void report(enum health_level level, const char *variant)
{
    struct store *store = home.world.hub.store;
    struct health health = {.store = store, .arena = &arena, .now = home.world.clock.wall};
    health_judge(&health, HEALTH_OF_ALL);
    CHECK(health_find(&health, check, "none") != nullptr);
    for (size_t i = 0; i < health.n; i++) {
        if (health.findings[i].check == check) {
            health.findings[i].level = level;
            health.findings[i].variant = variant;
        }
    }
    health_report(store, &health, false);
}

static void test_dismissing(struct browser *head, struct browser *far)
{
    CHECK_STR(find_warning(head), "shown");
    press(head);
    report(HEALTH_WARNING, nullptr);
    CHECK_STR(find_warning(head), "dismissed");
    CHECK_STR(find_warning(far), "shown");
    press(head);
    CHECK_STR(find_warning(head), "shown");
    go(head, "/admin/log");
    const char *log = read_words(cut(head->html, "<tbody", "</table>"));
    CHECK(strstr(log, arena_printf(&arena, "liu 关掉了提醒 %s", advice)) != nullptr);
    CHECK(strstr(log, arena_printf(&arena, "liu 恢复了提醒 %s", advice)) != nullptr);
}

static void test_returning(struct browser *head)
{
    for (enum health_level level = HEALTH_GOOD; level <= HEALTH_PROBLEM; level++) {
        press(head);
        CHECK_STR(find_warning(head), "dismissed");
        report(level, level == HEALTH_WARNING ? "changed" : nullptr);
        /* world_holds also rebuilds the tables from the op log and checks that they are
         * unchanged. */
        CHECK(world_holds(&home.world));
        CHECK_STR(find_warning(head), "shown");
    }
}

static void test_refusals(struct browser *head, struct browser *clerk)
{
    static const char *const forms[] = {
        "warning=channel/none//&move=dismiss", "warning=backup/none//&move=dismiss",
        "warning=offsite/none//&move=dismiss", "warning=reserve/none//&move=x", "move=dismiss"};
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        post(head, "/warning", forms[i]);
        CHECK_INT(head->status, CONFLICT);
    }
    post(clerk, "/warning", "warning=reserve/none//&move=dismiss");
    CHECK_INT(clerk->status, FORBIDDEN);
    CHECK_STR(find_warning(head), "shown");
    /* The warning that alarms reach no one appears only once. */
    CHECK(says(head, "unreachable") && strstr(head->html, "data-check=\"channel\"") == nullptr);
}

int main(void)
{
    char badge[BADGE_CODE_SIZE];
    struct browser head, far, clerk;
    start(&home);
    bool is_file = !location_is_postgres(store_path(home.world.hub.store));
    check = is_file ? HEALTH_RESERVE : HEALTH_STANDBY_HUB;
    advice = text_get(LANG_ZH, is_file ? MSG_DOCTOR_RESERVE_NONE : MSG_HEALTH_NO_STANDBY_HUB);
    publish_rest_stop();
    begin(&head, "demo", "liu", MEMBER_HEAD, badge);
    begin(&far, "far", "zhao", MEMBER_HEAD, badge);
    begin(&clerk, "demo", "sun", MEMBER_GREETER, badge);
    test_dismissing(&head, &far);
    test_returning(&head);
    test_refusals(&head, &clerk);
    close_browser(&head);
    close_browser(&far);
    close_browser(&clerk);
    stop(&home);
    arena_fini(&arena);
    return check_done();
}
