#include "service/updates/editions.h"

#include <zlib.h>

#include "base/file.h"
#include "base/str.h"
#include "service/setup/tree.h"

#define LOG_MODULE "updates"
#include "base/log.h"

static const char *const way_words[EDITION_WAYS] = {"files", "wizard"};

static const char *make_path(const struct editions *editions, const char *name)
{
    return arena_printf(editions->arena, "%s/%s", editions->ways[EDITION_WIZARD].folder, name);
}

static void fail(struct editions *editions, const char *name)
{
    LOG_WARN("%s is missing or damaged; install the hub again", make_path(editions, name));
    editions->status = ERR_PARSE;
}

enum status editions_read(const struct mechanism *const *features, day_number today, enum lang lang,
                          struct arena *arena, struct editions *out)
{
    struct examples examples;
    *out =
        (struct editions){.status = examples_read_shipped(features, today, lang, arena, &examples)};
    return out->status == OK ? editions_begin(&examples, out) : out->status;
}

enum status editions_begin(const struct examples *examples, struct editions *out)
{
    struct arena *arena = examples->arena;
    *out = (struct editions){.arena = arena, .ways[EDITION_WIZARD] = *examples};
    struct examples *wizard = &out->ways[EDITION_WIZARD], *files = &out->ways[EDITION_FILES];
    *files = *wizard;
    files->all = wizard->in_files;
    files->plan = tree_make(arena, NODE_MAP);
    out->rules = examples_read_tree(wizard, "updates.yaml");
    if (out->rules == nullptr) {
        fail(out, "updates.yaml");
    }
    if (!node_int(wizard->plan, "edition", &out->current) || out->current < 1 ||
        out->current >= EDITIONS_MAX) {
        fail(out, "programmes.yaml");
    }
    return out->status;
}

void editions_fini(struct editions *editions)
{
    json_decref(editions->earlier);
    editions->earlier = nullptr;
}

/* ---- earlier editions ---- */

static size_t read_packed(void *buffer, size_t size, void *file)
{
    return (size_t)gzread(file, buffer, (unsigned)size);
}

static void read_earlier(struct editions *editions)
{
    gzFile file = gzopen(make_path(editions, "editions.json.gz"), "rbe");
    if (file != nullptr) {
        editions->earlier = json_load_callback(read_packed, file, 0, nullptr);
        (void)gzclose(file);
    }
    if ((int)json_array_size(json_object_get(editions->earlier, "releases")) + 1 !=
        editions->current) {
        fail(editions, "editions.json.gz");
    }
}

static const json_t *find_versions(struct editions *editions, const struct example *example)
{
    if (editions->earlier == nullptr && editions->status == OK) {
        read_earlier(editions);
    }
    return json_object_get(
        json_object_get(editions->earlier, "objects"),
        arena_printf(editions->arena, "%s/%s", example->section->key, example->id));
}

static enum node_kind node_kind_of(const json_t *value)
{
    if (json_is_object(value)) {
        return NODE_MAP;
    }
    return json_is_array(value) ? NODE_LIST : NODE_SCALAR;
}

static struct node *make_tree(struct arena *arena, const json_t *value)
{
    struct node *node = tree_make(arena, node_kind_of(value));
    struct node **tail = &node->first;
    const char *key;
    json_t *member;
    node->text = json_is_string(value) ? json_string_value(value) : "";
    for (size_t i = 0; i < json_array_size(value); i++, tail = &(*tail)->next) {
        *tail = make_tree(arena, json_array_get(value, i));
    }
    json_object_foreach((json_t *)value, key, member)
    {
        if (!json_is_null(member)) {
            *tail = make_tree(arena, member);
            (*tail)->key = arena_strdup(arena, key);
            tail = &(*tail)->next;
        }
    }
    return node;
}

void editions_find_earlier(struct editions *editions, enum edition_way way,
                           const struct example *example, struct node *out[EDITIONS_MAX])
{
    const json_t *versions = find_versions(editions, example);
    json_auto_t *keys = json_object();
    for (int edition = 0; edition < EDITIONS_MAX; edition++) {
        out[edition] = nullptr;
    }
    for (size_t i = 0; i < json_array_size(versions); i++) {
        const json_t *version = json_array_get(versions, i);
        const json_t *numbers = json_object_get(version, way_words[way]);
        json_object_update(keys, json_object_get(version, "keys"));
        struct node *tree = numbers != nullptr ? make_tree(editions->arena, keys) : nullptr;
        for (size_t k = 0; k < json_array_size(numbers); k++) {
            json_int_t edition = json_integer_value(json_array_get(numbers, k));
            if (edition > 0 && edition < editions->current) {
                out[edition] = tree;
            }
        }
    }
}

const json_t *editions_find_fitting(const struct editions *editions, int edition)
{
    const json_t *words =
        json_array_get(json_object_get(editions->earlier, "fittings"), (size_t)edition - 1);
    return json_is_object(words) ? words : nullptr;
}

int editions_find_first(struct editions *editions, const struct example *example)
{
    const json_t *version = json_array_get(find_versions(editions, example), 0);
    for (int way = 0; way < EDITION_WAYS; way++) {
        const json_t *first = json_array_get(json_object_get(version, way_words[way]), 0);
        if (first != nullptr) {
            return (int)json_integer_value(first);
        }
    }
    return editions->current;
}

/* ---- updates.yaml ---- */

static bool has_word(const struct node *map, const char *list, const char *path)
{
    size_t len = strcspn(path, ".");
    const struct node *one = yaml_first(map, list);
    while (one != nullptr && !(strncmp(one->text, path, len) == 0 && one->text[len] == '\0')) {
        one = one->next;
    }
    return one != nullptr;
}

bool editions_lists(const struct editions *editions, const char *list, const char *word)
{
    return has_word(editions->rules, list, word);
}

bool editions_is_fact(const struct editions *editions, const struct section *section,
                      const char *key)
{
    const struct node *facts = yaml_get(editions->rules, "facts");
    return has_word(facts, "any", key) || has_word(facts, section->key, key);
}

const char *editions_find_reason(const struct editions *editions, const struct example *example,
                                 int edition, enum lang lang)
{
    const char *section = example->section->key, *reason = "";
    const char *name = arena_printf(editions->arena, "%s/%s", section, example->id);
    for (const struct node *one = yaml_first(editions->rules, "reasons"); one; one = one->next) {
        int32_t came_with = 0;
        if (node_int(one, "edition", &came_with) && came_with > edition &&
            (has_word(one, "of", name) || has_word(one, "of", section))) {
            reason = examples_text(yaml_get(one, "why"), lang);
        }
    }
    return reason;
}
