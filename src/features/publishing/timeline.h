/* The table of timelines (core/content/catalogue/timetable.h). Every op that changes content or
 * plans a publication brings it up to date, so the table is derived like any other and reaches
 * kiosks by the feed. Ops that earlier releases judged write none, and replay as they did. */
#ifndef FEATURES_PUBLISHING_TIMELINE_H
#define FEATURES_PUBLISHING_TIMELINE_H

#include "core/store/internal.h"

/* Hub, before an op changes content: returns what timeline_follow needs to know of the content, or
 * NULL if the op writes no timelines. */
struct json_t *timeline_begin(struct application *a);
/* Afterwards. Takes `before`, and returns whether a timeline has changed. */
bool timeline_follow(struct application *a, struct json_t *before);

/* The mechanism's rows for the feed. */
extern const struct replica_row timeline_rows[];

#endif
