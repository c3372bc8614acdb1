/* The content editor's pages without a script, on the example content. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/privacy.h"
#include "core/store/revision.h"
#include "hub/web/browser.h"
#include "hub/web/editor/filled.h"
#include "hub/web/editor/sheet.h"
#include "lib/sqlite/db.h"
#include "service/registry/features.h"
#include "support/check.h"

enum { OK_PAGE = 200, REDIRECT = 303, FORBIDDEN = 403, NOT_FOUND = 404, REDIRECTS_MOST = 4 };
enum { IDLE_MINUTES = 31, EXAMPLE_OBJECTS_LEAST = 250 };

#define CLASS                                                                                      \
    "f.name=手机课堂|f.line=教到会为止|f.repeat.weekdays.tue=1|f.starts=15:00|f.ends=16:30"

static struct counter_world home;
static struct arena arena;
static struct browser head, other, officer;
static char head_badge[BADGE_CODE_SIZE];

static void arrive(struct browser *browser)
{
    for (int n = 0; n < REDIRECTS_MOST && browser->status == REDIRECT; n++) {
        follow(browser);
    }
}

static void go(struct browser *browser, const char *path)
{
    look(browser, path);
    arrive(browser);
}

static void begin(struct browser *browser, const char *station, const char *id,
                  enum member_role role, char *badge)
{
    hire_at(&home, station, id, role, badge);
    *browser = (struct browser){.home = &home};
    sign_in(browser, badge, pin);
    arrive(browser);
}

static const char *find_form(const struct browser *browser)
{
    const char *form = strstr(browser->html, "id=\"editor\"");
    CHECK_STR(form != NULL ? "" : browser->address, "");
    return form != NULL ? form : "action=\"/counter\"><input name=\"none\"></form>";
}

static const char *field(const struct browser *browser, const char *name)
{
    json_t *fields = filled_read(find_form(browser), &arena);
    const char *value = arena_strdup(&arena, json_word(fields, name));
    json_decref(fields);
    return value;
}

/* Types into the form that is shown, and sends it `times` times. */
static void send_times(struct browser *browser, const char *typed, int times)
{
    const char *form = find_form(browser), *action = strstr(form, "/counter") + strlen("/counter");
    json_t *fields = filled_read(form, &arena);
    filled_type(fields, typed, &arena);
    action = arena_strndup(&arena, action, strcspn(action, "\""));
    for (int n = 0; n < times; n++) {
        ask(browser, action, filled_encode(fields, &arena), NULL);
    }
    json_decref(fields);
    arrive(browser);
}

static void send_form(struct browser *browser, const char *typed)
{
    send_times(browser, typed, 1);
}

static bool is_at(const struct browser *browser, const char *end)
{
    if (strstr(browser->address, end) == NULL) {
        for (const char *at = browser->html; (at = strstr(at + 1, "id=\"error-")) != NULL;) {
            (void)fprintf(stderr, "%.*s\n", (int)strcspn(at, "<"), at);
        }
        return false;
    }
    return true;
}

static void publish(struct browser *browser)
{
    CHECK(is_at(browser, "/review"));
    submit(browser, "data-part=\"publish\"", "part=publish");
    arrive(browser);
    CHECK(is_at(browser, "/record/"));
}

/* Returns the published object of this name, which the caller owns. */
static json_t *published(const char *kind, const char *name, const char **id)
{
    struct studio *studio = NULL;
    struct studio_world world = {home.world.hub.store, .now = home.world.clock.wall};
    const struct object_entry *all = NULL;
    enum content_kind number = thing_kind(&(struct thing){.kind = kind});
    json_t *found = NULL;
    studio_open(&world, &(struct member){.id = "nobody", .role = MEMBER_HEAD}, "demo", &studio);
    for (size_t i = 0, n = objects_list(studio, number, LANG_ZH, &arena, &all); i < n; i++) {
        if (str_equal(all[i].name, name)) {
            CHECK(found == NULL);
            found = objects_get(studio, number, all[i].id);
            *id = arena_strdup(&arena, all[i].id);
        }
    }
    studio_close(studio);
    return found;
}

static const char *link_to(const char *kind, const char *page, const char *name)
{
    const char *id = "none";
    json_decref(published(kind, name, &id));
    return arena_printf(&arena, "/content/%s/%s/%s", kind, page, id);
}

static void check_key(const char *kind, const char *name, const char *key, const char *expected)
{
    const char *id = NULL;
    json_t *object = published(kind, name, &id);
    char *text = json_dumps(json_object_get(object, key), JSON_ENCODE_ANY | JSON_SORT_KEYS);
    CHECK_STR(text != NULL ? text : "none", expected);
    free(text);
    json_decref(object);
}

/* ---- every object of the example content ---- */

static void check_unchanged(struct sheet *sheet, const char *id)
{
    struct arena scratch = {0};
    struct counter_request request = {.path = ""};
    struct turn turn = {.store = sheet->store, .arena = &scratch, .request = &request};
    struct html html = {&scratch, sheet->store, .lang = LANG_ZH};
    sheet->turn = &turn;
    sheet->arena = &scratch;
    sheet->sent = "";
    sheet->values = json_object();
    sheet->seen = objects_get(sheet->studio, sheet->kind, id);
    sheet_fill(sheet);
    sheet_put_front(sheet, &html);
    sheet_put_folded(sheet, &html);
    CHECK_STR(strstr(html.out.data, text_get(LANG_ZH, MSG_EDITOR_GONE)) != NULL ? id : "", "");
    json_t *fields = filled_read(html.out.data, &scratch);
    json_decref(sheet->values);
    sheet->sent = filled_encode(fields, &scratch);
    sheet->values = values_parse(sheet->sent, &scratch);
    sheet_prune(sheet);
    json_t *object = sheet_read(sheet);
    char *was = json_dumps(sheet->seen, JSON_SORT_KEYS), *now = json_dumps(object, JSON_SORT_KEYS);
    CHECK_STR(now, was);
    CHECK_STR(sheet->problems_len > 0 ? sheet->problems[0].text : "", "");
    sheet->problems_len = 0;
    free(was);
    free(now);
    json_t *owned[] = {object, fields, sheet->values, sheet->seen};
    for (size_t i = 0; i < sizeof owned / sizeof owned[0]; i++) {
        json_decref(owned[i]);
    }
    buf_fini(&html.out);
    arena_fini(&scratch);
}

static size_t check_all_at(const char *station, bool with_pages)
{
    const struct sections sections = sections_gather(mechanisms);
    struct studio *studio = NULL;
    struct studio_world world = {home.world.hub.store, .now = home.world.clock.wall};
    enum content_kind kinds[CONTENT_KIND_COUNT];
    struct sheet_lists lists = {.arena = &arena};
    size_t checked = 0;
    studio_open(&world, &(struct member){.id = "nobody", .role = MEMBER_HEAD, .is_active = true},
                station, &studio);
    for (size_t k = 0, kinds_n = objects_kinds(studio, kinds); k < kinds_n; k++) {
        const struct object_entry *all = NULL;
        size_t n =
            kinds[k] != CONTENT_PHOTO ? objects_list(studio, kinds[k], LANG_ZH, &arena, &all) : 0;
        struct sheet sheet = {.store = world.store,
                              .studio = studio,
                              .lists = &lists,
                              .station = station,
                              .today = day_of_instant(world.now),
                              .kind = kinds[k],
                              .shape = section_of_kind(&sections, kinds[k])->shape,
                              .is_published = true};
        for (size_t i = 0; i < n; i++) {
            if (with_pages || !all[i].is_shared) {
                check_unchanged(&sheet, all[i].id);
                checked++;
            }
        }
        if (with_pages && n > 0) {
            go(&other, arena_printf(&arena, "/content/%s/edit/%s?station=%s",
                                    content_kind_word(kinds[k]), all[n - 1].id, station));
            send_form(&other, "do=publish");
            CHECK(is_at(&other, "/review"));
            CHECK(says(&other, text_get(LANG_ZH, MSG_STUDIO_REVIEW_EMPTY)));
        }
    }
    studio_close(studio);
    return checked;
}

static void test_an_unchanged_form_changes_nothing(void)
{
    size_t checked = check_all_at("demo", true) + check_all_at("riverside", false);
    CHECK(checked > EXAMPLE_OBJECTS_LEAST);
}

/* ---- single pages ---- */

static void test_defaults_and_a_few_words_make_each_kind(void)
{
    static const char *const kinds[][2] = {
        {"service", "f.name=代收快递|f.line=放在前台"},
        {"room", "f.name=小议事室|f.line=六个座位"},
        {"page", "f.name=办卡|f.sections.0.heading=谁能办|f.sections.0.body=都能办"},
        {"lendable", "f.name=梯子|f.line=前台"},
        {"supply", "f.name=春联|f.line=前台"},
        {"queue", "f.name=二号窗口|f.line=一楼"},
        {"duty", "f.name=小周|f.phone=０２１－１２３４５６７８|f.dates=12月5日、12月6日"},
        {"calendar", ""},
        {"subject", "f.zh=磨剪子 戗菜刀|f.offered_as=磨刀"},
        {"category", "f.name=跑腿"},
        {"estate", "f.name=新苑|f.grid=g1|f.buildings.0.first=1"},
    };
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        go(&other, arena_printf(&arena, "/content/%s/new?station=demo", kinds[i][0]));
        send_form(&other, arena_printf(&arena, "do=save|%s", kinds[i][1]));
        CHECK_STR(is_at(&other, "saved=1") ? "" : kinds[i][0], "");
        CHECK(says(&other, text_get(LANG_ZH, MSG_EDITOR_IS_NEW)));
    }
    go(&other, "/studio/demo/review");
    publish(&other);
    check_key("duty", "小周", "dates", "[\"2026-12-05\", \"2026-12-06\"]");
}

static void test_errors_are_beside_their_fields(void)
{
    go(&head, "/content/series/new");
    send_form(&head,
              "do=save|f.name=<b>\"课\"</b>|f.starts=三点多|f.ends=16:30|f.closes_minutes=-4");
    CHECK(says(&head, "id=\"error-starts\"") && says(&head, "id=\"error-line\""));
    CHECK(says(&head, "id=\"error-repeat.weekdays\"") &&
          says(&head, "id=\"error-closes_minutes\""));
    CHECK(says(&head, "<details class=\"fold\" open>"));
    CHECK(strstr(head.html, "<b>\"课") == NULL && strstr(head.html, "id=\"error-ends\"") == NULL);
    CHECK_STR(field(&head, "f.name"), "<b>\"课\"</b>");
    CHECK_STR(field(&head, "f.starts"), "三点多");
    CHECK(says(&head, "还缺“一句话介绍”") && says(&head, "“多久一次: 每周”还要写“星期几”"));

    /* Pasted text is cleaned, and a double click makes one activity. */
    send_times(&head,
               "do=publish|" CLASS "|f.name=\ufeff手机\u200b课堂\u00a0\n|f.starts=15：00"
               "|f.closes_minutes=|f.homes.rider=1",
               2);
    publish(&head);
    check_key("series", "手机课堂", "starts", "\"15:00\"");
    check_key("series", "手机课堂", "name", "\"手机课堂\"");
    go(&head, link_to("series", "edit", "手机课堂"));
    CHECK(says(&head, "name=\"f.homes.rider\" value=\"1\" checked disabled"));
    go(&head, "");
    CHECK(strstr(head.html, "class=\"draft\"") == NULL);
}

static void test_a_conflict_loses_nothing(void)
{
    const char *link = link_to("series", "edit", "手机课堂");
    go(&head, link);
    go(&officer, link);
    send_form(&officer, "do=publish|f.capacity=8|f.where=二楼|f.repeat.until=2027-06-01");
    publish(&officer);
    send_form(&head, "do=publish|f.capacity=12|f.bring=手机|f.repeat.weekdays.fri=1");
    CHECK(says(&head, text_fmt(&arena, LANG_ZH, MSG_EDITOR_CHANGED_TO, "8")));
    CHECK(strstr(head.html, "id=\"error-repeat") == NULL);
    CHECK_STR(field(&head, "f.capacity"), "12");
    CHECK_STR(field(&head, "f.where"), "二楼");
    send_form(&head, "do=publish");
    publish(&head);
    check_key("series", "手机课堂", "capacity", "12");
    check_key("series", "手机课堂", "where", "\"二楼\"");
    check_key("series", "手机课堂", "repeat",
              "{\"every\": \"week\", \"from\": \"2026-11-24\", \"skip_holidays\": true, "
              "\"until\": \"2027-06-01\", \"weekdays\": [\"tue\", \"fri\"]}");
}

static void test_copying_and_retiring(void)
{
    go(&head, link_to("series", "copy", "手机课堂"));
    send_form(&head, "do=publish|f.name=电脑课堂");
    publish(&head);
    check_key("series", "电脑课堂", "bring", "\"手机\"");

    const char *edit = link_to("series", "edit", "手机课堂");
    go(&head, edit);
    go(&officer, link_to("series", "retire", "手机课堂"));
    CHECK(says(&officer, text_get(LANG_ZH, MSG_EDITOR_ALSO)));
    submit(&officer, "class=\"retire\"", "");
    arrive(&officer);
    publish(&officer);
    check_key("series", "手机课堂", "name", "none");
    go(&officer, edit);
    CHECK_INT(officer.status, NOT_FOUND);

    send_form(&head, "do=publish|f.line=一对一");
    CHECK(says(&head, text_get(LANG_ZH, MSG_EDITOR_GONE_MEANWHILE)));
    send_form(&head, "do=publish");
    publish(&head);
    check_key("series", "手机课堂", "line", "\"一对一\"");
}

static void test_questions_and_options(void)
{
    go(&head, "/content/request/new");
    /* An option can choose the time limit that a new form begins with. */
    const char *limit = field(&head, "f.urgencies.0.id");
    CHECK(limit[0] != '\0' && says(&head, arena_printf(&arena, "<option value=\"%s\">", limit)));
    send_form(&head, "do=add:fields|f.name=借轮椅|f.line=送上门|f.fields.0.label=用多久？"
                     "|f.fields.0.options.0.name=一天|f.fields.0.options.1.name=一周");
    send_form(&head, "do=up:fields.1|f.fields.1.label=怎么了？|f.fields.1.kind=text");
    CHECK_STR(field(&head, "f.fields.1.options.1.name"), "一周");
    send_form(&head, "do=add:fields.1.options");
    send_form(&head, "do=remove:fields.1.options.0|f.fields.1.options.2.name=一个月");
    send_form(&head, "do=add:fields");
    send_form(&head, "do=remove:fields.99");
    send_form(&head, "do=publish|f.fields.1.class=personal|f.confidential=1|f.shown=一件事");
    publish(&head);

    const char *link = link_to("request", "edit", "借轮椅");
    go(&head, link);
    CHECK_STR(field(&head, "f.fields.0.label"), "怎么了？");
    CHECK_STR(field(&head, "f.fields.1.options.1.name"), "一个月");
    CHECK_STR(field(&head, "f.fields.2"), "");
    CHECK(says(&head, "<input type=\"hidden\" name=\"f.confidential\" value=\"1\">"));
    send_form(&head, "do=publish|f.fields.0.class=open|f.fields.1.class=open");
    CHECK(says(&head, text_get(LANG_ZH, MSG_STUDIO_REVIEW_EMPTY)));
    const char *id = NULL;
    json_t *request = published("request", "借轮椅", &id);
    CHECK_STR(privacy_class_of(json_array_get(json_object_get(request, "fields"), 0)), "personal");
    json_decref(request);
    go(&officer, link);
    CHECK_INT(officer.status, FORBIDDEN);
}

static void test_rights_and_wrong_addresses(void)
{
    static const char *const wrong[] = {"/content/nothing", "/content/series/edit",
                                        "/content/series/x/y", "/content/series/edit/No<ne",
                                        "/content/series/retire/none"};
    struct browser greeter = {.home = &home};
    sign_in(&greeter, home.badge, pin);
    go(&greeter, "/content");
    CHECK_INT(greeter.status, FORBIDDEN);
    close_browser(&greeter);
    go(&head, "/content/series?station=riverside");
    CHECK_INT(head.status, FORBIDDEN);

    /* Shared forms are a station's own as long as no other station has a kiosk. */
    db_run(store_db(home.world.hub.store), "UPDATE kiosk SET station = 'riverside'", "");
    go(&head, "/content/request");
    CHECK(says(&head, text_get(LANG_ZH, MSG_EDITOR_SHARED_NOT_YOURS)));
    go(&head, "/content/request/edit/road");
    CHECK_INT(head.status, FORBIDDEN);
    go(&head, "/content/request/copy/road");
    CHECK_INT(head.status, OK_PAGE);
    db_run(store_db(home.world.hub.store), "UPDATE kiosk SET station = 'demo'", "");
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        go(&head, wrong[i]);
        CHECK_INT(head.status, NOT_FOUND);
    }
    go(&head, "/content/request/new");
    send_form(&head, "do=save|f._seen={\"fields\":[3,{\"options\":7}],\"name\":[]}|f.fields.0=1");
    CHECK_INT(head.status, OK_PAGE);
    CHECK(says(&head, "id=\"error-name\""));
}

static void test_an_ended_login_loses_nothing(void)
{
    go(&head, "/content/series/new");
    pass(&home, (int64_t)IDLE_MINUTES * MINUTE_MS);
    send_form(&head, "do=publish|" CLASS "|f.name=书法班|f.repeat.skip_holidays=");
    sign_in(&head, head_badge, pin);
    arrive(&head);
    CHECK_STR(field(&head, "f.name"), "书法班");
    CHECK_STR(field(&head, "f.repeat.skip_holidays"), "");
    send_form(&head, "do=publish");
    publish(&head);
    check_key("series", "书法班", "ends", "\"16:30\"");
}

int main(void)
{
    struct content_report report;
    const struct content_row *rows = NULL;
    char badge[BADGE_CODE_SIZE];
    size_t n = 0;
    int64_t revision = 0;
    start(&home);
    CHECK_INT(content_read(mechanisms, "kiosk-config", day_of_instant(home.world.clock.wall),
                           &arena, &report, &rows, &n),
              OK);
    CHECK_INT(revision_publish(home.world.hub.store, rows, n, NULL, &revision), OK);
    begin(&head, "demo", "zhao", MEMBER_HEAD, head_badge);
    begin(&officer, "demo", "qian", MEMBER_OFFICER, badge);
    begin(&other, "", "sun", MEMBER_HEAD, badge);

    test_an_unchanged_form_changes_nothing();
    test_defaults_and_a_few_words_make_each_kind();
    test_errors_are_beside_their_fields();
    test_a_conflict_loses_nothing();
    test_copying_and_retiring();
    test_questions_and_options();
    test_rights_and_wrong_addresses();
    test_an_ended_login_loses_nothing();

    close_browser(&head);
    close_browser(&officer);
    close_browser(&other);
    stop(&home);
    arena_fini(&arena);
    return check_done();
}
