/* Tells whether the content names the worker of a grid (a part of the neighbourhood). Until a
 * worker is named, the catalogue gives the station's name and hours instead. */
#ifndef CORE_CONTENT_CATALOGUE_GRID_WORKER_H
#define CORE_CONTENT_CATALOGUE_GRID_WORKER_H

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"

static inline bool grid_worker_is_named(const struct grid *grid)
{
    return str_equal(grid->steward.zh, grid->written.steward.zh);
}

static inline bool grid_worker_is_any_named(const struct catalogue *catalogue, const char *station)
{
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (catalogue_is_for(grid->station, station) && grid_worker_is_named(grid)) {
            return true;
        }
    }
    return false;
}

/* Returns whether the grid (an area of the community) has a description or a plan, so that its card
 * is worth showing even without a community worker. */
static inline bool grid_worker_has_words(const struct grid *grid)
{
    return !text_is_empty(grid->portrait) || !text_is_empty(grid->plan);
}

/* The contact for the residents of some estates: a community worker, or the station itself. */
struct grid_worker {
    const char *estates, *name, *phone;
    const char *hours; /* "" unless the worker has hours of their own */
};
/* Lists the named workers, and then the station itself for all other estates. The list is empty if
 * no worker is named. */
const struct grid_worker *grid_worker_list(const struct catalogue *catalogue,
                                           const struct station *station, enum lang lang,
                                           struct arena *arena, size_t *n);

#endif
