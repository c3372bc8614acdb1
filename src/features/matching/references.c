/* How assigned requests refer to the content (core/store/reference.h). */
#include "core/domain/request_sql.h"
#include "core/store/reference.h"
#include "features/matching/content.h"

static const char *find_partner(const struct reference_target *target)
{
    const struct partner *found = catalogue_find_partner(target->catalogue, target->id);
    return found != NULL ? text_in(found->name, target->lang) : NULL;
}

static const struct reference_row references[] = {
    {KIND(PARTNER),
     "SELECT k.station, o.partner, count(*), '' FROM request r JOIN kiosk k ON k.id = r.kiosk"
     " JOIN need_order o ON o.ticket = r.ticket WHERE " REQUEST_IS_OPEN " GROUP BY 1, 2",
     find_partner, MSG_DANGLING_ORDERS},
    {KIND(PARTNER),
     "SELECT k.station, j.party, count(*), '' FROM job j JOIN request r ON r.ticket = j.ticket"
     " JOIN kiosk k ON k.id = r.kiosk WHERE j.is_current = 1 AND j.party <> ''"
     " AND j.state IN('passed', 'accepted') GROUP BY 1, 2",
     find_partner, MSG_DANGLING_ORDERS},
    {0},
};
const struct mechanism mechanism_need_references = {.references = references};
