/* Tests what a manager may do on the page 人员和设备 (staff and devices), and what no account may
 * do. */
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/fleet/manage.h"
#include "core/migrations/migrations.h"
#include "core/staff/account.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "hub/web/browser.h"
#include "hub/web/sessions/watch_cookie.h"
#include "support/check.h"

struct stage {
    struct counter_world home;
    struct store *hub;
    struct browser head; /* The browser of wang, the manager of the station "demo". */
    char badge[BADGE_CODE_SIZE];
};

static void sign_in_new(struct stage *stage, struct browser *browser, const char *station,
                        const char *id, enum member_role role)
{
    char badge[BADGE_CODE_SIZE];
    *browser = (struct browser){.home = &stage->home};
    hire_at(&stage->home, station, id, role, badge);
    sign_in(browser, badge, pin);
    look(browser, "/more");
}

static void begin(struct stage *stage)
{
    start(&stage->home);
    stage->hub = stage->home.world.hub.store;
    stage->head = (struct browser){.home = &stage->home};
    hire(&stage->home, "wang", MEMBER_HEAD, stage->badge);
    sign_in(&stage->head, stage->badge, pin);
    look(&stage->head, "/admin");
}

static void end(struct stage *stage)
{
    close_browser(&stage->head);
    stop(&stage->home);
}

static int64_t count_ops(const struct stage *stage)
{
    /* `read` ops are not counted, because even a refused attempt to view a page is recorded as
     * one. */
    return world_int(stage->hub, "SELECT count(*) FROM op WHERE kind <> 'read'");
}

/* Copies the page's text from the end of `mark` to the next tag or quote, or "" if the page lacks
 * `mark`. */
static void read_after(const struct browser *browser, const char *mark, char *out, size_t size)
{
    const char *at = strstr(browser->html, mark);
    at = at != nullptr ? at + strlen(mark) : "";
    (void)snprintf(out, size, "%.*s", (int)strcspn(at, "<\""), at);
}

struct secrets {
    char code[BADGE_CODE_SIZE], pin[PIN_SIZE];
};

static struct secrets read_secrets(const struct browser *browser)
{
    struct secrets secrets;
    read_after(browser, "id=\"badge-code\">", secrets.code, sizeof secrets.code);
    read_after(browser, "id=\"badge-pin\" class=\"number\">", secrets.pin, sizeof secrets.pin);
    return secrets;
}

static bool can_sign_in(struct stage *stage, const char *code, const char *typed_pin)
{
    struct browser browser = {.home = &stage->home};
    sign_in(&browser, code, typed_pin);
    follow(&browser);
    bool is_in = is_at_desk(&browser);
    close_browser(&browser);
    return is_in;
}

/* Writes to `out` the form fields together with the hidden `version` of the page's form, so that
 * the test can send the same form several times. */
static void keep_form(const struct browser *browser, const char *fields, char *out, size_t size)
{
    char version[ADMIN_VERSION_SIZE];
    read_after(browser, "name=\"version\" value=\"", version, sizeof version);
    (void)snprintf(out, size, "version=%s&%s", version, fields);
}

static struct member find(const struct stage *stage, const char *id)
{
    struct member member = {};
    CHECK(member_find(stage->hub, id, &member));
    return member;
}

static void test_a_badge_is_made_and_shown_once(void)
{
    static struct stage stage;
    struct browser *head = &stage.head;
    begin(&stage);
    int64_t ops = count_ops(&stage);
    post(head, "/admin/add", "turn=1&name=+He+&role=officer");
    post(head, "/admin/add", "turn=1&name=+He+&role=officer"); /* a double click */
    CHECK(str_starts(head->location, "/counter/admin/badge/s"));
    head->is_by_itself = true;
    follow(head);
    CHECK_STR(read_secrets(head).code, "");
    head->is_by_itself = false;
    char page[sizeof head->address];
    str_copy(page, sizeof page, head->address);
    look(head, page);
    struct secrets secrets = read_secrets(head);
    CHECK(strlen(secrets.code) == BADGE_CODE_SIZE - 1 && pin_is_usable(secrets.pin));
    look(head, page);
    CHECK(strstr(head->html, secrets.code) == nullptr && says(head, "没有留底"));
    post(head, "/admin/add", "turn=1&name=+He+&role=officer");
    CHECK_INT(count_ops(&stage), ops + 1);
    CHECK_STR(find(&stage, strrchr(page, '/') + 1).name, "He");
    CHECK_INT(db_int(stage.hub->db, -1, "SELECT count(*) FROM op WHERE instr(body, ?1) > 0", "s",
                     secrets.code),
              0);
    look(head, "/admin");
    CHECK(says(head, "还没有使用记录"));
    CHECK(can_sign_in(&stage, secrets.code, secrets.pin));
    end(&stage);
}

static void test_mistakes_keep_the_form(void)
{
    static struct stage stage;
    struct browser *head = &stage.head;
    begin(&stage);
    int64_t ops = count_ops(&stage);
    post(head, "/admin/add", "turn=1&name=li&role=officer");
    CHECK(says(head, "已经有这个名字") && says(head, "value=\"officer\" required checked"));
    post(head, "/admin/add", "turn=2&name=%E3%80%80+&role=head");
    CHECK(says(head, "请写一个称呼"));
    post(head, "/admin/add",
         "turn=3&name=%3Cb%3E456789012345678901234567890123456789012345678&role=head");
    CHECK(says(head, "请写一个称呼") && says(head, "value=\"&lt;b&gt;4567"));
    post(head, "/admin/add", "turn=4&name=He&role=king");
    CHECK(says(head, "请选一个角色") && says(head, "value=\"He\""));
    head->is_writer_busy = true;
    post(head, "/admin/add", "turn=5&name=He&role=head");
    follow(head);
    CHECK(says(head, "服务器正忙") && says(head, "value=\"He\"") &&
          says(head, "value=\"head\" required checked"));
    look(head, "/admin/add"); /* in another tab */
    CHECK(strstr(head->html, "value=\"He\"") == nullptr);
    post(head, "/admin/name/demo-1", "name=Lobby");
    follow(head);
    CHECK(says(head, "服务器正忙") && says(head, "value=\"Lobby\""));
    CHECK_INT(count_ops(&stage), ops);
    end(&stage);
}

static void test_a_kept_form_hides_no_later_change(void)
{
    static struct stage stage;
    struct browser *head = &stage.head;
    char kept[sizeof head->address];
    begin(&stage);
    look(head, "/admin/staff/li");
    head->is_writer_busy = true;
    submit(head, "name=\"version\"", "name=Early&role=officer");
    follow(head);
    CHECK(says(head, "value=\"Early\"") && says(head, "value=\"officer\" required checked"));
    str_copy(kept, sizeof kept, head->address);
    head->is_writer_busy = false;
    submit(head, "name=\"version\"", "name=Late&role=greeter");
    CHECK_STR(find(&stage, "li").name, "Late");
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM form_draft"), 0);
    look(head, kept);
    CHECK(says(head, "value=\"Late\""));
    end(&stage);
}

static bool has_watch(struct stage *stage, struct html *page, const char *cookie)
{
    struct member member;
    const char *station = nullptr;
    return watch_cookie_read(page, &stage->home.world.hub.keys, cookie, &member, &station);
}

static void test_ending_closes_her_browser(void)
{
    static struct stage stage;
    SCOPED_ARENA arena = {};
    struct browser hers;
    begin(&stage);
    sign_in_new(&stage, &hers, "demo", "zhao", MEMBER_OFFICER);
    struct member member = find(&stage, "zhao");
    struct html page = {&arena, stage.hub, .now = stage.home.world.clock.wall};
    const char *cookie =
        arena_printf(&arena, WATCH_COOKIE "=%s",
                     watch_cookie_make(&page, &stage.home.world.hub.keys, &member, "demo"));
    look(&hers, "");
    CHECK(is_at_desk(&hers) && has_watch(&stage, &page, cookie));
    post(&stage.head, "/admin/end/zhao", "");
    look(&hers, "");
    CHECK(!is_at_desk(&hers) && !has_watch(&stage, &page, cookie));
    look(&stage.head, "");
    CHECK(is_at_desk(&stage.head));
    close_browser(&hers);
    end(&stage);
}

static void test_changing_renewing_and_ending(void)
{
    static struct stage stage;
    struct browser *head = &stage.head;
    char form[128], stale[128];
    begin(&stage);
    look(head, "/admin/staff/li");
    keep_form(head, "name=Li&role=officer", form, sizeof form);
    keep_form(head, "name=Old&role=greeter", stale, sizeof stale);
    post(head, "/admin/staff/li", form);
    post(head, "/admin/staff/li", form);
    CHECK_STR(head->location, "/counter/admin?done=saved");
    post(head, "/admin/staff/li", stale);
    CHECK(strstr(head->location, "why=changed_meanwhile") != nullptr);
    CHECK(find(&stage, "li").role == MEMBER_OFFICER && can_sign_in(&stage, stage.home.badge, pin));

    look(head, "/admin/renew/li");
    keep_form(head, "", form, sizeof form);
    post(head, "/admin/renew/li", form);
    follow(head);
    struct secrets secrets = read_secrets(head);
    post(head, "/admin/renew/li", form); /* the browser sends it again */
    follow(head);
    CHECK_STR(read_secrets(head).code, "");
    CHECK(can_sign_in(&stage, secrets.code, secrets.pin));
    CHECK(!can_sign_in(&stage, stage.home.badge, pin));

    post(head, "/admin/end/li", "");
    CHECK(!can_sign_in(&stage, secrets.code, secrets.pin));
    /* resending the form from an old tab must not reopen the ended account */
    post(head, "/admin/renew/li", form);
    CHECK(!find(&stage, "li").is_active);
    look(head, "/admin/renew/li");
    submit(head, "/admin/renew/li", "");
    follow(head);
    secrets = read_secrets(head);
    CHECK(can_sign_in(&stage, secrets.code, secrets.pin));
    CHECK_STR(find(&stage, "li").name, "Li");
    end(&stage);
}

static void test_nobody_locks_themselves_out(void)
{
    static struct stage stage;
    struct browser *head = &stage.head;
    char form[128];
    begin(&stage);
    post(head, "/admin/end/wang", "");
    CHECK_STR(head->location, "/counter/admin/end/wang?why=own_account");
    look(head, "/admin/staff/wang");
    submit(head, "/admin/staff/wang", "name=wang&role=officer");
    CHECK(says(head, "role=\"alert\">不能停用自己") && find(&stage, "wang").role == MEMBER_HEAD);

    look(head, "/admin/renew/wang");
    submit(head, "/admin/renew/wang", "");
    follow(head);
    struct secrets secrets = read_secrets(head);
    (void)snprintf(form, sizeof form, "badge=%s&pin=000000", secrets.code);
    post(head, "/admin/badge/wang", form);
    CHECK_STR(head->location, "/counter/admin/badge/wang?why=wrong_badge");
    CHECK(can_sign_in(&stage, stage.badge, pin) && !can_sign_in(&stage, secrets.code, secrets.pin));
    (void)snprintf(form, sizeof form, "badge=%s&pin=%s", secrets.code, secrets.pin);
    post(head, "/admin/badge/wang", form);
    CHECK(can_sign_in(&stage, secrets.code, secrets.pin) && !can_sign_in(&stage, stage.badge, pin));

    /* Two managers end each other's accounts at the same moment. */
    hire(&stage.home, "zhao", MEMBER_HEAD, stage.badge);
    struct member wang = find(&stage, "wang"), zhao = find(&stage, "zhao");
    enum admin_refusal refusal;
    CHECK_INT(
        account_submit(stage.hub, &(struct account_change){ACCOUNT_END, &wang, &zhao}, &refusal),
        OK);
    CHECK_INT(refusal, ADMIN_ALLOWED);
    CHECK_INT(
        account_submit(stage.hub, &(struct account_change){ACCOUNT_END, &zhao, &wang}, &refusal),
        OK);
    CHECK_INT(refusal, ADMIN_NO_RIGHT);
    end(&stage);
}

static void check_refused(struct browser *browser, const char *page, const char *id, bool has_form)
{
    char path[96];
    (void)snprintf(path, sizeof path, "/admin%s%s", page, id);
    look(browser, path);
    CHECK_INT(browser->status, 403);
    if (has_form) {
        post(browser, path, "turn=1&name=x&role=head&works_at=other");
        CHECK_INT(browser->status, 403);
    }
}

static void test_no_power_over_others(void)
{
    static const char *const about_staff[] = {"/staff/", "/renew/", "/end/", "/badge/"};
    static struct stage stage;
    struct browser other, officer, street, *head = &stage.head;
    begin(&stage);
    sign_in_new(&stage, &other, "other", "qian", MEMBER_HEAD);
    sign_in_new(&stage, &officer, "demo", "sun", MEMBER_OFFICER);
    sign_in_new(&stage, &street, "", "street", MEMBER_HEAD);
    int64_t ops = count_ops(&stage);
    for (size_t i = 0; i < sizeof about_staff / sizeof about_staff[0]; i++) {
        check_refused(&other, about_staff[i], "li", true);
        check_refused(head, about_staff[i], "street", true);
        check_refused(&officer, about_staff[i], "sun", true);
    }
    check_refused(&other, "/name/", "demo-1", true);
    check_refused(&other, "/retire/", "demo-1", true);
    check_refused(&officer, "/retire/", "demo-1", true);
    check_refused(&officer, "/add", "", true);
    check_refused(&officer, "/enrol", "", true);
    check_refused(&officer, "/log", "", false);
    check_refused(&officer, "", "", false);
    post(head, "/admin/add", "turn=1&name=x&role=head&works_at=*");
    CHECK_INT(head->status, 403);
    post(head, "/admin/staff/li", "name=li&role=head&works_at=other");
    CHECK_INT(head->status, 403);
    look(&other, "/admin?station=demo");
    CHECK(strstr(other.html, "demo-1") == nullptr &&
          strstr(other.html, "data-account=\"li\"") == nullptr);
    post(head, "/admin/enrol", "turn=1&station=other");
    CHECK_INT(kiosk_tokens_count_open(stage.hub, "other", 0), 0);
    CHECK_INT(count_ops(&stage), ops);

    /* account_check must refuse this change of an account even when the web pages are bypassed. */
    struct member qian = find(&stage, "qian"), li = find(&stage, "li");
    str_copy(li.station, sizeof li.station, "other");
    CHECK_INT(account_check(stage.hub, &(struct account_change){ACCOUNT_CHANGE, &qian, &li}),
              ADMIN_NO_RIGHT);

    look(&street, "/admin/staff/li");
    submit(&street, "/admin/staff/li", "name=li&role=greeter&works_at=*");
    CHECK_STR(find(&stage, "li").station, "");
    close_browser(&other);
    close_browser(&officer);
    close_browser(&street);
    end(&stage);
}

static void test_a_linked_phone_makes_no_badge(void)
{
    static struct stage stage;
    struct browser phone = {.home = &stage.home}, *head = &stage.head;
    char address[128], fields[32];
    begin(&stage);
    post(head, "/link", "");
    follow(head);
    read_after(head, "data-address=\"https:///counter", address, sizeof address);
    look(&phone, address);
    (void)snprintf(fields, sizeof fields, "pin=%s", pin);
    post(&phone, address, fields);
    look(&phone, "/admin");
    CHECK_INT(phone.status, 200);
    static const char *const paths[] = {"/admin/add", "/admin/renew/wang", "/admin/staff/li",
                                        "/admin/enrol"};
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        post(&phone, paths[i], "turn=1&name=x&role=head");
        CHECK_INT(phone.status, 403);
    }
    look(head, "/admin/staff/wang");
    submit(head, "/counter/unlink", "");
    CHECK_STR(head->location, "/counter/admin/staff/wang");
    look(&phone, "/admin");
    CHECK(!is_at_desk(&phone));
    close_browser(&phone);
    end(&stage);
}

static void test_kiosks(void)
{
    static struct stage stage;
    struct browser *head = &stage.head;
    SCOPED_ARENA arena = {};
    char second[KIOSK_ID_SIZE];
    begin(&stage);
    struct world *world = &stage.home.world;
    CHECK_INT(fleet_enroll_key(stage.hub, "demo", (unsigned char[HASH_SIZE]){7}, world->clock.wall,
                               second),
              OK);
    post(head, "/admin/name/demo-1", "name=Kiosk+2");
    CHECK(says(head, "已经有这个名字"));
    post(head, "/admin/name/demo-1", "name=%F0%9F%98%80");
    CHECK(says(head, "表情符号"));
    post(head, "/admin/name/demo-1", "name=Lobby");
    world_settle(world);
    CHECK_STR(kiosk_name(world->kiosks[0].store, &arena, LANG_ZH, "demo-1"), "Lobby");
    CHECK_STR(kiosk_name(stage.hub, &arena, LANG_ZH, second), "2 号机");
    struct vitals vitals = {.version = "1", .printer = "out", .disk_free = DISK_LOW_BYTES};
    CHECK_INT(vitals_keep(stage.hub, "demo-1", &vitals), OK);
    look(head, "/admin");
    CHECK(says(head, "Lobby没纸了") && says(head, "count due\">1<"));
    look(head, "");
    CHECK(says(head, "Lobby") && says(head, "没纸了") && strstr(head->html, "demo-1") == nullptr);
    /* world_holds also rebuilds the tables from the op log and checks that they are unchanged. */
    CHECK(world_holds(world));
    CHECK_STR(kiosk_name(stage.hub, &arena, LANG_EN, "demo-1"), "Lobby");
    post(head, "/admin/name/demo-1", "name=");
    CHECK_STR(kiosk_name(stage.hub, &arena, LANG_EN, "demo-1"), "Kiosk 1");
    struct kiosk_row returned = {};
    CHECK(query_kiosk(stage.hub, second, &returned));
    static const char *const names[][2] = {
        {"Door", "Lobby"}, {"Lobby", "Kiosk 2"}, {"2 号机", "demo-2"}, {"", "demo-2"}};
    post(head, "/admin/name/demo-2", "name=Lobby");
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        CHECK_INT(kiosk_name_write(stage.hub, "demo-1", names[i][0]), OK);
        CHECK_INT(kiosk_make_name_unique(stage.hub, &returned), OK);
        CHECK_STR(kiosk_name(stage.hub, &arena, LANG_EN, second), names[i][1]);
    }
    post(head, "/admin/name/demo-2", "name=");
    post(head, "/admin/retire/demo-2", "");
    follow(head);
    CHECK(says(head, "1 台驿站机") && says(head, "不再用的驿站机"));

    post(head, "/admin/enrol", "turn=1&move=make");
    post(head, "/admin/enrol", "turn=1&move=make");
    follow(head);
    CHECK(says(head, "--enroll demo.") && says(head, "服务器还没有设好地址"));
    CHECK_INT(kiosk_tokens_count_open(stage.hub, "demo", world->clock.wall), 1);
    post(head, "/admin/enrol", "move=end");
    follow(head);
    CHECK(strstr(head->html, "--enroll") == nullptr);
    CHECK_INT(kiosk_tokens_count_open(stage.hub, "demo", world->clock.wall), 0);
    end(&stage);
}

static void test_a_single_failure_of_a_channel_is_shown(void)
{
    static struct stage stage;
    begin(&stage);
    db_run(stage.hub->db,
           "INSERT INTO channel(id, station, kind, op, added_by, added_at, daily_cap)"
           " VALUES('group', ?1, 'wecom', 0, '', 0, 0)",
           "s", "demo");
    db_run(stage.hub->db, "INSERT INTO channel_health(channel, sent_at, failures) VALUES(?1, 1, 1)",
           "s", "group");
    look(&stage.head, "/admin");
    CHECK(says(&stage.head, "上一次没发成"));
    /* No op made this row, so it is deleted before the final check that rebuilding the tables from
     * the op log gives the same rows. */
    db_run(stage.hub->db, "DELETE FROM channel WHERE id = ?1", "s", "group");
    end(&stage);
}

static void note_reading(struct stage *stage, const char *member, const char *station,
                         const char *path)
{
    struct access access;
    struct access_shown shown = {.n = 0};
    access_add_shown(&shown, stage->home.ticket);
    access_describe_reading(member, station, path, &shown, &access);
    CHECK_INT(access_record(stage->hub, &access), OK);
}

static int count_in_page(const struct browser *browser, const char *text)
{
    int n = 0;
    for (const char *at = browser->html; (at = strstr(at, text)) != nullptr; at++) {
        n++;
    }
    return n;
}

static void test_the_log_lists_refused_attempts(void)
{
    static struct stage stage;
    struct browser *head = &stage.head, greeter = {.home = &stage.home},
                   far = {.home = &stage.home};
    char page[64], form[200];
    begin(&stage);
    hire_at(&stage.home, "other", "qian", MEMBER_HEAD, stage.badge);
    (void)snprintf(page, sizeof page, "/matter/%s", stage.home.ticket);
    /* The manager takes the request first, because the greeter may open it as long as nobody
     * has. */
    move(head, "take", "&turn=0");
    sign_in(&far, stage.badge, pin);
    sign_in(&greeter, stage.home.badge, pin);
    for (int i = 0; i < 2; i++) {
        look(&far, page);
        look(&greeter, "/admin/log");
        CHECK_INT(greeter.status, 403);
    }
    look(&greeter, page);
    CHECK(strstr(greeter.html, "/admin/log") == nullptr);
    (void)snprintf(form, sizeof form, "ticket=%s&note=just+curious", stage.home.ticket);
    post(&greeter, "/open", form);
    note_reading(&stage, "li", "demo", "people");
    look(head, page);
    (void)snprintf(form, sizeof form, "/admin/log?about=%s", stage.home.ticket);
    CHECK(says(head, form));
    look(head, form);
    CHECK(count_in_page(head, "没有权限") == 2 && says(head, "qian") && says(head, "just curious"));
    CHECK(says(head, "看了有姓名的页面"));
    look(head, "/admin/log?outcome=refused");
    CHECK(count_in_page(head, "没有权限") == 3 && count_in_page(head, "看了有姓名的页面") == 0);
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM report_access"), 1);

    /* Record one access in which the member was refused a page and was shown another, with
     * residents' names, instead. */
    struct access access;
    access_describe_reading("li", "demo", "guests", &(struct access_shown){.n = 0}, &access);
    access_describe_refusal(&(struct member){.id = "li"}, "care\"<b>", &access);
    CHECK_INT(access_record(stage.hub, &access), OK);
    look(head, "/admin/log?outcome=refused");
    CHECK(count_in_page(head, "tag red") == 4 && says(head, "/ledger/care\">探访关爱"));
    CHECK_INT(world_int(stage.hub, "SELECT count(*) FROM report_access"), 2);

    /* The access log names a page by its title, and never by its path. */
    note_reading(&stage, "li", "demo", "moves/in/some-record");
    note_reading(&stage, "li", "demo", "ledger/roster/some-record");
    note_reading(&stage, "li", "demo", "unknown/some-record");
    look(head, "/admin/log");
    CHECK(says(head, "<td>搬家转档") && says(head, "<td>网格队伍") && says(head, "<td>值班台"));
    CHECK(strstr(head->html, "some-record") == nullptr);
    close_browser(&greeter);
    close_browser(&far);
    end(&stage);
}

static void test_only_a_manager_is_offered_the_hours(void)
{
    static struct stage stage;
    struct browser officer = {.home = &stage.home};
    begin(&stage);
    hire_at(&stage.home, "demo", "qian", MEMBER_OFFICER, stage.badge);
    sign_in(&officer, stage.badge, pin);
    look(&officer, "/more");
    CHECK(says(&officer, "/counter/settings") && strstr(officer.html, "/counter/hours") == nullptr);
    look(&stage.head, "/more");
    CHECK(says(&stage.head, "/counter/hours"));
    close_browser(&officer);
    end(&stage);
}

static void test_the_log(void)
{
    static struct stage stage;
    struct browser *head = &stage.head;
    char text[200], link[200] = "";
    begin(&stage);
    hire_at(&stage.home, "other", "qian", MEMBER_OFFICER, stage.badge);
    hire_at(&stage.home, "", "street", MEMBER_HEAD, stage.badge);
    note_reading(&stage, "qian", "other", "roster");
    note_reading(&stage, "street", "other", "roster");
    note_reading(&stage, "street", "demo", "people");
    note_reading(&stage, "street", "all", "guests");
    look(head, "/admin/log?station=other");
    CHECK(says(head, "/ledger/people\">居民名册") && says(head, "叫号和签到 <small>1 条"));
    CHECK(strstr(head->html, "<td>网格队伍") == nullptr && strstr(head->html, "qian") == nullptr);
    for (int i = 0; i < 60; i++) { /* all in the same second */
        (void)snprintf(text, sizeof text, "people/page-%d", i);
        note_reading(&stage, "li", "demo", text);
    }
    look(head, "/admin/log?who=li");
    CHECK(count_in_page(head, "people/page-") == 50 && says(head, "page-59\""));
    read_after(head, "older\" href=\"/counter", text, sizeof text);
    for (size_t from = 0, to = 0; text[from] != '\0';
         from += str_starts(text + from, "&amp;") ? 5 : 1) {
        link[to++] = text[from];
    }
    look(head, link);
    CHECK(count_in_page(head, "people/page-") == 10 && says(head, "page-9\""));
    (void)snprintf(text, sizeof text, "/admin/log?who=street&about=%s", stage.home.ticket);
    look(head, text);
    CHECK_INT(count_in_page(head, "看了有姓名的页面"), 2);
    look(head, "/admin/log?until=2020-01-01");
    CHECK(says(head, "没有这样的记录"));
    look(head, "/admin/log?from=2026-02-01&until=2026-01-01");
    CHECK(says(head, "不能比结束的晚"));
    look(head, "/admin/log?about=nonsense");
    CHECK(says(head, "小票号不对"));
    look(head, "/admin/log?until=0001-01-01&at=9&op=x");
    CHECK_INT(head->status, 200);
    end(&stage);
}

/* The migration must derive from old ops the same audit entries as are recorded when the ops
 * happen. */
static void test_looks_from_before_the_upgrade(void)
{
    static const char entries[] =
        "SELECT group_concat(a.station || ':' || a.member, ' ') FROM audit a JOIN op o"
        " ON o.n = a.op WHERE o.kind IN('open', 'read')";
    static struct stage stage;
    struct browser street;
    char fields[64];
    begin(&stage);
    sign_in_new(&stage, &street, "", "street", MEMBER_HEAD);
    (void)snprintf(fields, sizeof fields, "ticket=%s&why=1", stage.home.ticket);
    post(&street, "/open", fields);
    note_reading(&stage, "street", "all", "guests");
    note_reading(&stage, "li", "demo", "guests");
    for (int round = 0; round < 2; round++) {
        struct query *query = db_query(stage.hub->db, entries, "");
        CHECK(query_next(query));
        CHECK_STR(query_text(query, 0), "demo:street :street demo:li");
        query_end(query);
        db_script(stage.hub->db, "ALTER TABLE enrolment DROP COLUMN made_by;"
                                 "DROP TABLE audit; DROP TABLE account_use");
        db_script(stage.hub->db, format_15_admin);
    }
    look(&stage.head, "/admin/log");
    CHECK(says(&stage.head, "看了姓名和电话</td><td><a href=\"/counter/matter/"));
    close_browser(&street);
    end(&stage);
}

int main(void)
{
    test_a_badge_is_made_and_shown_once();
    test_mistakes_keep_the_form();
    test_a_kept_form_hides_no_later_change();
    test_changing_renewing_and_ending();
    test_ending_closes_her_browser();
    test_nobody_locks_themselves_out();
    test_no_power_over_others();
    test_a_linked_phone_makes_no_badge();
    test_kiosks();
    test_a_single_failure_of_a_channel_is_shown();
    test_only_a_manager_is_offered_the_hours();
    test_the_log();
    test_the_log_lists_refused_attempts();
    test_looks_from_before_the_upgrade();
    return check_done();
}
