/* The navigation shows what a station uses, and each label is the title of its page. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "hub/web/today/scene.h"
#include "support/check.h"

#define SIDE "<nav class=\"side\""
#define LINK "href=\"/counter"

static const char *read_side(struct browser *browser, const char *path)
{
    go(browser, path);
    return read_words(cut(browser->html, SIDE, "</nav>"));
}

static void check_links(struct browser *browser, const char *markup, json_t *seen)
{
    for (const char *at = markup; (at = strstr(at, LINK)) != nullptr;) {
        at += strlen(LINK);
        const char *path = arena_strndup(&arena, at, strcspn(at, "\""));
        const char *inner = strchr(at, '>') + 1;
        char *label = arena_strndup(&arena, inner, (size_t)(strstr(inner, "</a>") - inner));
        char *count = strstr(label, "<span id=\"count");
        if (count != nullptr) {
            *count = '\0';
        }
        /* The navigation entry for the kiosk's screen is skipped, because its label covers all of
         * its tabs. */
        if (str_starts(path, "/studio") && count != nullptr) {
            continue;
        }
        const char *words = read_words(label), *name = arena_printf(&arena, "%s %s", path, words);
        if (json_object_get(seen, name) == nullptr) {
            json_object_set_new(seen, name, json_true());
            go(browser, path);
            CHECK_INT(browser->status, OK_PAGE);
            CHECK_STR(read_words(cut(browser->html, "<h1", "</h1>")), words);
            CHECK_STR(read_words(cut(browser->html, "<title>", " · ")), words);
            check_links(browser, cut(browser->html, "<nav class=\"sections", "</nav>"), seen);
        }
    }
}

static void check_titles(struct browser *browser, size_t least)
{
    for (int is_english = 1; is_english >= 0; is_english--) {
        json_auto_t *seen = json_object();
        browser->is_english = is_english;
        go(browser, is_english ? "/more?lang=en" : "/more?lang=zh");
        CHECK(says(browser, is_english ? "<h1>All pages" : "<h1>全部页面"));
        const char *page = arena_strdup(&arena, browser->html);
        check_links(browser, cut(page, SIDE, "</nav>"), seen);
        check_links(browser, cut(page, "<nav class=\"tabbar", "</nav>"), seen);
        check_links(browser, cut(page, "<ul class=\"rows", "</main>"), seen);
        printf("%zu labels\n", json_object_size(seen));
        CHECK(json_object_size(seen) >= least);
    }
}

static void test_titles(void)
{
    char badge[BADGE_CODE_SIZE];
    struct browser head, clerk;
    start_with_example();
    CHECK_INT(store_setting_set(home.world.hub.store, "phones", "on"), OK);
    begin(&head, "demo", "zhao", MEMBER_HEAD, badge);
    begin(&clerk, "riverside", "sun", MEMBER_GREETER, badge);
    check_titles(&head, 40);
    check_titles(&clerk, 12);
    go(&head, "/ledger/matching/list/resource");
    CHECK(strstr(cut(head.html, "<nav class=\"sections", "</nav>"), "/needs\" aria-current") !=
          nullptr);
    close_browser(&head);
    close_browser(&clerk);
    stop(&home);
}

static void test_rest_stop(void)
{
    char badge[BADGE_CODE_SIZE];
    struct browser keeper, far;
    start(&home);
    publish_rest_stop();
    begin(&keeper, "demo", "liu", MEMBER_HEAD, badge);
    begin(&far, "far", "sun", MEMBER_GREETER, badge);
    CHECK_STR(read_side(&far, ""),
              "远方 值班台 值班 今天 居民的事 叫号和签到 吹哨和应急 管理 开门和值班 全部页面");
    CHECK(strstr(far.html, "id=\"check-ins\"") == nullptr &&
          strstr(far.html, "id=\"things\"") == nullptr);
    CHECK(str_starts(
        read_side(&keeper, ""),
        "桥头 值班台 值班 今天 居民的事 1 骑手签到 借还和物资 吹哨和应急 管理 屏幕和公告"));
    CHECK(strstr(keeper.html, "今天的活动") == nullptr);
    CHECK_STR(read_words(cut(keeper.html, "id=\"things\"", "</ul>")),
              "站里的东西 清点、入库 微波炉 暂停使用 饮水 可以用 雨衣 12 / 12 件");

    go(&keeper, "/more");
    json_auto_t *seen = json_object();
    check_links(&keeper, cut(keeper.html, "本站没用到的", "</main>"), seen);
    CHECK(json_object_get(seen, "/tell 要通知的人") != nullptr);
    CHECK(strstr(read_side(&keeper, "/sessions"), "社区 活动和预约") != nullptr);
    close_browser(&keeper);
    close_browser(&far);
    stop(&home);
}

/* Tests the navigation after the station's last event is removed while somebody still has a booking
 * for it. */
static void test_open_work(void)
{
    char badge[BADGE_CODE_SIZE], ticket[TICKET_SIZE];
    struct browser keeper;
    start(&home);
    (void)link_book(&home.world.kiosks[0], large, 1, "demo-1", 1, ticket);
    world_settle(&home.world);
    publish_rest_stop();
    begin(&keeper, "demo", "liu", MEMBER_HEAD, badge);
    CHECK(strstr(read_side(&keeper, ""), "骑手签到 要通知的人 1 借还和物资") != nullptr);
    close_browser(&keeper);
    stop(&home);
}

int main(void)
{
    test_titles();
    test_rest_stop();
    test_open_work();
    arena_fini(&arena);
    return check_done();
}
