/* Tests the riders' check-in figures of a rest stop that has no area (grid): today, by day, by
 * month and by kiosk. */
#include <string.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "hub/web/today/scene.h"
#include "support/check.h"

static void wait_until(int month, int day, int32_t second)
{
    instant at = instant_of_day(day_of_date((struct date){2027, month, day}), second);
    pass(&home, (at - home.world.clock.wall) * 1000);
    world_settle(&home.world);
}

static void check_in(int kiosk, int n)
{
    for (int i = 0; i < n; i++) {
        struct verdict verdict;
        struct apply_context context = {.arrived_at = home.world.clock.wall};
        CHECK_INT(store_submit(home.world.kiosks[kiosk].store, OP_PRESENT, "{\"what\":\"rider\"}",
                               nullptr, &context, nullptr, &verdict),
                  OK);
    }
    world_settle(&home.world);
}

/* Returns the text between `from` and `until` on a staff page. Each call hires and signs in a new
 * clerk, because a login does not last for weeks. */
static const char *read_page(const char *station, const char *clerk, const char *path,
                             const char *from, const char *until)
{
    char badge[BADGE_CODE_SIZE];
    struct browser browser;
    begin(&browser, station, clerk, MEMBER_GREETER, badge);
    go(&browser, path);
    const char *words = read_words(cut(browser.html, from, until));
    close_browser(&browser);
    return words;
}

static void test_export(void)
{
    char badge[BADGE_CODE_SIZE];
    struct browser browser;
    begin(&browser, "demo", "liu", MEMBER_HEAD, badge);
    go(&browser, "/ledger/check-ins/2027-02?export=xlsx");
    CHECK(browser.status == OK_PAGE && str_starts(browser.html, "PK"));
    close_browser(&browser);
}

int main(void)
{
    world_start(&home.world, 2);
    counter_init(&home.world.hub.env, &home.world.hub.keys, &counter_costs_least, &home.counter);
    publish_rest_stop();
    wait_until(2, 2, 12 * HOUR_S);
    check_in(0, 4);
    wait_until(2, 28, DAY_S - 1);
    check_in(1, 1);
    wait_until(3, 1, 0);
    check_in(0, 2);
    wait_until(3, 2, 9 * HOUR_S);
    check_in(0, 1);
    check_in(1, 2);
    CHECK_STR(read_page("demo", "a", "", "id=\"check-ins\"", "</section>"),
              "骑手签到 最近一次 今天 9:00 按月看、导出 今天 3 人次 本月 5 人次 上月同期 4 人次 "
              "只记人次，不记是谁来过。 0 周三 0 周四 0 周五 0 周六 1 周日 2 周一 3 今天");
    CHECK_STR(read_page("demo", "b", "/ledger/check-ins", "<thead", "</table>"),
              "日期 人次 1 号机 2 号机 合计 5 3 2 3月2日 周二 3 1 2 3月1日 周一 2 2 0");
    CHECK_STR(read_page("demo", "c", "/ledger/check-ins/2027", "<tbody", "</table>"),
              "合计 10 7 3 2027年3月 5 3 2 2027年2月 5 4 1 2027年1月 0 0 0");
    CHECK(strstr(read_page("far", "d", "/ledger/check-ins", "<main", "</main>"), "没有人签到") !=
          nullptr);
    /* The comparison with "the same period last month" on 31 March must stop at February's end, and
     * not count days of March. */
    wait_until(3, 31, 9 * HOUR_S);
    CHECK_STR(read_page("demo", "e", "", "上月同期", "</dl>"), "上月同期 5 人次");
    test_export();
    stop(&home);
    arena_fini(&arena);
    return check_done();
}
