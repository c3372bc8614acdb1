#include "hub/html/event_picture.h"

#include "core/i18n/msg/event_picture.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/phone.h"
#include "hub/html/components.h"
#include "hub/html/palette.h"
#include "service/describe/hours.h"
#include "service/describe/poster_call.h"

static void put_part(struct html *html, const char *part, const char *icon, const char *words)
{
    if (words != nullptr && words[0] != '\0') {
        html_write(html, "<p data-part=\"%s\">%s%s</p>\n", part, markup_icon(html, icon), words);
    }
}

/* Writes the event's facts for the poster. The main facts get only an icon, and the others also a
 * label. */
static void put_facts(struct html *html, const struct description *event)
{
    put_part(html, "when", nullptr, event->lines[0].value);
    for (const struct description_line *line = event->lines + 1; line < event->lines + event->n;
         line++) {
        if (line->is_main || line->role == SAYS_TIME) {
            put_part(html, "main", line->icon, line->value);
        } else if (line->role != SAYS_PASSAGE) {
            put_part(html, "minor", line->icon,
                     line->label != nullptr
                         ? html_say(html, MSG_ANNOUNCE_FACT, line->label, line->value)
                         : line->value);
        }
    }
}

static void put_way_in(struct html *html, struct poster_call call, const char *link)
{
    if (link == nullptr) {
        put_part(html, "call", call.icon, call.title);
        put_part(html, "call-line", nullptr, call.line);
        return;
    }
    put_part(html, "phone", "phone", call.phone);
    put_part(html, "scan", nullptr, html_say(html, MSG_EVENT_PICTURE_SCAN));
    html_write(html, "%s", markup_code(html, link, html_say(html, MSG_POSTER_CODE)));
}

void event_picture_put(struct html *html, const struct announcer *by,
                       const struct announcement *told, struct event_picture_links links)
{
    const struct describer describer = announcement_make_describer(by);
    const struct description *event = &told->event;
    const struct palette palette =
        palette_find(look_find_colour(describer.catalogue, by->station->id), html->arena);
    html_write(html,
               "<figure id=\"event-picture\" data-alt=\"%s\" data-cover=\"%s\"%a data-head=\"%s\""
               " data-page=\"%s\" data-deep=\"%s\" data-mid=\"%s\"><p>%s</p><div hidden>",
               html_say(html, MSG_EVENT_PICTURE_ALT, event->title), links.cover,
               html_attribute(html, "data-logo", links.logo), palette.head, palette.page,
               palette.deep, palette.mid, html_say(html, MSG_EVENT_PICTURE_DRAWING));
    put_part(html, "station", "home", text_in(by->station->name, by->lang));
    put_part(html, "address", nullptr, describe_address(&describer));
    put_part(html, "invite", nullptr, html_say(html, MSG_EVENT_PICTURE_INVITE));
    put_part(html, "title", nullptr, event->title);
    put_part(html, "line", nullptr, event->line);
    put_facts(html, event);
    put_way_in(html, describe_poster_call(&describer, event), told->link);
    html_write(html, "</div></figure>\n");
}

void event_picture_put_save_button(struct html *html, const char *classes)
{
    html_button(html, (struct web_button){
                          html_say(html, MSG_EVENT_PICTURE_SAVE), "down", classes,
                          .more = ATTRIBUTES(" type=\"button\" id=\"save-picture\" hidden")});
}
