/* The table of timelines, which are the past and planned versions of timetables and opening hours
 * (core/content/catalogue/timetable.h). Every op that changes content or plans a publication
 * updates it, so it is derived from the ops like any other table and replicated to kiosks. Ops
 * accepted by earlier releases write no timelines, so they replay unchanged. */
#ifndef FEATURES_PUBLISHING_TIMELINE_H
#define FEATURES_PUBLISHING_TIMELINE_H

#include "core/store/internal.h"

/* Hub, before an op changes content: returns what timeline_follow needs to know of the content, or
 * NULL if the op writes no timelines. */
struct json_t *timeline_begin(struct application *a);
/* At the hub, after the op has changed content: updates the timelines, and returns whether one has
 * changed. Takes ownership of `before`, the result of timeline_begin. */
bool timeline_follow(struct application *a, struct json_t *before);

/* Describes how the timelines are replicated to kiosks. */
extern const struct replica_row timeline_rows[];

#endif
