#include "service/updates/holds.h"

#include "base/str.h"
#include "core/content/diff/merge.h"
#include "core/content/facts/stated.h"
#include "core/i18n/msg/setup.h"
#include "features/api_keys/api_key.h"
#include "features/publishing/publication_row.h"

static void hold(const struct updates *updates, struct update_object *object, const char *why)
{
    if (object->hold == nullptr) {
        object->hold = why;
    } else if (strstr(object->hold, why) == nullptr) {
        object->hold = arena_printf(updates->wording.arena, "%s %s", object->hold, why);
    }
    if (object->update != nullptr) {
        object->update->is_held = true;
    }
}

/* ---- scheduled changes ---- */

/* Returns whether updating `object` affects `planned`, a value that a scheduled publication will
 * change. The two need not have the same key, because an update may move a text to another key, or
 * point a service at another form. */
static bool meets_plan(const struct updates *updates, const struct update_object *object,
                       const struct thing *planned)
{
    const struct installed_copy *of = object->of;
    bool is_of_object =
        str_equal(planned->kind, of->kind) && str_equal(planned->id, of->id) &&
        !editions_is_fact(updates->bases.editions, of->example->section, planned->key);
    for (const struct update_change *one = object->changes; one != nullptr; one = one->next) {
        if ((is_of_object && str_equal(one->thing.item, planned->item)) ||
            (str_equal(one->thing.key, "ref") &&
             str_equal(json_word(of->own, "ref"), planned->id))) {
            return true;
        }
    }
    return false;
}

static void hold_for_plan(struct updates *updates, const struct publication_row *plan)
{
    const struct wording *wording = &updates->wording;
    bool begins = plan->state == PUBLICATION_PLANNED;
    for (size_t i = 0; (begins || plan->ends_at != 0) && i < json_array_size(plan->edits); i++) {
        struct edit edit = edit_at(plan->edits, i);
        for (struct update_object *one = updates->objects; one != nullptr; one = one->next) {
            if (meets_plan(updates, one, &edit.thing)) {
                day_number day = day_of_instant(begins ? plan->starts_at : plan->ends_at - 1);
                hold(updates, one,
                     text_fmt(wording->arena, wording->lang,
                              begins ? MSG_CONTENT_UPDATE_HOLD_START : MSG_CONTENT_UPDATE_HOLD_END,
                              plan->name, words_of_day(wording, day),
                              words_of_edit(wording, &edit).what));
            }
        }
    }
}

/* ---- what a form accepts ---- */

/* Returns whether the form's question is asked only if the user picks an option that does not exist
 * in `old`, the questions of the form's previous version. */
static bool follows_new_option(const json_t *old, const json_t *question)
{
    char id[CONTENT_ID_SIZE];
    char *dot =
        str_copy(id, sizeof id, json_word(question, "asked_if")) ? strchr(id, '.') : nullptr;
    if (dot == nullptr) {
        return false;
    }
    *dot = '\0';
    return stated_find_entry(json_object_get(stated_find_entry(old, id), "options"), dot + 1) ==
           nullptr;
}

/* Compares two versions of one of a form's lists, such as its questions. Returns whether `now`
 * keeps every entry of `was`, still accepts the same answers to it, and adds no required entry. */
static bool keeps_entries(const json_t *was, const json_t *now)
{
    bool keeps = true;
    for (size_t i = 0; keeps && i < json_array_size(was); i++) {
        const json_t *old = json_array_get(was, i),
                     *same = stated_find_entry(now, json_word(old, "id"));
        keeps = same != nullptr && holds_keeps_answers(old, same);
    }
    for (size_t i = 0; keeps && i < json_array_size(now); i++) {
        const json_t *entry = json_array_get(now, i);
        keeps = !json_is_true(json_object_get(entry, "required")) ||
                json_is_true(
                    json_object_get(stated_find_entry(was, json_word(entry, "id")), "required")) ||
                follows_new_option(was, entry);
    }
    return keeps;
}

static bool keeps_limit(const json_t *was, const json_t *now, const char *key)
{
    const json_t *old = json_object_get(was, key), *value = json_object_get(now, key);
    bool allows_longer_text = str_equal(key, "max") && str_equal(json_word(was, "kind"), "text") &&
                              json_is_integer(old) &&
                              json_integer_value(value) > json_integer_value(old);
    return allows_longer_text || merge_is_same(old, value);
}

/* Returns whether the new version of a form (`now`) is sure to accept every submission that the old
 * one (`was`) accepts, by comparing questions, options and urgencies. A form with a date question
 * never counts as safe, because the dates on offer depend on the time limit and on what the manager
 * enters for the update. */
bool holds_keeps_answers(const json_t *was, const json_t *now)
{
    static const char *const limits[] = {"kind",     "min",          "max",         "place",
                                         "asked_if", "asked_unless", "confidential"};
    static const char *const inner[][2] = {
        {"contact", "phone"}, {"contact", "name"}, {"within", "unit"}};
    static const char *const lists[] = {"fields", "options", "details", "urgencies"};
    bool keeps =
        !str_equal(json_word(was, "kind"), "date") &&
        !str_equal(json_word(was, "kind"), "halfdays") &&
        (json_object_get(was, "details") != nullptr || json_object_get(now, "details") == nullptr);
    for (size_t i = 0; keeps && i < sizeof limits / sizeof limits[0]; i++) {
        keeps = keeps_limit(was, now, limits[i]);
    }
    for (size_t i = 0; keeps && i < sizeof inner / sizeof inner[0]; i++) {
        keeps = str_equal(json_word(json_object_get(was, inner[i][0]), inner[i][1]),
                          json_word(json_object_get(now, inner[i][0]), inner[i][1]));
    }
    for (size_t i = 0; keeps && i < sizeof lists / sizeof lists[0]; i++) {
        keeps = keeps_entries(json_object_get(was, lists[i]), json_object_get(now, lists[i]));
    }
    return keeps;
}

/* ---- systems ---- */

/* Returns whether the API might refuse submissions of `form` once `object` is updated. That can
 * happen if another form takes this form's name as its cover name (`shown`), since the API accepts
 * no form whose name disguises a confidential one. A change to a form for staff always counts,
 * because its answers decide which urgencies may be sent. */
static bool may_refuse(const struct updates *updates, const struct update_object *object,
                       const json_t *form)
{
    const struct installed_copy *of = object->of;
    if (of->own != form) {
        const json_t *shown = json_object_get(of->shipped, "shown");
        return str_equal(json_text(shown, LANG_ZH),
                         json_text(json_object_get(form, "name"), LANG_ZH));
    }
    json_t *after =
        base_versions_hold(&updates->bases, json_copy((json_t *)updates->bases.content));
    for (const struct update_change *one = object->changes; one != nullptr; one = one->next) {
        (void)copy_set(after, &one->thing, updates_merge(updates, one, true));
    }
    return json_is_true(json_object_get(form, "for_staff")) ||
           !holds_keeps_answers(form, copy_object(after, of->kind, of->id));
}

static void hold_for_system(struct updates *updates, struct store *store, const struct api_key *key)
{
    const json_t *content = updates->bases.content;
    const char *why = text_fmt(updates->wording.arena, updates->wording.lang,
                               MSG_CONTENT_UPDATE_HOLD_SYSTEM, key->name);
    struct query *row =
        db_query(store->db,
                 "SELECT DISTINCT CASE WHEN r.first_kind = '' THEN r.kind ELSE r.first_kind END"
                 " FROM request r JOIN op o ON o.n = r.op WHERE o.helper = ?1",
                 "s", key->actor);
    while (query_next(row)) {
        const json_t *form = copy_object(content, "request", query_text(row, 0));
        form = form != nullptr
                   ? form
                   : copy_object(content, content_kind_word(CONTENT_JOT), query_text(row, 0));
        for (struct update_object *one = updates->objects; form != nullptr && one;
             one = one->next) {
            if (may_refuse(updates, one, form)) {
                hold(updates, one, why);
            }
        }
    }
}

void holds_find(struct updates *updates, struct store *store)
{
    if (updates->all == nullptr) {
        return;
    }
    struct publication_rows plans = publication_rows_pending(store);
    for (size_t i = 0; i < plans.n; i++) {
        hold_for_plan(updates, &plans.all[i]);
    }
    publication_rows_fini(&plans);
    struct api_key *keys = nullptr;
    for (size_t i = 0, n = api_key_list(store, updates->wording.arena, &keys); i < n; i++) {
        if (keys[i].revoked_at == 0 && api_key_has_right(&keys[i], API_RIGHT_FILE)) {
            hold_for_system(updates, store, &keys[i]);
        }
    }
}
