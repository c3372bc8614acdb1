#include "core/content/diff/later_keys.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/places.h"

/* The newer content keys, in the order in which releases added them. Stored ops depend on this
 * order, so it must never change. */
static const struct {
    const char *kind;
    /* Keys joined by dots. Where the path meets a list, it applies to every entry. */
    const char *path;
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

/* Gives buildings with `typed_doors` the fixed counts of units, floors and rooms that hubs up to
 * release 0.8 sent to older kiosks instead of that key. */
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
        /* Hubs that withheld a duty's key `during` from older kiosks also withheld `overnight` if
         * the duty had no hours of its own. */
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
