#include "core/content/diff/difference.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/content/diff/privacy.h"

/* Of an object by its name in a copy; points into `name` and `kind`. */
static struct thing thing_of_name(const char *name, char kind[THING_NAME_SIZE])
{
    size_t len = strcspn(name, "/");
    (void)snprintf(kind, THING_NAME_SIZE, "%.*s", (int)len, name);
    return (struct thing){kind, name + len + 1, "", ""};
}

static const char *station_of(const struct thing *thing, const json_t *object)
{
    return json_word(object, thing_kind(thing) == CONTENT_STATION ? "id" : "station");
}

json_t *copy_within(const json_t *copy, const json_t *other)
{
    json_t *within = json_object(), *object;
    const char *name;
    json_object_foreach((json_t *)copy, name, object)
    {
        char kind[THING_NAME_SIZE];
        struct thing thing = thing_of_name(name, kind);
        const char *station = station_of(&thing, object);
        if (thing_kind(&thing) != CONTENT_PICTURE &&
            (station[0] == '\0' || copy_object(other, "station", station) != NULL)) {
            json_object_set(within, name, object);
        }
    }
    return within;
}

/* ---- keys ---- */

static bool is_equal(const json_t *a, const json_t *b)
{
    return a == b || json_equal(a, b);
}

static void compare_keys(struct thing thing, const json_t *was, const json_t *now, json_t *others)
{
    json_t *keys = json_copy((json_t *)now), *value;
    json_object_update(keys, (json_t *)was);
    /* No file says these. */
    json_object_del(keys, KEY_PLACE);
    json_object_del(keys, "known_until");
    json_object_foreach(keys, thing.key, value)
    {
        struct edit edit = {thing, json_object_get(was, thing.key),
                            json_object_get(now, thing.key)};
        if (!is_equal(edit.was, edit.now)) {
            edit_append(others, &edit);
        }
    }
    json_decref(keys);
}

/* ---- order ---- */

/* By station, the ids of a kind in their order. The caller's. */
static json_t *places_of(const json_t *copy, const char *kind)
{
    json_t *list = copy_list(copy, kind), *places = json_object();
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *object = json_array_get(list, i);
        const char *station = station_of(&(struct thing){.kind = kind}, object);
        if (json_object_get(places, station) == NULL) {
            json_object_set_new(places, station, json_array());
        }
        json_array_append(json_object_get(places, station), json_object_get(object, "id"));
    }
    json_decref(list);
    return places;
}

static void compare_places(const json_t *before, const json_t *after, const char *kind,
                           json_t *others)
{
    json_t *was = places_of(before, kind), *now = places_of(after, kind), *ids;
    const char *station;
    json_object_foreach(now, station, ids)
    {
        struct edit edit = {{kind, station, "", KEY_PLACE}, json_object_get(was, station), ids};
        if (!ids_are_in_order(edit.was, edit.now)) {
            edit_append(others, &edit);
        }
    }
    json_decref(was);
    json_decref(now);
}

/* ---- all ---- */

static bool keeps_privacy(const json_t *before, const json_t *after, const struct thing *thing)
{
    return privacy_find_loss(NULL, copy_object(before, thing->kind, thing->id),
                             copy_object(after, thing->kind, thing->id))
               .kind == PRIVACY_KEPT;
}

static bool has_bytes(const json_t *before, const json_t *after, const struct thing *thing)
{
    enum content_kind kind = thing_kind(thing);
    return kind == CONTENT_PHOTO || kind == CONTENT_SOUNDS ||
           (kind == CONTENT_PLAN &&
            !str_equal(json_word(copy_object(before, thing->kind, thing->id), "picture"),
                       json_word(copy_object(after, thing->kind, thing->id), "picture")));
}

static struct differences sort_differences(const struct mechanism *const *features,
                                           const json_t *before, const json_t *after,
                                           bool is_to_publish)
{
    struct differences found = {json_array(), json_array()};
    json_t *edits = edits_between(features, before, after), *edited = json_copy((json_t *)before),
           *object;
    const char *name;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        /* The bytes of a picture travel only with a load. */
        bool is_daily =
            edit_is_of_studio(features, &edit) ||
            (is_to_publish && edit_is_daily(features, &edit) &&
             !has_bytes(before, after, &edit.thing) && keeps_privacy(before, after, &edit.thing));
        if (is_daily || edit.thing.key[0] == '\0') {
            edit_append(is_daily ? found.daily : found.others, &edit);
            (void)edit_apply(edited, &edit);
        }
    }
    /* What is still different then, no edit can say. */
    json_object_foreach(edited, name, object)
    {
        char kind[THING_NAME_SIZE];
        compare_keys(thing_of_name(name, kind), object, json_object_get(after, name), found.others);
    }
#define WORD(name, word) word,
    static const char *const kinds[] = {CONTENT_KIND_LIST(WORD)};
#undef WORD
    for (int kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        if (kind != CONTENT_CALENDAR) { /* years have an order of their own */
            compare_places(before, after, kinds[kind], found.others);
        }
    }
    json_decref(edited);
    json_decref(edits);
    return found;
}

struct differences differences_between(const struct mechanism *const *features,
                                       const json_t *before, const json_t *after)
{
    return sort_differences(features, before, after, false);
}

struct differences differences_to_publish(const struct mechanism *const *features,
                                          const json_t *before, const json_t *after)
{
    return sort_differences(features, before, after, true);
}

void differences_fini(struct differences *differences)
{
    json_decref(differences->daily);
    json_decref(differences->others);
    *differences = (struct differences){0};
}

bool difference_is_in(const json_t *copy, const struct edit *edit)
{
    const struct thing *thing = &edit->thing;
    if (thing->key[0] == '\0') {
        return edit_is_in(copy, edit);
    }
    if (!str_equal(thing->key, KEY_PLACE)) {
        return is_equal(json_object_get(copy_object(copy, thing->kind, thing->id), thing->key),
                        edit->now);
    }
    json_t *places = places_of(copy, thing->kind);
    bool is = ids_are_in_order(json_object_get(places, thing->id), edit->now);
    json_decref(places);
    return is;
}

const char *difference_station(const json_t *copy, const struct edit *edit)
{
    return str_equal(edit->thing.key, KEY_PLACE) ? edit->thing.id : edit_station(copy, edit);
}
