/* The labels of an estate's buildings. */
#ifndef CORE_CONTENT_LOAD_RULES_LABELS_H
#define CORE_CONTENT_LOAD_RULES_LABELS_H

#include "core/content/load/check.h"

enum { ESTATE_RUNS_MAX = 50, ESTATE_LABELS_MAX = 200 };

/* Each label must belong to one building of the estate, and must be read as no other. */
void check_labels(struct checker *checker, const struct node *estate_node);

#endif
