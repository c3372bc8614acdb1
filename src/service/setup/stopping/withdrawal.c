#include "service/setup/stopping/withdrawal.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/groups.h"
#include "core/content/diff/edit.h"
#include "core/content/diff/offer.h"
#include "core/content/diff/shared.h"
#include "core/content/load/key_forms.h"
#include "service/setup/stopping/kept.h"

/* ---- what an example has only together with others ---- */

static const char *name_example(const struct installer *full, const struct example *example)
{
    return arena_printf(full->examples->arena, "%s/%s", content_kind_word(example->section->kind),
                        example->own != nullptr ? example->own : "");
}

static bool has_named(const struct installer *full, const json_t *content, const char *name)
{
    const struct example *example = examples_find(full->examples, name, nullptr);
    if (example == nullptr || strchr(name, '/') != nullptr) {
        return example != nullptr &&
               json_object_get(content, name_example(full, example)) != nullptr;
    }
    json_auto_t *all = copy_list(content, content_kind_word(example->section->kind));
    return json_array_size(all) > 0;
}

static bool has_lost_company(const struct installer *full, const struct node *node,
                             const json_t *after)
{
    const struct node *with = yaml_get(node, "with");
    for (const struct node *name = examples_first(with); name; name = examples_next(with, name)) {
        if (has_named(full, full->content, name->text) && !has_named(full, after, name->text)) {
            return true;
        }
    }
    return false;
}

static void remove_choices(const struct installer *full, const struct node *node, json_t *value,
                           const json_t *after)
{
    for (const struct node *child = node->first; child != nullptr; child = child->next) {
        if (node->kind == NODE_MAP) {
            remove_choices(full, child, json_object_get(value, child->key), after);
        }
        for (size_t i = node->kind == NODE_LIST ? json_array_size(value) : 0; i-- > 0;) {
            json_t *entry = json_array_get(value, i);
            if (!str_equal(kept_name_entry(entry), node_word(child, "id"))) {
                continue;
            }
            if (json_array_size(value) > 1 && has_lost_company(full, child, after)) {
                json_array_remove(value, i);
            } else {
                remove_choices(full, child, entry, after);
            }
        }
    }
}

/* Stores the object in `after` if it differs, and takes ownership of it. */
static void replace(json_t *after, const char *name, json_t *object)
{
    if (!json_equal(json_object_get(after, name), object)) {
        json_object_set(after, name, object);
    }
    json_decref(object);
}

static void remove_companions(const struct installer *full, json_t *after)
{
    for (const struct example *one = full->examples->all; one != nullptr; one = one->next) {
        const char *name = name_example(full, one);
        const json_t *object = json_object_get(after, name);
        if (json_word(object, "station")[0] == '\0' || one->section->kind == CONTENT_FIGURE) {
            continue; /* The definition of a statistic is kept, because past reports use it. */
        }
        if (has_lost_company(full, one->node, after)) {
            json_object_del(after, name);
        } else if (one->section->kind == CONTENT_REQUEST) {
            json_t *form = json_deep_copy(object);
            remove_choices(full, one->node, form, after);
            replace(after, name, form);
        }
    }
}

/* ---- references ---- */

/* Returns whether this key is only a mention, so that its object or entry stays valid without
 * it. */
static bool is_mention(const struct content_problem *error, const json_t *holder, const char *key)
{
    if (str_equal(error->kind, "subject")) {
        return json_object_get(holder, "offered_as") != nullptr;
    }
    if (str_equal(error->kind, "page")) {
        return str_equal(error->path, key);
    }
    if (str_equal(error->kind, "notice") && str_equal(key, "series")) {
        return false; /* A poster is removed together with its event. */
    }
    return key_list_has("series room photo grid", key) && !str_equal(error->kind, "broadcast");
}

/* Removes the reference at the path, with as little around it as possible. An entry of a list
 * becomes null, so that the paths of other errors stay right. Returns true if all of `value` must
 * go. */
static bool cut(const struct content_problem *error, json_t *value, const char *path)
{
    char step[THING_NAME_SIZE];
    size_t len = strcspn(path, ".");
    const char *rest = path + len + (path[len] == '.');
    (void)snprintf(step, sizeof step, "%.*s", (int)len, path);
    if (json_is_array(value)) {
        size_t i = strtoul(step, nullptr, 10);
        json_t *entry = json_array_get(value, i);
        if (kept_name_entry(entry)[0] == '\0' || cut(error, entry, rest)) {
            json_array_set_new(value, i, json_null());
        }
        return false;
    }
    if (!json_is_object(value)) {
        return value != nullptr;
    }
    if (!cut(error, json_object_get(value, step), rest)) {
        return false;
    }
    bool stays = rest[0] != '\0' || is_mention(error, value, step);
    if (stays) {
        json_object_del(value, step);
    }
    return !stays || json_object_size(value) == 0;
}

/* Removes the nulls that `cut` has left, and the lists that they leave empty. */
static bool sweep(json_t *value)
{
    const char *key;
    json_t *member;
    void *next;
    size_t len = json_array_size(value);
    /* Set if everything that the value held is gone, as can happen to a group or to a team's
     * meetings. */
    bool is_void = false;
    for (size_t i = len; i-- > 0;) {
        if (sweep(json_array_get(value, i))) {
            json_array_remove(value, i);
        }
    }
    json_object_foreach_safe(value, next, key, member)
    {
        if (sweep(member)) {
            is_void = is_void ||
                      (str_equal(key, "series") && json_object_get(value, "id") == nullptr) ||
                      str_equal(key, KEY_HOLDS);
            json_object_del(value, key);
        }
    }
    return is_void || json_is_null(value) || (len > 0 && json_array_size(value) == 0);
}

static bool has_lost(const json_t *was, const json_t *now, const char *key)
{
    return json_object_get(was, key) != nullptr && json_object_get(now, key) == nullptr;
}

struct round {
    const struct installer *full;
    json_t *after;
    struct content_problems problems;
    struct dependency *dependencies;
};

static bool is_event(const json_t *content, const char *id)
{
    return copy_object(content, "series", id) != nullptr ||
           copy_object(content, "room", id) != nullptr ||
           copy_object(content, "occasion", id) != nullptr;
}

/* Deals with all the dangling references of one object, of which `first` is one. */
static void release(struct round *round, const struct content_problem *first, const char *name)
{
    const json_t *was = json_object_get(round->after, name);
    json_auto_t *now = json_deep_copy(was);
    const char *needed = nullptr;
    for (size_t i = 0; i < round->problems.errors; i++) {
        const struct content_problem *error = &round->problems.all[i];
        if (error->target[0] != '\0' && str_equal(error->id, first->id) &&
            str_equal(error->kind, first->kind) && cut(error, now, error->path)) {
            needed = error->target;
        }
    }
    (void)sweep(now);
    if (json_array_size(json_object_get(now, "ways")) == 1) {
        /* A service with only one variant (way) left offers no choice. */
        json_object_del(now, "ways");
    }
    /* A statistic that has lost its filter `of` would count everything. A statistic about events is
     * switched to manual entry instead, which keeps its past months. */
    if (has_lost(was, now, "of") && is_event(round->full->content, first->target)) {
        json_object_set_new(now, "counts", json_string("entered"));
    } else if (has_lost(was, now, "of") || has_lost(was, now, "sessions") ||
               has_lost(was, now, "sections")) {
        needed = first->target;
    }
    if (needed == nullptr) {
        replace(round->after, name, json_incref(now));
    } else if (key_list_has("subject notice change broadcast help occasion", first->kind)) {
        json_object_del(round->after, name);
    } else {
        struct dependency *one = arena_alloc(round->full->examples->arena, sizeof *one);
        *one = (struct dependency){name, arena_strdup(round->full->examples->arena, needed),
                                   round->dependencies};
        round->dependencies = one;
    }
}

static void release_all(struct round *round, const json_t *before)
{
    const struct examples *examples = round->full->examples;
    json_t *edits = edits_between(examples->features, before, round->after), *done = json_object();
    SCOPED_ARENA scratch = {};
    round->problems =
        edits_check(examples->features, round->after, edits, examples->today, LANG_EN, &scratch);
    round->dependencies = nullptr;
    for (size_t i = 0; i < round->problems.errors; i++) {
        const struct content_problem *error = &round->problems.all[i];
        const char *name = arena_printf(examples->arena, "%s/%s", error->kind, error->id);
        bool is_shared = json_word(json_object_get(round->after, name), "station")[0] == '\0';
        if (error->target[0] != '\0' && !is_shared && json_object_get(done, name) == nullptr &&
            !str_equal(error->key, "replaces")) {
            json_object_set_new(done, name, json_true());
            release(round, error, name);
        }
    }
    json_decref(done);
    json_decref(edits);
}

const struct dependency *withdrawal_follow(const struct installer *full, const json_t *before,
                                           json_t *after)
{
    struct round round = {full, .after = after};
    size_t objects;
    do {
        objects = json_object_size(after);
        remove_companions(full, after);
        release_all(&round, before);
    } while (json_object_size(after) < objects);
    return round.dependencies;
}

/* ---- tiles ---- */

/* Lists all that a tile can lead to at the station. The caller owns the list. */
static json_t *list_offers(const struct installer *full, const json_t *content)
{
    const struct mechanism *const *features = full->examples->features;
    json_t *offered = json_copy((json_t *)content), *offers = json_array(), *object;
    const char *name;
    json_object_foreach((json_t *)content, name, object)
    {
        const char *id = json_word(object, "id");
        if (copy_is_of_kind(name, "request") &&
            (shared_is_declined(content, full->station, id) ||
             shared_find_own(full->content, full->station, id) != nullptr)) {
            json_object_del(offered, name);
        }
    }
    for (size_t i = 0; offer_group_at(features, i) != nullptr; i++) {
        json_auto_t *group = offer_list(features, offered, offer_group_at(features, i));
        json_array_extend(offers, group);
    }
    json_decref(offered);
    return offers;
}

static bool has_way(const json_t *offers, const json_t *tile)
{
    size_t i = 0;
    while (i < json_array_size(offers) && !offer_is_of(json_array_get(offers, i), tile)) {
        i++;
    }
    return i < json_array_size(offers);
}

struct fitting {
    const json_t *all, *left; /* the station's offers with and without the stopped programmes */
    json_t *left_out;
};

/* Fits a home screen's `tiles` to the station's offers: removes those that lead only to stopped
 * programmes, and shrinks or drops newly restored ones that have no room. `had` are the tiles that
 * the home screen has had so far. */
static void fit_menu(const struct fitting *fitting, const json_t *had, json_t *tiles)
{
    for (size_t i = json_array_size(tiles); i-- > 0;) {
        const json_t *tile = json_array_get(tiles, i);
        if (has_way(fitting->all, tile) && !has_way(fitting->left, tile)) {
            json_array_remove(tiles, i);
        }
    }
    for (size_t i = json_array_size(tiles); i-- > 0;) {
        json_t *tile = json_incref(json_array_get(tiles, i));
        json_array_remove(tiles, i);
        if (!has_way(had, tile) && !installer_has_room(tiles, tile)) {
            json_object_del(tile, "size"); /* A large tile may still fit at the normal size. */
        }
        if (has_way(had, tile) || installer_has_room(tiles, tile)) {
            json_array_insert_new(tiles, i, tile);
        } else {
            json_array_append_new(fitting->left_out, tile);
        }
    }
}

void withdrawal_fit_tiles(const struct installer *full, const json_t *before, json_t *after,
                          json_t *left_out)
{
    json_t *all = list_offers(full, full->content), *left = list_offers(full, after), *object;
    const char *name;
    json_object_foreach((json_t *)full->content, name, object)
    {
        bool is_season = copy_is_of_kind(name, "season");
        if (is_season && copy_menu(after, json_word(object, "audience")) == nullptr) {
            json_object_del(after, name);
        } else if ((is_season || copy_is_of_kind(name, "menu")) && json_object_get(after, name)) {
            json_t *menu = json_deep_copy(json_object_get(after, name));
            fit_menu(&(struct fitting){all, left, left_out},
                     json_object_get(json_object_get(before, name), KEY_ORDER),
                     json_object_get(menu, KEY_ORDER));
            replace(after, name, menu);
        }
    }
    json_decref(all);
    json_decref(left);
}
