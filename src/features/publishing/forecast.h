/* Makes the timelines of core/content/catalogue/timetable.h. Their past stays as it is. Their
 * future is found by playing through the publications that have yet to begin or end. No clock, no
 * I/O. */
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
    const json_t *timelines;      /* as they were */
    const json_t *before, *today; /* the content until now, and from now on */
    struct publication_rows rows; /* from publication_rows_pending */
    instant now;
    bool rebases_all;                   /* as in turn.h */
    const struct edit_outcome *checked; /* of today, as for outcome_work_out_again; or NULL */
};
/* Returns all timelines, which the caller owns. The two copies need only the kinds that have
 * timelines, but `today` must be whole if one of the rows is concerned. */
json_t *forecast_timelines(const struct forecast *forecast);

#endif
