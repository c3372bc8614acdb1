/* The usual week as a small table. */
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/opening_words.h"
#include "hub/public/station/station.h"

static bool has_same_hours(const struct opening_week *week, int a, int b)
{
    return opening_day_equal(&week->days[a][OPENING_OPEN], &week->days[b][OPENING_OPEN]) &&
           opening_day_equal(&week->days[a][OPENING_STAFFED], &week->days[b][OPENING_STAFFED]);
}

/* Each span has a line of its own, because two do not fit into a narrow phone's column. */
static void put_cell(struct html *html, const struct opening_day *day, enum msg none)
{
    html_write(html, "<td>");
    for (int32_t i = 0; i < day->n; i++) {
        const struct opening_day one = {.spans = {day->spans[i]}, .n = 1};
        html_write(html, "<div class=\"whole\">%s</div>",
                   opening_say_day(html->arena, html->lang, &one));
    }
    html_write(html, "%s</td>", day->n == 0 ? html_say(html, none) : "");
}

static void put_table(struct html *html, const struct opening_week *week)
{
    static const enum msg columns[] = {MSG_HOURS_WHICH_DAY, MSG_HOURS_WHEN_OPEN,
                                       MSG_HOURS_WHEN_STAFFED};
    html_table_begin(html, (struct web_table){"week", .columns = columns,
                                              .n = sizeof columns / sizeof columns[0]});
    for (int first = MONDAY; first < OPENING_ROWS;) {
        int last = first;
        while (last < SUNDAY && has_same_hours(week, first, last + 1)) {
            last++;
        }
        const char *from = opening_say_row(html->lang, first);
        html_write(html, "<tr><th scope=\"row\">%s</th>",
                   last > first ? html_say(html, MSG_HOURS_DAYS_UNTIL, from,
                                           opening_say_row(html->lang, last))
                                : from);
        put_cell(html, &week->days[first][OPENING_OPEN], MSG_HOURS_SHUT);
        put_cell(html, &week->days[first][OPENING_STAFFED], MSG_HOURS_NOBODY);
        html_write(html, "</tr>");
        first = last + 1;
    }
    html_table_end(html);
}

void station_put_night_phone(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    const char *number = page->visit.station->night_phone;
    html_write(html, "%s",
               html_some(html, "<p><a href=\"tel:%s\">%s <span class=\"whole\">%s</span></a></p>",
                         number, SAY(page, MSG_STATION_PAGE_NIGHT_PHONE), number));
}

void station_put_week(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    const struct station *station = page->visit.station;
    const struct opening_week *week = station_find_hours(station, html->now).week;
    const char *usual = week != nullptr
                            ? SAY(page, MSG_STATION_PAGE_USUAL_WEEK)
                            : station_say_usual(station, html->now, html->lang, html->arena);
    const char *all =
        on_offer_add_duties(page->catalogue, station, html->now, usual, html->lang, html->arena);
    html_card_begin(html, (struct web_card){SAY(page, MSG_HOURS_TITLE), .id = "hours"});
    html_write(html, "<div class=\"body stack close\">");
    if (week != nullptr) {
        put_table(html, week);
    }
    station_put_night_phone(page);
    html_write(html, "%s%s</div>",
               html_some(html, "<p class=\"small\">%s</p>",
                         week == nullptr || all != usual ? all : nullptr),
               html_some(html, "<p class=\"small\">%s</p>",
                         station_say_planned(station, html->now, html->lang, html->arena)));
    html_card_end(html);
}
