#include "features/publishing/edit_op.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/parsed_rows.h"
#include "core/content/diff/editable.h"
#include "core/content/diff/release.h"
#include "core/content/diff/tile_order.h"
#include "core/domain/rules_version.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "features/publishing/guard.h"
#include "features/publishing/live_guard.h"
#include "features/publishing/publication_row.h"

bool publication_may(struct store *store, const struct member *member, const char *station)
{
    bool is_theirs =
        member->station[0] == '\0' || str_equal(member->station, station) ||
        (station[0] == '\0' &&
         db_int(store->db, 0, "SELECT 1 FROM kiosk WHERE state = 'active' AND station <> ?1", "s",
                member->station) == 0);
    return is_theirs && member_may_publish(member);
}

bool edit_is_shared(const json_t *copy, const struct edit *edit)
{
    const char *whose = edit_station(copy, edit);
    return whose != nullptr && whose[0] == '\0';
}

bool edits_touch_shared(const json_t *copy, const json_t *edits)
{
    bool does = false;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        does = does || edit_is_shared(copy, &edit);
    }
    return does;
}

/* Returns the content against which the edits are checked: the station's `own`, or all content if
 * they touch a shared object, to which other stations may refer. */
json_t *edit_op_widen_content(struct store *store, json_t *own, const json_t *edits)
{
    return edits_touch_shared(own, edits) ? publication_read_all_content(store, own)
                                          : json_incref(own);
}

json_t *edit_op_read_content(struct store *store, const char *station, const json_t *edits)
{
    json_auto_t *own = publication_read_content(store, station);
    return edit_op_widen_content(store, own, edits);
}

static bool has_rank(struct store *store, const struct member *member, const json_t *edits)
{
    bool has = true;
    for (size_t i = 0; member->role != MEMBER_HEAD && i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        has = has && !edit_is_for_heads(store->mechanisms, &edit);
    }
    return has;
}

/* Returns the time at which the op's edits count as published. The hub uses the op's arrival, so
 * edits that an offline kiosk held for days are published when they arrive. */
instant edit_op_now(const struct application *a)
{
    return is_hub(a->store) ? a->context->arrived_at : a->judged_at;
}

const json_t *edit_op_member(const struct application *a, const char *name)
{
    return json_object_get(a->body.json, name);
}

/* Finds the member who made the op. The hub's operator signs nothing, and counts as a manager who
 * may do everything. */
static bool find_editor(struct application *a, struct member *out)
{
    if (a->context->member == nullptr && a->context->by_staff && str_equal(a->op->kiosk, "hub")) {
        *out = (struct member){.role = MEMBER_HEAD};
        return true;
    }
    return right_signer(a, out) && publication_may(a->store, out, a->body.station);
}

/* ---- judging ---- */

bool edit_op_is_in_form(const struct application *a)
{
    const json_t *stations = edit_op_member(a, "stations");
    instant starts_at = row_int(a->body.json, "starts_at"),
            ends_at = row_int(a->body.json, "ends_at");
    bool is = stations == nullptr || json_is_array(stations);
    for (size_t i = 0; i < json_array_size(stations); i++) {
        is = is && json_is_string(json_array_get(stations, i));
    }
    return is && edits_are_daily(a->store->mechanisms, edit_op_member(a, "edits")) &&
           starts_at >= 0 && (ends_at == 0 || ends_at > starts_at);
}

/* Returns whether the member may make this edit. Ids are shared by all stations, so a new object
 * must not take the id of another station's object. */
static bool may_edit(struct application *a, const struct member *member, const json_t *copy,
                     const struct edit *edit)
{
    const struct thing *thing = &edit->thing;
    const char *whose = edit_station(copy, edit), *rival = editable_rival(thing_kind(thing));
    if (copy_object(copy, thing->kind, thing->id) == nullptr &&
        db_int(a->store->db, 0, "SELECT 1 FROM content WHERE kind IN(?1, ?3) AND id = ?2", "sss",
               thing->kind, thing->id, rival) != 0) {
        return false;
    }
    struct thing twin = {rival, thing->id, "", ""};
    if (!str_equal(rival, thing->kind) && edit_is_whole(edit) &&
        edits_find(edit_op_member(a, "edits"), &twin) <
            json_array_size(edit_op_member(a, "edits"))) {
        return false;
    }
    if (thing->item[0] == '\0' && thing->key[0] == '\0' && edit->now != nullptr &&
        !str_equal(json_word(edit->now, "station"), whose)) {
        return false;
    }
    return whose == nullptr || str_equal(whose, a->body.station) ||
           (whose[0] == '\0' && publication_may(a->store, member, ""));
}

static bool has_errors(struct application *a, const json_t *after, const json_t *edits,
                       struct arena *arena)
{
    struct content_problems problems = edits_check(a->store->mechanisms, after, edits,
                                                   day_of_instant(edit_op_now(a)), LANG_EN, arena);
    return problems.errors > 0 &&
           edits_excuse_planned(problems, after, store_catalogue_locked(a->store)).errors > 0;
}

static struct edit_outcome work_out(struct application *a, const json_t *copy, const json_t *edits,
                                    enum merge_rule rule, bool is_inexact)
{
    const struct judged_content *judged = &a->store->judged;
    return outcome_work_out_again(
        (struct outcome_rules){a->store->mechanisms, nullptr, day_of_instant(edit_op_now(a)), rule,
                               false, is_inexact},
        copy, edits, &(struct edit_outcome){.copy = judged->after, .checked = judged->before});
}

struct edit_outcome edit_op_work_out(struct application *a, const json_t *copy, const json_t *edits,
                                     enum merge_rule rule)
{
    return work_out(a, copy, edits, rule, a->verdict.rules < RULES_EXACT_ENDS);
}

static enum reason judge_whole(struct application *a, const struct member *member, json_t *copy,
                               const json_t *wanted)
{
    SCOPED_ARENA arena = {};
    json_auto_t *after = json_copy(copy);
    tile_order_prepare(after, wanted);
    json_auto_t *prepared = json_copy(after);
    bool fits = true;
    for (size_t i = 0; i < json_array_size(wanted); i++) {
        struct edit edit = edit_at(wanted, i);
        fits =
            fits && (edit_is_stale_size(prepared, wanted, &edit) ||
                     edit_merge(&(struct merge){.rule = MERGE_YIELD}, after, &edit) == EDIT_FITS);
    }
    json_auto_t *edits =
        release_complete(a->store->mechanisms, copy, after, day_of_instant(edit_op_now(a)));
    enum reason reason;
    if (!fits) {
        reason = REASON_EDITED_MEANWHILE;
    } else if (!has_rank(a->store, member, edits)) {
        reason = REASON_NO_RIGHT;
    } else if (has_errors(a, after, edits, &arena)) {
        reason = REASON_UNSOUND;
    } else {
        reason = guard_judge(a->store, edits, copy, after);
    }
    if (reason == REASON_NONE && row_int(a->body.json, "starts_at") <= edit_op_now(a)) {
        /* If the edits touch shared objects, edit_op_read_content has already read all stations'
         * content. */
        reason = edits_touch_shared(copy, wanted)
                     ? live_guard_judge_content(a->store, edits, after, edit_op_now(a))
                     : live_guard_judge(a->store, edits, edit_op_now(a));
    }
    if (reason == REASON_NONE && a->store->judged.after == nullptr) {
        a->store->judged.before = json_incref(copy);
        a->store->judged.after = json_incref(after);
    }
    return reason;
}

/* Decides on the op's edits. The author of a kiosk's op may have left long ago and cannot fix it,
 * so the hub accepts as much of it as it can. */
static void judge_edits(struct application *a, const struct member *member, json_t *copy)
{
    const json_t *edits = edit_op_member(a, "edits");
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (!may_edit(a, member, copy, &edit)) {
            verdict_set_by_hub(a, REASON_NO_RIGHT);
            return;
        }
    }
    enum reason reason = judge_whole(a, member, copy, edits);
    verdict_set_by_hub(a, reason);
    if ((reason == REASON_EDITED_MEANWHILE || reason == REASON_UNSOUND) && is_hub(a->store) &&
        !str_equal(a->op->kiosk, "hub")) {
        /* Calls work_out directly, because the verdict does not carry its version of the rules
         * yet. */
        struct edit_outcome part = work_out(a, copy, edits, MERGE_YIELD, false);
        json_auto_t *prepared = json_copy(copy);
        tile_order_prepare(prepared, edits);
        if (!json_equal(part.copy, prepared) &&
            judge_whole(a, member, copy, part.accepted) == REASON_NONE) {
            verdict_set_by_hub(a, REASON_NONE);
            a->verdict.limit = GUARD_IN_PART;
        }
        outcome_fini(&part);
    }
}

void edit_op_judge(struct application *a)
{
    struct member member;
    if (!edit_op_is_in_form(a)) {
        verdict_set_by_hub(a, REASON_BAD_BODY);
    } else if (!find_editor(a, &member) ||
               !has_rank(a->store, &member, edit_op_member(a, "edits")) ||
               (json_array_size(edit_op_member(a, "stations")) > 0 && member.station[0] != '\0')) {
        verdict_set_by_hub(a, REASON_NO_RIGHT);
    } else {
        store_forget_judged(a->store);
        a->store->judged.rows = parsed_rows_create();
        json_auto_t *copy =
            edit_op_read_content(a->store, a->body.station, edit_op_member(a, "edits"));
        if (copy_object(copy, "station", a->body.station) != nullptr) {
            judge_edits(a, &member, copy);
        } else {
            verdict_set_by_hub(a, REASON_UNSOUND);
        }
    }
}

void edit_op_judge_back(struct application *a)
{
    char id[PUBLICATION_ID_SIZE];
    struct member member;
    hex_encode(a->body.op.bytes, OP_ID_SIZE, id);
    if (!find_editor(a, &member)) {
        verdict_set_by_hub(a, REASON_NO_RIGHT);
        return;
    }
    struct publication_rows rows = publication_rows_of(a->store, id);
    enum reason reason = REASON_NOT_ALLOWED_NOW;
    for (size_t i = 0; i < rows.n; i++) {
        const struct publication_row *row = &rows.all[i];
        if (str_equal(row->station, a->body.station) && row->state <= PUBLICATION_IN_FORCE) {
            json_auto_t *copy = publication_read_content(a->store, row->station);
            bool may =
                has_rank(a->store, &member, row->edits) &&
                (!edits_touch_shared(copy, row->edits) || publication_may(a->store, &member, ""));
            reason =
                may ? live_guard_judge_turn(a->store, id, true, edit_op_now(a)) : REASON_NO_RIGHT;
        }
    }
    publication_rows_fini(&rows);
    verdict_set_by_hub(a, reason);
}

void edit_op_judge_dismiss(struct application *a)
{
    struct member member;
    verdict_set_by_hub(a, find_editor(a, &member) ? REASON_NONE : REASON_NO_RIGHT);
}
