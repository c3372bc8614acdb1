/* Reads the address, and writes the page's head and its arrangement. */
#include "hub/web/figures/figures.h"

#include "base/str.h"
#include "features/stats/indicators/total_name.h"
#include "features/stats/key_figures/report.h"
#include "hub/web/figures/view.h"
#include "hub/web/frame.h"
#include "hub/web/requests/rows.h"

/* The menu offers the running period of each length, and so many before it. */
static const struct {
    enum months_length length;
    int earlier;
    enum msg group;
} periods[] = {{A_MONTH, 12, MSG_FIGURES_BY_MONTH},
               {A_QUARTER, 4, MSG_FIGURES_BY_QUARTER},
               {A_YEAR, 1, MSG_FIGURES_BY_YEAR}};

static void begin_select(struct html *html, const char *name, enum msg label)
{
    html_write(html, "<span><select name=\"%s\" aria-label=\"%s\">", name, html_say(html, label));
}

static const char *name_period(const struct html *html, struct months months)
{
    const char *words = months_words(months, html->lang, html->arena);
    return months.last >= day_of_instant(html->now)
               ? text_fmt(html->arena, html->lang, MSG_FIGURES_SO_FAR, words)
               : words;
}

/* Returns whether the page is of one of the two weeks. */
static bool put_weeks(const struct figures_page *page)
{
    static const enum msg names[] = {MSG_TREND_THIS_WEEK, MSG_TREND_LAST_WEEK};
    struct html *html = page->html;
    struct months week = months_week_around(day_of_instant(html->now));
    bool is_offered = false;
    html_write(html, "<optgroup label=\"%s\">", html_say(html, MSG_FIGURES_BY_WEEK));
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++, week = months_before(week)) {
        const char *monday = text_date(html->arena, html->lang, instant_of_day(week.first, 0));
        is_offered = is_offered || months_equal(week, page->months);
        html_option(html, months_word(week, html->arena), html_say(html, names[i], monday),
                    months_equal(week, page->months));
    }
    html_write(html, "</optgroup>");
    return is_offered;
}

static void put_periods(const struct figures_page *page)
{
    struct html *html = page->html;
    begin_select(html, "period", MSG_TREND_PERIOD);
    bool is_offered = put_weeks(page);
    for (size_t i = 0; i < sizeof periods / sizeof periods[0]; i++) {
        struct months running = months_around(day_of_instant(html->now), periods[i].length);
        html_write(html, "<optgroup label=\"%s\">", html_say(html, periods[i].group));
        for (int back = 0; back <= periods[i].earlier; back++) {
            struct months months = months_move(running, -back * (int)periods[i].length);
            is_offered = is_offered || months_equal(months, page->months);
            html_option(html, months_word(months, html->arena), name_period(html, months),
                        months_equal(months, page->months));
        }
        html_write(html, "</optgroup>");
    }
    if (!is_offered) {
        html_option(html, months_word(page->months, html->arena), name_period(html, page->months),
                    true);
    }
    html_write(html, "</select></span>");
}

static void put_places(const struct figures_page *page)
{
    struct html *html = page->html;
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct key_row *chosen = &page->summary->chosen;
    if (page->names_station) {
        begin_select(html, "station", MSG_TREND_STATION);
        html_option(html, "", text_get(html->lang, MSG_TREND_STREET), chosen->station == NULL);
        for (size_t i = 0; i < catalogue->stations_len; i++) {
            const struct station *station = &catalogue->stations[i];
            html_option(html, station->id, text_in(station->name, html->lang),
                        chosen->station != NULL && str_equal(chosen->station->id, station->id));
        }
        html_write(html, "</select></span>");
    }
    if (chosen->station != NULL && chosen->station->grids.n > 0) {
        begin_select(html, "grid", MSG_TREND_GRID);
        html_option(html, "", text_get(html->lang, total_name_choose(chosen->station->grids)),
                    chosen->region.grid == NULL);
        for (size_t i = 0; i < chosen->station->grids.n; i++) {
            const struct grid *grid = chosen->station->grids.all[i];
            html_option(html, grid->id, text_in(grid->name, html->lang),
                        chosen->region.grid == grid->id);
        }
        html_write(html, "</select></span>");
    }
}

/* Paper has no menus, so this line says what was chosen in them. */
static void put_subject(const struct figures_page *page)
{
    struct html *html = page->html;
    const struct key_row *chosen = &page->summary->chosen;
    const struct station *station =
        chosen->station != NULL
            ? catalogue_find_station(store_catalogue(html->store), chosen->station->id)
            : NULL;
    const char *today = text_date_year(html->arena, html->lang, html->now);
    html_write(html, "<p class=\"subject\">%s%s · %s <small>%s</small></p>",
               station != NULL ? text_in(station->name, html->lang)
                               : html_say(html, MSG_TREND_STREET),
               html_some(html, " · %s", chosen->name), name_period(html, page->months),
               html_say(html, MSG_TREND_PRINTED, today));
}

static void put_printing(const struct figures_page *page)
{
    struct html *html = page->html;
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct key_station *station = page->summary->chosen.station;
    bool has_form = false;
    for (size_t i = 0; station != NULL && i < catalogue_len(catalogue, CONTENT_REPORT); i++) {
        has_form =
            has_form || catalogue_is_for(catalogue_reports(catalogue)[i].station, station->id);
    }
    html_write(html, "<div class=\"line end\">");
    html_button(html, (struct web_button){html_say(html, MSG_TREND_PRINT), NULL, "print plain",
                                          .more = ATTRIBUTES(" type=\"button\" hidden")});
    if (has_form) {
        struct months months = months_is_week(page->months)
                                   ? months_around(page->months.first, A_MONTH)
                                   : page->months;
        const char *path = arena_printf(html->arena, REPORTS_WORD "/%s/" REPORTS_OTHERS,
                                        months_word(months, html->arena));
        html_button(html, (struct web_button){html_say(html, MSG_TREND_REPORTS), NULL, "plain",
                                              .href = figures_ledger_link(page, station, path)});
    }
    /* It is part of the form, so the file is of the period that the menu shows. */
    html_button(html, (struct web_button){
                          html_say(html, MSG_TREND_DOWNLOAD), "doc", "primary",
                          .more = ATTRIBUTES(" formaction=\"" COUNTER_ROOT "/figures.xlsx\"")});
    html_write(html, "</div>");
}

static void put_head(const struct figures_page *page)
{
    struct html *html = page->html;
    html_begin_head(html, html_say(html, MSG_WEB_NAV_FIGURES));
    put_subject(page);
    html_write(html, "<form class=\"line\" action=\"" COUNTER_ROOT "/figures\">");
    put_periods(page);
    put_places(page);
    html_button(html, (struct web_button){.label = html_say(html, MSG_TREND_SHOW)});
    put_printing(page);
    html_write(html, "</form></div>\n");
}

static void put_overdue(const struct figures_page *page)
{
    struct html *html = page->html;
    const struct key_row *row = &page->summary->chosen;
    struct request_overdue overdue = figures_find_overdue(page, row);
    if (overdue.n == 0) {
        return;
    }
    const char *oldest = text_date_year(html->arena, html->lang, overdue.first_filed);
    struct markup content = html_format(
        html, "%s<span class=\"grow\"><b class=\"red\">%s</b>%s</span><a href=\"%s\">%s</a>",
        markup_icon(html, "mark-red"), html_say(html, MSG_TREND_OVERDUE, overdue.n),
        html_say(html, MSG_TREND_OVERDUE_OLDEST, oldest), figures_overdue_link(page, row),
        html_say(html, MSG_TREND_OVERDUE_SHOW));
    html_notice_box(html, (struct web_notice){"bad", .content = content});
}

static void put_body(const struct figures_page *page)
{
    struct html *html = page->html;
    put_overdue(page);
    figures_put_cards(page);
    if (page->summary->chosen.station == NULL) {
        figures_put_stations(page);
        figures_put_bars(page);
    } else if (page->summary->rows_len > 0) {
        html_write(html, "<div class=\"split wide level\">");
        figures_put_bars(page);
        figures_put_grids(page);
        html_write(html, "</div>\n");
    } else {
        figures_put_bars(page);
    }
    figures_put_months(page);
    html_write(
        html, "<p class=\"small\">%s%s</p>", html_say(html, MSG_TREND_SIGNS),
        html_some(html, " %s",
                  months_is_week(page->months) ? html_say(html, MSG_TREND_WEEK_NOTE) : NULL));
}

/* Returns false if the address names a period or a station that cannot be shown. The question then
 * has the usual one: the street, and the last full month, which *is_usual_period then says. A month
 * counts as full in its last week, when its report is written. */
static bool read_question(const struct turn *turn, struct key_question *out, bool *is_usual_period)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    enum { LAST_DAYS = 7 };
    const char *period = turn_query(turn, "period"), *grid = turn_query(turn, "grid");
    day_number today = day_of_instant(out->now);
    bool has_period =
        period != NULL &&
        (months_parse(period, &out->months) || months_parse_week(period, &out->months)) &&
        out->months.first <= today;
    *is_usual_period = !has_period;
    if (!has_period) {
        out->months = months_move(months_around(today + LAST_DAYS, A_MONTH), -1);
    }
    out->grid = grid != NULL ? grid : "";
    bool has_station = catalogue_find_station(catalogue, turn->station) != NULL;
    out->station = turn->member.station[0] != '\0' ? turn->member.station
                   : catalogue->stations_len == 1  ? catalogue->stations[0].id
                   : has_station                   ? turn->station
                                                   : "";
    return (period == NULL || has_period) &&
           (turn->station[0] == '\0' || str_equal(turn->station, out->station));
}

/* A station that had not begun in the last full month, or has nothing in it yet, opens with the
 * running one. NULL: a read has failed. */
static const struct key_summary *summarise(struct turn *turn, struct key_question *question,
                                           bool is_usual_period)
{
    struct key_cache *cache = turn->counter->key_figures;
    const struct key_summary *summary = key_summary_make(cache, question, turn->arena);
    if (summary == NULL || !is_usual_period ||
        question->months.last >= day_of_instant(question->now) ||
        key_row_has_records(&summary->total)) {
        return summary;
    }
    struct key_question running = *question;
    running.months = months_move(question->months, 1);
    const struct key_summary *later = key_summary_make(cache, &running, turn->arena);
    bool had_begun = summary->total.sums.of[KEY_DUE].is_known;
    if (later != NULL && had_begun && !key_row_has_records(&later->total)) {
        return summary;
    }
    *question = running;
    return later;
}

/* The link to the other language keeps what was chosen. */
static const char *write_query(const struct turn *turn, const struct figures_page *page)
{
    const struct key_row *chosen = &page->summary->chosen;
    const char *query =
        arena_printf(turn->arena, "?period=%s", months_word(page->months, turn->arena));
    if (page->names_station && chosen->station != NULL) {
        query = arena_printf(turn->arena, "%s&station=%s", query, chosen->station->id);
    }
    return chosen->region.grid != NULL
               ? arena_printf(turn->arena, "%s&grid=%s", query, chosen->region.grid)
               : query;
}

static bool refuses(struct turn *turn)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const char *own = turn->member.station;
    if (key_figures_may(&turn->member) && catalogue != NULL &&
        (own[0] == '\0' || catalogue_find_station(catalogue, own) != NULL)) {
        return false;
    }
    counter_refuse(turn, 403, MSG_TREND_NO_RIGHT);
    return true;
}

/* Unlike the page, a file cannot say that it is of another period than was asked for. */
enum counter_next figures_export(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    struct key_question question = {.store = turn->store, .now = env->wall(env->ctx)};
    bool is_usual_period = false;
    if (refuses(turn)) {
        return COUNTER_ANSWERS;
    }
    if (!read_question(turn, &question, &is_usual_period)) {
        counter_refuse(turn, 400, MSG_COUNTER_BAD_ADDRESS);
        return COUNTER_ANSWERS;
    }
    int64_t failures = store_failures(turn->store);
    const struct key_summary *summary = summarise(turn, &question, is_usual_period);
    if (summary != NULL) {
        key_report_make(&question, summary, turn->lang, &turn->job->paper_arena, &turn->job->paper);
    }
    if (summary == NULL || store_failures(turn->store) != failures) {
        counter_refuse(turn, 503, MSG_FIGURES_FAILED);
        return COUNTER_ANSWERS;
    }
    turn->job->format = FORMAT_XLSX;
    return COUNTER_WRITES;
}

enum counter_next figures_show(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const char *own = turn->member.station;
    if (refuses(turn)) {
        return COUNTER_ANSWERS;
    }
    struct html html;
    struct key_question question = {.store = turn->store, .now = env->wall(env->ctx)};
    bool is_usual_period = false;
    bool is_understood = read_question(turn, &question, &is_usual_period);
    const struct key_summary *summary = summarise(turn, &question, is_usual_period);
    struct figures_page page = {.html = &html,
                                .summary = summary,
                                .reader = request_rows_begin(turn),
                                .months = question.months,
                                .names_station = own[0] == '\0' && catalogue->stations_len > 1};
    if (page.summary == NULL) {
        counter_refuse(turn, 503, MSG_FIGURES_FAILED);
        return COUNTER_ANSWERS;
    }
    turn->query = write_query(turn, &page);
    frame_begin(turn, &html, NULL, "figures");
    put_head(&page);
    html_write(&html, "<div class=\"stack\">\n");
    html_notice(&html, "warn", is_understood ? NULL : html_say(&html, MSG_TREND_UNKNOWN));
    put_body(&page);
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}
