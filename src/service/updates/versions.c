#include "service/updates/versions.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/copy.h"
#include "service/setup/tree.h"

/* ---- comparing ---- */

int versions_score_value(const json_t *own, const json_t *shipped, bool is_text)
{
    const char *key;
    json_t *member;
    int score = 0;
    if (own == nullptr || (!json_is_object(shipped) && !json_is_array(shipped))) {
        if (!json_equal(own, shipped)) {
            return 0;
        }
        return is_text ? TEXT_SCORE : VALUE_SCORE;
    }
    json_object_foreach((json_t *)shipped, key, member)
    {
        score += versions_score_value(json_object_get(own, key), member,
                                      str_equal(key, "zh") || str_equal(key, "en"));
    }
    for (size_t i = 0; i < json_array_size(own); i++) {
        const json_t *entry = json_array_get(own, i);
        const char *id = json_word(entry, "id");
        int best = 0;
        for (size_t k = 0; k < json_array_size(shipped); k++) {
            const json_t *other = json_array_get(shipped, k);
            int each = str_equal(id, json_word(other, "id"))
                           ? versions_score_value(entry, other, false)
                           : 0;
            best = each > best ? each : best;
        }
        score += best;
    }
    return score;
}

static bool is_compared(const struct base_versions *bases, const struct installed_copy *one,
                        const char *key)
{
    const struct section *section = one->example->section;
    return !str_equal(key, "id") && rule_find(section->shape, key) != nullptr &&
           !editions_is_fact(bases->editions, section, key);
}

const json_t *versions_strip(const struct base_versions *bases, const struct installed_copy *one,
                             const json_t *object)
{
    json_t *keys = base_versions_hold(bases, json_object()), *value;
    const char *key;
    json_object_foreach((json_t *)object, key, value)
    {
        if (is_compared(bases, one, key)) {
            json_object_set_nocheck(keys, key, value);
        }
    }
    return keys;
}

bool versions_equal(const struct base_versions *bases, const struct installed_copy *one,
                    const json_t *version)
{
    const char *key;
    json_t *value;
    size_t same = 0;
    json_object_foreach((json_t *)version, key, value)
    {
        const json_t *own = json_object_get(one->compared, key);
        if (own != nullptr ? !json_equal(own, value) : is_compared(bases, one, key)) {
            return false;
        }
        same += own != nullptr;
    }
    return same == json_object_size(one->compared);
}

bool versions_have_same_entries(const json_t *a, const json_t *b)
{
    const char *key;
    json_t *member;
    if (!json_is_object(a) && !json_is_array(a)) {
        return json_equal(a, b);
    }
    bool has =
        json_object_size(a) == json_object_size(b) && json_array_size(a) == json_array_size(b);
    json_object_foreach((json_t *)a, key, member)
    {
        has = has && versions_have_same_entries(member, json_object_get(b, key));
    }
    for (size_t i = 0; has && i < json_array_size(a); i++) {
        has = false;
        for (size_t k = 0; !has && k < json_array_size(b); k++) {
            has = versions_have_same_entries(json_array_get(a, i), json_array_get(b, k));
        }
    }
    return has;
}

/* ---- the tile that a kind of station adds to its home screen ---- */

static const struct node *find_added_tile(const struct station_kind *kind)
{
    return yaml_get(yaml_get(kind->entry, "home"), "items.+");
}

static bool has_tile(const json_t *menu, const struct node *tile)
{
    const json_t *tiles = json_object_get(menu, "items");
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        const json_t *own = json_array_get(tiles, i);
        if (str_equal(json_word(own, "id"), node_word(tile, "id")) &&
            str_equal(json_word(own, "target"), node_word(tile, "target"))) {
            return true;
        }
    }
    return false;
}

/* The setup wizard adds a special home screen tile for some kinds of station. Returns the kind
 * whose tile is on this home screen, or NULL. A station's kind is not stored, so only the tile
 * reveals it. */
static const struct station_kind *find_kind_by_tile(const struct base_versions *bases,
                                                    const struct installed_copy *one)
{
    if (one->example->section->kind != CONTENT_MENU || one->way != EDITION_WIZARD) {
        return nullptr;
    }
    const char *key =
        arena_printf(bases->editions->arena, "%s.%s", one->example->section->key, one->example->id);
    for (size_t i = 0; i < bases->kinds.n; i++) {
        const struct station_kind *kind = &bases->kinds.all[i];
        const struct node *tile = find_added_tile(kind);
        if (tile != nullptr && str_equal(yaml_first(kind->entry, "always")->text, key) &&
            has_tile(one->own, tile)) {
            return kind;
        }
    }
    return nullptr;
}

/* Returns a copy of the menu with the extra tile that the setup wizard of this edition added for
 * this kind of station. */
static struct node *add_kind_tile(struct editions *editions, const struct station_kind *kind,
                                  int edition, const struct node *menu)
{
    struct arena *arena = editions->arena;
    struct node *copy = tree_append(arena, tree_make(arena, NODE_LIST), nullptr, menu);
    const struct node *tile = find_added_tile(kind);
    if (edition < editions->current) {
        const struct section section = {.key = "kind-tiles"};
        const struct example recorded = {.section = &section, .id = kind->id};
        struct node *tiles[EDITIONS_MAX];
        editions_find_earlier(editions, EDITION_WIZARD, &recorded, tiles);
        tile = tiles[edition];
    }
    if (tile != nullptr &&
        !tree_change(arena, copy, arena_printf(arena, "items.%s", node_word(tile, "id")), tile)) {
        (void)tree_change(arena, copy, "items.+", tile);
    }
    return copy;
}

/* ---- the versions of one object ---- */

json_t *versions_make(const struct base_versions *bases, const struct installed_copy *one,
                      int edition, struct node *earlier)
{
    struct installer installer = bases->installers[one->way];
    struct examples examples = *installer.examples;
    struct example example = *one->example;
    example.own = one->id;
    if (earlier != nullptr) {
        example.node = earlier;
        example.has_references = false;
    }
    const struct station_kind *kind = find_kind_by_tile(bases, one);
    if (kind != nullptr) {
        example.node = add_kind_tile(bases->editions, kind, edition, example.node);
        example.has_references = false;
    }
    /* Skip the wizard's rewording. An earlier edition is stored with it applied, and shared objects
     * never get it. */
    if (earlier != nullptr || one->is_shared || one->is_copy) {
        examples.plan = bases->editions->ways[EDITION_FILES].plan;
        installer.examples = &examples;
    }
    json_t *object = installer_make_object(&installer, &example);
    json_object_set_new(object, "station", json_string(one->is_shared ? "" : bases->station));
    if (one->is_copy) {
        json_object_set_new(object, "replaces", json_string(one->example->id));
    }
    if (handling_changes(one->handling, object)) {
        handling_fit_form(&bases->kinds, one->example, one->handling,
                          editions_find_fitting(bases->editions, edition), object,
                          bases->editions->arena);
    }
    return base_versions_hold(bases, object);
}

/* Builds the object's version in this edition of the shipped content, stores it and its score in
 * *one, and returns whether the station's object equals it. `earlier` is as for versions_make. */
static bool score_version(const struct base_versions *bases, struct installed_copy *one,
                          int edition, struct node *earlier)
{
    one->versions[edition] = versions_make(bases, one, edition, earlier);
    one->scores[edition] = versions_score_value(one->compared, one->versions[edition], false);
    return versions_equal(bases, one, one->versions[edition]);
}

bool versions_score_current(const struct base_versions *bases, struct installed_copy *one)
{
    one->compared = versions_strip(bases, one, one->own);
    return score_version(bases, one, bases->editions->current, nullptr);
}

void versions_score_earlier(const struct base_versions *bases, struct installed_copy *one)
{
    struct node *trees[EDITIONS_MAX];
    bool is_found = false;
    bool is_plain = one->handling == HANDLING_ANY_HOUR && find_kind_by_tile(bases, one) == nullptr;
    editions_find_earlier(bases->editions, one->way, one->example, trees);
    for (int n = bases->editions->current - 1; n > 0; n--) {
        /* If the example is the same as in the next edition, reuse that edition's version and
         * score. That is not safe for a form adapted to the station or a menu with a station kind's
         * tile, whose wording may have changed although the example did not. */
        if (trees[n] != nullptr && trees[n] == trees[n + 1] && (is_plain || is_found)) {
            one->versions[n] = one->versions[n + 1];
            one->scores[n] = one->scores[n + 1];
        } else if (trees[n] != nullptr && !is_found) {
            is_found = score_version(bases, one, n, trees[n]);
        }
    }
}

int versions_find_closest(const struct base_versions *bases, const struct installed_copy *one,
                          int least)
{
    int best = bases->editions->current;
    for (int n = best - 1; n >= least; n--) {
        best = one->versions[n] != nullptr && one->scores[n] >= one->scores[best] ? n : best;
    }
    return best;
}

bool versions_is_later(const struct base_versions *bases, const struct installed_copy *one,
                       int edition)
{
    struct installed_copy scored = *one;
    if (one->versions[edition] == nullptr) {
        struct node *trees[EDITIONS_MAX];
        editions_find_earlier(bases->editions, one->way, one->example, trees);
        if (trees[edition] == nullptr) {
            return false;
        }
        (void)score_version(bases, &scored, edition, trees[edition]);
    }
    return scored.scores[versions_find_closest(bases, &scored, edition)] > scored.scores[edition];
}
