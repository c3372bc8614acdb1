#include "features/publishing/guard.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/editable.h"
#include "core/content/diff/privacy.h"
#include "core/domain/rules_version.h"
#include "core/store/internal.h"
#include "core/store/ops/parts.h"
#include "core/store/records/retired.h"

/* Returns the group of content kinds that share ids with this object, because records name a form
 * or a bookable by id alone. Returns NULL for a kind that has nothing private. */
static const char *family_of(const struct thing *thing)
{
    enum content_kind kind = thing_kind(thing);
    if (kind == CONTENT_REQUEST || kind == CONTENT_JOT) {
        return "request";
    }
    return kind == CONTENT_SERIES || kind == CONTENT_ROOM ? "bookable" : nullptr;
}

static json_t *read_marks(struct store *store, const struct thing *thing)
{
    struct query *query =
        db_query(store->db, "SELECT marks FROM content_privacy WHERE family = ?1 AND id = ?2", "ss",
                 family_of(thing), thing->id);
    json_t *marks = query_next(query) ? json_loads(query_text(query, 0), 0, nullptr) : nullptr;
    query_end(query);
    return marks != nullptr ? marks : json_object();
}

static enum reason judge_object(struct store *store, const struct thing *thing,
                                const json_t *before, const json_t *after)
{
    const json_t *object = copy_object(after, thing->kind, thing->id);
    if (family_of(thing) == nullptr) {
        return REASON_NONE;
    }
    json_auto_t *marks = read_marks(store, thing);
    struct privacy_loss loss =
        privacy_find_loss(marks, copy_object(before, thing->kind, thing->id), object);
    return loss.kind == PRIVACY_KEPT ? REASON_NONE : REASON_NO_RIGHT;
}

/* Returns whether the object's picture is missing at the hub. Unused uploads are deleted without an
 * op, so only a verdict may depend on this, never an effect. */
static bool lacks_picture(struct store *store, const struct thing *thing, const json_t *after)
{
    const json_t *object = copy_object(after, thing->kind, thing->id);
    return editable_has_picture(thing_kind(thing)) && object != nullptr && is_hub(store) &&
           !picture_is_here(store, json_word(object, "picture"));
}

enum reason guard_judge(struct store *store, const json_t *edits, const json_t *before,
                        const json_t *after)
{
    enum reason reason = REASON_NONE;
    for (size_t i = 0; reason == REASON_NONE && i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        reason = lacks_picture(store, &edit.thing, after)
                     ? REASON_UNSOUND
                     : judge_object(store, &edit.thing, before, after);
    }
    return reason;
}

json_t *guard_filter(struct store *store, const json_t *edits, const json_t *before, int *left_out)
{
    json_t *allowed = json_array();
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        const json_t *object = copy_object(before, edit.thing.kind, edit.thing.id);
        /* Refuse an edit that removes the neutral title (`shown`) of an object that stays
         * confidential. */
        bool is_allowed = !(str_equal(edit.thing.key, "shown") && edit.now == nullptr &&
                            json_is_true(json_object_get(object, "confidential")));
        if (is_allowed && family_of(&edit.thing) != nullptr) {
            char name[THING_NAME_SIZE];
            thing_name(&edit.thing, name);
            json_auto_t *after = json_pack("{s:O*}", name, object);
            (void)edit_apply(after, &edit);
            is_allowed = judge_object(store, &edit.thing, before, after) == REASON_NONE;
        }
        if (is_allowed) {
            edit_append(allowed, &edit);
        }
        *left_out += !is_allowed;
    }
    return allowed;
}

/* Whether an ordinary form has the title of a confidential one (core/content/catalogue/discreet.h).
 */
static bool shares_title(const json_t *copy, const json_t *form)
{
    const char *name, *title = json_text(json_object_get(form, "name"), LANG_ZH);
    json_t *other;
    json_object_foreach((json_t *)copy, name, other)
    {
        if (str_equal(json_text(json_object_get(other, "shown"), LANG_ZH), title)) {
            return !json_is_true(json_object_get(form, "confidential"));
        }
    }
    return false;
}

void guard_vet(struct application *a)
{
    bool changes_content = a->kind == OP_PUBLISH || a->kind == OP_EDIT || a->kind == OP_EDIT_BACK ||
                           a->kind == OP_EDIT_BEGIN || a->kind == OP_EDIT_END;
    if (changes_content && is_hub(a->store) && !guard_merges(a)) {
        a->verdict.limit = GUARD_MERGES;
    }
    if ((changes_content || a->kind == OP_TIMELINES) && is_hub(a->store)) {
        a->verdict.rules = RULES_LATEST;
    }
}

bool guard_has_dates(const struct application *a)
{
    return a->verdict.limit >= GUARD_KEEPS_DATES;
}

bool guard_merges(const struct application *a)
{
    return a->verdict.limit >= GUARD_MERGES;
}

bool guard_keeps(const struct application *a, const char *kind_word)
{
    if (content_kind_parse(kind_word) == CONTENT_ESTATE) {
        return a->verdict.rules >= RULES_KEPT_ESTATES;
    }
    return retired_is_kept(kind_word) || (a->verdict.limit != 0 && retired_is_recalled(kind_word));
}

/* Saves a copy of a content object that the op removes. A form that shares its title with a
 * confidential one is saved as confidential too, so that the two still look alike. */
void guard_keep_retired(struct application *a, const struct thing *thing, const json_t *before)
{
    if (!guard_keeps(a, thing->kind)) {
        return;
    }
    struct store *store = a->store;
    SCOPED_ARENA arena = {};
    json_auto_t *object = json_copy((json_t *)copy_object(before, thing->kind, thing->id));
    if (json_object_get(object, "urgencies") != nullptr && shares_title(before, object)) {
        json_object_set_new(object, "confidential", json_true());
        json_object_set(object, "shown", json_object_get(object, "name"));
    }
    const char *row = content_object_to_row(thing->kind, object, &arena);
    if (retired_is_recalled(thing->kind)) {
        row = arena_printf(&arena, "{\"retired_at\":%lld,%s", (long long)a->context->arrived_at,
                           row + 1);
    }
    retired_keep(store, &(struct content_row){thing->kind, thing->id, row});
}

void guard_remember(struct application *a, const struct thing *thing, const json_t *before,
                    const json_t *after)
{
    struct store *store = a->store;
    if (copy_object(after, thing->kind, thing->id) == nullptr) {
        guard_keep_retired(a, thing, before);
    }
    if (family_of(thing) == nullptr) {
        return;
    }
    json_auto_t *marks = read_marks(store, thing);
    privacy_add_marks(marks, copy_object(before, thing->kind, thing->id));
    privacy_add_marks(marks, copy_object(after, thing->kind, thing->id));
    SCOPED_FREE char *text = json_dumps(marks, JSON_COMPACT | JSON_SORT_KEYS);
    db_run(store->db, "DELETE FROM content_privacy WHERE family = ?1 AND id = ?2", "ss",
           family_of(thing), thing->id);
    if (json_object_size(marks) > 0) {
        db_run(store->db, "INSERT INTO content_privacy(family, id, marks) VALUES(?1, ?2, ?3)",
               "sss", family_of(thing), thing->id, text);
    }
}

json_t *guard_read_marks(struct store *store)
{
    json_t *all = json_pack("{s:{}, s:{}}", "request", "bookable");
    struct query *query = db_query(store->db, "SELECT family, id, marks FROM content_privacy", "");
    while (query_next(query)) {
        json_object_set_new(json_object_get(all, query_text(query, 0)), query_text(query, 1),
                            json_loads(query_text(query, 2), 0, nullptr));
    }
    return all;
}

const json_t *guard_find_marks(const json_t *all, const struct thing *thing)
{
    return family_of(thing) != nullptr
               ? json_object_get(json_object_get(all, family_of(thing)), thing->id)
               : nullptr;
}
