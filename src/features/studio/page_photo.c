#include "features/studio/page_photo.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/edit.h"

#define ID_PREFIX "upload"

/* Returns the set of the ids of the photos that other objects show. The caller owns it. */
static json_t *find_shown(const json_t *copy)
{
    const char *name;
    json_t *object, *shown = json_object();
    json_object_foreach((json_t *)copy, name, object)
    {
        if (json_object_get(object, "photo") != nullptr) {
            json_object_set_new(shown, json_word(object, "photo"), json_true());
        }
    }
    return shown;
}

/* Moves a page's inline picture into a photo object. The photo's id is derived from its data, so
 * saving the same picture again changes nothing. */
static void add_photo(json_t *copy, const char *kind, const json_t *page, const char *station)
{
    char id[CONTENT_NAME_MAX + 1];
    json_auto_t *photo = json_deep_copy(json_object_get(page, "photo"));
    json_auto_t *changed = json_copy((json_t *)page);
    SCOPED_FREE char *text = json_dumps(photo, JSON_COMPACT | JSON_SORT_KEYS);
    edit_make_id(ID_PREFIX, station, text, id);
    json_object_set_new(photo, "id", json_string(id));
    json_object_set_new(photo, "station", json_string(station));
    json_object_set_new(changed, "photo", json_string(id));
    if (copy_object(copy, "photo", id) == nullptr) {
        (void)copy_set(copy, &(struct thing){"photo", id, "", ""}, photo);
    }
    (void)copy_set(copy, &(struct thing){kind, json_word(page, "id"), "", ""}, changed);
}

static void add_photos(json_t *after, const char *kind, const char *station)
{
    json_auto_t *pages = copy_list(after, kind);
    for (size_t i = 0; i < json_array_size(pages); i++) {
        const json_t *page = json_array_get(pages, i);
        if (json_is_object(json_object_get(page, "photo"))) {
            add_photo(after, kind, page, station);
        }
    }
}

void page_photos_settle(const json_t *before, json_t *after, const char *station)
{
    json_auto_t *photos = copy_list(before, "photo");
    add_photos(after, "page", station);
    add_photos(after, "map", station);
    add_photos(after, "notice", station);
    add_photos(after, "look", station);
    add_photos(after, "series", station);
    json_t *shown = find_shown(before), *still_shown = find_shown(after);
    for (size_t i = 0; i < json_array_size(photos); i++) {
        const char *id = json_word(json_array_get(photos, i), "id");
        if (json_object_get(shown, id) != nullptr && json_object_get(still_shown, id) == nullptr &&
            str_starts(id, ID_PREFIX "-")) {
            (void)copy_set(after, &(struct thing){"photo", id, "", ""}, nullptr);
        }
    }
    json_decref(still_shown);
    json_decref(shown);
}
