/* The activities by day, one activity with its dates, and one session with its booking form. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/rhythm_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/phone.h"
#include "features/booking/free_places.h"
#include "hub/public/station/station.h"

#define LATER "later"

/* Booking usually opens 14 days ahead, so the list has today and those days. */
constexpr int DAY_TABS = 4;
constexpr int DAYS_LISTED = 15;
constexpr int DATES_SHOWN = 12;

struct agenda_source station_make_source(const struct station_visit *page)
{
    return (struct agenda_source){.catalogue = page->catalogue,
                                  .station = page->visit.station->id,
                                  .store = page->visit.html.store,
                                  .now = page->visit.html.now,
                                  .is_by_phone = true};
}

static bool can_book(const struct session_info *info)
{
    return info->series->bookable.is_by_phone && session_is_bookable(info);
}

/* Phones have had their share, and places are left for the kiosk. */
static bool has_only_reserved(const struct session_info *info)
{
    struct booking_facts at_kiosk = info->facts;
    at_kiosk.is_by_phone = false;
    return (info->mark == SESSION_FULL || info->mark == SESSION_WAITING) &&
           info->facts.is_by_phone && booking_fit(&at_kiosk, 1);
}

/* Returns how many more places the kiosk shows than this page. */
static int32_t count_reserved(const struct station_visit *page, const struct session_info *info)
{
    struct booking_facts facts = info->facts;
    if (info->mark != SESSION_OPEN || !facts.is_by_phone || facts.phone_left > info->left) {
        return 0;
    }
    facts.is_by_phone = false;
    return (facts.pool_left < info->capacity
                ? free_places_count(page->visit.html.store, info->id, &facts)
                : facts.pool_left) -
           info->left;
}

static const char *describe_places(const struct station_visit *page,
                                   const struct session_info *info)
{
    const struct html *html = &page->visit.html;
    switch (info->mark) {
    case SESSION_FREE_ENTRY:
        return SAY(page, MSG_SESSION_FREE_ENTRY);
    case SESSION_OPEN:
        return SAY_WITH(page,
                        count_reserved(page, info) > 0 ? MSG_PHONE_PLACES_LEFT : MSG_SESSION_LEFT,
                        text_number(html->arena, info->left));
    case SESSION_WAITING:
        return SAY(page, MSG_SESSION_FULL_WAIT);
    case SESSION_NOT_YET:
        return SAY_WITH(page, MSG_SESSION_NOT_OPEN,
                        text_date(html->arena, html->lang, info->facts.opens_at));
    case SESSION_CLOSED:
        return SAY(page, MSG_SESSION_CLOSED);
    case SESSION_OVER:
        return SAY(page, MSG_SESSION_OVER);
    case SESSION_WITHDRAWN:
        return SAY(page, MSG_SESSION_WITHDRAWN);
    default:
        return SAY(page,
                   has_only_reserved(info) ? MSG_STATION_PAGE_ONLY_RESERVED : MSG_SESSION_FULL);
    }
}

static const char *describe_time(const struct station_visit *page, const struct session_info *info)
{
    const struct html *html = &page->visit.html;
    return arena_printf(html->arena, "%s %s", text_day(html->arena, html->lang, info->starts_at),
                        text_span(html->arena, info->starts_at, info->ends_at));
}

/* In a day's list the title is the activity, and in an activity's list it is the date. */
static void put_session(struct station_visit *page, const struct session_info *info, bool is_by_day)
{
    struct html *html = &page->visit.html;
    const char *title = is_by_day ? SAY_TEXT(page, info->series->name) : describe_time(page, info);
    const char *tone = info->mark == SESSION_OPEN || info->mark == SESSION_FREE_ENTRY ? "green"
                       : info->mark == SESSION_WITHDRAWN                              ? "red"
                                                                                      : "yellow";
    enum msg action = !can_book(info)                 ? MSG_SESSION_LOOK
                      : info->mark == SESSION_WAITING ? MSG_STATION_PAGE_WAIT
                                                      : MSG_SESSION_BOOK;
    const char *clock = is_by_day ? text_clock(html->arena, info->starts_at) : nullptr;
    struct web_button open = {
        SAY(page, action), .classes = can_book(info) ? "little" : "little plain",
        .href = public_link(&page->visit, STATION_PATH(page, "activities/%s", info->id)),
        .after = html_format(html, "<span class=\"unseen\"> %s</span>", title)};
    html_write(html,
               "<li>%s<span class=\"grow\"><b>%s</b>"
               "%s<small><b class=\"%s\">%s</b></small></span>%s</li>\n",
               html_some(html, "<span class=\"time\">%s</span>", clock), title,
               html_some(html, "<small>%s</small>", info->where), tone, describe_places(page, info),
               markup_button(html, open));
}

/* ---- by day ---- */

static const char *name_day(struct arena *arena, day_number day)
{
    char id[CONTENT_ID_SIZE];
    session_id_make("d", day, -1, id);
    return arena_strdup(arena, strchr(id, '.') + 1);
}

static struct agenda load_day(const struct station_visit *page, day_number day)
{
    struct agenda_source source = station_make_source(page);
    struct agenda_range range = {.of = AGENDA_ACTIVITIES, .from = day, .days = 1};
    return agenda_load(&source, &range, page->visit.html.arena);
}

/* Returns the first tab with a session that is not over, or else the last tab. */
static int find_first_tab(const struct station_visit *page)
{
    instant now = page->visit.html.now;
    for (int tab = 0; tab < DAY_TABS; tab++) {
        struct agenda agenda = load_day(page, day_of_instant(now) + tab);
        for (size_t i = 0; i < agenda.n; i++) {
            if (agenda.items[i].ends_at > now) {
                return tab;
            }
        }
    }
    return DAY_TABS;
}

/* Returns the chosen tab. A link to a day that has passed is like a link without a day. */
static int put_tabs(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    const char *wanted = route_query(page->visit.call, "day");
    day_number today = day_of_instant(html->now);
    int chosen = str_equal(wanted, LATER) ? DAY_TABS : -1;
    for (int i = 0; i < DAY_TABS; i++) {
        chosen = str_equal(wanted, name_day(html->arena, today + i)) ? i : chosen;
    }
    chosen = chosen < 0 ? find_first_tab(page) : chosen;
    html_write(html, "<nav class=\"tabs even\" aria-label=\"%s\">",
               SAY(page, MSG_ACTIVITIES_BY_DAY));
    for (int i = 0; i <= DAY_TABS; i++) {
        instant at = instant_of_day(today + i, 0);
        const char *day = i < DAY_TABS ? name_day(html->arena, today + i) : LATER;
        const char *name = i == 0          ? SAY(page, MSG_DAY_TODAY)
                           : i == DAY_TABS ? SAY(page, MSG_STATION_PAGE_LATER)
                                           : text_weekday(html->lang, at);
        const char *date =
            i < DAY_TABS ? SAY_WITH(page, MSG_STATION_PAGE_DAY,
                                    day + strlen("YYYY-MM-") + (day[strlen("YYYY-MM-")] == '0'))
                         : SAY(page, MSG_STATION_PAGE_TWO_WEEKS);
        html_write(html, "<a href=\"%s\"%a>%s<small>%s</small></a>",
                   public_link(&page->visit, STATION_PATH(page, "activities?day=%s", day)),
                   html_attribute(html, "aria-current", i == chosen ? "true" : nullptr), name,
                   date);
    }
    html_write(html, "</nav>\n");
    return chosen;
}

/* Returns how many sessions the day has that are not over. */
static size_t put_day(struct station_visit *page, day_number day, bool has_heading)
{
    struct html *html = &page->visit.html;
    struct agenda agenda = load_day(page, day);
    size_t listed = 0;
    for (size_t i = 0; i < agenda.n; i++) {
        if (agenda.items[i].ends_at <= html->now) {
            continue;
        }
        if (listed++ == 0) {
            const char *name = text_day(html->arena, html->lang, instant_of_day(day, 0));
            html_write(html, "%s<ul class=\"rows\">",
                       has_heading ? html_format(html, "<header><h2>%s</h2></header>", name)
                                   : html_format(html, "<h2 class=\"unseen\">%s</h2>", name));
        }
        put_session(page, &agenda.items[i], true);
    }
    html_write(html, "%s", listed > 0 ? MARKUP("</ul>\n") : MARKUP(""));
    return listed;
}

size_t station_put_moves(struct station_visit *page, day_number first, day_number last)
{
    struct html *html = &page->visit.html;
    size_t n = 0;
    for (size_t i = 0; i < page->catalogue->changes_len; i++) {
        struct session_plan plan;
        if (!catalogue_find_session(page->catalogue, page->catalogue->changes[i].session, &plan) ||
            plan.is_withdrawn || !station_has(page, plan.series->station) || plan.was_at == 0 ||
            (plan.was_at <= html->now && plan.ends_at <= html->now) ||
            day_of_instant(plan.was_at) < first || day_of_instant(plan.was_at) > last) {
            continue;
        }
        const char *was =
            arena_printf(html->arena, "%s %s", SAY_TEXT(page, plan.series->name),
                         text_moment(html->arena, html->lang, plan.was_at, html->now));
        html_notice(html, "warn",
                    SAY_WITH(page, MSG_ACTIVITIES_MOVED, was,
                             text_moment(html->arena, html->lang, plan.starts_at, html->now)));
        n++;
    }
    return n;
}

static bool meets(const struct station_visit *page, const char *series, day_number from, int days)
{
    struct agenda_source source = station_make_source(page);
    struct agenda_range range = {
        .of = AGENDA_ACTIVITIES, .from = from, .days = days, .series = series};
    return agenda_load(&source, &range, page->visit.html.arena).n > 0;
}

/* The list goes on to the end of a short course, which would otherwise seem shorter than it is. */
static day_number find_last_day(const struct station_visit *page, day_number last)
{
    constexpr int WEEK = 7;
    struct agenda agenda = load_day(page, last);
    day_number end = last;
    for (size_t i = 0; i < agenda.n; i++) {
        const char *series = agenda.items[i].series->id;
        day_number day = last;
        while (day < last + WEEK && meets(page, series, day + 1, 1)) {
            day++;
        }
        end = day > end && !meets(page, series, day + 1, WEEK) ? day : end;
    }
    return end;
}

static enum route_next show_days(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    size_t listed = 0;
    station_begin(page, SAY(page, MSG_STATION_PAGE_ACTIVITIES), nullptr);
    html_write(html, "<div class=\"card\">");
    int tab = put_tabs(page);
    day_number today = day_of_instant(html->now);
    day_number last = tab == DAY_TABS ? find_last_day(page, today + DAYS_LISTED - 1) : today + tab;
    for (day_number day = today + tab; day <= last; day++) {
        listed += put_day(page, day, tab == DAY_TABS);
    }
    bool has_events = on_offer_has_events(page->catalogue, page->visit.station->id, html->now);
    const char *none =
        listed == 0 ? SAY(page, has_events ? MSG_ACTIVITIES_NONE : MSG_ACTIVITIES_NONE_AT_ALL)
                    : nullptr;
    html_write(html, "%s</div>\n", html_some(html, "<p class=\"body\">%s</p>", none));
    (void)station_put_moves(page, today + tab, last);
    if (station_has_mine(page)) {
        station_begin_rows(page, nullptr);
        station_put_mine_row(page);
        station_end_rows(page);
    } else {
        html_write(html, "<p class=\"small\">%s</p>\n", SAY(page, MSG_STATION_PAGE_MY_BOOKINGS));
    }
    return station_end(page);
}

/* ---- one activity ---- */

void station_put_dates(struct station_visit *page, const struct series *series, const char *heading,
                       size_t most)
{
    struct agenda_source source = station_make_source(page);
    struct agenda agenda = agenda_next(&source, series->id, most, page->visit.html.arena);
    if (agenda.n == 0) {
        html_notice(&page->visit.html, "", SAY(page, MSG_STATION_PAGE_NO_DATES));
        return;
    }
    station_begin_rows(page, heading);
    for (size_t i = 0; i < agenda.n; i++) {
        put_session(page, &agenda.items[i], false);
        if (agenda.items[i].mark == SESSION_NOT_YET) {
            break;
        }
    }
    station_end_rows(page);
}

static enum route_next show_series(struct station_visit *page, const struct series *series)
{
    station_begin(page, SAY_TEXT(page, series->name), SAY_TEXT(page, series->line));
    station_put_facts(page, &series->facts);
    station_put_dates(page, series, SAY(page, MSG_ITEM_NEXT_TIMES), DATES_SHOWN);
    return station_end(page);
}

/* ---- one session ---- */

static void put_state(struct station_visit *page, const struct session_info *info)
{
    const struct html *html = &page->visit.html;
    bool is_good = info->mark == SESSION_OPEN || info->mark == SESSION_FREE_ENTRY;
    /* The refusal above has already said that it is full. */
    bool is_said = info->mark == SESSION_FULL && page->op.verdict.reason == REASON_FULL;
    int32_t reserved = count_reserved(page, info);
    if (reserved > 0) {
        html_notice(&page->visit.html, "",
                    html_say(html, MSG_PHONE_PLACES_RESERVED, info->left, reserved));
    } else if (has_only_reserved(info)) {
        html_notice(&page->visit.html, "warn", SAY(page, MSG_STATION_PAGE_ONLY_RESERVED_HINT));
    } else if (!is_said) {
        html_notice(&page->visit.html, is_good ? "" : "warn", describe_places(page, info));
    }
    if (info->was_at != 0) {
        html_notice(&page->visit.html, "warn",
                    SAY_WITH(page, MSG_ACTIVITIES_MOVED,
                             text_moment(html->arena, html->lang, info->was_at, html->now),
                             describe_time(page, info)));
    }
    html_notice(&page->visit.html, "warn",
                SAY_TEXT(page, catalogue_session_why(page->catalogue, info->id)));
    if (session_is_bookable(info) && !can_book(info)) {
        html_notice(&page->visit.html, "", SAY(page, MSG_STATION_PAGE_BOOK_THERE));
    }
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
    /* Only the rule decides about a posted form: a repeated one may have taken the last place. */
    if (series->bookable.is_by_phone && series->bookable.capacity > 0 &&
        entry_take(page, &form, &next)) {
        return next;
    }
    struct facts facts = series->facts;
    facts.when = (struct text){};
    facts.where = info->where;
    facts.deadline = rhythm_say_deadline(page->visit.html.arena, &series->bookable,
                                         second_of_instant(info->starts_at));
    station_begin(page, SAY_TEXT(page, series->name), describe_time(page, info));
    entry_put_refusal(page);
    put_state(page, info);
    station_put_facts(page, &facts);
    if (can_book(info)) {
        entry_put(
            page, &form,
            SAY(page, info->mark == SESSION_WAITING ? MSG_REVIEW_SUBMIT_WAIT : MSG_SESSION_BOOK));
    } else if (page->visit.is_post && !page->is_shown_again) {
        html_notice(&page->visit.html, "bad", SAY(page, MSG_STATION_PAGE_NOT_BOOKED));
    }
    station_begin_rows(page, nullptr);
    station_put_row(page, (struct station_row){STATION_PATH(page, "activities/%s", series->id),
                                               "calendar", SAY(page, MSG_STATION_PAGE_OTHER_DATES),
                                               SAY_TEXT(page, series->facts.when)});
    station_end_rows(page);
    return station_end(page);
}

enum route_next station_show_activities(struct station_visit *page)
{
    const char *id = page->args[0];
    struct agenda_source source = station_make_source(page);
    struct session_info info;
    if (id[0] == '\0') {
        return show_days(page);
    }
    const struct series *series = catalogue_find_series(
        page->catalogue, arena_strndup(page->visit.html.arena, id, strcspn(id, ".")));
    if (series == nullptr || !station_has(page, series->station) || page->args[1][0] != '\0') {
        return station_show_gone(page);
    }
    if (strchr(id, '.') == nullptr) {
        return show_series(page, series);
    }
    return agenda_find(&source, id, &info) ? show_session(page, &info) : station_show_gone(page);
}
