#include "service/setup/examples.h"

#include <limits.h>
#include <string.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/store/revision.h"
#include "service/setup/tree.h"

#define LOG_MODULE "setup"
#include "base/log.h"

struct checker examples_make_checker(const struct examples *examples)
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

/* Returns the example with this section and id, after adding one without a YAML tree if there is
 * none. */
static struct example *find_or_add(struct examples *examples, const struct section *section,
                                   const char *id)
{
    struct example **at = &examples->all;
    while (*at != nullptr && ((*at)->section != section || !str_equal((*at)->id, id))) {
        at = &(*at)->next;
    }
    if (*at == nullptr) {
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
    const struct yaml_reader reader = {arena_strdup(arena, file->path), log_mistake, LANG_EN,
                                       nullptr};
    struct node *root = yaml_read(arena, file->text, file->len, &reader, nullptr);
    return root != nullptr && root->kind == NODE_MAP ? root : nullptr;
}

enum origin { FROM_SHARED, FROM_SOURCE, FROM_PLAN };

static void add_entry(struct examples *examples, const struct section *section,
                      const struct node *entry, enum origin origin)
{
    struct example *example = find_or_add(examples, section, node_word(entry, "id"));
    example->node = (struct node *)entry;
    example->is_shared = origin == FROM_SHARED;
    for (const struct node *key = yaml_first(examples->plan, "omit"); key; key = key->next) {
        tree_remove(example->node, tree_find(example->node, key->text));
    }
    tree_merge(examples->arena, example->node,
               yaml_get(yaml_get(examples->plan, "defaults"), section->key));
}

static void change_example(struct examples *examples, const struct section *section,
                           const struct node *id, const struct node *entry)
{
    struct arena *arena = examples->arena;
    struct example *example = find_or_add(examples, section, id->text);
    if (example->node == nullptr) {
        const struct example *model = examples_find(
            examples, arena_printf(arena, "%s/%s", section->key, node_word(entry, "like")),
            nullptr);
        example->node = tree_make(arena, NODE_MAP);
        tree_merge(arena, example->node, model != nullptr ? model->node : nullptr);
        (void)tree_set(arena, example->node, "id", id);
    }
    for (const struct node *key = entry->first; key != nullptr; key = key->next) {
        if (!str_equal(key->key, "id") && !str_equal(key->key, "like") &&
            !tree_change(arena, example->node, key->key, key)) {
            LOG_WARN("programmes.yaml:%d: %s has no %s", key->at.line, id->text, key->key);
            examples->mistakes++;
        }
    }
}

static void take_entry(struct examples *examples, const struct section *section,
                       const struct node *entry, enum origin origin)
{
    const struct node *ids = yaml_get(entry, "id");
    if (origin != FROM_PLAN) {
        add_entry(examples, section, entry, origin);
    }
    for (const struct node *id = origin == FROM_PLAN ? examples_first(ids) : nullptr; id != nullptr;
         id = examples_next(ids, id)) {
        change_example(examples, section, id, entry);
    }
}

static void add_sections(struct examples *examples, const struct node *root, enum origin origin)
{
    for (const struct node *one = root != nullptr ? root->first : nullptr; one != nullptr;
         one = one->next) {
        const struct section *section = section_of_key(&examples->sections, one->key);
        if (section != nullptr && section->form == SECTION_ONE) {
            take_entry(examples, section, one, origin);
        } else if (section != nullptr) {
            for (const struct node *entry = one->first; entry != nullptr; entry = entry->next) {
                take_entry(examples, section, entry, origin);
            }
        }
    }
}

/* Appends a copy of each object of the file, because programmes.yaml later changes the original. */
static struct example **keep_file(struct examples *examples, const struct node *root,
                                  bool is_shared, struct example **tail)
{
    struct arena *arena = examples->arena;
    root = tree_append(arena, tree_make(arena, NODE_LIST), nullptr, root);
    for (const struct node *one = root->first; one != nullptr; one = one->next) {
        const struct section *section = section_of_key(&examples->sections, one->key);
        for (const struct node *entry = section != nullptr ? examples_first(one) : nullptr;
             entry != nullptr; entry = examples_next(one, entry)) {
            *tail = arena_alloc(arena, sizeof **tail);
            **tail = (struct example){.section = section,
                                      .id = node_word(entry, "id"),
                                      .node = (struct node *)entry,
                                      .is_shared = is_shared};
            tail = &(*tail)->next;
        }
    }
    return tail;
}

static enum status add_files(struct examples *examples, const char *dir)
{
    struct checker checker = examples_make_checker(examples);
    struct folder_files folder = folder_read(&checker, dir, false);
    struct example **tail = &examples->in_files;
    for (size_t i = 0; folder.status == OK && i < folder.len; i++) {
        const struct content_file *file = &folder.files[i];
        bool is_shared = file->station[0] == '\0';
        const struct node *root = read_tree(examples->arena, file);
        if (root == nullptr) {
            return ERR_PARSE;
        }
        tail = keep_file(examples, root, is_shared, tail);
        if (is_shared || str_equal(file->station, node_word(examples->plan, "source"))) {
            add_sections(examples, root, is_shared ? FROM_SHARED : FROM_SOURCE);
        }
    }
    return folder.status;
}

/* ---- finding ---- */

const struct node *examples_first(const struct node *names)
{
    return names != nullptr && names->kind == NODE_LIST ? names->first : names;
}

const struct node *examples_next(const struct node *names, const struct node *name)
{
    return name != names ? name->next : nullptr;
}

struct example *examples_find(const struct examples *examples, const char *name,
                              const struct example *after)
{
    size_t len = strcspn(name, "/");
    struct example *one = after != nullptr ? after->next : examples->all;
    while (one != nullptr &&
           !(one->section->key[0] == name[0] && strncmp(one->section->key, name, len) == 0 &&
             one->section->key[len] == '\0' &&
             (name[len] == '\0' || str_equal(name + len + 1, one->id)))) {
        one = one->next;
    }
    return one;
}

const struct programme *examples_find_programme(const struct examples *examples, const char *key)
{
    for (size_t i = 0; i < examples->programmes_len; i++) {
        if (str_equal(examples->programmes[i].key, key)) {
            return &examples->programmes[i];
        }
    }
    return nullptr;
}

const char *examples_text(const struct node *text, enum lang lang)
{
    const char *english = lang == LANG_EN ? node_word(text, "en") : "";
    return english[0] != '\0' ? english : node_word(text, "zh");
}

/* ---- programmes ---- */

static const char *read_text(const struct node *own, const struct node *example, const char *key,
                             enum lang lang)
{
    return examples_text(yaml_get(yaml_get(own, key) != nullptr ? own : example, key), lang);
}

/* Adds a programme. If `name` is not NULL, it is put first among the names of the objects that the
 * programme installs. */
static void add_programme(struct examples *examples, const struct node *group,
                          const struct node *entry, const char *name, enum lang lang,
                          struct buf *all)
{
    struct arena *arena = examples->arena;
    struct node *takes = tree_make(arena, NODE_LIST);
    if (name != nullptr) {
        (void)tree_append(arena, takes, nullptr, tree_text(arena, name));
    }
    for (const struct node *one = yaml_first(entry, "takes"); one != nullptr; one = one->next) {
        (void)tree_append(arena, takes, nullptr, one);
    }
    for (const struct node *one = takes->first; one != nullptr; one = one->next) {
        if (examples_find(examples, one->text, nullptr) == nullptr) {
            LOG_WARN("programmes.yaml:%d: there is no %s", entry->at.line, one->text);
            examples->mistakes++;
            return;
        }
    }
    const struct example *first =
        takes->first != nullptr ? examples_find(examples, takes->first->text, nullptr) : nullptr;
    if (first != nullptr) {
        const struct programme programme = {
            .key = arena_printf(arena, "%s.%s", first->section->key, first->id),
            .group = read_text(group, nullptr, "name", lang),
            .name = read_text(entry, first->node, "name", lang),
            .line = read_text(entry, first->node, "line", lang),
            .is_dropped = node_flag(entry, "dropped"),
            .entry = entry,
            .takes = takes,
            .station = yaml_get(entry, "station")};
        buf_append(all, &programme, sizeof programme);
    }
}

static void add_group(struct examples *examples, const struct node *group, enum lang lang,
                      struct buf *all)
{
    for (const struct node *entry = yaml_first(group, "programmes"); entry; entry = entry->next) {
        const struct node *each = yaml_get(entry, "each");
        if (each == nullptr) {
            add_programme(examples, group, entry, nullptr, lang, all);
        }
        for (const struct node *ids = each != nullptr ? each->first : nullptr; ids;
             ids = ids->next) {
            for (const struct node *id = ids->first; id != nullptr; id = id->next) {
                add_programme(examples, group, entry,
                              arena_printf(examples->arena, "%s/%s", ids->key, id->text), lang,
                              all);
            }
        }
    }
}

static void add_programmes(struct examples *examples, enum lang lang)
{
    SCOPED_BUF all = {};
    for (const struct node *one = yaml_first(examples->plan, "groups"); one; one = one->next) {
        add_group(examples, one, lang, &all);
    }
    examples->programmes_len = all.len / sizeof(struct programme);
    examples->programmes =
        arena_array(examples->arena, examples->programmes_len, sizeof(struct programme));
    if (all.len > 0) {
        memcpy(examples->programmes, all.data, all.len);
    }
}

struct node *examples_read_tree(const struct examples *examples, const char *name)
{
    char *text = nullptr;
    struct content_file file = {.path =
                                    arena_printf(examples->arena, "%s/%s", examples->folder, name)};
    enum status status = file_read(examples->arena, file.path, YAML_BYTES_MAX, &text, &file.len);
    if (status != OK) {
        LOG_WARN("%s: %s", file.path, status_text(status));
        return nullptr;
    }
    file.text = text;
    return read_tree(examples->arena, &file);
}

enum status examples_read_in_force(struct examples *examples, struct store *store)
{
    examples->store = store;
    return revision_read(store, examples->arena, &examples->in_force, &examples->in_force_len);
}

enum status examples_read(struct store *store, day_number today, enum lang lang,
                          struct arena *arena, struct examples *out)
{
    enum status status = examples_read_shipped(store_mechanisms(store), today, lang, arena, out);
    return status == OK ? examples_read_in_force(out, store) : status;
}

static void copy_examples(struct arena *arena, struct example **list)
{
    for (; *list != nullptr; list = &(*list)->next) {
        *list = memcpy(arena_alloc(arena, sizeof **list), *list, sizeof **list);
    }
}

struct examples examples_borrow(const struct examples *shipped, day_number today, enum lang lang,
                                struct arena *arena)
{
    struct examples examples = *shipped;
    examples.arena = arena;
    examples.today = today;
    copy_examples(arena, &examples.all);
    copy_examples(arena, &examples.in_files);
    add_programmes(&examples, lang);
    return examples;
}

enum status examples_read_shipped(const struct mechanism *const *features, day_number today,
                                  enum lang lang, struct arena *arena, struct examples *out)
{
    char folder[PATH_MAX];
    file_beside_program("examples", YIZHAN_BUILT_DIR, folder);
    *out = (struct examples){.arena = arena, .features = features, .today = today};
    out->sections = sections_gather(features);
    out->folder = arena_strdup(arena, folder);
    out->plan = examples_read_tree(out, "programmes.yaml");
    const struct node *errands = examples_read_tree(out, "errands.yaml");
    enum status status = out->plan != nullptr && errands != nullptr
                             ? add_files(out, arena_printf(arena, "%s/kiosk-config", folder))
                             : ERR_PARSE;
    if (status != OK) {
        LOG_WARN("the example programmes in %s cannot be read: %s; install the hub again", folder,
                 status_text(status));
        return status;
    }
    add_sections(out, yaml_get(out->plan, "content"), FROM_PLAN);
    add_sections(out, errands, FROM_PLAN);
    add_programmes(out, lang);
    return OK;
}
