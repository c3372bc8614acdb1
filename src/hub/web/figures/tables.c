/* The tables of grids, stations and months. */
#include "features/stats/indicators/total_name.h"
#include "hub/web/figures/view.h"

/* In the place of a key figure: the requests that are overdue now. */
#define OVERDUE_NOW KEY_FIGURES

struct table {
    const char *classes, *caption;
    enum msg first; /* the name of the first column */
    const enum key_figure *columns;
    size_t n;
};

#define COLUMNS(list) (list), sizeof(list) / sizeof((list)[0])

static const enum key_figure grid_columns[] = {KEY_DUE, KEY_LATE, KEY_ON_TIME_RATE};

static const enum key_figure station_columns[] = {
    KEY_SERVICES, KEY_CHECK_INS, KEY_LOANS,        KEY_HAND_OUTS,    KEY_EVENTS, KEY_ATTENDANCE,
    KEY_FILED,    KEY_SETTLED,   KEY_ON_TIME_RATE, KEY_SATISFACTION, OVERDUE_NOW};

static const enum key_figure month_columns[] = {
    KEY_FILED,        KEY_DUE,   KEY_IN_TIME,      KEY_LATE,       KEY_DELAYED,
    KEY_ON_TIME_RATE, KEY_RATED, KEY_SATISFACTION, KEY_ATTENDANCE, KEY_SERVICES};

static const char *name_column(const struct figures_page *page, enum key_figure key)
{
    return key == OVERDUE_NOW ? text_get(page->html->lang, MSG_TREND_OVERDUE_NOW)
                              : figures_name(page, key);
}

static void begin_table(const struct figures_page *page, const struct table *table)
{
    struct html *html = page->html;
    size_t mark = html_mark(html);
    for (size_t i = 0; i < table->n; i++) {
        html_write(html, "%s", markup_column(html, "right", name_column(page, table->columns[i])));
    }
    html_table_begin(html, (struct web_table){table->classes, table->caption, &table->first, 1,
                                              html_cut(html, mark)});
}

static void put_cell(const struct figures_page *page, enum key_figure key,
                     const struct key_row *row)
{
    struct html *html = page->html;
    struct markup number;
    if (key == OVERDUE_NOW) {
        size_t n = figures_find_overdue(page, row).n;
        number = n > 0 ? html_format(html, "<a href=\"%s\"><b class=\"red\">%d</b></a>",
                                     figures_overdue_link(page, row), n)
                       : MARKUP("0");
    } else {
        bool has_late = key == KEY_LATE && row->sums.of[KEY_LATE].n > 0;
        number =
            figures_markup_link(html, has_late ? figures_detail_link(page, row, KEY_LATE) : NULL,
                                figures_markup_number(page, row->station, &row->sums, key));
    }
    html_write(html, "<td class=\"right\" data-label=\"%s\">%s</td>", name_column(page, key),
               number);
}

/* `link` may be NULL. */
static void put_row(const struct figures_page *page, const struct table *table, const char *name,
                    const char *link, const struct key_row *row)
{
    struct html *html = page->html;
    html_write(html, "<tr><th scope=\"row\">%s</th>",
               figures_markup_link(html, link, html_format(html, "%s", name)));
    for (size_t i = 0; i < table->n; i++) {
        put_cell(page, table->columns[i], row);
    }
    html_write(html, "</tr>\n");
}

/* The address of this page for the row's station or grid. NULL: the row lies in no grid. */
static const char *link_row(const struct figures_page *page, const struct key_row *row)
{
    struct arena *arena = page->html->arena;
    const char *grid = row->region.grid;
    const char *link =
        arena_printf(arena, COUNTER_ROOT "/figures?period=%s", months_word(page->months, arena));
    if (page->names_station) {
        link = arena_printf(arena, "%s&station=%s", link, row->station->id);
    }
    return grid == NULL      ? link
           : grid[0] == '\0' ? NULL
                             : arena_printf(arena, "%s&grid=%s", link, grid);
}

static void put_breakdown(const struct figures_page *page, const struct table *table,
                          enum msg total)
{
    struct html *html = page->html;
    const struct key_summary *summary = page->summary;
    const char *link = figures_detail_link(page, &summary->total, KEY_ON_TIME_RATE);
    struct markup definition =
        html_some(html, "<a href=\"%s\">%s</a>", link, html_say(html, MSG_FIGURES_DEFINITION));
    html_card_begin(html, (struct web_card){table->caption, .beside = definition});
    begin_table(page, table);
    for (const struct key_row *row = summary->rows; row < summary->rows + summary->rows_len;
         row++) {
        link = link_row(page, row);
        put_row(page, table,
                link != NULL ? text_in(row->name, html->lang)
                             : text_get(html->lang, MSG_FIGURES_NO_GRID),
                link, row);
    }
    html_write(html, "</tbody><tfoot>");
    put_row(page, table, text_get(html->lang, total), NULL, &summary->total);
    const char *note = summary->total.station == NULL ? html_say(html, MSG_TREND_TOTAL_NOTE) : NULL;
    html_write(html, "</tfoot></table><footer><p class=\"small\">%s<br>%s</p>%s</footer>",
               html_say(html, MSG_TREND_RATE_NOTE), html_say(html, MSG_TREND_POSTPONED_NOTE),
               html_some(html, "<p class=\"small\">%s</p>", note));
    html_card_end(html);
}

static const char *name_breakdown(const struct figures_page *page, enum msg title)
{
    const struct html *html = page->html;
    return text_fmt(html->arena, html->lang, title,
                    months_words(page->months, html->lang, html->arena));
}

void figures_put_grids(const struct figures_page *page)
{
    struct table table = {"grids", name_breakdown(page, MSG_TREND_BY_GRID), MSG_TREND_GRID,
                          COLUMNS(grid_columns)};
    put_breakdown(page, &table, total_name_choose(page->summary->total.station->grids));
}

void figures_put_stations(const struct figures_page *page)
{
    struct table table = {"stations labelled", name_breakdown(page, MSG_TREND_BY_STATION),
                          MSG_TREND_STATION, COLUMNS(station_columns)};
    put_breakdown(page, &table, MSG_TREND_STREET);
}

void figures_put_months(const struct figures_page *page)
{
    struct html *html = page->html;
    struct table table = {"months labelled", text_get(html->lang, MSG_TREND_MONTHS),
                          MSG_TREND_MONTH, COLUMNS(month_columns)};
    html_write(
        html,
        "<details class=\"card fold\" id=\"months\"><summary><b class=\"grow\">%s</b>%s</summary>",
        table.caption, markup_icon_as(html, "down", "i caret"));
    begin_table(page, &table);
    for (int i = 0; i < KEY_TREND_MONTHS; i++) {
        const struct key_month *month = &page->summary->trend[i];
        put_row(page, &table, months_words(month->month, html->lang, html->arena), NULL,
                &(struct key_row){.sums = month->sums});
    }
    html_table_end(html);
    html_write(html, "</details>\n");
}
