#include "core/content/catalogue/grid_worker.h"

#include "core/i18n/text.h"

/* Joins the names of the estates in the grid `wanted`. If `wanted` is NULL, joins those of all
 * estates without a worker. */
static const char *say_estates(const struct catalogue *catalogue, const char *station,
                               const struct grid *wanted, enum lang lang, struct arena *arena)
{
    const char **names = (const char **)arena_array(arena, catalogue->estates_len, sizeof *names);
    size_t n = 0;
    for (const struct grid *grid = catalogue->grids; grid < catalogue->grids + catalogue->grids_len;
         grid++) {
        bool is_wanted = wanted != nullptr ? grid == wanted
                                           : catalogue_is_for(grid->station, station) &&
                                                 !grid_worker_is_named(grid);
        for (size_t i = 0; is_wanted && i < catalogue->estates_len; i++) {
            if (str_equal(catalogue->estates[i].grid, grid->id)) {
                names[n++] = text_in(catalogue->estates[i].name, lang);
            }
        }
    }
    if (n > 0) {
        return text_join(arena, lang, names, n);
    }
    return wanted != nullptr ? text_in(wanted->name, lang) : nullptr;
}

const struct grid_worker *grid_worker_list(const struct catalogue *catalogue,
                                           const struct station *station, enum lang lang,
                                           struct arena *arena, size_t *n)
{
    struct grid_worker *all = arena_array(arena, catalogue->grids_len + 1, sizeof *all);
    *n = 0;
    for (size_t i = 0; station != nullptr && i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (catalogue_is_for(grid->station, station->id) && grid_worker_is_named(grid)) {
            all[(*n)++] = (struct grid_worker){
                say_estates(catalogue, station->id, grid, lang, arena),
                text_in(grid->steward, lang),
                grid->steward_phone[0] != '\0' ? grid->steward_phone : station->phone,
                text_in(grid->written.hours, lang)};
        }
    }
    const char *others =
        *n > 0 ? say_estates(catalogue, station->id, nullptr, lang, arena) : nullptr;
    if (others != nullptr) {
        all[(*n)++] =
            (struct grid_worker){others, text_in(station->name, lang), station->phone, ""};
    }
    return all;
}
