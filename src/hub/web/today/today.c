#include "hub/web/today/today.h"

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/domain/calendar.h"
#include "core/fleet/trouble.h"
#include "core/store/body.h"
#include "features/booking/session_off.h"
#include "features/escalation/reach.h"
#include "features/lending/pages_html.h"
#include "features/notifications/channel.h"
#include "features/notifications/pages.h"
#include "hub/web/frame.h"
#include "hub/web/page_studio.h"
#include "hub/web/requests/requests.h"

static void begin_card(struct html *html, const char *id, enum msg title)
{
    buf_printf(&html->out, "<section class=\"card\" id=\"%s\" data-live><header><h2>", id);
    html_msg(html, title);
    html_put(html, "</h2></header>\n");
}

/* Ends the card. If nothing was written since `from`, the card says `if_empty`. */
static void end_card(struct html *html, size_t from, enum msg if_empty)
{
    if (html->out.len == from) {
        html_wrap(html, "<p class=\"body muted\">", text_get(html->lang, if_empty), "</p>");
    }
    html_put(html, "</section>\n");
}

/* Only those who can set up a channel are warned. */
static void put_unreachable(const struct turn *turn, struct html *html)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    for (size_t i = 0; catalogue != NULL && i < catalogue->stations_len; i++) {
        const struct station *station = &catalogue->stations[i];
        if (channel_may_manage(&turn->member, station->id) &&
            !reach_is_possible(html->store, station->id, html->now)) {
            html_wrap(html,
                      "<p class=\"notice warn unreachable\"><a href=\"" COUNTER_ROOT COUNTER_LEDGER
                      "/" MESSAGES_CHANNELS "?station=",
                      station->id, "\">");
            html_wrap(html, "",
                      turn->member.station[0] == '\0' ? text_in(station->name, html->lang) : "",
                      " · ");
            html_wrap(html, "", text_get(html->lang, MSG_WEB_UNREACHABLE), "</a></p>\n");
        }
    }
}

static void put_count_link(struct html *html, const char *path, enum msg words, int64_t n)
{
    if (n > 0) {
        buf_printf(&html->out, "<p class=\"to-tell\"><a href=\"" COUNTER_ROOT "%s\">", path);
        html_msg_with(html, words, text_number(html->arena, n));
        html_put(html, "</a></p>\n");
    }
}

static void put_reminders(const struct turn *turn, struct html *html, const json_t *list)
{
    const json_t *matters = json_object_get(list, "matters");
    int64_t to_ring = row_int(list, "to_ring_more");
    for (size_t i = 0; i < json_array_size(matters); i++) {
        to_ring += row_int(json_array_get(matters, i), "is_to_ring") != 0;
    }
    begin_card(html, "reminders", MSG_WEB_REMINDERS);
    size_t from = html->out.len;
    draft_put_list(html);
    put_count_link(html, "/tell", MSG_COUNTER_TO_TELL, row_int(list, "to_tell"));
    put_count_link(html, "/requests?view=ring&amp;find=", MSG_WEB_TO_RING, to_ring);
    page_unpublished(html, turn->member.id);
    page_reminders(html, list, false);
    page_shelf_line(html, list);
    end_card(html, from, MSG_WEB_REMINDERS_NONE);
}

static void put_session(struct html *html, const struct coming_session *session,
                        const struct series *series)
{
    html_wrap(html, "<li><span class=\"time\">", text_clock(html->arena, session->starts_at),
              "</span>");
    html_wrap(html, "<a class=\"open light grow\" href=\"" COUNTER_ROOT "/guests\">",
              text_in(series->name, html->lang), "</a>");
    if (session->is_withdrawn) {
        html_wrap(html, "<span class=\"tag red\">", text_get(html->lang, MSG_WEB_SESSION_OFF),
                  "</span>");
    } else if (session->seats > 0) {
        html_put(html, "<span class=\"small trail\">");
        html_msg_with(html, MSG_WEB_SESSION_SEATS, text_number(html->arena, session->seats));
        html_put(html, "</span>");
    }
    html_put(html, "</li>\n");
}

static void put_sessions(const struct turn *turn, struct html *html)
{
    struct coming_session *all = NULL;
    size_t n = session_off_coming(html->store, turn->member.station, html->now, html->arena, &all);
    begin_card(html, "sessions", MSG_WEB_SESSIONS);
    size_t from = html->out.len;
    for (size_t i = 0; i < n && day_of_instant(all[i].starts_at) <= day_of_instant(html->now);
         i++) {
        const struct series *series =
            catalogue_find_bookable(store_catalogue(html->store), all[i].programme);
        if (series != NULL && !series->is_confidential) {
            html_put(html, html->out.len == from ? "<ul class=\"rows\">\n" : "");
            put_session(html, &all[i], series);
        }
    }
    html_put(html, html->out.len > from ? "</ul>" : "");
    end_card(html, from, MSG_WEB_SESSIONS_NONE);
}

static void put_troubles(struct html *html, const json_t *answer)
{
    struct troubles troubles;
    troubles_take(answer, &troubles);
    begin_card(html, "kiosks", MSG_WEB_KIOSKS);
    size_t from = html->out.len;
    for (int i = 0; i < troubles.n; i++) {
        const struct trouble *trouble = &troubles.items[i];
        if (str_starts(trouble->word, "hub_")) {
            continue; /* It is shown at the top of the page. */
        }
        html_wrap(html, "<p class=\"trouble\"><b>",
                  trouble_says(html->arena, html->lang, trouble, html->now), "</b> ");
        html_wrap(html, "<span>", trouble_help(html->lang, trouble->word), "</span></p>\n");
    }
    if (troubles.more > 0) {
        html_put(html, "<p class=\"trouble\">");
        html_msg_with(html, MSG_TROUBLE_MORE, text_number(html->arena, troubles.more));
        html_put(html, "</p>\n");
    }
    end_card(html, from, MSG_WEB_KIOSKS_WELL);
}

static void put_head(const struct turn *turn, struct html *html, const json_t *list)
{
    html_wrap(html, "<div class=\"head\"><h1>", text_get(html->lang, MSG_WEB_NAV_TODAY), "</h1>");
    html_wrap(html, "<p class=\"muted\" id=\"date\" data-live>",
              text_day(html->arena, html->lang, html->now), "</p></div>\n");
    page_outcome(html, turn->session, NULL);
    html_put(html, "<div id=\"banners\" data-live>");
    page_reminders(html, list, true);
    page_calls(html, json_object_get(list, "calls"), "");
    put_unreachable(turn, html);
    html_put(html, "</div>\n");
}

enum counter_next today_show(struct turn *turn)
{
    struct html html;
    /* The list of requests used to have this address, and bookmarks still lead here. */
    if (turn_query(turn, "view") != NULL || turn_query(turn, "find") != NULL) {
        turn->entry = NAV_REQUESTS;
        return requests_show_list(turn);
    }
    json_t *list = counter_ask_desk(turn, "list", "", "");
    frame_begin(turn, &html, NULL, "today");
    put_head(turn, &html, list);
    html_put(&html, "<div class=\"split\"><div class=\"stack\">\n");
    today_put_pressing(turn, &html, list);
    put_reminders(turn, &html, list);
    html_put(&html, "</div><div class=\"stack\">\n");
    page_queues(&html, turn->member.station, true);
    put_sessions(turn, &html);
    put_troubles(&html, list);
    html_put(&html, "</div></div>\n");
    json_decref(list);
    return frame_end(turn, &html);
}
