#include "features/stats/indicators/content.h"

#include "base/str.h"
#include "core/content/catalogue/part.h"

#define WORD(name, word) word,
static const char *const measure_list[] = {MEASURE_LIST(WORD)};
static const char *const span_list[] = {REPORT_SPAN_LIST(WORD)};
#undef WORD

const char *measure_word(enum measure measure)
{
    return measure < MEASURE_COUNT ? measure_list[measure] : "";
}

bool id_list_has(struct id_list list, const char *id)
{
    for (size_t i = 0; i < list.len; i++) {
        if (str_equal(list.ids[i], id)) {
            return true;
        }
    }
    return false;
}

/* ---- reading ---- */

static struct id_list read_ids(struct reader *reader, const json_t *row, const char *key)
{
    struct id_list list;
    list.ids = read_strings(reader, row, key, &list.len);
    return list;
}

static struct threshold read_threshold(struct reader *reader, const json_t *row, const char *key)
{
    const json_t *rule = json_object_get(row, key);
    bool is_below = json_object_get(rule, "below") != NULL;
    if (rule == NULL) {
        return (struct threshold){THRESHOLD_NONE, 0};
    }
    return (struct threshold){is_below ? THRESHOLD_BELOW : THRESHOLD_FROM,
                              read_int(reader, rule, is_below ? "below" : "from", 0, 0, INT32_MAX)};
}

static void read_figure(struct reader *reader, const json_t *row, void *out)
{
    /* A measure of a later release must not cost a terminal its content. */
    int measure =
        words_find((struct words){measure_list, MEASURE_COUNT}, read_string(reader, row, "counts"));
    *(struct figure *)out = (struct figure){
        .id = read_string(reader, row, "id"),
        .station = read_string(reader, row, "station"),
        .name = read_text(reader, row, "name"),
        .unit = read_text(reader, row, "unit"),
        .line = read_text(reader, row, "line"),
        .found_by = read_text(reader, row, "found_by"),
        .measure = measure >= 0 ? (enum measure)measure : MEASURE_COUNT,
        .of = read_ids(reader, row, "of"),
        .has_age = json_object_get(row, "age_from") || json_object_get(row, "age_to"),
        .age_from = read_int(reader, row, "age_from", 0, 0, INT32_MAX),
        .age_to = read_int(reader, row, "age_to", INT32_MAX, 0, INT32_MAX),
        .sex = read_string(reader, row, "sex"),
        .share_of = read_string(reader, row, "share_of"),
        .thresholds = {[ATTENTION_BLUE] = read_threshold(reader, row, "blue"),
                       [ATTENTION_YELLOW] = read_threshold(reader, row, "yellow"),
                       [ATTENTION_RED] = read_threshold(reader, row, "red")}};
}

static void read_table(struct reader *reader, const json_t *row, void *out)
{
    struct figure_table *table = out;
    table->id = read_string(reader, row, "id");
    table->name = read_text(reader, row, "name");
    table->line = read_text(reader, row, "line");
    table->figures = read_ids(reader, row, "figures");
    if (table->figures.len > TABLE_FIGURES_MAX) {
        table->figures.len = TABLE_FIGURES_MAX;
    }
}

static void read_overview(struct reader *reader, const json_t *row, void *out)
{
    struct overview *overview = out;
    overview->id = read_string(reader, row, "id");
    overview->station = read_string(reader, row, "station");
    overview->icon = read_string(reader, row, "icon");
    overview->name = read_text(reader, row, "name");
    overview->line = read_text(reader, row, "line");
    overview->is_public = read_bool(reader, row, "in_public");
    overview->is_contest = read_bool(reader, row, "contest");
    overview->ranked_by = read_ids(reader, row, "ranked_by");
    overview->is_ranked = overview->is_contest && overview->ranked_by.len > 0;
    overview->tables = read_each(reader, row, "tables", OVERVIEW_TABLES_MAX,
                                 sizeof *overview->tables, read_table, &overview->tables_len);
}

static void read_column(struct reader *reader, const json_t *row, void *out)
{
    *(struct report_column *)out = (struct report_column){
        .name = read_text(reader, row, "name"),
        .span = (enum report_span)read_word(reader, row, "span",
                                            (struct words){span_list, SPAN_COUNT}, SPAN_PERIOD),
        .grid = read_string(reader, row, "grid"),
        .is_each_grid = read_bool(reader, row, "each_grid")};
}

static void read_row(struct reader *reader, const json_t *row, void *out)
{
    *(struct report_row *)out =
        (struct report_row){.code = read_string(reader, row, "code"),
                            .name = read_text(reader, row, "name"),
                            .figure = read_string(reader, row, "figure"),
                            .is_heading = read_bool(reader, row, "heading")};
}

static void read_sign(struct reader *reader, const json_t *value, void *out)
{
    *(struct text *)out = read_text_value(reader, value, "signs");
}

static void read_report(struct reader *reader, const json_t *row, void *out)
{
    struct report *report = out;
    report->id = read_string(reader, row, "id");
    report->station = read_string(reader, row, "station");
    report->name = read_text(reader, row, "name");
    report->line = read_text(reader, row, "line");
    report->is_across = read_bool(reader, row, "across");
    report->columns = read_each(reader, row, "columns", REPORT_COLUMNS_MAX, sizeof *report->columns,
                                read_column, &report->columns_len);
    report->rows = read_each(reader, row, "rows", REPORT_ROWS_MAX, sizeof *report->rows, read_row,
                             &report->rows_len);
    report->signs = read_each(reader, row, "signs", SIZE_MAX, sizeof *report->signs, read_sign,
                              &report->signs_len);
}

static void read_map(struct reader *reader, const json_t *row, void *out)
{
    *(struct map *)out = (struct map){.id = read_string(reader, row, "id"),
                                      .station = read_string(reader, row, "station"),
                                      .name = read_text(reader, row, "name"),
                                      .plan = read_string(reader, row, "plan"),
                                      .photo = read_string(reader, row, "photo"),
                                      .estates = read_ids(reader, row, "estates")};
}

/* ---- finding ---- */

#define FINDER(kind, content_kind)                                                                 \
    const struct kind *catalogue_find_##kind(const struct catalogue *catalogue,                    \
                                             const char *station, const char *id)                  \
    {                                                                                              \
        for (size_t i = 0; i < catalogue_len(catalogue, content_kind); i++) {                      \
            const struct kind *one = &catalogue_##kind##s(catalogue)[i];                           \
            if (str_equal(one->id, id) && catalogue_is_for(one->station, station)) {               \
                return one;                                                                        \
            }                                                                                      \
        }                                                                                          \
        return NULL;                                                                               \
    }
FINDER(figure, CONTENT_FIGURE)
FINDER(overview, CONTENT_OVERVIEW)
FINDER(report, CONTENT_REPORT)
FINDER(map, CONTENT_MAP)

static const struct catalogue_kind kinds[] = {
    {CONTENT_FIGURE, sizeof(struct figure), read_figure},
    {CONTENT_OVERVIEW, sizeof(struct overview), read_overview},
    {CONTENT_REPORT, sizeof(struct report), read_report},
    {CONTENT_MAP, sizeof(struct map), read_map},
    {0},
};
const struct catalogue_part indicators_catalogue = {.kinds = kinds};
