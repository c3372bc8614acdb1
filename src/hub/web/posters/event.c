/* An event's poster as a picture, with the message for the residents' chat group beside it. */
#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/look.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/event_picture.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/phone.h"
#include "hub/html/drawings.h"
#include "hub/html/event_picture.h"
#include "hub/web/frame.h"
#include "hub/web/pictures/pictures.h"
#include "hub/web/posters/paper.h"
#include "hub/web/posters/posters.h"
#include "hub/web/shell/chat_text.h"
#include "service/staff_api/session_offers.h"

static const char *link_photo(struct html *html, const struct photo *photo)
{
    return photo != nullptr
               ? html_address(html->arena, COUNTER_ROOT PICTURES_UPLOAD "/%s", photo->picture)
               : nullptr;
}

static void put_picture(struct html *html, const struct announcer *by,
                        const struct announcement *told)
{
    const struct event_cover *cover = &told->event.cover;
    const char *drawing =
        html_address(html->arena, COUNTER_ROOT "/" DRAWINGS_COVERS "/%s.svg", cover->drawing);
    const struct photo *logo = look_find_logo(store_catalogue(html->store), by->station->id);
    event_picture_put(html, by, told,
                      (struct event_picture_links){
                          cover->photo != nullptr ? link_photo(html, cover->photo) : drawing,
                          logo != nullptr ? link_photo(html, logo)
                                          : COUNTER_ROOT "/" DRAWINGS_SCENES "/" DRAWINGS_LOGO
                                                         ".svg"});
}

/* Writes the poster's buttons and notice. The script reveals the buttons that work in this browser,
 * and the notice if it applies. */
static void put_picture_buttons(struct html *html)
{
    html_card_begin(html, (struct web_card){.title = html_say(html, MSG_ANNOUNCE_TITLE)});
    html_write(html, "<p class=\"body\">%s</p><footer>",
               html_say(html, MSG_EVENT_PICTURE_BY_CLICK));
    event_picture_put_save_button(html, "primary");
    html_button(html, (struct web_button){
                          html_say(html, MSG_EVENT_PICTURE_COPY),
                          .more = html_attributes(html,
                                                  " type=\"button\" id=\"copy-picture\" hidden"
                                                  " data-done=\"%s\" data-failed=\"%s\"",
                                                  html_say(html, MSG_ANNOUNCE_COPIED),
                                                  html_say(html, MSG_EVENT_PICTURE_NOT_COPIED))});
    html_button(html, (struct web_button){html_say(html, MSG_POSTER_PRINT), .classes = "print",
                                          .more = ATTRIBUTES(" type=\"button\" hidden")});
    html_write(html, "</footer>");
    html_card_end(html);
    html_notice_box(html, (struct web_notice){
                              "warn",
                              html_format(html, "%s", html_say(html, MSG_EVENT_PICTURE_SHORTENED)),
                              .more = ATTRIBUTES(" id=\"picture-shortened\" hidden")});
}

/* Returns a text with the day and free places of the event's next bookable session. Returns "" if
 * nobody has booked that session yet, there is none, or the event is discreet. */
static const char *say_places(const struct html *html, const struct series *event)
{
    struct session_offer *next = nullptr;
    if (series_is_discreet(store_catalogue(html->store), event) ||
        session_offers_list(html->store, event, html->now, html->arena, &next) == 0 ||
        next->offer.left == next->series->bookable.capacity) {
        return "";
    }
    return arena_printf(html->arena, "%s %s", text_day(html->arena, html->lang, next->starts_at),
                        chat_text_say_places(html, next));
}

static void put_message(struct html *html, const struct announcer *by, const struct series *event,
                        const struct announcement *told)
{
    html_card_begin(html, (struct web_card){.title = html_say(html, MSG_STATION_LINKS_TITLE)});
    html_write(html, "<p class=\"body\" id=\"group-message\">%s</p><footer>",
               announcement_write_message(by, told, say_places(html, event)));
    html_button(html, (struct web_button){
                          html_say(html, MSG_ANNOUNCE_COPY),
                          .more = html_attributes(
                              html, " type=\"button\" id=\"copy-message\" data-done=\"%s\" hidden",
                              html_say(html, MSG_ANNOUNCE_COPIED))});
    html_write(html, "</footer>");
    html_card_end(html);
    if (told->event.actions_n > 0 && told->link == nullptr &&
        announcement_link_events(by) != nullptr) {
        html_notice(html, "", html_say(html, MSG_ANNOUNCE_NO_CODE));
    }
    html_button(html, (struct web_button){html_say(html, MSG_ANNOUNCE_PRINT_LIST),
                                          .href = html_address(html->arena,
                                                               COUNTER_ROOT "/poster?station=%s",
                                                               by->station->id)});
}

enum counter_next posters_show_event(struct turn *turn)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const struct series *event =
        catalogue != nullptr ? timetable_find_programme(catalogue, turn->rest) : nullptr;
    struct announcer by;
    struct announcement told;
    struct html html;
    if (event != nullptr && event->station[0] != '\0' && turn->member.station[0] == '\0') {
        (void)str_copy(turn->station, sizeof turn->station, event->station);
    }
    if (!poster_find_announcer(turn, &by)) {
        return COUNTER_ANSWERS;
    }
    if (event == nullptr || event->is_room || !catalogue_is_for(event->station, by.station->id)) {
        counter_refuse(turn, 404, MSG_COUNTER_BAD_ADDRESS);
        return COUNTER_ANSWERS;
    }
    bool is_on_offer = catalogue_find_series(catalogue, event->id) != nullptr &&
                       announcement_make(&by, event, &told);
    poster_begin_page(turn, &html, MSG_EVENT_PICTURE_OPEN, false);
    if (!is_on_offer) {
        html_notice(&html, "warn", html_say(&html, MSG_ANNOUNCE_NO_DATES));
        return frame_end(turn, &html);
    }
    html_write(&html, "<div class=\"split\">");
    put_picture(&html, &by, &told);
    html_write(&html, "<div class=\"stack\">");
    put_picture_buttons(&html);
    put_message(&html, &by, event, &told);
    html_write(&html, "</div></div>\n");
    return frame_end(turn, &html);
}
