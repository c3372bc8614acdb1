/* An event's poster, as a picture that a resident can save or pass on. */
#include "core/content/catalogue/look.h"
#include "core/i18n/msg/event_picture.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/phone.h"
#include "hub/html/drawings.h"
#include "hub/html/event_picture.h"
#include "hub/public/files.h"
#include "hub/public/station/described.h"

enum route_next station_show_poster(struct station_visit *page, const struct series *event)
{
    struct public_visit *visit = &page->visit;
    struct html *html = &visit->html;
    const struct announcer by = {html->store, visit->station, html->lang, html->now, html->arena};
    struct announcement told;
    station_begin_with(
        page, (struct public_head){html_say(html, MSG_ANNOUNCE_TITLE), .css = public_events_css});
    if (announcement_make(&by, event, &told)) {
        const struct photo *logo = look_find_logo(page->catalogue, visit->station->id);
        const char *logo_link = logo != nullptr
                                    ? public_picture_link(visit, logo)
                                    : public_drawing_link(visit, DRAWINGS_SCENES, DRAWINGS_LOGO);
        html_write(html, "<p>%s</p>", html_say(html, MSG_EVENT_PICTURE_BY_PRESS));
        event_picture_put(
            html, &by, &told,
            (struct event_picture_links){station_link_cover(page, &told.event.cover), logo_link});
        event_picture_put_save_button(html, "primary large full");
        public_add_script(visit, public_event_picture_js);
    } else {
        html_notice(html, "", html_say(html, MSG_STATION_PAGE_NO_DATES));
    }
    html_button(html,
                (struct web_button){
                    html_say(html, MSG_EVENT_PICTURE_BACK), .classes = "large full",
                    .href = public_link(visit, STATION_PATH(page, "activities/%s", event->id))});
    return station_end(page);
}
