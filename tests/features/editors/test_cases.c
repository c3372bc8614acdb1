/* Tests what two content editors are shown, and what is published, when their edits conflict. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "features/objects/office.h"
#include "features/studio/state.h"
#include "support/check.h"

static void reword(struct office *office, struct editor *editor, const char *page, size_t at,
                   const char *words)
{
    json_t *object = office_get(office, editor, CONTENT_PAGE, page);
    json_object_set_new(json_array_get(json_object_get(object, "sections"), at), "body",
                        json_string(words));
    struct object_change change = {.kind = CONTENT_PAGE, .id = page, .object = object};
    CHECK_INT(office_put(office, editor, change).errors, 0);
}

static const char *read_page(struct office *office, const char *page)
{
    const json_t *sections = json_object_get(office_find(office, "page", page), "sections");
    return arena_printf(&office->arena, "%s|%s", json_word(json_array_get(sections, 0), "body"),
                        json_word(json_array_get(sections, 1), "body"));
}

static const char *remind(struct office *office, const struct editor *editor)
{
    const char *said = studio_reminder(office->world.hub.store, &editor->clerk->member, "demo",
                                       LANG_ZH, &office->arena);
    return said != nullptr ? said : "";
}

static void pass_days(struct office *office, int days)
{
    station_wait(&office->world, days);
    station_settle(&office->world);
}

static void test_paragraphs(struct office *office)
{
    struct editor *li = &office->officer, *wang = &office->head;
    const char *page = office_create(
        office, wang, CONTENT_PAGE,
        "{'icon':'doc','name':'院子','line':'院子','sections':["
        "{'heading':'凉亭','body':'一直开着'},{'heading':'书屋','body':'每天开放'}]}");
    reword(office, li, page, 1, "本周装修");
    editor_do(li, "@review first tomorrow last week publish");
    pass_days(office, 0);
    reword(office, wang, page, 0, "已经拆了");
    const char *correction = office_publish(office, wang);
    pass_days(office, 1);
    CHECK_STR(read_page(office, page), "已经拆了|本周装修");
    CHECK_INT(office_take_back(office, wang, correction), REASON_NONE);
    CHECK_STR(read_page(office, page), "一直开着|本周装修");
    pass_days(office, 7);
    CHECK_STR(read_page(office, page), "一直开着|每天开放");
    CHECK(editor_reads(li, "已到期，改回去了"));
    CHECK_STR(remind(office, li), "");

    /* When a colleague has changed one paragraph that the draft changes too, the review asks about
     * that paragraph only. */
    reword(office, li, page, 0, "李的凉亭");
    reword(office, li, page, 1, "暂停开方");
    reword(office, wang, page, 0, "王的凉亭");
    (void)office_publish(office, wang);
    editor_do(li, "@review");
    CHECK(editor_reads(li, "王的凉亭") && !editor_reads(li, "暂停开方"));
    editor_do(li, "theirs.* last week publish");
    CHECK_STR(read_page(office, page), "王的凉亭|暂停开方");

    /* When a temporary change expires, the hub cannot tell whether to revert a sentence that was
     * reworded since, and tells the editor so. */
    reword(office, wang, page, 1, "暂停开放");
    (void)office_publish(office, wang);
    pass_days(office, 7);
    CHECK(editor_reads(li, "已到期，但没有全部改回去"));
    CHECK(strstr(remind(office, li), "暂停开放") != nullptr);
    editor_do(li, "@review leftover.* leftover-take publish");
    CHECK_STR(read_page(office, page), "王的凉亭|每天开放");
    CHECK_STR(remind(office, li), "");
}

static void test_offline_moves(struct office *office, struct editor *li)
{
    pass_days(office, 0);
    editor_do(li, "@tiles/menu/resident tile.about>tile.book review last week publish");
    editor_do(&office->head, "@tiles/menu/resident tile.rooms>tile.services");
    const char *theirs = office_publish(office, &office->head);
    CHECK_STR(station_tiles(&office->world, 1, "demo"),
              "about book rooms services report request policy community tickets");
    CHECK_INT(office_take_back(office, &office->head, theirs), REASON_NONE);
    CHECK_STR(station_tiles(&office->world, 1, "demo"),
              "about book services report request rooms policy community tickets");
    pass_days(office, 7);
    const json_t *tiles = json_object_get(office_find(office, "menu", "resident"), "items");
    CHECK_STR(json_word(json_array_get(tiles, 1), "id"), "services");
    for (size_t i = 0; i < 8; i++) {
        CHECK_STR(json_word(json_array_get(tiles, i), "size"), i < 2 ? "large" : "");
    }
    CHECK_STR(remind(office, li), "");
}

static void test_swap_outlasts_an_end(struct office *office)
{
    editor_do(&office->officer,
              "@tiles/menu/resident tile.about>tile.report review last week publish");
    editor_do(&office->head, "@tiles/menu/resident tile.about>tile.services review publish");
    pass_days(office, 7);
    CHECK_STR(station_tiles(&office->world, 1, "demo"),
              "book about services report request rooms policy community tickets");
    CHECK(remind(office, &office->officer)[0] != '\0');
    editor_do(&office->officer, "@review leftover.* leftover-take publish");
    pass_days(office, 0);
    CHECK_STR(station_tiles(&office->world, 1, "demo"),
              "book services report request rooms policy community about tickets");
    CHECK_STR(remind(office, &office->officer), "");
}

static void test_return_of_a_tile(struct office *office)
{
    editor_do(&office->officer, "@tiles/menu/resident/rooms rename =装修中");
    const char *renamed = office_publish(office, &office->officer);
    editor_do(&office->head, "@tiles/menu/resident/rooms more delete review last week publish");
    CHECK_INT(office_take_back(office, &office->officer, renamed), REASON_NONE);
    pass_days(office, 7);
    CHECK_STR(station_name(&office->world, 1, "demo", "rooms"), "共享空间");
}

#define NEW_TILE(id, target)                                                                       \
    "{'kind':'menu','id':'resident','item':'" id "','now':{'id':'" id                              \
    "','icon':'doc','name':'新" id "'," target "}}"

static void test_page_stays_with_its_tile(struct office *office, struct editor *li)
{
    for (int i = 0; i < 3; i++) {
        const char *members = arena_printf(
            &office->arena,
            "\"station\":\"demo\",\"edits\":[{\"kind\":\"menu\",\"id\":\"resident\",\"item\":\"t%d\","
            "\"now\":{\"id\":\"t%d\",\"icon\":\"doc\",\"name\":\"满\",\"target\":\"rooms\"}}]",
            i, i);
        CHECK_INT(editor_send(&office->head, OP_EDIT, members).reason, REASON_NONE);
    }
    static const char edits[] = NEW_TILE(
        "shed",
        "'target':'page','ref':'shed'") ",{'kind':'page','id':'shed','now':{'id':'shed','station':'demo','icon':'doc',"
                                        "'name':'车棚','line':'车棚','sections':[{'heading':'位置','body':'东门'}]}},"
                                        "{'kind':'menu','id':'resident','key':'greeting','now':'明天停水'}";
    CHECK_INT(office_send(office, li, edits), REASON_NONE);
    CHECK_STR(json_word(office_find(office, "menu", "resident"), "greeting"), "明天停水");
    CHECK(office_find(office, "page", "shed") == nullptr);
    CHECK(strstr(remind(office, li), "新shed") != nullptr);
    CHECK(strstr(remind(office, &office->head), "新shed") != nullptr);
    editor_do(li, "@review leftover.*");
    CHECK(editor_reads(li, "只发布了一部分") && editor_reads(li, "车棚"));
    editor_do(li, "leftover-dismiss");
    pass_days(office, 0);
    CHECK_STR(remind(office, li), "");
}

static void test_review_knows_plans(struct office *office)
{
    struct editor *li = &office->officer, *wang = &office->head;
    editor_do(li, "@tiles/menu/resident/rooms more delete review last week publish");
    editor_do(wang, "@tiles/menu/resident/about rename =设施 review");
    CHECK(editor_can(wang, "publish") && !editor_reads(wang, "改不回去"));
    studio_take(office_studio(wang),
                "[{\"kind\":\"menu\",\"id\":\"resident\",\"item\":\"x\",\"now\":"
                "{\"id\":\"x\",\"icon\":\"doc\",\"name\":\"占位\",\"target\":\"rooms\"}}]",
                nullptr);
    CHECK(editor_reads(wang, "改不回去") && editor_reads(wang, "共享空间"));
    editor_do(wang, "publish");
    pass_days(office, 7);
    CHECK(strstr(remind(office, li), "共享空间") != nullptr);
    editor_do(li, "leftover-dismiss");
}

static const char *dump_season(struct office *office)
{
    json_t *copy = station_content(&office->world, AT_HUB, "demo"),
           *all = copy_list(copy, "season");
    SCOPED_FREE char *text = json_dumps(all, JSON_COMPACT);
    const char *kept = arena_strdup(&office->arena, text);
    json_decref(all);
    json_decref(copy);
    return kept;
}

static void test_seasons(struct office *office)
{
    struct editor *li = &office->officer, *wang = &office->head;
    editor_do(li, "@tiles/menu/resident/policy rename =本周停 review last week publish");
    editor_do(li, "@tiles/menu/resident/report rename =写错了");
    const char *mistake = office_publish(office, li);
    editor_do(wang, "@seasons ready.3 @review publish");
    CHECK(strstr(dump_season(office), "看政策") != nullptr &&
          strstr(dump_season(office), "写错了") != nullptr);
    editor_do(li, "@tiles/menu/resident/about hide tomorrow review");
    CHECK(!editor_reads(li, "菜单里还是老样子"));
    editor_do(li, "drop-all @tiles/menu/resident/about more delete review");
    CHECK(editor_reads(li, "菜单里还是老样子"));
    editor_do(li, "also-season.*");
    CHECK(!editor_reads(li, "菜单里还是老样子"));
    editor_do(li, "publish");
    CHECK(strstr(dump_season(office), "about") == nullptr);
    CHECK_INT(office_take_back(office, li, mistake), REASON_NONE);
    editor_do(li, "@review leftover.* leftover-take publish");
    CHECK(strstr(dump_season(office), "反映问题") != nullptr);

    /* The review offers to copy a change of tiles to a seasonal home screen, even if an earlier
     * change was not copied to it. */
    editor_do(li, "@tiles/menu/resident/report rename =报修 review publish");
    editor_do(li, "@tiles/menu/resident tile.request>tile.book review publish");
    editor_do(li, "@tiles/menu/resident tile.request>tile.services");
    editor_do(li, "@tiles/menu/resident/report rename =报问题");
    editor_do(li, "@tiles/menu/resident/book rename =来报名 review");
    CHECK(!editor_reads(li, "“反映问题”改名为“报问题”"));
    editor_do(li, "also-season.*");
    CHECK(editor_reads(li, "“反映问题”改名为“报问题”"));
    editor_do(li, "also-season.*");
    CHECK(!editor_reads(li, "菜单里还是老样子"));
    editor_do(li, "publish");
    CHECK(strstr(dump_season(office), "报问题") != nullptr);
}

static void test_correction_follows_a_notice(struct office *office)
{
    char twin[CONTENT_NAME_MAX + 1];
    const char *id = "water";
    CHECK_INT(
        editor_send(
            &office->chief, OP_EDIT,
            "\"station\":\"demo\",\"stations\":[\"*\"],\"edits\":[{\"kind\":\"notice\","
            "\"id\":\"water\",\"now\":{\"id\":\"water\",\"station\":\"demo\",\"kind\":\"news\","
            "\"title\":\"周三停水\",\"from\":\"2026-11-24\",\"until\":\"2027-03-01\"}}]")
            .reason,
        REASON_NONE);
    edit_make_id("notice", id, "hill", twin);
    editor_do(&office->head, "@key/notice/water/_/title =周四停水");
    editor_do(&office->head, "@tiles/menu/resident review");
    CHECK(editor_reads(&office->head, "山坡驿站") && !editor_can(&office->head, "also-stations"));
    editor_do(&office->chief, "@review take.wang also-stations publish");
    CHECK_STR(json_word(office_find(office, "notice", twin), "title"), "周四停水");
}

static void test_draft_of_a_manager(struct office *office)
{
    struct object_change change = {.kind = CONTENT_REQUEST,
                                   .object = office_json(office, "{" FORM "}")};
    CHECK_INT(office_put(office, &office->head, change).errors, 0);
    editor_do(&office->head, "@tiles/menu/resident review");
    editor_do(&office->officer, "@review");
    CHECK(editor_reads(&office->officer, "您不能发布") && !editor_can(&office->officer, "take.*"));
    editor_do(&office->chief, "@review take.wang drop-all");
    editor_close(&office->head);
    editor_open(&office->head, &office->world, &office->clerks[1], AT_HUB);
    editor_do(&office->head, "@review");
    CHECK(editor_reads(&office->head, "借梯子"));
}

static void test_leftover_keeps_its_last_day(struct office *office)
{
    struct editor *li = &office->officer;
    editor_do(li,
              "@tiles/menu/resident/report rename =本周停 review first tomorrow last week publish");
    const char *record = arena_printf(&office->arena, "@%s", li->path);
    editor_do(&office->head, "@tiles/menu/resident/report rename =报修 review publish");
    pass_days(office, 1);
    CHECK(editor_reads(li, "本来要改的") && !editor_reads(li, "在那里用不上"));
    editor_do(li, "leftover-take");
    CHECK(strstr(remind(office, li), "您的改动还没发布") && strstr(remind(office, li), "本周停"));
    editor_do(li, "publish");
    CHECK_STR(station_name(&office->world, AT_HUB, "demo", "report"), "本周停");
    editor_do(li, record);
    CHECK(editor_reads(li, "后来都改好了") && !editor_reads(li, "这些没有改成"));
    pass_days(office, 7);
    CHECK_STR(station_name(&office->world, AT_HUB, "demo", "report"), "报修");
}

static void test_two_drafts_of_one_name(struct office *office)
{
    struct editor *li = &office->officer, *wang = &office->head;
    editor_do(li, "@tiles/menu/resident/report rename =李写的");
    editor_do(wang, "@tiles/menu/resident/report rename =王写的 review take.li");
    editor_close(wang);
    editor_open(wang, &office->world, &office->clerks[1], AT_HUB);
    editor_do(wang, "@tiles/menu/resident/request rename =办事 review");
    CHECK(editor_reads(wang, "王写的") && editor_reads(wang, "李写的"));
    CHECK(editor_reads(wang, arena_printf(&office->arena, "%s的另一次", li->clerk->member.name)));
    editor_do(wang, "theirs.* last week publish @review");
    CHECK(!editor_reads(wang, "已经有人发布了"));
    editor_do(li, "@review");
    CHECK(editor_reads(li, "已经有人发布了"));
    pass_days(office, 7);
}

static void test_plan_of_a_dropped_draft(struct office *office)
{
    struct editor *chief = &office->chief;
    editor_do(chief,
              "@tiles/menu/resident/report rename =甲 review where all last week drop-all undo");
    CHECK(editor_reads(chief, "所有驿站") && !editor_reads(chief, "一直有效"));
    editor_do(chief, "drop-all @tiles/menu/resident/report rename =乙 review");
    CHECK(!editor_reads(chief, "所有驿站") && editor_reads(chief, "一直有效"));
    editor_do(chief, "drop-all");
}

#define LONG_TEXT                                                                                  \
    "请带好身份证和户口簿到一楼来办理，家里人也可以代办，不收任何费用，有不清楚的请先问一问，时间是"

static void test_clash_late_in_a_text(struct office *office)
{
    struct editor *li = &office->officer;
    editor_do(li, "@key/notice/water/_/body =" LONG_TEXT "周一早上");
    (void)office_publish(office, li);
    editor_do(li, "@key/notice/water/_/body =" LONG_TEXT "周二中午");
    editor_do(&office->head, "@key/notice/water/_/body =" LONG_TEXT "周三晚上");
    reword(office, li, "grids", 0, LONG_TEXT "月初");
    reword(office, &office->head, "grids", 0, LONG_TEXT "月底");
    (void)office_publish(office, &office->head);
    editor_do(li, "@review");
    CHECK(editor_reads(li, "周二中午") && editor_reads(li, "周三晚上"));
    CHECK(editor_reads(li, "时间是月初") && editor_reads(li, "时间是月底"));
    editor_do(li, "drop-all");
}

static void test_old_plan_of_a_season(struct office *office)
{
    struct editor *li = &office->officer, *wang = &office->head;
    editor_do(wang, "@tiles/menu/elder tile.book @seasons ready.3 @review first tomorrow publish");
    editor_do(li, "@tiles/menu/elder/fair hide always review");
    CHECK(editor_reads(li, "还没到生效的日子") && !editor_can(li, "also-season.*"));
    for (int i = 0; i < 21; i++) {
        editor_do(li, arena_printf(&office->arena,
                                   "@tiles/menu/elder/book rename =第%d review publish", i));
    }
    pass_days(office, 1);
    CHECK(editor_reads(wang, "夏季") && editor_can(wang, "back"));
}

static void test_draft_of_a_leaver(struct office *office)
{
    editor_do(&office->officer, "@tiles/menu/resident/report rename =走之前");
    hire_end(&office->world, "li");
    editor_do(&office->head, "@review take.li");
    CHECK(editor_reads(&office->head, "走之前"));
    editor_do(&office->head, "drop-all");
    CHECK(!editor_can(&office->head, "take.li"));
    pass_days(office, 0);
}

static void change_tea(struct office *office, const char *key, json_t *value)
{
    json_t *object = office_get(office, &office->head, CONTENT_SERIES, "rider-tea");
    json_object_set_new(object, key, value);
    struct object_change change = {.kind = CONTENT_SERIES, .id = "rider-tea", .object = object};
    CHECK_INT(office_put(office, &office->head, change).errors, 0);
}

static void test_moved_session_in_a_new_timetable(struct office *office)
{
    struct editor *wang = &office->head;
    editor_do(wang,
              "@list/change new item.rider-tea later session.* key.starts =14 @review publish");
    change_tea(office, "ends", json_string("15:30"));
    editor_do(wang, "@review");
    CHECK(editor_reads(wang, "钟点不会跟着变：骑手茶话会"));
    editor_do(wang, "@list/change");
    CHECK(!editor_reads(wang, "已经取消了"));
    change_tea(office, "repeat", json_pack("{s:s, s:[s]}", "every", "week", "weekdays", "thu"));
    editor_do(wang, "@review publish @list/change");
    CHECK(editor_reads(wang, "已经取消了"));
}

static void test_no_reminder_hides_a_refusal(struct office *office, struct editor *at_kiosk)
{
    struct editor *both[] = {&office->officer, &office->head};
    pass_days(office, 0);
    editor_do(at_kiosk, "@tiles/menu/resident greeting =早上好 review publish");
    editor_do(&office->head, "@tiles/menu/resident greeting =您好 review publish");
    pass_days(office, 0);
    for (size_t i = 0; i < 2; i++) {
        editor_do(both[i], "@tiles/menu/resident greeting =欢迎");
        CHECK(strstr(remind(office, both[i]), "1 号机") != nullptr);
        editor_do(both[i], "@review drop-all");
    }
}

int main(void)
{
    struct office office;
    struct editor at_kiosk;
    office_open(&office);
    editor_open(&at_kiosk, &office.world, &office.clerks[0], 0);
    test_paragraphs(&office);
    test_offline_moves(&office, &at_kiosk);
    test_swap_outlasts_an_end(&office);
    test_return_of_a_tile(&office);
    test_page_stays_with_its_tile(&office, &at_kiosk);
    test_review_knows_plans(&office);
    test_seasons(&office);
    test_correction_follows_a_notice(&office);
    test_leftover_keeps_its_last_day(&office);
    test_two_drafts_of_one_name(&office);
    test_plan_of_a_dropped_draft(&office);
    test_clash_late_in_a_text(&office);
    test_old_plan_of_a_season(&office);
    test_draft_of_a_manager(&office);
    test_moved_session_in_a_new_timetable(&office);
    test_no_reminder_hides_a_refusal(&office, &at_kiosk);
    test_draft_of_a_leaver(&office);
    editor_close(&at_kiosk);
    office_close(&office);
    return check_done();
}
