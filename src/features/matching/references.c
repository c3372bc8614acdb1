/* Lists the content that assigned requests refer to (core/store/records/reference.h). */
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/neighbours.h"
#include "core/store/records/reference.h"
#include "features/matching/content.h"

static const char *find_partner(const struct reference_target *target)
{
    const struct partner *found = catalogue_find_partner(target->catalogue, target->id);
    return found != nullptr ? text_in(found->name, target->lang) : nullptr;
}

static const char *find_help(const struct reference_target *target)
{
    const struct help *found = catalogue_find_help(target->catalogue, target->id);
    return found != nullptr ? text_in(found->name, target->lang) : nullptr;
}

/* Returns the title of the kiosk pages that show this sort of offer, or NULL if they are switched
 * off. `target->id` is the sort. The pages for the sort "job" can be switched off separately. */
static const char *find_pages(const struct reference_target *target)
{
    const struct matching *matching = catalogue_find_matching(target->catalogue, target->station);
    bool is_job = str_equal(target->id, "job");
    if (matching == nullptr || (is_job && matching->jobs.days == 0)) {
        return nullptr;
    }
    return text_get(target->lang, is_job ? MSG_MATCHING_JOBS : MSG_MATCHING_TITLE);
}

#define OFFER_STANDS " WHERE o.is_ended = 0 AND o.until > ?1 GROUP BY 1, 2"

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
    {KIND(PARTNER), "SELECT o.station, o.partner, count(*), '' FROM offer o" OFFER_STANDS,
     find_partner, MSG_DANGLING_OFFERS},
    {KIND(HELP),
     "SELECT o.station, k.value, count(*), '' FROM offer o,"
     " json_each('[' || replace(json_quote(o.kinds), '.', '\",\"') || ']') k" OFFER_STANDS,
     find_help, MSG_DANGLING_OFFERS},
    {KIND(MATCHING),
     "SELECT o.station, CASE WHEN o.sort = 'job' THEN 'job' ELSE '' END, count(*), ''"
     " FROM offer o" OFFER_STANDS,
     find_pages, MSG_DANGLING_OFFERS},
    {0},
};
const struct mechanism mechanism_need_references = {.references = references};
