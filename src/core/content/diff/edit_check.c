/* Checks content edits, and applies those that leave the content free of errors. */
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/edit.h"

static struct content_problems check(const struct mechanism *const *features, const json_t *copy,
                                     const json_t *edits, day_number today, enum lang lang,
                                     struct arena *arena)
{
    struct content_problems problems = {};
    json_auto_t *touched = json_object();
    for (size_t i = 0; i < json_array_size(edits); i++) {
        char name[THING_NAME_SIZE];
        struct edit edit = edit_at(edits, i);
        thing_name(&edit.thing, name);
        json_object_set_new(touched, name, json_true());
    }
    if (json_object_size(touched) > 0) {
        problems = content_check_copy(features, copy, touched, today, lang, arena);
    }
    return problems;
}

static bool is_edited(const json_t *edits, const struct content_problem *problem)
{
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct thing thing = edit_at(edits, i).thing;
        if (str_equal(thing.kind, problem->kind) && str_equal(thing.id, problem->id)) {
            return true;
        }
    }
    return false;
}

/* Returns the list of problems without the i-th, which must be an error and not a warning. */
static struct content_problems without(struct content_problems problems, size_t i)
{
    /* the array is in the caller's arena, so it may be changed */
    struct content_problem *all = (struct content_problem *)problems.all;
    for (; i + 1 < problems.n; i++) {
        all[i] = all[i + 1];
    }
    return (struct content_problems){all, problems.n - 1, problems.errors - 1};
}

/* Drops the errors about a notice or a moved session whose session is not in the timetable, unless
 * these edits touch that object. A working copy has only one timetable, and the object may belong
 * to the timetable of another date. */
static struct content_problems excuse_unheld(struct content_problems problems, const json_t *edits)
{
    for (size_t i = problems.errors; i-- > 0;) {
        if (problems.all[i].is_unheld && !is_edited(edits, &problems.all[i])) {
            problems = without(problems, i);
        }
    }
    return problems;
}

struct content_problems edits_check(const struct mechanism *const *features, const json_t *copy,
                                    const json_t *edits, day_number today, enum lang lang,
                                    struct arena *arena)
{
    return excuse_unheld(check(features, copy, edits, today, lang, arena), edits);
}

static bool is_held(const json_t *copy, const struct content_problem *problem,
                    const struct catalogue *catalogue)
{
    const json_t *object = copy_object(copy, problem->kind, problem->id);
    const json_t *sessions = json_object_get(object, "sessions");
    struct session_plan plan;
    bool is_held = sessions != nullptr ||
                   catalogue_find_session(catalogue, json_word(object, "session"), &plan);
    for (size_t i = 0; is_held && i < json_array_size(sessions); i++) {
        const char *session = json_string_value(json_array_get(sessions, i));
        is_held = session != nullptr && catalogue_find_session(catalogue, session, &plan);
    }
    return is_held;
}

struct content_problems edits_excuse_planned(struct content_problems problems, const json_t *copy,
                                             const struct catalogue *catalogue)
{
    for (size_t i = problems.errors; i-- > 0;) {
        if (problems.all[i].is_unheld && is_held(copy, &problems.all[i], catalogue)) {
            problems = without(problems, i);
        }
    }
    return problems;
}

/* How closely an edit is related to an error: it changes the same item, the same object, or
 * anything at all. */
enum blame { BLAME_ITEM, BLAME_OBJECT, BLAME_ALL };

static bool is_blamed(const struct edit *edit, const struct content_problems *problems,
                      enum blame blame)
{
    for (size_t i = 0; i < problems->errors; i++) {
        const struct content_problem *error = &problems->all[i];
        bool is_of_object =
            str_equal(error->kind, edit->thing.kind) && str_equal(error->id, edit->thing.id);
        if (is_of_object && (blame != BLAME_ITEM || str_equal(error->item, edit->thing.item))) {
            return true;
        }
        if (blame == BLAME_OBJECT && str_equal(error->target, edit->thing.id)) {
            return true;
        }
    }
    return blame == BLAME_ALL;
}

/* Removes the edits that are most closely related to the errors, and always at least one. Adds to
 * `*left` how many it removed, not counting silent edits, which are never listed to staff. */
static void drop_blamed(json_t *edits, const struct content_problems *problems, int *left)
{
    size_t n = json_array_size(edits);
    for (int blame = BLAME_ITEM; json_array_size(edits) == n; blame++) {
        for (size_t i = n; i-- > 0;) {
            struct edit edit = edit_at(edits, i);
            if (is_blamed(&edit, problems, (enum blame)blame)) {
                *left += !edit_is_silent(&edit);
                json_array_remove(edits, i);
            }
        }
    }
}

static json_t *apply_sound(const struct mechanism *const *features, const json_t *copy,
                           const json_t *edits, enum edit_force force, day_number today, int *left,
                           bool has_dates)
{
    json_t *trying = json_copy((json_t *)edits);
    *left = 0;
    for (;;) {
        SCOPED_ARENA arena = {};
        json_t *after = json_copy((json_t *)copy);
        int unfit = 0;
        for (size_t i = 0; i < json_array_size(trying); i++) {
            struct edit edit = edit_at(trying, i);
            bool is_removal = edit.thing.key[0] == '\0' && edit.now == nullptr;
            bool yields =
                force == EDITS_YIELD && !is_removal && edit_fit(after, &edit) != EDIT_FITS;
            unfit += yields || !edit_apply(after, &edit);
        }
        struct content_problems problems = check(features, after, trying, today, LANG_EN, &arena);
        problems = has_dates ? excuse_unheld(problems, nullptr) : problems;
        if (problems.errors > 0) {
            drop_blamed(trying, &problems, left);
        }
        if (problems.errors == 0) {
            *left += unfit;
            json_decref(trying);
            return after;
        }
        json_decref(after);
    }
}

json_t *edits_apply_sound(const struct mechanism *const *features, const json_t *copy,
                          const json_t *edits, enum edit_force force, day_number today, int *left)
{
    return apply_sound(features, copy, edits, force, today, left, true);
}

json_t *edits_apply_undated(const struct mechanism *const *features, const json_t *copy,
                            const json_t *edits, enum edit_force force, day_number today, int *left)
{
    return apply_sound(features, copy, edits, force, today, left, false);
}
