/* Uploading the picture of an information page. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/text.h"
#include "features/publishing/uploads.h"
#include "hub/web/browser.h"
#include "hub/web/forms/multipart.h"
#include "hub/web/pictures/pictures.h"
#include "lib/image/internal.h"
#include "support/check.h"

struct stage {
    struct counter_world home;
    struct browser head;
    struct arena arena;
};

static void begin(struct stage *stage)
{
    char badge[BADGE_CODE_SIZE];
    start(&stage->home);
    hire(&stage->home, "zhao", MEMBER_HEAD, badge);
    stage->head = (struct browser){.home = &stage->home};
    sign_in(&stage->head, badge, pin);
    follow(&stage->head);
}

static void end(struct stage *stage)
{
    close_browser(&stage->head);
    arena_fini(&stage->arena);
    stop(&stage->home);
}

static struct upload make_jpeg(struct stage *stage, int width_px, int height_px)
{
    struct picture picture = {width_px, height_px, xalloc(4 * (size_t)(width_px * height_px))};
    SCOPED_BUF jpeg = {};
    picture_encode_jpeg(&picture, 90, &jpeg);
    struct upload file = {memcpy(arena_alloc(&stage->arena, jpeg.len), jpeg.data, jpeg.len),
                          jpeg.len};
    picture_fini(&picture);
    return file;
}

static void add_part(struct buf *form, const char *name, const void *data, size_t len)
{
    buf_printf(form, "--edge\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n", name);
    buf_append(form, data, len);
    buf_puts(form, "\r\n");
}

static void send_file(struct browser *browser, struct buf *form, struct upload file)
{
    add_part(form, PICTURES_FILE_FIELD, file.data, file.len);
    buf_puts(form, "--edge--\r\n");
    browser->form_len = form->len;
    ask(browser, PICTURES_UPLOAD, form->data, nullptr);
    browser->form_len = 0;
    buf_fini(form);
}

/* Uploads the file as pictures.js does. */
static void upload(struct browser *browser, struct upload file)
{
    struct buf form = {};
    add_part(&form, "token", browser->token, strlen(browser->token));
    send_file(browser, &form, file);
}

static int64_t count_stored(struct stage *stage)
{
    return world_int(stage->home.world.hub.store, "SELECT count(*) FROM uploaded_picture");
}

static void test_a_picture_is_made_smaller_and_stored_once(void)
{
    struct stage stage = {};
    struct uploaded_picture stored = {.width_px = 0};
    begin(&stage);
    struct upload file = make_jpeg(&stage, 2000, 100);
    upload(&stage.head, file);
    upload(&stage.head, file);
    CHECK_INT(stage.head.status, 200);
    CHECK_INT(count_stored(&stage), 1);
    CHECK(uploads_find(stage.home.world.hub.store, stage.head.html, &stored));
    CHECK_INT(stored.width_px, PICTURE_SIDE_PX);
    CHECK_INT(stored.height_px, 80);

    char hash[HASH_NAME_SIZE];
    look(&stage.head, arena_printf(&stage.arena, PICTURES_UPLOAD "/%s", stored.hash));
    hash_name(stage.head.html, stage.head.body_len, hash);
    CHECK_STR(hash, stored.hash);
    look(&stage.head, PICTURES_UPLOAD "/none");
    CHECK_INT(stage.head.status, 404);
    end(&stage);
}

static void check_refused(struct stage *stage, struct upload file, enum upload_result why)
{
    upload(&stage->head, file);
    CHECK_INT(stage->head.status, 422);
    CHECK_STR(stage->head.html,
              pictures_explain(why, PICTURE_LEAST_SIDE_PX, LANG_ZH, &stage->arena));
    CHECK_INT(count_stored(stage), 0);
}

/* Returns a JPEG whose header claims 20000 by 20000 pixels that the file does not have. A refusal
 * for its size must therefore come from the header alone. */
static struct upload make_huge_jpeg(struct stage *stage)
{
    struct upload file = make_jpeg(stage, 16, 16);
    unsigned char *bytes = (unsigned char *)file.data;
    size_t at = 2;
    while (bytes[at + 1] < 0xc0 || bytes[at + 1] > 0xc2) {
        at += 2 + 256 * (size_t)bytes[at + 2] + bytes[at + 3];
    }
    memcpy(bytes + at + 5, (const unsigned char[]){0x4e, 0x20, 0x4e, 0x20}, 4);
    return file;
}

static void test_files_beyond_the_limits_are_refused(void)
{
    struct stage stage = {};
    begin(&stage);
    struct upload cut = make_jpeg(&stage, 800, 600);
    size_t too_long = (size_t)UPLOAD_MB * 1024 * 1024 + 1;
    cut.len /= 2;
    check_refused(&stage, cut, UPLOAD_UNREADABLE);
    check_refused(&stage, (struct upload){"<svg/>", 6}, UPLOAD_UNREADABLE);
    check_refused(&stage, make_jpeg(&stage, PICTURE_LEAST_SIDE_PX - 1, 20), UPLOAD_TOO_SMALL);
    check_refused(&stage, make_huge_jpeg(&stage), UPLOAD_TOO_MANY_PIXELS);
    check_refused(&stage, (struct upload){arena_alloc(&stage.arena, too_long), too_long},
                  UPLOAD_TOO_MANY_BYTES);
    end(&stage);
}

static void test_only_editors_upload_and_look(void)
{
    struct stage stage = {};
    begin(&stage);
    struct upload file = make_jpeg(&stage, 600, 20);
    struct browser greeter = {.home = &stage.home}, stranger = {.home = &stage.home};
    sign_in(&greeter, stage.home.badge, pin);
    follow(&greeter);
    look(&stranger, "");
    upload(&greeter, file);
    CHECK_INT(greeter.status, 403);
    upload(&stranger, file);
    CHECK_INT(stranger.status, 303);
    stage.head.token[0] ^= 1;
    upload(&stage.head, file);
    CHECK_INT(stage.head.status, 403);
    CHECK_INT(count_stored(&stage), 0);

    look(&stage.head, "");
    stage.head.is_writer_busy = true;
    upload(&stage.head, file);
    CHECK_INT(stage.head.status, 503);
    stage.head.is_writer_busy = false;
    upload(&stage.head, file);
    CHECK_INT(count_stored(&stage), 1);
    look(&greeter, arena_printf(&stage.arena, PICTURES_UPLOAD "/%s", stage.head.html));
    CHECK_INT(greeter.status, 403);
    close_browser(&greeter);
    close_browser(&stranger);
    end(&stage);
}

static void test_an_unused_picture_is_deleted_after_a_week(void)
{
    struct stage stage = {};
    begin(&stage);
    upload(&stage.head, make_jpeg(&stage, 600, 20));
    for (int day = 1; day <= 7; day++) {
        CHECK_INT(count_stored(&stage), 1);
        pass(&stage.home, (int64_t)DAY_S * 1000);
        world_hub_time(&stage.home.world);
    }
    CHECK_INT(count_stored(&stage), 0);
    CHECK_INT(
        world_int(stage.home.world.hub.store, "SELECT count(*) FROM due WHERE kind = 'upload'"), 0);
    end(&stage);
}

int main(void)
{
    test_a_picture_is_made_smaller_and_stored_once();
    test_files_beyond_the_limits_are_refused();
    test_only_editors_upload_and_look();
    test_an_unused_picture_is_deleted_after_a_week();
    return check_done();
}
