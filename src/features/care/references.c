/* How open care files refer to the content (core/store/records/reference.h). */
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"
#include "features/care/content.h"

static const char *find_kind(const struct reference_target *target)
{
    const struct care_plan *plan = catalogue_find_care(target->catalogue, target->station);
    const struct care_kind *kind = plan != nullptr ? care_find_kind(plan, target->id) : nullptr;
    return kind != nullptr ? text_in(kind->name, target->lang) : nullptr;
}

static const struct reference_row references[] = {
    {KIND(CARE),
     "SELECT f.station, r.kind, count(*), '' FROM care_rhythm r"
     " JOIN care_file f ON f.person = r.person JOIN resident p ON p.id = f.person"
     " WHERE f.closed_at = 0 AND p.state NOT IN('moved', 'died') GROUP BY 1, 2",
     find_kind, MSG_DANGLING_CARE},
    {0},
};
const struct mechanism mechanism_care_references = {.references = references};
