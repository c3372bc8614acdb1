/* How event records refer to the content (core/store/reference.h). */
#include "core/store/reference.h"
#include "features/teams/content.h"

static const char *find_occasion(const struct reference_target *target)
{
    const struct occasion *found = catalogue_find_occasion(target->catalogue, target->id);
    return found != NULL ? text_in(found->name, target->lang) : NULL;
}

static const char *find_team(const struct reference_target *target)
{
    const struct team *found = catalogue_find_team(target->catalogue, target->id);
    return found != NULL ? text_in(found->name, target->lang) : NULL;
}

static const struct reference_row references[] = {
    {KIND(OCCASION),
     "SELECT station, programme, count(*), '' FROM recap WHERE minutes > 0 GROUP BY 1, 2",
     find_occasion, MSG_DANGLING_RECAPS},
    {KIND(TEAM),
     "SELECT r.station, t.team, count(*), '' FROM recap_team t JOIN recap r ON r.event = t.event"
     " GROUP BY 1, 2",
     find_team, MSG_DANGLING_RECAPS},
    {0},
};
const struct mechanism mechanism_recap_references = {.references = references};
