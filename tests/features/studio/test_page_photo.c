/* An uploaded picture of an information page, from the draft to the kiosks and until it is deleted.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/export/export.h"
#include "core/store/journal/journal.h"
#include "core/store/ops/parts.h"
#include "core/store/revision.h"
#include "features/publishing/uploads.h"
#include "features/studio/editor.h"
#include "features/studio/objects.h"
#include "lib/image/internal.h"
#include "lib/image/upload.h"
#include "service/registry/features.h"
#include "support/check.h"

constexpr int LONG_DAYS = UPLOAD_KEPT_AFTER_END_S / DAY_S + 1;

struct scene {
    struct world world;
    struct clerk li;
    struct editor editor;
    struct arena arena;
    const char *page; /* the information page's id, or NULL until that page has been created */
};

static void begin(struct scene *scene)
{
    *scene = (struct scene){.page = nullptr};
    station_start(&scene->world);
    hire(&scene->world, "li", MEMBER_OFFICER, "demo", &scene->li);
    editor_open(&scene->editor, &scene->world, &scene->li, AT_HUB);
}

static void end(struct scene *scene)
{
    editor_close(&scene->editor);
    arena_fini(&scene->arena);
    world_stop(&scene->world);
}

static struct uploaded_picture upload(struct scene *scene, char shade)
{
    constexpr int WIDTH_PX = PICTURE_LEAST_SIDE_PX;
    constexpr int HEIGHT_PX = 16;
    constexpr int BYTES = 4 * WIDTH_PX * HEIGHT_PX;
    struct picture pixels = {WIDTH_PX, HEIGHT_PX, memset(xalloc(BYTES), shade, BYTES)};
    struct uploaded_picture picture = {.width_px = WIDTH_PX, .height_px = HEIGHT_PX};
    struct store *hub = scene->world.hub.store;
    struct packed_picture packed;
    SCOPED_BUF jpeg = {};
    picture_encode_jpeg(&pixels, 90, &jpeg);
    CHECK_INT(upload_pack(jpeg.data, jpeg.len, WIDTH_PX, &packed), UPLOAD_PACKED);
    hash_name(packed.bytes.data, packed.bytes.len, picture.hash);
    CHECK_INT(store_begin(hub), OK);
    uploads_put(hub, &picture, packed.bytes.data, packed.bytes.len, scene->world.clock.wall);
    CHECK_INT(store_commit(hub), OK);
    buf_fini(&packed.bytes);
    picture_fini(&pixels);
    return picture;
}

/* Puts an information page with this picture into the draft, and opens the editor's review. */
static void put_page(struct scene *scene, const struct uploaded_picture *picture)
{
    json_auto_t *page = json_pack("{s:s, s:s, s:[{s:s, s:s}], s:{s:s, s:s, s:i, s:i}}", "name",
                                  "花园", "icon", "tree", "sections", "heading", "位置", "body",
                                  "在后院", "photo", "name", "花坛", "picture", picture->hash,
                                  "width", picture->width_px, "height", picture->height_px);
    (void)editor_page(&scene->editor);
    struct object_result result = objects_put(
        scene->editor.studio,
        &(struct object_change){.kind = CONTENT_PAGE, .id = scene->page, .object = page}, LANG_EN,
        &scene->arena);
    CHECK_STR(result.errors > 0 ? result.problems[0].text : "", "");
    scene->page = result.id;
    editor_do(&scene->editor, "@daily review");
}

static void publish(struct scene *scene, const struct uploaded_picture *picture)
{
    put_page(scene, picture);
    CHECK(!editor_reads(&scene->editor, "已经删掉"));
    editor_do(&scene->editor, "publish");
    CHECK_INT(scene->editor.verdict.code, VERDICT_ACCEPTED);
}

static void check_kiosks_show(struct scene *scene, const struct uploaded_picture *picture)
{
    station_settle(&scene->world);
    for (int i = 0; i < scene->world.kiosks_len; i++) {
        json_auto_t *copy = station_content(&scene->world, i, "demo");
        const char *photo = json_word(copy_object(copy, "page", scene->page), "photo");
        SCOPED_BUF bytes = {};
        char hash[HASH_NAME_SIZE];
        int64_t size = 0;
        CHECK_STR(json_word(copy_object(copy, "photo", photo), "picture"), picture->hash);
        CHECK(picture_get(scene->world.kiosks[i].store, picture->hash, 0, PICTURE_PACKED_MAX,
                          &bytes, &size));
        hash_name(bytes.data, bytes.len, hash);
        CHECK_STR(hash, picture->hash);
    }
}

static bool is_kept_after(struct scene *scene, int days, const struct uploaded_picture *picture)
{
    struct uploaded_picture found;
    station_wait(&scene->world, days);
    station_settle(&scene->world);
    return uploads_find(scene->world.hub.store, picture->hash, &found);
}

static void test_a_take_back_restores_the_picture_that_was_replaced(void)
{
    struct scene scene;
    begin(&scene);
    struct uploaded_picture first = upload(&scene, 'a'), unused = upload(&scene, 'm');
    publish(&scene, &first);
    check_kiosks_show(&scene, &first);
    struct uploaded_picture second = upload(&scene, 'z');
    put_page(&scene, &second);
    CHECK(editor_reads(&scene.editor, "花园") && !editor_reads(&scene.editor, "花坛"));
    editor_do(&scene.editor, "drop.*");
    CHECK_STR(editor_page(&scene.editor).line, "没有要发布的改动");
    publish(&scene, &second);
    CHECK(editor_reads(&scene.editor, "花园") && !editor_reads(&scene.editor, "花坛"));
    check_kiosks_show(&scene, &second);
    CHECK(is_kept_after(&scene, LONG_DAYS, &first));
    CHECK(!is_kept_after(&scene, 0, &unused));

    editor_do(&scene.editor, "back back");
    check_kiosks_show(&scene, &first);
    /* The picture is kept while its undone publication can still be edited again. */
    CHECK(is_kept_after(&scene, LONG_DAYS - 2, &second));
    CHECK(!is_kept_after(&scene, 2, &second));
    CHECK(is_kept_after(&scene, LONG_DAYS, &first));
    end(&scene);
}

static void test_a_draft_keeps_its_picture(void)
{
    struct scene scene;
    begin(&scene);
    struct uploaded_picture picture = upload(&scene, 'a');
    put_page(&scene, &picture);
    CHECK(is_kept_after(&scene, LONG_DAYS, &picture));
    editor_do(&scene.editor, "publish");
    check_kiosks_show(&scene, &picture);
    end(&scene);
}

static void test_a_picture_that_the_hub_lacks_is_not_published(void)
{
    struct scene scene;
    begin(&scene);
    struct uploaded_picture picture = upload(&scene, 'a');
    CHECK(!is_kept_after(&scene, LONG_DAYS, &picture));
    put_page(&scene, &picture);
    editor_do(&scene.editor, "publish");
    CHECK_INT(scene.editor.verdict.reason, REASON_UNSOUND);
    end(&scene);
}

static void check_restored(bool is_in_backup)
{
    struct scene scene;
    struct world *world = &scene.world;
    struct journal_replayed replayed;
    char journal[PATH_MAX], why[400] = "";
    begin(&scene);
    const char *database = arena_printf(&scene.arena, "%s/hub.db", world->folder);
    world_copy(world, "hub");
    struct uploaded_picture picture = upload(&scene, 'a');
    publish(&scene, &picture);
    if (is_in_backup) {
        world_copy(world, "hub");
    }
    journal_path(database, journal);
    CHECK_INT(journal_write(journal, database, world->clock.wall, why, sizeof why), OK);
    link_hub_stop(&world->hub);
    world_put_back(world, "hub");
    if (!is_in_backup) {
        struct store *store = fixture_open(world->folder, "hub.db", STORE_HUB, &world->hub.env);
        CHECK_INT(journal_replay(store, journal, &replayed, why, sizeof why), OK);
        store_close(store);
    }
    link_hub_start(&world->hub, world->folder, &world->clock);
    check_kiosks_show(&scene, &picture);
    end(&scene);
}

static void test_a_restore_finds_the_picture_in_the_backup_or_the_journal(void)
{
    check_restored(true);
    check_restored(false);
}

/* Exports the content of one hub into new files, and loads those into the other. */
static void export_and_load(struct scene *from, struct scene *to)
{
    const char *folder = arena_printf(&to->arena, "%s/content", to->world.folder);
    day_number today = day_of_instant(to->world.clock.wall);
    const struct content_row *rows = nullptr;
    struct export_result result;
    struct content_report report;
    size_t n = 0;
    int64_t revision = 0;
    CHECK_INT(revision_read(from->world.hub.store, &to->arena, &rows, &n), OK);
    CHECK_INT(export_prepare(mechanisms, folder, rows, n, today, &to->arena, &result), OK);
    for (size_t i = 0; i < result.changes_len; i++) {
        CHECK_INT(export_write(&result.changes[i]), OK);
    }
    CHECK_INT(content_read(mechanisms, folder, today, &to->arena, &report, &rows, &n), OK);
    CHECK_INT(revision_publish(to->world.hub.store, rows, n, nullptr, &revision), OK);
    for (size_t i = 0; i < result.changes_len; i++) {
        CHECK_INT(remove(result.changes[i].path), 0);
    }
    CHECK_INT(remove(arena_printf(&to->arena, "%s/demo", folder)), 0);
    CHECK_INT(remove(folder), 0);
}

/* The second hub gets a picture only by loading exported files, and a later load no longer refers
 * to that picture. */
static void test_the_picture_moves_to_another_hub_in_the_files(void)
{
    struct scene source, target;
    begin(&source);
    begin(&target);
    struct uploaded_picture first = upload(&source, 'a'), second = upload(&target, 'z');
    publish(&source, &first);
    export_and_load(&source, &target);
    target.page = source.page;
    check_kiosks_show(&target, &first);

    publish(&target, &second);
    export_and_load(&target, &source);
    editor_do(&source.editor, "@daily list.notice new =停水 week review publish");
    export_and_load(&source, &target);
    check_kiosks_show(&target, &second);
    editor_do(&target.editor, "back back");
    check_kiosks_show(&target, &first);
    end(&target);
    end(&source);
}

/* A poster becomes a plain notice when its picture is retired, and is removed when its event is. */
static void test_a_poster_after_retiring(enum content_kind kind)
{
    struct scene scene;
    const struct object_entry *activities = nullptr;
    begin(&scene);
    struct uploaded_picture picture = upload(&scene, 'a');
    struct studio *studio = scene.editor.studio;
    size_t photos = objects_count(studio, CONTENT_PHOTO);
    CHECK(objects_list(studio, CONTENT_SERIES, LANG_EN, &scene.arena, &activities) > 0);
    json_t *poster = json_pack("{ss ss ss ss ss s{ss ss si si}}", "kind", "news", "title", "请来",
                               "from", "2027-01-01", "until", "2027-01-31", "series",
                               activities[0].id, "photo", "name", "海报", "picture", picture.hash,
                               "width", picture.width_px, "height", picture.height_px);
    struct object_result result =
        objects_put(studio, &(struct object_change){.kind = CONTENT_NOTICE, .object = poster},
                    LANG_EN, &scene.arena);
    json_decref(poster);
    editor_do(&scene.editor, "@daily review publish");
    CHECK_INT(scene.editor.verdict.code, VERDICT_ACCEPTED);
    (void)editor_page(&scene.editor);
    CHECK_INT(objects_count(studio, CONTENT_PHOTO), photos + 1);

    poster = objects_get(studio, CONTENT_NOTICE, result.id);
    const char *id = json_word(poster, kind == CONTENT_NOTICE ? "id" : content_kind_word(kind));
    struct object_sentences obstacles =
        objects_retire(studio, kind, id, LANG_EN, &scene.arena).obstacles;
    CHECK_STR(obstacles.n > 0 ? obstacles.all[0] : "", "");
    json_decref(poster);
    poster = objects_get(studio, CONTENT_NOTICE, result.id);
    CHECK_STR(json_word(poster, "title"), kind == CONTENT_PHOTO ? "请来" : "");
    CHECK_INT(objects_count(studio, CONTENT_PHOTO), photos);
    json_decref(poster);
    end(&scene);
}

int main(void)
{
    test_a_poster_after_retiring(CONTENT_NOTICE);
    test_a_poster_after_retiring(CONTENT_PHOTO);
    test_a_poster_after_retiring(CONTENT_SERIES);
    test_a_take_back_restores_the_picture_that_was_replaced();
    test_a_draft_keeps_its_picture();
    test_a_picture_that_the_hub_lacks_is_not_published();
    ON_SQLITE(test_a_restore_finds_the_picture_in_the_backup_or_the_journal());
    test_the_picture_moves_to_another_hub_in_the_files();
    return check_done();
}
