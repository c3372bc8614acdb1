/* Builds the content objects for the example programmes that were chosen with installer_take, and
 * adds them to a copy of the station's content. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/groups.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/shared.h"
#include "core/content/load/menu_limits.h"
#include "service/setup/installed.h"
#include "service/setup/installer.h"
#include "service/setup/tree.h"

/* ---- turning a shipped example into an object of the station ---- */

struct making {
    const struct installer *installer;
    struct example *example;
    /* If false, links to the objects being installed now are left out of the result. */
    bool with_new;
    /* Collects KIND/ID of the station's existing objects that the result refers to. May be NULL. */
    json_t *reused;
};

static const char *reword(const struct examples *examples, const char *text)
{
    const struct node *words = yaml_get(examples->plan, "reword");
    for (const struct node *one = words != nullptr ? words->first : nullptr; one; one = one->next) {
        for (const char *at = strstr(text, one->key); at != nullptr; at = strstr(at, one->key)) {
            int before = (int)(at - text);
            text = arena_printf(examples->arena, "%.*s%s%s", before, text, one->text,
                                at + strlen(one->key));
            at = text + before + strlen(one->text);
        }
    }
    return text;
}

/* Returns the station's version of a text in a shipped example. A reference becomes the target's id
 * at the station, or NULL if the station lacks the target. Other texts get the word replacements of
 * programmes.yaml. */
static const char *make_text(const struct making *making, const struct node *node)
{
    const struct examples *examples = making->installer->examples;
    const struct reference *reference = installer_find_reference(examples, making->example, node);
    if (reference == nullptr) {
        return reword(examples, node->text);
    }
    const struct example *target = installer_resolve(examples, reference);
    if (target == nullptr || target->own == nullptr || (target->is_new && !making->with_new)) {
        return nullptr;
    }
    if (making->reused != nullptr && !target->is_new) {
        const char *name = arena_printf(examples->arena, "%s/%s",
                                        content_kind_word(target->section->kind), target->own);
        if (json_place(making->reused, name) < 0) {
            json_array_append_new(making->reused, json_string(name));
        }
    }
    return target->own;
}

/* Copies a node of a shipped example for the station, and returns NULL if nothing is left of it. A
 * nested mapping is dropped whole if it refers to an object that the station lacks, or if the
 * objects named under its `with` key are missing. */
static struct node *make_node(const struct making *making, const struct node *node)
{
    struct arena *arena = making->installer->examples->arena;
    struct node *made = tree_make(arena, node->kind), **tail = &made->first;
    bool is_root = node == making->example->node;
    made->key = node->key;
    made->is_quoted = node->is_quoted;
    if (node->kind == NODE_SCALAR) {
        made->text = make_text(making, node);
        return made->text != nullptr ? made : nullptr;
    }
    if (!is_root && !installer_holds(making->installer, yaml_get(node, "with"), making->with_new)) {
        return nullptr;
    }
    for (const struct node *child = node->first; child != nullptr; child = child->next) {
        if (node->kind == NODE_MAP && str_equal(child->key, "with")) {
            continue;
        }
        *tail = make_node(making, child);
        if (*tail != nullptr) {
            tail = &(*tail)->next;
        } else if (!is_root && node->kind == NODE_MAP && child->kind == NODE_SCALAR) {
            return nullptr;
        }
    }
    return made->first != nullptr ? made : nullptr;
}

/* Returns whether the copy `made` still has every node and text of the original `node`. */
static bool is_unchanged(const struct node *node, const struct node *made)
{
    if (made == nullptr || node->kind == NODE_SCALAR) {
        return made != nullptr && made->kind == NODE_SCALAR && str_equal(node->text, made->text);
    }
    for (node = node->first, made = made->first; node != nullptr;
         node = node->next, made = made->next) {
        if (!is_unchanged(node, made)) {
            return false;
        }
    }
    return true;
}

/* Returns the shipped example as a JSON object of the station. The first search for the example's
 * references parses it anyway, so that result is reused if adapting it to the station changes
 * nothing. */
static json_t *make_object(struct making making)
{
    const struct examples *examples = making.installer->examples;
    struct example *example = making.example;
    json_t *object = example->has_references ? nullptr : installer_read_example(examples, example);
    const struct node *made = make_node(&making, example->node);
    if (object == nullptr || !is_unchanged(example->node, made)) {
        struct checker checker = examples_make_checker(examples);
        json_decref(object);
        object = check_object(&checker, made, example->section->shape);
    }
    json_object_set_new(object, "id", json_string(example->own));
    return object;
}

json_t *installer_make_object(const struct installer *installer, struct example *example)
{
    return make_object((struct making){installer, example, true, nullptr});
}

/* ---- adding links to new objects to an object that the station already has ---- */

static bool is_same_entry(const json_t *a, const json_t *b)
{
    static const char *const keys[] = {"id", "heading", "time", "request"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const char *name = json_text(json_object_get(b, keys[i]), LANG_ZH);
        if (name[0] != '\0') {
            return str_equal(json_text(json_object_get(a, keys[i]), LANG_ZH), name);
        }
    }
    return json_equal(a, b);
}

static json_t *find_entry(const json_t *list, const json_t *entry)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (is_same_entry(json_array_get(list, i), entry)) {
            return json_array_get(list, i);
        }
    }
    return nullptr;
}

/* Adds to the station's value `own` the entries and keys that the shipped example has with the new
 * programmes (`now`) but not without them (`was`). Entries that are in `was` are not added, because
 * staff may have removed them on purpose. */
static void grow(json_t *own, const json_t *was, const json_t *now)
{
    const char *key;
    json_t *value;
    if (json_equal(was, now) || json_object_get(now, "zh") != nullptr) {
        return;
    }
    for (size_t i = 0; json_is_array(own) && i < json_array_size(now); i++) {
        value = json_array_get(now, i);
        if (find_entry(own, value) != nullptr) {
            grow(find_entry(own, value), find_entry(was, value), value);
        } else if (find_entry(was, value) == nullptr) {
            json_array_append(own, value);
        }
    }
    json_object_foreach((json_t *)now, key, value)
    {
        if (json_object_get(own, key) != nullptr) {
            grow(json_object_get(own, key), json_object_get(was, key), value);
        } else if (json_object_get(was, key) == nullptr) {
            json_object_set(own, key, value);
        }
    }
}

bool installer_has_room(const json_t *tiles, const json_t *tile)
{
    const char *size = json_word(tile, "size");
    size_t n = 0;
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        const char *other = json_word(json_array_get(tiles, i), "size");
        n += str_equal(str_equal(other, "normal") ? "" : other, size);
    }
    if (size[0] == '\0') {
        return n < MENU_NORMAL_MAX;
    }
    return n < (str_equal(size, "large") ? MENU_LARGE_MAX : MENU_BAR_MAX);
}

static bool has_way(const json_t *tiles, const json_t *tile)
{
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        const json_t *other = json_array_get(tiles, i);
        if (json_object_get(other, KEY_HOLDS) == nullptr &&
            str_equal(json_word(other, "target"), json_word(tile, "target")) &&
            str_equal(json_word(other, "ref"), json_word(tile, "ref"))) {
            return true;
        }
    }
    return false;
}

static void add_tiles(json_t *tiles, const json_t *was, const json_t *now, json_t *left_out)
{
    for (size_t i = 0; i < json_array_size(now); i++) {
        json_t *tile = json_array_get(now, i);
        if (has_way(was, tile) || has_way(tiles, tile)) {
            continue;
        }
        while (find_entry(tiles, tile) != nullptr) {
            json_object_set_new(tile, "id", json_sprintf("%s-2", json_word(tile, "id")));
        }
        if (str_equal(json_word(tile, "size"), "large") && !installer_has_room(tiles, tile)) {
            json_object_del(tile, "size");
        }
        json_array_append(installer_has_room(tiles, tile) ? tiles : left_out, tile);
    }
}

static void put_object(struct addition *addition, const struct example *example, json_t *object)
{
    const struct thing thing = {content_kind_word(example->section->kind), example->own, "", ""};
    if (!json_equal(object, copy_holder(addition->content, &thing))) {
        (void)copy_set(addition->content, &thing, object);
    }
    json_decref(object);
}

static bool leads_to_new(const struct installer *installer, struct example *example,
                         const struct node *parent)
{
    const struct node *with = yaml_get(parent, "with");
    bool does =
        with != nullptr && parent != example->node && !installer_holds(installer, with, false);
    for (const struct node *node = parent->first; !does && node != nullptr; node = node->next) {
        const struct reference *reference =
            node->kind == NODE_SCALAR ? installer_find_reference(installer->examples, example, node)
                                      : nullptr;
        const struct example *target =
            reference != nullptr ? installer_resolve(installer->examples, reference) : nullptr;
        does = target != nullptr ? target->is_new : leads_to_new(installer, example, node);
    }
    return does;
}

static void grow_object(const struct installer *installer, struct example *example,
                        struct addition *addition)
{
    const json_t *old =
        copy_object(addition->content, content_kind_word(example->section->kind), example->own);
    if (json_word(old, "station")[0] == '\0' || !leads_to_new(installer, example, example->node)) {
        return;
    }
    json_t *own = json_deep_copy(old);
    json_auto_t *was = make_object((struct making){installer, example, false, nullptr});
    json_auto_t *now = make_object((struct making){installer, example, true, nullptr});
    if (example->section->kind == CONTENT_MENU) {
        add_tiles(json_object_get(own, KEY_ORDER), json_object_get(was, KEY_ORDER),
                  json_object_get(now, KEY_ORDER), addition->left_out);
    } else if (example->section->kind != CONTENT_SERVICE) {
        /* An existing service is not extended, because grow() could add a `ref` key that does not
         * fit the service's own `target`. */
        grow(own, was, now);
    }
    put_object(addition, example, own);
}

/* ---- adding an object that the station does not have yet ---- */

static bool is_taken(const json_t *content, const char *key, const char *word)
{
    const char *name;
    json_t *object;
    json_object_foreach((json_t *)content, name, object)
    {
        if (str_equal(json_word(object, key), word)) {
            return true;
        }
    }
    return false;
}

/* Changes the last character of the object's value for `key` to one of `letters` until no other
 * object has that value. Otherwise two items with one `group` would share their stock, and two
 * queues with one `letter` would issue the same queue numbers. */
static void make_distinct(const json_t *content, json_t *object, const char *key,
                          const char *letters, struct arena *arena)
{
    char *word = arena_strdup(arena, json_word(object, key));
    for (; word[0] != '\0' && *letters != '\0' && is_taken(content, key, word); letters++) {
        word[strlen(word) - 1] = *letters;
        json_object_set_new(object, key, json_string(word));
    }
}

static json_int_t find_next_order(const json_t *content, enum content_kind kind)
{
    const char *name;
    json_t *object;
    json_int_t next = 0;
    json_object_foreach((json_t *)content, name, object)
    {
        if (copy_is_of_kind(name, content_kind_word(kind)) ||
            (kind == CONTENT_REQUEST && copy_is_of_kind(name, content_kind_word(CONTENT_JOT)))) {
            json_int_t order = json_integer_value(json_object_get(object, "order"));
            next = order >= next ? order + 1 : next;
        }
    }
    return next;
}

static void add_object(const struct installer *installer, struct example *example,
                       struct addition *addition)
{
    const struct section *section = example->section;
    struct arena *arena = installer->examples->arena;
    json_t *object = make_object((struct making){installer, example, true, addition->reused});
    if (section->kind == CONTENT_MENU) {
        json_t *tiles = json_array();
        add_tiles(tiles, nullptr, json_object_get(object, KEY_ORDER), addition->left_out);
        json_object_set_new(object, KEY_ORDER, tiles);
    }
    make_distinct(addition->content, object, "group", "abcdefghjkmnpqrstuvwxyz", arena);
    make_distinct(addition->content, object, "letter", "ABCDEFGHJKLMNPQRSTUVWXYZ", arena);
    json_object_set_new(object, "station",
                        json_string(section->scope == SCOPE_ALL ? "" : installer->station));
    json_object_set_new(object, "order",
                        json_integer(find_next_order(addition->content, section->kind)));
    put_object(addition, example, object);
}

static void add_station_keys(const struct installer *installer, json_t *content)
{
    struct checker checker = examples_make_checker(installer->examples);
    const struct shape *shape = section_of_kind(&checker.sections, CONTENT_STATION)->shape;
    for (const struct node *key = installer->station_keys->first; key != nullptr; key = key->next) {
        const struct thing thing = {"station", installer->station, "", key->key};
        const struct rule *rule = rule_find(shape, key->key);
        if (rule != nullptr && json_object_get(copy_holder(content, &thing), key->key) == nullptr) {
            json_auto_t *value = check_value(&checker, key, rule);
            (void)copy_set(content, &thing, value);
        }
    }
}

/* Returns whether the programme's installation record may name the current edition, which is the
 * version of the shipped examples. Its main object must be newly added, because one that the
 * station already had may be from an older edition. If the programme was installed before, any
 * unshared object left from then keeps the record at the earlier edition. */
static bool is_of_this_edition(const struct installed *installed)
{
    bool was_dated = json_object_get(installed->origin, "edition") != nullptr;
    for (size_t i = 0; i < installed->objects_len; i++) {
        const struct installed_object *one = &installed->objects[i];
        bool is_new = one->example != nullptr && one->example->is_new;
        if (!is_new && (i == 0 || (was_dated && !one->is_shared))) {
            return false;
        }
    }
    return installed->objects_len > 0;
}

static void add_records(const struct installer *installer, json_t *content)
{
    struct installer done = *installer;
    int32_t edition = 0;
    done.content = content;
    for (const struct node *takes = installer->taken->first; takes != nullptr;
         takes = takes->next) {
        const struct installed installed =
            installed_describe(&done, &(struct programme){.key = takes->key, .takes = takes});
        bool is_current = is_of_this_edition(&installed);
        installed_record(&installed, installer->station, content);
        if (is_current && node_int(installer->examples->plan, "edition", &edition)) {
            origin_set(content, installer->station, installed.key, "edition",
                       json_integer(edition));
        }
    }
}

struct addition installer_finish(const struct installer *installer)
{
    struct addition addition = {json_copy((json_t *)installer->content), json_array(),
                                json_array()};
    for (struct example *one = installer->examples->all; one != nullptr; one = one->next) {
        if (one->is_new && installer_is_declined(installer, one)) {
            shared_set_declined(addition.content, installer->station, one->id, false);
        } else if (one->is_new) {
            add_object(installer, one, &addition);
        } else if (one->own != nullptr && !one->is_shared) {
            grow_object(installer, one, &addition);
        }
    }
    add_station_keys(installer, addition.content);
    add_records(installer, addition.content);
    return addition;
}

void addition_fini(struct addition *addition)
{
    json_decref(addition->content);
    json_decref(addition->reused);
    json_decref(addition->left_out);
    *addition = (struct addition){};
}
