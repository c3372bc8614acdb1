/* 改菜单 on the counter's page, without a script. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "hub/form/pasted.h"
#include "hub/web/browser.h"
#include "support/check.h"

#define MENU "/studio/demo/tiles/menu/home"
#define NAME "/studio/demo/quick/menu/home/a/name"
#define TILE(id, name, target)                                                                     \
    "{\"id\":\"" id "\",\"icon\":\"bell\",\"name\":\"" name "\",\"target\":\"" target "\"}"

static struct counter_world home;
static char badge[BADGE_CODE_SIZE];

static void begin(struct browser *head)
{
    static const char rows[] =
        ",[\"station\",\"east\",{\"id\":\"east\",\"name\":\"EAST\",\"phone\":\"000\","
        "\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}}],"
        "[\"menu\",\"home\",{\"id\":\"home\",\"station\":\"demo\",\"audience\":\"resident\","
        "\"items\":[" TILE("a", "AA", "activities") "," TILE("b", "BB", "tickets") "]}]";
    memset(&home, 0, sizeof home);
    start(&home);
    fixture_publish_changed(home.world.hub.store, 2, NULL, NULL, rows);
    hire(&home, "zhao", MEMBER_HEAD, badge);
    *head = (struct browser){.home = &home};
    sign_in(head, badge, pin);
    follow(head);
}

static void end(struct browser *head)
{
    close_browser(head);
    stop(&home);
}

static void arrive(struct browser *browser)
{
    for (int n = 0; n < 4 && browser->status == 303; n++) {
        follow(browser);
    }
}

static void go(struct browser *browser, const char *path)
{
    look(browser, path);
    arrive(browser);
}

enum { FORM_SIZE = 1024 };

/* What a form of the page that is shown would send. */
static const char *form_of(const struct browser *browser, const char *more, char out[FORM_SIZE])
{
    const char *at = strstr(browser->html, "name=\"at\" value=\"");
    char path[200] = "", turn[48] = "";
    CHECK(
        at != NULL &&
        sscanf(
            at,
            "name=\"at\" value=\"%199[^\"]\"><input type=\"hidden\" name=\"turn\" value=\"%47[^\"]",
            path, turn) == 2);
    const char *draft = at != NULL ? strstr(at, "name=\"draft\" value=\"") : NULL;
    char permit[400] = "";
    if (draft != NULL && draft < strstr(at, "</form>")) {
        CHECK_INT(sscanf(draft, "name=\"draft\" value=\"%399[^\"]", permit), 1);
    }
    (void)snprintf(out, FORM_SIZE, "at=%s&turn=%s&draft=%s&%s", path, turn, permit, more);
    return out;
}

static void send_form(struct browser *browser, const char *form)
{
    post(browser, "/studio", form);
    CHECK_INT(browser->status, 303);
    arrive(browser);
}

static void press(struct browser *browser, const char *fields)
{
    char form[FORM_SIZE];
    send_form(browser, form_of(browser, fields, form));
}

static int64_t count(const char *sql)
{
    return world_int(home.world.hub.store, sql);
}

static int64_t renamed(void)
{
    return count("SELECT count(*) FROM content WHERE kind = 'menu' AND body LIKE '%<i>%'");
}

static void test_pasted(void)
{
    static const char *const cases[][3] = {
        /* as it came; as lines; as one line */
        {"\r\n \r\na\tb \r\n\r\n\r\n\r\n c\r\n\r\n", "a b\n\nc", "a b c"},
        {"\ufeffa\u200b\u00adb\u00a0\u00a0c\ufe0f\ufffc\x01", "ab c", "ab c"},
        {"a\vb\rc\u2028d", "a\nb\nc\nd", "a b c d"},
        {"\u3000\n\u3000\u3000甲\u3000\n\u3000\u3000乙", "\u3000\u3000甲\n\u3000\u3000乙",
         "甲\u3000\u3000\u3000乙"},
        {"\xff \u200b\n", "", ""},
    };
    struct arena arena = {0};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        CHECK_STR(pasted_tidy(cases[i][0], strlen(cases[i][0]), true, &arena), cases[i][1]);
        CHECK_STR(pasted_tidy(cases[i][0], strlen(cases[i][0]), false, &arena), cases[i][2]);
    }
    arena_fini(&arena);
}

static void test_published_and_taken_back(void)
{
    struct browser head;
    char form[FORM_SIZE];
    begin(&head);
    go(&head, MENU "/a");
    press(&head, "part=later");
    CHECK(strstr(head.html, "<b>BB") < strstr(head.html, "<b>AA"));
    go(&head, NAME);
    press(&head, "zh=%22%3E%3Ci%3Efar+too+long+for+a+tile&en=kept");
    CHECK(says(&head, "notice bad") && says(&head, "value=\"kept\""));
    CHECK(says(&head, "value=\"&quot;&gt;&lt;i&gt;far too long for a tile\""));
    press(&head, "zh=%3Ci%3E&en=");
    CHECK(says(&head, "<b>&lt;i&gt;</b>") && strstr(head.html, "<i>") == NULL);
    go(&head, "/studio/demo/review");
    form_of(&head, "part=publish", form);
    for (int click = 0; click < 2; click++) {
        send_form(&head, form);
        CHECK(says(&head, "已发布") && strstr(head.html, "<i>") == NULL);
    }
    CHECK_INT(count("SELECT count(*) FROM op WHERE kind = 'edit'"), 1);
    CHECK_INT(count("SELECT count(*) FROM draft"), 0);
    CHECK_INT(renamed(), 1);
    const char *link = strstr(head.html, "/studio/demo/back/_/");
    char path[100] = "";
    CHECK(link != NULL && sscanf(link, "%99[^\"]", path) == 1);
    go(&head, path);
    CHECK(says(&head, "没有一直显示的求助入口")); /* as in the review of this menu */
    press(&head, "part=back");
    CHECK(says(&head, "已撤回"));
    CHECK_INT(renamed(), 0);
    go(&head, "/studio/demo/daily");
    CHECK(says(&head, "href=\"/counter/sessions#matter\" data-part=\"off\""));
    end(&head);
}

static void test_rights(void)
{
    struct browser head, li = {.home = &home}, all = {.home = &home};
    begin(&head);
    CHECK(says(&head, "href=\"/counter/content\""));
    go(&head, NAME);
    press(&head, "zh=new");
    go(&head, "/studio/east");
    CHECK_INT(head.status, 403);

    sign_in(&li, home.badge, pin);
    follow(&li);
    CHECK(is_at_desk(&li) && strstr(li.html, "/counter/content\"") == NULL);
    CHECK(strstr(li.html, "/review") == NULL);
    go(&li, "/studio");
    CHECK_INT(li.status, 403);
    post(&li, "/studio", "at=demo/quick/menu/home/a/name&zh=mine");
    CHECK_INT(li.status, 403);
    post(&li, "/studio.try", "at=demo/quick/menu/home/a/name&zh=mine");
    CHECK_INT(li.status, 403);
    CHECK_INT(count("SELECT count(*) FROM draft"), 1);

    hire_at(&home, "", "sun", MEMBER_HEAD, badge);
    sign_in(&all, badge, pin);
    follow(&all);
    CHECK(says(&all, "/counter/studio/demo/review\"><span>S · zhao"));
    go(&all, "/studio");
    CHECK(all.status == 200 && says(&all, "href=\"/counter/ledger/at/east?to=/studio\""));
    go(&all, "/studio/east/");
    CHECK(all.status == 200 && says(&all, "EAST"));
    close_browser(&li);
    close_browser(&all);
    end(&head);
}

/* The session runs out while something is typed; the writer has no time. */
static void test_nothing_is_lost(void)
{
    struct browser head;
    begin(&head);
    go(&head, MENU);
    press(&head, "part=tile.a&onto=tile.b");
    go(&head, NAME);
    pass(&home, 31 * MINUTE_MS);
    press(&head, "zh=late");
    CHECK(says(&head, "您刚才写的字还在"));
    sign_in(&head, badge, pin);
    arrive(&head);
    CHECK(says(&head, "value=\"late\""));
    head.is_writer_busy = true;
    press(&head, "zh=late");
    CHECK(says(&head, "草稿没能存下") && says(&head, "去发布（2 处）"));
    go(&head, "/studio/demo/review");
    press(&head, "part=publish");
    CHECK(says(&head, "没能存下"));
    head.is_writer_busy = false;
    press(&head, "part=publish");
    CHECK(says(&head, "已发布"));
    end(&head);
}

/* Nothing goes out that its page did not show; one draft, wherever its member sits. */
static void test_two_tabs_and_two_browsers(void)
{
    struct browser head, other = {.home = &home};
    char publish[FORM_SIZE], write[FORM_SIZE];
    begin(&head);
    go(&head, MENU "/a");
    press(&head, "part=later");
    go(&head, "/studio/demo/review");
    form_of(&head, "part=publish", publish);
    go(&head, NAME);
    form_of(&head, "zh=orphan", write);
    go(&head, "/studio/demo/thing/menu/home/a");
    press(&head, "part=delete");
    send_form(&head, publish);
    CHECK(says(&head, "没有办"));
    CHECK_INT(count("SELECT count(*) FROM op WHERE kind = 'edit'"), 0);
    send_form(&head, write);
    CHECK(says(&head, "<p class=\"typed\">orphan</p>"));

    sign_in(&other, badge, pin);
    go(&other, "/studio/demo/quick/menu/home/b/name");
    press(&other, "zh=CC");
    go(&head, MENU);
    CHECK(says(&head, "<b>CC</b>") && strstr(head.html, "<b>AA") == NULL);

    /* Each takes the draft from the other, and gets its page without a redirect. */
    for (int i = 0; i < 4; i++) {
        struct browser *one = i % 2 == 0 ? &other : &head;
        look(one, MENU);
        CHECK_INT(one->status, 200);
        CHECK(says(one, "<b>CC</b>"));
    }
    close_browser(&other);
    end(&head);
}

static void test_a_review_outlasts_a_look_from_another_browser(void)
{
    struct browser desk, phone = {.home = &home};
    char publish[FORM_SIZE];
    begin(&desk);
    sign_in(&phone, badge, pin);
    go(&desk, MENU "/a");
    press(&desk, "part=later");
    go(&desk, "/studio/demo/review");
    form_of(&desk, "part=publish", publish);
    go(&phone, "/studio/demo/quick/menu/home/b/name");
    press(&phone, "zh=CC");
    send_form(&desk, publish);
    CHECK(says(&desk, "没有办"));
    CHECK_INT(count("SELECT count(*) FROM op WHERE kind = 'edit'"), 0);

    form_of(&desk, "part=publish", publish);
    go(&phone, "/content/notice/new?station=demo");
    CHECK_INT(phone.status, 200);
    send_form(&desk, publish);
    CHECK(says(&desk, "已发布"));
    CHECK_INT(count("SELECT count(*) FROM op WHERE kind = 'edit'"), 1);
    close_browser(&phone);
    end(&desk);
}

#define CLASS(id, weekday)                                                                         \
    ",[\"series\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\",\"name\":\"TAICHI\","         \
    "\"repeat\":{\"every\":\"week\",\"weekdays\":[\"" weekday "\"]},"                              \
    "\"starts\":\"09:00\",\"ends\":\"10:00\",\"capacity\":8}]"

static void test_two_classes_of_one_name(void)
{
    struct browser head;
    begin(&head);
    fixture_publish_changed(home.world.hub.store, 3, NULL, NULL,
                            CLASS("one", "fri") CLASS("two", "sat"));
    go(&head, "/sessions");
    CHECK(says(&head, "TAICHI · 11月27日 周五 9:00</option>"));
    CHECK(says(&head, "TAICHI · 11月28日 周六 9:00</option>"));
    end(&head);
}

int main(void)
{
    test_two_classes_of_one_name();
    test_pasted();
    test_published_and_taken_back();
    test_rights();
    test_nothing_is_lost();
    test_two_tabs_and_two_browsers();
    test_a_review_outlasts_a_look_from_another_browser();
    return check_done();
}
