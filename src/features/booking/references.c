/* How today's queue numbers refer to the content (core/store/reference.h). */
#include "core/store/reference.h"

static const char *find_queue(const struct reference_target *target)
{
    const struct queue *found = catalogue_find_queue(target->catalogue, target->id);
    return found != NULL ? text_in(found->name, target->lang) : NULL;
}

static const struct reference_row references[] = {
    {KIND(QUEUE),
     "SELECT station, queue, count(*), '' FROM queue_number WHERE called_at = 0"
     " AND (at + 28800) / 86400 = (?1 + 28800) / 86400 GROUP BY 1, 2",
     find_queue, MSG_DANGLING_QUEUE},
    {0},
};
const struct mechanism mechanism_queue_references = {.references = references};
