#include "core/content/load/json_tree.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/groups.h"

static struct place add_spot(struct spots *spots, const struct content_problem *spot)
{
    if (spots->n == spots->room) {
        spots->room = 2 * spots->room + 64;
        spots->all = xrealloc(spots->all, spots->room * sizeof *spots->all);
    }
    spots->all[spots->n++] = *spot;
    return (struct place){(int)spots->n, 1};
}

static const char *scalar_text(struct arena *arena, const json_t *value, const struct rule *rule)
{
    long long number = json_integer_value(value);
    bool wants_string = rule != nullptr && rule->type != VALUE_INT && rule->type != VALUE_TENTHS &&
                        rule->type != VALUE_FLAG;
    if (wants_string && !json_is_string(value)) {
        /* A value that should be a string but is not gives "", so that the check fails. Loading a
         * file converts 5 to "5", but an edited value is stored as it is and would stay a
         * number. */
        return "";
    }
    if (json_is_integer(value)) {
        return rule != nullptr && rule->type == VALUE_TENTHS
                   ? arena_printf(arena, "%lld.%lld", number / 10, number % 10)
                   : arena_printf(arena, "%lld", number);
    }
    if (json_is_boolean(value)) {
        return json_is_true(value) ? "true" : "false";
    }
    return json_is_string(value) ? json_string_value(value) : "";
}

/* Returns whether the key is one that the loader adds to an object, and that no content file
 * has. */
static bool is_added(const char *kind, const char *key, int depth)
{
    bool is_photo = kind != nullptr && (str_equal(kind, "photo") || str_equal(kind, "plan"));
    if (depth > 0) {
        return kind != nullptr && str_equal(kind, "sounds") && str_equal(key, "hash");
    }
    return str_equal(key, "order") || str_equal(key, "station") || str_equal(key, "known_until") ||
           (is_photo && (str_equal(key, "width") || str_equal(key, "height")));
}

/* Joins two parts of a path with a dot. arena_printf is too slow here, because a check makes a path
 * for every key of every object. */
static const char *join_path(struct arena *arena, const char *path, const char *step)
{
    size_t len = strlen(path), more = strlen(step) + 1;
    char *joined = memcpy(arena_alloc(arena, len + 1 + more), path, len + 1);
    joined[len] = '.';
    memcpy(joined + len + 1, step, more);
    return joined;
}

const char *json_tree_extend_path(struct arena *arena, const char *path, const char *step)
{
    if (path == nullptr || step == nullptr) {
        return path;
    }
    return path[0] == '\0' ? arena_strdup(arena, step) : join_path(arena, path, step);
}

static void add_members(struct spots *spots, struct content_problem spot, const json_t *object,
                        const struct shape *shape, int depth, struct node *map)
{
    static const struct rule language = {.type = VALUE_STRING};
    struct node **tail = &map->first;
    const char *outer = spot.key, *path = spot.path, *key;
    json_t *member;
    json_object_foreach((json_t *)object, key, member)
    {
        if (is_added(spot.kind, key, depth)) {
            continue;
        }
        if (shape != nullptr) {
            spot.key = outer[0] == '\0' ? key : join_path(spots->arena, outer, key);
            spot.path = json_tree_extend_path(spots->arena, path, key);
        }
        const struct rule *rule = nullptr;
        if (shape != nullptr) {
            rule = rule_find(shape, key);
        } else if (str_equal(key, "zh") || str_equal(key, "en")) {
            rule = &language;
        }
        *tail = json_tree_make(spots, spot, member, rule, depth + 1);
        (*tail)->key = key;
        (*tail)->key_at = (*tail)->at;
        tail = &(*tail)->next;
    }
}

struct node *json_tree_make(struct spots *spots, struct content_problem spot, const json_t *value,
                            const struct rule *rule, int depth)
{
    struct node *node = arena_alloc(spots->arena, sizeof *node), **tail = &node->first;
    node->at = add_spot(spots, &spot);
    if (json_is_object(value) && depth < YAML_DEPTH_MAX) {
        node->kind = NODE_MAP;
        add_members(spots, spot, value, rule != nullptr ? rule->shape : nullptr, depth, node);
    } else if (json_is_array(value) && depth < YAML_DEPTH_MAX) {
        const char *path = spot.path;
        node->kind = NODE_LIST;
        for (size_t i = 0; i < json_array_size(value); i++, tail = &(*tail)->next) {
            const json_t *entry = json_array_get(value, i);
            const char *id = json_string_value(json_object_get(entry, "id"));
            /* A problem inside a list entry is reported at that entry. The exception is a tile's
             * list `holds`, whose problems are reported at the tile. */
            if (json_is_object(entry) && !str_equal(spot.key, KEY_HOLDS)) {
                spot.item = id != nullptr ? id : arena_printf(spots->arena, "%zu", i);
                spot.key = "";
            }
            if (path != nullptr) {
                spot.path = arena_printf(spots->arena, "%s.%zu", path, i);
            }
            *tail = json_tree_make(spots, spot, entry, rule != nullptr ? rule->item : nullptr,
                                   depth + 1);
        }
    } else {
        node->text = scalar_text(spots->arena, value, rule);
        node->is_quoted = json_is_string(value);
    }
    return node;
}

const struct node *object_node(const struct object *object)
{
    struct deferred *deferred = object->deferred;
    if (deferred != nullptr && deferred->node == nullptr) {
        struct content_problem spot = {.kind = arena_strndup(deferred->spots->arena, deferred->name,
                                                             strcspn(deferred->name, "/")),
                                       .id = object->id,
                                       .item = "",
                                       .key = "",
                                       .path = deferred->has_paths ? "" : nullptr};
        deferred->node = json_tree_make(deferred->spots, spot, deferred->json,
                                        &(struct rule){.shape = deferred->shape}, 0);
    }
    return deferred != nullptr ? deferred->node : object->node;
}

bool object_has(const struct object *object, const char *key)
{
    return object->deferred != nullptr ? json_object_get(object->deferred->json, key) != nullptr
                                       : yaml_get(object->node, key) != nullptr;
}

const json_t *object_json(const struct object *object)
{
    return object->deferred != nullptr ? object->deferred->json : object->json;
}
