/* The statistics judge a group of merged requests by its earliest due time, but each work order in
 * it is on time or late by its own deadline. Code that describes a single request uses the two
 * macros below in place of PROMISED_DUE and PROMISED_CAME_AT. They are SQL about `request r`. */
#ifndef FEATURES_REQUESTS_ORDER_DEADLINE_H
#define FEATURES_REQUESTS_ORDER_DEADLINE_H

#include "core/store/records/promised.h"

#define ORDER_IS_IN_GROUP                                                                          \
    "(r.order_due <> 0 AND EXISTS (SELECT 1 FROM request mate"                                     \
    " WHERE mate.merged_into = " MERGED_LEAD " AND mate.merged_into <> ''))"
#define ORDER_OR_PROMISED_DUE                                                                      \
    "CASE WHEN " ORDER_IS_IN_GROUP " THEN r.order_due ELSE " PROMISED_DUE " END"
/* Like PROMISED_CAME_AT, but NULL for a work order, whose deadline is met only by completing it. */
#define ORDER_OR_PROMISED_CAME_AT                                                                  \
    "CASE WHEN NOT " ORDER_IS_IN_GROUP " THEN " PROMISED_CAME_AT " END"

#endif
