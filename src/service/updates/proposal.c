#include "service/updates/proposal.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/privacy.h"
#include "core/i18n/msg/setup.h"
#include "service/setup/origin.h"

static bool is_chosen(const struct updates *updates, const struct update *update)
{
    const struct update_object *one = updates->objects;
    while (one != nullptr && (one->update != update || one->step != 0)) {
        one = one->next;
    }
    return one == nullptr;
}

static const json_t *find_chosen(const struct updates *updates, const struct update_change *change)
{
    return change->is_kept || change->obstacle != nullptr
               ? change->own
               : updates_merge(updates, change, change->prevails);
}

/* Returns whether a calendar year's `announced` or `workdays` must keep the station's value. They
 * do if the station keeps its own estimated holidays, because a year is official only with its
 * official holidays. */
static bool keeps_estimate(const struct updates *updates, const struct thing *thing)
{
    if (!str_equal(thing->key, "announced") && !str_equal(thing->key, "workdays")) {
        return false;
    }
    for (const struct update_object *one = updates->objects; one != nullptr; one = one->next) {
        for (const struct update_change *change = one->changes; change; change = change->next) {
            if (str_equal(change->thing.key, "holidays") &&
                str_equal(change->thing.id, thing->id)) {
                return json_equal(find_chosen(updates, change), change->own);
            }
        }
    }
    return false;
}

const json_t *proposal_find_value(const struct updates *updates, const struct update_change *change)
{
    return keeps_estimate(updates, &change->thing) ? change->own : find_chosen(updates, change);
}

bool proposal_changes_promise(const struct updates *updates)
{
    for (const struct update_object *one = updates->objects; one != nullptr; one = one->next) {
        const struct update_change *change = one->step != 0 ? one->changes : nullptr;
        for (; change != nullptr; change = change->next) {
            const json_t *value = proposal_find_value(updates, change);
            if (change->is_promise && value != change->own && !json_equal(value, change->own)) {
                return true;
            }
        }
    }
    return false;
}

/* ---- content ---- */

static void record(const struct updates *updates, const struct update *update, bool is_declined,
                   json_t *content)
{
    constexpr int NAME_MOST = 20;
    const struct base_versions *bases = &updates->bases;
    const struct wording *wording = &updates->wording;
    const char *station = update->is_shared ? "" : bases->station;
    const char *key = arena_printf(wording->arena, UPDATE_RECORD "%s", update->key);
    origin_set(content, station, key, "name",
               json_make_text(words_brief(wording, update->name[LANG_ZH], NAME_MOST),
                              words_brief(wording, update->name[LANG_EN], (size_t)2 * NAME_MOST)));
    origin_set(content, station, key, "since", json_integer(bases->since[update->is_shared]));
    origin_set(content, station, key, "declined",
               is_declined ? json_string(update->stamp) : nullptr);
    if (!is_declined) {
        origin_set(content, station, key, "edition", json_integer(bases->editions->current));
    }
}

/* Returns a copy of the content `before` with the changes of every object whose `step` is at least
 * `first`. Updates are chosen in numbered batches, called steps. */
static json_t *apply(const struct updates *updates, const json_t *before, size_t first)
{
    json_t *content = json_copy((json_t *)before);
    for (const struct update_object *one = updates->objects; one != nullptr; one = one->next) {
        const struct update_change *change = one->step >= first ? one->changes : nullptr;
        for (; change != nullptr; change = change->next) {
            (void)copy_set(content, &change->thing, proposal_find_value(updates, change));
        }
    }
    return content;
}

json_t *proposal_make(const struct updates *updates)
{
    json_t *content = apply(updates, updates->bases.content, 1);
    for (const struct update *one = updates->all; one != nullptr; one = one->next) {
        if (is_chosen(updates, one)) {
            record(updates, one, false, content);
        }
    }
    for (const struct update_object *one = updates->objects; one != nullptr; one = one->next) {
        if (one->step != 0 && one->own_key != nullptr && one->update != nullptr) {
            struct update own = *one->update;
            own.key = one->own_key;
            record(updates, &own, false, content);
        }
    }
    return content;
}

json_t *proposal_decline(const struct updates *updates, const struct update *update)
{
    json_t *content = json_copy((json_t *)updates->bases.content);
    record(updates, update, true, content);
    return content;
}

/* ---- one step: some updates with all that they need ---- */

struct choosing {
    struct updates *updates;
    bool may_edit_shared, may_take_held;
    size_t step;
    json_t *content; /* the station's content with the earlier batches (steps) of updates applied */
    bool is_single;  /* The current batch (step) has only one update. */
    bool has_error;
};

static bool mentions(const json_t *value, const char *id)
{
    const char *key;
    json_t *member;
    bool does = json_is_string(value) && str_equal(json_string_value(value), id);
    for (size_t i = 0; !does && i < json_array_size(value); i++) {
        does = mentions(json_array_get(value, i), id);
    }
    json_object_foreach((json_t *)value, key, member)
    {
        does = does || (!str_equal(key, "id") && mentions(member, id));
    }
    return does;
}

static bool is_about(const struct content_problem *error, const struct update_object *object)
{
    return str_equal(error->kind, object->of->kind) && str_equal(error->id, object->of->id);
}

/* Returns a not yet chosen object whose update may fix this content error: an object that is
 * missing, the one with the error, or a form whose answers the one with the error refers to.
 * Returns NULL if there is none. */
static struct update_object *find_remedy(const struct updates *updates, const json_t *after,
                                         const struct content_problem *error)
{
    const json_t *faulty = copy_object(after, error->kind, error->id);
    struct update_object *found = nullptr;
    for (struct update_object *one = updates->objects; one != nullptr; one = one->next) {
        if (one->step != 0 || (one->update != nullptr && one->update->is_declined)) {
            continue;
        }
        if (is_about(error, one) ||
            (one->of->own == nullptr && str_equal(error->target, one->of->id))) {
            return one;
        }
        if (error->target[0] == '\0' && one->of->example->section->kind == CONTENT_REQUEST &&
            mentions(faulty, one->of->id)) {
            found = one;
        }
    }
    return found;
}

enum blame { BLAME_KEY, BLAME_OBJECT, BLAME_STEP };

static bool is_at(const struct content_problem *error, const struct thing *thing)
{
    size_t len = strlen(thing->key);
    return thing->item[0] != '\0' ? str_equal(thing->item, error->item) || len == 0
                                  : strncmp(error->path, thing->key, len) == 0 &&
                                        (error->path[len] == '\0' || error->path[len] == '.');
}

/* If the error shows that the station's content still refers to an object that the current batch of
 * updates removes, blocks that removal and returns true. */
static bool spare_target(const struct choosing *choosing, const struct content_problem *error)
{
    for (struct update_object *one = choosing->updates->objects; one != nullptr; one = one->next) {
        if (one->step == choosing->step && one->of->shipped == nullptr &&
            one->changes->obstacle == nullptr && str_equal(error->target, one->of->id)) {
            one->changes->obstacle = arena_strdup(choosing->updates->wording.arena, error->text);
            return true;
        }
    }
    return false;
}

/* Blocks the changes in the current batch of updates that most likely caused the content error:
 * those of the same key, else of the same object, else, in a batch of one update, all. Returns
 * false if there was no change left to block. */
static bool leave_out(const struct choosing *choosing, const struct content_problem *error)
{
    bool is_found = false;
    for (int blame = BLAME_KEY;
         !is_found && blame <= (choosing->is_single ? BLAME_STEP : BLAME_OBJECT); blame++) {
        for (struct update_object *one = choosing->updates->objects; one; one = one->next) {
            bool is_near =
                one->step == choosing->step && (blame == BLAME_STEP || is_about(error, one));
            for (struct update_change *change = is_near ? one->changes : nullptr; change != nullptr;
                 change = change->next) {
                if (change->obstacle == nullptr &&
                    (blame != BLAME_KEY || is_at(error, &change->thing))) {
                    change->obstacle = arena_strdup(choosing->updates->wording.arena, error->text);
                    is_found = true;
                }
            }
        }
    }
    return is_found;
}

static bool guard_privacy(const struct choosing *choosing, const json_t *after)
{
    for (const struct update_object *one = choosing->updates->objects; one; one = one->next) {
        const struct installed_copy *of = one->of;
        enum privacy_loss_kind loss =
            one->step == choosing->step
                ? privacy_find_loss(nullptr, of->own, copy_object(after, of->kind, of->id)).kind
                : PRIVACY_KEPT;
        if (loss != PRIVACY_KEPT) {
            const struct content_problem error = {
                .kind = of->kind,
                .id = of->id,
                .item = "",
                .path = loss == PRIVACY_CONFIDENTIAL ? "confidential" : "fields",
                .text = text_get(choosing->updates->wording.lang, MSG_CONTENT_UPDATE_LESS_PRIVATE)};
            return leave_out(choosing, &error);
        }
    }
    return false;
}

/* Validates `after`, the content with the current batch (step) of updates applied, and adds or
 * blocks changes to fix an error. Returns whether it has altered the batch. */
static bool repair(struct choosing *choosing, const json_t *after)
{
    const struct wording *wording = &choosing->updates->wording;
    SCOPED_ARENA arena = {};
    json_auto_t *edits = edits_between(wording->features, choosing->content, after);
    struct content_problems problems =
        edits_check(wording->features, after, edits, wording->today, wording->lang, &arena);
    struct update_object **remedies =
        (struct update_object **)arena_array(&arena, problems.errors, sizeof(void *));
    for (size_t i = 0; i < problems.errors; i++) {
        remedies[i] = find_remedy(choosing->updates, after, &problems.all[i]);
    }
    bool is_changed = false;
    for (size_t i = 0; i < problems.errors; i++) {
        if (remedies[i] != nullptr) {
            remedies[i]->step = choosing->step;
            is_changed = true;
        }
    }
    choosing->has_error = problems.errors > 0;
    is_changed = is_changed || (choosing->has_error ? spare_target(choosing, problems.all) ||
                                                          leave_out(choosing, problems.all)
                                                    : guard_privacy(choosing, after));
    return is_changed;
}

static void undo_step(const struct choosing *choosing)
{
    for (struct update_object *one = choosing->updates->objects; one != nullptr; one = one->next) {
        if (one->step == choosing->step) {
            one->step = 0;
            for (struct update_change *change = one->changes; change; change = change->next) {
                change->obstacle = nullptr;
            }
        }
    }
}

/* Adjusts the current batch (step) of updates, whose first objects the caller has chosen, until no
 * more content errors can be fixed. Returns false if the batch cannot be applied. */
static bool finish_step(struct choosing *choosing)
{
    const struct updates *updates = choosing->updates;
    json_t *after = apply(updates, choosing->content, choosing->step);
    while (repair(choosing, after)) {
        json_decref(after);
        after = apply(updates, choosing->content, choosing->step);
    }
    bool is_allowed = choosing->is_single || !choosing->has_error;
    for (const struct update_object *one = updates->objects; one != nullptr; one = one->next) {
        bool is_held = one->hold != nullptr || (one->update != nullptr && one->update->is_held);
        if (one->step == choosing->step) {
            is_allowed = is_allowed && (choosing->may_edit_shared || !one->of->is_shared) &&
                         (choosing->may_take_held || !is_held);
        }
    }
    if (is_allowed) {
        json_decref(choosing->content);
        choosing->content = json_incref(after);
        choosing->step++;
    } else {
        undo_step(choosing);
    }
    json_decref(after);
    return is_allowed;
}

/* Tries to choose all `n` wanted updates as one batch, because validating the content is slow. If
 * that fails, it tries each half of them in the same way. */
static void choose_updates(struct choosing *choosing, const struct update *const *wanted, size_t n)
{
    for (struct update_object *one = choosing->updates->objects; one != nullptr; one = one->next) {
        for (size_t i = 0; one->step == 0 && i < n; i++) {
            one->step = one->update == wanted[i] ? choosing->step : 0;
        }
    }
    choosing->is_single = n == 1;
    if (!finish_step(choosing) && n > 1) {
        choose_updates(choosing, wanted, n / 2);
        choose_updates(choosing, wanted + n / 2, n - n / 2);
    }
}

static bool is_wanted(const struct update *one, const struct update *only)
{
    if (only == nullptr) {
        return !one->is_declined && !one->is_held &&
               (one->behind == nullptr || !one->behind->is_declined);
    }
    return one == only || (!one->is_declined && (one->behind == only || only->behind == one));
}

void proposal_choose(struct updates *updates, const struct update *only, bool may_edit_shared)
{
    struct choosing choosing = {updates, may_edit_shared, only != nullptr, .step = 1,
                                .content = json_incref((json_t *)updates->bases.content)};
    size_t n = 0, most = 0;
    for (const struct update *one = updates->all; one != nullptr; one = one->next) {
        most++;
    }
    const struct update **wanted =
        (const struct update **)arena_array(updates->wording.arena, most, sizeof(void *));
    for (const struct update *one = updates->all; one != nullptr; one = one->next) {
        if (is_wanted(one, only) && (may_edit_shared || !one->is_shared) &&
            (n == 0 || one->is_urgent == wanted[0]->is_urgent)) {
            wanted[n++] = one;
        }
    }
    choose_updates(&choosing, wanted, n);
    json_decref(choosing.content);
}
