/* Tests editing the home screen that kiosks currently show, and the tiles and posters of events
 * that are over. Today is Tuesday, 24 November 2026. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/station_periods.h"
#include "features/objects/office.h"
#include "support/check.h"

#define USUAL "book services report request rooms policy community about tickets"

static const char *list_tiles(struct office *office)
{
    return station_tiles(&office->world, AT_HUB, "demo");
}

static void test_changes_wait_for_one_button(struct office *office)
{
    struct editor *head = &office->head;
    editor_do(head, "&new/season =冬至 day.2026-12-21 day.2026-12-22 &home hide.about discard");
    CHECK(!editor_can(head, "release") && editor_can(head, "hide.about"));
    editor_do(head, "hide.rooms tile.report front name =有事找社区 details key.icon icon.gift up");
    editor_do(head, "tile.policy delete greeting =您好 add offer.* hide.book undo");
    CHECK(str_starts(head->path, "home/") && editor_reads(head, "隐藏“共享空间”"));
    CHECK_STR(list_tiles(office), USUAL);
    editor_do(head, "release");
    CHECK(editor_reads(head, "已发布") && !editor_can(head, "release"));
    CHECK(str_starts(list_tiles(office), "report book services request community about"));
    CHECK_STR(station_name(&office->world, AT_HUB, "demo", "report"), "有事找社区");

    /* Undo the publication. The separate draft of a seasonal home screen must still be unpublished,
     * and the undoing must add nothing to any draft. */
    editor_do(head, "back");
    CHECK_STR(list_tiles(office), USUAL);
    CHECK(!editor_can(head, "release"));
    editor_do(head, "&review");
    CHECK(editor_reads(head, "冬至") && !editor_reads(head, "有事找社区"));
    editor_do(head, "drop-all @tiles/menu/resident");
}

static void test_a_dated_draft_needs_the_review(struct office *office)
{
    struct editor *head = &office->head;
    editor_do(head, "tile.rooms rename =草稿里的 review first tomorrow @home tile.rooms");
    CHECK(editor_can(head, "review") && !editor_can(head, "release"));
    editor_do(head, "review publish");
    CHECK(editor_reads(head, "已排好") && editor_reads(head, "草稿里的"));
    CHECK_STR(station_name(&office->world, AT_HUB, "demo", "rooms"), "共享空间");
}

static void test_tiles_are_moved(struct office *office)
{
    struct editor *head = &office->head;
    editor_do(head, "@home tile.rooms backward tile.about>tile.book");
    CHECK_STR(list_tiles(office), USUAL);
    editor_do(head, "release");
    CHECK_STR(list_tiles(office),
              "about book services report request policy rooms community tickets");
    editor_do(head, "back");
    CHECK(editor_reads(head, "撤销了") && !editor_can(head, "back"));
    CHECK_STR(list_tiles(office), USUAL);
}

/* A publication scheduled for tomorrow renames the tile `rooms`, so renaming it today shows a
 * warning before it is published. */
static void test_a_warning_comes_first(struct office *office)
{
    struct editor *officer = &office->officer;
    editor_do(officer, "@home tile.rooms name =借房间|Rooms");
    CHECK(editor_reads(officer, "还没发布") && editor_reads(officer, "草稿里的"));
    CHECK_STR(station_name(&office->world, AT_HUB, "demo", "rooms"), "共享空间");
    editor_do(officer, "release");
    CHECK_STR(station_name(&office->world, AT_HUB, "demo", "rooms"), "借房间");
    editor_do(officer, "back hide.report release");
    CHECK(strstr(list_tiles(office), "services request") != nullptr);
}

static void test_a_take_back_keeps_a_colleagues_name(struct office *office)
{
    editor_do(&office->officer, "@home tile.about name =设施 release");
    editor_do(&office->head, "@home tile.about name =厕所饮水 release");
    editor_do(&office->officer, "back");
    CHECK(str_starts(office->officer.path, "record/"));
    CHECK_STR(station_name(&office->world, AT_HUB, "demo", "about"), "厕所饮水");
}

static struct object_result add_event(struct office *office, const char *name, const char *date)
{
    json_t *event = office_json(office, "{" CLASS "}");
    json_object_set_new(event, "name", json_string(name));
    json_object_set_new(event, "repeat", json_pack("{ss s[s]}", "every", "date", "dates", date));
    return office_put(office, &office->head,
                      (struct object_change){.kind = CONTENT_SERIES,
                                             .object = event,
                                             .homes = 1U << VISITOR_RESIDENT});
}

static bool shows_poster(struct office *office)
{
    const struct notice *notice = nullptr;
    size_t i = 0;
    do {
        notice = notices_find_shown(store_catalogue(office->world.hub.store), "demo",
                                    day_of_instant(office->world.clock.wall), i++);
    } while (notice != nullptr && !str_equal(notice->title.zh, "欢迎报名"));
    return notice != nullptr;
}

static void test_a_later_closure_hides_no_earlier_notice(void)
{
    constexpr int DAY = 20000;
    struct closure closure = {.from = instant_of_day(DAY + 7, 0)};
    struct notice notices[] = {
        {.id = "closed", .station = "", .from = DAY, .until = DAY + 8, .closure = &closure},
        {.id = "water", .station = "", .from = DAY, .until = DAY + 2, .kind = NOTICE_NEWS}};
    struct catalogue catalogue = {.notices = notices, .notices_len = 2};
    struct home_notices home = notices_choose_for_home(&catalogue, "demo", DAY + 2);
    CHECK(home.lead == &notices[0] && home.second == &notices[1] && home.needs_both);
    notices[1].until = DAY + 30;
    CHECK_STR(notices_find_shown(&catalogue, "demo", DAY + 2, 0)->id, "closed");
    notices[0] = (struct notice){.id = "newer", .station = "", .from = DAY + 29, .until = DAY + 40};
    CHECK_STR(notices_find_shown(&catalogue, "demo", DAY + 29, 0)->id, "water");
}

static void test_the_important_notice_that_ends_first_leads(void)
{
    constexpr int DAY = 20000;
    struct notice notices[] = {
        {.id = "water", .station = "", .from = DAY, .until = DAY + 3, .kind = NOTICE_CHANGE},
        {.id = "power", .station = "", .from = DAY, .until = DAY + 1, .kind = NOTICE_CHANGE}};
    struct catalogue catalogue = {.notices = notices, .notices_len = 2};
    CHECK_STR(notices_find_shown(&catalogue, "demo", DAY, 0)->id, "power");
    CHECK_STR(notices_find_shown(&catalogue, "demo", DAY, 1)->id, "water");
}

static void test_what_is_over_leaves(struct office *office)
{
    struct editor *head = &office->head;
    const char *party = arena_strdup(&office->arena, add_event(office, "联欢会", "2026-11-30").id);
    CHECK_STR(office_paths(office, add_event(office, "义诊", "2026-11-25")), "");
    CHECK_STR(office_paths(office, add_event(office, "包饺子", "2026-12-20")), "");
    CHECK_STR(office_paths(office, add_event(office, "写春联", "2026-12-21")),
              "[" OBJECT_PATH_HOMES "]");
    office_create(
        office, head, CONTENT_NOTICE,
        arena_printf(
            &office->arena,
            "{'kind':'news','title':'欢迎报名','from':'2026-11-24','until':'2026-12-30','series':'%s'}",
            party));
    station_wait(&office->world, 2);
    editor_do(head, "@home");
    CHECK(editor_reads(head, "联欢会") && !editor_reads(head, "义诊") && shows_poster(office));
    editor_do(head, "@tiles/menu/resident");
    CHECK(editor_reads(head, "已经结束"));
    CHECK_STR(office_paths(office, add_event(office, "写春联", "2026-12-21")), "");
    CHECK(editor_reads(head, "写春联") && !editor_reads(head, "义诊"));
    office_publish(office, head);

    const char *off =
        arena_printf(&office->arena, "\"session\":\"%s.2026-11-30\",\"note\":\"下雪\"", party);
    CHECK_INT(editor_send(head, OP_SESSION_OFF, off).reason, REASON_NONE);
    editor_do(head, "@home");
    CHECK(editor_reads(head, "写春联") && !editor_reads(head, "联欢会") && !shows_poster(office));
    editor_do(head, "@tiles/menu/resident add offer.*");
    CHECK(editor_can(head, "review") && !editor_reads(head, "联欢会"));
}

static void test_a_clash_with_her_own_draft(struct office *office)
{
    struct editor *head = &office->head;
    struct editor elsewhere;
    editor_open(&elsewhere, &office->world, head->clerk, AT_HUB);
    editor_do(head, "@home tile.book name =先写的");
    editor_do(&elsewhere, "@home tile.book name =后写的 release");
    editor_close(&elsewhere);
    editor_do(head, "@review");
    CHECK(editor_reads(head, "的另一次改动") && editor_reads(head, "用这份草稿的"));
}

static void test_seasons_are_offered_the_change(struct office *office)
{
    struct editor *officer = &office->officer;
    editor_do(
        officer,
        "@new/season =冬至 day.2026-12-21 day.2026-12-22 @new/season =圣诞 day.2026-12-24 day.2026-12-25 @review publish");
    editor_do(officer, "@home hide.policy release");
    CHECK(strstr(list_tiles(office), "policy") == nullptr && !editor_can(officer, "hide.policy"));
    CHECK(editor_reads(officer, "“冬至”菜单里还是老样子"));
    editor_do(officer, "also-season.* also-season.*");
    CHECK(editor_reads(officer, "已发布") && !editor_can(officer, "also-season.*"));
    station_wait(&office->world, 25);
    editor_do(officer, "@home tile.policy");
    CHECK(editor_reads(officer, "冬至") && editor_can(officer, "show.policy"));
}

static void test_dates_replace_words_for_days(struct office *office)
{
    static const char *const cases[][2] = {{"后天上午停水", "1月1日上午停水"},
                                           {"今晚到大后天", "12月30日晚上到1月2日"},
                                           {"物业说明天修好", "物业说12月31日修好"},
                                           {"以后天天开门，请注明日期", ""},
                                           {"雪后天气寒冷，随后天晴", ""},
                                           {"查明天然气泄漏的原因，入冬后天气冷", ""},
                                           {"后天气温下降", "1月1日气温下降"},
                                           {"下周三和明后两天", "1月6日和12月31日和1月1日"},
                                           {"这周天气冷，下周再说", ""},
                                           {"", ""}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *dated = notices_write_dates(
            cases[i][0], day_of_date((struct date){2026, 12, 30}), LANG_ZH, &office->arena);
        CHECK_STR(dated != nullptr ? dated : "", cases[i][1]);
    }
}

/* The editor offers to replace a relative day in a notice, such as 后天 (the day after tomorrow),
 * with its date. Today is 21 December, and the officer accepts that offer only on the next day. */
static void test_a_notice_stays_true(struct office *office)
{
    struct editor *officer = &office->officer;
    editor_do(officer, "@list/notice new =后天上午停水 week review");
    CHECK(editor_reads(officer, "12月23日上午停水"));
    editor_do(officer, "publish");
    day_number today = day_of_instant(office->world.clock.wall);
    const struct notice *notice =
        notices_find_shown(store_catalogue(office->world.hub.store), "demo", today, 0);
    CHECK_STR(notices_say_title(nullptr, notice, instant_of_day(today, 0), LANG_ZH, &office->arena),
              "后天上午停水");
    CHECK_STR(
        notices_say_title(nullptr, notice, instant_of_day(today + 2, 0), LANG_ZH, &office->arena),
        "后天上午停水（12月21日发布）");
    const char *id = arena_strdup(&office->arena, notice->id);
    station_wait(&office->world, 1);
    editor_do(officer, arena_printf(&office->arena,
                                    "@thing/notice/%s key.body =请今晚存水 review dates.*", id));
    CHECK(editor_reads(officer, "12月23日上午停水") && editor_reads(officer, "请12月22日晚上存水"));
    CHECK(editor_can(officer, "publish") && !editor_can(officer, "dates.*"));
}

/* The officer corrects yesterday's notice, whose last day is today. */
static void test_a_correction_counts_from_today(struct office *office)
{
    struct editor *officer = &office->officer;
    editor_do(officer, "drop-all @new/notice =明天停电 week review publish");
    const char *id = arena_strdup(
        &office->arena, notices_find_shown(store_catalogue(office->world.hub.store), "demo",
                                           day_of_instant(office->world.clock.wall), 0)
                            ->id);
    station_wait(&office->world, 1);
    editor_do(officer,
              arena_printf(&office->arena, "@key/notice/%s/_/title =改到明天停电 review", id));
    CHECK(editor_reads(officer, "改到12月24日停电"));
    /* The last day that is chosen in the review is the notice's own last day. */
    editor_do(officer, "dates.* last day.2026-12-23");
    CHECK(editor_reads(officer, "公告里写着12月24日，可是过了12月23日它就撤下了"));
    editor_do(officer, "last day.2026-12-31");
    CHECK(!editor_reads(officer, "它就撤下了"));
    editor_do(officer, "publish");
    const struct catalogue *catalogue = store_catalogue(office->world.hub.store);
    day_number until = 0;
    for (size_t i = 0; i < catalogue->notices_len; i++) {
        until = strcmp(catalogue->notices[i].id, id) == 0 ? catalogue->notices[i].until : until;
    }
    CHECK_INT(until, day_of_date((struct date){2026, 12, 31}));
}

static void test_days_that_a_text_names(struct office *office)
{
    static const struct {
        const char *text;
        bool is_later;
    } cases[] = {{"1月15日停水", true},     {"1 月 15 号停水", true},  {"改到15日", true},
                 {"大后天停水", true},      {"周五停水", true},        {"No water on 15 Jan", true},
                 {"1月14日停水", false},    {"后天停水", false},       {"15号楼停水", false},
                 {"去年12月15日起", false}, {"每周五理发", false},     {"5日已经修好", false},
                 {"15号上午停水", true},    {"本月15日停水", true},    {"下月3号停水", true},
                 {"1.15停水", true},        {"星期五义诊", true},      {"下周一义诊", true},
                 {"幸福路15日封路", true},  {"1月15日楼道清理", true}, {"楼下1月15日施工", true},
                 {"幸福路18号", false},     {"身高1.20米以下", false}, {"上周五修好了", false},
                 {"一月十五日停水", true},  {"二月三号停水", true},    {"改到十五号", true},
                 {"一月十四日停水", false}, {"十五号楼停水", false},   {"一日游", false}};
    day_number today = day_of_date((struct date){2027, 1, 12});
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *warning =
            notices_warn_of_later_day(cases[i].text, "", today, today + 2, LANG_ZH, &office->arena);
        CHECK_STR(warning != nullptr ? cases[i].text : "", cases[i].is_later ? cases[i].text : "");
    }
}

int main(void)
{
    static struct office office;
    office_open(&office);
    test_changes_wait_for_one_button(&office);
    test_a_dated_draft_needs_the_review(&office);
    test_tiles_are_moved(&office);
    test_a_warning_comes_first(&office);
    test_a_take_back_keeps_a_colleagues_name(&office);
    test_what_is_over_leaves(&office);
    test_a_clash_with_her_own_draft(&office);
    test_seasons_are_offered_the_change(&office);
    test_dates_replace_words_for_days(&office);
    test_a_notice_stays_true(&office);
    test_a_correction_counts_from_today(&office);
    test_days_that_a_text_names(&office);
    office_close(&office);
    test_a_later_closure_hides_no_earlier_notice();
    test_the_important_notice_that_ends_first_leads();
    return check_done();
}
