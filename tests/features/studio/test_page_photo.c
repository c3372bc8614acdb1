/* An uploaded picture of an information page, from the draft to the kiosks and until it is deleted.
 */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/store/parts.h"
#include "features/publishing/uploads.h"
#include "features/studio/editor.h"
#include "features/studio/objects.h"
#include "support/check.h"

enum { PICTURE_LEN = 3 * PICTURE_PART, LONG_DAYS = UPLOAD_KEPT_AFTER_END_S / DAY_S + 1 };

struct scene {
    struct world world;
    struct clerk li;
    struct editor editor;
    struct arena arena;
    const char *page; /* NULL until it has been made */
};

static void begin(struct scene *scene)
{
    *scene = (struct scene){.page = NULL};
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

/* Only a screen decodes a picture, so any bytes will do here. */
static struct uploaded_picture upload(struct scene *scene, char fill)
{
    struct uploaded_picture picture = {.width_px = 800, .height_px = 600};
    struct store *hub = scene->world.hub.store;
    char *bytes = memset(arena_alloc(&scene->arena, PICTURE_LEN), fill, PICTURE_LEN);
    hash_name(bytes, PICTURE_LEN, picture.hash);
    CHECK_INT(store_begin(hub), OK);
    uploads_put(hub, &picture, bytes, PICTURE_LEN, scene->world.clock.wall);
    CHECK_INT(store_commit(hub), OK);
    return picture;
}

/* Puts the page into the draft, and leads to the review page. */
static void put_page(struct scene *scene, const struct uploaded_picture *picture)
{
    json_t *page = json_pack("{s:s, s:s, s:[{s:s, s:s}], s:{s:s, s:s, s:i, s:i}}", "name", "花园",
                             "icon", "tree", "sections", "heading", "位置", "body", "在后院",
                             "photo", "name", "花坛", "picture", picture->hash, "width",
                             picture->width_px, "height", picture->height_px);
    (void)editor_page(&scene->editor);
    struct object_result result = objects_put(
        scene->editor.studio,
        &(struct object_change){.kind = CONTENT_PAGE, .id = scene->page, .object = page}, LANG_EN,
        &scene->arena);
    CHECK_STR(result.errors > 0 ? result.problems[0].text : "", "");
    scene->page = result.id;
    editor_do(&scene->editor, "@daily review");
    json_decref(page);
}

static void publish(struct scene *scene, const struct uploaded_picture *picture)
{
    put_page(scene, picture);
    editor_do(&scene->editor, "publish");
    CHECK_INT(scene->editor.verdict.code, VERDICT_ACCEPTED);
}

static void check_kiosks_show(struct scene *scene, const struct uploaded_picture *picture)
{
    station_settle(&scene->world);
    for (int i = 0; i < scene->world.kiosks_len; i++) {
        json_t *copy = station_content(&scene->world, i, "demo");
        const char *photo = json_word(copy_object(copy, "page", scene->page), "photo");
        struct buf bytes = {0};
        char hash[HASH_NAME_SIZE];
        int64_t size = 0;
        CHECK_STR(json_word(copy_object(copy, "photo", photo), "picture"), picture->hash);
        CHECK(picture_get(scene->world.kiosks[i].store, picture->hash, 0, PICTURE_LEN, &bytes,
                          &size));
        hash_name(bytes.data, bytes.len, hash);
        CHECK_STR(hash, picture->hash);
        buf_fini(&bytes);
        json_decref(copy);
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
    struct uploaded_picture first = upload(&scene, 'a'), unused = upload(&scene, 'b');
    publish(&scene, &first);
    check_kiosks_show(&scene, &first);
    struct uploaded_picture second = upload(&scene, 'c');
    publish(&scene, &second);
    check_kiosks_show(&scene, &second);
    CHECK(is_kept_after(&scene, LONG_DAYS, &first));
    CHECK(!is_kept_after(&scene, 0, &unused));

    editor_do(&scene.editor, "back");
    check_kiosks_show(&scene, &first);
    CHECK(is_kept_after(&scene, LONG_DAYS - 2, &second)); /* It can still be edited again. */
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

int main(void)
{
    test_a_take_back_restores_the_picture_that_was_replaced();
    test_a_draft_keeps_its_picture();
    test_a_picture_that_the_hub_lacks_is_not_published();
    return check_done();
}
