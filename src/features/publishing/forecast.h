/* Computes the timelines of core/content/catalogue/timetable.h, which hold the past and planned
 * versions of timetables and opening hours. The past is kept as it is. The future is found by
 * simulating the publications that have yet to begin or end. Reads no clock and does no I/O. */
#ifndef FEATURES_PUBLISHING_FORECAST_H
#define FEATURES_PUBLISHING_FORECAST_H

#include "core/content/diff/edit.h"
#include "features/publishing/outcome.h"
#include "features/publishing/publication_row.h"

/* Whether one of the edits could change a session, a station's hours or its rota. */
bool forecast_is_concerned(const json_t *edits);
/* Whether the timeline of this name has a station's hours or its rota. */
bool forecast_is_of_hours(const char *name);

struct forecast {
    const struct mechanism *const *features;
    const json_t *timelines;      /* the timelines before this change */
    const json_t *before, *today; /* the content until now, and from now on */
    struct publication_rows rows; /* from publication_rows_pending */
    instant now;
    bool rebases_all; /* see the field of the same name in turn.h */
    /* the outcome already computed for `today`, as for outcome_work_out_again; or NULL */
    const struct edit_outcome *checked;
};
/* Returns all timelines, which the caller owns. `before` and `today` need only the kinds that have
 * timelines, but `today` must be whole if one of the publications in `rows` affects a timeline. */
json_t *forecast_timelines(const struct forecast *forecast);

#endif
