#include "service/setup/examples.h"

#include <limits.h>
#include <string.h>

#include "base/file.h"
#include "base/str.h"
#include "core/store/revision.h"
#include "service/setup/tree.h"

#define LOG_MODULE "setup"
#include "base/log.h"

static struct checker make_checker(const struct examples *examples)
{
    return (struct checker){.features = examples->features,
                            .sections = examples->sections,
                            .arena = examples->arena,
                            .today = examples->today,
                            .folder = "",
                            .file = "",
                            .station = "",
                            .is_edit = true};
}

/* Finds the object, or adds one without a tree. */
static struct example *find_or_add(struct examples *examples, const struct section *section,
                                   const char *id)
{
    struct example **at = &examples->all;
    while (*at != NULL && ((*at)->section != section || !str_equal((*at)->id, id))) {
        at = &(*at)->next;
    }
    if (*at == NULL) {
        *at = arena_alloc(examples->arena, sizeof **at);
        **at = (struct example){.section = section, .id = id};
    }
    return *at;
}

/* ---- reading ---- */

static void log_mistake(void *ctx, struct place at, const char *text)
{
    LOG_WARN("%s:%d: %s", (const char *)ctx, at.line, text);
}

static struct node *read_tree(struct arena *arena, const struct content_file *file)
{
    const struct yaml_reader reader = {arena_strdup(arena, file->path), log_mistake, LANG_EN, NULL};
    struct node *root = yaml_read(arena, file->text, file->len, &reader, NULL);
    return root != NULL && root->kind == NODE_MAP ? root : NULL;
}

enum origin { FROM_SHARED, FROM_SOURCE, FROM_PLAN };

static void add_entry(struct examples *examples, const struct section *section,
                      const struct node *entry, enum origin origin)
{
    struct arena *arena = examples->arena;
    struct example *example = find_or_add(examples, section, node_word(entry, "id"));
    if (example->node == NULL) {
        example->node = tree_make(arena, NODE_MAP);
        example->is_shared = origin == FROM_SHARED && examples->in_force_len == 0;
    }
    tree_merge(arena, example->node, entry);
    if (origin != FROM_PLAN) {
        for (const struct node *key = yaml_first(examples->plan, "omit"); key; key = key->next) {
            tree_remove(example->node, tree_find(example->node, key->text));
        }
        tree_merge(arena, example->node,
                   yaml_get(yaml_get(examples->plan, "defaults"), section->key));
    }
}

static void add_sections(struct examples *examples, const struct node *root, enum origin origin)
{
    for (const struct node *one = root != NULL ? root->first : NULL; one != NULL; one = one->next) {
        const struct section *section = section_of_key(&examples->sections, one->key);
        if (section != NULL && section->form == SECTION_ONE) {
            add_entry(examples, section, one, origin);
        } else if (section != NULL) {
            for (const struct node *entry = one->first; entry != NULL; entry = entry->next) {
                add_entry(examples, section, entry, origin);
            }
        }
    }
}

static enum status add_files(struct examples *examples, const char *dir)
{
    struct checker checker = make_checker(examples);
    struct folder_files folder = folder_read(&checker, dir, false);
    for (size_t i = 0; folder.status == OK && i < folder.len; i++) {
        const struct content_file *file = &folder.files[i];
        bool is_shared = file->station[0] == '\0';
        if (is_shared || str_equal(file->station, node_word(examples->plan, "source"))) {
            const struct node *root = read_tree(examples->arena, file);
            if (root == NULL) {
                return ERR_PARSE;
            }
            add_sections(examples, root, is_shared ? FROM_SHARED : FROM_SOURCE);
        }
    }
    return folder.status;
}

static void add_in_force(struct examples *examples)
{
    for (size_t i = 0; i < examples->in_force_len; i++) {
        const struct content_row *row = &examples->in_force[i];
        const struct section *section = section_of_name(&examples->sections, row->kind);
        if (section == NULL || section->scope == SCOPE_STATION) {
            continue;
        }
        json_t *json = json_loads(row->json, 0, NULL);
        if (json_string_length(json_object_get(json, "station")) == 0) {
            struct example *example = find_or_add(examples, section, row->id);
            example->is_shared = true;
            example->node = NULL;
        }
        json_decref(json);
    }
}

/* ---- references ---- */

struct example *examples_resolve(const struct examples *examples, const struct reference *reference)
{
    struct example *example = examples->all;
    for (; example != NULL; example = example->next) {
        /* A station cannot have a category of its own in place of a shared one. */
        if ((reference->kinds >> example->section->kind & 1U) != 0 &&
            str_equal(example->id, reference->id) &&
            (example->is_shared || example->section->scope != SCOPE_ALL)) {
            break;
        }
    }
    return example;
}

/* The checker knows which keys are references. Its complaints come when the station is whole. */
static void find_references(const struct examples *examples, struct example *example)
{
    struct checker checker = make_checker(examples);
    if (!example->has_references) {
        json_decref(check_object(&checker, example->node, example->section->shape));
        example->references = checker.references;
        example->has_references = true;
    }
}

/* The objects that one name has newly taken. */
struct taking {
    struct example *example;
    struct taking *next;
};

static bool take(struct examples *examples, struct example *example, struct taking **taken)
{
    if (example == NULL || example->is_shared || example->is_taken) {
        return example != NULL;
    }
    struct taking *taking = arena_alloc(examples->arena, sizeof *taking);
    *taking = (struct taking){example, *taken};
    *taken = taking;
    example->is_taken = true;
    find_references(examples, example);
    /* A menu follows the choice, and does not add to it. */
    const struct reference *one =
        example->section->kind != CONTENT_MENU ? example->references : NULL;
    while (one != NULL && take(examples, examples_resolve(examples, one), taken)) {
        one = one->next;
    }
    return one == NULL;
}

static bool has_name(const struct example *example, const char *name)
{
    size_t len = strlen(example->section->key);
    return str_starts(name, example->section->key) &&
           (name[len] == '\0' || (name[len] == '/' && str_equal(name + len + 1, example->id)));
}

bool examples_take(struct examples *examples, const struct node *names)
{
    bool is_whole = true;
    for (const struct node *name = names != NULL ? names->first : NULL; name; name = name->next) {
        struct taking *taken = NULL;
        bool is_found = false, is_good = true;
        for (struct example *one = examples->all; one != NULL; one = one->next) {
            if (name->kind == NODE_SCALAR && has_name(one, name->text)) {
                is_found = true;
                is_good = is_good && take(examples, one, &taken);
            }
        }
        for (; !is_good && taken != NULL; taken = taken->next) {
            taken->example->is_taken = false;
        }
        is_whole = is_whole && is_found && is_good;
    }
    return is_whole;
}

/* ---- programmes ---- */

static const char *read_text(const struct node *own, const struct node *example, const char *key,
                             enum lang lang)
{
    const struct node *text = yaml_get(yaml_get(own, key) != NULL ? own : example, key);
    const char *english = lang == LANG_EN ? node_word(text, "en") : "";
    return english[0] != '\0' ? english : node_word(text, "zh");
}

static void add_programme(struct examples *examples, const struct node *group,
                          const struct node *node, enum lang lang)
{
    const struct node *name = yaml_first(node, "takes"), *first = NULL;
    bool can_be_had = name != NULL && examples_take(examples, yaml_get(node, "takes"));
    for (struct example *one = examples->all; one != NULL; one = one->next) {
        first = can_be_had && one->is_taken && has_name(one, name->text) ? one->node : first;
        one->is_taken = false;
    }
    if (first != NULL) {
        char *key = arena_strdup(examples->arena, name->text), *slash = strchr(key, '/');
        if (slash != NULL) {
            *slash = '.';
        }
        examples->programmes[examples->programmes_len++] =
            (struct programme){.key = key,
                               .group = read_text(group, NULL, "name", lang),
                               .name = read_text(node, first, "name", lang),
                               .line = read_text(node, first, "line", lang),
                               .when = read_text(node, first, "when", lang),
                               .is_ticked = node_flag(node, "ticked"),
                               .node = node};
    }
}

static void add_programmes(struct examples *examples, enum lang lang)
{
    const struct node *groups = yaml_first(examples->plan, "groups");
    size_t n = 0;
    for (const struct node *group = groups; group != NULL; group = group->next) {
        for (const struct node *one = yaml_first(group, "programmes"); one; one = one->next) {
            n++;
        }
    }
    examples->programmes = arena_array(examples->arena, n, sizeof *examples->programmes);
    for (const struct node *group = groups; group != NULL; group = group->next) {
        for (const struct node *one = yaml_first(group, "programmes"); one; one = one->next) {
            add_programme(examples, group, one, lang);
        }
    }
}

static enum status read_folder(struct examples *examples, const char *folder)
{
    char *text = NULL;
    struct content_file file = {.path =
                                    arena_printf(examples->arena, "%s/programmes.yaml", folder)};
    enum status status = file_read(examples->arena, file.path, YAML_BYTES_MAX, &text, &file.len);
    if (status != OK) {
        return status;
    }
    file.text = text;
    examples->plan = read_tree(examples->arena, &file);
    return examples->plan != NULL
               ? add_files(examples, arena_printf(examples->arena, "%s/kiosk-config", folder))
               : ERR_PARSE;
}

enum status examples_read(struct store *store, day_number today, enum lang lang,
                          struct arena *arena, struct examples *out)
{
    char folder[PATH_MAX];
    *out = (struct examples){.arena = arena, .features = store_mechanisms(store), .today = today};
    out->sections = sections_gather(out->features);
    enum status status = revision_read(store, arena, &out->in_force, &out->in_force_len);
    if (status != OK) {
        return status;
    }
    file_beside_program("examples", YIZHAN_BUILT_DIR, folder);
    status = read_folder(out, folder);
    if (status != OK) {
        LOG_WARN("the example programmes in %s cannot be read: %s; install the hub again", folder,
                 status_text(status));
        return status;
    }
    add_sections(out, yaml_get(out->plan, "content"), FROM_PLAN);
    add_in_force(out);
    add_programmes(out, lang);
    return OK;
}
