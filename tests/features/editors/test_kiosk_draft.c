/* Tests that a kiosk has one draft for all pages of its content editor. Only the review page
 * publishes that draft, after listing all of it, and the drafts that the same staff member has in a
 * browser are not affected. */
#include <string.h>

#include "base/str.h"
#include "core/content/diff/edit.h"
#include "features/objects/office.h"
#include "features/studio/object_batch.h"
#include "support/check.h"

constexpr int KIOSK = 0;
constexpr int TOUCHES_MOST = 2000;

/* Returns whether no control of this sort has been touched yet on this sort of editor page, and
 * records it in `tried`. Controls whose ids differ only after a dot count as one sort. */
static bool is_new_sort(json_t *tried, const char *path, const char *id, struct arena *arena)
{
    const char *sort =
        arena_printf(arena, "%.*s %.*s", (int)strcspn(path, "/"), path, (int)strcspn(id, "."), id);
    bool is_new = json_object_get(tried, sort) == nullptr;
    json_object_set_new(tried, sort, json_true());
    return is_new;
}

/* Touches the control `id` of the editor page `path` in a separate editor session, whose draft is
 * never stored. Checks that only the review's button publishes, and adds a newly reached page to
 * `paths`. */
static void touch(const struct editor *at, const char *path, const char *id, json_t *paths)
{
    struct editor trial;
    editor_open(&trial, at->world, at->clerk, KIOSK);
    struct studio_next next = studio_touch(trial.studio, path, id, LANG_ZH);
    if (next.body != nullptr && next.kind == OP_EDIT) {
        CHECK_STR(path, STUDIO_REVIEW);
        CHECK_STR(id, "publish");
    } else if (json_place(paths, next.path) < 0) {
        json_array_append_new(paths, json_string(next.path));
    }
    editor_close(&trial);
}

static void test_only_the_review_publishes(struct editor *kiosk, struct arena *arena)
{
    json_auto_t *tried = json_object();
    json_auto_t *paths = json_pack("[s s s]", "tiles/menu/resident", "home", "group/menu/resident");
    for (size_t p = 0; p < json_array_size(paths) && json_object_size(tried) < TOUCHES_MOST; p++) {
        struct studio_page page =
            studio_page(kiosk->studio, json_string_value(json_array_get(paths, p)), LANG_ZH, arena);
        for (const struct outline_part *part = page.parts; part < page.parts + page.n; part++) {
            if (part->id != nullptr && is_new_sort(tried, page.path, part->id, arena)) {
                touch(kiosk, page.path, part->id, paths);
            }
        }
    }
    CHECK(json_object_get(tried, "review publish") != nullptr && json_object_size(tried) > 50);
}

static void test_the_review_lists_what_goes_out(struct office *office, struct editor *kiosk)
{
    json_auto_t *before = station_content(&office->world, AT_HUB, "demo");
    editor_do(kiosk, "@review");
    CHECK(editor_reads(kiosk, "屏上改的") && editor_reads(kiosk, "屏上的公告"));
    CHECK(!editor_reads(kiosk, "网页"));
    editor_do(kiosk, "publish");
    station_settle(&office->world);
    json_auto_t *after = station_content(&office->world, AT_HUB, "demo");
    json_auto_t *edits = edits_between(store_mechanisms(office->world.hub.store), before, after);
    CHECK_INT(json_array_size(edits), 2);
    CHECK_STR(station_name(&office->world, AT_HUB, "demo", "report"), "屏上改的");
    CHECK_STR(station_name(&office->world, AT_HUB, "demo", "rooms"), "共享空间");
}

static void test_the_web_drafts_have_stayed(struct office *office, const struct clerk *clerk)
{
    struct editor web;
    editor_open(&web, &office->world, clerk, AT_HUB);
    editor_do(&web, "@review");
    CHECK(editor_reads(&web, "网页旧草稿"));
    editor_do(&web, "&home");
    CHECK(editor_reads(&web, "网页改的"));
    editor_close(&web);
}

int main(void)
{
    static struct office office;
    struct editor kiosk;
    office_open(&office);
    /* The first draft has the key "", like a kiosk's draft and the drafts of release 0.8. */
    editor_do(&office.head, "@list/notice new =网页旧草稿 week &home tile.rooms name =网页改的");
    station_settle(&office.world);
    editor_open(&kiosk, &office.world, office.head.clerk, KIOSK);
    CHECK(!objects_has_draft(kiosk.studio));
    editor_do(&kiosk, "@tiles/menu/resident tile.report rename =屏上改的 "
                      "@list/notice new =屏上的公告 week");
    test_only_the_review_publishes(&kiosk, &office.arena);
    test_the_review_lists_what_goes_out(&office, &kiosk);
    test_the_web_drafts_have_stayed(&office, office.head.clerk);
    editor_close(&kiosk);
    office_close(&office);
    return check_done();
}
