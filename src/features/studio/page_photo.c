#include "features/studio/page_photo.h"

#include <stdlib.h>

#include "base/str.h"
#include "core/content/diff/edit.h"

#define ID_PREFIX "upload"

static bool is_shown(const json_t *copy, const char *photo)
{
    const char *name;
    json_t *object;
    json_object_foreach((json_t *)copy, name, object)
    {
        if (str_starts(name, "page/") && str_equal(json_word(object, "photo"), photo)) {
            return true;
        }
    }
    return false;
}

/* The id follows from what the photo is, so saving the same picture again changes nothing. */
static void add_photo(json_t *copy, const json_t *page, const char *station)
{
    char id[CONTENT_NAME_MAX + 1];
    json_t *photo = json_deep_copy(json_object_get(page, "photo"));
    json_t *changed = json_copy((json_t *)page);
    char *text = json_dumps(photo, JSON_COMPACT | JSON_SORT_KEYS);
    edit_make_id(ID_PREFIX, station, text, id);
    json_object_set_new(photo, "id", json_string(id));
    json_object_set_new(photo, "station", json_string(station));
    json_object_set_new(changed, "photo", json_string(id));
    if (copy_object(copy, "photo", id) == NULL) {
        (void)copy_set(copy, &(struct thing){"photo", id, "", ""}, photo);
    }
    (void)copy_set(copy, &(struct thing){"page", json_word(page, "id"), "", ""}, changed);
    free(text);
    json_decref(changed);
    json_decref(photo);
}

void page_photos_settle(const json_t *before, json_t *after, const char *station)
{
    json_t *pages = copy_list(after, "page"), *photos = copy_list(before, "photo");
    for (size_t i = 0; i < json_array_size(pages); i++) {
        const json_t *page = json_array_get(pages, i);
        if (json_is_object(json_object_get(page, "photo"))) {
            add_photo(after, page, station);
        }
    }
    for (size_t i = 0; i < json_array_size(photos); i++) {
        const char *id = json_word(json_array_get(photos, i), "id");
        if (str_starts(id, ID_PREFIX "-") && is_shown(before, id) && !is_shown(after, id)) {
            (void)copy_set(after, &(struct thing){"photo", id, "", ""}, NULL);
        }
    }
    json_decref(photos);
    json_decref(pages);
}
