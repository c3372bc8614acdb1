/* The mentions of an object that go with it when an editor retires it. The retire page lists them.
 * The hub itself removes only what core/content/diff/release.h names, because nobody reads its
 * list.
 *
 * A service or a queue that depends on the object is not here: its text would become untrue. */
#include <string.h>

#include "base/str.h"
#include "features/studio/objects_private.h"

static const struct {
    /* `path` is a dotted list of JSON keys; where it reaches a list, it applies to every entry */
    const char *kind, *path;
} mentions[] = {
    {"team", "meet.series"}, {"team", "learn.series"},       {"occasion", "series"},
    {"wall", "series"},      {"matching", "series"},         {"roster", "routines.series"},
    {"roster", "requests"},  {"care", "abilities.services"}, {"figure", "of"},
};

/* Removes the id at `path`, and each list or object that this leaves empty. Returns whether the
 * caller should remove `value` too. */
static bool remove_id(json_t *value, const char *path, const char *id)
{
    size_t len = strcspn(path, ".");
    for (size_t i = json_array_size(value); i-- > 0;) {
        if (remove_id(json_array_get(value, i), path, id)) {
            json_array_remove(value, i);
        }
    }
    if (json_is_object(value) &&
        remove_id(json_object_getn(value, path, len), path + len + (path[len] == '.'), id)) {
        json_object_deln(value, path, len);
    }
    return json_is_string(value)
               ? str_equal(json_string_value(value), id)
               : value != nullptr && json_array_size(value) + json_object_size(value) == 0;
}

static void release_from(json_t *after, const struct thing *holder, const struct thing *retired)
{
    const uint64_t events = KIND(SERIES) | KIND(ROOM) | KIND(OCCASION);
    json_auto_t *object = json_deep_copy(copy_holder(after, holder));
    for (size_t i = 0; i < sizeof mentions / sizeof mentions[0]; i++) {
        if (str_equal(mentions[i].kind, holder->kind)) {
            (void)remove_id(object, mentions[i].path, retired->id);
        }
    }
    /* A statistic (figure) that loses the last id in its filter `of` would count everything. If the
     * retired object is an event, room or occasion, the statistic switches to numbers that staff
     * enter, which keeps its past months. */
    bool counts_all = thing_kind(holder) == CONTENT_FIGURE &&
                      json_object_get(copy_holder(after, holder), "of") != nullptr &&
                      json_object_get(object, "of") == nullptr;
    if (counts_all) {
        json_object_set_new(object, "counts", json_string("entered"));
    }
    if (!counts_all || (events >> thing_kind(retired) & 1U) != 0) {
        (void)copy_set(after, holder, thing_kind(holder) == CONTENT_BROADCAST ? nullptr : object);
    }
}

void objects_release(const struct wording *wording, json_t *after, const struct thing *retired)
{
    json_auto_t *edits = edits_between(wording->features, wording->copy, after);
    struct content_problems problems =
        edits_check(wording->features, after, edits, wording->today, wording->lang, wording->arena);
    for (size_t i = 0; i < problems.errors; i++) {
        const struct content_problem *error = &problems.all[i];
        if (str_equal(error->target, retired->id)) {
            release_from(after, &(struct thing){error->kind, error->id, "", ""}, retired);
        }
    }
}
