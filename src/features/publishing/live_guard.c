#include "features/publishing/live_guard.h"

#include "base/scope.h"
#include "core/content/diff/copy_catalogue.h"
#include "core/store/internal.h"
#include "features/publishing/outcome.h"
#include "features/publishing/publication_row.h"

/* Returns whether any edit touches content that a feature's records can depend on. Frequent edits
 * of tiles and notices then skip the slow check. */
static bool can_matter(const json_t *edits)
{
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        const uint64_t guarded = KIND(CARE) | KIND(QUEUE) | KIND(SENSOR) | KIND(STATION);
        if ((guarded >> thing_kind(&edit.thing) & 1U) != 0) {
            return true;
        }
    }
    return false;
}

enum reason live_guard_judge_content(struct store *store, const json_t *edits, const json_t *after,
                                     instant now)
{
    if (!is_hub(store) || !can_matter(edits)) {
        return REASON_NONE;
    }
    SCOPED_ARENA arena = {};
    struct catalogue next;
    struct application trial = {.store = store, .judged_at = now};
    bool loads = copy_load_catalogue(store->mechanisms, after, 0, &arena, &next) == OK;
    trial.verdict.reason = loads ? REASON_NONE : REASON_UNSOUND;
    for (size_t m = 0; trial.verdict.reason == REASON_NONE && store->mechanisms[m] != nullptr;
         m++) {
        if (store->mechanisms[m]->judge_load != nullptr) {
            store->mechanisms[m]->judge_load(&trial, &next);
        }
    }
    return trial.verdict.reason;
}

static enum reason judge(struct store *store, const json_t *edits, enum merge_rule rule,
                         instant now)
{
    if (!is_hub(store) || !can_matter(edits)) {
        return REASON_NONE;
    }
    json_auto_t *before = publication_read_all_content(store, nullptr);
    struct edit_outcome outcome =
        outcome_work_out((struct outcome_rules){store->mechanisms, store, day_of_instant(now), rule,
                                                rule != MERGE_UNDO, false},
                         before, edits);
    enum reason reason = live_guard_judge_content(store, edits, outcome.copy, now);
    outcome_fini(&outcome);
    return reason;
}

enum reason live_guard_judge(struct store *store, const json_t *edits, instant now)
{
    return judge(store, edits, MERGE_YIELD, now);
}

enum reason live_guard_judge_turn(struct store *store, const char *id, bool ends, instant now)
{
    struct publication_rows rows = publication_rows_of(store, id);
    enum reason reason = REASON_NONE;
    for (size_t i = 0; reason == REASON_NONE && i < rows.n; i++) {
        if (rows.all[i].state == (ends ? PUBLICATION_IN_FORCE : PUBLICATION_PLANNED)) {
            json_auto_t *edits =
                ends ? edits_inverse(rows.all[i].edits) : json_copy(rows.all[i].edits);
            reason = judge(store, edits, ends ? MERGE_UNDO : MERGE_YIELD, now);
        }
    }
    publication_rows_fini(&rows);
    return reason;
}
