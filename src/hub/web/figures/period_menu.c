#include "hub/web/figures/period_menu.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/figures.h"

/* For each length of period, such as a month or a quarter, the menu offers the current period and
 * the `earlier` periods before it. */
static const struct {
    enum months_length length;
    int earlier;
} periods[] = {{A_MONTH, 12}, {A_QUARTER, 4}, {A_YEAR, 1}};

static void begin_menu(struct html *html, const char *id, enum msg label, const char *chosen)
{
    html_write(html,
               "<details class=\"menu periods\" id=\"%s\"><summary class=\"btn\">"
               "<span class=\"unseen\">%s </span><b>%s</b>%s</summary><ul>",
               id, html_say(html, label), chosen, markup_icon_as(html, "down", "i caret"));
}

static void put_choice(struct html *html, const char *link, const char *label, bool is_chosen)
{
    html_write(html, "<li><a href=\"%s\"%a>%s</a></li>", link,
               html_attribute(html, "aria-current", is_chosen ? "true" : nullptr), label);
}

static const char *name_period(struct html *html, struct months months)
{
    struct months week = months_week_around(day_of_instant(html->now));
    const char *words = months_words(months, html->lang, html->arena);
    if (months_equal(months, week) || months_equal(months, months_before(week))) {
        return html_say(html,
                        months_equal(months, week) ? MSG_TREND_THIS_WEEK : MSG_TREND_LAST_WEEK,
                        text_date(html->arena, html->lang, instant_of_day(months.first, 0)));
    }
    return months.last >= day_of_instant(html->now) ? html_say(html, MSG_FIGURES_SO_FAR, words)
                                                    : words;
}

static void put_period(struct html *html, struct months months, struct months chosen,
                       const char *address)
{
    put_choice(html,
               arena_printf(html->arena, "%speriod=%s", address, months_word(months, html->arena)),
               name_period(html, months), months_equal(months, chosen));
}

void period_menu_put(struct html *html, struct months chosen, const char *address)
{
    day_number today = day_of_instant(html->now);
    begin_menu(html, "period", MSG_TREND_PERIOD, name_period(html, chosen));
    put_period(html, months_week_around(today), chosen, address);
    put_period(html, months_before(months_week_around(today)), chosen, address);
    for (size_t i = 0; i < sizeof periods / sizeof periods[0]; i++) {
        struct months running = months_around(today, periods[i].length);
        for (int back = 0; back <= periods[i].earlier; back++) {
            put_period(html, months_move(running, -back * (int)periods[i].length), chosen, address);
        }
    }
    html_write(html, "</ul></details>");
}

void period_menu_put_stations(struct html *html, const char *chosen, const char *address)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct station *station = catalogue_find_station(catalogue, chosen);
    const char *all = html_say(html, MSG_TREND_STREET);
    begin_menu(html, "place", MSG_TREND_STATION,
               station != nullptr ? text_in(station->name, html->lang) : all);
    put_choice(html, arena_printf(html->arena, "%sstation=", address), all, station == nullptr);
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        const struct station *one = &catalogue->stations[i];
        put_choice(html, arena_printf(html->arena, "%sstation=%s", address, one->id),
                   text_in(one->name, html->lang), one == station);
    }
    html_write(html, "</ul></details>");
}
