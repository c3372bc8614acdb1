/* grid: a picture with lines and numbers over it. Whoever writes a plan reads x and y from it. */
#include <stdlib.h>

#include "base/arena.h"
#include "base/file.h"
#include "ctl/common/ctl.h"
#include "lib/image/picture.h"

/* The width of the result, so that numbers of one size fit; a digit is 3 × 5 squares. */
enum { SIDE_PX = 1600, SQUARE_PX = 6, EDGE_PX = 4, STEP = 10, WHITE = 0xFFFFFF, BLACK = 0 };

static void fill(struct picture *picture, int x, int y, int w, int h, uint32_t ink)
{
    for (int row = y < 0 ? 0 : y; row < y + h && row < picture->height_px; row++) {
        for (int at = x < 0 ? 0 : x; at < x + w && at < picture->width_px; at++) {
            picture->dots[(size_t)row * (size_t)picture->width_px + (size_t)at] = 0xFF000000 | ink;
        }
    }
}

static void put_digit(struct picture *picture, int x, int y, int digit)
{
    static const unsigned char rows[10][5] = {
        {7, 5, 5, 5, 7}, {2, 6, 2, 2, 7}, {7, 1, 7, 4, 7}, {7, 1, 7, 1, 7}, {5, 5, 7, 1, 1},
        {7, 4, 7, 1, 7}, {7, 4, 7, 5, 7}, {7, 1, 1, 1, 1}, {7, 5, 7, 5, 7}, {7, 5, 7, 1, 7}};
    for (int row = 0; row < 5; row++) {
        for (int column = 0; column < 3; column++) {
            if (rows[digit][row] & 4 >> column) {
                fill(picture, x + column * SQUARE_PX, y + row * SQUARE_PX, SQUARE_PX, SQUARE_PX,
                     BLACK);
            }
        }
    }
}

/* Two digits on white, their middle at x, y. */
static void put_number(struct picture *picture, int x, int y, int number)
{
    int w = 7 * SQUARE_PX, h = 5 * SQUARE_PX;
    x -= w / 2;
    y -= h / 2;
    fill(picture, x - EDGE_PX, y - EDGE_PX, w + 2 * EDGE_PX, h + 2 * EDGE_PX, WHITE);
    put_digit(picture, x, y, number / 10);
    put_digit(picture, x + 4 * SQUARE_PX, y, number % 10);
}

static void put_grid(struct picture *picture)
{
    int w = picture->width_px, h = picture->height_px, margin = 7 * SQUARE_PX;
    for (int at = STEP / 2; at < 100; at += STEP / 2) {
        int x = w * at / 100, y = h * at / 100, line = at % STEP == 0 ? 2 : 1;
        fill(picture, x - line, 0, 2 * line, h, WHITE);
        fill(picture, x, 0, line, h, BLACK);
        fill(picture, 0, y - line, w, 2 * line, WHITE);
        fill(picture, 0, y, w, line, BLACK);
    }
    for (int at = STEP; at < 100; at += STEP) {
        int x = w * at / 100, y = h * at / 100;
        put_number(picture, x, margin, at);
        put_number(picture, x, h / 2 + h / 40, at);
        put_number(picture, margin, y, at);
        put_number(picture, w / 2 + w / 40, y, at);
    }
}

int ctl_grid(int argc, char **argv)
{
    static const struct program program = {
        .name = "yizhanctl grid",
        .translate = ctl_translate,
        .purpose =
            "Draws a coordinate grid over a picture, for use in plans.yaml: x runs from 0 (left) "
            "to 100,\n"
            "and y starts from 0 at the top.",
        .arguments = "PICTURE OUT.png",
        .arguments_min = 2,
        .arguments_max = 2};
    const char *arguments[3];
    struct arena arena = {0};
    struct picture read = {0}, picture = {0};
    struct buf png = {0};
    char *bytes = NULL;
    size_t len = 0;
    int exit_status = EXIT_SUCCESS;
    enum options_result parsed = options_parse(&program, argc, argv, NULL, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    enum status status = file_read(&arena, arguments[0], PICTURE_BYTES_MAX, &bytes, &len);
    if (status != OK) {
        exit_status =
            ctl_fail(&program, "%s cannot be read: %s", arguments[0], status_text(status));
    } else if (picture_read(bytes, len, SIDE_PX, &read) != OK) {
        exit_status = ctl_fail(&program, "%s is not a usable picture; expected %s", arguments[0],
                               picture_expects());
    } else {
        picture_scale(&read, SIDE_PX, (int)((int64_t)SIDE_PX * read.height_px / read.width_px) + 1,
                      &picture);
        put_grid(&picture);
        picture_encode_png(&picture, &png);
        status = file_replace(arguments[1], png.data, png.len, 0644);
        if (status != OK) {
            exit_status =
                ctl_fail(&program, "%s cannot be written: %s", arguments[1], status_text(status));
        }
    }
    picture_fini(&read);
    picture_fini(&picture);
    buf_fini(&png);
    arena_fini(&arena);
    return exit_status;
}
