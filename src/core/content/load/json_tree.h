/* Turns the JSON of stored content into the node tree that parsing a YAML file would give, so that
 * the checks for content files can check an edit too. */
#ifndef CORE_CONTENT_LOAD_JSON_TREE_H
#define CORE_CONTENT_LOAD_JSON_TREE_H

#include "core/content/load/check.h"
#include "core/content/load/objects.h"

/* For each node of a tree, its location in the content, for reporting problems. A node's `line`
 * field is its index in this array, counted from 1. */
struct spots {
    struct arena *arena;
    struct content_problem *all;
    size_t n, room;
};

/* An object of a working copy, whose tree of nodes is made only when it is needed. */
struct deferred {
    struct spots *spots;
    const char *name; /* KIND/ID */
    const json_t *json;
    const struct shape *shape;
    bool has_paths;
    const struct node *node;
};

/* Converts a JSON value into a tree of nodes. `depth` is 0 for a whole object. */
struct node *json_tree_make(struct spots *spots, struct content_problem spot, const json_t *value,
                            const struct rule *rule, int depth);
/* Returns `path` with `step` appended. A NULL path stays NULL: paths are not built for objects in
 * which no problem is expected. */
const char *json_tree_extend_path(struct arena *arena, const char *path, const char *step);

#endif
