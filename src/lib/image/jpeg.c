#include "lib/image/jpeg.h"

#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jpeglib.h>

#include <jerror.h>

#include "base/arena.h"
#include "lib/image/internal.h"
#include "lib/image/photo.h"

/* The library calls back when it fails, and must not be returned to. */
struct failure {
    struct jpeg_error_mgr manager;
    jmp_buf back;
    bool breaks_off;
};

static void on_error(j_common_ptr common)
{
    struct failure *failure = (struct failure *)common->err;
    longjmp(failure->back, 1);
}

/* Of a file that breaks off it makes up the rest in grey. Other oddities do no harm. */
static void on_message(j_common_ptr common, int level)
{
    struct failure *failure = (struct failure *)common->err;
    int code = common->err->msg_code;
    if (level < 0 && (code == JWRN_JPEG_EOF || code == JWRN_HIT_MARKER)) {
        failure->breaks_off = true;
    }
}

static void failure_init(struct failure *failure)
{
    *failure = (struct failure){0};
    jpeg_std_error(&failure->manager);
    failure->manager.error_exit = on_error;
    failure->manager.emit_message = on_message;
}

/* ---- how the camera was held ---- */

static unsigned read_number(const uint8_t *bytes, int n, bool is_little)
{
    unsigned value = 0;
    for (int i = 0; i < n; i++) {
        value = value << 8 | bytes[is_little ? n - 1 - i : i];
    }
    return value;
}

int picture_read_turn(const uint8_t *bytes, size_t len)
{
    enum { TIFF_AT = 6, ENTRY = 12, TAG = 0x0112 };
    size_t skipped = len >= TIFF_AT && memcmp(bytes, "Exif\0", TIFF_AT) == 0 ? TIFF_AT : 0;
    const uint8_t *tiff = bytes + skipped;
    size_t rest = len - skipped;
    if (rest < 8 || (tiff[0] != 'I' && tiff[0] != 'M')) {
        return 1;
    }
    bool is_little = tiff[0] == 'I';
    size_t at = read_number(tiff + 4, 4, is_little);
    if (at > rest - 2) {
        return 1;
    }
    unsigned n = read_number(tiff + at, 2, is_little);
    at += 2;
    for (unsigned i = 0; i < n && at + ENTRY <= rest; i++, at += ENTRY) {
        if (read_number(tiff + at, 2, is_little) == TAG) {
            unsigned turn = read_number(tiff + at + 8, 2, is_little);
            return turn >= 1 && turn <= 8 ? (int)turn : 1;
        }
    }
    return 1;
}

/* ---- reading ---- */

/* Printers' four inks, of which most programs save the opposite, as light. */
static void row_from_inks(const uint8_t *inks, int n, bool is_opposite, uint8_t *bgr)
{
    for (int i = 0; i < n; i++, inks += 4, bgr += 3) {
        for (int c = 0; c < 3; c++) {
            unsigned light = is_opposite ? inks[2 - c] : 255U - inks[2 - c];
            unsigned black = is_opposite ? inks[3] : 255U - inks[3];
            bgr[c] = (uint8_t)(light * black / 255);
        }
    }
}

/* The largest step of an eighth, a quarter, a half that keeps the longer side above least_px: a
 * photo is then never there in its full size. */
static void choose_scale(struct jpeg_decompress_struct *jpeg, int least_px)
{
    unsigned side = jpeg->image_width > jpeg->image_height ? jpeg->image_width : jpeg->image_height;
    jpeg->scale_num = 1;
    jpeg->scale_denom = 1;
    while (jpeg->scale_denom < 8 && side / (2 * jpeg->scale_denom) >= (unsigned)least_px) {
        jpeg->scale_denom *= 2;
    }
}

static void read_rows(struct jpeg_decompress_struct *jpeg, struct samples *out)
{
    bool has_inks = jpeg->out_color_space == JCS_CMYK;
    JSAMPARRAY row =
        (*jpeg->mem->alloc_sarray)((j_common_ptr)jpeg, JPOOL_IMAGE, jpeg->output_width * 4, 1);
    while (jpeg->output_scanline < jpeg->output_height) {
        uint8_t *to = out->bytes + (size_t)jpeg->output_scanline * 3 * (size_t)out->width_px;
        if (jpeg_read_scanlines(jpeg, row, 1) != 1) {
            break;
        }
        if (has_inks) {
            row_from_inks(row[0], out->width_px, jpeg->saw_Adobe_marker, to);
        } else {
            memcpy(to, row[0], 3 * (size_t)out->width_px);
        }
    }
}

bool photo_measure(const void *bytes, size_t len, int *width_px, int *height_px)
{
    struct jpeg_decompress_struct jpeg;
    struct failure failure;
    failure_init(&failure);
    jpeg.err = &failure.manager;
    if (setjmp(failure.back) != 0) {
        jpeg_destroy_decompress(&jpeg);
        return false;
    }
    jpeg_create_decompress(&jpeg);
    jpeg_mem_src(&jpeg, bytes, len);
    (void)jpeg_read_header(&jpeg, TRUE);
    *width_px = (int)jpeg.image_width;
    *height_px = (int)jpeg.image_height;
    jpeg_destroy_decompress(&jpeg);
    return true;
}

enum status picture_decode_jpeg(const void *bytes, size_t len, int least_px,
                                struct dot_limits limits, struct samples *out, int *turn)
{
    struct jpeg_decompress_struct jpeg;
    struct failure failure;
    failure_init(&failure);
    jpeg.err = &failure.manager;
    if (setjmp(failure.back) != 0) {
        jpeg_destroy_decompress(&jpeg);
        return ERR_PARSE;
    }
    jpeg_create_decompress(&jpeg);
    jpeg_mem_src(&jpeg, bytes, len);
    jpeg_save_markers(&jpeg, JPEG_APP0 + 1, 0xFFFF);
    (void)jpeg_read_header(&jpeg, TRUE);
    if ((uint64_t)jpeg.image_width * jpeg.image_height >
        (jpeg_has_multiple_scans(&jpeg) ? limits.whole : limits.streamed)) {
        jpeg_destroy_decompress(&jpeg);
        return ERR_LIMIT;
    }
    *turn = 1;
    for (jpeg_saved_marker_ptr mark = jpeg.marker_list; mark != NULL && *turn == 1;
         mark = mark->next) {
        *turn = picture_read_turn(mark->data, mark->data_length);
    }
    choose_scale(&jpeg, picture_fit_side((int)jpeg.image_width, (int)jpeg.image_height, least_px,
                                         limits.kept));
    jpeg.out_color_space = jpeg.num_components == 4 ? JCS_CMYK : JCS_EXT_BGR;
    (void)jpeg_start_decompress(&jpeg);
    *out = (struct samples){
        .width_px = (int)jpeg.output_width, .height_px = (int)jpeg.output_height, .step = 3};
    out->bytes = xalloc((size_t)out->width_px * (size_t)out->height_px * 3);
    read_rows(&jpeg, out);
    (void)jpeg_finish_decompress(&jpeg);
    jpeg_destroy_decompress(&jpeg);
    return failure.breaks_off ? ERR_PARSE : OK;
}

/* ---- writing ---- */

static void encode(const struct picture *picture, int quality, bool is_fast, struct buf *out)
{
    struct jpeg_compress_struct jpeg;
    struct failure failure;
    unsigned char *bytes = NULL;
    unsigned long len = 0;
    failure_init(&failure);
    jpeg.err = &failure.manager;
    if (setjmp(failure.back) != 0) {
        jpeg_destroy_compress(&jpeg);
        return;
    }
    jpeg_create_compress(&jpeg);
    jpeg_mem_dest(&jpeg, &bytes, &len);
    jpeg.image_width = (JDIMENSION)picture->width_px;
    jpeg.image_height = (JDIMENSION)picture->height_px;
    jpeg.input_components = 4;
    jpeg.in_color_space = JCS_EXT_BGRX;
    jpeg_set_defaults(&jpeg);
    jpeg_set_quality(&jpeg, quality, TRUE);
    jpeg.optimize_coding = !is_fast;
    jpeg_start_compress(&jpeg, TRUE);
    while (jpeg.next_scanline < jpeg.image_height) {
        JSAMPROW row =
            (JSAMPROW)(picture->dots + (size_t)jpeg.next_scanline * (size_t)picture->width_px);
        (void)jpeg_write_scanlines(&jpeg, &row, 1);
    }
    jpeg_finish_compress(&jpeg);
    jpeg_destroy_compress(&jpeg);
    buf_append(out, bytes, len);
    free(bytes);
}

void picture_encode_jpeg(const struct picture *picture, int quality, struct buf *out)
{
    encode(picture, quality, false, out);
}

void picture_encode_jpeg_fast(const struct picture *picture, int quality, struct buf *out)
{
    encode(picture, quality, true, out);
}
