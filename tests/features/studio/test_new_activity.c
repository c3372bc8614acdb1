/* Tests creating an event by touch in the editor. Today is Tuesday, 24 November 2026, and it is
 * 9:00. */
#include <stdlib.h>

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "features/studio/editor.h"
#include "features/studio/objects.h"
#include "support/check.h"

#define WEEKLY_CLASS "daily activity category.learn weekly weekday.2 weekday.4 next =1400 =手机课"

struct scene {
    struct world world;
    struct clerk li;
    struct editor editor;
};

static struct editor *begin(struct scene *scene, enum member_role role, int at)
{
    station_start(&scene->world);
    hire(&scene->world, "li", role, "demo", &scene->li);
    editor_open(&scene->editor, &scene->world, &scene->li, at);
    return &scene->editor;
}

static void end(struct scene *scene)
{
    editor_close(&scene->editor);
    world_stop(&scene->world);
}

/* Returns the activity with this name that the second kiosk has, or NULL. */
static const struct series *find_published(struct scene *scene, const char *name)
{
    station_settle(&scene->world);
    const struct catalogue *catalogue = store_catalogue(scene->world.kiosks[1].store);
    for (size_t i = 0; i < catalogue->series_len; i++) {
        if (str_equal(catalogue->series[i].name.zh, name)) {
            return &catalogue->series[i];
        }
    }
    return nullptr;
}

static void check_published(struct scene *scene, const char *name, const char *expected)
{
    const struct series *series = find_published(scene, name);
    json_t *copy = station_content(&scene->world, 1, "demo"),
           *keys = json_loads(expected, 0, nullptr);
    const json_t *object = copy_object(copy, "series", series != nullptr ? series->id : "");
    const char *key;
    json_t *value;
    CHECK(keys != nullptr);
    json_object_foreach(keys, key, value)
    {
        CHECK_STR(json_equal(json_object_get(object, key), value) ? key : "differs", key);
    }
    json_decref(keys);
    json_decref(copy);
}

static void test_a_weekly_activity_is_published_and_taken_back(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, MEMBER_OFFICER, 0);
    editor_do(li, WEEKLY_CLASS);
    CHECK(editor_reads(li, "每周二、周四"));
    CHECK(editor_reads(li, "12月1日"));
    editor_do(li, "key.ends =1530 key.starts =1500 key.capacity places.10 key.capacity more next "
                  "key.where =二楼 key.category category.together");
    CHECK(find_published(&scene, "手机课") == nullptr);
    editor_do(li, "review publish");
    check_published(&scene, "手机课",
                    "{\"starts\":\"15:00\",\"ends\":\"16:30\",\"capacity\":11,\"where\":\"二楼\","
                    "\"category\":\"together\",\"icon\":\"users\",\"station\":\"demo\","
                    "\"repeat\":{\"every\":\"week\",\"weekdays\":[\"tue\",\"thu\"],"
                    "\"skip_holidays\":true,\"from\":\"2026-11-24\"}}");
    editor_do(li, "back back");
    CHECK(find_published(&scene, "手机课") == nullptr);
    end(&scene);
}

static void test_a_one_off_activity(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, MEMBER_OFFICER, 0);
    editor_do(li, "daily activity category.learn once");
    CHECK(!editor_can(li, "day.2026-11-23"));
    editor_do(li, "day.2026-11-24 =8 =包饺子|Dumplings");
    CHECK(editor_reads(li, "已经过了"));
    editor_do(li, "key.repeat once day.2026-11-28 key.starts =2330 key.capacity places.0");
    CHECK(!editor_reads(li, "已经过了"));
    editor_do(li, "key.where =大厅 key.where = review publish");
    check_published(&scene, "包饺子",
                    "{\"starts\":\"23:30\",\"ends\":\"23:59\",\"capacity\":0,"
                    "\"name\":{\"zh\":\"包饺子\",\"en\":\"Dumplings\"},"
                    "\"repeat\":{\"every\":\"date\",\"dates\":[\"2026-11-28\"]}}");
    const struct series *series = find_published(&scene, "包饺子");
    CHECK(series != nullptr && series->facts.where.zh[0] == '\0');
    end(&scene);
}

static void check_refused(struct editor *editor, const char *typed)
{
    char path[STUDIO_PATH_SIZE];
    str_copy(path, sizeof path, editor_page(editor).path);
    editor_write(editor, typed, "");
    struct studio_page page = editor_page(editor);
    CHECK_STR(page.path, path);
    CHECK(page.n > 0 && page.parts[0].tone == OUTLINE_WRONG);
}

static void test_a_wrong_answer_keeps_its_page(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, MEMBER_OFFICER, 0);
    editor_do(li, "daily activity category.learn weekly");
    CHECK(!editor_can(li, "next"));
    editor_do(li, "weekday.1 next");
    check_refused(li, "");
    check_refused(li, "2500");
    check_refused(li, "2359");
    editor_do(li, "=930");
    check_refused(li, "");
    editor_do(li, "=唱歌 key.ends");
    check_refused(li, "9");
    editor_do(li, STUDIO_UP);
    CHECK(editor_reads(li, "10:30"));
    end(&scene);
}

static void test_an_unpublished_activity_is_continued_or_deleted(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, MEMBER_OFFICER, 0);
    editor_do(li, WEEKLY_CLASS);
    editor_close(li);
    editor_open(li, &scene.world, &scene.li, 0);
    editor_do(li, "daily activity item.* delete");
    CHECK(!editor_can(li, "item.*"));
    editor_do(li, "undo item.*");
    CHECK_STR(editor_page(li).title, "手机课");
    editor_do(li, "undo");
    CHECK_STR(editor_page(li).path, "daily");
    CHECK(!editor_can(li, "review"));
    end(&scene);
}

static void test_a_path_with_wrong_answers_leads_back(void)
{
    static const char *const paths[][2] = {
        {"activity/days/_/report", "activity"},
        {"activity/starts/_/learn/w128", "activity/days/_/learn/w128"},
        {"activity/name/_/learn/w1/1440", "activity/starts/_/learn/w1"},
        {"activity/all/fair-25", "daily"}};
    struct scene scene;
    struct editor *li = begin(&scene, MEMBER_OFFICER, 0);
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        str_copy(li->path, sizeof li->path, paths[i][0]);
        CHECK_STR(editor_page(li).path, paths[i][1]);
    }
    end(&scene);
}

static void test_only_a_kiosk_points_to_the_pc(void)
{
    struct scene scene;
    struct editor *li = begin(&scene, MEMBER_OFFICER, 0);
    editor_do(li, "daily");
    CHECK(editor_reads(li, "在电脑上改") && editor_reads(li, "介绍页"));
    CHECK(!editor_reads(li, "办理事项"));
    editor_close(li);
    editor_open(li, &scene.world, &scene.li, AT_HUB);
    editor_do(li, "daily");
    CHECK(!editor_reads(li, "在电脑上改") && !editor_can(li, "activity"));
    end(&scene);

    li = begin(&scene, MEMBER_HEAD, 0);
    editor_do(li, "daily");
    CHECK(editor_reads(li, "办理事项"));
    end(&scene);
}

int main(void)
{
    test_a_weekly_activity_is_published_and_taken_back();
    test_a_one_off_activity();
    test_a_wrong_answer_keeps_its_page();
    test_an_unpublished_activity_is_continued_or_deleted();
    test_a_path_with_wrong_answers_leads_back();
    test_only_a_kiosk_points_to_the_pc();
    return check_done();
}
