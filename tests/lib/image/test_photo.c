/* Tests how a photo from a phone is re-encoded. */
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "lib/image/internal.h"
#include "lib/image/photo.h"
#include "support/check.h"

constexpr int BASELINE = 0xC0;
constexpr int PROGRESSIVE = 0xC2;

/* Returns a JPEG whose left half is black. With `is_noise` it has noise, which compresses worst. */
static struct buf make_jpeg(int width, int height, bool is_noise)
{
    struct buf jpeg = {};
    struct picture picture = {width, height, xalloc((size_t)width * (size_t)height * 4)};
    uint32_t random = 1;
    for (int i = 0; i < width * height; i++) {
        random = (uint32_t)(random * UINT64_C(1664525) + 1013904223);
        if (is_noise) {
            picture.dots[i] = random >> 8;
        } else {
            picture.dots[i] = i % width < width / 2 ? 0 : 0xFFFFFF;
        }
    }
    picture_encode_jpeg(&picture, 90, &jpeg);
    picture_fini(&picture);
    return jpeg;
}

static bool contains(const struct buf *bytes, const char *text)
{
    for (size_t i = 0; i + strlen(text) <= bytes->len; i++) {
        if (memcmp(bytes->data + i, text, strlen(text)) == 0) {
            return true;
        }
    }
    return false;
}

static void test_it_is_turned_upright_and_loses_its_notes(void)
{
    /* An Exif block with the orientation 6, and a comment. */
    static const char notes[] =
        "\xFF\xD8\xFF\xE1\0\x22"
        "Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0"
        "\xFF\xFE\0\x08Secret";
    struct buf plain = make_jpeg(1600, 400, false), file = {}, photo = {};
    struct picture picture;
    buf_append(&file, notes, sizeof notes - 1);
    buf_append(&file, plain.data + 2, plain.len - 2);
    buf_puts(&file, "Trailer");
    CHECK_INT(photo_encode(file.data, file.len, &photo), OK);
    CHECK(!contains(&photo, "Exif") && !contains(&photo, "Secret") && !contains(&photo, "Trailer"));
    CHECK_INT(picture_read(photo.data, photo.len, 9999, &picture), OK);
    CHECK_INT(picture.width_px, 400);
    CHECK_INT(picture.height_px, 1600);
    CHECK((picture.dots[0] & 0xFF) < 20);
    CHECK((picture.dots[picture.width_px * picture.height_px - 1] & 0xFF) > 235);
    picture_fini(&picture);
    buf_fini(&plain);
    buf_fini(&file);
    buf_fini(&photo);
}

static void test_pixels_are_limited_and_not_a_side(void)
{
    static const struct {
        int width, height, kept_width, kept_height;
    } rows[] = {{2560, 1920, 1280, 960}, {1080, 12000, 332, 3699}, {2, 20000, 1, PHOTO_SIDE_PX}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct buf file = make_jpeg(rows[i].width, rows[i].height, false), photo = {};
        struct picture picture;
        CHECK_INT(photo_encode(file.data, file.len, &photo), OK);
        CHECK_INT(picture_read(photo.data, photo.len, 99999, &picture), OK);
        CHECK_INT(picture.width_px, rows[i].kept_width);
        CHECK_INT(picture.height_px, rows[i].kept_height);
        picture_fini(&picture);
        buf_fini(&file);
        buf_fini(&photo);
    }
}

static void test_noise_is_made_small_enough(void)
{
    struct buf file = make_jpeg(1000, 800, true), photo = {};
    struct picture picture;
    CHECK_INT(photo_encode(file.data, file.len, &photo), OK);
    CHECK(photo.len <= PHOTO_BYTES_MAX);
    CHECK_INT(picture_read(photo.data, photo.len, 9999, &picture), OK);
    CHECK(picture.width_px < 1000 && picture.width_px > 500);
    picture_fini(&picture);
    buf_fini(&file);
    buf_fini(&photo);
}

/* Re-encodes a small JPEG whose header is changed to claim another size and `kind` (BASELINE or
 * PROGRESSIVE). Returns photo_encode's status. */
static enum status encode_claiming(int kind, int width, int height)
{
    struct buf file = make_jpeg(16, 16, false), photo = {};
    unsigned char *at = (unsigned char *)file.data;
    while (at[0] != 0xFF || at[1] != BASELINE) {
        at++;
    }
    at[1] = (unsigned char)kind;
    at[5] = (unsigned char)(height >> 8);
    at[6] = (unsigned char)height;
    at[7] = (unsigned char)(width >> 8);
    at[8] = (unsigned char)width;
    enum status status = photo_encode(file.data, file.len, &photo);
    CHECK_INT(photo.len, 0);
    buf_fini(&file);
    return status;
}

static void test_the_limits(void)
{
    struct buf photo = {};
    /* The largest picture of a 200-megapixel camera passes the size limit, and then fails because
     * its data is truncated. */
    CHECK_INT(encode_claiming(BASELINE, 16384, 12288), ERR_PARSE);
    CHECK_INT(encode_claiming(BASELINE, 20000, 20000), ERR_LIMIT);
    CHECK_INT(encode_claiming(PROGRESSIVE, 8000, 6000), ERR_LIMIT);
    CHECK_INT(photo_encode("<svg onload=x>", 14, &photo), ERR_PARSE);
}

int main(void)
{
    test_it_is_turned_upright_and_loses_its_notes();
    test_pixels_are_limited_and_not_a_side();
    test_noise_is_made_small_enough();
    test_the_limits();
    return check_done();
}
