/* A notice's pictures from their publication to their erasure, and the days of the public board. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/picture_tick.h"
#include "core/content/catalogue/public_board.h"
#include "core/content/diff/copy.h"
#include "core/store/ops/parts.h"
#include "core/store/revision.h"
#include "features/publishing/notice_pictures.h"
#include "features/publishing/uploads.h"
#include "features/studio/editor.h"
#include "features/studio/objects.h"
#include "lib/image/internal.h"
#include "lib/image/upload.h"
#include "support/check.h"

constexpr int SHEETS = 3;

struct scene {
    struct world world;
    struct clerk li;
    struct editor editor;
    struct arena arena;
    struct store *hub;
    struct uploaded_picture sheets[SHEETS];
    const char *notice;
};

static void upload(struct scene *scene, int shade, struct uploaded_picture *out)
{
    constexpr int WIDTH_PX = PICTURE_LEAST_SIDE_PX;
    constexpr int HEIGHT_PX = 16;
    constexpr int BYTES = 4 * WIDTH_PX * HEIGHT_PX;
    struct picture pixels = {WIDTH_PX, HEIGHT_PX, memset(xalloc(BYTES), shade, BYTES)};
    SCOPED_BUF jpeg = {};
    picture_encode_jpeg(&pixels, 90, &jpeg);
    picture_fini(&pixels);
    hash_name(jpeg.data, jpeg.len, out->hash);
    CHECK_INT(store_begin(scene->hub), OK);
    uploads_put(scene->hub, out, jpeg.data, jpeg.len, scene->world.clock.wall);
    CHECK_INT(store_commit(scene->hub), OK);
}

static void publish(struct scene *scene)
{
    editor_do(&scene->editor, "@daily review publish");
    CHECK_INT(scene->editor.verdict.code, VERDICT_ACCEPTED);
}

/* Publishes the notice with those of the test's pictures whose bits are set in `sheets`. */
static void post(struct scene *scene, unsigned sheets)
{
    day_number today = day_of_instant(scene->world.clock.wall);
    json_auto_t *notice = json_pack("{ss ss so so sb s[]}", "kind", "news", "title", "收支公示",
                                    "from", json_make_day(today), "until", json_make_day(today + 7),
                                    "board", true, "pictures");
    for (int i = 0; i < SHEETS; i++) {
        if ((sheets >> i & 1U) != 0) {
            json_array_append_new(json_object_get(notice, "pictures"),
                                  json_string(scene->sheets[i].hash));
        }
    }
    (void)editor_page(&scene->editor);
    struct object_result result = objects_put(
        scene->editor.studio,
        &(struct object_change){.kind = CONTENT_NOTICE, .id = scene->notice, .object = notice},
        LANG_EN, &scene->arena);
    CHECK_STR(result.errors > 0 ? result.problems[0].text : "", "");
    scene->notice = result.id;
    publish(scene);
}

static void take_down(struct scene *scene)
{
    (void)editor_page(&scene->editor);
    CHECK_INT(
        objects_retire(scene->editor.studio, CONTENT_NOTICE, scene->notice, LANG_EN, &scene->arena)
            .obstacles.n,
        0);
    publish(scene);
}

static size_t erase(struct scene *scene, const char *station)
{
    CHECK_INT(store_begin(scene->hub), OK);
    size_t n = notice_pictures_erase(scene->hub, station, scene->notice);
    CHECK_INT(store_commit(scene->hub), OK);
    return n;
}

static unsigned find_stored(const struct scene *scene, struct store *store)
{
    unsigned stored = 0;
    for (int i = 0; i < SHEETS; i++) {
        stored |= (unsigned)picture_is_here(store, scene->sheets[i].hash) << i;
    }
    return stored;
}

static unsigned find_at_kiosk(struct scene *scene, int kiosk)
{
    station_settle(&scene->world);
    return find_stored(scene, scene->world.kiosks[kiosk].store);
}

static void begin(struct scene *scene)
{
    *scene = (struct scene){.notice = nullptr};
    station_start(&scene->world);
    station_add_hill(&scene->world);
    scene->hub = scene->world.hub.store;
    hire(&scene->world, "li", MEMBER_OFFICER, "demo", &scene->li);
    editor_open(&scene->editor, &scene->world, &scene->li, AT_HUB);
    for (int i = 0; i < SHEETS; i++) {
        upload(scene, 60 * i, &scene->sheets[i]);
    }
    post(scene, 0b111);
    CHECK_INT(find_at_kiosk(scene, 0), 0b111);
}

static void end(struct scene *scene)
{
    editor_close(&scene->editor);
    arena_fini(&scene->arena);
    world_stop(&scene->world);
}

static void test_taking_down_hides_and_only_erasing_destroys(void)
{
    struct scene scene;
    begin(&scene);
    CHECK_INT(find_at_kiosk(&scene, HILL_KIOSK), 0);
    CHECK_INT(erase(&scene, "demo"), 0);
    take_down(&scene);
    CHECK_INT(find_at_kiosk(&scene, 0), 0);
    CHECK_INT(erase(&scene, "hill"), 0);
    editor_do(&scene.editor, "back back");
    CHECK_INT(find_at_kiosk(&scene, 0), 0b111);

    take_down(&scene);
    CHECK_INT(erase(&scene, "demo"), SHEETS);
    editor_do(&scene.editor, "back back");
    CHECK_INT(find_at_kiosk(&scene, 0), 0);
    CHECK_INT(find_stored(&scene, scene.hub), 0);
    end(&scene);
}

/* While a kiosk is offline, a picture is removed from a notice and erased, and the removal is
 * undone. The kiosk then sees an unchanged notice, but must lose the erased picture and keep the
 * rest. */
static void test_a_kiosk_that_missed_an_erasure_loses_the_picture(int erased)
{
    struct scene scene;
    unsigned left = 0b111 & ~(1U << erased);
    begin(&scene);
    post(&scene, left);
    CHECK_INT(erase(&scene, "demo"), 1);
    editor_do(&scene.editor, "back back");
    CHECK_INT(find_at_kiosk(&scene, 0), left);
    end(&scene);
}

static void test_the_pictures_stay_for_months_and_out_of_loads(void)
{
    struct scene scene;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    begin(&scene);
    station_wait(&scene.world, 200);
    CHECK_INT(find_at_kiosk(&scene, 0), 0b111);
    CHECK_INT(find_stored(&scene, scene.hub), 0b111);
    CHECK_INT(revision_read(scene.hub, &scene.arena, &rows, &n), OK);
    CHECK(n > 0);
    for (size_t i = 0; i < n * SHEETS; i++) {
        CHECK(!str_equal(rows[i / SHEETS].id, scene.sheets[i % SHEETS].hash));
    }
    end(&scene);
}

/* The checkbox that approves a notice's pictures covers only those pictures, although a merge or an
 * undo may combine it with any others. */
static void test_a_tick_covers_only_its_own_pictures(void)
{
    static const char *const hashes[SHEETS] = {"aaaaaaaaaaaaaaaa01", "bbbbbbbbbbbbbbbb02",
                                               "cccccccccccccccc03"};
    for (unsigned i = 0; i < 64; i++) {
        unsigned shown = i % 8, ticked = i / 8;
        json_auto_t *notice = json_pack("{s[] s[]}", "pictures", PICTURE_TICK_KEY);
        for (int k = 0; k < SHEETS; k++) {
            if ((shown >> k & 1U) != 0) {
                json_array_append_new(json_object_get(notice, "pictures"), json_string(hashes[k]));
            }
            if ((ticked >> k & 1U) != 0) {
                json_array_append_new(json_object_get(notice, PICTURE_TICK_KEY),
                                      json_stringn(hashes[k], PICTURE_TICK_MARK_LEN));
            }
        }
        CHECK_INT(picture_tick_covers(notice), ticked != 0 && (shown & ~ticked) == 0);
    }
}

/* Tests the last day on which the public board keeps a notice: the same day of a later month, or
 * the end of that month if it is shorter. */
static void test_the_board_keeps_a_notice_for_whole_months(void)
{
    day_number first = day_of_date((struct date){2027, 1, 1});
    for (int i = 0; i < 800 * 5; i++) {
        struct notice notice = {.station = "demo",
                                .from = first - 1,
                                .until = first + i / 5,
                                .is_on_board = true,
                                .board_months = (int[]){1, 2, 11, 12, 60}[i % 5]};
        day_number day = public_board_find_last_day(&notice);
        struct date until = date_of_day(notice.until), last = date_of_day(day);
        CHECK_INT(12 * (last.year - until.year) + last.month - until.month, notice.board_months);
        CHECK(last.day == until.day || (last.day < until.day && date_of_day(day + 1).day == 1));
        CHECK(public_board_holds(&notice, "demo", day) &&
              !public_board_holds(&notice, "hill", day));
        CHECK(!public_board_holds(&notice, "demo", day + 1));
        CHECK(!public_board_holds(&notice, "demo", notice.from - 1));
    }
}

/* The test picture imitates a phone's photo of a page: its right half has lines 3 pixels wide, like
 * small print. They must survive when the picture is stored. */
static void test_an_enlarged_sheet_keeps_its_fine_lines(void)
{
    constexpr int WIDTH_PX = 3000;
    constexpr int HEIGHT_PX = 4000;
    struct picture photo = {WIDTH_PX, HEIGHT_PX, xalloc(sizeof *photo.dots * WIDTH_PX * HEIGHT_PX)};
    struct packed_picture packed;
    SCOPED_BUF jpeg = {};
    for (int i = 0; i < WIDTH_PX * HEIGHT_PX; i++) {
        int x = i % WIDTH_PX;
        photo.dots[i] = x > WIDTH_PX / 2 && x % 6 < 3 ? 0xFF000000 : 0xFFFFFFFF;
    }
    picture_encode_jpeg(&photo, 90, &jpeg);
    picture_fini(&photo);
    CHECK_INT(upload_pack_sheet(jpeg.data, jpeg.len, &packed), UPLOAD_PACKED);
    CHECK(packed.height_px == PICTURE_SHEET_SIDE_PX &&
          packed.bytes.len <= PICTURE_SHEET_PACKED_MAX);
    for (int is_right = 0; is_right < 2; is_right++) {
        struct picture_fit fit = {
            .width_px = 600, .height_px = 10, .part = {is_right ? 8000 : 0, 9000, 2000, 1000}};
        int lines = 0;
        CHECK_INT(picture_read_to_fit(packed.bytes.data, packed.bytes.len, fit, &photo), OK);
        for (int x = 1; x < photo.width_px; x++) {
            lines +=
                picture_light_of(photo.dots[x - 1]) < 128 && picture_light_of(photo.dots[x]) >= 128;
        }
        CHECK_INT(lines, is_right ? 100 : 0);
        picture_fini(&photo);
    }
    buf_fini(&packed.bytes);
}

int main(void)
{
    test_a_tick_covers_only_its_own_pictures();
    test_the_board_keeps_a_notice_for_whole_months();
    test_an_enlarged_sheet_keeps_its_fine_lines();
    test_taking_down_hides_and_only_erasing_destroys();
    for (int erased = 0; erased < SHEETS; erased++) {
        test_a_kiosk_that_missed_an_erasure_loses_the_picture(erased);
    }
    test_the_pictures_stay_for_months_and_out_of_loads();
    return check_done();
}
