/* Builds and changes YAML trees in an arena. */
#ifndef SERVICE_SETUP_TREE_H
#define SERVICE_SETUP_TREE_H

#include "core/parse/yaml.h"

/* Returns a new, empty list or map. */
struct node *tree_make(struct arena *arena, enum node_kind kind);
/* Returns a new quoted scalar. */
struct node *tree_text(struct arena *arena, const char *text);
/* The child of this key, or NULL. `map` may be NULL. */
struct node *tree_find(struct node *map, const char *key);
/* Adds a deep copy of `value` at the end, and returns it. `key` is NULL in a list. */
struct node *tree_append(struct arena *arena, struct node *parent, const char *key,
                         const struct node *value);
void tree_remove(struct node *parent, const struct node *child);
/* Replaces or adds a key, and returns its new value. */
struct node *tree_set(struct arena *arena, struct node *map, const char *key,
                      const struct node *value);
/* Sets every key of `changes`, which may be NULL. An empty text removes its key. */
void tree_merge(struct arena *arena, struct node *map, const struct node *changes);
/* Sets or removes the value at a path such as "fields.what.options.0". A path segment within a list
 * is the id or the index of an entry, or "+" for a new one. Returns false if the path leads
 * nowhere. */
bool tree_change(struct arena *arena, struct node *root, const char *path,
                 const struct node *value);

#endif
