#include "features/publishing/outcome.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/edit_groups.h"
#include "core/content/diff/privacy.h"
#include "core/content/diff/release.h"
#include "core/content/diff/tile_order.h"
#include "features/publishing/guard.h"
#include "features/publishing/leftover.h"

struct trial {
    struct outcome_rules rules;
    const json_t *before, *edits;
    size_t n;
    const size_t *groups; /* the group of each edit; NULL until an edit fails */
    struct arena *arena;
    enum leftover_reason *found; /* for each edit: why some of it did not apply at the last try */
    enum leftover_reason *held;  /* for each edit: why it is not tried at all */
    struct edit_outcome outcome;
    const struct edit_outcome *earlier; /* an outcome whose content check can be reused, or NULL */
};

void outcome_fini(struct edit_outcome *outcome)
{
    json_decref(outcome->copy);
    json_decref(outcome->accepted);
    json_decref(outcome->leftover);
    json_decref(outcome->checked);
    *outcome = (struct edit_outcome){};
}

static enum merge_rule choose_rule(struct outcome_rules rules, const struct edit *edit)
{
    bool is_removal = edit->thing.key[0] == '\0' && edit->now == nullptr;
    return rules.is_start && (is_removal || edit_is_of_timetable(edit)) ? MERGE_PREVAIL
                                                                        : rules.rule;
}

/* Reverts whatever the edit `step` has made less private in the trial's content, and returns
 * whether there was anything. */
static bool keep_privacy(const struct trial *trial, const struct edit *step)
{
    json_t *copy = trial->outcome.copy, *edits = json_array();
    json_auto_t *safe = str_equal(step->thing.key, "fields")
                            ? privacy_keep_classes(step->was, step->now)
                            : json_incref((json_t *)step->now);
    int refused = 0;
    edit_append(edits, &(struct edit){step->thing, step->was, safe});
    if (trial->rules.store != nullptr) {
        json_decref(guard_filter(trial->rules.store, edits, trial->before, &refused));
    }
    bool has_loss = refused > 0 || !merge_is_same(safe, step->now);
    if (has_loss) {
        (void)copy_set(copy, &step->thing, refused > 0 ? step->was : safe);
    }
    json_decref(edits);
    return has_loss;
}

static enum leftover_reason try_edit(struct trial *trial, const struct edit *edit)
{
    struct merge merge = {.rule = choose_rule(trial->rules, edit)};
    json_t *copy = trial->outcome.copy, *was = copy_get(copy, &edit->thing);
    if (edit_merge(&merge, copy, edit) == EDIT_IS_GONE) {
        return merge.rule == MERGE_UNDO ? LEFTOVER_NONE : LEFTOVER_GONE;
    }
    json_auto_t *now = copy_get(copy, &edit->thing);
    struct edit step = {edit->thing, was, now};
    bool is_private = keep_privacy(trial, &step), is_change = !merge_is_same(was, now);
    if (is_change || !merge.has_clash) {
        bool is_rewritten = merge.has_clash || (is_change && edit_is_shortened(edit));
        edit_append(trial->outcome.accepted, is_rewritten ? &step : edit);
    }
    json_decref(was);
    if (is_private) {
        return LEFTOVER_PRIVATE;
    }
    if (merge.has_clash && merge.rule != MERGE_PREVAIL) {
        return LEFTOVER_CLASH;
    }
    return merge.has_stale_english ? LEFTOVER_ENGLISH : LEFTOVER_NONE;
}

static void try_edits(struct trial *trial)
{
    outcome_fini(&trial->outcome);
    trial->outcome = (struct edit_outcome){json_copy((json_t *)trial->before), json_array(),
                                           json_array(), nullptr};
    if (!trial->rules.is_inexact) {
        tile_order_prepare(trial->outcome.copy, trial->edits);
    }
    json_auto_t *prepared = json_copy(trial->outcome.copy);
    for (size_t i = 0; i < trial->n; i++) {
        struct edit edit = edit_at(trial->edits, i);
        trial->found[i] = trial->held[i];
        if (trial->held[i] == LEFTOVER_NONE && !edit_is_stale_size(prepared, trial->edits, &edit)) {
            trial->found[i] = try_edit(trial, &edit);
        }
    }
}

static bool has_failed(enum leftover_reason reason)
{
    return reason != LEFTOVER_NONE && reason != LEFTOVER_ENGLISH;
}

static size_t find_group(struct trial *trial, size_t i)
{
    if (trial->groups == nullptr) {
        trial->groups = edits_find_groups(trial->edits, trial->arena);
    }
    return trial->groups[i];
}

/* Holds back the whole group of each failed edit, and returns whether it held any. The end of a
 * publication undoes as much as it can instead, and only keeps a tile's name together with its
 * target. */
static bool hold_groups(struct trial *trial)
{
    bool has_held = false;
    for (size_t i = 0; i < trial->n; i++) {
        for (size_t k = 0; has_failed(trial->found[i]) && k < trial->n; k++) {
            struct thing thing = edit_at(trial->edits, k).thing;
            bool is_of_tile = thing.item[0] != '\0' && thing.key[0] != '\0';
            if (k != i && find_group(trial, k) == find_group(trial, i) &&
                (trial->rules.rule != MERGE_UNDO || is_of_tile)) {
                trial->held[i] = trial->found[i];
                trial->held[k] = has_failed(trial->found[k]) ? trial->found[k] : LEFTOVER_TOGETHER;
                has_held = true;
            }
        }
    }
    return has_held;
}

/* Completes the trial's content by removing whatever leads to a removed object, and returns whether
 * the result has no error. The ids that the errors name become keys of `faulty`, which may be
 * NULL. */
static bool complete(struct trial *trial, json_t *faulty)
{
    SCOPED_ARENA arena = {};
    struct outcome_rules rules = trial->rules;
    json_auto_t *done =
        release_complete(rules.features, trial->before, trial->outcome.copy, rules.today);
    bool is_checked = trial->earlier != nullptr &&
                      json_equal(trial->earlier->checked, trial->before) &&
                      json_equal(trial->earlier->copy, trial->outcome.copy);
    struct content_problems problems = is_checked ? (struct content_problems){}
                                                  : edits_check(rules.features, trial->outcome.copy,
                                                                done, rules.today, LANG_EN, &arena);
    bool is_sound = true;
    for (size_t i = 0; i < problems.errors; i++) {
        /* Ignore an error about a session that the current timetable does not have, because another
         * date's timetable may have it. */
        if (!problems.all[i].is_unheld) {
            is_sound = false;
            json_object_set_new(faulty, problems.all[i].id, json_true());
            json_object_set_new(faulty, problems.all[i].target, json_true());
        }
    }
    return is_sound;
}

/* Changes the reason for holding back the group's edits from `from` to `to`. Returns whether any
 * edit had the reason `from`. */
static bool change_hold(struct trial *trial, size_t group, enum leftover_reason from,
                        enum leftover_reason to)
{
    bool has_changed = false;
    for (size_t i = group; i < trial->n; i++) {
        if (find_group(trial, i) == group && trial->held[i] == from) {
            trial->held[i] = to;
            has_changed = true;
        }
    }
    return has_changed;
}

static bool try_with_hold(struct trial *trial, size_t group, enum leftover_reason old,
                          enum leftover_reason wanted)
{
    if (!change_hold(trial, group, old, wanted)) {
        return false;
    }
    try_edits(trial);
    bool is_sound = complete(trial, nullptr);
    if (!is_sound) {
        (void)change_hold(trial, group, wanted, old);
    }
    return is_sound;
}

/* Holds back the groups of edits that make the content invalid. Usually one group is the cause.
 * Otherwise the groups are admitted one by one, in two passes, because a later one may make room
 * for an earlier one. */
static void hold_unsound(struct trial *trial)
{
    for (size_t group = trial->n; group-- > 0;) {
        if (try_with_hold(trial, group, LEFTOVER_NONE, LEFTOVER_ERROR)) {
            return;
        }
    }
    for (size_t group = 0; group < trial->n; group++) {
        (void)change_hold(trial, group, LEFTOVER_NONE, LEFTOVER_ERROR);
    }
    for (size_t i = 0; i < 2 * trial->n; i++) {
        (void)try_with_hold(trial, i % trial->n, LEFTOVER_ERROR, LEFTOVER_NONE);
    }
    try_edits(trial);
    (void)complete(trial, nullptr);
}

/* Returns whether the publication is too large to try its groups of edits one by one. No op of an
 * earlier release is this large, whether it begins or ends a publication, so those ops replay
 * unchanged. */
static bool is_large(const struct trial *trial)
{
    const size_t most = (size_t)3 * EDITS_BYTES_MAX;
    json_auto_t *inverse = edits_inverse(trial->edits);
    return edits_measure(trial->rules.features, trial->edits) > most &&
           edits_measure(trial->rules.features, inverse) > most;
}

/* Holds back the edits of the objects that the validation errors name, or all edits if that does
 * not help. This is for large publications, where trying hundreds of groups of edits one by one
 * would stop the hub for minutes. */
static void hold_faulty(struct trial *trial)
{
    json_auto_t *faulty = json_object();
    for (bool has_held = true; has_held && !complete(trial, faulty);) {
        has_held = false;
        for (int is_all = 0; !has_held && is_all <= 1; is_all++) {
            for (size_t i = 0; i < trial->n; i++) {
                if (is_all ||
                    json_object_get(faulty, edit_at(trial->edits, i).thing.id) != nullptr) {
                    has_held |=
                        change_hold(trial, find_group(trial, i), LEFTOVER_NONE, LEFTOVER_ERROR);
                }
            }
        }
        try_edits(trial);
    }
}

struct edit_outcome outcome_work_out(struct outcome_rules rules, const json_t *before,
                                     const json_t *edits)
{
    return outcome_work_out_again(rules, before, edits, nullptr);
}

struct edit_outcome outcome_work_out_again(struct outcome_rules rules, const json_t *before,
                                           const json_t *edits, const struct edit_outcome *earlier)
{
    SCOPED_ARENA arena = {};
    size_t n = json_array_size(edits);
    struct trial trial = {.rules = rules,
                          .before = before,
                          .edits = edits,
                          .earlier = earlier,
                          .n = n,
                          .arena = &arena,
                          .found = arena_array(&arena, n + 1, sizeof *trial.found),
                          .held = arena_array(&arena, n + 1, sizeof *trial.held)};
    try_edits(&trial);
    if (hold_groups(&trial)) {
        try_edits(&trial);
    }
    if (complete(&trial, nullptr)) {
        trial.outcome.checked = json_incref((json_t *)before);
    } else {
        (is_large(&trial) ? hold_faulty : hold_unsound)(&trial);
    }
    json_auto_t *leading = edits_list_leading(edits);
    for (size_t i = 0; i < n; i++) {
        struct edit edit = edit_at(edits, i);
        if (trial.found[i] != LEFTOVER_NONE && edits_tell_of(leading, &edit)) {
            leftover_add(trial.outcome.leftover, trial.outcome.copy, &edit, trial.found[i]);
        }
    }
    return trial.outcome;
}
