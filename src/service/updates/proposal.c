#include "service/updates/proposal.h"

#include "base/str.h"
#include "core/content/diff/privacy.h"
#include "service/setup/origin.h"

/* This leaves room for the answers to new questions. */
enum { PROPOSAL_BYTES_MAX = EDITS_BYTES_MAX - 500 };

size_t proposal_count(const struct updates *updates, const struct update *update, bool are_chosen)
{
    size_t n = 0;
    for (const struct update_object *one = updates->objects; one != NULL; one = one->next) {
        n += one->update == update && (one->step != 0) == are_chosen;
    }
    return n;
}

static const json_t *find_chosen(const struct updates *updates, const struct update_change *change)
{
    return change->is_kept || change->obstacle != NULL
               ? change->own
               : updates_merge(updates, change, change->prevails);
}

/* A year is official only with its official holidays, so its other keys follow them. */
static bool keeps_estimate(const struct updates *updates, const struct thing *thing)
{
    if (!str_equal(thing->key, "announced") && !str_equal(thing->key, "workdays")) {
        return false;
    }
    for (const struct update_object *one = updates->objects; one != NULL; one = one->next) {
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
    for (const struct update_object *one = updates->objects; one != NULL; one = one->next) {
        const struct update_change *change = one->step != 0 ? one->changes : NULL;
        for (; change != NULL; change = change->next) {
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
    enum { NAME_MOST = 20 };
    const struct lineage *lineage = &updates->lineage;
    const struct wording *wording = &updates->wording;
    const char *station = update->is_shared ? "" : lineage->station;
    const char *key = arena_printf(wording->arena, UPDATE_RECORD "%s", update->key);
    origin_set(content, station, key, "name",
               json_make_text(words_brief(wording, update->name[LANG_ZH], NAME_MOST),
                              words_brief(wording, update->name[LANG_EN], (size_t)2 * NAME_MOST)));
    origin_set(content, station, key, "since", json_integer(lineage->since[update->is_shared]));
    origin_set(content, station, key, "declined", is_declined ? json_string(update->stamp) : NULL);
    if (!is_declined) {
        origin_set(content, station, key, "edition", json_integer(lineage->editions->current));
    }
}

/* Applies the objects of the steps from `first` on. */
static json_t *apply(const struct updates *updates, const json_t *before, size_t first)
{
    json_t *content = json_copy((json_t *)before);
    for (const struct update_object *one = updates->objects; one != NULL; one = one->next) {
        const struct update_change *change = one->step >= first ? one->changes : NULL;
        for (; change != NULL; change = change->next) {
            (void)copy_set(content, &change->thing, proposal_find_value(updates, change));
        }
        if (one->step >= first && one->update != NULL &&
            proposal_count(updates, one->update, false) == 0) {
            record(updates, one->update, false, content);
        }
    }
    return content;
}

json_t *proposal_make(const struct updates *updates)
{
    return apply(updates, updates->lineage.content, 1);
}

json_t *proposal_decline(const struct updates *updates, const struct update *update)
{
    json_t *content = json_copy((json_t *)updates->lineage.content);
    record(updates, update, true, content);
    return content;
}

/* ---- one step: an object with all that it needs ---- */

struct choosing {
    struct updates *updates;
    bool may_edit_shared;
    size_t step;
    json_t *content; /* after the steps before this one */
    size_t reserved; /* bytes for the clashes at which the manager may take the new value */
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

/* Returns an object whose update may remove the error: a missing one, the faulty one, or a form
 * whose answers the faulty one names. */
static struct update_object *find_remedy(const struct updates *updates, const json_t *after,
                                         const struct content_problem *error)
{
    const json_t *faulty = copy_object(after, error->kind, error->id);
    struct update_object *found = NULL;
    for (struct update_object *one = updates->objects; one != NULL; one = one->next) {
        if (one->step != 0 || (one->update != NULL && one->update->is_declined)) {
            continue;
        }
        if (is_about(error, one) ||
            (one->of->own == NULL && str_equal(error->target, one->of->id))) {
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

/* Leaves out the changes of this step that are nearest to the error. False: none were left. */
static bool leave_out(const struct choosing *choosing, const struct content_problem *error)
{
    bool is_found = false;
    for (int blame = BLAME_KEY; !is_found && blame <= BLAME_STEP; blame++) {
        for (struct update_object *one = choosing->updates->objects; one; one = one->next) {
            bool is_near =
                one->step == choosing->step && (blame == BLAME_STEP || is_about(error, one));
            for (struct update_change *change = is_near ? one->changes : NULL; change != NULL;
                 change = change->next) {
                if (change->obstacle == NULL &&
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
        const struct descendant *of = one->of;
        enum privacy_loss_kind loss =
            one->step == choosing->step
                ? privacy_find_loss(NULL, of->own, copy_object(after, of->kind, of->id)).kind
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

/* Returns true if it has changed the step in order to remove an error. */
static bool repair(const struct choosing *choosing, const json_t *after)
{
    const struct wording *wording = &choosing->updates->wording;
    struct arena arena = {0};
    json_t *edits = edits_between(wording->features, choosing->content, after);
    struct content_problems problems =
        edits_check(wording->features, after, edits, wording->today, wording->lang, &arena);
    struct update_object *remedy = NULL;
    for (size_t i = 0; remedy == NULL && i < problems.errors; i++) {
        remedy = find_remedy(choosing->updates, after, &problems.all[i]);
    }
    if (remedy != NULL) {
        remedy->step = choosing->step;
    }
    bool is_changed = remedy != NULL || (problems.errors > 0 ? leave_out(choosing, problems.all)
                                                             : guard_privacy(choosing, after));
    json_decref(edits);
    arena_fini(&arena);
    return is_changed;
}

static size_t measure_clashes(const struct update_object *object)
{
    enum { EDIT_BYTES = 300 };
    size_t bytes = 0;
    for (const struct update_change *one = object->changes; one != NULL; one = one->next) {
        if (one->has_clash) {
            bytes += EDIT_BYTES + json_dumpb(one->shipped, NULL, 0, JSON_COMPACT | JSON_ENCODE_ANY);
        }
    }
    return bytes;
}

static void undo_step(const struct choosing *choosing)
{
    for (struct update_object *one = choosing->updates->objects; one != NULL; one = one->next) {
        if (one->step == choosing->step) {
            one->step = 0;
            for (struct update_change *change = one->changes; change; change = change->next) {
                change->obstacle = NULL;
            }
        }
    }
}

/* Completes the step whose first objects are marked. Returns false if the publication is full. */
static bool finish_step(struct choosing *choosing)
{
    const struct updates *updates = choosing->updates;
    json_t *after = apply(updates, choosing->content, choosing->step);
    while (repair(choosing, after)) {
        json_decref(after);
        after = apply(updates, choosing->content, choosing->step);
    }
    bool is_allowed = true;
    size_t reserved = choosing->reserved;
    for (const struct update_object *one = updates->objects; one != NULL; one = one->next) {
        if (one->step == choosing->step) {
            is_allowed = is_allowed && (choosing->may_edit_shared || !one->of->is_shared);
            reserved += measure_clashes(one);
        }
    }
    json_t *edits = edits_between(updates->wording.features, updates->lineage.content, after);
    size_t bytes = edits_measure(updates->wording.features, edits);
    json_decref(edits);
    if (is_allowed && choosing->step == 1 && bytes > EDITS_BYTES_MAX) {
        const char *why = text_get(updates->wording.lang, MSG_CONTENT_UPDATE_TOO_LONG);
        (void)leave_out(choosing, &(struct content_problem){
                                      .kind = "", .id = "", .item = "", .path = "", .text = why});
    }
    bool fits = choosing->step == 1 || bytes + reserved <= PROPOSAL_BYTES_MAX;
    if (is_allowed && fits) {
        json_decref(choosing->content);
        choosing->content = json_incref(after);
        choosing->reserved = reserved;
        choosing->step++;
    } else {
        undo_step(choosing);
    }
    json_decref(after);
    return fits;
}

/* A programme's objects make one step. A larger update may need several publications. Its clashes
 * come last, because only the last publication records that they have been decided. */
static bool choose_update(struct choosing *choosing, const struct update *update)
{
    enum { STEP_BYTES = 2000 };
    const struct editions *editions = choosing->updates->lineage.editions;
    size_t bytes = 0;
    for (int has_clash = 0; has_clash < 2; has_clash++) {
        for (struct update_object *one = choosing->updates->objects; one; one = one->next) {
            if (one->update != update || one->step != 0 ||
                (measure_clashes(one) > 0) != has_clash) {
                continue;
            }
            one->step = choosing->step;
            bytes += json_dumpb(one->of->shipped, NULL, 0, JSON_COMPACT);
            if (bytes >= STEP_BYTES &&
                editions_lists(editions, "together", one->of->example->section->key)) {
                bytes = 0;
                if (!finish_step(choosing)) {
                    return false;
                }
            }
        }
    }
    return bytes == 0 || finish_step(choosing);
}

void proposal_choose(struct updates *updates, const struct update *only, bool may_edit_shared)
{
    struct choosing choosing = {updates, may_edit_shared, 1,
                                json_incref((json_t *)updates->lineage.content), 0};
    bool has_room = true;
    for (const struct update *one = updates->all; has_room && one != NULL; one = one->next) {
        if ((only != NULL ? one == only : !one->is_declined) &&
            (may_edit_shared || !one->is_shared)) {
            has_room = choose_update(&choosing, one) && !one->is_urgent;
        }
    }
    json_decref(choosing.content);
}
