/* Figures as content: what is counted and when it needs attention, the tables and forms that show
 * it, and the maps that it colours. The rules of catalogue.h hold. */
#ifndef FEATURES_STATS_INDICATORS_CONTENT_H
#define FEATURES_STATS_INDICATORS_CONTENT_H

#include "core/content/catalogue/catalogue.h"
#include "features/stats/indicators/measure_list.h"

#define X(name, word) SPAN_##name,
enum report_span { REPORT_SPAN_LIST(X) SPAN_COUNT };
#undef X

/* 红黄蓝, the gravest last. */
enum attention { ATTENTION_NONE, ATTENTION_BLUE, ATTENTION_YELLOW, ATTENTION_RED, ATTENTION_COUNT };

struct id_list {
    const char *const *ids;
    size_t len;
};

struct figure {
    const char *id, *station;
    struct text name, unit;
    struct text line;       /* what the office adds to its definition */
    struct text found_by;   /* what else the tables of offices call it, with spaces between */
    enum measure measure;   /* MEASURE_COUNT: one that this release does not know */
    struct id_list of;      /* only what is of one of these; none: all */
    const char *selects_as; /* NULL, or the figure of the content whose `of` this one copies */
    bool has_age;           /* only people whose age is known, and within */
    int32_t age_from, age_to;
    const char *sex;      /* "f", "m" or "" */
    const char *share_of; /* it is shown in percent of this figure; or "" */
    /* From or below so much, in the unit that is shown, it has that colour. */
    struct threshold {
        enum { THRESHOLD_NONE, THRESHOLD_FROM, THRESHOLD_BELOW } kind;
        int32_t n;
    } thresholds[ATTENTION_COUNT];
};

struct figure_table {
    const char *id;
    struct text name, line;
    struct id_list figures;
};

struct overview {
    const char *id, *station, *icon;
    struct text name, line;
    bool is_public;  /* visitors see it on the page of each grid */
    bool is_contest; /* it sets grids beside each other, and has no sum over them */
    bool is_ranked;  /* … and says which comes first: that with most of the first of these */
    struct id_list ranked_by;
    const struct figure_table *tables;
    size_t tables_len;
};

/* 报表. A cell is its row's figure in its column's grid and span. */
struct report {
    const char *id, *station;
    struct text name, line;
    bool is_across; /* the form has the rows side by side, and the columns below each other */
    const struct report_column {
        struct text name;
        enum report_span span;
        const char *grid;  /* "": the whole station */
        bool is_each_grid; /* it stands for one column a grid, under that one's name */
    } * columns;
    const struct report_row {
        const char *code;   /* the form's own number of the line, or "" */
        struct text name;   /* empty: the figure's */
        const char *figure; /* "": a heading, or left to be filled in by hand */
        bool is_heading;
    } * rows;
    const struct text *signs; /* 填报人, 审核人: lines to sign on */
    size_t columns_len, rows_len, signs_len;
};

/* Its picture is that of a plan or of a photo; the other one is "". */
struct map {
    const char *id, *station;
    struct text name;
    const char *plan, *photo;
    struct id_list estates; /* that it shows */
};

/* NULL: there is none for this station. */
const struct figure *catalogue_find_figure(const struct catalogue *catalogue, const char *station,
                                           const char *id);
const struct overview *catalogue_find_overview(const struct catalogue *catalogue,
                                               const char *station, const char *id);
const struct report *catalogue_find_report(const struct catalogue *catalogue, const char *station,
                                           const char *id);
const struct map *catalogue_find_map(const struct catalogue *catalogue, const char *station,
                                     const char *id);
bool id_list_has(struct id_list list, const char *id);
const char *measure_word(enum measure measure);

CATALOGUE_LIST(catalogue_figures, struct figure, CONTENT_FIGURE)
CATALOGUE_LIST(catalogue_overviews, struct overview, CONTENT_OVERVIEW)
CATALOGUE_LIST(catalogue_reports, struct report, CONTENT_REPORT)
CATALOGUE_LIST(catalogue_maps, struct map, CONTENT_MAP)

extern const struct schema indicators_schema;
extern const struct catalogue_part indicators_catalogue;

#endif
