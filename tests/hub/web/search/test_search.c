/* Tests the URLs of the search: that they reveal no search words, and that old and malformed ones
 * are handled. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "hub/web/browser.h"
#include "support/check.h"

static void test_address_hides_the_words(struct counter_world *home, struct browser *li)
{
    char address[256], path[300];
    struct browser other = {.home = home};
    post(li, "/search", "find=13800138000");
    CHECK(str_starts(li->location, "/counter/search?q=") && !strstr(li->location, "13800138000"));
    size_t len = strlen(li->location);
    post(li, "/search", "find=Wang");
    CHECK_INT(strlen(li->location), len);
    str_copy(address, sizeof address, li->location + strlen("/counter"));
    follow(li);
    CHECK(says(li, "找“Wang”") && says(li, "没有找到") && says(li, "<title>搜索 · "));
    CHECK(says(li, "改用电话后四位"));
    post(li, "/search", "find=4711");
    follow(li);
    CHECK(says(li, "没有找到") && strstr(li->html, "改用电话后四位") == nullptr);

    /* Another tab searches for something else, and the first search's URL is then opened again. */
    post(li, "/search", "find=Zhang");
    (void)snprintf(path, sizeof path, "%s&kind=%%3Cb%%3E&page=-1", address);
    look(li, path);
    CHECK(says(li, "找“Wang”") && strstr(li->html, "Zhang") == nullptr);

    look(&other, address);
    CHECK(!is_at_desk(&other) && strstr(other.html, "Wang") == nullptr);
    sign_in(&other, home->badge, pin);
    look(&other, address);
    CHECK(says(&other, "请再输一遍") && strstr(other.html, "Wang") == nullptr);
    close_browser(&other);
}

static void test_bad_input(struct browser *li)
{
    static const char *const addresses[] = {"/search?q=", "/search?q=zz", "/search?q=abc",
                                            "/search?q=%22%3E%3Cb%3E"};
    char fields[1024];
    for (size_t i = 0; i < sizeof addresses / sizeof addresses[0]; i++) {
        look(li, addresses[i]);
        CHECK(li->status == 200 && says(li, "请再输一遍"));
    }
    for (int digits = 200; digits <= 1000; digits += 800) {
        (void)snprintf(fields, sizeof fields, "find=%0*d", digits, 7);
        post(li, "/search", fields);
        follow(li);
        CHECK(says(li, "输的字太多了"));
    }
    post(li, "/search", "find=+");
    CHECK_STR(li->location, "/counter/search");
    post(li, "/search", "find=%3Cscript%3E%22");
    follow(li);
    CHECK(strstr(li->html, "<script>") == nullptr && says(li, "value=\"&lt;script&gt;&quot;\""));
}

static void test_slips(struct counter_world *home, struct browser *li)
{
    char fields[64], link[64], booked[TICKET_SIZE];
    (void)link_book(&home->world.kiosks[0], small, 1, "hub", 3, booked);
    world_settle(&home->world);
    (void)snprintf(fields, sizeof fields, "find=%s", home->ticket);
    (void)snprintf(link, sizeof link, "/counter/matter/%s", home->ticket);
    post(li, "/search", fields);
    CHECK_STR(li->location, link);
    (void)snprintf(fields, sizeof fields, "find=%s", booked);
    (void)snprintf(link, sizeof link, "/counter/slip/%s", booked);
    post(li, "/search", fields);
    follow(li);
    CHECK(says(li, link));
}

static void test_words_in_the_list(struct browser *li)
{
    char path[300];
    post(li, "/search", "find=H");
    (void)snprintf(path, sizeof path, "/requests%s", strchr(li->location, '?'));
    look(li, path);
    CHECK(says(li, "含“H”") && says(li, "<tbody>"));
    (void)snprintf(path, sizeof path, "/requests.xlsx%s", strchr(li->address, '?'));
    look(li, path);
    follow(li);
    CHECK(li->status == 200 && str_starts(li->html, "PK"));
    look(li, "/requests?q=abc");
    CHECK(says(li, "notice warn") && says(li, "<tbody>"));
    post(li, "/search", "find=nothing");
    (void)snprintf(path, sizeof path, "/requests%s", strchr(li->location, '?'));
    look(li, path);
    CHECK(says(li, "含“nothing”") && strstr(li->html, "<tbody>") == nullptr);
}

/* A booking that was never checked in is listed as ended once its session is past. The page also
 * tells a greeter that searching by name may not find requests. */
static void test_past_booking(struct counter_world *home, struct browser *li)
{
    post(li, "/search", "find=K");
    follow(li);
    CHECK(says(li, "约好了") && says(li, "按姓名和内容可能找不到"));
    pass(home, (int64_t)20 * 24 * 60 * MINUTE_MS);
    look(li, "");
    sign_in(li, home->badge, pin);
    follow(li);
    post(li, "/search", "find=K");
    follow(li);
    CHECK(says(li, "已结束") && strstr(li->html, "约好了") == nullptr);
}

int main(void)
{
    static struct counter_world home;
    struct browser li = {.home = &home};
    start(&home);
    sign_in(&li, home.badge, pin);
    look(&li, "/search");
    test_address_hides_the_words(&home, &li);
    test_bad_input(&li);
    test_words_in_the_list(&li);
    test_slips(&home, &li);
    test_past_booking(&home, &li);
    close_browser(&li);
    stop(&home);
    return check_done();
}
