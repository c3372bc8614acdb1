/* Lists the content that the people on the roster refer to (core/store/records/reference.h). */
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"
#include "features/roster/content.h"

static const char *find_post(const struct reference_target *target)
{
    const struct roster *roster = catalogue_find_roster(target->catalogue, target->station);
    const struct roster_term *post =
        roster != nullptr ? roster_find_term(roster->posts, target->id) : nullptr;
    return post != nullptr ? text_in(post->name, target->lang) : nullptr;
}

static const struct reference_row references[] = {
    {KIND(ROSTER),
     "SELECT station, notes ->> 'post', count(*), '' FROM roster_card"
     " WHERE ended_at = 0 AND pending = 0 AND notes ->> 'post' <> '' GROUP BY 1, 2",
     find_post, MSG_DANGLING_POSTS},
    {KIND(GRID),
     "SELECT station, notes ->> 'grid', count(*), '' FROM roster_card"
     " WHERE ended_at = 0 AND pending = 0 AND notes ->> 'post' <> ''"
     " AND coalesce(notes ->> 'estate', '') = '' GROUP BY 1, 2",
     reference_find_grid, MSG_DANGLING_POSTS},
    {KIND(ESTATE),
     "SELECT station, notes ->> 'estate', count(*), '' FROM roster_card"
     " WHERE ended_at = 0 AND pending = 0 AND notes ->> 'post' <> '' GROUP BY 1, 2",
     reference_find_estate, MSG_DANGLING_POSTS},
    {0},
};
const struct mechanism mechanism_roster_references = {.references = references};
