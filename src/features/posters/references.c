/* Lists the content that posters refer to (core/store/records/reference.h). */
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"
#include "features/posters/poster.h"

static const char *find_place(const struct reference_target *target)
{
    return poster_name_place(target->catalogue, target->station, target->id, target->lang,
                             target->arena);
}

static const struct reference_row references[] = {
    {KIND(ESTATE) | KIND(ROAD),
     "SELECT station, spot, count(*), '' FROM poster WHERE revoked_at = 0 AND spot <> ''"
     " GROUP BY 1, 2",
     find_place, MSG_DANGLING_POSTERS},
    {0},
};
const struct mechanism mechanism_poster_references = {.references = references};
