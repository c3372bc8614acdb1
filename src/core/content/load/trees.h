/* Content that a program has put together in memory, checked as a directory is. */
#ifndef CORE_CONTENT_LOAD_TREES_H
#define CORE_CONTENT_LOAD_TREES_H

#include "core/content/load/content.h"
#include "core/parse/yaml.h"

struct content_tree {
    const char *station; /* "": it counts for all stations */
    struct node *root;   /* as the root of a file */
};

/* As content_read_source, but it reads the trees instead of the source's directory or files. The
 * rows also have the shared content of `in_force`. */
enum status content_read_trees(const struct content_source *source,
                               const struct content_tree *trees, size_t trees_len,
                               struct arena *arena, struct content_report *report,
                               const struct content_row **rows, size_t *rows_len) MUST_CHECK;

#endif
