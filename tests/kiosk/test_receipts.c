/* The length of ordinary receipts. receipts.script makes them on the real screens with the example
 * content, and each is measured in the bytes that a printer gets. The pictures stay beside the
 * test's program for people to look at. */
#include "support/check.h"

#include <stdlib.h>

#include "base/scope.h"
#include "kiosk/screens/player.h"
#include "lib/printer/decode.h"
#include "lib/render/render.h"

constexpr int ROWS_PER_MM = 8;
constexpr int RECEIPTS = 7;
constexpr int TYPE_LEAST_PX = 24;
constexpr int LENGTH_MOST_MM = 120;
constexpr int LARGE_TYPE_LEAST_PX = 32;

struct meter {
    struct render *render;
    enum slip_paper paper;
    enum lang lang;
    enum type_scale scale;
    int receipts;
};

static void measure(void *ctx, const struct draw_list *list, const char *name)
{
    struct meter *meter = ctx;
    SCOPED_ARENA arena = {};
    SCOPED_BUF job = {};
    struct decoded decoded = {};
    char path[600];
    int w = list->window.w, h = list->window.h;
    bool is_large = meter->scale == SCALE_LARGE;
    const char *lang = arena_printf(&arena, "%s%s", meter->lang == LANG_ZH ? "zh" : "en",
                                    is_large ? "-large" : "");

    uint32_t *pixels = arena_array(&arena, (size_t)w * (size_t)h, sizeof *pixels);
    render_paint_once(meter->render, list, pixels, w, h, w);
    slip_put_job(&job, &arena, pixels, w, w, h, &(struct escpos_end){.cuts = true});
    CHECK(decode_job((const uint8_t *)job.data, job.len, &decoded));
    printf("%-10s %s %d dots wide: %d mm\n", name, lang, w, decoded.height_px / ROWS_PER_MM);
    CHECK_INT(decoded.width_px, slip_width_px(meter->paper));
    CHECK(is_large || decoded.height_px <= LENGTH_MOST_MM * ROWS_PER_MM);
    for (size_t i = 0; i < list->n; i++) {
        const struct draw_cmd *cmd = &list->cmds[i];
        if (cmd->kind == DRAW_TEXT) {
            CHECK(cmd->text.font.px >= (is_large ? LARGE_TYPE_LEAST_PX : TYPE_LEAST_PX));
            CHECK(cmd->box.x + cmd->box.w <= w);
        }
    }
    (void)snprintf(path, sizeof path, SLIP_PICTURES "/receipt-%s-%s-%d.pbm", name, lang, w);
    CHECK(decoded_save_pbm(&decoded, path));
    meter->receipts++;
    decoded_fini(&decoded);
}

static void test_lengths(struct render *render, enum slip_paper paper, enum lang lang,
                         enum type_scale scale)
{
    struct meter meter = {render, paper, lang, scale, 0};
    struct player player = {.world = xalloc(sizeof *player.world),
                            .path = "tests/kiosk/receipts.script",
                            .look = {.lang = lang, .type_scale = scale},
                            .paper = paper,
                            .shot = measure,
                            .shot_ctx = &meter,
                            .measure = render_measure(render)};
    player_run(&player, "kiosk-config");
    CHECK_INT(meter.receipts, RECEIPTS);
    buf_fini(&player.out);
    free(player.world);
}

int main(void)
{
    struct render_options options = {.faces_path = "fonts/faces", .icons_path = ICONS_PATH};
    struct render *render = nullptr;

    text_init();
    CHECK_INT(render_create(&options, &render), OK);
    if (render != nullptr) {
        test_lengths(render, SLIP_PAPER_80, LANG_ZH, SCALE_NORMAL);
        test_lengths(render, SLIP_PAPER_80, LANG_EN, SCALE_NORMAL);
        test_lengths(render, SLIP_PAPER_58, LANG_ZH, SCALE_NORMAL);
        test_lengths(render, SLIP_PAPER_58, LANG_EN, SCALE_NORMAL);
        test_lengths(render, SLIP_PAPER_80, LANG_ZH, SCALE_LARGE);
        test_lengths(render, SLIP_PAPER_58, LANG_EN, SCALE_LARGE);
        render_destroy(render);
    }
    return check_done();
}
