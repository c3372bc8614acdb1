/* Copies the content of an existing station, called the model, for a new station. References
 * between the copied objects are changed to point at the copies. */
#include "service/setup/second.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/editable.h"
#include "core/content/load/json_tree.h"
#include "core/content/load/key_forms.h"
#include "service/setup/kinds.h"

/* An entry or object that loses the reference under one of these keys is removed whole, because a
 * tile or service would then lead nowhere, and a statistic would count something else. */
static const char essential_keys[] = "ref holds ways of share_of";

bool second_lists(const struct second_station *second, const char *table,
                  const struct section *section, const char *key)
{
    const struct node *lists = yaml_get(second->rules, table);
    return kinds_list_has(yaml_get(lists, "any"), key) ||
           kinds_list_has(yaml_get(lists, section->key), key);
}

/* Returns the name "KIND/ID" by which references know this object. A staff-only form is stored
 * under a kind of its own, but references use its section's kind. */
static const char *name_target(const struct second_station *second, const char *name)
{
    const struct section *section = section_of_name(&second->examples->sections, name);
    return arena_printf(second->examples->arena, "%s%s", content_kind_word(section->kind),
                        strchr(name, '/'));
}

/* ---- pointing references at the copied objects ---- */

/* `fates` maps KIND/ID of an original object to the id of its copy, or to JSON null if it is not
 * copied. Returns the entry for `id` under any kind in the bit set `kinds`, or NULL if there is
 * none. */
static json_t *find_fate(const json_t *fates, uint64_t kinds, const char *id)
{
    json_t *fate = nullptr;
    for (enum content_kind kind = 0; fate == nullptr && kind < CONTENT_KIND_COUNT; kind++) {
        fate = (kinds >> kind & 1U) != 0 ? (json_t *)copy_object(fates, content_kind_word(kind), id)
                                         : nullptr;
    }
    return fate;
}

/* Replaces each reference in `object` by its entry in `fates`: the id of the target's copy, or JSON
 * null if the target is not copied. The content checker is run to find out which values are
 * references. */
static void redirect_references(const struct second_station *second, json_t *object,
                                const struct rule *rule, const json_t *fates)
{
    SCOPED_ARENA arena = {};
    struct checker checker = examples_make_checker(second->examples);
    struct spots spots = {.arena = &arena};
    const struct content_problem root = {.kind = "", .id = "", .item = "", .key = "", .path = ""};
    /* A copy is checked, because the checker's tree points into strings that are replaced below. */
    json_auto_t *old = json_deep_copy(object);
    checker.arena = &arena;
    json_decref(check_object(&checker, json_tree_make(&spots, root, old, rule, 0), rule->shape));
    for (const struct reference *one = checker.references; one != nullptr; one = one->next) {
        json_t *fate = find_fate(fates, one->kinds, one->id);
        if (fate != nullptr) {
            question_set_value(object, spots.all[one->at.line - 1].path, json_incref(fate), &arena);
        }
    }
    free(spots.all);
}

/* Removes null references from `value`, together with the entries that need them. Returns false if
 * the caller must remove the whole value. */
static bool prune(json_t *value, const struct rule *rule, bool is_root)
{
    size_t len = json_array_size(value);
    for (size_t i = len; i-- > 0;) {
        if (!prune(json_array_get(value, i), rule->item, false)) {
            json_array_remove(value, i);
        }
    }
    for (size_t i = 0; rule->shape != nullptr && i < rule->shape->len; i++) {
        const struct rule *inner = &rule->shape->rules[i];
        json_t *member = json_object_get(value, inner->key);
        if (member == nullptr || prune(member, inner, false)) {
            continue;
        }
        if (inner->presence == REQUIRED || key_list_has(essential_keys, inner->key) ||
            (!is_root && json_is_null(member))) {
            return false;
        }
        json_object_del(value, inner->key);
    }
    size_t left = json_array_size(value);
    return !json_is_null(value) && (left == len || (left > 0 && left >= (size_t)rule->min));
}

/* Changes the references in the new station's objects as `fates` says (old target to new id, or to
 * null), and frees `fates`. An object that loses a required reference is removed, and the loop
 * repeats to clear the references to that object. */
static void apply_fates(const struct second_station *second, json_t *content, json_t *fates)
{
    while (json_object_size(fates) > 0) {
        json_t *lost = json_object(), *all = json_copy(content), *old;
        const char *name;
        json_object_foreach(all, name, old)
        {
            if (!str_equal(json_word(old, "station"), second->id)) {
                continue;
            }
            const struct rule rule = {
                .type = VALUE_OBJECT,
                .shape = section_of_name(&second->examples->sections, name)->shape};
            json_auto_t *object = json_deep_copy(old);
            redirect_references(second, object, &rule, fates);
            if (prune(object, &rule, true)) {
                json_object_set(content, name, object);
            } else {
                json_object_del(content, name);
                json_object_set_new(lost, name_target(second, name), json_null());
            }
        }
        json_decref(all);
        json_decref(fates);
        fates = lost;
    }
    json_decref(fates);
}

void second_leave_out(const struct second_station *second, json_t *content, const json_t *names)
{
    json_t *fates = json_object();
    for (size_t i = 0; i < json_array_size(names); i++) {
        const char *name = json_string_value(json_array_get(names, i));
        json_object_del(content, name);
        json_object_set_new(fates, name_target(second, name), json_null());
    }
    apply_fates(second, content, fates);
}

bool second_needs(const struct second_station *second, const char *name, const char *other)
{
    json_t *object = json_object_get(second->objects, name);
    SCOPED_FREE char *text = json_dumps(object, JSON_COMPACT);
    /* The trial removal below runs the content checker, so it is skipped for the many objects whose
     * JSON does not mention the other's id. */
    if (text == nullptr || strstr(text, strchr(other, '/') + 1) == nullptr) {
        return false;
    }
    json_auto_t *trial = json_pack("{s:O}", name, object);
    json_auto_t *left_out = json_pack("[s]", other);
    second_leave_out(second, trial, left_out);
    return json_object_size(trial) == 0;
}

/* ---- copying the objects ---- */

/* Returns the id for a copy: the old id with the new station's prefix, or a hash if that is too
 * long or taken. The rest of the id is kept because updates recognise built-in examples by it. */
static const char *make_id(const struct second_station *second, const char *old, json_t *used)
{
    struct arena *arena = second->examples->arena;
    const char *prefix = arena_printf(arena, "%s-", json_word(second->model_keys, "id"));
    const char *id = arena_printf(arena, "%s-%s", second->id,
                                  old + (str_starts(old, prefix) ? strlen(prefix) : 0));
    const char *user = json_word(used, id);
    if (strlen(id) > CONTENT_NAME_MAX || (user[0] != '\0' && !str_equal(user, old))) {
        id = arena_printf(arena, "%s-%016llx", second->id,
                          (unsigned long long)hash_text(HASH_BEGIN, old));
    }
    json_object_set_new(used, id, json_string(old));
    return id;
}

static json_t *copy_one(const struct second_station *second, const struct section *section,
                        const json_t *old, const char *id)
{
    json_t *object = json_deep_copy(old);
    json_object_set_new(object, "id", json_string(id));
    json_object_set_new(object, "station", json_string(second->id));
    for (const struct node *path = yaml_first(yaml_get(second->rules, "uncopied"), section->key);
         path != nullptr; path = path->next) {
        question_set_value(object, path->text, nullptr, second->examples->arena);
    }
    return object;
}

/* Changes the ids in each guide page's `replaces` list to the ids of the copied pages. The content
 * checker does not treat these ids as references, so redirect_references misses them. */
static void redirect_replaced(json_t *objects, const json_t *fates)
{
    const char *name;
    json_t *object;
    json_object_foreach(objects, name, object)
    {
        json_t *ids = json_object_get(json_object_get(object, "card"), "replaces");
        for (size_t i = 0; i < json_array_size(ids); i++) {
            json_t *fate = find_fate(fates, KIND(PAGE), json_string_value(json_array_get(ids, i)));
            if (fate != nullptr) {
                json_array_set(ids, i, fate);
            }
        }
    }
}

bool second_begin(struct second_station *second, const struct examples *examples, const char *model,
                  const char *id)
{
    struct content_row *rows = nullptr;
    size_t n = store_content(examples->store, model, examples->arena, &rows);
    *second = (struct second_station){examples, id, examples_read_tree(examples, "updates.yaml"),
                                      copy_of_rows(rows, n), .objects = json_object()};
    second->model_keys = copy_object(second->model, "station", model);
    if (second->rules == nullptr || second->model_keys == nullptr) {
        return false;
    }
    json_t *fates = json_object(), *used = json_object(), *old;
    const char *name;
    json_object_foreach(second->model, name, old)
    {
        const struct section *section = section_of_name(&examples->sections, name);
        if (section == nullptr || !str_equal(json_word(old, "station"), model)) {
            continue;
        }
        /* An object is not copied if updates.yaml lists its section as specific to one station, or
         * if its id has a meaning, such as a message's key, so that a copy could not get another
         * id. */
        bool stays = kinds_list_has(yaml_get(second->rules, "own"), section->key) ||
                     editable_has_chosen_id(section->kind);
        const char *own = stays ? nullptr : make_id(second, json_word(old, "id"), used);
        json_object_set_new(fates, name_target(second, name),
                            stays ? json_null() : json_string(own));
        if (!stays) {
            json_object_set_new(
                second->objects,
                arena_printf(examples->arena, "%.*s/%s", (int)strcspn(name, "/"), name, own),
                copy_one(second, section, old, own));
        }
    }
    json_decref(used);
    redirect_replaced(second->objects, fates);
    apply_fates(second, second->objects, fates);
    return true;
}

void second_fini(struct second_station *second)
{
    json_decref(second->model);
    json_decref(second->objects);
    *second = (struct second_station){};
}
