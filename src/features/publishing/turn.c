#include "features/publishing/turn.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/editable.h"
#include "core/content/diff/release.h"
#include "core/content/diff/tile_order.h"
#include "core/domain/session.h"
#include "features/publishing/guard.h"
#include "features/publishing/kept_follow.h"
#include "features/publishing/leftover.h"
#include "features/publishing/notice_end.h"
#include "features/publishing/old_moves.h"
#include "features/publishing/sharing.h"

/* Applies the edits by replacing whole values instead of merging. Adds the number of edits that do
 * not fit to *left_out. */
static json_t *apply(struct turning turning, const json_t *edits, const json_t *before,
                     enum edit_force force, int *left_out)
{
    int unfit = 0;
    json_auto_t *allowed = turning.store != nullptr
                               ? guard_filter(turning.store, edits, before, left_out)
                               : json_copy((json_t *)edits);
    release_extend(turning.features, before, allowed, turning.today);
    json_t *after = (turning.has_dates ? edits_apply_sound : edits_apply_undated)(
        turning.features, before, allowed, force, turning.today, &unfit);
    *left_out += unfit;
    return after;
}

/* ---- activities and rooms that another publication has retired ---- */

/* Returns whether the edit is about an activity or a room. A removed one may return, so the
 * publication that removed it keeps a copy in its edit, and publications that begin and end
 * meanwhile update that copy. */

static bool is_programme(const struct edit *edit)
{
    return thing_kind(&edit->thing) == CONTENT_SERIES || thing_kind(&edit->thing) == CONTENT_ROOM;
}

/* Returns the index of the edit by which `other` has removed the object, or SIZE_MAX. */
static size_t find_removal(const struct publication_row *row, const struct publication_row *other,
                           const struct thing *object)
{
    size_t at = edits_find(other->edits, object);
    return other->state == PUBLICATION_IN_FORCE && !str_equal(other->id, row->id) &&
                   str_equal(other->station, row->station) && at < json_array_size(other->edits) &&
                   edit_at(other->edits, at).now == nullptr
               ? at
               : SIZE_MAX;
}

/* Returns whether the edit adds or removes the rescheduling of one session, which cannot exist
 * without its programme. If so, *session gets that session. */
static bool is_move(const struct edit *edit, struct session_ref *session)
{
    return thing_kind(&edit->thing) == CONTENT_CHANGE && edit_is_whole(edit) &&
           session_id_parse(json_word(edit->was != nullptr ? edit->was : edit->now, "session"),
                            session);
}

/* Returns the content `before` with the removed activities and rooms put back that the publication
 * `row` edits or reschedules, except any that it creates anew. The caller owns a reference, and
 * must not change the result. */
static json_t *add_retired(struct turning turning, const struct publication_row *row,
                           struct publication_rows others, const json_t *before)
{
    json_t *copy =
        turn_begin_reads_settled(row) ? json_copy((json_t *)before) : json_incref((json_t *)before);
    for (size_t i = 0; turning.has_dates && i < json_array_size(row->edits); i++) {
        struct edit edit = edit_at(row->edits, i);
        struct session_ref session;
        bool moves = is_move(&edit, &session);
        struct thing object = {moves ? "series" : edit.thing.kind,
                               moves ? session.bookable : edit.thing.id, "", ""};
        bool is_wanted =
            (moves || (is_programme(&edit) && !(edit_is_whole(&edit) && edit.now != nullptr))) &&
            copy_object(copy, object.kind, object.id) == nullptr;
        for (size_t r = 0; is_wanted && r < others.n; r++) {
            size_t at = find_removal(row, &others.all[r], &object);
            if (at != SIZE_MAX) {
                struct edit removal = edit_at(others.all[r].edits, at);
                (void)edit_apply(copy, &(struct edit){object, nullptr, removal.was});
            }
        }
    }
    return copy;
}

/* Removes from `after` an activity or room that add_retired had put back, together with whatever
 * now leads to it. */
static json_t *retire_again(struct turning turning, const struct publication_row *row,
                            struct publication_rows others, const struct edit *removal,
                            json_t *after)
{
    int left_out = 0;
    json_auto_t *edits = json_array();
    edit_append(edits, removal);
    json_t *without = apply(turning, edits, after, EDITS_PREVAIL, &left_out);
    json_auto_t *done = edits_between(turning.features, after, without);
    for (size_t r = 0; r < others.n; r++) {
        struct publication_row *other = &others.all[r];
        if (find_removal(row, other, &removal->thing) == SIZE_MAX) {
            continue;
        }
        for (size_t i = 0; i < json_array_size(done); i++) {
            struct edit edit = edit_at(done, i);
            if (json_array_set(other->edits, edits_find(other->edits, &edit.thing),
                               json_array_get(done, i)) != 0) {
                edit_append(other->edits, &edit);
            }
        }
        if (turning.store != nullptr) {
            publication_row_write(turning.store, other);
        }
    }
    json_decref(after);
    return without;
}

/* Undoes add_retired, which turned `before` into `lifted`. Takes ownership of `lifted` and
 * `after`. */
static json_t *remove_retired(struct turning turning, const struct publication_row *row,
                              struct publication_rows others, const json_t *before, json_t *lifted,
                              json_t *after)
{
    json_auto_t *added =
        lifted != before ? edits_between(turning.features, before, lifted) : nullptr;
    for (size_t i = 0; i < json_array_size(added); i++) {
        struct edit removal = {.thing = edit_at(added, i).thing};
        removal.was = copy_object(after, removal.thing.kind, removal.thing.id);
        if (edit_is_whole(&removal) && removal.was != nullptr) {
            after = retire_again(turning, row, others, &removal, after);
        }
    }
    json_decref(lifted);
    return after;
}

/* Removes from the other publications' edits the programmes, rescheduled sessions and notices that
 * this ending one created, so that their own ends do not bring them back. */
static void forget_created(struct turning turning, const struct publication_row *row,
                           struct publication_rows others)
{
    for (size_t i = 0; turning.has_dates && i < json_array_size(row->edits); i++) {
        struct edit edit = edit_at(row->edits, i);
        enum content_kind kind = thing_kind(&edit.thing);
        bool is_created = edit_is_whole(&edit) && edit.was == nullptr &&
                          (is_programme(&edit) || kind == CONTENT_CHANGE || kind == CONTENT_NOTICE);
        for (size_t r = 0; is_created && r < others.n; r++) {
            struct publication_row *other = &others.all[r];
            if (json_array_remove(other->edits, find_removal(row, other, &edit.thing)) == 0 &&
                turning.store != nullptr) {
                publication_row_write(turning.store, other);
            }
        }
    }
}

/* ---- beginning and ending ---- */

/* Merges a starting publication's edits into the content. Edits that cannot be made are added to
 * the row's leftovers, and counted in *left_out. */
static json_t *merge_start(struct turning turning, struct publication_row *row,
                           const json_t *before, int *left_out)
{
    struct edit_outcome outcome = outcome_work_out_again(
        (struct outcome_rules){turning.features, turning.store, turning.today, MERGE_YIELD, true,
                               turning.is_inexact},
        before, row->edits, turning.accepted);
    json_t *after = json_incref(outcome.copy);
    *left_out += leftovers_count(outcome.leftover);
    row->needs_attention |= json_array_size(outcome.leftover) > 0;
    row->leftovers = row->leftovers != nullptr ? row->leftovers : json_array();
    json_array_extend(row->leftovers, outcome.leftover);
    outcome_fini(&outcome);
    return after;
}

/* Returns whether beginning this publication reads those in force: add_retired does for an edit of
 * a programme or a rescheduled session, and kept_follow for a programme's CONTENT_ORIGIN record. */
bool turn_begin_reads_settled(const struct publication_row *row)
{
    bool does = false;
    for (size_t i = 0; i < json_array_size(row->edits); i++) {
        struct edit edit = edit_at(row->edits, i);
        enum content_kind kind = thing_kind(&edit.thing);
        does = does || is_programme(&edit) || kind == CONTENT_CHANGE || kind == CONTENT_ORIGIN;
    }
    return does;
}

/* Begins the publication and returns the new content. An edit whose key already had the new value
 * is still recorded, because the publication that set that value may end first. */
json_t *turn_begin(struct turning turning, struct publication_row *row,
                   struct publication_rows others, const json_t *in_force)
{
    int left_out = 0;
    json_t *before = add_retired(turning, row, others, in_force);
    json_t *after = turning.merges ? merge_start(turning, row, before, &left_out)
                                   : apply(turning, row->edits, before, EDITS_PREVAIL, &left_out);
    kept_follow(row, others, before, after);
    json_t *done = edits_between(turning.features, before, after);
    if (!turning.is_inexact) {
        tile_order_restate(done, before, after, true);
    }
    if (turning.merges) {
        overlap_rebase_plans(turning.store, row, others, done, turning.rebases_all);
    }
    json_auto_t *leading = edits_list_leading(row->edits);
    for (size_t i = 0; i < json_array_size(row->edits); i++) {
        struct content_key key;
        struct editable_key other;
        struct edit edit = edit_at(row->edits, i);
        if ((thing_find_key(turning.features, &edit.thing, &key) ||
             editable_find_key(turning.features, &edit.thing, &other)) &&
            copy_holder(before, &edit.thing) != nullptr && edit_is_in(before, &edit) &&
            (!turning.merges || edits_tell_of(leading, &edit))) {
            edit_append(done, &(struct edit){edit.thing, edit.now, edit.now});
        } else if (turning.merges && left_out == 0 && edit_is_of_dates(&edit) &&
                   edits_find(done, &edit.thing) == json_array_size(done)) {
            json_auto_t *dates = copy_get(after, &edit.thing);
            edit_append(done, &(struct edit){edit.thing, dates, dates});
        }
    }
    overlap_remember_dates(done, turning.merges ? row->edits : nullptr);
    row->left_out += left_out;
    if (json_array_size(done) == 0 && left_out > 0) {
        /* No edit could be applied. The publication keeps its edits, so that staff can revise
         * them. */
        row->state = PUBLICATION_UNFIT;
        json_decref(done);
    } else {
        json_decref(row->edits);
        row->edits = done;
    }
    return remove_retired(turning, row, others, in_force, before, after);
}

/* Returns the index of the edit that sets this key, or the number of edits. */
static size_t find_key(const json_t *edits, const struct thing *thing)
{
    size_t at = thing->key[0] != '\0' ? edits_find(edits, thing) : json_array_size(edits);
    struct edit edit = edit_at(edits, at);
    return edit_is_silent(&edit) ? json_array_size(edits) : at;
}

/* Hands over to later publications the keys that they have set as well. Such a key keeps its value
 * now, and later goes back to its value before both. Returns the ending publication's other edits,
 * which the caller owns. */
static json_t *hand_down(struct store *store, const struct publication_row *ending,
                         struct publication_rows others)
{
    json_t *own = json_array();
    for (size_t i = 0; i < json_array_size(ending->edits); i++) {
        struct edit ours = edit_at(ending->edits, i);
        bool is_handed = false;
        for (size_t r = 0; r < others.n && !is_handed; r++) {
            const struct publication_row *later = &others.all[r];
            json_t *theirs = json_array_get(later->edits, find_key(later->edits, &ours.thing));
            const json_t *was = json_object_get(theirs, "was");
            is_handed = theirs != nullptr && later->state == PUBLICATION_IN_FORCE &&
                        later->revision > ending->revision &&
                        str_equal(later->station, ending->station) &&
                        (was == ours.now || json_equal(was, ours.now));
            if (is_handed) {
                json_object_del(theirs, "was");
                json_object_set(theirs, "was", (json_t *)ours.was);
            }
            if (is_handed && store != nullptr) {
                publication_row_write(store, later);
            }
        }
        if (!is_handed) {
            edit_append(own, &ours);
        }
    }
    return own;
}

static json_t *merge_end(struct turning turning, struct publication_row *row,
                         struct publication_rows others, const json_t *before)
{
    size_t n = json_array_size(row->edits);
    SCOPED_ARENA arena = {};
    struct merge *merges = arena_array(&arena, n + 1, sizeof *merges);
    json_auto_t *undoing = overlap_unwind(turning.store, row, others, merges);
    struct edit_outcome outcome =
        outcome_work_out((struct outcome_rules){turning.features, turning.store, turning.today,
                                                MERGE_UNDO, false, turning.is_inexact},
                         before, undoing);
    /* Ending a publication that restarted a programme stops that programme again, so update its
     * saved content as for a stop. */
    struct publication_row inverse = *row;
    inverse.edits = undoing;
    kept_follow(&inverse, others, before, outcome.copy);
    json_t *after = json_incref(outcome.copy),
           *done = edits_between(turning.features, before, after);
    json_auto_t *leading = edits_list_leading(row->edits);
    for (size_t i = 0; i < n; i++) {
        struct edit edit = edit_at(row->edits, i);
        if ((merges[i].has_clash || merges[i].has_stale_english) && edits_tell_of(leading, &edit) &&
            copy_holder(after, &edit.thing) != nullptr) {
            leftover_add(outcome.leftover, after, &(struct edit){edit.thing, edit.now, edit.was},
                         merges[i].has_clash ? LEFTOVER_CLASH : LEFTOVER_ENGLISH);
        }
    }
    overlap_rebase_plans(turning.store, row, others, done, true);
    leftover_add_copies(outcome.leftover, after, done, turning.today);
    json_decref(row->leftovers);
    row->leftovers = json_incref(outcome.leftover);
    row->left_out = leftovers_count(row->leftovers);
    row->needs_attention = json_array_size(row->leftovers) > 0;
    json_decref(done);
    outcome_fini(&outcome);
    return after;
}

json_t *turn_end(struct turning turning, struct publication_row *row,
                 struct publication_rows others, const json_t *in_force)
{
    if (turning.merges) {
        json_t *stored = row->edits;
        json_auto_t *recorded =
            turning.is_inexact ? json_incref(stored) : old_moves_restate(row, others, in_force);
        row->edits = recorded;
        row->edits = overlap_drop_overtaken(row, others);
        json_auto_t *held = turning.is_inexact ? nullptr : notice_end_hold(row->edits, in_force);
        sharing_bring_back(turning.features, in_force, recorded, row->edits);
        sharing_hand_down(turning.store, turning.features, in_force, row, others);
        json_t *lifted = add_retired(turning, row, others, in_force);
        json_t *merged = merge_end(turning, row, others, lifted);
        notice_end_report(row, held, merged);
        tile_order_restore(merged, recorded);
        sharing_accept_forms(in_force, recorded, merged);
        forget_created(turning, row, others);
        json_decref(row->edits);
        row->edits = stored;
        return remove_retired(turning, row, others, in_force, lifted, merged);
    }
    json_t *before = add_retired(turning, row, others, in_force);
    json_t *own = hand_down(turning.store, row, others), *inverse = edits_inverse(own);
    row->left_out = (int)(json_array_size(row->edits) - json_array_size(own));
    json_t *after = apply(turning, inverse, before, EDITS_YIELD, &row->left_out);
    json_decref(inverse);
    json_decref(own);
    forget_created(turning, row, others);
    return remove_retired(turning, row, others, in_force, before, after);
}

/* ---- turns to come ---- */

static bool is_planned(const struct publication_row *row)
{
    return row->state == PUBLICATION_PLANNED || row->state == PUBLICATION_UNSENT;
}

instant turn_find_time(const struct publication_row *row)
{
    return is_planned(row) ? row->starts_at : row->ends_at;
}

struct publication_row *turn_find_next(struct publication_rows rows)
{
    struct publication_row *next = nullptr;
    for (size_t i = 0; i < rows.n; i++) {
        struct publication_row *row = &rows.all[i];
        bool turns = is_planned(row) || (row->state == PUBLICATION_IN_FORCE && row->ends_at != 0);
        if (turns && (next == nullptr || turn_find_time(row) < turn_find_time(next) ||
                      (turn_find_time(row) == turn_find_time(next) && is_planned(next) &&
                       !is_planned(row)))) {
            next = row;
        }
    }
    return next;
}

json_t *turn_foresee(const struct mechanism *const *features, struct publication_row *row,
                     struct publication_rows rows, const json_t *in_force, day_number today)
{
    return turn_foresee_as(
        (struct turning){features, nullptr, today, true, true, false, false, nullptr}, row, rows,
        in_force);
}

json_t *turn_foresee_as(struct turning turning, struct publication_row *row,
                        struct publication_rows rows, const json_t *in_force)
{
    bool begins = is_planned(row);
    row->state = begins ? PUBLICATION_IN_FORCE : PUBLICATION_OVER;
    json_t *copy = (begins ? turn_begin : turn_end)(turning, row, rows, in_force);
    for (size_t i = 0; i < rows.n; i++) {
        row->revision =
            rows.all[i].revision < row->revision ? row->revision : rows.all[i].revision + 1;
    }
    return copy;
}
