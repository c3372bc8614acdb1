#include "service/updates/facts.h"

#include "base/str.h"
#include "core/content/diff/merge.h"
#include "core/content/facts/follow.h"

/* Finds the entry with the same id as `entry` in the object's list, and returns its value for
 * `key`, or NULL. */
static json_t *find_value(const json_t *object, const char *list, const json_t *entry,
                          const char *key)
{
    const json_t *all = json_object_get(object, list);
    for (size_t i = 0; i < json_array_size(all); i++) {
        if (str_equal(json_word(json_array_get(all, i), "id"), json_word(entry, "id"))) {
            return json_object_get(json_array_get(all, i), key);
        }
    }
    return nullptr;
}

/* Replaces the object's list, and entry `i` in it, with copies and returns the copied entry. The
 * entry can then be changed without affecting other versions of the object that share it. */
static json_t *detach(json_t *object, const char *list, size_t i)
{
    json_t *all = json_copy(json_object_get(object, list));
    json_t *entry = json_copy(json_array_get(all, i));
    json_array_set_new(all, i, entry);
    json_object_set_new(object, list, all);
    return entry;
}

static json_t *fill(const struct installed_copy *of, const json_t *version)
{
    json_t *filled = json_copy((json_t *)version);
    const json_t *fields = json_object_get(version, "fields");
    const json_t *urgencies = json_object_get(version, "urgencies");
    for (size_t i = 0; i < json_array_size(fields); i++) {
        json_t *days = find_value(of->own, "fields", json_array_get(fields, i), "weekdays");
        if (days != nullptr || json_object_get(json_array_get(fields, i), "weekdays") != nullptr) {
            json_t *field = detach(filled, "fields", i);
            json_object_del(field, "weekdays");
            json_object_set(field, "weekdays", days);
        }
    }
    for (size_t i = 0; i < json_array_size(urgencies); i++) {
        json_t *urgency = json_array_get(urgencies, i);
        json_t *own = find_value(of->own, "urgencies", urgency, "within");
        if (!merge_is_same(own,
                           find_value(of->versions[of->edition], "urgencies", urgency, "within"))) {
            json_object_set(detach(filled, "urgencies", i), "within", own);
        }
    }
    return filled;
}

static void carry(struct base_versions *bases, bool is_base)
{
    struct arena *arena = bases->editions->arena;
    json_t *before = json_object(), *after = base_versions_hold(bases, json_object());
    for (const struct installed_copy *one = bases->all; one != nullptr; one = one->next) {
        json_t *version = (json_t *)(is_base ? one->base : one->shipped);
        const char *name = arena_printf(arena, "%s/%s", one->kind, one->id);
        json_object_set(before, name, version);
        json_object_set_new(after, name,
                            one->example->section->kind == CONTENT_REQUEST ? fill(one, version)
                                                                           : json_incref(version));
    }
    follow_changes(before, after, FOLLOW_EVERYWHERE, arena);
    for (struct installed_copy *one = bases->all; one != nullptr; one = one->next) {
        if (one->base != one->shipped) {
            *(is_base ? &one->base : &one->shipped) = copy_object(after, one->kind, one->id);
        }
    }
    json_decref(before);
}

/* Returns whether a form in the same content update as `of` offers different weekdays in the
 * shipped example than at the station. */
static bool has_other_days(const struct base_versions *bases, const struct installed_copy *of)
{
    for (const struct installed_copy *one = bases->all; one != nullptr; one = one->next) {
        const json_t *fields =
            str_equal(one->update, of->update) ? json_object_get(one->shipped, "fields") : nullptr;
        for (size_t i = 0; i < json_array_size(fields); i++) {
            const json_t *field = json_array_get(fields, i);
            const json_t *days = json_object_get(field, "weekdays");
            if (days != nullptr &&
                !json_equal(days, find_value(one->own, "fields", field, "weekdays"))) {
                return true;
            }
        }
    }
    return false;
}

/* Replaces the shipped `line` and `when` texts from the files in kiosk-config, which may name the
 * example station's weekdays, with the setup wizard's texts, which do not. */
static void drop_days(struct base_versions *bases, struct installed_copy *one)
{
    static const char *const keys[] = {"line", "when"};
    const struct examples *wizard = &bases->editions->ways[EDITION_WIZARD];
    const struct example *twin = examples_find(
        wizard, arena_printf(wizard->arena, "%s/%s", one->example->section->key, one->example->id),
        nullptr);
    json_t *shipped = base_versions_hold(bases, json_copy((json_t *)one->shipped));
    for (size_t i = 0; twin != nullptr && i < sizeof keys / sizeof keys[0]; i++) {
        const struct node *text = yaml_get(twin->node, keys[i]);
        json_object_del(shipped, keys[i]);
        if (text != nullptr) {
            json_object_set_new(shipped, keys[i],
                                json_make_text(node_word(text, "zh"), node_word(text, "en")));
        }
    }
    one->shipped = shipped;
}

void facts_carry(struct base_versions *bases)
{
    for (struct installed_copy *one = bases->all; one != nullptr; one = one->next) {
        if (one->way == EDITION_FILES && one->base != one->shipped && has_other_days(bases, one)) {
            drop_days(bases, one);
        }
    }
    carry(bases, true);
    carry(bases, false);
}

bool facts_contradict(const struct base_versions *bases, const struct installed_copy *of,
                      const char *key)
{
    const struct node *facts = yaml_first(yaml_get(bases->editions->rules, "states"), key);
    /* A service's texts state facts that are stored in its event, so look at every object of the
     * same content update. */
    for (const struct installed_copy *one = bases->all; facts != nullptr && one != nullptr;
         one = one->next) {
        bool is_related = one->own != nullptr && str_equal(one->update, of->update);
        for (const struct node *fact = is_related ? facts : nullptr; fact != nullptr;
             fact = fact->next) {
            if (!merge_is_same(json_object_get(one->own, fact->text),
                               json_object_get(one->shipped, fact->text))) {
                return true;
            }
        }
    }
    return false;
}
