/* Lists the content that open reports about amenities refer to (core/store/records/reference.h). */
#include "core/domain/request_sql.h"
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"
#include "features/riders/amenity.h"

static const char *find_amenity(const struct reference_target *target)
{
    const struct amenity *found =
        catalogue_find_amenity(target->catalogue, target->id + sizeof AMENITY_SPOT - 1);
    return found != nullptr ? text_in(found->name, target->lang) : nullptr;
}

static const struct reference_row references[] = {
    {KIND(AMENITY),
     "SELECT s.station, s.spot, count(*), '' FROM request r JOIN sighting s ON s.op = r.op"
     " WHERE " REQUEST_IS_OPEN " AND s.spot LIKE '" AMENITY_SPOT "%' GROUP BY 1, 2",
     find_amenity, MSG_DANGLING_REPAIRS},
    {0},
};
const struct mechanism mechanism_amenity_references = {.references = references};
