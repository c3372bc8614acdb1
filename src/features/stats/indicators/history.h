/* Records the facts that keep the statistics of past months from changing with later edits: the
 * first due time of each request, and the versions of the content that subjects.h reads. It also
 * notes which months an op has changed (core/store/records/counted_changes.h). */
#ifndef FEATURES_STATS_INDICATORS_HISTORY_H
#define FEATURES_STATS_INDICATORS_HISTORY_H

#include "core/store/mechanism.h"

/* The `attend` hook and the derived tables of the feature. */
void history_record(struct application *a);
extern const struct derived_row history_tables[];

#endif
