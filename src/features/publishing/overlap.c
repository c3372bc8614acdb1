#include "features/publishing/overlap.h"

#include "base/str.h"
#include "core/content/diff/edit_merge.h"
#include "core/content/diff/tile_order.h"

static void replace_edit(json_t *edits, size_t at, const struct edit *edit)
{
    json_auto_t *one = json_array();
    edit_append(one, edit);
    json_object_set(json_array_get(one, 0), "asked",
                    json_object_get(json_array_get(edits, at), "asked"));
    json_object_set(json_array_get(one, 0), TILE_ORDER_IS_SHOWN,
                    json_object_get(json_array_get(edits, at), TILE_ORDER_IS_SHOWN));
    json_array_set(edits, at, json_array_get(one, 0));
}

/* Records in each edit of weekly hours what its author asked for. Two planned changes may both
 * close a day, which must stay closed when the first of them ends. */
static void mark_weeks(json_t *edits)
{
    for (size_t i = 0; i < json_array_size(edits); i++) {
        json_t *edit = json_array_get(edits, i);
        if (str_equal(edit_at(edits, i).thing.key, "week") &&
            json_object_get(edit, "asked") == nullptr) {
            json_object_set_new(edit, "asked", json_pack("[o]", json_copy(edit)));
        }
    }
}

void overlap_remember_dates(json_t *done, const json_t *asked)
{
    for (size_t i = 0; i < json_array_size(asked); i++) {
        struct edit edit = edit_at(asked, i);
        if (edit_is_of_dates(&edit)) {
            json_object_set_new(json_array_get(done, edits_find(done, &edit.thing)), "asked",
                                json_pack("[O]", json_array_get(asked, i)));
        } else if (str_equal(edit.thing.key, "week")) {
            json_object_set(json_array_get(done, edits_find(done, &edit.thing)), "asked",
                            json_object_get(json_array_get(asked, i), "asked"));
        }
    }
}

static bool is_other(const struct publication_row *row, const struct publication_row *other,
                     enum publication_state state)
{
    return other->state == state && !str_equal(other->id, row->id) &&
           str_equal(other->station, row->station);
}

/* If the later publication's edits `theirs` remove the tile or object that `undo` changes, applies
 * `undo` to the removed value, because that value returns when the later publication ends. */
static bool undo_in_removed(json_t *theirs, const struct edit *undo, const char *item)
{
    struct thing holder = {undo->thing.kind, undo->thing.id, item, ""};
    size_t at = edits_find(theirs, &holder);
    struct edit removal = edit_at(theirs, at);
    if (removal.was == nullptr || removal.now != nullptr) {
        return false;
    }
    if (thing_equal(&holder, &undo->thing)) {
        return undo->now == nullptr && json_array_remove(theirs, at) == 0;
    }
    char name[THING_NAME_SIZE];
    thing_name(&holder, name);
    json_auto_t *copy = item[0] != '\0' ? json_pack("{s:{s:[O]}}", name, KEY_ORDER, removal.was)
                                        : json_pack("{s:O}", name, removal.was);
    (void)edit_merge(&(struct merge){.rule = MERGE_UNDO}, copy, undo);
    replace_edit(theirs, at, &(struct edit){holder, copy_holder(copy, &holder), nullptr});
    return true;
}

/* Empties or removes the edits of tile sizes that came with a move of tiles, because they no longer
 * fit the rewritten order. The sizes are computed again when the order is merged. */
static void forget_sizes(json_t *edits, const char *menu, bool keeps_places)
{
    json_auto_t *all = json_copy(edits);
    for (size_t i = json_array_size(all); i-- > 0;) {
        struct edit edit = edit_at(all, i);
        if (!str_equal(edit.thing.id, menu) || !str_equal(edit.thing.key, "size") ||
            edits_tell_of(all, &edit)) {
            continue;
        }
        if (keeps_places) {
            replace_edit(edits, i, &(struct edit){.thing = edit.thing});
        } else {
            json_array_remove(edits, i);
        }
    }
}

/* Reconciles the i-th undoing edit with a later publication's edit of the same value. Returns
 * whether the later publication's edits have changed. */
static bool undo_in_later(json_t *theirs, const json_t *ending, json_t *undoing, size_t i,
                          struct merge *merge)
{
    struct edit undo = edit_at(undoing, i);
    size_t at = edits_find(theirs, &undo.thing);
    struct edit later = edit_at(theirs, at);
    /* A tile order needs reconciling only if both publications have moved tiles, because an order
     * alone cannot bring a tile back. */
    if (undo.thing.key[0] == '\0' || at == json_array_size(theirs) || edit_is_silent(&undo) ||
        edit_is_silent(&later) ||
        (str_equal(undo.thing.key, "size") &&
         (undo.was == undo.now || !edits_tell_of(undoing, &undo)))) {
        return false;
    }
    if (edit_is_order(&undo)) {
        forget_sizes(undoing, undo.thing.id, true);
        forget_sizes(theirs, undo.thing.id, false);
        at = edits_find(theirs, &undo.thing);
    }
    json_auto_t *was = edit_merge_value(merge, &undo, later.was);
    /* The later publication may have asked for the very value that the ending one had set. */
    bool is_same = merge_is_same(later.was, later.now) &&
                   (!json_is_array(later.now) || merge_is_same(later.now, edit_at(ending, i).now));
    struct edit asked = edit_at(json_object_get(json_array_get(theirs, at), "asked"), 0);
    bool has_dates = asked.thing.key[0] != '\0';
    json_auto_t *now = nullptr;
    if (has_dates) {
        now = edit_merge_value(&(struct merge){.rule = MERGE_PREVAIL}, &asked, was);
    } else if (is_same) {
        now = json_incref((json_t *)later.now);
    } else {
        now = edit_merge_value(merge, &(struct edit){undo.thing, later.was, was}, later.now);
    }
    merge->has_clash |= is_same && !has_dates;
    replace_edit(undoing, i, &(struct edit){later.thing, later.now, now});
    if (!has_dates && merge_is_same(was, now) && !merge_is_same(now, later.now)) {
        /* The later edit only translated or corrected the text that now ends, so it is dropped. */
        json_array_remove(theirs, at);
    } else {
        replace_edit(theirs, at, &(struct edit){later.thing, was, now});
    }
    return true;
}

const struct publication_row *overlap_find_next(const struct publication_row *row,
                                                struct publication_rows others, int64_t revision)
{
    const struct publication_row *next = nullptr;
    for (size_t r = 0; r < others.n; r++) {
        const struct publication_row *other = &others.all[r];
        if (other->revision > revision && (next == nullptr || other->revision < next->revision) &&
            is_other(row, other, PUBLICATION_IN_FORCE)) {
            next = other;
        }
    }
    return next;
}

static bool share_a_move(const json_t *ours, const json_t *theirs)
{
    for (size_t i = 0; i < json_array_size(ours); i++) {
        struct edit edit = edit_at(ours, i);
        if (edit_is_order(&edit) && !edit_is_silent(&edit) &&
            tile_order_is_listed(theirs, edits_find(theirs, &edit.thing))) {
            return true;
        }
    }
    return false;
}

json_t *overlap_unwind(struct store *store, const struct publication_row *ending,
                       struct publication_rows others, struct merge *merges)
{
    json_t *undoing = edits_inverse(ending->edits);
    for (const struct publication_row *later = overlap_find_next(ending, others, ending->revision);
         later != nullptr; later = overlap_find_next(ending, others, later->revision)) {
        bool has_changed = false;
        others.all[later - others.all].has_rewritten_move |=
            share_a_move(ending->edits, later->edits);
        /* The index stays valid, because the loop rewrites and removes the later edits but adds
         * none of another object. */
        json_auto_t *touched = edits_index_by_id(later->edits);
        for (size_t i = 0; i < json_array_size(undoing); i++) {
            struct edit undo = edit_at(undoing, i);
            merges[i].rule = MERGE_UNDO;
            if (json_object_get(touched, undo.thing.id) == nullptr) {
                continue;
            }
            has_changed |= undo_in_removed(later->edits, &undo, undo.thing.item) ||
                           undo_in_removed(later->edits, &undo, "") ||
                           undo_in_later(later->edits, ending->edits, undoing, i, &merges[i]);
        }
        if (has_changed && store != nullptr) {
            publication_row_write(store, later);
        }
    }
    return undoing;
}

/* Returns whether the `later` publication has stopped or restarted the programme that this edit of
 * `row` stops or starts. A later temporary pause does not count, because it must not prolong the
 * programme. */
static bool is_overtaken(const struct publication_row *row, const struct publication_row *later,
                         const struct edit *edit)
{
    const struct thing stopped = {edit->thing.kind, edit->thing.id, "", "stopped"};
    size_t at = edits_find(later->edits, &stopped);
    bool decides = edit_is_whole(edit)
                       ? row->ends_at != 0 || json_object_get(edit->now, stopped.key) != nullptr
                       : edits_find(row->edits, &stopped) < json_array_size(row->edits);
    return thing_kind(&stopped) == CONTENT_ORIGIN && decides &&
           at < json_array_size(later->edits) &&
           (later->ends_at == 0 || edit_at(later->edits, at).now == nullptr);
}

static bool is_reversed(const json_t *theirs, const struct edit *edit)
{
    size_t at = edits_find(theirs, &edit->thing);
    struct edit later = edit_at(theirs, at);
    return at < json_array_size(theirs) &&
           (edit->thing.key[0] == '\0' || merge_is_same(later.now, edit->was));
}

json_t *overlap_drop_overtaken(const struct publication_row *row, struct publication_rows others)
{
    json_t *edits = json_copy(row->edits);
    for (const struct publication_row *later = overlap_find_next(row, others, row->revision);
         later != nullptr; later = overlap_find_next(row, others, later->revision)) {
        bool overtakes = false;
        for (size_t i = 0; !overtakes && i < json_array_size(edits); i++) {
            struct edit edit = edit_at(edits, i);
            overtakes = is_overtaken(row, later, &edit);
        }
        for (size_t i = json_array_size(edits); overtakes && i-- > 0;) {
            struct edit edit = edit_at(edits, i);
            if (is_overtaken(row, later, &edit) || is_reversed(later->edits, &edit)) {
                json_array_remove(edits, i);
            }
        }
    }
    return edits;
}

static bool rebase_plan(json_t *planned, const struct edit *done)
{
    size_t at = edits_find(planned, &done->thing);
    struct edit plan = edit_at(planned, at);
    if (done->thing.key[0] == '\0' || at == json_array_size(planned) || edit_is_shortened(&plan)) {
        return false;
    }
    struct merge merge = {.rule = MERGE_PREVAIL};
    json_auto_t *was = edit_merge_value(&(struct merge){.rule = MERGE_PREVAIL}, done, plan.was);
    json_auto_t *now = edit_merge_value(&merge, &plan, was);
    /* A planned translation is not rebased, because it would bring back the old text that it
     * translates. */
    bool is_rebased = merge.has_clash && !merge.has_lost_entry && !merge.has_stale_english;
    if (is_rebased) {
        replace_edit(planned, at, &(struct edit){plan.thing, was, now});
    }
    return is_rebased;
}

void overlap_rebase_plans(struct store *store, const struct publication_row *turned,
                          struct publication_rows others, const json_t *done, bool rebases_all)
{
    /* When `turned` began or ended. This is needed because a kiosk also replays starts and ends
     * that its own unsent publications have already taken into account. */
    instant turned_at = turned->state == PUBLICATION_OVER ? turned->ends_at : turned->starts_at;
    /* The authors of planned publications could know only of a start or end that was scheduled. */
    bool is_scheduled = turned->state == PUBLICATION_OVER ||
                        (turned->state == PUBLICATION_IN_FORCE && turned->starts_at > turned->at);
    for (size_t r = 0; r < others.n; r++) {
        const struct publication_row *plan = &others.all[r];
        bool has_changed = false;
        bool is_separate =
            !rebases_all && turned->ends_at != 0 && turned->ends_at <= plan->starts_at;
        bool is_later = !is_separate && plan->at >= turned->at && is_scheduled &&
                        (is_other(turned, plan, PUBLICATION_PLANNED) ||
                         (is_other(turned, plan, PUBLICATION_UNSENT) && plan->at < turned_at));
        for (size_t i = 0; is_later && i < json_array_size(done); i++) {
            struct edit edit = edit_at(done, i);
            if (!rebases_all && turned->ends_at != 0 && str_equal(edit.thing.key, "week")) {
                mark_weeks(plan->edits);
                has_changed = true;
            }
            has_changed |= rebase_plan(plan->edits, &edit);
        }
        if (has_changed && store != nullptr) {
            publication_row_write(store, plan);
        }
    }
}
