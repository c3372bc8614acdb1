/* Writes the editor's field for a notice's pictures. It has a checkbox for each of up to nine
 * pictures, and hides the unused ones. */
#include <string.h>

#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/public_board.h"
#include "core/store/ops/parts.h"
#include "hub/web/editor/notice_pictures.h"
#include "hub/web/editor/values.h"
#include "hub/web/pictures/pictures.h"

static void put_slot(struct html *html, const char *label, int number, const char *hash)
{
    bool is_used = hash[0] != '\0', is_here = is_used && picture_is_here(html->store, hash);
    const char *link =
        is_here ? html_address(html->arena, COUNTER_ROOT PICTURES_UPLOAD "/%s", hash) : nullptr;
    const char *name = is_used && !is_here ? html_say(html, MSG_NOTICE_PICTURES_LOST) : label;
    html_write(
        html,
        "<div%a><label><input type=\"checkbox\" value=\"%s\"%a><img%a alt=\"%d. %s\"></label>"
        "</div>",
        html_flag(!is_used, "hidden"), hash, html_flag(is_used, "checked"),
        html_attribute(html, "src", link), number, name);
}

void notice_pictures_put_field(struct html *html, const char *label, const char *hint,
                               const char *hashes)
{
    html_write(html,
               "<fieldset class=\"poster-field notice-pictures\" data-mb=\"%d\" data-large=\"%s\""
               " data-failed=\"%s\" data-sending=\"%s\" data-full=\"%s\">"
               "<legend>%s<small>%s</small></legend>",
               UPLOAD_MB, pictures_explain(UPLOAD_TOO_MANY_BYTES, 0, html->lang, html->arena),
               html_say(html, MSG_PICTURES_NOT_STORED), html_say(html, MSG_PICTURES_SENDING),
               html_say(html, MSG_NOTICE_PICTURES_FULL, NOTICE_PICTURES_MAX), label, hint);
    html_hidden(html, VALUES_PREFIX "pictures", hashes);
    html_write(html, "<div class=\"chosen\">");
    for (int i = 0; i < NOTICE_PICTURES_MAX; i++) {
        size_t len = strcspn(hashes, "\r\n");
        put_slot(html, label, i + 1, arena_strndup(html->arena, hashes, len));
        hashes += len + strspn(hashes + len, "\r\n");
    }
    html_write(html,
               "</div><div class=\"chooser\"><label>%s<input type=\"file\" multiple"
               " accept=\"image/*\"></label></div><small>%s</small><noscript><p>%s</p></noscript>"
               "<p class=\"error\" role=\"alert\"></p><p role=\"status\"></p>"
               "</fieldset>\n",
               html_say(html, MSG_NOTICE_PICTURES_CHOOSE),
               html_say(html, MSG_NOTICE_PICTURES_LIMITS, NOTICE_PICTURES_MAX, UPLOAD_MB),
               html_say(html, MSG_NOTICE_PICTURES_SCRIPT));
}
