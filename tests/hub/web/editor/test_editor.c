/* Tests the content editor's pages without JavaScript, on the example content. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/privacy.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/studio.h"
#include "hub/web/editor/bench.h"
#include "hub/web/editor/filled.h"
#include "hub/web/editor/sheet.h"
#include "lib/sqlite/db.h"
#include "service/registry/features.h"
#include "support/check.h"

constexpr int IDLE_MINUTES = 31;
constexpr int EXAMPLE_OBJECTS_LEAST = 400;

#define CLASS                                                                                      \
    "f.name=手机课堂|f.line=教到会为止|f.repeat.weekdays.tue=1|f.starts=15:00|f.ends=16:30"        \
    "|f.category=learn"

static struct browser head, other, officer;
static char head_badge[BADGE_CODE_SIZE];

/* ---- every object of the example content ---- */

static void check_unchanged(struct sheet *sheet, const char *id)
{
    SCOPED_ARENA scratch = {};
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
    CHECK_STR(strstr(html.out.data, text_get(LANG_ZH, MSG_EDITOR_GONE)) != nullptr ? id : "", "");
    json_t *fields = filled_read(html.out.data, &scratch);
    json_decref(sheet->values);
    sheet->sent = filled_encode(fields, &scratch);
    sheet->values = values_parse(sheet->sent, &scratch);
    if (sheet->kind == CONTENT_SERIES) {
        sheet_settle_event(sheet);
    }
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
}

/* Returns whether this kind of content has special editor pages instead of the generic form: beside
 * the picture of the home screen, or session by session. */
static bool has_studio_pages(enum content_kind kind)
{
    const uint64_t kinds = KIND(MENU) | KIND(SEASON) | KIND(NOTICE) | KIND(CHANGE);
    struct content_key keys[CONTENT_KEYS_MAX];
    return (kinds >> kind & 1U) != 0 && content_keys(mechanisms, kind, nullptr, keys) > 0;
}

/* Checks the editor's form of each content object at the station. A content section without an
 * editor fails the test, and with `with_pages` so does one without an example object. */
static size_t check_all_at(const char *station, bool with_pages)
{
    const struct sections sections = sections_gather(mechanisms);
    struct studio *studio = nullptr;
    struct studio_world world = {home.world.hub.store, .now = home.world.clock.wall};
    struct sheet_lists lists = {.arena = &arena};
    size_t checked = 0;
    studio_open(&world, &(struct member){.id = "nobody", .role = MEMBER_HEAD, .is_active = true},
                station, &studio);
    for (size_t k = 0; k < sections.len; k++) {
        enum content_kind kind = sections.all[k]->kind;
        const struct object_entry *all = nullptr;
        if (!objects_may_edit(studio, kind)) {
            CHECK_STR(has_studio_pages(kind) || kind == CONTENT_ORIGIN ? "" : sections.all[k]->key,
                      "");
            continue;
        }
        size_t n = objects_list(studio, kind, LANG_ZH, &arena, &all);
        CHECK_STR(n > 0 || !with_pages ? "" : sections.all[k]->key, "");
        struct sheet sheet = {.store = world.store,
                              .studio = studio,
                              .lists = &lists,
                              .station = station,
                              .today = day_of_instant(world.now),
                              .kind = kind,
                              .shape = sections.all[k]->shape};
        for (size_t i = 0; i < n; i++) {
            if (with_pages || !all[i].is_shared) {
                check_unchanged(&sheet, all[i].id);
                checked++;
            }
        }
        if (with_pages && n > 0) {
            go(&other, arena_printf(&arena, "/content/%s/edit/%s?station=%s",
                                    content_kind_word(kind), all[n - 1].id, station));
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
        {"service", "f.name=代收快递|f.line=放在前台|f.category=daily"},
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
        if (strstr(other.html, text_get(LANG_ZH, MSG_OBJECTS_NO_WAY)) != nullptr) {
            send_form(&other, "do=save");
        }
        CHECK_STR(is_at(&other, "saved=1") ? "" : kinds[i][0], "");
        CHECK(says(&other, text_get(LANG_ZH, MSG_EDITOR_IS_NEW)));
        go(&other, "/studio/demo/review");
        publish(&other);
    }
    check_key("duty", "小周", "dates", "[\"2026-12-05\", \"2026-12-06\"]");
}

static void test_a_partner_gets_its_routes(void)
{
    go(&head, "/content/partner/new");
    send_form(&head, "do=add:routes|f.name=电梯维保");
    send_form(&head, "do=save|f.routes.0.request=mediation");
    CHECK(says(&head, "“调解”是保密的事，不能派给“电梯维保”"));
    send_form(&head, "do=publish|f.routes.0.request=property|f.routes.0.estates.0=xuefu"
                     "|f.routes.0.straight=1|f.routes.0.member=qian");
    publish(&head);
    check_key(
        "partner", "电梯维保", "routes",
        "[{\"estates\": [\"xuefu\"], \"member\": \"qian\", \"request\": \"property\", \"straight\": true}]");
    go(&head, link_to("request", "edit", "楼道灯、暖气、楼里漏水等"));
    send_form(&head, "do=save|f.confidential=1|f.shown=约个时间|f.by_phone=|f.joinable=");
    CHECK(says(&head, "是保密的事，不能派给"));
}

static void test_errors_are_beside_their_fields(void)
{
    go(&head, "/content/series/new");
    send_form(&head, "do=save|f.name=<b>\"课\"</b>|f.starts=三点多|f.ends=16:30|f.closes_minutes=-4"
                     "|f.waiting_max=-1|f.category=learn");
    CHECK(says(&head, "id=\"error-starts\"") && strstr(head.html, "id=\"error-line\"") == nullptr);
    CHECK(says(&head, "id=\"error-repeat.weekdays\"") &&
          says(&head, "id=\"error-closes_minutes\""));
    CHECK(says(&head, "<details class=\"fold\" open>"));
    CHECK(strstr(head.html, "<b>\"课") == nullptr &&
          strstr(head.html, "id=\"error-ends\"") == nullptr);
    CHECK_STR(field(&head, "f.name"), "<b>\"课\"</b>");
    CHECK_STR(field(&head, "f.starts"), "三点多");
    CHECK(says(&head, "请选择“星期几”"));

    /* Pasted text is cleaned of invisible characters, and a double click creates only one event. */
    send_times(&head,
               "do=publish|" CLASS "|f.name=\ufeff手机\u200b课堂\u00a0\n|f.starts=15：00"
               "|f.closes_minutes=|f.waiting_max=|f.homes.rider=1",
               2);
    publish(&head);
    check_key("series", "手机课堂", "starts", "\"15:00\"");
    check_key("series", "手机课堂", "name", "\"手机课堂\"");
    go(&head, link_to("series", "edit", "手机课堂"));
    CHECK(says(&head, "name=\"f.homes.rider\" value=\"1\" checked disabled"));
    go(&head, "");
    CHECK(strstr(head.html, "class=\"draft\"") == nullptr);
}

static void test_a_subject_needs_words(void)
{
    go(&head, "/content/subject/new");
    CHECK(strstr(head.html, "id=\"error-zh\"") == nullptr);
    send_form(&head, "do=save|f.zh= ");
    CHECK(!is_at(&head, "saved=1") && says(&head, "id=\"error-zh\""));
    send_form(&head, "do=publish|f.zh=配钥匙");
    CHECK(says(&head, "搜索词“配钥匙”") && strstr(head.html, "搜索词“”") == nullptr);
    publish(&head);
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
    CHECK(strstr(head.html, "id=\"error-repeat") == nullptr);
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
    /* A new request form begins with one urgency, which an option of a question can already
     * select. */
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
    send_form(
        &head,
        "do=publish|f.category=home|f.fields.1.class=personal|f.confidential=1|f.shown=一件事");
    publish(&head);

    const char *link = link_to("request", "edit", "借轮椅");
    go(&head, link);
    CHECK_STR(field(&head, "f.fields.0.label"), "怎么了？");
    CHECK_STR(field(&head, "f.fields.1.options.1.name"), "一个月");
    CHECK_STR(field(&head, "f.fields.2"), "");
    CHECK(says(&head, "<input type=\"hidden\" name=\"f.confidential\" value=\"1\">"));
    send_form(&head, "do=publish|f.fields.0.class=open|f.fields.1.class=open");
    CHECK(says(&head, text_get(LANG_ZH, MSG_STUDIO_REVIEW_EMPTY)));
    const char *id = nullptr;
    json_auto_t *request = published("request", "借轮椅", &id);
    CHECK_STR(privacy_class_of(json_array_get(json_object_get(request, "fields"), 0)), "personal");
    go(&officer, link);
    CHECK_INT(officer.status, FORBIDDEN);
}

/* A question in a content file may omit its privacy class, but a question made in the editor must
 * have one. */
static void test_a_new_question_says_whether_it_is_personal(void)
{
    static const char *const kinds[] = {"choice", "choices", "number", "date", "halfdays", "place"};
    go(&head, "/content/request/copy/road");
    send_form(&head, "do=add:fields");
    int n = 0;
    while (strstr(head.html, arena_printf(&arena, "f.fields.%d.label", n + 1)) != nullptr) {
        n++;
    }
    CHECK_STR(field(&head, arena_printf(&arena, "f.fields.%d.class", n)), "");
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        send_form(&head,
                  arena_printf(&arena,
                               "do=save|f.fields.%d.label=得了什么病？|f.fields.%d.kind=%s"
                               "|f.fields.%d.options.0.name=甲|f.fields.%d.options.1.name=乙",
                               n, n, kinds[i], n, n));
        CHECK(says(&head, arena_printf(&arena, "id=\"error-fields.%d.class\"", n)));
        CHECK(says(&head, text_get(LANG_ZH, MSG_ANSWER_CLASS_CHOOSE)));
        CHECK(strstr(head.html, "id=\"error-fields.1.class\"") == nullptr);
    }
    send_form(&head, arena_printf(&arena, "do=save|f.name=|f.fields.%d.class=personal", n));
    CHECK(strstr(head.html, arena_printf(&arena, "id=\"error-fields.%d.class\"", n)) == nullptr);
}

static void test_a_copy_stays_private(void)
{
    const char *locked = "<input type=\"hidden\" name=\"f.confidential\" value=\"1\">";
    go(&head, link_to("request", "edit", "借轮椅"));
    send_form(&head, "do=add:fields");
    CHECK(strstr(head.html, "class=\"draft\"") == nullptr);
    send_form(&head, "do=publish|f.fields.2.label=几楼？|f.fields.2.kind=number|f.fields.2.max=30"
                     "|f.fields.2.class=staff");
    publish(&head);

    go(&head, link_to("request", "copy", "借轮椅"));
    CHECK(says(&head, locked));
    send_form(&head, "do=save|f.name=借拐杖|f.confidential=|f.fields.2.class=open");
    CHECK(says(&head, "id=\"error-fields.2.class\""));
    /* Change the free-text question into a number, whose answers would by default not be treated as
     * personal. */
    send_form(&head, "do=save|f.confidential=|f.fields.2.class=staff|f.fields.1.class=open"
                     "|f.fields.0.kind=number|f.fields.0.max=9|f.fields.0.class=");
    CHECK(is_at(&head, "saved=1"));
    const char *link = strstr(head.html, "/content/request/edit/");
    link = link != nullptr ? link : "/none";
    go(&head, arena_strndup(&arena, link, strcspn(link, "\"")));
    CHECK_STR(field(&head, "f.name"), "借拐杖");
    CHECK(says(&head, locked));
    send_form(&head, "do=publish|f.confidential=");
    publish(&head);
    check_key("request", "借拐杖", "confidential", "true");
    go(&head, link_to("request", "edit", "借拐杖"));
    CHECK_STR(field(&head, "f.fields.0.class"), "personal");
    CHECK_STR(field(&head, "f.fields.1.class"), "personal");
}

/* Returns the names of the tiles on a published home screen, with a star after each large one. */
static const char *list_tiles(enum visitor visitor)
{
    const struct menu *menu = catalogue_menu_of_day(store_catalogue(home.world.hub.store), "demo",
                                                    visitor, day_of_instant(home.world.clock.wall));
    const char *names = "";
    for (size_t i = 0; i < menu->items_len; i++) {
        names = arena_printf(&arena, "%s%s%s ", names, text_in(menu->items[i].name, LANG_ZH),
                             menu->items[i].size == MENU_SIZE_LARGE ? "*" : "");
    }
    return names;
}

static void take_back(struct browser *browser)
{
    char link[256] = "";
    const char *at = strstr(browser->html, "/back/_/");
    CHECK(at != nullptr && sscanf(at, "%200[^\"]", link) == 1);
    go(browser, arena_printf(&arena, "/studio/demo%s", link));
    submit(browser, "data-part=\"back\"", "part=back");
    arrive(browser);
}

static void test_a_tile_gets_its_place(void)
{
    const char *before = list_tiles(VISITOR_RIDER);
    CHECK(str_starts(before, "随手报* 有话要说* 小区地图 "));
    go(&head, "/content/service/new");
    send_form(&head, "do=publish|f.name=打气|f.category=daily|f.line=门口|f.homes.rider=1"
                     "|f.homes.rider.place=before.voice");
    publish(&head);
    CHECK(str_starts(list_tiles(VISITOR_RIDER), "随手报* 打气* 有话要说 小区地图 "));

    before = list_tiles(VISITOR_RIDER);
    go(&head, "/content/service/new");
    CHECK(strstr(head.html, "before.voice") == nullptr);
    send_form(&head, "do=publish|f.name=补胎|f.category=daily|f.line=门口|f.homes.rider=1");
    const char *riders = text_word(LANG_ZH, "visitor", "rider");
    CHECK(says(&head, text_fmt(&arena, LANG_ZH, MSG_OBJECTS_HOME_FULL, riders)));
    send_form(&head, "do=publish|f.homes.rider.place=instead.nothing");
    CHECK(says(&head, text_fmt(&arena, LANG_ZH, MSG_OBJECTS_TILE_GONE, riders)));
    send_form(&head, "do=publish|f.homes.rider.place=instead.report");
    CHECK(says(&head, text_fmt(&arena, LANG_ZH, MSG_EDIT_DELETED_TILE, "随手报")));
    publish(&head);
    CHECK_STR(list_tiles(VISITOR_RIDER),
              arena_printf(&arena, "补胎*%s", before + strlen("随手报*")));
    take_back(&head);
    CHECK_STR(list_tiles(VISITOR_RIDER), before);
}

static void test_a_warning_stops_the_saving_once(void)
{
    static const char *const cases[][3] = {
        {"duty", "f.name=小吴|f.phone=1381234567|f.weekdays.mon=1", "有 10 位"},
        {"queue", "f.name=三号窗口|f.line=一楼|f.letter=A", "class=\"caution\""},
        {"series", CLASS "|f.name=夜校|f.starts=7:00|f.ends=21:00", "十二个多小时"},
        {"series", CLASS "|f.name=月会|f.repeat.every=month-day|f.repeat.day=31", "没有 31 号"},
        {"series", CLASS "|f.name=旧会|f.repeat.every=date|f.repeat.dates=2025-03-01",
         "都已经过去"},
        {"page", "f.name=须知|f.sections.0.heading=带什么|f.sections.0.body=\uf0b7 身份证",
         "不容易找到"},
        {"request",
         "f.name=代办|f.line=跑腿|f.fields.0.label=什么事？|f.fields.0.kind=text|f.urgencies.0.within.n=7"
         "|f.urgencies.0.promise=2 天办好|f.category=errand",
         "和下面的时限不一样"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        go(&head, arena_printf(&arena, "/content/%s/new", cases[i][0]));
        send_form(&head, arena_printf(&arena, "do=save|%s", cases[i][1]));
        CHECK(says(&head, text_get(LANG_ZH, MSG_EDITOR_WARNED)) && says(&head, cases[i][2]));
        CHECK(says(&head, "class=\"caution\"") && strstr(head.html, "“or_last") == nullptr);
        send_form(&head, "do=save");
        CHECK_STR(is_at(&head, "saved=1") ? "" : cases[i][1], "");
        go(&head, "/studio/demo/review");
        CHECK(i > 0 || says(&head, "有 10 位"));
        publish(&head);
    }
    go(&head, link_to("page", "edit", "须知"));
    CHECK_STR(field(&head, "f.sections.0.body"), "• 身份证");

    /* The event's default cost has an English translation that the editor never showed. It must be
     * dropped when the cost changes. */
    go(&head, link_to("series", "edit", "夜校"));
    send_form(&head, "do=publish|f.cost=每人 20 元");
    CHECK(says(&head, "什么时候生效") && strstr(head.html, "新的时间安排") == nullptr);
    publish(&head);
    check_key("series", "夜校", "cost", "\"每人 20 元\"");
}

static void test_only_outdated_english_goes(void)
{
    const char *link = link_to("series", "edit", "夜校");
    go(&head, link);
    send_form(&head, "do=publish|f.bring=笔|f.bring.en=A pen|f.whom=老人|f.whom.en=Elders"
                     "|f.found_by=上课|f.found_by.en=lesson");
    publish(&head);
    go(&head, link);
    send_form(&head, "do=save|f.bring.en=Paper");
    go(&head, link);
    send_form(&head, "do=publish|f.bring=纸|f.whom=|f.found_by=上课 补习");
    publish(&head);
    go(&head, link);
    CHECK_STR(field(&head, "f.bring.en"), "Paper");
    CHECK_STR(field(&head, "f.whom.en"), "");
    CHECK_STR(field(&head, "f.found_by.en"), "lesson");
}

/* Returns whether the field comes before the page's first collapsed section. */
static bool is_in_front(const struct browser *browser, const char *name)
{
    const char *at = strstr(browser->html, arena_printf(&arena, "name=\"f.%s", name));
    const char *fold = strstr(strstr(browser->html, "id=\"editor\""), "<details class=\"fold\"");
    return at != nullptr && (fold == nullptr || at < fold);
}

static void test_english_waits_for_the_name(void)
{
    static const char *const cases[][3] = {{"notice", "title.en", "body.en"},
                                           {"page", "name.en", "sections.0.body.en"},
                                           {"service", "name.en", "bring.en"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *waits = arena_printf(
            &arena, "data-on=\"f.%s\" data-words=\"-\" data-unless hidden", cases[i][1]);
        go(&head, arena_printf(&arena, "/content/%s/new?station=demo", cases[i][0]));
        CHECK(is_in_front(&head, cases[i][1]) && is_in_front(&head, cases[i][2]));
        CHECK(says(&head, waits));
        send_form(&head, arena_printf(&arena, "do=save|f.%s=A|f.%s=B", cases[i][1], cases[i][2]));
        CHECK(strstr(head.html, waits) == nullptr);
        const char *error = strstr(head.html, "只有英文");
        CHECK(error != nullptr && strstr(error + 1, "只有英文") != nullptr);
    }
}

static void test_staff_say_where_a_thing_belongs(void)
{
    go(&head, "/content/service/new");
    send_form(&head, "do=save|f.name=居住证明|f.line=一楼");
    CHECK(says(&head, "请选择“分类”"));
    go(&head, "/content/page/new");
    CHECK(is_in_front(&head, "also_in"));
    go(&head, link_to("page", "edit", "高龄津贴"));
    CHECK(is_in_front(&head, "card.bring") && is_in_front(&head, "found_by"));
    go(&head, "/content/request/new");
    CHECK(is_in_front(&head, "grid"));
    /* Each question has a fold too, so this tick is compared with the form's own. */
    const char *tick = strstr(head.html, "name=\"f.by_phone\"");
    CHECK(tick != nullptr && strstr(tick, "<summary>更多设置") != nullptr);
    go(&head, "/content/series/new");
    CHECK(is_in_front(&head, "collected") && is_in_front(&head, "question"));
    go(&head, link_to("request", "edit", "楼道灯、暖气、楼里漏水等"));
    CHECK(!is_in_front(&head, "grid"));
    go(&head, "/content/request/edit/message");
    CHECK(says(&head, "f.grid") && !is_in_front(&head, "grid"));
}

static void test_the_list_finds_what_visitors_find(void)
{
    go(&head, "/content?words=%E8%AE%A4%E8%AF%81"); /* 认证 */
    CHECK(says(&head, "养老金资格认证"));
    CHECK(strstr(head.html, text_get(LANG_ZH, MSG_PROGRAMMES_NONE)) == nullptr);
    go(&head, "/content?words=%E5%B7%A5%E4%BC%9A"); /* 工会 */
    CHECK(says(&head, "request.rider-voice"));
}

static void test_twins_need_the_same_time_limit(void)
{
    const char *warning = "显示同一个名称";
    go(&head, link_to("request", "edit", "约个时间"));
    send_form(&head, "do=save|f.urgencies.0.within.n=3");
    CHECK(says(&head, text_get(LANG_ZH, MSG_EDITOR_WARNED)) && says(&head, warning));
    send_form(&head, "do=save|f.urgencies.0.within.n=1");
    CHECK(strstr(head.html, warning) == nullptr);
}

static void test_an_activity_takes_place_in_its_room(void)
{
    const char *room = nullptr;
    json_decref(published("room", "小议事室", &room));
    go(&head, link_to("series", "edit", "月会"));
    send_form(&head, arena_printf(&arena, "do=publish|f.room=%s", room));
    CHECK(strstr(head.html, text_get(LANG_ZH, MSG_STUDIO_WHOM_BOOKED)) == nullptr);
    publish(&head);
    check_key("series", "月会", "where", "\"小议事室\"");
}

static void test_later_changes_are_not_lost_silently(void)
{
    go(&head, "/content/series/new");
    send_form(&head, "do=publish|" CLASS "|f.name=棋社|f.when=每周二下午");
    publish(&head);
    const char *record = strstr(head.address, "/record/") + strlen("/record/");
    const char *back = arena_printf(&arena, "/studio/demo/back/%s", record);
    const char *warning = text_get(LANG_ZH, MSG_STUDIO_BACK_LATER_LINE);
    go(&head, back);
    CHECK(strstr(head.html, warning) == nullptr);
    go(&head, link_to("series", "edit", "棋社"));
    send_form(&head, "do=publish|f.repeat.weekdays.tue=|f.repeat.weekdays.sun=1");
    CHECK(says(&head, text_fmt(&arena, LANG_ZH, MSG_OBJECTS_OLD_WHEN, "每周二下午")));
    send_form(&head, "do=publish|f.when=每周日下午");
    publish(&head);
    go(&head, back);
    CHECK(says(&head, warning));
}

static void test_care_for_children_asks_about_allergies(void)
{
    const char *question = text_get(LANG_ZH, MSG_EVENT_FORM_CHILD_QUESTION);
    go(&head, "/content/series/new");
    send_form(&head, "do=publish|" CLASS "|f.name=托管|f.collected=1");
    publish(&head);
    go(&head, link_to("series", "edit", "托管"));
    CHECK(says(&head, question));
    send_form(&head, "do=publish|f.question=|f.question.en=");
    publish(&head);
    go(&head, link_to("series", "edit", "托管"));
    CHECK(strstr(head.html, question) == nullptr);
}

static void test_errors_do_not_speak_of_files(void)
{
    static const char *const cases[][2] = {
        {"series", CLASS "|f.check_in=|f.collected=1|f.contact.phone=none"},
        {"series", CLASS "|f.name=|f.name.en=Class|f.category=|f.repeat.every="},
        {"service", "f.name=甲|f.line=乙|f.target=series"},
        {"lendable", "f.name=甲|f.line=乙|f.hours=2|f.group=umb"},
        {"room", "f.name=甲|f.line=乙|f.capacity=4|f.guests_max=9"},
        {"queue", "f.name=甲|f.line=乙|f.starts="},
        {"estate", "f.name=甲|f.grid=|f.buildings.0.first=1"},
    };
    static const char *const unwanted[] = {"这一行", "id",   "文件", "zh",
                                           "series", "week", "{",    "_"};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        go(&other, arena_printf(&arena, "/content/%s/new?station=demo", cases[i][0]));
        send_form(&other, arena_printf(&arena, "do=save|%s", cases[i][1]));
        CHECK(says(&other, "id=\"problems\""));
        for (const char *at = other.html; (at = strstr(at + 1, "<p class=\"error\"")) != nullptr;) {
            const char *text = strchr(at, '>');
            text = arena_strndup(&arena, text, strcspn(text, "<"));
            for (size_t k = 0; k < sizeof unwanted / sizeof unwanted[0]; k++) {
                CHECK_STR(strstr(text, unwanted[k]) != nullptr ? text : "", "");
            }
        }
    }
    go(&other, "/content/duty/new?station=demo");
    send_form(&other, "do=save|f.starts=17:30|f.ends=8:30");
    CHECK(says(&other, "请勾上“第二天才结束”"));
}

static void test_recordings_name_no_file(void)
{
    go(&other, "/content/sounds/edit/sounds?station=riverside");
    CHECK(says(&other, text_get(LANG_ZH, MSG_EDITOR_NOTE_SOUNDS)) && says(&other, "您好"));
    CHECK(strstr(other.html, "文件") == nullptr);
}

static void test_a_refusing_disk_loses_nothing(void)
{
    go(&head, "/content/series/new");
    head.is_writer_busy = true;
    send_form(&head, "do=publish|" CLASS "|f.name=剪纸班");
    CHECK(says(&head, text_get(LANG_ZH, MSG_EDITOR_UNSTORED)));
    send_form(&head, "do=publish");
    CHECK(says(&head, text_get(LANG_ZH, MSG_EDITOR_UNSTORED)));
    head.is_writer_busy = false;
    send_form(&head, "do=publish");
    publish(&head);
    /* This also checks that the repeated submissions have created only one event of this name. */
    check_key("series", "剪纸班", "ends", "\"16:30\"");

    /* Typed text is also kept when the login expires. */
    go(&head, "/content/series/new");
    head.is_writer_busy = true;
    send_form(&head, "do=save|" CLASS "|f.name=编织班");
    const char *address = arena_strdup(&arena, head.address);
    head.is_writer_busy = false;
    pass(&home, (int64_t)IDLE_MINUTES * MINUTE_MS);
    go(&head, "");
    sign_in(&head, head_badge, pin);
    go(&head, address);
    CHECK_STR(field(&head, "f.name"), "编织班");
    send_form(&head, "do=publish");
    publish(&head);
    go(&head, address);
    CHECK_STR(field(&head, "f.name"), "");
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
    go(&officer, "/content/partner/new");
    CHECK_INT(officer.status, FORBIDDEN);
    go(&head, "/content/series?station=riverside");
    CHECK_INT(head.status, FORBIDDEN);

    /* Shared content counts as this station's own until another station has a kiosk, so move the
     * kiosk to another station. */
    db_run(store_db(home.world.hub.store), "UPDATE kiosk SET station = 'riverside'", "");
    go(&head, "/content/subject");
    CHECK(says(&head, text_get(LANG_ZH, MSG_EDITOR_SHARED_NOT_YOURS)));
    go(&head, "/content/request/edit/road");
    CHECK(says(&head, text_get(LANG_ZH, MSG_SHARED_HERE_LINE)));
    CHECK(!says(&head, text_get(LANG_ZH, MSG_SHARED_EVERYWHERE)));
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

static void test_a_form_does_not_wait_for_its_preview(void)
{
    go(&head, "/content/series/edit/calligraphy");
    CHECK(says(&head, "data-pending") && says(&head, "样子会显示在这里"));
    send_form(&head, "preview=1");
    CHECK(says(&head, "id=\"preview\"") && strstr(head.html, "样子会显示在这里") == nullptr);
}

int main(void)
{
    char badge[BADGE_CODE_SIZE];
    start_with_example();
    begin(&head, "demo", "zhao", MEMBER_HEAD, head_badge);
    begin(&officer, "demo", "qian", MEMBER_OFFICER, badge);
    begin(&other, "", "sun", MEMBER_HEAD, badge);

    test_an_unchanged_form_changes_nothing();
    test_defaults_and_a_few_words_make_each_kind();
    test_errors_are_beside_their_fields();
    test_a_subject_needs_words();
    test_a_conflict_loses_nothing();
    test_copying_and_retiring();
    test_questions_and_options();
    test_a_copy_stays_private();
    test_a_new_question_says_whether_it_is_personal();
    test_a_tile_gets_its_place();
    test_a_warning_stops_the_saving_once();
    test_only_outdated_english_goes();
    test_twins_need_the_same_time_limit();
    test_an_activity_takes_place_in_its_room();
    test_later_changes_are_not_lost_silently();
    test_care_for_children_asks_about_allergies();
    test_errors_do_not_speak_of_files();
    test_recordings_name_no_file();
    test_rights_and_wrong_addresses();
    test_an_ended_login_loses_nothing();
    test_a_refusing_disk_loses_nothing();
    test_a_partner_gets_its_routes();
    test_a_form_does_not_wait_for_its_preview();
    test_english_waits_for_the_name();
    test_staff_say_where_a_thing_belongs();
    test_the_list_finds_what_visitors_find();

    close_browser(&head);
    close_browser(&officer);
    close_browser(&other);
    stop(&home);
    arena_fini(&arena);
    return check_done();
}
