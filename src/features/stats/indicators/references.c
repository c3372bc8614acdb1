/* Describes how manual entries, monthly snapshots and map pins refer to objects of the content
 * (core/store/records/reference.h). */
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"
#include "features/stats/indicators/content.h"

static const char *find_figure(const struct reference_target *target)
{
    const struct figure *found =
        catalogue_find_figure(target->catalogue, target->station, target->id);
    return found != nullptr ? text_in(found->name, target->lang) : nullptr;
}

static const char *find_map(const struct reference_target *target)
{
    const struct map *found = catalogue_find_map(target->catalogue, target->station, target->id);
    return found != nullptr ? text_in(found->name, target->lang) : nullptr;
}

static const struct reference_row references[] = {
    {KIND(FIGURE),
     "SELECT station, figure, count(*), '' FROM (SELECT station, figure FROM supplement"
     " UNION ALL SELECT station, figure FROM census WHERE grid = '') AS used GROUP BY 1, 2",
     find_figure, MSG_DANGLING_FIGURES},
    {KIND(MAP),
     "SELECT c.body ->> 'station', p.map, count(*), '' FROM map_pin p"
     " JOIN content c ON c.kind = 'map' AND c.id = p.map GROUP BY 1, 2",
     find_map, MSG_DANGLING_PINS},
    {0},
};
const struct mechanism mechanism_figures_references = {.references = references};
