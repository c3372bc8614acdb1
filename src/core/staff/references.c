/* How staff accounts and kiosks refer to the content (core/store/records/reference.h). */
#include "core/domain/member_sql.h"
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"

static const struct reference_row references[] = {
    {KIND(GRID),
     "SELECT m.station, g.value, count(*), group_concat(m.name, ', ') FROM member m,"
     " json_each('[' || replace(json_quote(m.grids), ' ', '\",\"') || ']') g"
     " WHERE m.is_active = 1 AND m." MEMBER_IS_STAFF_SQL " GROUP BY 1, 2",
     reference_find_grid, MSG_DANGLING_GRID_STAFF},
    {KIND(STATION),
     "SELECT station, station, count(*), group_concat(name, ', ') FROM member"
     " WHERE is_active = 1 GROUP BY 1",
     reference_find_station, MSG_DANGLING_STATION_STAFF},
    {KIND(STATION),
     "SELECT station, station, count(*), group_concat(id || coalesce(' (' || (SELECT"
     " nullif(value, '') FROM setting WHERE key = 'kiosk_name.' || kiosk.id) || ')', ''), ', ')"
     " FROM kiosk"
     " WHERE state = 'active' GROUP BY 1",
     reference_find_station, MSG_DANGLING_KIOSKS},
    {0},
};
const struct mechanism mechanism_member_references = {.references = references};
