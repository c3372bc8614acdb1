/* Shows upcoming sessions as cards: the list of the next weeks, and its first entries on the
 * station's home page. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/phone_home.h"
#include "hub/public/files.h"
#include "hub/public/station/described.h"
#include "service/describe/elsewhere.h"
#include "service/describe/event.h"
#include "service/describe/session.h"

/* The list of upcoming sessions covers today and the next 14 days, because booking usually opens 14
 * days ahead. */
constexpr int DAYS_LISTED = 15;
constexpr int DAYS_SEARCHED = 35;
constexpr int WEEK = 7;

struct agenda_source station_make_source(const struct station_visit *page)
{
    return (struct agenda_source){.catalogue = page->catalogue,
                                  .station = page->visit.station->id,
                                  .store = page->visit.html.store,
                                  .now = page->visit.html.now,
                                  .is_by_phone = true};
}

/* ---- which sessions ---- */

static bool has_event(const struct session_info *sessions, size_t n, const struct series *event)
{
    for (size_t i = 0; i < n; i++) {
        if (str_equal(sessions[i].series->id, event->id)) {
            return true;
        }
    }
    return false;
}

static bool meets_after(const struct agenda *all, const struct series *event, day_number day)
{
    for (size_t i = all->n; i > 0 && all->items[i - 1].day > day; i--) {
        if (str_equal(all->items[i - 1].series->id, event->id)) {
            return true;
        }
    }
    return false;
}

/* Loads the sessions of the listed days, followed by the first date of each further event. A short
 * course is listed to its end, because it would otherwise seem shorter than it is. */
static struct agenda load_coming(const struct station_visit *page, day_number first, int days)
{
    struct arena *arena = page->visit.html.arena;
    const struct agenda_source source = station_make_source(page);
    const struct agenda all =
        agenda_load(&source, &(struct agenda_range){AGENDA_ACTIVITIES, first, .days = days}, arena);
    day_number last = day_of_instant(source.now) + DAYS_LISTED - 1;
    struct agenda coming = {arena_array(arena, all.n + 1, sizeof *all.items), 0};
    for (size_t i = 0; i < all.n; i++) {
        const struct session_info *one = &all.items[i];
        if (one->ends_at > source.now &&
            (one->day <= last || !meets_after(&all, one->series, last + WEEK) ||
             !has_event(coming.items, coming.n, one->series))) {
            coming.items[coming.n++] = *one;
        }
    }
    return coming;
}

/* ---- the cards ---- */

static void put_card(struct station_visit *page, const struct description_line *entry,
                     const char *shape)
{
    struct html *html = &page->visit.html;
    html_write(html,
               "<li class=\"event %s\">%s<div class=\"words\"><span class=\"grow\">"
               "<b class=\"when\">%s</b><a class=\"open\" href=\"%s\">%s</a>%s</span>"
               "<span class=\"tags\">%s%s</span></div></li>\n",
               shape, station_make_cover(page, &entry->cover), entry->lead,
               station_link_to(page, &entry->to), entry->label,
               html_some(html, "<small>%s</small>", entry->value),
               station_make_tag(html, entry->tag),
               html_some(html, "<span class=\"tag\">%s</span>", entry->audience));
}

/* Returns a session's start in a form short enough for one line of a half-width card. It names
 * today or tomorrow, the weekday if that is within a week, or else the date. */
static const char *say_start_briefly(const struct describer *by, instant at)
{
    day_number ahead = day_of_instant(at) - day_of_instant(by->now);
    if (ahead <= 1) {
        return text_moment(by->arena, by->lang, at, by->now);
    }
    return arena_printf(by->arena, "%s %s",
                        ahead < WEEK ? text_weekday(by->lang, at)
                                     : text_date(by->arena, by->lang, at),
                        text_clock(by->arena, at));
}

void station_put_next_events(struct station_visit *page)
{
    constexpr size_t SHOWN = 3;
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    const struct agenda coming = load_coming(page, day_of_instant(by.now), DAYS_SEARCHED);
    struct session_info next[SHOWN];
    size_t n = 0, held = 0;
    for (const struct session_info *one = coming.items; one < coming.items + coming.n; one++) {
        held += one->mark != SESSION_WITHDRAWN;
        if (n < SHOWN && one->mark != SESSION_WITHDRAWN && !has_event(next, n, one->series)) {
            next[n++] = *one;
        }
    }
    if (n == 0) {
        return;
    }
    html_write(html,
               "<div class=\"line heading\"><h2 class=\"grow\">%s</h2>"
               "<a class=\"all leads\" href=\"%s\">%s</a></div><ul class=\"events\">",
               html_say(html, MSG_PHONE_HOME_EVENTS),
               public_link(&page->visit, STATION_PATH(page, "%s", "activities")),
               html_say(html, MSG_PHONE_HOME_ALL_EVENTS, held));
    for (size_t i = 0; i < n; i++) {
        struct description_line entry = describe_session_entry(&by, &next[i], LISTED_IN_BRIEF);
        bool is_half = i > 0 && n == SHOWN;
        entry.lead = is_half ? say_start_briefly(&by, next[i].starts_at)
                             : text_moment(by.arena, by.lang, next[i].starts_at, by.now);
        entry.value = nullptr;
        const char *smaller = is_half ? "half" : "row";
        put_card(page, &entry, i == 0 ? "wide" : smaller);
    }
    html_write(html, "</ul>\n");
}

/* ---- the list ---- */

static void put_day_heading(struct station_visit *page, day_number day)
{
    struct html *html = &page->visit.html;
    instant at = instant_of_day(day, 0);
    const char *date = text_day(html->arena, html->lang, at);
    bool is_near = day <= day_of_instant(html->now) + 1;
    html_write(html, "<h2>%s%s</h2>", text_day_near(html->arena, html->lang, at, html->now),
               html_some(html, " <small>%s</small>", is_near ? date : nullptr));
}

/* Writes the sessions under a heading for each day. Those after the listed days share one heading,
 * because the list is incomplete for their days. */
static void put_days(struct station_visit *page, const struct agenda *coming)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    day_number later = day_of_instant(by.now) + DAYS_LISTED, heading = 0;
    for (size_t i = 0; i < coming->n; i++) {
        const struct session_info *one = &coming->items[i];
        struct description_line entry = describe_session_entry(&by, one, LISTED_BY_DAY);
        day_number day = one->day < later ? one->day : later;
        if (day != heading) {
            heading = day;
            html_write(html, "%s", i > 0 ? MARKUP("</ul>\n") : MARKUP(""));
            if (day == later) {
                html_write(html, "<h2>%s</h2>", html_say(html, MSG_STATION_PAGE_LATER));
            } else {
                put_day_heading(page, day);
            }
            html_write(html, "<ul class=\"events\">");
        }
        if (day == later) {
            entry.lead = text_moment(by.arena, by.lang, one->starts_at, by.now);
        }
        put_card(page, &entry, i == 0 ? "wide" : "row");
    }
    html_write(html, "%s", coming->n > 0 ? MARKUP("</ul>\n") : MARKUP(""));
}

/* Returns the day in the URL's `day` parameter, or 0 if it is not one of the DAYS_LISTED days from
 * today. */
static day_number find_wanted_day(const struct station_visit *page)
{
    day_number today = day_of_instant(page->visit.html.now);
    for (day_number day = today; day < today + DAYS_LISTED; day++) {
        char id[CONTENT_ID_SIZE];
        session_id_make("d", day, -1, id);
        if (str_equal(route_query(page->visit.call, "day"), strchr(id, '.') + 1)) {
            return day;
        }
    }
    return 0;
}

enum route_next station_show_coming(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    day_number wanted = find_wanted_day(page);
    day_number first = wanted != 0 ? wanted : day_of_instant(by.now);
    const struct agenda coming = load_coming(page, first, wanted != 0 ? 1 : DAYS_SEARCHED);
    const struct description news =
        describe_days(&by, first, wanted != 0 ? first : first + DAYS_LISTED - 1, &coming);
    station_begin_with(page, (struct public_head){html_say(html, MSG_STATION_PAGE_ACTIVITIES),
                                                  .icon = "calendar", .css = public_events_css});
    station_put_lines(page, &news, ROLES_ALL);
    put_days(page, &coming);
    if (coming.n == 0 && description_find(&news, ROLES_LIST) == nullptr) {
        html_notice(html, "",
                    wanted != 0 ? describe_empty_day(&by).label
                                : html_say(html, MSG_STATION_PAGE_NO_DATES));
        struct description elsewhere = {};
        describe_events_elsewhere(&by, &elsewhere);
        station_put_lines(page, &elsewhere, ROLES_ALL);
    }
    station_begin_rows(page, nullptr);
    if (wanted != 0) {
        station_put_row(page,
                        (struct station_row){STATION_PATH(page, "%s", "activities"), "calendar",
                                             html_say(html, MSG_PHONE_HOME_EVENTS), nullptr});
    }
    station_put_mine_row(page);
    station_end_rows(page);
    return station_end(page);
}
