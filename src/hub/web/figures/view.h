/* What the files of the figures page share. */
#ifndef HUB_WEB_FIGURES_VIEW_H
#define HUB_WEB_FIGURES_VIEW_H

#include "features/stats/key_figures/summary.h"
#include "hub/web/shell/html.h"
#include "service/staff_api/requests/request_list.h"

struct figures_page {
    struct html *html;
    const struct key_summary *summary;
    struct request_reader reader;
    struct months months;
    bool names_station; /* The member works at several stations, so links must name one. */
};

/* view.c: the name that the station's tables and reports give this figure, or else the usual one.
 */
const char *figures_name(const struct figures_page *page, enum key_figure key);
/* … the number without its unit, and with * if it includes manual entries. */
const char *figures_number(const struct figures_page *page, const struct key_sums *sums,
                           enum key_figure key);
/* … the same as HTML. A rate has its colour, which is also given as a mark and a word. */
struct markup figures_markup_number(const struct figures_page *page,
                                    const struct key_station *station, const struct key_sums *sums,
                                    enum key_figure key);
/* … the content as a link, or by itself if `link` is NULL. */
struct markup figures_markup_link(struct html *html, const char *link, struct markup content);
/* … "前一周", "上月", "上季" or "上年". */
const char *figures_before_word(const struct figures_page *page);
/* … "12月". */
const char *figures_month_word(const struct figures_page *page, struct months month);
/* … the address of a ledger's path at that station. */
const char *figures_ledger_link(const struct figures_page *page, const struct key_station *station,
                                const char *path);
/* … the address of the figure's definition and rows, or NULL if the content has no such figure.
 * Those pages take no week. */
const char *figures_detail_link(const struct figures_page *page, const struct key_row *row,
                                enum key_figure key);
/* … the row's requests that are overdue now. The list of requests counts them, so that the number
 * is the same on both ends of figures_overdue_link. */
struct request_overdue figures_find_overdue(const struct figures_page *page,
                                            const struct key_row *row);
const char *figures_overdue_link(const struct figures_page *page, const struct key_row *row);

/* cards.c: the services with their parts, and four key figures. */
void figures_put_cards(const struct figures_page *page);

/* charts.c: the twelve months of one figure as a line. */
void figures_put_trend(const struct figures_page *page, enum key_figure key, const char *name);
/* … a card with the requests that fell due in each month. */
void figures_put_bars(const struct figures_page *page);

/* tables.c: cards with the rows of the summary. */
void figures_put_grids(const struct figures_page *page);
void figures_put_stations(const struct figures_page *page);
/* … the numbers of all charts. */
void figures_put_months(const struct figures_page *page);

#endif
