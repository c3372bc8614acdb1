/* The staff page that shows when each room is booked or free, as one table of rooms and hours for
 * each day. */
#include "base/url.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/timetable.h"
#include "hub/html/moment_field.h"
#include "hub/web/frame.h"
#include "hub/web/residents/parts.h"
#include "hub/web/rooms/rooms.h"
#include "hub/web/station.h"
#include "service/staff_api/participants.h"
#include "service/staff_api/room_hours.h"
#include "service/web_form/phone_in.h"

constexpr int WEEK_DAYS = 7;

struct rooms_page {
    struct turn *turn;
    struct html html;
    const char *station, *resident;
    /* a URL query with the station and the resident, which the page's links pass on */
    const char *carried;
    day_number first;
    int days;
    struct room_hours *rooms;
    size_t rooms_n;
    /* the table's first and last time, in seconds of the day: whole hours that enclose all rooms'
     * hours */
    int32_t from_s, until_s;
    /* the seconds per table column; every booked or free period begins and ends on a multiple of
     * it */
    int32_t column_s;
};

static int32_t find_divisor(int32_t a, int32_t b)
{
    while (b != 0) {
        int32_t rest = a % b;
        a = b;
        b = rest;
    }
    return a;
}

static void fit_columns(struct rooms_page *page, const struct room_stretch *one)
{
    int32_t from_s = second_of_instant(one->starts_at);
    int32_t until_s = from_s + (int32_t)(one->ends_at - one->starts_at);
    page->column_s = find_divisor(find_divisor(page->column_s, from_s), until_s);
    while (page->from_s > from_s) {
        page->from_s -= HOUR_S;
    }
    while (page->until_s < until_s) {
        page->until_s += HOUR_S;
    }
}

static void load_rooms(struct rooms_page *page)
{
    struct html *html = &page->html;
    const struct catalogue *catalogue = store_catalogue(html->store);
    size_t n = 0;
    while (catalogue != nullptr && timetable_programme_at(catalogue, n) != nullptr) {
        n++;
    }
    page->rooms = arena_array(html->arena, n + 1, sizeof *page->rooms);
    for (size_t i = 0; i < n; i++) {
        const struct series *room = timetable_programme_at(catalogue, i);
        if (room->is_room && catalogue_is_for(room->station, page->station)) {
            struct day_span days = {page->first, page->first + page->days - 1};
            struct room_hours hours =
                room_hours_read(html->store, room, days, html->now, html->arena);
            for (size_t k = 0; k < hours.n; k++) {
                fit_columns(page, &hours.all[k]);
            }
            page->rooms[page->rooms_n] = hours;
            page->rooms_n += hours.n > 0;
        }
    }
}

/* ---- the table of a day ---- */

static const char *say_use(const struct html *html, const struct room_stretch *one)
{
    switch (one->use) {
    case ROOM_FREE:
        return one->capacity == 1
                   ? html_say(html, MSG_ROOM_HOURS_FREE)
                   : html_say(html, MSG_ROOM_HOURS_LEFT, one->capacity - one->booked);
    case ROOM_BOOKED:
        return one->capacity == 1 ? html_say(html, MSG_ROOMS_SLOT_TAKEN)
                                  : html_say(html, MSG_ROOM_HOURS_BOOKED, one->booked);
    case ROOM_EVENT:
        return text_in(one->event->name, html->lang);
    case ROOM_AWAITED:
        return html_say(html, MSG_ROOM_HOURS_AWAITED);
    case ROOM_OPEN_TO_ALL:
        return html_say(html, MSG_SESSION_FREE_ENTRY);
    case ROOM_NOT_YET:
        return html_say(html, MSG_ROOM_HOURS_NOT_YET);
    case ROOM_TOO_LATE:
        return html_say(html,
                        one->starts_at <= html->now ? MSG_ROOMS_SLOT_PAST : MSG_SESSION_CLOSED);
    default:
        return html_say(html, MSG_ROOM_HOURS_CLOSED);
    }
}

/* Returns the link for one booked or free period of a room's day, or NULL if the staff member can
 * do nothing with it. */
static const char *link_stretch(const struct rooms_page *page, const struct series *room,
                                const struct room_stretch *one)
{
    const struct html *html = &page->html;
    const struct phone_in call = {.store = html->store,
                                  .arena = html->arena,
                                  .member = &page->turn->member,
                                  .station = page->station,
                                  .now = html->now};
    if (one->use == ROOM_FREE && phone_in_may_book(&call, room) &&
        catalogue_find_bookable(store_catalogue(html->store), room->id) != nullptr) {
        return html_address(html->arena, COUNTER_ROOT "/new/book/%s?session=%s&%s", room->id,
                            one->session, ENCODED(page->carried));
    }
    return (one->use == ROOM_BOOKED || one->use == ROOM_AWAITED) &&
                   participants_may_read(call.member, room)
               ? html_address(html->arena, COUNTER_ROOT "/participants/%s", one->session)
               : nullptr;
}

static const char *choose_look(enum room_use use)
{
    switch (use) {
    case ROOM_FREE:
        return "is-free";
    case ROOM_BOOKED:
        return "is-booked";
    case ROOM_EVENT:
        return "is-event";
    default:
        return "is-shut";
    }
}

static void put_stretch(struct rooms_page *page, const struct series *room,
                        const struct room_stretch *one)
{
    struct html *html = &page->html;
    const char *link = link_stretch(page, room, one);
    const char *look = choose_look(one->use);
    bool shows_time = one->use == ROOM_BOOKED && one->ends_at - one->starts_at >= 2 * HOUR_S;
    struct markup words =
        html_format(html, "%s <small%a>%s</small>", say_use(html, one),
                    html_attribute(html, "class", shows_time ? nullptr : "implied"),
                    text_span(html->arena, one->starts_at, one->ends_at));
    html_write(html, "<td colspan=\"%d\" class=\"%s\">%s</td>",
               (one->ends_at - one->starts_at) / page->column_s, look,
               link != nullptr ? html_format(html, "<a href=\"%s\">%s</a>", link, words) : words);
}

static void put_gap(struct rooms_page *page, instant from, instant until)
{
    if (from < until) {
        html_write(&page->html, "<td colspan=\"%d\"></td>", (until - from) / page->column_s);
    }
}

static void put_day(struct rooms_page *page, day_number day)
{
    struct html *html = &page->html;
    const char *name = text_day(html->arena, html->lang, instant_of_day(day, 0));
    html_write(html, "<h2>%s</h2>", name);
    size_t head = html_mark(html);
    html_write(html, "<td></td>");
    for (int32_t second = page->from_s; second < page->until_s; second += HOUR_S) {
        html_write(html, "<th scope=\"col\" colspan=\"%d\">%s</th>", HOUR_S / page->column_s,
                   text_clock(html->arena, instant_of_day(day, second)));
    }
    html_table_begin(html, (struct web_table){.caption = name, .cells = html_cut(html, head)});
    for (size_t i = 0; i < page->rooms_n; i++) {
        const struct room_hours *hours = &page->rooms[i];
        instant at = instant_of_day(day, page->from_s);
        size_t mark = html_mark(html);
        for (const struct room_stretch *one = hours->all; one < hours->all + hours->n; one++) {
            if (day_of_instant(one->starts_at) == day) {
                put_gap(page, at, one->starts_at);
                put_stretch(page, hours->room, one);
                at = one->ends_at;
            }
        }
        if (html_mark(html) > mark) {
            put_gap(page, at, instant_of_day(day, page->until_s));
            struct markup cells = html_cut(html, mark);
            html_write(html, "<tr><th scope=\"row\">%s</th>%s</tr>\n", hours->room->name, cells);
        }
    }
    html_table_end(html);
}

/* ---- the choice of days ---- */

static const char *name_tab(const struct html *html, day_number day, bool is_week)
{
    if (is_week) {
        return html_say(html, MSG_ROOM_HOURS_WEEK);
    }
    if (day == day_of_instant(html->now)) {
        return html_say(html, MSG_DAY_TODAY);
    }
    return text_weekday(html->lang, instant_of_day(day, 0));
}

static void put_tab(struct rooms_page *page, day_number day, bool is_week)
{
    struct html *html = &page->html;
    instant at = instant_of_day(day, 0);
    char date[DATE_TEXT_SIZE];
    date_write(day, date);
    bool is_current = day == page->first && is_week == (page->days > 1);
    const char *name = name_tab(html, day, is_week);
    html_write(html, "<a href=\"%s\"%a>%s%s</a>",
               html_address(html->arena, COUNTER_ROOT "/rooms?day=%s&%s%s", date,
                            ENCODED(page->carried), ENCODED(is_week ? "&week=1" : "")),
               html_attribute(html, "aria-current", is_current ? "true" : nullptr), name,
               html_some(html, "<small>%s</small>",
                         is_week ? nullptr : text_date(html->arena, html->lang, at)));
}

/* Writes a tab for each of seven days. The weeks are counted from today, so that the tabs stay in
 * place while staff go through them. */
static void put_tabs(struct rooms_page *page)
{
    struct html *html = &page->html;
    int ahead = page->first - day_of_instant(html->now);
    day_number first = page->first - (ahead % WEEK_DAYS + WEEK_DAYS) % WEEK_DAYS;
    html_write(html, "<nav class=\"tabs even\" aria-label=\"%s\">",
               html_say(html, MSG_SESSIONS_DAY));
    for (int i = 0; i < WEEK_DAYS; i++) {
        put_tab(page, first + i, false);
    }
    put_tab(page, page->days > 1 ? page->first : first, true);
    html_write(html, "</nav>\n");
}

static void put_date_form(struct rooms_page *page, const char *typed)
{
    struct html *html = &page->html;
    html_write(html,
               "<form class=\"line end\" action=\"" COUNTER_ROOT "/rooms\">"
               "<input name=\"day\" value=\"%s\" aria-label=\"%s\"%a>",
               typed, html_say(html, MSG_SESSIONS_DAY), html_moment(html, MOMENT_DAY));
    html_hidden(html, "station", page->station);
    if (page->resident != nullptr) {
        html_hidden(html, "resident", page->resident);
    }
    if (page->days > 1) {
        html_hidden(html, "week", "1");
    }
    html_submit(html, html_say(html, MSG_ROOM_HOURS_GO), nullptr);
}

enum counter_next rooms_show(struct turn *turn)
{
    const char *title = text_get(turn->lang, MSG_ROOM_HOURS_TITLE),
               *typed = turn_query(turn, "day");
    struct rooms_page page = {.turn = turn,
                              .station = turn_station(turn),
                              .resident = turn_query(turn, "resident"),
                              .days = turn_query(turn, "week") != nullptr ? WEEK_DAYS : 1,
                              .from_s = DAY_S,
                              .column_s = HOUR_S};
    struct html *html = &page.html;
    page.carried = arena_printf(
        turn->arena, "station=%s%s%s", page.station, page.resident != nullptr ? "&resident=" : "",
        page.resident != nullptr ? url_encode(turn->arena, page.resident, "") : "");
    turn->query = turn_query_station(turn, page.station);
    frame_begin(turn, html, title, "room-hours");
    day_number today = day_of_instant(html->now), day = today;
    const char *problem =
        typed != nullptr && typed[0] != '\0'
            ? moment_read_day(typed, moment_look_around(today), turn->lang, turn->arena, &day)
            : nullptr;
    page.first = problem == nullptr ? day : today;
    load_rooms(&page);
    html_begin_head(html, title);
    put_date_form(&page, problem == nullptr ? moment_write_day(day, turn->arena) : typed);
    html_write(html, "</div>\n");
    html_outcome(html, "bad", problem);
    html_card_begin(html, (struct web_card){.title = nullptr});
    put_tabs(&page);
    html_write(html, "<div id=\"room-days\" class=\"body\" data-live>");
    for (int i = 0; page.rooms_n > 0 && i < page.days; i++) {
        put_day(&page, page.first + i);
    }
    html_write(html, "<p class=\"small\">%s</p></div>",
               html_say(html, page.rooms_n > 0 ? MSG_ROOM_HOURS_HINT : MSG_ROOMS_NONE));
    html_card_end(html);
    return frame_end(turn, html);
}
