#include "core/content/diff/release.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/groups.h"
#include "core/content/diff/editable.h"
#include "core/domain/session.h"

static bool is_only_about(const json_t *notice, const char *id)
{
    const json_t *sessions = json_object_get(notice, "sessions");
    for (size_t i = 0; i < json_array_size(sessions); i++) {
        struct session_ref ref;
        const char *session = json_string_value(json_array_get(sessions, i));
        if (session == nullptr || !session_id_parse(session, &ref) ||
            !str_equal(ref.bookable, id)) {
            return false;
        }
    }
    return true;
}

static void remove_from_list(json_t *copy, const struct content_problem *problem, const char *key)
{
    struct thing thing = {problem->kind, problem->id, "", key};
    json_auto_t *ids = json_deep_copy(json_object_get(copy_holder(copy, &thing), thing.key));
    int at = json_place(ids, problem->target);
    if (at >= 0) {
        json_array_remove(ids, (size_t)at);
        (void)copy_set(copy, &thing, json_array_size(ids) > 0 ? ids : nullptr);
    }
}

/* Removes a retired object from a tile. The tile itself is removed together with the last object
 * that it opens. */
static void release_tile(json_t *copy, const struct content_problem *problem)
{
    const struct thing thing = {problem->kind, problem->id, problem->item, ""};
    json_auto_t *tile = json_deep_copy(copy_holder(copy, &thing));
    json_t *holds = json_object_get(tile, KEY_HOLDS);
    const char *kind = strrchr(problem->path, '.');
    for (size_t i = json_array_size(holds); kind != nullptr && i-- > 0;) {
        if (str_equal(json_word(json_array_get(holds, i), kind + 1), problem->target)) {
            json_array_remove(holds, i);
        }
    }
    (void)copy_set(copy, &thing, json_array_size(holds) > 0 ? tile : nullptr);
}

static void unlink_sections(json_t *copy, const struct content_problem *problem)
{
    struct thing thing = {problem->kind, problem->id, "", "sections"};
    json_auto_t *sections = json_deep_copy(json_object_get(copy_holder(copy, &thing), thing.key));
    for (size_t i = 0; i < json_array_size(sections); i++) {
        json_t *section = json_array_get(sections, i);
        if (str_equal(json_word(section, problem->key), problem->target)) {
            json_object_del(section, problem->key);
        }
    }
    (void)copy_set(copy, &thing, sections);
}

static void release(json_t *copy, const struct content_problem *problem)
{
    struct thing thing = {problem->kind, problem->id, "", ""};
    const json_t *object = copy_holder(copy, &thing);
    enum content_kind kind = thing_kind(&thing);
    if (str_starts(problem->path, "subjects.")) {
        remove_from_list(copy, problem, "subjects");
    } else if (str_starts(problem->path, KEY_ALSO_IN ".")) {
        remove_from_list(copy, problem, KEY_ALSO_IN);
    } else if (kind == CONTENT_PAGE && str_starts(problem->path, "sections.")) {
        unlink_sections(copy, problem);
    } else if (thing_has_tiles(&thing)) {
        release_tile(copy, problem);
    } else if (kind == CONTENT_PAGE || kind == CONTENT_LOOK ||
               ((kind == CONTENT_NOTICE || kind == CONTENT_SERIES) &&
                str_equal(problem->path, "photo")) ||
               (kind == CONTENT_SUBJECT && json_object_get(object, "offered_as") != nullptr)) {
        thing.key = problem->key;
        (void)copy_set(copy, &thing, nullptr);
    } else if (kind == CONTENT_CHANGE || kind == CONTENT_SUBJECT ||
               (kind == CONTENT_NOTICE && is_only_about(object, problem->target))) {
        (void)copy_set(copy, &thing, nullptr);
    }
}

/* Returns whether the edits retire the object with this id, or any object if `id` is NULL. */
static bool is_retired(const json_t *edits, const char *id)
{
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (edit_is_whole(&edit) && edit.now == nullptr &&
            (id == nullptr || str_equal(edit.thing.id, id))) {
            return true;
        }
    }
    return false;
}

void release_references(const struct mechanism *const *features, const json_t *before,
                        json_t *after, day_number today)
{
    /* A second round is needed, because other objects may refer to a search subject that the first
     * round removes. */
    bool has_released = true;
    for (int round = 0; round < 2 && has_released; round++) {
        SCOPED_ARENA arena = {};
        json_auto_t *edits = edits_between(features, before, after);
        struct content_problems problems =
            edits_check(features, after, edits, today, LANG_EN, &arena);
        has_released = false;
        for (size_t i = 0; i < problems.errors; i++) {
            if (is_retired(edits, problems.all[i].target)) {
                release(after, &problems.all[i]);
                has_released = has_released || str_equal(problems.all[i].kind, "subject");
            }
        }
    }
}

void release_extend(const struct mechanism *const *features, const json_t *before, json_t *edits,
                    day_number today)
{
    bool removes = false;
    if (!is_retired(edits, nullptr)) {
        return;
    }
    json_auto_t *bare = json_copy((json_t *)before);
    json_decref(edits_apply(bare, edits));
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (edit_is_whole(&edit) && edit.now == nullptr &&
            editable_find(thing_kind(&edit.thing)) != nullptr &&
            thing_kind(&edit.thing) != CONTENT_NOTICE) {
            removes = edit_apply(bare, &edit);
        }
    }
    if (removes) {
        SCOPED_ARENA arena = {};
        json_auto_t *after = json_copy(bare);
        release_references(features, before, after, today);
        json_t *more = edits_between(features, bare, after), *all = json_copy(edits);
        json_array_extend(all, more);
        if (json_array_size(more) > 0 &&
            edits_check(features, after, all, today, LANG_EN, &arena).errors == 0) {
            json_array_extend(edits, more);
        }
        json_decref(all);
        json_decref(more);
    }
}

json_t *release_complete(const struct mechanism *const *features, const json_t *before,
                         json_t *after, day_number today)
{
    json_t *edits = edits_between(features, before, after);
    size_t own = json_array_size(edits);
    release_extend(features, before, edits, today);
    for (size_t i = own; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        (void)edit_apply(after, &edit);
    }
    return edits;
}
