/* What the files of the figures page share. */
#ifndef HUB_WEB_FIGURES_VIEW_H
#define HUB_WEB_FIGURES_VIEW_H

#include "features/stats/indicators/sources.h"
#include "features/stats/key_figures/summary.h"
#include "hub/web/shell/html.h"

struct figures_page {
    struct html *html;
    const struct key_summary *summary;
    const struct key_station *station; /* NULL if the page is about all stations */
    struct months months;
    struct sources sources; /* the work orders by source for one station; empty for all stations */
    bool names_station;     /* The member works at several stations, so links must name one. */
    /* Whether figures link to their records. False for the viewer role, which may not see
     * records. */
    bool has_links;
};

/* view.c: returns the name that the station's tables and reports give this key figure, or else its
 * default name. */
const char *figures_name(const struct figures_page *page, enum key_figure key);
/* Formats a key figure without its unit, and with * if it includes manual entries. */
const char *figures_number(const struct figures_page *page, const struct key_sums *sums,
                           enum key_figure key);
/* Returns the name of the previous period: "前一周", "上月", "上季" or "上年". */
const char *figures_before_word(const struct figures_page *page);
/* Returns a month's short name, such as "12月". */
const char *figures_month_word(const struct figures_page *page, struct months month);
/* Returns the address of the staff page at `path` for this station. */
const char *figures_ledger_link(const struct figures_page *page, const char *station,
                                const char *path);
/* Returns the URL of the page with the key figure's definition and the records that it counts, or
 * NULL if the content has no such figure. Those pages cannot show a period of one week. */
const char *figures_detail_link(const struct figures_page *page, enum key_figure key);

/* cards.c: these write the card with the number of services given and its breakdown, and the cards
 * of four key figures. */
void figures_put_services(const struct figures_page *page);
void figures_put_cards(const struct figures_page *page);

/* charts.c: draws a line chart of one key figure over twelve months. */
void figures_put_trend(const struct figures_page *page, enum key_figure key, const char *name);

/* tables.c: a card with one sheet of the report. `beside` follows its title. */
void figures_put_sheet(const struct figures_page *page, const struct paper_sheet *sheet,
                       struct markup beside);
/* tables.c: writes the work orders by their source, if there are any. */
void figures_put_sources(const struct figures_page *page);
/* tables.c: writes the numbers behind all charts, month by month. */
void figures_put_months(const struct figures_page *page);

#endif
