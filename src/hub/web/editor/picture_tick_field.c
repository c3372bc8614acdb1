#include "hub/web/editor/picture_tick_field.h"

#include <string.h>

#include "core/content/catalogue/picture_tick.h"
#include "core/i18n/msg/public_board.h"

static json_t *read_lines(const struct sheet *sheet, const char *path)
{
    json_t *lines = json_array();
    for (const char *at = values_get(sheet->values, path); *at != '\0';) {
        size_t len = strcspn(at, "\r\n");
        json_array_append_new(lines, json_stringn(at, len));
        at += len + strspn(at + len, "\r\n");
    }
    return lines;
}

static bool is_ticked(const struct sheet *sheet)
{
    json_auto_t *notice = json_pack("{s:o, s:o}", "pictures", read_lines(sheet, "pictures"),
                                    PICTURE_TICK_KEY, read_lines(sheet, PICTURE_TICK_KEY));
    return picture_tick_covers(notice);
}

static bool is_outdated(const struct sheet *sheet)
{
    return values_get(sheet->values, PICTURE_TICK_KEY)[0] != '\0' && !is_ticked(sheet);
}

/* Writes the checkbox that allows a notice's pictures on phones. Its value lists short hashes of
 * the pictures that the form shows, and pictures.js keeps that value up to date. */
void picture_tick_put_field(const struct sheet *sheet, struct html *html, const char *label,
                            const char *hint)
{
    json_auto_t *pictures = read_lines(sheet, "pictures");
    const char *marks = "";
    for (size_t i = 0; i < json_array_size(pictures) && i < NOTICE_PICTURES_MAX; i++) {
        const char *hash = json_string_value(json_array_get(pictures, i));
        marks = arena_printf(sheet->arena, "%s%s%.*s", marks, i > 0 ? "\n" : "",
                             PICTURE_TICK_MARK_LEN, hash);
    }
    html_write(
        html,
        "<label class=\"check\"><input type=\"checkbox\" value=\"%s\" name=\"%s\"%a"
        " data-added=\"%s\" aria-describedby=\"hint-picture-tick\">%s</label>"
        "<small id=\"hint-picture-tick\">%s</small>%s",
        marks, VALUES_PREFIX PICTURE_TICK_KEY, html_flag(is_ticked(sheet), "checked"),
        html_say(html, MSG_NOTICE_PICTURES_REACH_PHONES), label, hint,
        html_some(html, "<p><b>%s</b></p>",
                  is_outdated(sheet) ? html_say(html, MSG_NOTICE_PICTURES_TICK_AGAIN) : nullptr));
}

void picture_tick_warn(struct sheet *sheet)
{
    if (sheet->kind == CONTENT_NOTICE && is_outdated(sheet) &&
        sheet->warnings_len < SHEET_WARNINGS_MAX) {
        sheet->warnings[sheet->warnings_len++] =
            (struct sheet_problem){.path = PICTURE_TICK_KEY,
                                   .text = text_get(sheet->lang, MSG_NOTICE_PICTURES_TICK_AGAIN)};
    }
}
