/* The content editor's checkboxes for "fire" and "danger to life". If the content lacks these keys,
 * their values are inferred. The checkboxes show the effective value, and an entry that is saved
 * unchanged gains no key. */
#include "base/str.h"
#include "core/content/catalogue/inferred.h"
#include "core/content/diff/copy.h"
#include "features/sensors/content.h"
#include "hub/web/editor/sheet.h"

static bool is_event(const struct shape *shape)
{
    return str_equal(shape->word, "sensor_event");
}

/* Returns the key of the "fire" or "danger to life" checkbox for objects of this schema (shape), or
 * NULL if they have none. */
static const char *find_key(const struct shape *shape)
{
    if (is_event(shape)) {
        return "fire";
    }
    if (str_equal(shape->word, "urgency")) {
        return KEY_DANGER_TO_LIFE;
    }
    return nullptr;
}

static bool is_in_force(const struct sheet *sheet, const struct shape *shape, const json_t *object)
{
    if (!is_event(shape)) {
        return inferred_is_danger(object);
    }
    return str_equal(json_word(object, "means"), "alarm") &&
           sensor_event_is_fire(sheet_top(sheet).seen, object);
}

void sheet_fill_danger(const struct sheet *sheet, json_t *values, const char *path,
                       const struct shape *shape, const json_t *object)
{
    if (find_key(shape) != nullptr && is_in_force(sheet, shape, object)) {
        values_set(values, values_path(sheet->arena, path, find_key(shape)), "1");
    }
}

void sheet_read_danger(const struct sheet *sheet, struct level entry, json_t *object)
{
    const char *key = find_key(entry.shape);
    if (key == nullptr) {
        return;
    }
    bool is_ticked = json_is_true(json_object_get(object, key));
    bool was_ticked = is_in_force(sheet, entry.shape, entry.seen);
    if (is_ticked && was_ticked && json_object_get(entry.seen, key) == nullptr) {
        json_object_del(object, key);
        if (json_equal(object, entry.seen)) {
            return;
        }
    }
    if (is_ticked || was_ticked) {
        json_object_set_new(object, key, json_boolean(is_ticked));
    }
}
