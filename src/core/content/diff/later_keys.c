#include "core/content/diff/later_keys.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/places.h"

/* In the order in which the releases gained them. Stored ops depend on it, so it never changes. */
static const struct {
    const char *kind;
    const char *path; /* keys with dots between them; it leads through every entry of a list */
} keys[] = {
    {"amenity", "subjects"},
    {"gift", "closes"},
    {"series", "subjects"},
    {"series", "by_phone"},
    {"series", "kiosk_places"},
    {"station", "not_on_phone"},
    {"station", "confirm_phones"},
    {"change", "where"},
    {"change", "room"},
    {"station", "no_phone_lookup"},
    {"station", "week"},
    {"station", "declines"},
    {"notice", "photo"},
    {"notice", "series"},
    {"estate", "labels"},
    {"notice", "closure"},
    {"duty", "attends"},
    {"duty", "during"},
    {"change", "during"},
    {"estate", "buildings.typed_doors"},
    {"station", "lacks"},
    {"station", "nearest"},
    {"series", "also_in"},
    {"menu", "items.holds"},
    {"season", "items.holds"},
    {"series", "meals"},
    {"series", "question"},
    {"amenity", "essential"},
};

size_t later_keys_count(void)
{
    return sizeof keys / sizeof keys[0];
}

bool later_keys_concern(const char *kind, size_t known)
{
    for (size_t i = known; i < later_keys_count(); i++) {
        if (str_equal(keys[i].kind, kind)) {
            return true;
        }
    }
    return false;
}

static bool remove_path(json_t *value, const char *path)
{
    bool has_removed = false;
    size_t len = strcspn(path, ".");
    for (size_t i = 0; i < json_array_size(value); i++) {
        has_removed = remove_path(json_array_get(value, i), path) || has_removed;
    }
    if (!json_is_object(value)) {
        return has_removed;
    }
    return path[len] == '\0' ? json_object_del(value, path) == 0
                             : remove_path(json_object_getn(value, path, len), path + len + 1);
}

/* Those hubs sent these counts in place of `typed_doors`. */
static void list_typed_doors(json_t *estate)
{
    const json_t *runs = json_object_get(estate, "buildings");
    for (size_t i = 0; i < json_array_size(runs); i++) {
        json_t *run = json_array_get(runs, i);
        if (json_is_true(json_object_get(run, "typed_doors"))) {
            json_object_set_new(run, "units", json_integer(TYPED_DOORS_UNITS));
            json_object_set_new(run, "floors", json_integer(TYPED_DOORS_FLOORS));
            json_object_set_new(run, "rooms", json_integer(TYPED_DOORS_ROOMS));
        }
    }
}

bool later_keys_remove(const char *kind, json_t *object, size_t known)
{
    bool has_removed = false;
    for (size_t i = known; i < later_keys_count(); i++) {
        if (str_equal(keys[i].kind, kind) && str_equal(keys[i].path, "buildings.typed_doors")) {
            list_typed_doors(object);
        }
        /* They also withheld `overnight` from a duty without hours. */
        if (str_equal(kind, "duty") && str_equal(keys[i].path, "during") &&
            json_object_get(object, "starts") == nullptr && remove_path(object, "overnight")) {
            has_removed = true;
        }
        if (str_equal(keys[i].kind, kind) && remove_path(object, keys[i].path)) {
            has_removed = true;
        }
    }
    return has_removed;
}
