/* The sheet with the events of a week or a month. Sessions that differ only in their date share a
 * row, so that a daily event takes no more paper than a single one. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/timetable.h"
#include "hub/web/frame.h"
#include "hub/web/posters/paper.h"
#include "hub/web/posters/posters.h"

enum period { THIS_WEEK, NEXT_WEEK, THIS_MONTH, NEXT_MONTH, PERIODS };
constexpr int MONTH_DAYS_MAX = 31;
constexpr int LARGE_ROWS_MAX = 14;

static const struct {
    const char *word;
    enum msg label;
} periods[PERIODS] = {{"week", MSG_ANNOUNCE_THIS_WEEK},
                      {"next-week", MSG_ANNOUNCE_NEXT_WEEK},
                      {"month", MSG_ANNOUNCE_THIS_MONTH},
                      {"next-month", MSG_ANNOUNCE_NEXT_MONTH}};

struct event_row {
    struct session_plan first;
    struct description session;
    /* whether the event takes place on each day, counted from the sheet's first day */
    bool has_day[MONTH_DAYS_MAX + 1];
};

/* Returns the first day of the following week or month. */
static day_number find_following(day_number day, bool is_month)
{
    do {
        day++;
    } while (is_month ? date_of_day(day).day != 1 : weekday_of_day(day) != MONDAY);
    return day;
}

static const char *find_fact(const struct event_row *row, enum description_role role)
{
    const struct description_line *line = description_find(&row->session, 1U << role);
    return line != nullptr ? line->value : "";
}

static bool is_alike(const struct event_row *a, const struct event_row *b)
{
    return str_equal(a->first.series->id, b->first.series->id) &&
           str_equal(a->session.when, b->session.when) &&
           a->session.actions_n == b->session.actions_n &&
           str_equal(find_fact(a, SAYS_PLACE), find_fact(b, SAYS_PLACE)) &&
           str_equal(find_fact(a, SAYS_COST), find_fact(b, SAYS_COST));
}

static int by_start(const void *a, const void *b)
{
    const struct event_row *x = a, *y = b;
    if (x->first.starts_at != y->first.starts_at) {
        return x->first.starts_at < y->first.starts_at ? -1 : 1;
    }
    return strcmp(x->first.series->id, y->first.series->id);
}

static void add_session(const struct describer *by, struct buf *found,
                        const struct session_plan *plan, int day)
{
    struct event_row *rows = (void *)found->data,
                     fresh = {.first = *plan, .session = describe_planned_session(by, plan)};
    for (size_t i = 0; i < found->len / sizeof *rows; i++) {
        if (is_alike(&rows[i], &fresh)) {
            rows[i].has_day[day] = true;
            return;
        }
    }
    fresh.has_day[day] = true;
    buf_append(found, &fresh, sizeof fresh);
}

static size_t list_rows(const struct describer *by, day_number first, day_number end,
                        struct event_row **out)
{
    const struct catalogue *catalogue = by->catalogue;
    const struct series *event = nullptr;
    SCOPED_BUF found = {};
    for (size_t i = 0; (event = timetable_programme_at(catalogue, i)) != nullptr; i++) {
        bool is_listed = !event->is_room && catalogue_is_for(event->station, by->station->id);
        for (day_number day = first; is_listed && day < end; day++) {
            struct session_walk walk = timetable_walk(catalogue, event, day, day);
            while (timetable_next(&walk)) {
                if (!walk.plan.is_withdrawn && walk.plan.ends_at > by->now) {
                    add_session(by, &found, &walk.plan, day - first);
                }
            }
        }
    }
    size_t n = found.len / sizeof **out;
    *out = arena_array(by->arena, n + 1, sizeof **out);
    if (n > 0) {
        qsort(memcpy(*out, found.data, found.len), n, sizeof **out, by_start);
    }
    return n;
}

static const char *say_day(const struct html *html, day_number day, bool is_month)
{
    return is_month ? text_number(html->arena, date_of_day(day).day)
                    : text_weekday(html->lang, instant_of_day(day, 0));
}

/* Formats a row's days, as in "Mon–Wed, Fri" for a week or "4–8, 11" for a month. */
static const char *say_days(const struct html *html, const struct event_row *row, day_number first,
                            bool is_month)
{
    const char *runs[MONTH_DAYS_MAX];
    size_t n = 0;
    for (int day = 0; day < MONTH_DAYS_MAX; day++) {
        if (!row->has_day[day]) {
            continue;
        }
        if (day == 0 || !row->has_day[day - 1]) {
            runs[n++] = say_day(html, first + day, is_month);
        } else if (n > 0 && !row->has_day[day + 1]) {
            runs[n - 1] = arena_printf(html->arena, "%s–%s", runs[n - 1],
                                       say_day(html, first + day, is_month));
        }
    }
    const char *days = "";
    for (size_t i = 0; i < n; i++) {
        days = i == 0 ? runs[i] : html_say(html, MSG_ANNOUNCE_AND, days, runs[i]);
    }
    return is_month ? html_say(html, MSG_ANNOUNCE_DAYS, days) : days;
}

static struct markup markup_rows(struct html *html, const struct event_row *rows, size_t n,
                                 day_number first, bool is_month)
{
    static const enum msg columns[] = {MSG_SESSIONS_ACTIVITY, MSG_SESSIONS_DAY, MSG_FIELD_WHEN,
                                       MSG_FIELD_WHERE, MSG_FIELD_COST};
    size_t mark = html_mark(html);
    html_table_begin(
        html, (struct web_table){.columns = columns, .n = sizeof columns / sizeof columns[0]});
    for (size_t i = 0; i < n; i++) {
        const struct session_plan *one = &rows[i].first;
        html_write(html,
                   "<tr><th scope=\"row\"><a href=\"" COUNTER_ROOT "/poster/%s%s\">%s</a>%s</th>"
                   "<td>%s</td><td class=\"whole\">%s</td><td>%s</td><td>%s</td></tr>\n",
                   one->series->id, ENCODED(html->query), rows[i].session.title,
                   rows[i].session.actions_n > 0 ? "*" : "",
                   say_days(html, &rows[i], first, is_month), rows[i].session.when,
                   find_fact(&rows[i], SAYS_PLACE), find_fact(&rows[i], SAYS_COST));
    }
    html_table_end(html);
    return html_cut(html, mark);
}

static void put_tabs(struct html *html, const char *station, enum period chosen)
{
    html_write(html, "<nav class=\"tabs\" aria-label=\"%s\">", html_say(html, MSG_SESSIONS_DAY));
    for (enum period one = THIS_WEEK; one < PERIODS; one++) {
        html_write(html, "<a href=\"" COUNTER_ROOT "/poster?station=%s&amp;of=%s\"%a>%s</a>",
                   station, periods[one].word,
                   html_attribute(html, "aria-current", one == chosen ? "true" : nullptr),
                   html_say(html, periods[one].label));
    }
    html_write(html, "</nav>\n");
}

enum counter_next posters_show_period(struct turn *turn)
{
    struct announcer by;
    struct html html;
    if (!poster_find_announcer(turn, &by)) {
        return COUNTER_ANSWERS;
    }
    const char *word = turn_query(turn, "of");
    enum period period = THIS_WEEK;
    for (enum period one = THIS_WEEK; word != nullptr && one < PERIODS; one++) {
        period = str_equal(word, periods[one].word) ? one : period;
    }
    bool is_month = period >= THIS_MONTH;
    day_number first = day_of_instant(by.now);
    first = period == NEXT_WEEK || period == NEXT_MONTH ? find_following(first, is_month) : first;
    day_number end = find_following(first, is_month);
    struct event_row *rows = nullptr;
    const struct describer describer = announcement_make_describer(&by);
    size_t n = list_rows(&describer, first, end, &rows);
    poster_begin_page(turn, &html, MSG_ANNOUNCE_PRINT_LIST, n > 0);
    put_tabs(&html, by.station->id, period);
    if (n == 0) {
        html_notice(&html, "", html_say(&html, MSG_ANNOUNCE_NONE));
        return frame_end(turn, &html);
    }
    struct poster_paper paper = {
        .classes = n > LARGE_ROWS_MAX ? "listing crowded" : "listing",
        .title = html_say(&html, MSG_ANNOUNCE_LIST),
        .line = arena_printf(by.arena, "%s – %s",
                             text_date(by.arena, by.lang, instant_of_day(first, 0)),
                             text_date(by.arena, by.lang, instant_of_day(end - 1, 0))),
        .body = markup_rows(&html, rows, n, first, is_month),
        .how = html_say(&html, MSG_ANNOUNCE_JUST_COME),
        .link = announcement_link_events(&by),
        .scan = MSG_ANNOUNCE_SCAN_LIST};
    for (size_t i = 0; i < n; i++) {
        if (rows[i].session.actions_n > 0) {
            paper.how = arena_printf(by.arena, "%s\n%s", html_say(&html, MSG_ANNOUNCE_STARRED),
                                     describe_ways_to_book(&describer));
            break;
        }
    }
    poster_put_paper(&html, by.station, &paper);
    return frame_end(turn, &html);
}
