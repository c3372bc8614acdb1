/* Reads and writes a station's weekly hours (`week`) in a content file. */
#ifndef CORE_CONTENT_LOAD_WEEK_H
#define CORE_CONTENT_LOAD_WEEK_H

#include "core/content/catalogue/week_json.h"

struct arena;
struct node;

extern const struct shape week_shape;

/* Parses weekly hours into `out`. Returns false if the node is missing or invalid. */
bool week_read_node(const struct node *node, struct opening_week *out);
struct node *week_make_node(const struct opening_week *week, struct arena *arena);

#endif
