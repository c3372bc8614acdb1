/* How open postings refer to the content (core/store/reference.h). */
#include "core/store/reference.h"
#include "features/wall/content.h"

static const char *find_wall(const struct reference_target *target)
{
    const struct wall *wall = catalogue_find_wall(target->catalogue, target->id);
    if (wall == NULL) {
        return NULL;
    }
    const struct page *page = catalogue_find_page(target->catalogue, wall->page);
    return page != NULL ? text_in(page->name, target->lang) : wall->id;
}

static const struct reference_row references[] = {
    {KIND(WALL),
     "SELECT station, wall, count(*), '' FROM posting"
     " WHERE ended_at = 0 AND is_removed = 0 GROUP BY 1, 2",
     find_wall, MSG_DANGLING_POSTINGS},
    {0},
};
const struct mechanism mechanism_wall_references = {.references = references};
