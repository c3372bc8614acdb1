/* Says whether somebody is at the station, and how to reach it. */
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/presence_words.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/phone_home.h"
#include "hub/public/frame/page.h"

/* Returns the sentence about the station's closures and hours. The hours are included only if the
 * phone pages are off, because the station's home page otherwise has them as a table. */
static const char *say_hours(const struct public_visit *visit)
{
    const struct html *html = &visit->html;
    const struct station *station = visit->station;
    if (visit->is_on) {
        return station_say_closures(station, html->now, CLOSURE_NOTICE_DAYS, html->lang,
                                    html->arena);
    }
    return on_offer_add_duties(
        store_catalogue(html->store), station, html->now,
        station_say_hours(station, html->now, CLOSURE_NOTICE_DAYS, html->lang, html->arena),
        html->lang, html->arena);
}

static const char *name_phone(struct html *html, struct desk_phone phone)
{
    if (phone.is_unanswered) {
        return html_say(html, MSG_HOURS_PHONE_LATER);
    }
    return html_say(html,
                    phone.is_night || phone.is_on_call ? MSG_SOS_DUTY_PHONE : MSG_PHONES_CALL);
}

struct markup public_make_call_button(struct public_visit *visit)
{
    struct html *html = &visit->html;
    struct desk_phone phone =
        presence_find(store_catalogue(html->store), visit->station, html->now).phone;
    if (phone.number == nullptr || phone.number[0] == '\0') {
        return MARKUP("");
    }
    struct web_button call = {.label = name_phone(html, phone),
                              .classes = "large",
                              .href = html_address(html->arena, "tel:%s", phone.number)};
    if (phone.is_unanswered) {
        call.label = html_say(html, MSG_PHONES_CALL);
        call.classes = "large noted";
        call.after =
            html_format(html, " <small>%s</small>", html_say(html, MSG_PHONE_HOME_UNANSWERED));
    }
    return markup_button(html, call);
}

void public_put_contact(struct public_visit *visit)
{
    struct html *html = &visit->html;
    const struct station *station = visit->station;
    if (station == nullptr) {
        return;
    }
    const struct catalogue *catalogue = store_catalogue(html->store);
    struct desk_phone phone = presence_find(catalogue, station, html->now).phone;
    struct presence_words now =
        presence_say_now(catalogue, station, html->now, html->lang, html->arena);
    struct markup call =
        html_some(html, "<a class=\"open\" href=\"tel:%s\">%s <span class=\"whole\">%s</span></a>",
                  phone.number, name_phone(html, phone), phone.number);
    html_card_begin(html,
                    (struct web_card){.more = html_attribute(html, "aria-label",
                                                             html_say(html, MSG_PHONES_CONTACT))});
    html_write(
        html,
        "<ul class=\"rows\"><li>%s<span class=\"grow\"><b class=\"%s\">%s</b>%s%s</span></li>",
        markup_icon(html, now.is_there ? "user" : "clock"), now.is_there ? "green" : "yellow",
        now.title, html_some(html, "<small>%s</small>", now.line),
        html_some(html, "<small>%s</small>", say_hours(visit)));
    html_write(html, "<li>%s<span class=\"grow\">%s%s%s</span></li></ul>",
               markup_icon(html, markup_is_empty(call) ? "pin" : "phone"), call,
               html_some(html, "<small>%s</small>",
                         phone.is_unanswered ? html_say(html, MSG_PHONES_IN_DANGER) : nullptr),
               html_some(html, "<small>%s</small>", station->address));
    html_card_end(html);
}
