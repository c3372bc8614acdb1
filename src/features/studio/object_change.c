/* Creates and changes objects in the draft: computes the content that results from a change, and
 * lists its problems. */
#include <string.h>

#include "base/str.h"
#include "core/content/diff/privacy.h"
#include "core/content/diff/shared.h"
#include "core/content/facts/follow.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "features/publishing/guard.h"
#include "features/studio/notice_dates.h"
#include "features/studio/object_batch.h"
#include "features/studio/object_scope.h"
#include "features/studio/objects_private.h"
#include "features/studio/page_photo.h"
#include "features/studio/pages.h"

constexpr int PROBLEMS_MAX = 100;

struct attempt {
    const struct studio *studio;
    const struct object_change *change;
    struct wording wording;
    struct thing thing;
    json_t *after; /* owned: the draft's content with the change */
    struct object_problem *problems;
    size_t n, errors;
    bool is_split; /* whether a shared form is changed for this station alone */
};

static void add_problem(struct attempt *attempt, enum content_severity severity, const char *path,
                        const char *text)
{
    if (text == nullptr || attempt->n == PROBLEMS_MAX) {
        return;
    }
    size_t at = severity == CONTENT_ERROR ? attempt->errors++ : attempt->n;
    memmove(&attempt->problems[at + 1], &attempt->problems[at],
            (attempt->n++ - at) * sizeof *attempt->problems);
    attempt->problems[at] =
        (struct object_problem){severity, arena_strdup(attempt->wording.arena, path), text};
}

static void refuse(struct attempt *attempt, const char *path, enum msg message)
{
    add_problem(attempt, CONTENT_ERROR, path, text_get(attempt->wording.lang, message));
}

/* ---- the object ---- */

static bool is_same(const json_t *a, const json_t *b)
{
    return a == b || json_equal(a, b);
}

/* Returns a copy in the form that loading a file gives: without nulls, and with a plain string for
 * a text that has no English. */
static json_t *normalise(const json_t *value)
{
    const char *key;
    json_t *member, *copy = json_is_array(value) ? json_array() : json_object();
    for (size_t i = 0; i < json_array_size(value); i++) {
        json_array_append_new(copy, normalise(json_array_get(value, i)));
    }
    json_object_foreach((json_t *)value, key, member)
    {
        bool is_empty = json_is_string(member) && json_string_length(member) == 0;
        if (!json_is_null(member) && !(is_empty && str_equal(key, "en"))) {
            json_object_set_new(copy, key, normalise(member));
        }
    }
    bool is_chinese = json_object_size(copy) == 1 && json_object_get(copy, "zh") != nullptr &&
                      json_object_get(value, "id") == nullptr;
    if (json_is_array(value) || (json_is_object(value) && !is_chinese)) {
        return copy;
    }
    json_t *plain = json_deep_copy(is_chinese ? json_object_get(copy, "zh") : value);
    json_decref(copy);
    return plain;
}

/* Returns a copy of the object with its fields normalised. The object itself is never reduced to a
 * string, because an object of search words has a key "zh" without being a text. */
static json_t *normalise_object(const json_t *object)
{
    json_auto_t *named = json_is_object(object) ? json_copy((json_t *)object) : json_object();
    if (json_object_get(named, "id") == nullptr) {
        json_object_set_new(named, "id", json_null());
    }
    return normalise(named);
}

static const json_t *get_key(const json_t *object, const char *key)
{
    size_t len = strcspn(key, ".");
    const json_t *value = json_object_getn(object, key, len);
    return key[len] == '.' ? json_object_get(value, key + len + 1) : value;
}

static void create(struct attempt *attempt, json_t *object)
{
    const struct studio *studio = attempt->studio;
    enum content_kind kind = attempt->change->kind;
    bool is_shared = editable_can_belong(studio->features, kind, true) &&
                     (attempt->change->is_shared || kind == CONTENT_TEXT ||
                      !editable_can_belong(studio->features, kind, false));
    add_problem(attempt, CONTENT_ERROR, "",
                objects_refuse(studio, kind, is_shared, attempt->wording.lang));
    objects_name_new(studio, kind, object);
    json_object_del(object, "order");
    json_object_del(object, "known_until");
    json_object_del(object, "replaces");
    json_object_set_new(object, "station", json_string(is_shared ? "" : studio->station));
    bool is_for_staff =
        kind == CONTENT_REQUEST && json_is_true(json_object_get(object, "for_staff"));
    attempt->thing =
        (struct thing){content_kind_word(is_for_staff ? CONTENT_JOT : kind),
                       arena_strdup(attempt->wording.arena, json_word(object, "id")), "", ""};
    if (!editable_is_id(attempt->thing.id)) {
        refuse(attempt, "id", kind == CONTENT_TEXT ? MSG_LEDGER_MISSING : MSG_FILE_NO_YEAR);
    } else if (copy_holder(studio->copy, &attempt->thing) != nullptr) {
        refuse(attempt, "id", kind == CONTENT_TEXT ? MSG_OBJECTS_ONLY_ONE : MSG_OBJECTS_YEAR_TWICE);
    } else {
        (void)copy_set(attempt->after, &attempt->thing, object);
    }
}

static void change_keys(struct attempt *attempt, const json_t *current, const json_t *object)
{
    struct editable_key keys[EDITABLE_KEYS_MAX];
    size_t n = editable_keys(attempt->studio->features, attempt->change->kind, keys);
    json_auto_t *seen =
        attempt->change->seen != nullptr ? normalise_object(attempt->change->seen) : nullptr;
    for (size_t i = 0; i < n; i++) {
        struct edit theirs = {attempt->thing,
                              get_key(seen != nullptr ? seen : current, keys[i].name),
                              get_key(current, keys[i].name)};
        const json_t *wanted = get_key(object, keys[i].name);
        theirs.thing.key = keys[i].name;
        if (is_same(wanted, theirs.was) || is_same(wanted, theirs.now)) {
            continue;
        }
        if (!objects_may_edit_key(attempt->studio, attempt->change->kind, keys[i].name)) {
            refuse(attempt, keys[i].name, MSG_OBJECTS_HEADS_ONLY);
        } else if (!is_same(theirs.was, theirs.now)) {
            add_problem(attempt, CONTENT_ERROR, keys[i].name,
                        say(&attempt->wording, MSG_OBJECTS_CHANGED_MEANWHILE,
                            words_of_edit(&attempt->wording, &theirs).what));
        }
        (void)copy_set(attempt->after, &theirs.thing, wanted);
    }
}

/* Sets an activity's location to its newly assigned room, unless the editor has named another
 * location. */
static void follow_room(const struct studio *studio, const json_t *current, json_t *activity)
{
    const json_t *was = copy_object(studio->copy, "room", json_word(current, "room"));
    const json_t *now = copy_object(studio->copy, "room", json_word(activity, "room"));
    const json_t *where = json_object_get(activity, "where");
    bool is_cleared = where == nullptr && json_object_get(current, "where") != nullptr;
    if (now != nullptr && (now != was || is_cleared) &&
        (where == nullptr || json_equal(where, json_object_get(was, "name")))) {
        json_object_set_new(activity, "where", json_deep_copy(json_object_get(now, "name")));
    }
}

/* Applies the change to a copy of the draft's content, `attempt->after`. Returns false if the
 * change cannot be applied, so that there is nothing to check. */
static bool apply(struct attempt *attempt)
{
    const struct studio *studio = attempt->studio;
    const struct object_change *change = attempt->change;
    const json_t *current = objects_locate(studio, change->kind, change->id, &attempt->thing);
    bool is_new = attempt->thing.id[0] == '\0';
    attempt->thing.id = arena_strdup(attempt->wording.arena, attempt->thing.id);
    attempt->is_split =
        !change->is_shared && objects_can_split(studio, change->kind, attempt->thing.id);
    if (attempt->is_split &&
        shared_find_own(studio->copy, studio->station, attempt->thing.id) != nullptr) {
        refuse(attempt, "", MSG_SHARED_HAS_OWN);
    }
    add_problem(attempt, CONTENT_ERROR, "",
                objects_refuse(studio, change->kind,
                               current != nullptr && !attempt->is_split &&
                                   objects_is_shared(change->kind, current),
                               attempt->wording.lang));
    if (attempt->errors == 0) {
        if (is_new && !objects_may_create(studio, change->kind)) {
            refuse(attempt, "",
                   editable_is_single(studio->features, change->kind) ? MSG_OBJECTS_ONLY_ONE
                                                                      : MSG_OBJECTS_NOT_MADE_HERE);
        } else if (!is_new && current == nullptr) {
            refuse(attempt, "", MSG_OBJECTS_GONE);
        }
    }
    if (attempt->errors > 0) {
        return false;
    }
    json_auto_t *object = normalise_object(change->object);
    objects_name_entries(studio, change->kind, object);
    follow_new_limits(change->seen != nullptr ? change->seen : current, object,
                      attempt->wording.arena);
    if (change->kind == CONTENT_SERIES) {
        follow_room(studio, is_new ? change->seen : current, object);
    }
    if (is_new) {
        create(attempt, object);
    } else {
        change_keys(attempt, current, object);
    }
    return !is_new || attempt->errors == 0;
}

/* Drops English texts whose Chinese has changed. It must run after follow_changes, which can carry
 * a new price or time into the English. */
static void drop_old_english(struct attempt *attempt)
{
    const struct studio *studio = attempt->studio;
    json_t *after = objects_drop_old_english(studio->base, studio->copy, attempt->after);
    json_decref(attempt->after);
    attempt->after = after;
    if (copy_holder(studio->copy, &attempt->thing) == nullptr) {
        json_auto_t *object = objects_drop_old_english(nullptr, attempt->change->seen,
                                                       copy_holder(after, &attempt->thing));
        (void)copy_set(after, &attempt->thing, object);
    }
}

/* ---- checks in addition to those for content files ---- */

/* Reports an error if the changed object protects personal data less than its version `before`,
 * which may be NULL. Free-text questions are marked as personal data instead of being reported. */
static void keep_private(struct attempt *attempt, const json_t *before)
{
    const json_t *marks = guard_find_marks(attempt->studio->marks, &attempt->thing);
    json_auto_t *object = json_deep_copy(copy_holder(attempt->after, &attempt->thing));
    struct privacy_loss loss = privacy_find_loss(marks, before, object);
    while (loss.kind == PRIVACY_FREE_TEXT) {
        json_object_set_new(json_array_get(json_object_get(object, "fields"), loss.field), "class",
                            json_string("personal"));
        (void)copy_set(attempt->after, &attempt->thing, object);
        loss = privacy_find_loss(marks, before, object);
    }
    if (loss.kind == PRIVACY_CONFIDENTIAL) {
        refuse(attempt, "confidential", MSG_OBJECTS_STAYS_CONFIDENTIAL);
    } else if (loss.kind == PRIVACY_CLASS) {
        refuse(attempt, arena_printf(attempt->wording.arena, "fields.%zu.class", loss.field),
               MSG_OBJECTS_STAYS_PERSONAL);
    }
}

/* Refuses a change that makes the object less private than its published version, or than the
 * object that it was copied from. The hub enforces the first rule too
 * (features/publishing/guard.h), but cannot know what a copy was made from. */
static void check_privacy(struct attempt *attempt)
{
    keep_private(attempt, copy_holder(attempt->studio->base, &attempt->thing));
    if (attempt->change->seen != nullptr &&
        copy_holder(attempt->studio->copy, &attempt->thing) == nullptr) {
        keep_private(attempt, attempt->change->seen);
    }
}

static void check_letter(struct attempt *attempt, const json_t *queue)
{
    json_auto_t *all = copy_list(attempt->after, attempt->thing.kind);
    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *other = json_array_get(all, i);
        if (other != queue && str_equal(json_word(other, "letter"), json_word(queue, "letter"))) {
            add_problem(attempt, CONTENT_WARNING, "letter",
                        say(&attempt->wording, MSG_OBJECTS_LETTER_TWICE,
                            words_of_object(&attempt->wording, attempt->thing.kind, other)));
        }
    }
}

/* ---- the checker ---- */

/* Adds a problem that the content checker found. An error in another object is added if this change
 * causes it, and so is a warning about a home screen that gets a new tile. */
static void add_checked(struct attempt *attempt, const struct content_problem *problem)
{
    struct thing where = {problem->kind, problem->id, "", ""};
    if (thing_equal(&where, &attempt->thing)) {
        add_problem(attempt, problem->severity, problem->path, problem->text);
    } else if (problem->severity == CONTENT_ERROR
                   ? !objects_has_error(attempt->studio, problem, attempt->wording.lang)
                   : attempt->change->homes != 0 && thing_has_tiles(&where) &&
                         copy_holder(attempt->after, &where) !=
                             copy_holder(attempt->studio->copy, &where)) {
        const char *name =
            words_with_kind(&attempt->wording, where.kind, copy_holder(attempt->after, &where));
        add_problem(attempt, problem->severity, thing_has_tiles(&where) ? OBJECT_PATH_HOMES : "",
                    say(&attempt->wording, MSG_OBJECTS_ELSEWHERE, name, problem->text));
    }
}

static void run_checker(struct attempt *attempt)
{
    const struct studio *studio = attempt->studio;
    const struct wording *wording = &attempt->wording;
    json_auto_t *edits = edits_between(studio->features, studio->base, attempt->after);
    /* The object is checked even if it is unchanged, so that its form opens with its warnings. */
    json_t *checked = json_copy(edits);
    json_array_append_new(
        checked, json_pack("{s:s, s:s}", "kind", attempt->thing.kind, "id", attempt->thing.id));
    struct content_problems problems = edits_check(studio->features, attempt->after, checked,
                                                   wording->today, wording->lang, wording->arena);
    json_decref(checked);
    for (size_t i = 0; i < problems.n; i++) {
        add_checked(attempt, &problems.all[i]);
    }
    add_problem(attempt, CONTENT_ERROR, "",
                objects_refuse_size(studio, attempt->after, edits, wording->lang, wording->arena));
}

/* Warns if a seasonal menu is in force, because visitors then do not see the usual menu that gets
 * the new tile. */
static void check_season(struct attempt *attempt, enum visitor visitor)
{
    const struct studio *studio = attempt->studio;
    const struct menu *menu =
        catalogue_menu_of_day(&studio->catalogue, studio->station, visitor, attempt->wording.today);
    if (menu != nullptr && menu->until != 0) {
        add_problem(attempt, CONTENT_WARNING, OBJECT_PATH_HOMES,
                    say(&attempt->wording, MSG_OBJECTS_SEASON_IS_ON,
                        words_of_day(&attempt->wording, menu->until),
                        text_in(menu->name, attempt->wording.lang)));
    }
}

/* Updates the object's home screen tiles and adds the requested ones. Tiles repeat the object's
 * texts, so this is done only for an object without errors. */
static void place_tiles(struct attempt *attempt)
{
    const struct object_change *change = attempt->change;
    json_auto_t *without = json_copy(attempt->after);
    bool is_unreached = false;
    objects_update_tiles(attempt->studio, attempt->after, attempt->wording.arena);
    for (enum visitor visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        if ((change->homes >> visitor & 1U) != 0) {
            add_problem(attempt, CONTENT_ERROR, OBJECT_PATH_HOMES,
                        objects_add_tile(attempt->studio, &attempt->wording, attempt->after,
                                         &attempt->thing, visitor, change->places[visitor]));
        }
    }
    if (change->kind == CONTENT_SERIES &&
        copy_holder(attempt->studio->copy, &attempt->thing) == nullptr &&
        !objects_add_events_tiles(attempt->studio, attempt->after, &attempt->thing,
                                  attempt->wording.arena)) {
        is_unreached = true;
    }
    if (attempt->errors == 0 && !json_equal(without, attempt->after)) {
        attempt->n = 0; /* Clear the warnings, because the checker will report them again. */
        run_checker(attempt);
    }
    for (enum visitor visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        if ((change->homes >> visitor & 1U) != 0) {
            check_season(attempt, visitor);
        }
    }
    if (is_unreached) {
        add_problem(attempt, CONTENT_WARNING, OBJECT_PATH_HOMES,
                    text_get(attempt->wording.lang, MSG_OBJECTS_NO_WAY));
    }
}

/* Removes the content checker's warnings about the field at `path`. The warning from objects_advise
 * replaces them, because that function also knows the object's earlier version. */
static void drop_warnings(struct attempt *attempt, const char *path)
{
    size_t kept = attempt->errors;
    for (size_t i = kept; i < attempt->n; i++) {
        if (!str_equal(attempt->problems[i].path, path)) {
            attempt->problems[kept++] = attempt->problems[i];
        }
    }
    attempt->n = kept;
}

static void advise(struct attempt *attempt)
{
    struct object_problem advice[OBJECT_ADVICE_MAX];
    const json_t *earlier = copy_holder(attempt->studio->copy, &attempt->thing);
    size_t n = objects_advise(&attempt->wording, attempt->after, &attempt->thing,
                              earlier != nullptr ? earlier : attempt->change->seen, advice);
    for (size_t i = 0; i < n; i++) {
        if (!str_equal(advice[i].path, OBJECT_PATH_HOMES)) {
            drop_warnings(attempt, advice[i].path);
        }
    }
    for (size_t i = 0; i < n; i++) {
        /* If the editor asked for a tile, skip the warning that the object has none: a refused tile
         * already has its own error. */
        if (attempt->change->homes == 0 || !str_equal(advice[i].path, OBJECT_PATH_HOMES)) {
            add_problem(attempt, CONTENT_WARNING, advice[i].path, advice[i].text);
        }
    }
}

/* Turns the changed shared form into this station's own copy, and restores the shared original. The
 * change was checked against the shared form, so the copy keeps all of that form's privacy. */
static void split(struct attempt *attempt)
{
    const struct studio *studio = attempt->studio;
    const struct thing shared = attempt->thing;
    const json_t *original = copy_holder(studio->copy, &shared);
    shared_set_declined(attempt->after, studio->station, shared.id, false);
    if (json_equal(original, copy_holder(attempt->after, &shared))) {
        return;
    }
    attempt->thing.id =
        arena_strdup(attempt->wording.arena,
                     shared_make_own(studio->features, attempt->after, studio->station, shared.id));
    (void)copy_set(attempt->after, &shared, original);
    /* Update the station's tiles and services again, because they follow changes only of a form
     * that belongs to their own station. */
    follow_changes(studio->copy, attempt->after, FOLLOW_OUTSIDE_FORMS, attempt->wording.arena);
    struct object_sentences obstacles =
        objects_try_batch(studio, attempt->after, attempt->wording.lang, attempt->wording.arena);
    for (size_t i = 0; i < obstacles.n; i++) {
        add_problem(attempt, CONTENT_ERROR, "", obstacles.all[i]);
    }
}

struct object_result objects_try(const struct studio *studio, const struct object_change *change,
                                 enum lang lang, struct arena *arena, json_t **content)
{
    struct attempt attempt = {
        .studio = studio,
        .change = change,
        .wording = {studio->features, studio->copy, lang, studio_today(studio), arena},
        .after = json_copy(studio->copy),
        .problems = arena_array(arena, PROBLEMS_MAX, sizeof *attempt.problems)};
    if (apply(&attempt)) {
        page_photos_settle(studio->copy, attempt.after, studio->station);
        follow_changes(
            studio->copy, attempt.after,
            studio->member.role == MEMBER_HEAD ? FOLLOW_EVERYWHERE : FOLLOW_OUTSIDE_FORMS, arena);
        drop_old_english(&attempt);
        notice_dates_post(studio, attempt.after, arena);
        check_privacy(&attempt);
        run_checker(&attempt);
        if (attempt.errors == 0) {
            place_tiles(&attempt);
        }
        advise(&attempt);
        if (change->kind == CONTENT_REQUEST &&
            shared_find_own(studio->copy, studio->station, attempt.thing.id) != nullptr) {
            add_problem(&attempt, CONTENT_WARNING, "", text_get(lang, MSG_SHARED_OWN_STAYS));
        }
        if (attempt.is_split && attempt.errors == 0) {
            split(&attempt);
        }
        if (change->kind == CONTENT_QUEUE) {
            check_letter(&attempt, copy_holder(attempt.after, &attempt.thing));
        }
    }
    if (content != nullptr) {
        *content = attempt.errors == 0 ? json_incref(attempt.after) : nullptr;
    }
    json_decref(attempt.after);
    return (struct object_result){attempt.thing.id, attempt.problems, attempt.n, attempt.errors,
                                  false};
}

struct object_result objects_put(struct studio *studio, const struct object_change *change,
                                 enum lang lang, struct arena *arena)
{
    json_t *after = nullptr;
    struct object_result result = objects_try(studio, change, lang, arena, &after);
    json_auto_t *before = json_incref(json_array_get(studio->history, studio->step));
    bool is_busy = after != nullptr && !objects_step(studio, after, lang);
    result.is_step = json_array_get(studio->history, studio->step) != before;
    if (is_busy) {
        struct object_problem *busy = arena_alloc(arena, sizeof *busy);
        *busy = (struct object_problem){CONTENT_ERROR, "", text_get(lang, MSG_OBJECTS_SENDING)};
        return (struct object_result){result.id, busy, 1, 1, false};
    }
    return result;
}

void objects_undo(struct studio *studio)
{
    studio_travel(studio, -1);
}
