/* Figures, their tables, the street's forms and maps (catalogue/figures.h). */
#include "base/str.h"
#include "content/schema_rules.h"

enum { AGE_MOST = 120, AMOUNT_MOST = 10000000 };

static const struct rule threshold_rules[] = {
    INT("from", OPTIONAL, 0, AMOUNT_MOST),
    INT("below", OPTIONAL, 1, AMOUNT_MOST),
};
SHAPE(threshold, "a colour's rule", NULL);

VOCABULARY(measure, MEASURE_LIST);
static const char *const sex_list[] = {"f", "m"};
static const struct rule of_item = {.type = VALUE_NAME};
static const struct rule figure_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    TEXT("unit", OPTIONAL, 4),
    TEXT("line", OPTIONAL, FACT),
    FOUND_BY,
    VALUE_OF("counts", REQUIRED, measure),
    LIST_OF("of", OPTIONAL, &of_item, 1, 40),
    INT("age_from", OPTIONAL, 0, AGE_MOST),
    INT("age_to", OPTIONAL, 0, AGE_MOST),
    VALUE_OF("sex", OPTIONAL, sex),
    REF("share_of", OPTIONAL, KIND(FIGURE)),
    OBJECT("red", OPTIONAL, &threshold_shape),
    OBJECT("yellow", OPTIONAL, &threshold_shape),
    OBJECT("blue", OPTIONAL, &threshold_shape),
};
SHARED_SHAPE(figure, "a figure", NULL, "");

static const struct rule figure_item = {.type = VALUE_REF, .refs = KIND(FIGURE)};
static const struct rule figure_table_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    TEXT("line", OPTIONAL, LINE),
    LIST_OF("figures", REQUIRED, &figure_item, 1, TABLE_FIGURES_MAX),
};
SHAPE(figure_table, "a table of figures", NULL);
static const struct rule table_item = {.type = VALUE_OBJECT, .shape = &figure_table_shape};

static const struct rule overview_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    TEXT("line", OPTIONAL, LINE),
    ICON(REQUIRED),
    FLAG("in_public"),
    FLAG("contest"),
    LIST_OF("ranked_by", OPTIONAL, &figure_item, 1, 4),
    LIST_OF("tables", REQUIRED, &table_item, 1, OVERVIEW_TABLES_MAX),
};
SHARED_SHAPE(overview, "an overview", NULL, "");

VOCABULARY(span, REPORT_SPAN_LIST);
static const struct rule report_column_rules[] = {
    TEXT("name", OPTIONAL, NAME),
    VALUE_OF("span", OPTIONAL, span),
    REF("grid", OPTIONAL, KIND(GRID)),
    FLAG("each_grid"),
};
SHAPE(report_column, "a column of a report", NULL);
static const struct rule column_item = {.type = VALUE_OBJECT, .shape = &report_column_shape};

static const struct rule report_row_rules[] = {
    {.key = "code", .type = VALUE_STRING, .max = 8},
    TEXT("name", OPTIONAL, LINE),
    REF("figure", OPTIONAL, KIND(FIGURE)),
    FLAG("heading"),
};
SHAPE(report_row, "a row of a report", NULL);
static const struct rule row_item = {.type = VALUE_OBJECT, .shape = &report_row_shape};

static const struct rule sign_item = {.type = VALUE_TEXT, .max = NAME};
static const struct rule report_rules[] = {
    ID,
    TEXT("name", REQUIRED, LINE),
    TEXT("line", OPTIONAL, FACT),
    FLAG("across"),
    LIST_OF("columns", REQUIRED, &column_item, 1, REPORT_COLUMNS_MAX),
    LIST_OF("rows", REQUIRED, &row_item, 1, REPORT_ROWS_MAX),
    LIST_OF("signs", OPTIONAL, &sign_item, 1, 4),
};
SHARED_SHAPE(report, "a report", NULL, "");

static const struct rule estate_item = {.type = VALUE_REF, .refs = KIND(ESTATE)};
static const struct rule map_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    REF("plan", OPTIONAL, KIND(PLAN)),
    REF("photo", OPTIONAL, KIND(PHOTO)),
    LIST_OF("estates", REQUIRED, &estate_item, 1, 100),
};
SHARED_SHAPE(map, "a map", NULL, "");
