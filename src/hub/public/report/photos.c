#include <string.h>

#include "base/base64.h"
#include "base/scope.h"
#include "core/i18n/msg/phone.h"
#include "hub/html/components.h"
#include "hub/public/report/report.h"

#define JPEG_IN_BASE64 "/9j/"

/* Decodes base64, stopping at the padding or any other character. photo_encode validates the
 * result. */
static struct upload decode(struct upload text, struct arena *arena)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    unsigned char *bytes = arena_alloc(arena, text.len);
    size_t len = 0;
    unsigned value = 0, bits = 0;
    for (size_t i = 0; i < text.len; i++) {
        const char *digit = memchr(digits, text.data[i], sizeof digits - 1);
        if (digit == nullptr) {
            break;
        }
        value = (value << 6 | (unsigned)(digit - digits)) & 0xffff;
        bits += 6;
        if (bits >= 8) {
            bits -= 8;
            bytes[len++] = (unsigned char)(value >> bits);
        }
    }
    return (struct upload){(const char *)bytes, len};
}

void report_decode_kept_photos(struct public_visit *visit)
{
    size_t start = strlen(JPEG_IN_BASE64);
    for (size_t i = 0; i < visit->form.files_n; i++) {
        struct upload *file = &visit->form.files[i];
        if (file->len > start && memcmp(file->data, JPEG_IN_BASE64, start) == 0) {
            *file = decode(*file, visit->html.arena);
        }
    }
}

void report_put_photos(struct report *report)
{
    struct html *html = &report->visit.html;
    const struct public_photos *photos = &report->photos;
    for (size_t i = 0; i < photos->n; i++) {
        SCOPED_SECRET_BUF text = {};
        base64_put(photos->jpegs[i].data, photos->jpegs[i].len, &text);
        html_write(html,
                   "<label class=\"check kept\">"
                   "<input type=\"checkbox\" checked name=\"" PUBLIC_PHOTO_FIELD "\" value=\"%s\">"
                   "<img alt=\"\" src=\"data:image/jpeg;base64,%s\"><span>%s</span></label>\n",
                   text.data, ENCODED(text.data), html_say(html, MSG_REPORT_PHOTO_KEPT));
    }
    if (photos->n < PUBLIC_FILES_MAX) {
        public_put_photo_field(&report->visit, MSG_REPORT_PHOTOS, PUBLIC_FILES_MAX - photos->n,
                               photos->error);
    }
}
