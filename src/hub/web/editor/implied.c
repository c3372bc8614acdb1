/* Handles content keys whose absence implies a value. The form shows the effective value, the saved
 * object means what the form showed, and an unchanged object gains no key. */
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/merge.h"
#include "hub/web/editor/sheet.h"

/* Returns the value that a missing `contact` key implies for an item that can be borrowed: no phone
 * number or name is asked for. */
static json_t *make_no_contact(void)
{
    return json_pack("{s:s, s:s}", "phone", "none", "name", "none");
}

/* In objects of the schemas `shapes`, the boolean `key` counts as true whenever the key `because`
 * is set. */
static const struct {
    const char *shapes, *key, *because;
} flags[] = {
    {"series room", "check_in", "collected"},
    {"series room", "check_in", "no_show_minutes"},
    {"request", "joinable", "on_the_way"},
    {"field", "required", "asked_if"},
};

/* Returns the flag that the object's other keys switch on, or NULL. */
static const char *find_implied_flag(const struct shape *shape, const json_t *object)
{
    for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++) {
        const json_t *value = json_object_get(object, flags[i].because);
        if (key_list_has(flags[i].shapes, shape->word) &&
            (json_is_true(value) || json_is_string(value) || json_integer_value(value) > 0)) {
            return flags[i].key;
        }
    }
    return nullptr;
}

/* Sets the key unless the object has it. Takes ownership of `value`. */
static void add_if_missing(json_t *object, const char *key, json_t *value)
{
    if (json_object_get(object, key) == nullptr) {
        json_object_set(object, key, value);
    }
    json_decref(value);
}

/* Removes the key again if the original object `seen` lacked it and its value is still the implied
 * one. Takes ownership of `implied`. */
static void keep_missing(json_t *object, const json_t *seen, const char *key, json_t *implied)
{
    if (json_object_get(seen, key) == nullptr &&
        json_equal(json_object_get(object, key), implied)) {
        json_object_del(object, key);
    }
    json_decref(implied);
}

void sheet_fill_implied_flag(const struct sheet *sheet, json_t *values, const char *path,
                             const struct shape *shape, const json_t *object)
{
    const char *key = find_implied_flag(shape, object);
    if (key != nullptr) {
        values_set(values, values_path(sheet->arena, path, key), "1");
    }
}

void sheet_read_implied_flag(struct level level, json_t *object)
{
    const char *key = find_implied_flag(level.shape, object);
    if (key != nullptr && find_implied_flag(level.shape, level.seen) != nullptr) {
        keep_missing(object, level.seen, key, json_true());
    }
}

json_t *sheet_add_implied(const struct sheet *sheet, const json_t *object)
{
    json_t *whole = json_deep_copy(object);
    if (sheet->kind == CONTENT_LENDABLE) {
        add_if_missing(whole, "contact", make_no_contact());
    }
    return whole;
}

void sheet_read_implied(const struct sheet *sheet, json_t *object)
{
    if (sheet->kind == CONTENT_LENDABLE && str_equal(json_word(object, "lent"), "scanned")) {
        add_if_missing(object, "contact", json_pack("{s:s}", "phone", "optional"));
        keep_missing(object, sheet->seen, "contact", make_no_contact());
    }
}
