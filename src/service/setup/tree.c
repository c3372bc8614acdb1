#include "service/setup/tree.h"

#include <string.h>

#include "base/str.h"

struct node *tree_make(struct arena *arena, enum node_kind kind)
{
    struct node *node = arena_alloc(arena, sizeof *node);
    node->kind = kind;
    return node;
}

struct node *tree_text(struct arena *arena, const char *text)
{
    struct node *node = tree_make(arena, NODE_SCALAR);
    node->text = text;
    node->is_quoted = true;
    return node;
}

struct node *tree_find(struct node *map, const char *key)
{
    struct node *child = map != nullptr && map->kind == NODE_MAP ? map->first : nullptr;
    while (child != nullptr && !str_equal(child->key, key)) {
        child = child->next;
    }
    return child;
}

static struct node *copy_node(struct arena *arena, const struct node *node)
{
    struct node *copy = arena_alloc(arena, sizeof *copy), **tail = &copy->first;
    *copy = *node;
    copy->next = nullptr;
    copy->text = node->text != nullptr ? arena_strdup(arena, node->text) : nullptr;
    for (const struct node *child = node->first; child != nullptr; child = child->next) {
        *tail = copy_node(arena, child);
        tail = &(*tail)->next;
    }
    return copy;
}

struct node *tree_append(struct arena *arena, struct node *parent, const char *key,
                         const struct node *value)
{
    struct node *copy = copy_node(arena, value), **tail = &parent->first;
    while (*tail != nullptr) {
        tail = &(*tail)->next;
    }
    copy->key = key;
    *tail = copy;
    return copy;
}

void tree_remove(struct node *parent, const struct node *child)
{
    for (struct node **at = &parent->first; *at != nullptr; at = &(*at)->next) {
        if (*at == child) {
            *at = child->next;
            return;
        }
    }
}

struct node *tree_set(struct arena *arena, struct node *map, const char *key,
                      const struct node *value)
{
    tree_remove(map, tree_find(map, key));
    return tree_append(arena, map, key, value);
}

/* Returns the entry of a list whose id or index is `step`, or the child of a map with that key. */
static struct node *find_step(struct node *parent, const char *step)
{
    int64_t place = -1;
    struct node *child = parent != nullptr && parent->kind == NODE_LIST ? parent->first : nullptr;
    (void)str_to_int(step, 0, INT32_MAX, &place);
    for (int64_t i = 0; child != nullptr; child = child->next, i++) {
        const struct node *id = tree_find(child, "id");
        if (i == place || (id != nullptr && str_equal(id->text, step))) {
            return child;
        }
    }
    return tree_find(parent, step);
}

bool tree_change(struct arena *arena, struct node *root, const char *path, const struct node *value)
{
    size_t len = strcspn(path, ".");
    const char *step = arena_strndup(arena, path, len);
    struct node *child = find_step(root, step);
    bool removes = value->kind == NODE_SCALAR && value->text[0] == '\0';
    bool can_add = root->kind == NODE_MAP || (root->kind == NODE_LIST && str_equal(step, "+"));
    if (path[len] == '.') {
        return child != nullptr && tree_change(arena, child, path + len + 1, value);
    }
    if (child != nullptr && removes) {
        tree_remove(root, child);
    } else if (child != nullptr) {
        const struct node old = *child;
        *child = *copy_node(arena, value);
        child->key = old.key;
        child->next = old.next;
    } else if (can_add && !removes) {
        (void)tree_append(arena, root, root->kind == NODE_MAP ? step : nullptr, value);
    }
    return child != nullptr || can_add;
}

void tree_merge(struct arena *arena, struct node *map, const struct node *changes)
{
    const struct node *change =
        changes != nullptr && changes->kind == NODE_MAP ? changes->first : nullptr;
    for (; change != nullptr; change = change->next) {
        (void)tree_change(arena, map, change->key, change);
    }
}
