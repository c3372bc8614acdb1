/* An object's JSON along the tables of the schema: keys in their order, values as they are spelt,
 * and what is short enough for one line. */
#include <string.h>

#include "base/utf8.h"
#include "core/content/export/parts.h"

/* Characters that still look well on one line: of a text's languages, and of a whole object. */
enum { TEXT_SHORT = 100, OBJECT_SHORT = 80 };

void wanted_append(struct wanted *parent, struct wanted *child)
{
    struct wanted **tail = &parent->first;
    while (*tail != NULL) {
        tail = &(*tail)->next;
    }
    *tail = child;
}

struct wanted *wanted_get(const struct wanted *map, const char *key)
{
    for (struct wanted *child = map->first; child != NULL; child = child->next) {
        if (child->key != NULL && strcmp(child->key, key) == 0) {
            return child;
        }
    }
    return NULL;
}

static const char *spell(struct arena *arena, enum value_type type, const json_t *json)
{
    long long number = json_integer_value(json);
    if (json_is_string(json)) {
        return arena_strdup(arena, json_string_value(json));
    }
    if (json_is_boolean(json)) {
        return json_is_true(json) ? "true" : "false";
    }
    if (type == VALUE_TENTHS && number % 10 != 0) {
        return arena_printf(arena, "%lld.%lld", number / 10, number % 10);
    }
    return arena_printf(arena, "%lld", type == VALUE_TENTHS ? number / 10 : number);
}

static size_t width_of(const struct wanted *wanted)
{
    size_t width = wanted->kind == NODE_SCALAR ? utf8_count(wanted->text) : 0;
    for (const struct wanted *child = wanted->first; child != NULL; child = child->next) {
        width += width_of(child) + (child->key != NULL ? strlen(child->key) : 0) + 2;
    }
    return width;
}

static bool needs_lines(const struct wanted *wanted)
{
    bool is_text = wanted->type == VALUE_TEXT || wanted->type == VALUE_BODY;
    for (const struct wanted *child = wanted->first; child != NULL; child = child->next) {
        /* A long line on a tile does not take the tile apart. */
        if ((child->is_block && child->type != VALUE_TEXT) ||
            (child->kind == NODE_SCALAR && strchr(child->text, '\n') != NULL) ||
            (wanted->kind == NODE_LIST && child->kind == NODE_MAP)) {
            return true;
        }
    }
    return is_text && wanted->kind == NODE_MAP && width_of(wanted) > TEXT_SHORT;
}

static struct wanted *make(struct arena *arena, const struct rule *rule, const json_t *json);

static void add_member(struct arena *arena, struct wanted *map, const struct rule *rule,
                       const json_t *object)
{
    const json_t *json = json_object_get(object, rule->key);
    if (json != NULL) {
        struct wanted *child = make(arena, rule, json);
        child->key = rule->key;
        wanted_append(map, child);
    }
}

static struct wanted *make(struct arena *arena, const struct rule *rule, const json_t *json)
{
    struct wanted *wanted = arena_alloc(arena, sizeof *wanted);
    wanted->type = rule->type;
    if (rule->type == VALUE_LIST) {
        wanted->kind = NODE_LIST;
        for (size_t i = 0; i < json_array_size(json); i++) {
            wanted_append(wanted, make(arena, rule->item, json_array_get(json, i)));
        }
    } else if (rule->type == VALUE_OBJECT) {
        wanted->kind = NODE_MAP;
        for (size_t i = 0; i < rule->shape->len; i++) {
            add_member(arena, wanted, &rule->shape->rules[i], json);
        }
    } else if (json_is_object(json)) {
        wanted->kind = NODE_MAP;
        add_member(arena, wanted, &(struct rule){.key = "zh", .type = VALUE_STRING}, json);
        add_member(arena, wanted, &(struct rule){.key = "en", .type = VALUE_STRING}, json);
    } else {
        wanted->text = spell(arena, rule->type, json);
    }
    wanted->is_block = needs_lines(wanted);
    return wanted;
}

struct wanted *wanted_object(struct arena *arena, const struct section *section,
                             const json_t *object)
{
    struct wanted *wanted =
        make(arena, &(struct rule){.type = VALUE_OBJECT, .shape = section->shape}, object);
    if (section->form == SECTION_ONE || width_of(wanted) > OBJECT_SHORT) {
        wanted->is_block = true;
    }
    return wanted;
}
