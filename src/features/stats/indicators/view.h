/* What the pages of the ledger of figures share. Private to this folder. */
#ifndef FEATURES_STATS_INDICATORS_VIEW_H
#define FEATURES_STATS_INDICATORS_VIEW_H

#include "features/stats/indicators/pages.h"

/* Steps of a path where a grid's id may stand; no id is like them. */
#define STEP_ALL "_"
#define STEP_NO_GRID "_none"

struct figures_view {
    struct ledger_call *call;
    struct count *count;
    struct months months;
    const char *base; /* figures/MONTHS */
};

/* The title, with the months as its line, and the ways to other months of the same page. */
void view_begin(struct figures_view *view, const char *title, const char *tail);
/* Of a figure's page; from there 返回 leads to `back`, a path below `base`. */
const char *view_figure_path(const struct figures_view *view, const struct figure *figure,
                             const char *grid, const char *back);
/* 12 人 */
const char *view_amount(const struct figures_view *view, const struct figure *figure,
                        struct amount amount);

/* ---- page_table.c ---- */
bool view_show_overview(struct figures_view *view);
/* ---- page_outcomes.c ---- */
void view_put_outcomes(const struct figures_view *view);
/* ---- page_figure.c ---- */
bool view_show_figure(struct figures_view *view);

#endif
