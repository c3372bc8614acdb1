/* Figures, their tables, the street's forms and maps (features/stats/indicators/content.h). */
#include "base/str.h"
#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/content_checks.h"
#include "features/stats/indicators/content.h"

enum { AGE_MOST = 120, AMOUNT_MOST = 10000000 };

static bool has(const struct node *node, const char *key)
{
    return yaml_get(node, key) != NULL;
}

/* ---- figures ---- */

VOCABULARY(measure, MEASURE_LIST);

static enum measure measure_of(const struct node *figure)
{
    size_t i = 0;
    while (i < MEASURE_COUNT && !str_equal(measure_list[i], node_word(figure, "counts"))) {
        i++;
    }
    return (enum measure)i;
}

static void check_threshold(struct checker *checker, const struct node *node)
{
    if (has(node, "from") == has(node, "below")) {
        check_say(checker, node->at, MSG_CHECK_THRESHOLD);
    }
}

static void check_figure(struct checker *checker, const struct node *node)
{
    static const char *const keys[] = {"of", "age_from", "age_to", "sex"};
    enum measure measure = measure_of(node);
    uint64_t kinds = measure_kinds(measure);
    int32_t from = 0, to = 0;
    for (size_t i = 0; measure != MEASURE_COUNT && i < LEN(keys); i++) {
        if (has(node, keys[i]) && (i == 0 ? kinds == 0 : kinds != KIND(HARDSHIP))) {
            check_say(checker, yaml_get(node, keys[i])->key_at, MSG_CHECK_FIGURE_KEY,
                      measure_list[measure], keys[i]);
        }
    }
    for (const struct node *one = yaml_first(node, "of"); kinds != 0 && one != NULL;
         one = one->next) {
        if (one->kind == NODE_SCALAR) {
            check_refer(checker, one, kinds);
        }
    }
    if (node_int(node, "age_from", &from) && node_int(node, "age_to", &to) && to < from) {
        check_say(checker, yaml_get(node, "age_to")->at, MSG_CHECK_FIGURE_AGES);
    }
}

static const struct rule threshold_rules[] = {
    INT("from", OPTIONAL, 0, AMOUNT_MOST),
    INT("below", OPTIONAL, 1, AMOUNT_MOST),
};
SHAPE(threshold, "a colour's rule", check_threshold);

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
SHAPE(figure, "a figure", check_figure);

/* ---- overviews ---- */

static void check_overview(struct checker *checker, const struct node *node)
{
    check_unique(checker, node, "tables");
    if (has(node, "ranked_by") && !node_flag(node, "contest")) {
        check_say(checker, yaml_get(node, "ranked_by")->key_at, MSG_CHECK_OVERVIEW_RANKED);
    }
    if (node_flag(node, "in_public") && node_flag(node, "contest")) {
        check_say(checker, yaml_get(node, "in_public")->key_at, MSG_CHECK_OVERVIEW_PUBLIC_CONTEST);
    }
}

static void check_table(struct checker *checker, const struct node *node)
{
    for (const struct node *one = yaml_first(node, "figures"); one != NULL; one = one->next) {
        for (const struct node *later = one->next; one->kind == NODE_SCALAR && later != NULL;
             later = later->next) {
            if (later->kind == NODE_SCALAR && str_equal(later->text, one->text)) {
                check_say(checker, later->at, MSG_CHECK_FIGURE_TWICE,
                          check_quote(checker, one->text));
            }
        }
    }
}

static const struct rule figure_item = {.type = VALUE_REF, .refs = KIND(FIGURE)};
static const struct rule figure_table_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    TEXT("line", OPTIONAL, LINE),
    LIST_OF("figures", REQUIRED, &figure_item, 1, TABLE_FIGURES_MAX),
};
SHAPE(figure_table, "a table of figures", check_table);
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
SHAPE(overview, "an overview", check_overview);

/* ---- reports and maps ---- */

static void check_report_column(struct checker *checker, const struct node *node)
{
    bool is_each = node_flag(node, "each_grid");
    if ((is_each && has(node, "grid")) || (!is_each && !has(node, "grid") && !has(node, "name"))) {
        check_say(checker, node->at, MSG_CHECK_REPORT_COLUMN);
    }
}

static void check_report_row(struct checker *checker, const struct node *node)
{
    if (has(node, "figure") ? node_flag(node, "heading") : !has(node, "name")) {
        check_say(checker, node->at, MSG_CHECK_REPORT_ROW);
    }
}

static void check_map(struct checker *checker, const struct node *node)
{
    if (has(node, "plan") == has(node, "photo")) {
        check_say(checker, node->at, MSG_CHECK_MAP_PICTURE);
    }
}

VOCABULARY(span, REPORT_SPAN_LIST);
static const struct rule report_column_rules[] = {
    TEXT("name", OPTIONAL, NAME),
    VALUE_OF("span", OPTIONAL, span),
    REF("grid", OPTIONAL, KIND(GRID)),
    FLAG("each_grid"),
};
SHAPE(report_column, "a column of a report", check_report_column);
static const struct rule column_item = {.type = VALUE_OBJECT, .shape = &report_column_shape};

static const struct rule report_row_rules[] = {
    {.key = "code", .type = VALUE_STRING, .max = 8},
    TEXT("name", OPTIONAL, LINE),
    REF("figure", OPTIONAL, KIND(FIGURE)),
    FLAG("heading"),
};
SHAPE(report_row, "a row of a report", check_report_row);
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
SHAPE(report, "a report", NULL);

static const struct rule estate_item = {.type = VALUE_REF, .refs = KIND(ESTATE)};
static const struct rule map_rules[] = {
    ID,
    TEXT("name", REQUIRED, NAME),
    REF("plan", OPTIONAL, KIND(PLAN)),
    REF("photo", OPTIONAL, KIND(PHOTO)),
    LIST_OF("estates", REQUIRED, &estate_item, 1, 100),
};
SHAPE(map, "a map", check_map);

/* ---- all together ---- */

struct all_objects {
    const struct object *const *at;
    size_t len;
};

static const struct node *find(struct all_objects all, enum content_kind kind,
                               const struct node *id)
{
    const struct object *found =
        id != NULL && id->kind == NODE_SCALAR ? check_find(all.at, all.len, kind, id->text) : NULL;
    return found != NULL ? object_node(found) : NULL;
}

static void check_share(struct checker *checker, struct all_objects all, const struct node *figure)
{
    const struct node *id = yaml_get(figure, "share_of"), *whole = find(all, CONTENT_FIGURE, id);
    enum measure one = measure_of(figure), other = measure_of(whole);
    if (whole != NULL && one != MEASURE_COUNT && other != MEASURE_COUNT &&
        (has(whole, "share_of") || measure_is_stock(one) != measure_is_stock(other) ||
         (one == MEASURE_VOLUNTEER_HOURS) != (other == MEASURE_VOLUNTEER_HOURS))) {
        check_say(checker, id->at, MSG_CHECK_FIGURE_SHARE, id->text);
    }
}

/* Of people and care. The hub has the last word (features/stats/snapshots/disclosure.h); this tells
 * the editor early.
 */
static bool is_secret(struct all_objects all, const struct node *figure)
{
    enum measure measure = measure_of(figure);
    bool is_secret = measure == MEASURE_CARE_FILES || measure == MEASURE_CARE_LATE ||
                     measure == MEASURE_VISITS || measure == MEASURE_CALLS ||
                     (measure == MEASURE_IN_NEED && !has(figure, "of"));
    for (const struct node *one = yaml_first(figure, "of"); one != NULL; one = one->next) {
        const struct node *class =
            measure_kinds(measure) == KIND(HARDSHIP) ? find(all, CONTENT_HARDSHIP, one) : NULL;
        is_secret = is_secret || (class != NULL && !node_flag(class, "in_public"));
    }
    return is_secret;
}

static void check_public(struct checker *checker, struct all_objects all,
                         const struct node *overview)
{
    for (const struct node *table = yaml_first(overview, "tables"); table != NULL;
         table = table->next) {
        for (const struct node *id = yaml_first(table, "figures"); id != NULL; id = id->next) {
            if (is_secret(all, find(all, CONTENT_FIGURE, id))) {
                check_say(checker, id->at, MSG_CHECK_FIGURE_SECRET, id->text);
            }
        }
    }
}

/* What shares are of, and what visitors are to see. */
static void check_figures(struct checker *checker, const struct object *const *objects, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        if (objects[i]->is_in_force) {
            continue;
        }
        checker->file = objects[i]->file;
        if (objects[i]->kind == CONTENT_FIGURE) {
            check_share(checker, (struct all_objects){objects, len}, object_node(objects[i]));
        } else if (objects[i]->kind == CONTENT_OVERVIEW &&
                   node_flag(object_node(objects[i]), "in_public")) {
            check_public(checker, (struct all_objects){objects, len}, object_node(objects[i]));
        }
    }
}

static const struct section sections[] = {
    {"figures", CONTENT_FIGURE, SECTION_LIST, SCOPE_ANY, &figure_shape},
    {"overviews", CONTENT_OVERVIEW, SECTION_LIST, SCOPE_ANY, &overview_shape},
    {"reports", CONTENT_REPORT, SECTION_LIST, SCOPE_ANY, &report_shape},
    {"maps", CONTENT_MAP, SECTION_LIST, SCOPE_STATION, &map_shape},
    {0},
};
const struct schema indicators_schema = {.sections = sections, .check = check_figures};
