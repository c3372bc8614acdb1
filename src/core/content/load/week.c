#include "core/content/load/week.h"

#include "core/content/load/schema_rules.h"
#include "core/i18n/msg/hours.h"
#include "core/parse/spans.h"

constexpr int SPANS_CHARACTERS = 60;

static void check_day(struct checker *checker, const struct node *node)
{
    for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
        struct opening_day day;
        const char *key = opening_kind_word(kind);
        const char *problem = spans_read(node_word(node, key), checker->lang, &day);
        if (problem != nullptr) {
            check_note(checker, CONTENT_ERROR, yaml_get(node, key)->at, problem);
        }
    }
}

static void check_week(struct checker *checker, const struct node *node)
{
    struct opening_week week;
    if (week_read_node(node, &week) && !opening_has_any(&week, OPENING_OPEN)) {
        check_say(checker, node->at, MSG_HOURS_NEVER_OPEN);
    }
}

static const struct rule week_day_rules[] = {
    {.key = "open", .type = VALUE_STRING, .max = SPANS_CHARACTERS},
    {.key = "staffed", .type = VALUE_STRING, .max = SPANS_CHARACTERS},
};
SHAPE(week_day, "a day's hours", check_day);

#define DAY(name, word) OBJECT(word, OPTIONAL, &week_day_shape),
static const struct rule week_rules[] = {
    WEEKDAY_LIST(DAY) OBJECT("holidays", OPTIONAL, &week_day_shape),
    FLAG("shifted_as_monday"),
};
SHARED_SHAPE(week, "a week", check_week, "");

bool week_read_node(const struct node *node, struct opening_week *out)
{
    bool is_read = node != nullptr && node->kind == NODE_MAP;
    out->has_shifted_as_monday = node_flag(node, "shifted_as_monday");
    for (int row = 0; row < OPENING_ROWS; row++) {
        const struct node *day = yaml_get(node, opening_row_word(row));
        for (enum opening_kind kind = 0; kind < OPENING_KINDS; kind++) {
            const char *text = node_word(day, opening_kind_word(kind));
            is_read = spans_read(text, LANG_EN, &out->days[row][kind]) == nullptr && is_read;
        }
    }
    return is_read;
}

static struct node *make_node(struct arena *arena, json_t *value)
{
    struct node *node = arena_alloc(arena, sizeof *node), **tail = &node->first;
    const char *key;
    json_t *member;
    node->kind = json_is_object(value) ? NODE_MAP : NODE_SCALAR;
    node->is_quoted = json_is_string(value);
    if (node->kind == NODE_SCALAR) {
        node->text = node->is_quoted ? arena_strdup(arena, json_string_value(value)) : "true";
    }
    json_object_foreach(value, key, member)
    {
        *tail = make_node(arena, member);
        (*tail)->key = arena_strdup(arena, key);
        tail = &(*tail)->next;
    }
    return node;
}

struct node *week_make_node(const struct opening_week *week, struct arena *arena)
{
    json_auto_t *json = week_make_json(week);
    return make_node(arena, json);
}
