#include "core/content/diff/shared.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/edit.h"

const json_t *shared_find(const json_t *copy, const char *id)
{
    const json_t *form = copy_object(copy, "request", id);
    form = form != nullptr ? form : copy_object(copy, content_kind_word(CONTENT_JOT), id);
    return json_word(form, "station")[0] == '\0' ? form : nullptr;
}

bool shared_is_declined(const json_t *copy, const char *station, const char *id)
{
    return json_place(json_object_get(copy_object(copy, "station", station), "declines"), id) >= 0;
}

void shared_set_declined(json_t *copy, const char *station, const char *id, bool is_declined)
{
    const struct thing key = {"station", station, "", "declines"};
    if (shared_is_declined(copy, station, id) == is_declined) {
        return;
    }
    json_auto_t *list = json_array();
    json_array_extend(list, json_object_get(copy_holder(copy, &key), key.key));
    for (int at = json_place(list, id); at >= 0; at = json_place(list, id)) {
        json_array_remove(list, (size_t)at);
    }
    if (is_declined) {
        json_array_append_new(list, json_string(id));
    }
    (void)copy_set(copy, &key, json_array_size(list) > 0 ? list : nullptr);
}

const char *shared_find_own(const json_t *copy, const char *station, const char *id)
{
    const char *name;
    json_t *object;
    json_object_foreach((json_t *)copy, name, object)
    {
        if ((copy_is_of_kind(name, "request") ||
             copy_is_of_kind(name, content_kind_word(CONTENT_JOT))) &&
            id[0] != '\0' && str_equal(json_word(object, "replaces"), id) &&
            str_equal(json_word(object, "station"), station)) {
            return json_word(object, "id");
        }
    }
    return nullptr;
}

/* Sets the reference at the dotted `path` inside `value` to `id`. A list of ids gets the new id in
 * addition to the old one, because such a list selects records, such as those that a statistic
 * counts. */
static void point_to(json_t *value, const char *path, const char *id)
{
    size_t len = strcspn(path, ".");
    if (path[len] == '.') {
        point_to(json_is_array(value) ? json_array_get(value, strtoul(path, nullptr, 10))
                                      : json_object_getn(value, path, len),
                 path + len + 1, id);
    } else if (!json_is_array(value)) {
        json_object_set_new(value, path, json_string(id));
    } else if (json_place(value, id) < 0) {
        json_array_append_new(value, json_string(id));
    }
}

/* Points the station's references to a shared form at its own version. They are found by checking
 * the content without the shared form, because the checker knows every kind of reference. */
static void move_references(const struct mechanism *const *features, json_t *copy,
                            const char *station, const struct thing *shared, const char *own)
{
    SCOPED_ARENA arena = {};
    json_auto_t *without = json_copy(copy);
    (void)copy_set(without, shared, nullptr);
    json_auto_t *edits = edits_between(features, copy, without);
    struct content_problems problems = edits_check(features, without, edits, 0, LANG_EN, &arena);
    for (const struct content_problem *one = problems.all; one < problems.all + problems.errors;
         one++) {
        const struct thing holder = {one->kind, one->id, "", ""};
        if (str_equal(one->target, shared->id) &&
            str_equal(json_word(copy_holder(copy, &holder), "station"), station)) {
            json_auto_t *object = json_deep_copy(copy_holder(copy, &holder));
            point_to(object, one->path, own);
            (void)copy_set(copy, &holder, object);
        }
    }
}

static json_t *copy_form(const json_t *shared, const char *own, const char *station)
{
    json_t *form = json_deep_copy(shared);
    json_object_set_new(form, "id", json_string(own));
    json_object_set_new(form, "station", json_string(station));
    json_object_set_new(form, "replaces", json_string(json_word(shared, "id")));
    return form;
}

json_t *shared_rebase_edits(const struct mechanism *const *features, const json_t *copy,
                            const json_t *edits)
{
    json_t *rebased = json_array();
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        bool is_made_twice = edit_is_whole(&edit) && edit.was == nullptr && edit.now != nullptr &&
                             copy_object(copy, edit.thing.kind, edit.thing.id) != nullptr;
        const json_t *shared =
            is_made_twice ? shared_find(copy, json_word(edit.now, "replaces")) : nullptr;
        if (shared == nullptr) {
            json_array_append(rebased, json_array_get(edits, i));
            continue;
        }
        json_t *before = json_object(), *after = json_object();
        json_auto_t *form = copy_form(shared, edit.thing.id, json_word(edit.now, "station"));
        (void)copy_set(before, &edit.thing, form);
        (void)copy_set(after, &edit.thing, edit.now);
        json_auto_t *changes = edits_between(features, before, after);
        json_array_extend(rebased, changes);
        json_decref(after);
        json_decref(before);
    }
    return rebased;
}

const char *shared_make_own(const struct mechanism *const *features, json_t *copy,
                            const char *station, const char *id)
{
    if (shared_find(copy, id) != nullptr && shared_find_own(copy, station, id) == nullptr) {
        char own[CONTENT_NAME_MAX + 1];
        const char *kind = copy_object(copy, "request", id) != nullptr
                               ? "request"
                               : content_kind_word(CONTENT_JOT);
        edit_make_id(id, id, station, own);
        json_auto_t *form = copy_form(shared_find(copy, id), own, station);
        (void)copy_set(copy, &(struct thing){kind, own, "", ""}, form);
        move_references(features, copy, station, &(struct thing){kind, id, "", ""}, own);
    }
    return shared_find_own(copy, station, id);
}
