/* The phone pages for an event with its dates, and for one session with its booking form. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/event_picture.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/phone_home.h"
#include "hub/public/files.h"
#include "hub/public/station/described.h"
#include "service/describe/event.h"
#include "service/describe/session.h"

#define FORM_ID "book"

/* Time, place and cost are the facts that everybody looks for. They come first, with icons instead
 * of labels. */
constexpr unsigned ROLES_FIRST = 1U << SAYS_TIME | 1U << SAYS_PLACE | 1U << SAYS_COST;

/* ---- what both pages have ---- */

/* Begins the page of an event or a session. `next` is the main button of the fixed bottom bar
 * (dock), and has no label if there is none. After a POST the cover picture and the bar are left
 * out, so that they neither push down nor hide the form. */
static void begin(struct station_visit *page, const struct description *event,
                  struct description_tag tag, struct web_button next)
{
    struct html *html = &page->visit.html;
    bool is_post = page->visit.is_post;
    station_begin_with(
        page, (struct public_head){.title = event->title,
                                   .subtitle = event->line,
                                   .picture = is_post ? MARKUP("")
                                                      : station_make_cover(page, &event->cover),
                                   .tag = station_make_tag(html, tag),
                                   .css = public_events_css,
                                   .is_docked = next.label != nullptr && !is_post});
}

/* Writes the event's facts. For a single session, its date replaces the usual time, which is shown
 * as a note. */
static void put_facts(struct station_visit *page, const struct description *event)
{
    const struct describer by = station_make_describer(page);
    const struct description_line *usual = description_find(event, 1U << SAYS_TIME);
    unsigned left = event->when != nullptr ? ROLES_FACTS & ~(1U << SAYS_TIME) : ROLES_FACTS;
    struct description facts = {};
    description_add(&by, &facts,
                    (struct description_line){SAYS_TIME, .icon = "clock",
                                              .label = html_say(&page->visit.html, MSG_FIELD_WHEN),
                                              .value = event->when,
                                              .note = usual != nullptr ? usual->value : nullptr});
    const unsigned groups[] = {left & ROLES_FIRST, left & ~ROLES_FIRST};
    for (size_t k = 0; k < sizeof groups / sizeof groups[0]; k++) {
        for (size_t i = 0; i < event->n; i++) {
            if (description_line_is_in(&event->lines[i], groups[k])) {
                struct description_line fact = event->lines[i];
                fact.icon = fact.role == SAYS_COST ? "ticket" : fact.icon;
                description_add(&by, &facts, fact);
            }
        }
    }
    station_put_facts(page, &facts, ROLES_FIRST);
}

static size_t count_held(const struct agenda *dates, const char *but)
{
    size_t n = 0;
    for (size_t i = 0; i < dates->n; i++) {
        n += dates->items[i].mark != SESSION_WITHDRAWN && !str_equal(dates->items[i].id, but);
    }
    return n;
}

static void put_lone_row(struct station_visit *page, struct station_row row)
{
    html_write(&page->visit.html, "<div class=\"card lip\"><ul class=\"rows\">");
    station_put_row(page, row);
    station_end_rows(page);
}

/* Writes the fixed bottom bar with the main button `next` and a link to the event's poster. Without
 * a main button, the poster's link gets a row of its own. Writes nothing after a POST, or if the
 * event has no date that takes place. */
static void put_next_step(struct station_visit *page, const struct series *event,
                          const struct agenda *dates, struct web_button next)
{
    struct html *html = &page->visit.html;
    const struct station_row poster = {
        .path = STATION_PATH(page, "activities/%s/" STATION_POSTER_WORD, event->id),
        .icon = "camera",
        .title = html_say(html, MSG_EVENT_PICTURE_KEEP)};
    if (page->visit.is_post || count_held(dates, "") == 0) {
        return;
    }
    if (next.label == nullptr) {
        put_lone_row(page, poster);
        return;
    }
    next.classes = "primary large";
    html_write(
        html, "<div class=\"dock\">%s%s</div>\n",
        markup_button(html, (struct web_button){.label = poster.title,
                                                .icon = poster.icon,
                                                .classes = "large",
                                                .href = public_link(&page->visit, poster.path)}),
        markup_button(html, next));
}

static struct agenda load_dates(const struct station_visit *page, const struct series *event)
{
    const struct agenda_source source = station_make_source(page);
    return agenda_next(&source, event->id, EVENT_DATES_LISTED, page->visit.html.arena);
}

/* ---- one event ---- */

/* Leads to the form of the first date that has a free place. */
static struct web_button find_next_step(struct station_visit *page, const struct agenda *dates)
{
    const struct describer by = station_make_describer(page);
    for (size_t i = 0; i < dates->n; i++) {
        const struct session_info *info = &dates->items[i];
        const struct description_line entry = describe_session_entry(&by, info, LISTED_BY_EVENT);
        if (entry.is_main) {
            const char *date = text_date(by.arena, by.lang, info->starts_at);
            return (struct web_button){
                .label = dates->n > 1 ? html_say(&page->visit.html, MSG_PHONE_HOME_BOOK_ON, date)
                                      : entry.button,
                .href = arena_printf(by.arena, "%s#" FORM_ID, station_link_to(page, &entry.to))};
        }
    }
    return (struct web_button){};
}

/* A date has a second line only for hours or a place that the facts above do not tell. */
static void put_date(struct station_visit *page, const struct session_info *info, const char *usual)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    const struct description_line entry = describe_session_entry(&by, info, LISTED_BY_EVENT);
    const char *hours = describe_find_usual_hours(&by, usual, info) == nullptr
                            ? text_span(by.arena, info->starts_at, info->ends_at)
                            : nullptr;
    html_write(html,
               "<li class=\"leads\"><span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a>"
               "%s%s%s</span></li>\n",
               station_link_to(page, &entry.to), text_day(by.arena, by.lang, info->starts_at),
               info->mark == SESSION_NOT_YET
                   ? html_format(html, "<small>%s</small>", entry.tag.label)
                   : station_make_tag(html, entry.tag),
               html_some(html, "<small class=\"below\">%s</small>", hours),
               html_some(html, "<small class=\"below\">%s</small>", entry.value));
}

/* Returns how many dates come before those that are not open yet. The first date always does, and
 * so do those that are called off right after the open ones. */
static size_t count_unfolded(const struct agenda *dates)
{
    size_t n = 1;
    for (size_t i = 1; i < dates->n; i++) {
        enum session_mark mark = dates->items[i].mark;
        if (mark != SESSION_NOT_YET && (mark != SESSION_WITHDRAWN || i == n)) {
            n = i + 1;
        }
    }
    return n;
}

static void put_dates(struct station_visit *page, const struct description *event,
                      const struct agenda *dates)
{
    struct html *html = &page->visit.html;
    const struct description_line *usual = description_find(event, 1U << SAYS_TIME);
    size_t unfolded = count_unfolded(dates);
    html_write(html, "<div class=\"card dates\"><header><h2>%s</h2></header><ul class=\"rows\">\n",
               description_find(event, 1U << SAYS_HEADING)->label);
    for (size_t i = 0; i < dates->n; i++) {
        if (i == unfolded) {
            html_write(html, "</ul><details><summary><b>%s</b>%s</summary><ul class=\"rows\">\n",
                       html_say(html, MSG_PHONE_HOME_LATER_DATES, (int64_t)(dates->n - unfolded)),
                       markup_icon(html, "down"));
        }
        put_date(page, &dates->items[i], usual != nullptr ? usual->value : nullptr);
    }
    html_write(html, "</ul>%s</div>\n", unfolded < dates->n ? MARKUP("</details>") : MARKUP(""));
}

static enum route_next show_series(struct station_visit *page, const struct series *series)
{
    const struct describer by = station_make_describer(page);
    const struct agenda dates = load_dates(page, series);
    const struct description event = describe_event(&by, series, &dates, false);
    const struct description occasions = describe_occasions(&by, CONTENT_SERIES, series->id);
    const struct web_button next = find_next_step(page, &dates);
    begin(page, &event, (struct description_tag){}, next);
    put_facts(page, &event);
    station_put_lines(page, &event,
                      ROLES_ALL & ~(ROLES_FACTS | 1U << SAYS_HEADING | 1U << SAYS_ENTRY));
    if (dates.n > 0) {
        put_dates(page, &event, &dates);
    }
    station_put_lines(page, &occasions, ROLES_ALL);
    put_next_step(page, series, &dates, next);
    return station_end(page);
}

/* ---- one session ---- */

/* Links to the event's other dates. As a kiosk does, it names the first one that can be booked. */
static void put_other_dates(struct station_visit *page, const struct session_info *info,
                            const struct agenda *dates)
{
    struct html *html = &page->visit.html;
    struct station_row row = {STATION_PATH(page, "activities/%s", info->series->id), "calendar",
                              html_say(html, MSG_STATION_PAGE_OTHER_DATES), nullptr};
    if (count_held(dates, info->id) == 0) {
        return;
    }
    for (size_t i = 0; row.line == nullptr && i < dates->n; i++) {
        const struct session_info *other = &dates->items[i];
        if (session_is_bookable(other) && !str_equal(other->id, info->id)) {
            row.line = html_say(html, MSG_PHONE_HOME_ANOTHER_DATE,
                                text_moment(html->arena, html->lang, other->starts_at, html->now));
        }
    }
    put_lone_row(page, row);
}

static void put_session(struct station_visit *page, const struct session_info *info,
                        const struct description *session)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    const struct description_line *places = description_find(session, 1U << SAYS_PLACES_LEFT);
    bool is_tag = places->mood == MOOD_GOOD && places->value == nullptr;
    /* The tag counts only the places that can be booked from a phone, so small print below the
     * facts explains the places that are reserved for the kiosk. */
    bool is_shared = is_tag && info->reserved > 0;
    const char *tag = is_shared ? describe_places(&by, info) : places->label;
    const struct web_button next = {
        .label = session->actions_n > 0 ? session->actions[0].label : nullptr, .href = "#" FORM_ID};
    /* Skip the line about places if a refusal already says that the session is full, unless places
     * remain at the kiosk, which the refusal does not mention. */
    bool is_said = info->mark == SESSION_FULL && page->op.verdict.reason == REASON_FULL &&
                   !session_has_only_reserved(info);
    const struct description occasions = describe_occasions(&by, CONTENT_SERIES, info->series->id);
    const struct agenda dates = load_dates(page, info->series);
    begin(page, session, (struct description_tag){is_tag ? tag : nullptr, places->mood}, next);
    entry_put_refusal(page);
    station_put_lines(page, session, is_tag || is_said ? 1U << SAYS_STATE : ROLES_STATE);
    put_facts(page, session);
    html_write(html, "%s",
               html_some(html, "<p class=\"small\">%s</p>\n", is_shared ? places->label : nullptr));
    station_put_lines(page, session, ROLES_ALL & ~ROLES_STATE & ~ROLES_FACTS);
    put_other_dates(page, info, &dates);
    station_put_lines(page, &occasions, ROLES_ALL);
    put_next_step(page, info->series, &dates, next);
}

static enum route_next show_session(struct station_visit *page, const struct session_info *info)
{
    const struct series *series = info->series;
    struct phone_form form = {
        .series = series, .session = info->id, .is_waiting = info->mark == SESSION_WAITING};
    enum route_next next = ROUTE_ANSWERS;
    page->starts_at = info->starts_at;
    page->ends_at = info->ends_at;
    entry_begin(page, &form);
    /* Pass a posted form to the booking rule even if the session is now full, because it may be a
     * repeat of the form that took the last place. */
    if (series->bookable.is_by_phone && series->bookable.capacity > 0 &&
        entry_take(page, &form, &next)) {
        return next;
    }
    const struct describer by = station_make_describer(page);
    const struct description session = describe_session(&by, info, (struct session_choice){});
    put_session(page, info, &session);
    if (session.actions_n > 0) {
        html_write(&page->visit.html, "<div id=\"" FORM_ID "\">");
        entry_put(page, &form, session.actions[0].label);
        html_write(&page->visit.html, "</div>\n");
        public_add_script(&page->visit, public_dock_js);
    } else if (page->visit.is_post && !page->is_shown_again) {
        html_notice(&page->visit.html, "bad",
                    html_say(&page->visit.html, MSG_STATION_PAGE_NOT_BOOKED));
    }
    return station_end(page);
}

enum route_next station_show_activities(struct station_visit *page)
{
    const char *id = page->args[0];
    struct agenda_source source = station_make_source(page);
    struct session_info info;
    if (id[0] == '\0') {
        return station_show_coming(page);
    }
    const struct series *series = catalogue_find_series(
        page->catalogue, arena_strndup(page->visit.html.arena, id, strcspn(id, ".")));
    if (series == nullptr || !station_has(page, series->station)) {
        return station_show_gone(page);
    }
    if (page->args[1][0] != '\0') {
        return str_equal(id, series->id) && str_equal(page->args[1], STATION_POSTER_WORD)
                   ? station_show_poster(page, series)
                   : station_show_gone(page);
    }
    if (strchr(id, '.') == nullptr) {
        return show_series(page, series);
    }
    return agenda_find(&source, id, &info) ? show_session(page, &info) : station_show_gone(page);
}
