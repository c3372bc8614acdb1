#include "hub/form/photo_field.h"

#include "core/i18n/msg/intake.h"
#include "lib/image/photo.h"

void photo_field_begin(struct html *html, enum msg legend, size_t count, int megabytes)
{
    html_write(
        html,
        "<fieldset class=\"photo-field\" data-count=\"%d\" data-side=\"%d\" data-pixels=\"%d\""
        " data-unreadable=\"%s\" data-full=\"%s\"><legend>%s<small>%s</small></legend>",
        count, PHOTO_SIDE_PX, PHOTO_KEPT_PIXELS, html_say(html, MSG_PHOTOS_UNREADABLE),
        html_say(html, MSG_PHOTOS_FULL, count), html_say(html, legend),
        html_say(html, MSG_PHOTOS_AT_MOST, count));
    /* photos.js builds its tiles from this list, and hides the plain fields. Chrome on Android 14
     * offers the camera only with `capture`, and then nothing else, so the gallery and the camera
     * each have a tile. */
    html_write(html,
               "<ul class=\"photos\" hidden><li class=\"adding\"><label class=\"add\">%s%s"
               "<input type=\"file\" accept=\"image/*\" multiple></label></li>"
               "<li class=\"adding camera\"><label class=\"add\">%s%s"
               "<input type=\"file\" accept=\"image/*\" capture=\"environment\"></label></li></ul>"
               "<template><li><img alt=\"%s\">"
               "<button type=\"button\" class=\"remove\" aria-label=\"%s\">%s</button>"
               "</li></template><div class=\"plain stack close\">",
               markup_icon(html, "plus"), html_say(html, MSG_PHOTOS_CHOOSE),
               markup_icon(html, "camera"), html_say(html, MSG_PHOTOS_ADD),
               html_say(html, MSG_PHOTOS_CHOSEN), html_say(html, MSG_PHOTOS_REMOVE),
               markup_icon(html, "close"));
    for (size_t i = 1; i <= count; i++) {
        html_write(html,
                   "<input type=\"file\" name=\"" PHOTO_FIELD_NAME "\""
                   " accept=\"image/jpeg,image/png\" aria-label=\"%s\">",
                   html_say(html, MSG_PHOTOS_NUMBER, i));
    }
    html_write(html, "<small>%s</small></div>", html_say(html, MSG_PHOTOS_LIMIT, megabytes));
}
