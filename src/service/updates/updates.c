#include "service/updates/updates.h"

#include "base/hash.h"
#include "base/str.h"
#include "core/content/diff/edit_merge.h"
#include "core/i18n/msg/errands.h"
#include "service/updates/facts.h"

const json_t *updates_merge(const struct updates *updates, const struct update_change *change,
                            bool prevails)
{
    struct merge merge = {.rule = prevails ? MERGE_PREVAIL : MERGE_STRICT, .is_for_editor = true};
    const struct edit edit = {change->thing, change->base, change->shipped};
    return base_versions_hold(&updates->bases, edit_merge_value(&merge, &edit, change->own));
}

/* ---- the changes that an update makes to one object ---- */

static const json_t *list_edits(const struct updates *updates, const struct installed_copy *of,
                                const json_t *now)
{
    const char *name = arena_printf(updates->wording.arena, "%s/%s", of->kind, of->id);
    json_t *before = json_pack("{s:O*}", name, of->base), *after = json_pack("{s:O*}", name, now);
    json_t *edits = edits_between(updates->wording.features, before, after);
    for (size_t i = json_array_size(edits); i-- > 0;) {
        const char *key = edit_at(edits, i).thing.key;
        if (editions_is_fact(updates->bases.editions, of->example->section, key) ||
            str_equal(key, KEY_ORDER)) {
            json_array_remove(edits, i);
        }
    }
    json_decref(before);
    json_decref(after);
    return base_versions_hold(&updates->bases, edits);
}

const json_t *updates_list_own_edits(const struct updates *updates, const struct installed_copy *of)
{
    return list_edits(updates, of, of->own);
}

/* Returns a shipped object that is new to the station, without the optional keys that only the
 * station can know, such as the room. Their shipped values describe the demo station. */
static const json_t *make_new(const struct updates *updates, const struct installed_copy *of)
{
    const struct section *section = of->example->section;
    json_t *object = base_versions_hold(&updates->bases, json_copy((json_t *)of->shipped));
    for (size_t i = 0; i < section->shape->len; i++) {
        const struct rule *rule = &section->shape->rules[i];
        if (rule->presence == OPTIONAL &&
            editions_is_fact(updates->bases.editions, section, rule->key)) {
            json_object_del(object, rule->key);
        }
    }
    return object;
}

/* Returns whether the menu has a tile with this `id`, or one that opens the same target as
 * `wanted`. */
static bool has_tile(const json_t *menu, const char *id, const json_t *wanted)
{
    const json_t *tiles = json_object_get(menu, KEY_ORDER);
    bool has = false;
    for (size_t i = 0; !has && i < json_array_size(tiles); i++) {
        const json_t *tile = json_array_get(tiles, i);
        has = str_equal(json_word(tile, "id"), id) ||
              (str_equal(json_word(tile, "target"), json_word(wanted, "target")) &&
               str_equal(json_word(tile, "ref"), json_word(wanted, "ref")));
    }
    return has;
}

/* Returns whether the station's tile `id` must be removed to make room. That is so if the new
 * shipped menu has a new tile at its position, and the station's menu lacks that tile and is
 * full. */
static bool gives_way(const struct installed_copy *of, const char *id)
{
    const json_t *before = json_object_get(of->base, KEY_ORDER);
    for (size_t i = 0; i < json_array_size(before); i++) {
        const json_t *next = json_array_get(json_object_get(of->shipped, KEY_ORDER), i);
        if (next != nullptr && str_equal(json_word(json_array_get(before, i), "id"), id)) {
            return !has_tile(of->base, json_word(next, "id"), next) &&
                   !has_tile(of->own, json_word(next, "id"), next) &&
                   !installer_has_room(json_object_get(of->own, KEY_ORDER), next);
        }
    }
    return false;
}

/* Returns whether a shipped edit of a tile only changes the home screen's layout, which updates
 * leave to the station. An update adds a tile only for a new destination, and removes one only to
 * make room for such a tile. */
static bool is_layout(const struct installed_copy *of, const struct edit *edit)
{
    if (edit->thing.key[0] != '\0') {
        return str_equal(edit->thing.key, "size");
    }
    return edit->now == nullptr ? !gives_way(of, edit->thing.item)
                                : has_tile(of->own, edit->thing.item, edit->now);
}

static bool applies(const struct updates *updates, const struct installed_copy *of,
                    const struct edit *edit)
{
    /* The station's calendar was installed as an estimate, and staff have since entered the
     * official holidays themselves, so the update must not overwrite them. */
    if (json_is_true(json_object_get(of->own, "announced")) &&
        json_is_false(json_object_get(of->base, "announced"))) {
        return false;
    }
    return edit_is_daily(updates->wording.features, edit) &&
           edit_fit(updates->bases.content, edit) != EDIT_IS_GONE &&
           !(edit->thing.item[0] != '\0' && is_layout(of, edit)) &&
           !(edit->now != nullptr && facts_contradict(&updates->bases, of, edit->thing.key));
}

/* Returns whether the edit changes a promise to residents, such as a fee or time limit, which the
 * manager must approve. A new translation does not count. Nor does removing the `when` text,
 * because the screens then show the timetable or time limit itself. */
static bool is_promise(const struct updates *updates, const struct edit *edit)
{
    const struct editions *editions = updates->bases.editions;
    const char *words = json_text(edit->now, LANG_ZH);
    bool is = editions_lists(editions, "promises", edit->thing.key) &&
              (words[0] != '\0' ? !str_equal(words, json_text(edit->was, LANG_ZH))
                                : !str_equal(edit->thing.key, "when"));
    for (const struct node *key = yaml_first(editions->rules, "promises"); key; key = key->next) {
        is = is || (edit_is_whole(edit) && json_object_get(edit->now, key->text) != nullptr);
    }
    return is;
}

static struct update_change *list_changes(const struct updates *updates,
                                          const struct installed_copy *of)
{
    const json_t *edits =
        list_edits(updates, of, of->own != nullptr ? of->shipped : make_new(updates, of));
    struct update_change *changes = nullptr, **tail = &changes;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        struct update_change change = {
            .thing = edit.thing,
            .base = edit.was,
            .own =
                base_versions_hold(&updates->bases, copy_get(updates->bases.content, &edit.thing)),
            .shipped = edit.now,
            .is_promise = is_promise(updates, &edit)};
        const json_t *taken = updates_merge(updates, &change, true);
        change.has_clash = !merge_is_same(taken, updates_merge(updates, &change, false));
        if (applies(updates, of, &edit) && !merge_is_same(taken, change.own)) {
            *tail = arena_alloc(updates->wording.arena, sizeof **tail);
            **tail = change;
            tail = &(*tail)->next;
        }
    }
    return changes;
}

/* ---- grouping the changed objects into updates ---- */

struct update *updates_find(const struct updates *updates, const char *key)
{
    struct update *one = updates->all;
    while (one != nullptr && !str_equal(one->key, key)) {
        one = one->next;
    }
    return one;
}

static uint64_t hash_tree(uint64_t hash, const struct node *node)
{
    hash = hash_part(hash_part(hash, node->key != nullptr ? node->key : ""),
                     node->kind == NODE_SCALAR ? node->text : "");
    for (const struct node *child = node->first; child != nullptr; child = child->next) {
        hash = hash_tree(hash, child);
    }
    return hash;
}

/* Fills in the update's name, icon, reason and hash, and whether the manager has declined it. An
 * update with exactly one service is named after that service, and most others after their main
 * object. */
static void describe(const struct updates *updates, const struct installed_copy *first,
                     struct update *update)
{
    const struct editions *editions = updates->bases.editions;
    const struct installed_copy *named = first, *service = nullptr;
    size_t services = 0;
    uint64_t stamp = 0;
    for (const struct installed_copy *one = updates->bases.all; one != nullptr; one = one->next) {
        if (!str_equal(one->update, update->key)) {
            continue;
        }
        bool is_service = one->example->section->kind == CONTENT_SERVICE;
        services += is_service;
        service = is_service ? one : service;
        named = is_service ? named : one;
        stamp += hash_tree(HASH_BEGIN, one->example->node);
        for (int lang = 0; lang < LANG_COUNT; lang++) {
            if (update->reason[lang] == nullptr || update->reason[lang][0] == '\0') {
                update->reason[lang] =
                    editions_find_reason(editions, one->example, one->edition, (enum lang)lang);
            }
        }
    }
    named = services == 1 ? service : named;
    const json_t *object = named->own != nullptr ? named->own : named->shipped;
    bool is_guide = str_equal(update->key, UPDATE_OF_ERRANDS);
    bool is_of_kind = editions_lists(editions, "together", named->example->section->key);
    for (int lang = 0; lang < LANG_COUNT; lang++) {
        struct wording wording = updates->wording;
        wording.lang = (enum lang)lang;
        if (is_guide) {
            update->name[lang] = text_get(wording.lang, MSG_ERRANDS_TITLE);
        } else if (is_of_kind) {
            update->name[lang] = text_word(wording.lang, "editor_kind", named->kind);
        } else {
            update->name[lang] = words_of_object(&wording, named->kind, object);
        }
    }
    if (is_guide) {
        update->icon = "stamp";
    } else {
        update->icon = is_of_kind ? "" : json_word(object, "icon");
    }
    update->stamp = arena_printf(editions->arena, "s%08x", (unsigned)(stamp >> 32));
    update->is_declined = str_equal(
        json_word(base_versions_find_record(&updates->bases, first), "declined"), update->stamp);
}

static struct update *find_or_add(struct updates *updates, const struct installed_copy *of)
{
    struct update *update = updates_find(updates, of->update), **at = &updates->all;
    if (update != nullptr) {
        return update;
    }
    bool is_urgent = json_is_true(json_object_get(of->shipped, "announced"));
    while (*at != nullptr &&
           ((*at)->is_urgent || (!is_urgent && ((*at)->is_shared || !of->is_shared)))) {
        at = &(*at)->next;
    }
    update = arena_alloc(updates->wording.arena, sizeof *update);
    *update = (struct update){
        .key = of->update, .is_shared = of->is_shared, .is_urgent = is_urgent, .next = *at};
    describe(updates, of, update);
    *at = update;
    return update;
}

static void join_update(struct updates *updates, struct update_object *object)
{
    struct update *update = find_or_add(updates, object->of);
    object->update = update;
    for (const struct update_change *one = object->changes; one != nullptr; one = one->next) {
        update->changes++;
        update->has_promise = update->has_promise || one->is_promise;
        update->has_clash = update->has_clash || one->has_clash;
    }
}

static void link_copies(const struct updates *updates)
{
    for (const struct update_object *copy = updates->objects; copy != nullptr; copy = copy->next) {
        const struct update_object *one = copy->of->is_copy ? updates->objects : nullptr;
        for (; one != nullptr; one = one->next) {
            if (one->of->is_shared && one->of->example == copy->of->example) {
                one->update->behind = copy->update;
            }
        }
    }
}

/* Returns whether one of these changes gives a home screen the tile that opens the guide to
 * official errands. The caller then puts that home screen into the same update as the guide's
 * pages. */
static bool brings_guide(const struct update_change *change)
{
    for (; change != nullptr; change = change->next) {
        const char *target = str_equal(change->thing.key, "target")
                                 ? json_string_value(change->shipped)
                                 : json_word(change->shipped, "target");
        if (target != nullptr && str_equal(target, UPDATE_OF_ERRANDS)) {
            return true;
        }
    }
    return false;
}

enum status updates_list(struct editions *editions, const char *station, const json_t *content,
                         enum lang lang, struct updates *out)
{
    const struct examples *examples = &editions->ways[EDITION_WIZARD];
    struct update_object **tail = &out->objects;
    *out = (struct updates){};
    base_versions_find(editions, station, content, &out->bases);
    facts_carry(&out->bases);
    json_t *named = base_versions_hold(&out->bases, json_copy((json_t *)content));
    out->wording =
        (struct wording){examples->features, named, lang, examples->today, editions->arena};
    for (struct installed_copy *one = out->bases.all; one != nullptr; one = one->next) {
        struct update_change *changes =
            one->base != one->shipped ? list_changes(out, one) : nullptr;
        if (changes == nullptr) {
            continue;
        }
        *tail = arena_alloc(editions->arena, sizeof **tail);
        **tail = (struct update_object){.of = one, .changes = changes};
        if (one->own == nullptr) {
            json_object_set(named, arena_printf(editions->arena, "%s/%s", one->kind, one->id),
                            (json_t *)one->shipped);
        }
        if (brings_guide(changes)) {
            (*tail)->own_key = one->update;
            one->update = UPDATE_OF_ERRANDS;
        }
        tail = &(*tail)->next;
    }
    for (struct update_object *one = out->objects; one != nullptr; one = one->next) {
        if (one->of->own != nullptr || one->of->is_shared || one->of->is_offered) {
            join_update(out, one);
        }
    }
    link_copies(out);
    return editions->status;
}

void updates_fini(struct updates *updates)
{
    base_versions_fini(&updates->bases);
}
