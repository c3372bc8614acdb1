/* Describes how wardens (building heads) refer to objects of the content
 * (core/store/records/reference.h). */
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"

static const struct reference_row references[] = {
    {KIND(ESTATE),
     "SELECT m.station, w.building || ' ' || w.estate, count(*), group_concat(m.name, ', ')"
     " FROM warden w JOIN member m ON m.id = w.member WHERE m.is_active = 1"
     " GROUP BY m.station, w.estate, w.building",
     reference_find_building, MSG_DANGLING_WARDENS},
    {0},
};
const struct mechanism mechanism_warden_references = {.references = references};
