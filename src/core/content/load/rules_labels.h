/* Checks the labels of an estate's buildings. */
#ifndef CORE_CONTENT_LOAD_RULES_LABELS_H
#define CORE_CONTENT_LOAD_RULES_LABELS_H

#include "core/content/load/check.h"

enum { ESTATE_RUNS_MAX = 50, ESTATE_LABELS_MAX = 200 };

/* Checks that each label belongs to one building of the estate, and cannot be mistaken for another
 * building. */
void check_labels(struct checker *checker, const struct node *estate_node);

#endif
