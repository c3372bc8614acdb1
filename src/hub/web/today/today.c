#include "hub/web/today/today.h"

#include <jansson.h>

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/editing.h"
#include "core/i18n/msg/requests.h"
#include "features/escalation/reach.h"
#include "features/notifications/channel.h"
#include "features/notifications/pages.h"
#include "hub/web/alarm_chain/alarm_chain.h"
#include "hub/web/alarm_chain/parts.h"
#include "hub/web/frame.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/health/findings.h"
#include "hub/web/page_studio.h"
#include "hub/web/phone/phone.h"
#include "hub/web/requests/requests.h"
#include "hub/web/setup/setup.h"
#include "hub/web/station.h"
#include "hub/web/usage.h"

/* Warns that a station's alarms would reach nobody. Only staff who can set up a channel see the
 * warning. */
static void put_unreachable(const struct turn *turn, struct html *html, struct health *health)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const char *warning = html_say(html, MSG_WEB_UNREACHABLE);
    bool names_stations = turn_chooses_station(turn);
    struct markup links = MARKUP("");
    for (size_t i = 0; catalogue != nullptr && i < catalogue->stations_len; i++) {
        const struct station *station = &catalogue->stations[i];
        if (channel_may_manage(&turn->member, station->id) &&
            !reach_is_possible(html->store, station->id, html->now)) {
            const struct web_button set_up = {
                names_stations ? text_in(station->name, html->lang)
                               : html_say(html, MSG_TODAY_TOOLS_SET_UP),
                .classes = "little",
                .href = html_address(
                    html->arena, COUNTER_ROOT COUNTER_LEDGER "/" MESSAGES_CHANNELS "?station=%s",
                    station->id)};
            links = html_format(html, "%s%s", links, markup_button(html, set_up));
            findings_note_unreachable(health, station->id);
        }
    }
    if (!markup_is_empty(links)) {
        struct markup content =
            html_format(html, "<span class=\"grow text\">%s</span>%s", warning, links);
        html_notice_box(html, (struct web_notice){"warn unreachable", .content = content});
    }
}

static void put_head(const struct turn *turn, struct html *html, const json_t *overview,
                     struct health *health)
{
    html_write(html,
               "<div class=\"head\"><h1>%s</h1><p class=\"muted\" id=\"date\" data-live>%s</p>",
               html_say(html, MSG_WEB_NAV_TODAY), text_day(html->arena, html->lang, html->now));
    today_put_duty(turn, html);
    html_button(html, (struct web_button){html_say(html, MSG_MY_MONTH_TITLE), "chart", "little",
                                          .href = COUNTER_ROOT "/my_month"});
    html_write(html, "</div>\n");
    page_outcome(html, turn->session, nullptr);
    html_write(html, "<div id=\"banners\" data-live>");
    page_warnings(html, overview);
    page_calls(html, json_object_get(overview, "calls"), "");
    findings_put_banners(html, health);
    put_unreachable(turn, html, health);
    findings_note_broken_link(health, alarm_chain_put_banners(turn, html));
    html_write(html, "</div>\n");
    today_put_shortcuts(turn, html);
}

/* Writes a placeholder for a card that cannot be shown now. It has that card's id, so that a live
 * refresh brings the real card back. */
static void put_withheld(struct html *html, enum msg title, const char *id)
{
    html_card_begin(html, (struct web_card){html_say(html, title), id, .is_live = true});
    html_write(html, "<p class=\"body muted\">%s</p>", html_say(html, MSG_COUNTER_NOT_RECORDED));
    html_card_end(html);
}

enum counter_next today_show(struct turn *turn)
{
    if (phone_has_today(turn)) {
        return phone_show_today(turn, today_put_sessions);
    }
    struct html html;
    json_auto_t *overview = counter_ask_desk(turn, "overview", "", "");
    const char *station = turn_station(turn);
    unsigned uses = usage_find(store_catalogue(turn->store), station);
    turn->overview = overview;
    frame_begin(turn, &html, nullptr, "today");
    turn->overview = nullptr;
    struct health health = findings_judge(turn, &html, HEALTH_OF_ALL);
    put_head(turn, &html, overview, &health);
    html_write(&html, "<div class=\"split\"><div class=\"stack\">\n");
    /* Leave the requests out while the hub has a fault. Showing them needs a write to the log of
     * access to personal data first, and the page that reports the fault must not wait for that
     * write. */
    if (health_find(&health, HEALTH_HUB, nullptr) == nullptr) {
        size_t to_ring = today_put_pressing(turn, &html);
        today_put_reminders(turn, &html, overview, to_ring);
    } else {
        put_withheld(&html, MSG_WEB_PRESSING, "pressing");
        put_withheld(&html, MSG_WEB_REMINDERS, "reminders");
    }
    setup_put_next_steps(turn, &html, turn->member.station);
    if ((uses & USES_CHECK_INS) != 0) {
        today_put_check_ins(&html, station);
    }
    html_write(&html, "</div><div class=\"stack\">\n");
    page_queues(&html, turn->member.station, true);
    today_put_sessions(turn, &html, (uses & USES_BOOKINGS) != 0);
    today_put_kiosks(turn, &html, &health);
    findings_put_card(turn, &html, &health, true);
    if ((uses & (USES_AMENITIES | USES_STOCK)) != 0) {
        today_put_things(&html, station, uses);
    }
    html_write(&html, "</div></div>\n");
    return frame_end(turn, &html);
}
