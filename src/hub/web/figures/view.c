#include "hub/web/figures/view.h"

#include "features/stats/indicators/view.h"

const char *figures_name(const struct figures_page *page, enum key_figure key)
{
    const struct key_station *station = page->summary->chosen.station;
    bool is_part_of_rate = key == KEY_DUE || key == KEY_LATE || key == KEY_DELAYED;
    const struct figure *own = station != NULL && !is_part_of_rate ? station->figures[key] : NULL;
    return own != NULL ? text_in(own->name, page->html->lang)
                       : text_get(page->html->lang, key_name(key));
}

const char *figures_number(const struct figures_page *page, const struct key_sums *sums,
                           enum key_figure key)
{
    struct arena *arena = page->html->arena;
    struct amount amount = key_amount(NULL, sums, key);
    return arena_printf(arena, "%s%s", key_number(key, amount, arena),
                        amount.is_supplemented ? "*" : "");
}

struct markup figures_markup_number(const struct figures_page *page,
                                    const struct key_station *station, const struct key_sums *sums,
                                    enum key_figure key)
{
    static const char *const colours[] = {
        [ATTENTION_BLUE] = "blue", [ATTENTION_YELLOW] = "yellow", [ATTENTION_RED] = "red"};
    struct html *html = page->html;
    enum attention attention = key_amount(station, sums, key).attention;
    const char *number = figures_number(page, sums, key);
    if (attention == ATTENTION_NONE) {
        return html_format(html, "%s", number);
    }
    return html_format(html, "<span class=\"mark %s\">%s<span class=\"unseen\">%s </span>%s</span>",
                       colours[attention],
                       markup_icon(html, arena_printf(html->arena, "mark-%s", colours[attention])),
                       attention_words(attention, html->lang), number);
}

struct markup figures_markup_link(struct html *html, const char *link, struct markup content)
{
    return link != NULL ? html_format(html, "<a href=\"%s\">%s</a>", link, content) : content;
}

const char *figures_before_word(const struct figures_page *page)
{
    int length = months_count(page->months);
    return text_get(page->html->lang, months_is_week(page->months) ? MSG_TREND_WEEK_BEFORE
                                      : length == A_MONTH          ? MSG_TREND_MONTH_BEFORE
                                      : length == A_QUARTER        ? MSG_TREND_QUARTER_BEFORE
                                                                   : MSG_TREND_YEAR_BEFORE);
}

const char *figures_month_word(const struct figures_page *page, struct months month)
{
    return text_get(page->html->lang,
                    (enum msg)(MSG_MONTH_JAN + date_of_day(month.first).month - 1));
}

const char *figures_ledger_link(const struct figures_page *page, const struct key_station *station,
                                const char *path)
{
    struct arena *arena = page->html->arena;
    const char *link = ledger_link(arena, path);
    return page->names_station ? arena_printf(arena, "%s?station=%s", link, station->id) : link;
}

const char *figures_detail_link(const struct figures_page *page, const struct key_row *row,
                                enum key_figure key)
{
    struct arena *arena = page->html->arena;
    if (row->station == NULL || row->station->figures[key] == NULL ||
        months_is_week(page->months)) {
        return NULL;
    }
    const char *grid = row->region.grid;
    const char *path = arena_printf(arena, "figures/%s/one/%s/%s", months_word(page->months, arena),
                                    row->station->figures[key]->id,
                                    grid == NULL      ? STEP_ALL
                                    : grid[0] == '\0' ? STEP_NO_GRID
                                                      : grid);
    return figures_ledger_link(page, row->station, path);
}

static struct request_filter filter_row(const struct figures_page *page, const struct key_row *row)
{
    return (struct request_filter){
        .station = page->names_station && row->station != NULL ? row->station->id : NULL,
        .grid = row->region.grid};
}

struct request_overdue figures_find_overdue(const struct figures_page *page,
                                            const struct key_row *row)
{
    struct request_filter filter = filter_row(page, row);
    return request_list_find_overdue(&page->reader, &filter);
}

const char *figures_overdue_link(const struct figures_page *page, const struct key_row *row)
{
    struct arena *arena = page->html->arena;
    struct request_filter filter = filter_row(page, row);
    const char *link = COUNTER_ROOT "/requests?view=overdue";
    if (filter.station != NULL) {
        link = arena_printf(arena, "%s&station=%s", link, filter.station);
    }
    return filter.grid != NULL ? arena_printf(arena, "%s&grid=%s", link, filter.grid) : link;
}
