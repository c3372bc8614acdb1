/* Works out which of the shipped example objects a station already has, and which ones must be
 * added to install a programme. */
#include "service/setup/installer.h"

#include <string.h>

#include "base/str.h"
#include "core/content/diff/editable.h"
#include "core/content/diff/shared.h"
#include "core/store/records/retired.h"
#include "service/setup/origin.h"
#include "service/setup/tree.h"

/* If a new object's id is already in use, this suffix and a number are appended, as in "-v2". */
#define AGAIN "-v"

/* ---- choosing ids for new objects ---- */

static const char *find_stem(const struct examples *examples, const struct example *example)
{
    const char *source = node_word(examples->plan, "source");
    size_t len = strlen(source);
    return str_starts(example->id, source) && example->id[len] == '-' ? example->id + len + 1
                                                                      : example->id;
}

/* Returns whether a new object of this kind must avoid `id`. Ids must be unique across all
 * stations, and the id of a removed object stays reserved because old records still refer to it. */
static bool is_used(const struct installer *installer, enum content_kind kind, const char *id)
{
    const struct examples *examples = installer->examples;
    const char *words[] = {content_kind_word(kind), editable_rival(kind)};
    for (size_t k = 0; k < sizeof words / sizeof words[0]; k++) {
        enum content_kind each = thing_kind(&(struct thing){.kind = words[k]});
        if (copy_object(installer->content, words[k], id) != nullptr ||
            (retired_is_kept(words[k]) &&
             retired_find_name(examples->store, each, id, "", examples->arena).zh[0] != '\0')) {
            return true;
        }
        for (size_t i = 0; i < examples->in_force_len; i++) {
            const struct content_row *row = &examples->in_force[i];
            if (str_equal(row->id, id) && str_equal(row->kind, words[k])) {
                return true;
            }
        }
    }
    return false;
}

bool installer_is_declined(const struct installer *installer, const struct example *example)
{
    return example->is_shared && example->section->kind == CONTENT_REQUEST &&
           shared_is_declined(installer->content, installer->station, example->id);
}

static const char *make_id(const struct installer *installer, const struct example *example)
{
    struct arena *arena = installer->examples->arena;
    if (example->section->scope == SCOPE_ALL || installer_is_declined(installer, example)) {
        return example->id;
    }
    const char *first =
        arena_printf(arena, "%s-%s", installer->station, find_stem(installer->examples, example));
    const char *id = first;
    for (int n = 2; is_used(installer, example->section->kind, id); n++) {
        id = arena_printf(arena, "%s" AGAIN "%d", first, n);
    }
    return id;
}

/* ---- finding the shipped examples that the station already has ---- */

/* Returns the key by which a station's object is matched to a shipped example: its section and id.
 * A menu is matched by its audience instead of its id, and the section alone is enough where a
 * station has only one object of it. */
static const char *name_role(struct arena *arena, const struct section *section,
                             const char *audience, const char *id)
{
    if (section->kind == CONTENT_MENU) {
        return arena_printf(arena, "%s/%s", section->key, audience);
    }
    bool is_only = section->form == SECTION_ONE && section->scope == SCOPE_STATION;
    return arena_printf(arena, "%s/%s", section->key, is_only ? "" : id);
}

/* Returns `id` without the station's prefix and the suffix such as "-v2" that make_id adds. Returns
 * NULL if `id` does not begin with that prefix. */
static const char *strip_id(const struct installer *installer, const char *id)
{
    size_t len = strlen(installer->station);
    if (!str_starts(id, installer->station) || id[len] != '-') {
        return nullptr;
    }
    char *stem = arena_strdup(installer->examples->arena, id + len + 1), *last = strrchr(stem, '-');
    int64_t number = 0;
    if (last != nullptr && str_starts(last, AGAIN) &&
        str_to_int(last + strlen(AGAIN), 2, INT32_MAX, &number)) {
        *last = '\0';
    }
    return stem;
}

/* Returns a map from each object's matching key (see name_role) to its id, for finding the shipped
 * examples that the station has. An id with the station's prefix is preferred; content loaded from
 * the example files has ids without it. */
static json_t *list_roles(const struct installer *installer)
{
    const struct examples *examples = installer->examples;
    json_t *roles = json_object(), *object;
    const char *name;
    json_object_foreach((json_t *)installer->content, name, object)
    {
        const struct section *section = section_of_name(&examples->sections, name);
        const char *id = json_word(object, "id"), *stem = strip_id(installer, id);
        const char *role = nullptr;
        if (section != nullptr) {
            role = name_role(examples->arena, section, json_word(object, "audience"),
                             stem != nullptr ? stem : id);
        }
        if (role != nullptr && (stem != nullptr || json_object_get(roles, role) == nullptr)) {
            json_object_set_new(roles, role, json_string(id));
        }
    }
    return roles;
}

void installer_begin(struct installer *installer, struct examples *examples, const char *station,
                     const json_t *content)
{
    *installer =
        (struct installer){examples, station, content, tree_make(examples->arena, NODE_MAP),
                           tree_make(examples->arena, NODE_MAP)};
    json_auto_t *roles = list_roles(installer);
    for (struct example *one = examples->all; one != nullptr; one = one->next) {
        const char *id =
            json_word(roles, name_role(examples->arena, one->section,
                                       node_word(one->node, "audience"), find_stem(examples, one)));
        if (one->is_shared && one->section->kind == CONTENT_REQUEST && str_equal(id, one->id)) {
            const char *copy = shared_find_own(content, station, id);
            if (copy != nullptr) {
                id = copy;
            } else if (installer_is_declined(installer, one)) {
                id = "";
            }
        }
        one->own = id[0] != '\0' ? arena_strdup(examples->arena, id) : nullptr;
        one->is_new = false;
    }
}

static bool has_any(const struct installer *installer, const char *key)
{
    const struct section *section = section_of_key(&installer->examples->sections, key);
    json_auto_t *all = section != nullptr
                           ? copy_list(installer->content, content_kind_word(section->kind))
                           : nullptr;
    return json_array_size(all) > 0;
}

bool installer_holds(const struct installer *installer, const struct node *names, bool with_new)
{
    bool holds = true;
    for (const struct node *name = examples_first(names); holds && name != nullptr;
         name = examples_next(names, name)) {
        const struct example *one = nullptr;
        holds = has_any(installer, name->text);
        while (!holds && (one = examples_find(installer->examples, name->text, one)) != nullptr) {
            holds = one->own != nullptr && (with_new || !one->is_new);
        }
    }
    return holds;
}

bool installer_has(const struct installer *installer, const struct programme *programme)
{
    return installer_holds(installer, programme->takes, false);
}

/* ---- references between examples ---- */

struct example *installer_resolve(const struct examples *examples,
                                  const struct reference *reference)
{
    struct example *example = examples->all;
    while (example != nullptr && !((reference->kinds >> example->section->kind & 1U) != 0 &&
                                   str_equal(example->id, reference->id))) {
        example = example->next;
    }
    return example;
}

/* Parses the example with the content checker, which also finds its references to other objects,
 * and returns it as JSON. The checker's errors are ignored here, because the complete content is
 * checked later. */
json_t *installer_read_example(const struct examples *examples, struct example *example)
{
    struct checker checker = examples_make_checker(examples);
    json_t *object = check_object(&checker, example->node, example->section->shape);
    example->references = checker.references;
    example->has_references = true;
    return object;
}

const struct reference *installer_find_reference(const struct examples *examples,
                                                 struct example *example, const struct node *node)
{
    if (!example->has_references) {
        json_decref(installer_read_example(examples, example));
    }
    const struct reference *one = example->references;
    while (one != nullptr && one->id != node->text) {
        one = one->next;
    }
    return one;
}

/* ---- selecting the examples that a programme needs ---- */

struct gathering {
    const struct examples *examples;
    /* If true, examples that the station already has are skipped, and so are their references. */
    bool is_for_missing;
    struct need *needs;
};

static void gather(struct gathering *gathering, struct example *example);

static void gather_targets(struct gathering *gathering, struct example *example,
                           const struct node *parent)
{
    if (example->has_references && example->references == nullptr) {
        return;
    }
    for (const struct node *node = parent->first; node != nullptr; node = node->next) {
        const struct reference *reference =
            node->kind == NODE_SCALAR ? installer_find_reference(gathering->examples, example, node)
                                      : nullptr;
        struct example *target =
            reference != nullptr ? installer_resolve(gathering->examples, reference) : nullptr;
        bool is_outermost = parent == example->node && !str_equal(node->key, "series");
        if (target != nullptr && yaml_get(target->node, "with") == nullptr &&
            (is_outermost || target->section->kind == CONTENT_FIGURE ||
             example->section->kind == CONTENT_FIGURE)) {
            gather(gathering, target);
        }
        gather_targets(gathering, example, node);
    }
}

static void gather(struct gathering *gathering, struct example *example)
{
    struct need **at = &gathering->needs;
    while (*at != nullptr && (*at)->example != example) {
        at = &(*at)->next;
    }
    if (*at == nullptr && !(gathering->is_for_missing && example->own != nullptr)) {
        *at = arena_alloc(gathering->examples->arena, sizeof **at);
        **at = (struct need){.example = example};
        gather_targets(gathering, example, example->node);
    }
}

struct need *installer_list_needs(const struct examples *examples, const struct node *names)
{
    struct gathering gathering = {.examples = examples};
    for (const struct node *name = examples_first(names); name != nullptr;
         name = examples_next(names, name)) {
        struct example *one = nullptr;
        while ((one = examples_find(examples, name->text, one)) != nullptr) {
            gather(&gathering, one);
        }
    }
    return gathering.needs;
}

static void take(struct installer *installer, struct example *example)
{
    struct gathering gathering = {installer->examples, .is_for_missing = true};
    gather(&gathering, example);
    for (const struct need *need = gathering.needs; need != nullptr; need = need->next) {
        need->example->own = make_id(installer, need->example);
        need->example->is_new = true;
    }
}

void installer_take(struct installer *installer, const struct programme *programme)
{
    struct examples *examples = installer->examples;
    for (const struct node *name = examples_first(programme->takes); name; name = name->next) {
        struct example *one = nullptr;
        while ((one = examples_find(examples, name->text, one)) != nullptr) {
            take(installer, one);
        }
    }
    for (struct example *one = examples->all; one != nullptr; one = one->next) {
        const struct node *with = yaml_get(one->node, "with");
        if (with != nullptr && installer_holds(installer, with, true) &&
            !installer_holds(installer, with, false)) {
            take(installer, one);
        }
    }
    tree_merge(examples->arena, installer->station_keys, programme->station);
    if (programme->takes != nullptr) {
        (void)tree_set(examples->arena, installer->taken,
                       programme->key != nullptr ? programme->key : ORIGIN_ALWAYS,
                       programme->takes);
    }
}
