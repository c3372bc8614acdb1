#include "core/content/diff/later_keys.h"

#include <assert.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/places.h"
#include "core/content/catalogue/week_json.h"

/* The keys that the studio's kinds have gained since release 9652cf89. Kiosks tell the hub how many
 * of them they know, so add a new one at the end and never remove one. test_later_keys fails
 * until a new key is here. */
static const struct later_key keys[] = {
    {"amenity", "subjects"},
    {"gift", "closes"},
    {"series", "subjects"},
    {"series", "by_phone"},
    {"series", "kiosk_places"},
    {"station", "not_on_phone"},
    {"station", "confirm_phones"},
    /* Release 78d5200c ends here. */
    /* Without these two, a kiosk shows a moved session at its usual location. */
    {"change", "where"},
    {"change", "room"},
    /* Release 110ee341 ends here. */
    /* An older kiosk still offers the look-up by phone number, which the hub refuses. It lists a
     * declined form, and shows a poster as a plain notice. */
    {"station", "no_phone_lookup"},
    {"station", "week"},
    {"station", "declines"},
    {"notice", "photo"},
    {"notice", "series"},
    /* No kiosk edits an estate, but the hub must know which kiosks lack the labels. */
    {"estate", "labels"},
    /* Release 8f451ba1 ends here. */
    /* An older kiosk shows a closure only as a notice, and takes a duty by phone for one at the
     * station. */
    {"notice", "closure"},
    {"duty", "attends"},
    /* Release 980583e1 ends here. */
    {"duty", "during"},
    {"change", "during"},
    {"estate", "buildings.typed_doors"},
    /* An older kiosk ignores these, so a tile with `holds` opens the whole list of services. */
    {"station", "lacks"},
    {"station", "nearest"},
    {"series", "also_in"},
    {"menu", "items.holds"},
    {"season", "items.holds"},
    /* Release bcb53ca8 ends here. */
    /* An older kiosk limits diners as it does other visitors, and does not ask the question. */
    {"series", "meals"},
    {"series", "question"},
    {"amenity", "essential"},
};

size_t later_keys_count(void)
{
    return sizeof keys / sizeof keys[0];
}

const struct later_key *later_key_at(size_t n)
{
    assert(n < later_keys_count());
    return &keys[n];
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

/* An older kiosk would take a building without counts for a house, and ask for no door. With these
 * counts it offers the usual doors, and a visitor gives any other in words. */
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
        if (str_equal(keys[i].kind, kind) && str_equal(keys[i].path, "week")) {
            week_fill_older_keys(object);
        }
        if (str_equal(keys[i].kind, kind) && str_equal(keys[i].path, "buildings.typed_doors")) {
            list_typed_doors(object);
        }
        /* An older kiosk would take a night shift without hours for one of the whole day. */
        if (str_equal(kind, "duty") && str_equal(keys[i].path, "during") &&
            json_object_get(object, "starts") == NULL && remove_path(object, "overnight")) {
            has_removed = true;
        }
        if (str_equal(keys[i].kind, kind) && remove_path(object, keys[i].path)) {
            has_removed = true;
        }
    }
    return has_removed;
}
