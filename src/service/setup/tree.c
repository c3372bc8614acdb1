#include "service/setup/tree.h"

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
    struct node *child = map != NULL && map->kind == NODE_MAP ? map->first : NULL;
    while (child != NULL && !str_equal(child->key, key)) {
        child = child->next;
    }
    return child;
}

static struct node *copy_node(struct arena *arena, const struct node *node)
{
    struct node *copy = arena_alloc(arena, sizeof *copy), **tail = &copy->first;
    *copy = *node;
    copy->next = NULL;
    copy->text = node->text != NULL ? arena_strdup(arena, node->text) : NULL;
    for (const struct node *child = node->first; child != NULL; child = child->next) {
        *tail = copy_node(arena, child);
        tail = &(*tail)->next;
    }
    return copy;
}

struct node *tree_append(struct arena *arena, struct node *parent, const char *key,
                         const struct node *value)
{
    struct node *copy = copy_node(arena, value), **tail = &parent->first;
    while (*tail != NULL) {
        tail = &(*tail)->next;
    }
    copy->key = key;
    *tail = copy;
    return copy;
}

void tree_remove(struct node *parent, const struct node *child)
{
    for (struct node **at = &parent->first; *at != NULL; at = &(*at)->next) {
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

void tree_merge(struct arena *arena, struct node *map, const struct node *changes)
{
    const struct node *change =
        changes != NULL && changes->kind == NODE_MAP ? changes->first : NULL;
    for (; change != NULL; change = change->next) {
        if (change->kind == NODE_SCALAR && change->text[0] == '\0') {
            tree_remove(map, tree_find(map, change->key));
        } else {
            (void)tree_set(arena, map, change->key, change);
        }
    }
}

struct node *tree_find_text(struct node *root, const char *text, struct node **parent)
{
    for (struct node *child = root->first; child != NULL; child = child->next) {
        if (child->text == text) {
            *parent = root;
            return child;
        }
        struct node *found = tree_find_text(child, text, parent);
        if (found != NULL) {
            return found;
        }
    }
    return NULL;
}
