#include "features/studio/drafts.h"

#include <stdio.h>
#include <string.h>

#include "base/hash.h"
#include "base/scope.h"
#include "base/str.h"
#include "features/studio/home_draft.h"
#include "features/studio/object_batch.h"
#include "features/studio/objects_private.h"
#include "features/studio/pages.h"

static void make_key(const char *first, const char *second, char out[DRAFT_KEY_SIZE])
{
    uint64_t hash = hash_part(hash_part(HASH_BEGIN, first), second);
    (void)snprintf(out, DRAFT_KEY_SIZE, "%012llx", (unsigned long long)(hash >> 16));
}

/* Returns the staff member's non-empty drafts as {draft key: edits}, with the open draft last.
 * Drafts kept in memory (`parked`) override their stored copies, which may be older. The caller
 * owns the result. */
static json_t *list_own(const struct studio *studio)
{
    json_t *all = json_object(), *parked;
    const char *key;
    for (const struct unpublished *one = studio->drafts; one < studio->drafts + studio->drafts_n;
         one++) {
        if (one->key != nullptr && str_equal(one->member, studio->member.id)) {
            json_object_set_new(all, one->key, json_loads(one->edits, 0, nullptr));
        }
    }
    json_object_foreach(studio->parked, key, parked)
    {
        json_object_del(all, key);
        if (json_array_size(studio_parked_edits(parked)) > 0) {
            json_object_set(all, key, studio_parked_edits(parked));
        }
    }
    json_object_del(all, studio->key);
    if (objects_has_draft(studio) && !str_equal(studio->key, DRAFT_KEY_ALL)) {
        json_object_set_new(all, studio->key, studio_draft(studio));
    }
    return all;
}

static bool creates(const json_t *edits, const struct thing *thing)
{
    bool does = false;
    for (size_t i = 0; !does && i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        does = edit.was == nullptr && edit.thing.key[0] == '\0' &&
               str_equal(edit.thing.id, thing->id) &&
               (edit.thing.item[0] == '\0' || str_equal(edit.thing.item, thing->item));
    }
    return does;
}

static bool is_of_thing(const struct studio *studio, const struct thing *one,
                        const struct thing *thing)
{
    return home_has_menu(studio, thing)
               ? home_has_menu(studio, one)
               : str_equal(one->kind, thing->kind) && str_equal(one->id, thing->id);
}

static bool changes_only(const struct studio *studio, const json_t *edits,
                         const struct thing *thing)
{
    bool does = true;
    for (size_t i = 0; does && i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        does = is_of_thing(studio, &edit.thing, thing);
    }
    return does;
}

/* Returns whether a validation error of the open draft names the content object `thing`. The object
 * must then be edited in that same draft, so that the fix is published with the change that needs
 * it. */
static bool needs_mending(const struct studio *studio, const struct thing *thing)
{
    const struct content_problems *problems = &studio->problems[LANG_ZH];
    bool does = false;
    for (size_t i = 0; !does && i < problems->errors; i++) {
        does = thing->id[0] != '\0' && str_equal(problems->all[i].id, thing->id);
    }
    return does && objects_has_draft(studio) && !str_equal(studio->key, DRAFT_KEY_ALL);
}

static void find_free_key(const struct studio *studio, const json_t *own, char out[DRAFT_KEY_SIZE])
{
    char number[24];
    int n = 0;
    do {
        (void)snprintf(number, sizeof number, "%d", n++);
        make_key(studio->member.id, number, out);
    } while (json_object_get(own, out) != nullptr ||
             json_object_get(studio->parked, out) != nullptr ||
             (str_equal(studio->key, out) && json_array_size(studio->history) > 1));
}

static void find_key(const struct studio *studio, json_t *own, const char *address,
                     const struct thing *thing, char out[DRAFT_KEY_SIZE])
{
    bool is_home = home_has_menu(studio, thing), has_kind = thing->kind[0] != '\0';
    const struct thing holder = thing_of_holder(thing);
    bool is_new = copy_holder(studio->base, &holder) == nullptr;
    const char *key;
    json_t *edits;
    if (is_home) {
        make_key("home", "", out);
    } else if (has_kind) {
        make_key(thing->kind, thing->id, out);
    } else {
        make_key(address, "", out);
    }
    bool has_own = json_object_get(own, out) != nullptr;
    json_object_foreach(own, key, edits)
    {
        /* A new object is edited in the draft that creates it. An existing object without a draft
         * of its own uses the draft with the key "" (as stored by releases up to 0.8), if that
         * draft changes nothing else. */
        if (is_new ? creates(edits, thing)
                   : !has_own && key[0] == '\0' && changes_only(studio, edits, thing)) {
            (void)str_copy(out, DRAFT_KEY_SIZE, key);
        }
    }
}

void studio_open_draft(struct studio *studio, const char *address, const struct thing *thing)
{
    char key[DRAFT_KEY_SIZE];
    json_auto_t *own = list_own(studio);
    if (json_object_get(own, studio->onward.key) == nullptr) {
        studio->onward.address = 0;
    }
    if (studio->onward.address == hash_text(HASH_BEGIN, address)) {
        (void)str_copy(key, sizeof key, studio->onward.key);
    } else if (thing == nullptr) {
        find_free_key(studio, own, key);
    } else if (needs_mending(studio, thing)) {
        (void)str_copy(key, sizeof key, studio->key);
    } else {
        find_key(studio, own, address, thing, key);
    }
    studio_switch_draft(studio, key, nullptr);
}

/* Returns whether the path's first segment is in `pages`, a list with a space before and after each
 * name. */
static bool is_one_of(const char *path, const char *pages)
{
    char name[STUDIO_PATH_SIZE + 2];
    (void)snprintf(name, sizeof name, " %.*s ", (int)strcspn(path, "/"), path);
    return strstr(pages, name) != nullptr;
}

bool studio_is_about_draft(const char *path)
{
    return is_one_of(path, " review where when records ");
}

void studio_open_draft_of_path(struct studio *studio, const char *path, bool is_changing)
{
    SCOPED_ARENA arena = {};
    struct place place = place_of_path(path, &arena);
    if (studio_is_about_draft(path)) {
        studio_open_last_draft(studio);
    } else if (!is_changing && is_one_of(path, " daily list seasons ")) {
        studio_show_drafts(studio);
    } else if (place.thing.id[0] != '\0') {
        bool is_event = str_equal(place.page, "activity");
        place.thing.kind = is_event ? content_kind_word(CONTENT_SERIES) : place.thing.kind;
        studio_open_draft(studio, place.thing.id, &place.thing);
    } else if (str_equal(place.page, "home") || place.page[0] == '\0') {
        studio_open_draft(studio, "home", &(struct thing){"", "", "", ""});
    } else {
        studio_open_draft(studio, path, nullptr);
    }
}

void studio_open_last_draft(struct studio *studio)
{
    if (!str_equal(studio->key, DRAFT_KEY_ALL) &&
        (json_array_size(studio->history) > 1 || studio->was_published)) {
        return;
    }
    json_t *own = list_own(studio), *edits;
    const char *key, *last = "";
    json_object_foreach(own, key, edits)
    {
        last = key;
    }
    studio_switch_draft(studio, last, nullptr);
    json_decref(own);
}

void studio_show_drafts(struct studio *studio)
{
    json_t *own = list_own(studio), *all = json_array(), *edits;
    const char *key;
    json_object_foreach(own, key, edits)
    {
        json_array_extend(all, edits_are_daily(studio->features, edits) ? edits : nullptr);
    }
    studio_switch_draft(studio, DRAFT_KEY_ALL, all);
    json_decref(all);
    json_decref(own);
}

void studio_extend_draft(struct studio *studio, const char *address)
{
    studio->onward.address = hash_text(HASH_BEGIN, address);
    (void)str_copy(studio->onward.key, sizeof studio->onward.key, studio->key);
}

const char *studio_draft_key(const struct studio *studio)
{
    return studio->key;
}

void studio_open_draft_by_key(struct studio *studio, const char *key)
{
    if (strlen(key) < DRAFT_KEY_SIZE && key[strspn(key, "0123456789abcdef")] == '\0') {
        studio_switch_draft(studio, key, nullptr);
    }
}

/* ---- publishing a draft without showing the review page ---- */

bool objects_put_checked(struct studio *studio, const json_t *content, enum lang lang)
{
    return objects_step(studio, json_copy((json_t *)content), lang);
}

static bool is_warning(const struct outline_part *part)
{
    return part->kind == OUTLINE_NOTE &&
           (part->tone == OUTLINE_CAUTION || part->tone == OUTLINE_WRONG);
}

static bool is_among(const struct outline_part *warning, struct object_sentences known)
{
    bool is = false;
    for (size_t i = 0; !is && i < known.n; i++) {
        is = str_equal(known.all[i], warning->label) ||
             (warning->line != nullptr && str_equal(known.all[i], warning->line));
    }
    return is;
}

/* Returns whether the review page, which checks a draft before publishing, shows this warning for
 * an empty draft too. If so, the draft being published did not cause the warning. */
static bool is_permanent(const struct studio *studio, const struct outline_part *warning,
                         enum lang lang, struct arena *arena)
{
    struct studio *trial = nullptr;
    studio_open(&studio->back->world, &studio->member, studio->station, &trial);
    studio_begin_anew(trial);
    studio_follow(trial, &studio->back->world);
    struct studio_page page = studio_page(trial, STUDIO_REVIEW, lang, arena);
    bool is = false;
    for (size_t i = 0; !is && i < page.n; i++) {
        is = is_warning(&page.parts[i]) && str_equal(page.parts[i].label, warning->label);
    }
    studio_close(trial);
    return is;
}

const char *studio_publish_unless_warned(struct studio *studio, struct object_sentences known,
                                         enum lang lang)
{
    if (!studio_has_one_step(studio)) {
        return nullptr;
    }
    SCOPED_ARENA arena = {};
    const struct studio_world world = studio->back->world;
    studio_follow(studio, &world);
    struct studio_page page = studio_page(studio, STUDIO_REVIEW, lang, &arena);
    bool is_warned = false;
    for (const struct outline_part *part = page.parts; part < page.parts + page.n; part++) {
        is_warned = is_warned || (is_warning(part) && !is_among(part, known) &&
                                  !is_permanent(studio, part, lang, &arena));
    }
    return is_warned ? nullptr : objects_publish(studio, lang).body;
}
