/* Lists the content that open requests refer to (core/store/records/reference.h). */
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"

static const char *find_kind(const struct reference_target *target)
{
    const struct request_kind *found = catalogue_find_request(target->catalogue, target->id);
    const struct station *station = catalogue_find_station(target->catalogue, target->station);
    for (size_t i = 0; station != nullptr && i < station->declines_len; i++) {
        found = str_equal(station->declines[i], target->id) ? nullptr : found;
    }
    return found != nullptr ? text_in(found->shown, target->lang) : nullptr;
}

static const char *find_helper(const struct reference_target *target)
{
    const struct staff *found = catalogue_find_staff(target->catalogue, target->id);
    return found != nullptr ? text_in(found->name, target->lang) : nullptr;
}

static const struct reference_row references[] = {
    {KIND(REQUEST) | KIND(JOT),
     "SELECT k.station, r.kind, count(*), ''"
     " FROM request r JOIN kiosk k ON k.id = r.kiosk WHERE " REQUEST_IS_OPEN " GROUP BY 1, 2",
     find_kind, MSG_DANGLING_REQUESTS},
    {KIND(GRID),
     "SELECT k.station, r.grid, count(*), ''"
     " FROM request r JOIN kiosk k ON k.id = r.kiosk WHERE " REQUEST_IS_OPEN " GROUP BY 1, 2",
     reference_find_grid, MSG_DANGLING_GRID_REQUESTS},
    {KIND(CALENDAR),
     "SELECT k.station, (r.due_at + 28800) / 86400, count(*), ''"
     " FROM request r JOIN kiosk k ON k.id = r.kiosk WHERE " REQUEST_IS_OPEN
     " AND r.due_at > ?1 GROUP BY 1, 2",
     reference_find_working_day, MSG_DANGLING_DUE},
    {KIND(CALENDAR),
     "SELECT k.station, (r.agreed_at + 28800) / 86400, count(*), ''"
     " FROM request r JOIN kiosk k ON k.id = r.kiosk WHERE " REQUEST_IS_OPEN
     " AND r.agreed_until > ?1 GROUP BY 1, 2",
     reference_find_working_day, MSG_DANGLING_VISITS},
    {KIND(STAFF),
     "SELECT k.station, r.owner, count(*), '' FROM request r JOIN kiosk k ON k.id = r.kiosk"
     " WHERE " REQUEST_IS_OPEN " AND NOT EXISTS (SELECT 1 FROM member m WHERE m.id = r.owner)"
     " GROUP BY 1, 2",
     find_helper, MSG_DANGLING_HELPERS},
    {0},
};
const struct mechanism mechanism_request_references = {.references = references};
