/* Lists the content that open loans refer to (core/store/records/reference.h). */
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"
#include "features/lending/content.h"

static const char *find_item(const struct reference_target *target)
{
    const struct lendable *found = catalogue_find_lendable(target->catalogue, target->id);
    return found != nullptr ? text_in(found->article.name, target->lang) : nullptr;
}

static const struct reference_row references[] = {
    {KIND(LENDABLE),
     "SELECT station, item, count(*), '' FROM loan"
     " WHERE returned_at IS NULL AND is_lost = 0 GROUP BY 1, 2",
     find_item, MSG_DANGLING_LOANS},
    {KIND(CALENDAR),
     "SELECT station, (due_at + 28800) / 86400, count(*), '' FROM loan"
     " WHERE returned_at IS NULL AND is_lost = 0 AND due_at > ?1 GROUP BY 1, 2",
     reference_find_working_day, MSG_DANGLING_LOANS_DUE},
    {0},
};
const struct mechanism mechanism_thing_references = {.references = references};
