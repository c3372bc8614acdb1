/* Checks content that a program has put together in memory, in the same way as a directory of
 * files. */
#ifndef CORE_CONTENT_LOAD_TREES_H
#define CORE_CONTENT_LOAD_TREES_H

#include "core/content/load/content.h"
#include "core/parse/yaml.h"

struct content_tree {
    const char *station; /* "" if the tree applies to all stations */
    struct node *root;   /* the same tree that parsing a file would give */
};

/* Like content_read_source, but reads the trees instead of the source's directory or files. The
 * resulting rows also include the content for all stations from the source's `in_force`, the
 * currently published content. */
enum status content_read_trees(const struct content_source *source,
                               const struct content_tree *trees, size_t trees_len,
                               struct arena *arena, struct content_report *report,
                               const struct content_row **rows, size_t *rows_len) MUST_CHECK;

#endif
