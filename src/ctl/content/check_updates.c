/* Lists the corrections of the shipped content that a content directory lacks. */
#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/setup.h"
#include "ctl/content/check.h"
#include "service/registry/features.h"
#include "service/updates/updates.h"

static json_t *copy_station(const json_t *all, const char *station)
{
    json_t *copy = json_object(), *object;
    const char *name;
    json_object_foreach((json_t *)all, name, object)
    {
        const char *of = json_word(object, copy_is_of_kind(name, "station") ? "id" : "station");
        if (of[0] == '\0' || str_equal(of, station)) {
            json_object_set(copy, name, object);
        }
    }
    return copy;
}

static const char *say_key(const struct wording *wording, const struct update_object *object,
                           const struct thing *thing)
{
    if (object->of->own == nullptr) {
        return text_get(wording->lang, MSG_CONTENT_UPDATE_ADDED);
    }
    if (thing->item[0] == '\0') {
        return thing->key;
    }
    return arena_printf(wording->arena, KEY_ORDER ".%s%s%s", thing->item,
                        thing->key[0] != '\0' ? "." : "", thing->key);
}

/* Names an object and its changed keys, as in "requests/home-repair (fields, urgencies)". */
static const char *say_object(const struct wording *wording, const struct update_object *object)
{
    struct arena *arena = wording->arena;
    const char *keys = "";
    for (const struct update_change *one = object->changes; one != nullptr; one = one->next) {
        const char *key = say_key(wording, object, &one->thing);
        keys = arena_printf(
            arena, "%s%s%s", keys, keys[0] != '\0' ? ", " : "",
            one->has_clash ? text_fmt(arena, wording->lang, MSG_CONTENT_UPDATE_CHECK_CLASH, key)
                           : key);
    }
    return arena_printf(arena, "%s/%s (%s)", object->of->example->section->key, object->of->id,
                        keys);
}

static const char *say_update(const struct updates *updates, const struct update *update)
{
    constexpr int OBJECTS_MOST = 6;
    const struct wording *wording = &updates->wording;
    const char *parts[OBJECTS_MOST];
    size_t n = 0;
    for (const struct update_object *one = updates->objects; one != nullptr; one = one->next) {
        if (str_equal(one->of->update, update->key) && n++ < OBJECTS_MOST) {
            parts[n - 1] = say_object(wording, one);
        }
    }
    const char *list =
        text_join(wording->arena, wording->lang, parts, n < OBJECTS_MOST ? n : OBJECTS_MOST);
    if (n > OBJECTS_MOST) {
        list = text_fmt(wording->arena, wording->lang, MSG_EDIT_AND_MORE, list,
                        text_number(wording->arena, (int64_t)n));
    }
    return text_fmt(wording->arena, wording->lang, MSG_CONTENT_UPDATE_CHECK_LINE,
                    update->name[wording->lang], list);
}

void checked_print_updates(const struct checked *checked, const char *dir, day_number today,
                           enum lang lang, struct arena *arena)
{
    struct editions editions;
    json_auto_t *all = copy_of_rows(checked->rows, checked->rows_len);
    json_auto_t *stations = copy_list(all, "station");
    enum status status = editions_read(mechanisms, today, lang, arena, &editions);
    int64_t n = 0;
    for (size_t i = 0; status == OK && i < json_array_size(stations); i++) {
        struct updates updates;
        const char *station = json_word(json_array_get(stations, i), "id");
        json_auto_t *content = copy_station(all, station);
        bool with_shared = i == 0 && !checked->report.has_in_force;
        status = updates_list(&editions, station, content, lang, &updates);
        for (const struct update *one = updates.all; status == OK && one != nullptr;
             one = one->next) {
            if (!one->is_declined && (with_shared || !one->is_shared)) {
                printf("%s: %s%s%s\n", dir, one->is_shared ? "" : station,
                       one->is_shared ? "" : ": ", say_update(&updates, one));
                n++;
            }
        }
        updates_fini(&updates);
    }
    if (n > 0) {
        printf("%s: %s\n", dir,
               text_fmt(arena, lang, MSG_CONTENT_UPDATE_CHECK_SUM, text_number(arena, n),
                        arena_printf(arena, "%s/kiosk-config", editions.ways[0].folder)));
    }
    editions_fini(&editions);
}
