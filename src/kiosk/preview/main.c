/* yizhan-preview draws the kiosk's pages for the hub's content editor. It needs no display. */
#include <limits.h>
#include <stdio.h>

#include "base/file.h"
#include "base/options.h"
#include "base/scope.h"
#include "base/str.h"
#include "kiosk/preview/report.h"
#include "kiosk/preview/scene.h"
#include "lib/image/jpeg.h"

enum { OPT_PAGE, OPT_LANG, OPT_LARGE, OPT_REPORT, OPT_PNG, OPT_COUNT };

static const struct program_option options[OPT_COUNT] = {
    [OPT_PAGE] = {"--page", "N",
                  "write this page instead of the report: a PNG, or a JPEG if there are pictures",
                  OPTION_OPTIONAL},
    [OPT_LANG] = {"--lang", "zh|en", "the language of that page (default: zh)", OPTION_OPTIONAL},
    [OPT_LARGE] = {"--large", nullptr, "draw that page in large type", OPTION_OPTIONAL},
    [OPT_REPORT] = {"--report", nullptr, "write the report too, on a line before that page",
                    OPTION_OPTIONAL},
    [OPT_PNG] = {"--png", nullptr, "write a PNG even if there are pictures", OPTION_OPTIONAL},
};

static const struct program program = {
    .name = "yizhan-preview",
    .purpose = "Reads content and the name of one object as JSON from standard input, and reports "
               "how a kiosk shows that object.",
    .options = options,
    .options_len = OPT_COUNT,
};

struct output {
    struct render *render;
    int64_t wanted; /* the page to draw, or 0 */
    bool wants_report, is_png;
    struct scene_look look;
    int pages;
    enum status status;
    json_t *reports, *low_tiles;
};

static int fail(int exit_status, const char *why)
{
    (void)fprintf(stderr, "%s: %s\n", program.name, why);
    return exit_status;
}

static bool add_report(void *ctx, [[maybe_unused]] int page, const struct draw_list *list)
{
    struct output *output = ctx;
    json_array_append_new(output->reports,
                          report_page(list, render_measure(output->render), output->low_tiles));
    return true;
}

static bool note_low_tiles(void *ctx, [[maybe_unused]] int page, const struct draw_list *list)
{
    struct output *output = ctx;
    report_note_low_tiles(list, output->low_tiles);
    return true;
}

static int write_report(struct scene *scene, struct output *output)
{
    json_t *looks = json_array();
    for (int i = 0; i < 2 * LANG_COUNT; i++) {
        struct scene_look look = {.lang = i / 2 == 0 ? LANG_ZH : LANG_EN,
                                  .type_scale = i % 2 == 0 ? SCALE_NORMAL : SCALE_LARGE};
        output->low_tiles = json_object();
        for (int round = 0; scene_is_menu(scene) && round < 2 &&
                            (round == 0 || json_object_size(output->low_tiles) > 0);
             round++) {
            (void)scene_show(scene,
                             (struct scene_look){look.lang, look.type_scale, true, round == 1},
                             note_low_tiles, output);
        }
        output->reports = json_array();
        bool is_whole = scene_show(scene, look, add_report, output);
        json_decref(output->low_tiles);
        json_array_append_new(looks, json_pack("{s:s, s:b, s:b, s:o}", "lang",
                                               look.lang == LANG_ZH ? "zh" : "en", "large",
                                               look.type_scale == SCALE_LARGE, "has_more",
                                               !is_whole, "pages", output->reports));
    }
    json_auto_t *report =
        json_pack("{s:I, s:o}", "at", (json_int_t)scene_moment(scene), "variants", looks);
    bool is_written = json_dumpf(report, stdout, JSON_COMPACT) == 0 && putchar('\n') != EOF &&
                      fflush(stdout) == 0;
    return is_written ? 0 : fail(EXIT_FAILED, "the report cannot be written");
}

/* Writes the page as a JPEG. With a photograph on the page, a PNG would be ten times as large and
 * take four times as long to write. */
static enum status write_jpeg(struct render *render, const struct draw_list *list)
{
    constexpr int QUALITY = 90;
    int w = list->window.w, h = list->window.h;
    SCOPED_FREE uint32_t *dots = xalloc((size_t)w * (size_t)h * sizeof *dots);
    SCOPED_BUF jpeg = {};
    render_paint(render, list, dots, w, h, w);
    picture_encode_jpeg_fast(&(struct picture){.width_px = w, .height_px = h, .dots = dots},
                             QUALITY, &jpeg);
    return jpeg.len > 0 && fwrite(jpeg.data, jpeg.len, 1, stdout) == 1 && fflush(stdout) == 0
               ? OK
               : ERR_IO;
}

static bool draw_if_wanted(void *ctx, int page, const struct draw_list *list)
{
    struct output *output = ctx;
    output->pages = page;
    if (page == output->wanted) {
        output->status = output->is_png ? render_write_png(output->render, list, stdout)
                                        : write_jpeg(output->render, list);
    }
    return page < output->wanted;
}

static int write_picture(struct scene *scene, struct output *output)
{
    output->is_png = output->is_png || !scene_has_pictures(scene);
    (void)scene_show(scene, output->look, draw_if_wanted, output);
    /* A page number beyond the last is no error if a report was requested, because the report gives
     * the number of pages. */
    if (output->pages < output->wanted && !output->wants_report) {
        return options_complain(&program, "--page %d: the last page is %d", (int)output->wanted,
                                output->pages);
    }
    return output->status == OK ? 0 : fail(EXIT_FAILED, "the picture cannot be written");
}

static int answer(const json_t *input, const char *pictures, struct output *output)
{
    char faces[PATH_MAX], icons[PATH_MAX], why[512];
    struct scene *scene = nullptr;
    file_beside_program("faces", YIZHAN_FACES_DIR, faces);
    file_beside_program("icons.bin", YIZHAN_ICONS_DIR, icons);
    text_init();
    if (render_create(&(struct render_options){.faces_path = faces, .icons_path = icons},
                      &output->render) != OK) {
        return fail(EXIT_FAILED, "the fonts cannot be loaded; install fonts-noto-cjk");
    }
    enum status status = scene_open(input, pictures, preview_empty_database, output->render, &scene,
                                    why, sizeof why);
    int result = 0;
    if (status != OK) {
        result = fail(status == ERR_PARSE ? EXIT_USAGE : EXIT_FAILED, why);
    } else if (output->wants_report) {
        result = write_report(scene, output);
    }
    if (result == 0 && output->wanted > 0) {
        result = write_picture(scene, output);
    }
    scene_close(scene);
    render_destroy(output->render);
    return result;
}

static void read_input(struct buf *out)
{
    char part[BUFSIZ];
    buf_puts(out, "");
    for (size_t len = 0; (len = fread(part, 1, sizeof part, stdin)) > 0;) {
        buf_append(out, part, len);
    }
}

int main(int argc, char **argv)
{
    const char *values[OPT_COUNT] = {[OPT_LANG] = "zh"}, *arguments[1];
    struct output output = {};
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? 0 : EXIT_USAGE;
    }
    if (options_number(&program, values, OPT_PAGE, 1, SCENE_PAGES_MAX, &output.wanted) != 0) {
        return EXIT_USAGE;
    }
    if (!str_equal(values[OPT_LANG], "zh") && !str_equal(values[OPT_LANG], "en")) {
        return options_complain(&program, "--lang %s: expected zh or en", values[OPT_LANG]);
    }
    output.look = (struct scene_look){str_equal(values[OPT_LANG], "zh") ? LANG_ZH : LANG_EN,
                                      values[OPT_LARGE] != nullptr ? SCALE_LARGE : SCALE_NORMAL,
                                      false, false};
    output.wants_report = output.wanted == 0 || values[OPT_REPORT] != nullptr;
    output.is_png = values[OPT_PNG] != nullptr;
    json_error_t error;
    SCOPED_BUF text = {};
    read_input(&text);
    json_auto_t *input =
        json_loadb(text.data, text.len, JSON_REJECT_DUPLICATES | JSON_DISABLE_EOF_CHECK, &error);
    if (input == nullptr) {
        return options_complain(&program, "the input is not JSON: %s", error.text);
    }
    return answer(input, text.data + error.position, &output);
}
