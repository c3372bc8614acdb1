/* Pictures as people bring them: from telephones, scanners and printers' programs, and broken ones.
 */
#include "support/check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jpeglib.h>
#include <png.h>
#include <zlib.h>

#include "base/arena.h"
#include "lib/image/internal.h"
#include "lib/image/png.h"
#include "lib/image/span.h"

static const uint32_t red = 0xFFD02010, green = 0xFF20A040, blue = 0xFF2040C0, grey = 0xFFB0B0B0;

/* Red, green / blue, grey, as quarters. */
static struct picture quarters(int w, int h)
{
    struct picture picture = {w, h, xalloc((size_t)w * (size_t)h * sizeof(uint32_t))};
    for (int y = 0; y < h; y++) {
        for (int x = 0; x < w; x++) {
            picture.dots[y * w + x] =
                y < h / 2 ? (x < w / 2 ? red : green) : (x < w / 2 ? blue : grey);
        }
    }
    return picture;
}

static bool is_near(uint32_t a, uint32_t b)
{
    for (int shift = 0; shift < 24; shift += 8) {
        int off = (int)(a >> shift & 0xFF) - (int)(b >> shift & 0xFF);
        if (off > 12 || off < -12) {
            return false;
        }
    }
    return true;
}

/* The middles of the quarters: top left, top right, bottom left, bottom right. */
static void check_quarters(const struct picture *picture, int w, int h, const uint32_t expected[4])
{
    CHECK_INT(picture->width_px, w);
    CHECK_INT(picture->height_px, h);
    for (int i = 0; i < 4 && picture->dots != NULL; i++) {
        int x = w * (i % 2 * 2 + 1) / 4, y = h * (i / 2 * 2 + 1) / 4;
        uint32_t dot = picture->dots[y * picture->width_px + x];
        if (!is_near(dot, expected[i])) {
            check_fail("quarter %d is %08x, not %08x", i, dot, expected[i]);
        }
    }
}

static enum status read_buf(const struct buf *bytes, size_t len, struct picture *out)
{
    return picture_read(bytes->data, len, 200, out);
}

/* Whatever a disk or a mail program made of them: an answer, and nothing out of its bounds. */
static void test_spoilt(void)
{
    struct picture whole = quarters(90, 60), out;
    struct buf kinds[2] = {{0}, {0}};
    uint32_t random = 7;
    size_t read = 0;
    picture_encode_png(&whole, &kinds[0]);
    picture_encode_jpeg(&whole, 90, &kinds[1]);
    for (int i = 0; i < 2000; i++) {
        struct buf *kind = &kinds[i % 2], spoilt = {0};
        buf_append(&spoilt, kind->data, kind->len);
        for (int k = 0; k < 1 + i % 5; k++) {
            random = random * 1664525 + 1013904223;
            spoilt.data[(random >> 8) % spoilt.len] = (char)(random >> 3);
        }
        read += read_buf(&spoilt, spoilt.len, &out) == OK;
        CHECK(out.width_px <= 200 && out.height_px <= 200);
        picture_fini(&out);
        buf_fini(&spoilt);
    }
    CHECK(read > 0 && read < 2000);
    buf_fini(&kinds[0]);
    buf_fini(&kinds[1]);
    picture_fini(&whole);
}

static void test_both_kinds(void)
{
    const uint32_t upright[] = {red, green, blue, grey};
    struct picture whole = quarters(400, 300), out;
    struct buf png = {0}, jpeg = {0};
    picture_encode_png(&whole, &png);
    picture_encode_jpeg(&whole, 90, &jpeg);
    CHECK_INT(read_buf(&png, png.len, &out), OK);
    check_quarters(&out, 200, 150, upright);
    picture_fini(&out);
    CHECK_INT(read_buf(&jpeg, jpeg.len, &out), OK);
    check_quarters(&out, 200, 150, upright);
    picture_fini(&out);
    /* Whatever is cut off, nothing is made up. */
    for (size_t part = 0; part < 8; part++) {
        CHECK_INT(read_buf(&png, png.len * part / 8, &out), ERR_PARSE);
        CHECK(out.dots == NULL || out.width_px == 0);
        picture_fini(&out);
        CHECK_INT(read_buf(&jpeg, jpeg.len * part / 8, &out), ERR_PARSE);
        picture_fini(&out);
    }
    CHECK_INT(picture_read("GIF89a and more", 15, 200, &out), ERR_PARSE);
    CHECK_INT(picture_read("%PDF-1.4 and more", 17, 200, &out), ERR_PARSE);
    png.data[png.len / 2] ^= 0x55;
    CHECK_INT(read_buf(&png, png.len, &out), ERR_PARSE);
    picture_fini(&out);
    buf_fini(&png);
    buf_fini(&jpeg);
    picture_fini(&whole);
}

/* The same picture as a telephone saves it that was held in each of eight ways, with a place in it.
 */
static void test_turned(void)
{
    static const uint32_t expected[8][4] = {
        {0xFFD02010, 0xFF20A040, 0xFF2040C0, 0xFFB0B0B0},
        {0xFF20A040, 0xFFD02010, 0xFFB0B0B0, 0xFF2040C0},
        {0xFFB0B0B0, 0xFF2040C0, 0xFF20A040, 0xFFD02010},
        {0xFF2040C0, 0xFFB0B0B0, 0xFFD02010, 0xFF20A040},
        {0xFFD02010, 0xFF2040C0, 0xFF20A040, 0xFFB0B0B0},
        {0xFF2040C0, 0xFFD02010, 0xFFB0B0B0, 0xFF20A040},
        {0xFFB0B0B0, 0xFF20A040, 0xFF2040C0, 0xFFD02010},
        {0xFF20A040, 0xFFB0B0B0, 0xFFD02010, 0xFF2040C0},
    };
    struct picture whole = quarters(160, 80), out;
    struct buf jpeg = {0}, photo = {0}, packed = {0};
    picture_encode_jpeg(&whole, 90, &jpeg);
    for (char turn = 1; turn <= 8; turn++) {
        const char exif[] = {(char)0xFF, (char)0xE1, 0,   46,  'E', 'x', 'i', 'f', 0,   0,
                             'M',        'M',        0,   42,  0,   0,   0,   8,   0,   1,
                             0x01,       0x12,       0,   3,   0,   0,   0,   1,   0,   turn,
                             0,          0,          0,   0,   0,   0,   'G', 'P', 'S', ' ',
                             '3',        '4',        '.', '7', '5', 'N', 0,   0};
        buf_clear(&photo);
        buf_append(&photo, jpeg.data, 2);
        buf_append(&photo, exif, sizeof exif);
        buf_append(&photo, jpeg.data + 2, jpeg.len - 2);
        CHECK_INT(read_buf(&photo, photo.len, &out), OK);
        check_quarters(&out, turn < 5 ? 160 : 80, turn < 5 ? 80 : 160, expected[turn - 1]);
        buf_clear(&packed);
        picture_pack(&out, &packed);
        for (size_t i = 0; i + 3 < packed.len; i++) {
            CHECK(memcmp(packed.data + i, "GPS ", 4) != 0 &&
                  memcmp(packed.data + i, "Exif", 4) != 0);
        }
        picture_fini(&out);
    }
    buf_fini(&jpeg);
    buf_fini(&photo);
    buf_fini(&packed);
    picture_fini(&whole);
}

/* As programs for printers save it: four inks, their opposites. */
static void test_inks(void)
{
    enum { W = 64, H = 32 };
    struct jpeg_compress_struct jpeg;
    struct jpeg_error_mgr error;
    unsigned char *bytes = NULL, row[W * 4];
    unsigned long len = 0;
    struct picture out;
    jpeg.err = jpeg_std_error(&error);
    jpeg_create_compress(&jpeg);
    jpeg_mem_dest(&jpeg, &bytes, &len);
    jpeg.image_width = W;
    jpeg.image_height = H;
    jpeg.input_components = 4;
    jpeg.in_color_space = JCS_CMYK;
    jpeg_set_defaults(&jpeg);
    jpeg_start_compress(&jpeg, TRUE);
    for (int x = 0; x < W; x++) {
        const unsigned char inks[] = {200, 100, 50, 255}; /* no black */
        memcpy(row + 4 * x, inks, 4);
    }
    for (int y = 0; y < H; y++) {
        JSAMPROW rows[] = {row};
        jpeg_write_scanlines(&jpeg, rows, 1);
    }
    jpeg_finish_compress(&jpeg);
    jpeg_destroy_compress(&jpeg);
    CHECK_INT(picture_read(bytes, len, 200, &out), OK);
    const uint32_t all[] = {0xFFC86432, 0xFFC86432, 0xFFC86432, 0xFFC86432};
    check_quarters(&out, W, H, all);
    picture_fini(&out);
    free(bytes);
}

static void put_u32(unsigned char *to, uint32_t value)
{
    for (int i = 0; i < 4; i++) {
        to[i] = (unsigned char)(value >> (24 - 8 * i));
    }
}

/* A few bytes that promise more dots than any machine holds. */
static void test_giant(void)
{
    struct picture whole = quarters(64, 64), out;
    struct buf png = {0}, jpeg = {0};
    picture_encode_png(&whole, &png);
    unsigned char *header = (unsigned char *)png.data + 12;
    put_u32(header + 4, 60000);
    put_u32(header + 8, 60000);
    put_u32(header + 17, (uint32_t)crc32(0, header, 17));
    CHECK_INT(read_buf(&png, png.len, &out), ERR_LIMIT);
    picture_encode_jpeg(&whole, 90, &jpeg);
    for (size_t i = 0; i + 9 < jpeg.len; i++) {
        unsigned char *at = (unsigned char *)jpeg.data + i;
        if (at[0] == 0xFF && at[1] == 0xC0) {
            at[5] = at[7] = 0xF0;
            break;
        }
    }
    CHECK_INT(read_buf(&jpeg, jpeg.len, &out), ERR_LIMIT);
    buf_fini(&png);
    buf_fini(&jpeg);
    picture_fini(&whole);
}

static void test_png_within_a_limit(void)
{
    struct picture drawing = quarters(640, 480);
    struct buf whole = {}, limited = {};
    picture_encode_png(&drawing, &whole);
    for (size_t limit = whole.len - 3; limit <= whole.len + 1; limit++) {
        buf_clear(&limited);
        buf_append(&limited, "a", 1);
        picture_encode_png_within(&drawing, limit, &limited);
        CHECK_INT(limited.len, 1 + (limit < whole.len ? 0 : whole.len));
        CHECK(memcmp(limited.data + 1, whole.data, limited.len - 1) == 0);
    }
    buf_fini(&whole);
    buf_fini(&limited);
    picture_fini(&drawing);
}

/* A photo of 12 megapixels goes over a slow line in the end. */
static void test_photo(void)
{
    struct picture photo = quarters(4000, 3000), out;
    struct buf jpeg = {0}, packed = {0};
    uint32_t noise = 1;
    for (int i = 0; i < 4000 * 3000; i++) {
        noise = noise * 1664525 + 1013904223;
        photo.dots[i] ^= noise >> 8 & 0x1F1F1F;
    }
    picture_encode_jpeg(&photo, 95, &jpeg);
    CHECK_INT(picture_read(jpeg.data, jpeg.len, PICTURE_SIDE_PX, &out), OK);
    CHECK_INT(out.width_px, PICTURE_SIDE_PX);
    picture_pack(&out, &packed);
    CHECK(packed.len > 0 && packed.len <= PICTURE_PACKED_MAX);
    picture_fini(&out);
    CHECK_INT(picture_read(packed.data, packed.len, PICTURE_SIDE_PX, &out), OK);
    CHECK_INT(out.height_px, PICTURE_SIDE_PX * 3 / 4);
    picture_fini(&out);
    picture_fini(&photo);
    buf_fini(&jpeg);
    buf_fini(&packed);
}

/* On paper a thin dark line on any light ground stays, and the ground goes. */
static void test_ink(void)
{
    struct picture picture = quarters(320, 320);
    for (int y = 0; y < 320; y++) {
        for (int x = 0; x < 320; x++) {
            picture.dots[y * 320 + x] = x / 2 == 40 ? 0xFF506070 : 0xFFCCD5DC;
        }
    }
    picture_ink(&picture);
    CHECK_INT(picture.dots[100 * 320 + 80], 0xFF000000);
    CHECK_INT(picture.dots[100 * 320 + 200], 0xFFFFFFFF);
    picture_fini(&picture);
}

/* One dot of 0x4040 with no word on its gamma, as scanners save them. */
static void test_sixteen_bits(void)
{
    static const unsigned char png[] = {
        0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A, 0x00, 0x00, 0x00, 0x0D, 0x49, 0x48,
        0x44, 0x52, 0x00, 0x00, 0x00, 0x01, 0x00, 0x00, 0x00, 0x01, 0x10, 0x00, 0x00, 0x00,
        0x00, 0x6A, 0xEE, 0x47, 0x16, 0x00, 0x00, 0x00, 0x0B, 0x49, 0x44, 0x41, 0x54, 0x78,
        0x9C, 0x63, 0x70, 0x70, 0x00, 0x00, 0x00, 0xC3, 0x00, 0x81, 0xDF, 0xDF, 0x82, 0xE6,
        0x00, 0x00, 0x00, 0x00, 0x49, 0x45, 0x4E, 0x44, 0xAE, 0x42, 0x60, 0x82};
    struct picture picture;
    CHECK(picture_read(png, sizeof png, 1, &picture) == OK && is_near(picture.dots[0], 0xFF404040));
    picture_fini(&picture);
}

/* Drawing programs save a plan with few colours as indexes into a palette. */
static void test_palette(void)
{
    const uint32_t palette[] = {red, green, blue, grey};
    const unsigned char indexes[] = {0, 1, 2, 3};
    unsigned char png[256];
    png_alloc_size_t len = sizeof png;
    png_image image = {.version = PNG_IMAGE_VERSION,
                       .width = 2,
                       .height = 2,
                       .format = PNG_FORMAT_BGRA_COLORMAP,
                       .colormap_entries = 4};
    struct picture picture;
    CHECK(png_image_write_to_memory(&image, png, &len, 0, indexes, 0, palette));
    CHECK_INT(picture_read(png, len, 2, &picture), OK);
    check_quarters(&picture, 2, 2, palette);
    picture_fini(&picture);
}

static void check_transparent(const uint32_t drawn[4], const uint32_t expected[4])
{
    unsigned char png[256];
    png_alloc_size_t len = sizeof png;
    png_image image = {
        .version = PNG_IMAGE_VERSION, .width = 2, .height = 2, .format = PNG_FORMAT_BGRA};
    struct picture picture;
    CHECK(png_image_write_to_memory(&image, png, &len, 0, drawn, 0, NULL));
    CHECK_INT(picture_read(png, len, 2, &picture), OK);
    check_quarters(&picture, 2, 2, expected);
    picture_fini(&picture);
}

static void test_transparent(void)
{
    const uint32_t white = 0xFFFFFFFF, dark = 0xFF303030;
    check_transparent((uint32_t[]){0x80000000, 0x80FF0000, 0, blue},
                      (uint32_t[]){0xFF7F7F7F, 0xFFFF7F7F, white, blue});
    check_transparent((uint32_t[]){white, 0, 0x00FFFFFF, white},
                      (uint32_t[]){white, dark, dark, white});
    /* White paper with a rounded corner is no white drawing. */
    check_transparent((uint32_t[]){0, white, white, red}, (uint32_t[]){white, white, white, red});
}

static void test_parts_on_a_grey_ground_are_outlined(void)
{
    enum { SIDE = 64, FIRST = 20, LAST = 40 };
    static const uint32_t parts[] = {0xFFFFFFFF, 0xFF2E9E5B};
    for (size_t n = 0; n < sizeof parts / sizeof parts[0]; n++) {
        struct picture picture = quarters(SIDE, SIDE);
        int outlined = 0, outside = 0;
        for (int i = 0; i < SIDE * SIDE; i++) {
            bool is_in =
                i % SIDE >= FIRST && i % SIDE <= LAST && i / SIDE >= FIRST && i / SIDE <= LAST;
            picture.dots[i] = is_in ? parts[n] : 0xFFA0A0A0;
        }
        picture_ink(&picture);
        for (int x = FIRST; x <= LAST; x++) {
            outlined += picture.dots[FIRST * SIDE + x] == 0xFF000000 &&
                        picture.dots[LAST * SIDE + x] == 0xFF000000;
            outside += picture.dots[(FIRST - 1) * SIDE + x] == 0xFF000000;
        }
        CHECK_INT(outlined, LAST - FIRST + 1);
        CHECK_INT(outside, 0);
        picture_fini(&picture);
    }
}

struct patch {
    int x, y, w, h;
    uint32_t colour;
};

/* Returns the ground that a transparent picture gets once the patches are drawn on it. */
static uint32_t find_ground(const struct patch *patch)
{
    enum { SIDE = 256, BYTES = 4 * SIDE * SIDE };
    uint32_t *dots = xalloc(BYTES);
    unsigned char *png = xalloc(BYTES);
    png_alloc_size_t len = BYTES;
    png_image image = {
        .version = PNG_IMAGE_VERSION, .width = SIDE, .height = SIDE, .format = PNG_FORMAT_BGRA};
    struct picture picture;
    for (; patch->w > 0; patch++) {
        for (int i = 0; i < patch->w * patch->h; i++) {
            dots[(patch->y + i / patch->w) * SIDE + patch->x + i % patch->w] = patch->colour;
        }
    }
    CHECK(png_image_write_to_memory(&image, png, &len, 0, dots, 0, NULL));
    CHECK_INT(picture_read(png, len, SIDE, &picture), OK);
    uint32_t ground = picture.dots[0];
    picture_fini(&picture);
    free(png);
    free(dots);
    return ground;
}
#define GROUND(...) find_ground((const struct patch[]){__VA_ARGS__, {0}})

static void test_white_parts_stay_visible(void)
{
    const uint32_t white = 0xFFFFFFFF, light = 0xFFA0A0A0, dark = 0xFF303030;
    const struct patch badge = {20, 20, 150, 200, 0xFFC01818};
    const struct patch apart = {200, 30, 12, 12, white}, attached = {170, 30, 30, 12, white};
    CHECK_INT(GROUND(badge, apart), light);
    CHECK_INT(GROUND(badge, attached), light);
    CHECK_INT(GROUND(badge, {20, 240, 150, 1, white}), light);
    CHECK_INT(GROUND({20, 20, 150, 200, 0xFFF0C020}, apart), dark);
    CHECK_INT(GROUND({200, 30, 2, 2, white}), dark);
    /* White within the colour, a fringe left by cutting out, a speck, and paper without a corner.
     */
    CHECK_INT(GROUND(badge, {60, 60, 50, 50, white}), white);
    CHECK_INT(GROUND({18, 18, 154, 204, white}, badge), white);
    CHECK_INT(GROUND(badge, {200, 30, 2, 2, white}), white);
    CHECK_INT(GROUND({0, 0, 256, 256, white}, {0, 0, 12, 12, 0}, badge), white);
}

/* Programs write the Exif chunk before the pixels or after them. */
static void test_turned_png(void)
{
    enum { HEADER = 33, END = 12, EXIF = 26 };
    unsigned char chunk[EXIF + 12] = "\0\0\0\32eXIfMM\0*\0\0\0\10\0\1\1\22\0\3\0\0\0\1\0\6";
    struct picture whole = quarters(16, 8), out;
    struct buf png = {0};
    put_u32(chunk + 8 + EXIF, (uint32_t)crc32(0, chunk + 4, 4 + EXIF));
    picture_encode_png(&whole, &png);
    for (int i = 0; i < 2; i++) {
        struct buf file = {0};
        size_t at = i == 0 ? HEADER : png.len - END;
        buf_append(&file, png.data, at);
        buf_append(&file, chunk, sizeof chunk);
        buf_append(&file, png.data + at, png.len - at);
        CHECK_INT(read_buf(&file, file.len, &out), OK);
        check_quarters(&out, 8, 16, (uint32_t[]){blue, red, grey, green});
        picture_fini(&out);
        buf_fini(&file);
    }
    buf_fini(&png);
    picture_fini(&whole);
}

static unsigned find_exact_mean(const struct samples *samples, struct span across, struct span down,
                                int channel)
{
    uint64_t sum = 0, all = 0;
    for (int y = 0; y < down.n; y++) {
        for (int x = 0; x < across.n; x++) {
            uint64_t share = (uint64_t)span_share(&across, x) * span_share(&down, y);
            int dot = (down.first + y) * samples->width_px + across.first + x;
            sum += share * samples->bytes[dot * samples->step + channel];
            all += share;
        }
    }
    return (unsigned)((sum + all / 2) / all);
}

static int count_inexact(const struct samples *samples, const struct picture *scaled)
{
    int n = 0, w = scaled->width_px, h = scaled->height_px;
    for (int i = 0; i < w * h; i++) {
        struct span across = span_make(i % w, w, samples->width_px);
        struct span down = span_make(i / w, h, samples->height_px);
        for (int c = 0; c < 4; c++) {
            unsigned exact =
                c < 3 || samples->has_alpha ? find_exact_mean(samples, across, down, c) : 0xFF;
            n += (scaled->dots[i] >> (8 * c) & 0xFF) != exact;
        }
    }
    return n;
}

/* A picture is named after its bytes, so every release must scale a file to the same dots. */
static void test_scaling_is_exact(void)
{
    constexpr int SIDE_MAX = 36;
    uint8_t bytes[SIDE_MAX * SIDE_MAX * 4];
    uint32_t chance = 1;
    for (int round = 0; round < 900; round++) {
        for (size_t i = 0; i < sizeof bytes; i++) {
            chance = chance * 1664525 + 1013904223;
            bytes[i] = (uint8_t)(chance >> 24);
        }
        struct samples samples = {.bytes = bytes,
                                  .width_px = 1 + bytes[0] % SIDE_MAX,
                                  .height_px = 1 + bytes[1] % SIDE_MAX,
                                  .step = round % 3 == 0 ? 3 : 4,
                                  .has_alpha = round % 3 == 1};
        struct picture scaled;
        samples_scale(&samples, 1 + bytes[2] % 12, 1 + bytes[3] % 12, &scaled);
        CHECK_INT(count_inexact(&samples, &scaled), 0);
        picture_fini(&scaled);
    }
}

/* A JPEG is made smaller while it is read, but never smaller than its place. */
static void test_a_fitted_photo_stays_sharp(void)
{
    static const int sides[] = {50, 100, 200, 400};
    struct picture whole = quarters(1600, 400);
    struct buf jpeg = {};
    picture_encode_jpeg_fast(&whole, 95, &jpeg);
    for (size_t i = 0; i < sizeof sides / sizeof sides[0]; i++) {
        int side = sides[i];
        struct picture_fit fit = {.width_px = side, .height_px = side, .is_cropped = true};
        struct picture fitted;
        CHECK_INT(picture_read_to_fit(jpeg.data, jpeg.len, fit, &fitted), OK);
        check_quarters(&fitted, side, side, (const uint32_t[]){red, green, blue, grey});
        CHECK(is_near(fitted.dots[side / 2 - 2], red) && is_near(fitted.dots[side / 2 + 1], green));
        picture_fini(&fitted);
    }
    buf_fini(&jpeg);
    picture_fini(&whole);
}

int main(void)
{
    test_scaling_is_exact();
    test_a_fitted_photo_stays_sharp();
    test_both_kinds();
    test_spoilt();
    test_turned();
    test_inks();
    test_giant();
    test_png_within_a_limit();
    test_photo();
    test_sixteen_bits();
    test_palette();
    test_transparent();
    test_white_parts_stay_visible();
    test_turned_png();
    test_ink();
    test_parts_on_a_grey_ground_are_outlined();
    return check_done();
}
