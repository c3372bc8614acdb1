/* Describes how open postings refer to objects of the content (core/store/records/reference.h). */
#include "core/i18n/msg/content_checks.h"
#include "core/store/records/reference.h"
#include "features/wall/content.h"

static const char *find_wall(const struct reference_target *target)
{
    const struct wall *wall = catalogue_find_wall(target->catalogue, target->id);
    if (wall == nullptr) {
        return nullptr;
    }
    const struct page *page = catalogue_find_page(target->catalogue, wall->page);
    return page != nullptr ? text_in(page->name, target->lang) : wall->id;
}

static const char *find_photo(const struct reference_target *target)
{
    const struct photo *photo = catalogue_find_photo(target->catalogue, target->id);
    return photo != nullptr ? text_in(photo->name, target->lang) : nullptr;
}

static const struct reference_row references[] = {
    {KIND(WALL),
     "SELECT station, wall, count(*), '' FROM posting"
     " WHERE ended_at = 0 AND is_removed = 0 GROUP BY 1, 2",
     find_wall, MSG_DANGLING_POSTINGS},
    {KIND(PHOTO),
     "SELECT station, said ->> 'photo', count(*), '' FROM posting"
     " WHERE is_removed = 0 AND said ->> 'photo' <> '' GROUP BY 1, 2",
     find_photo, MSG_DANGLING_PHOTOS},
    {0},
};
const struct mechanism mechanism_wall_references = {.references = references};
