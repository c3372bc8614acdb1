/* Makes or changes a tile that holds a group of things. A browser gets one form. A kiosk asks for
 * the name, then for the things, and on a full menu for the tile that makes way.
 *
 * The path is group/KIND/MENU/TILE/WHEN/STEP. TILE is empty for a new one. WHEN is GROUP_AT_ONCE,
 * or empty for the draft. STEP is empty for the name, STEP_INSTEAD, or a tab of group_choices.c. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/offer.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/say.h"
#include "features/studio/group_choices.h"
#include "features/studio/home.h"
#include "features/studio/home_draft.h"
#include "features/studio/object_batch.h"
#include "features/studio/objects_private.h"
#include "features/studio/pages.h"

#define STEP_INSTEAD "instead"
/* The id of the tile group form's second button, which puts the tile into the draft without
 * publishing it. */
#define GROUP_LOOK "look"

static bool is_at_once(const struct place *place)
{
    return str_equal(place->thing.key, GROUP_AT_ONCE);
}

static bool needs_room(const struct studio *view, const struct thing *tile)
{
    return tile->item[0] == '\0' &&
           tiles_are_full(view, copy_object(view->copy, tile->kind, tile->id));
}

/* Returns the answers given so far in the tile group's form, which start as the tile's current
 * values. The caller owns them. */
static json_t *read_answers(const struct studio *studio, const struct place *place,
                            struct arena *arena)
{
    const char *path = path_make(arena, "group", &place->thing, "");
    if (str_equal(json_word(studio->group, "path"), path)) {
        return json_incref(studio->group);
    }
    const json_t *tile =
        place->thing.item[0] != '\0' ? copy_holder(studio->copy, &place->thing) : nullptr;
    const json_t *holds = json_object_get(tile, KEY_HOLDS);
    return json_pack("{s:s, s:O*, s:o}", "path", path, "name", json_object_get(tile, "name"),
                     KEY_HOLDS, holds != nullptr ? json_deep_copy(holds) : json_array());
}

/* Like read_answers, but stores the answers in the studio, which owns them, so that the caller can
 * change them. */
static json_t *keep_answers(struct studio *studio, const struct place *place, struct arena *arena)
{
    json_t *answers = read_answers(studio, place, arena);
    json_decref(studio->group);
    studio->group = answers;
    return answers;
}

/* ---- finishing ---- */

/* Builds the home screen tile from the answers in the tile group's form. A tile that holds only one
 * item opens it directly, without a list in between. */
static json_t *make_tile(const struct doing *doing, const struct studio *view,
                         const json_t *answers)
{
    char id[CONTENT_NAME_MAX + 1];
    const struct thing *menu = &doing->place.thing;
    json_t *holds = json_object_get(answers, KEY_HOLDS), *name = json_object_get(answers, "name");
    struct group_member first = groups_parse_member(json_array_get(holds, 0));
    json_t *tile =
        json_array_size(holds) == 1 && first.kind != CONTENT_ROOM
            ? offer_for(view->features, view->copy, content_kind_word(first.kind), first.id)
            : nullptr;
    if (tile != nullptr) {
        (void)tiles_fit(view->features, tile, doing->arena);
        json_object_set(tile, "name", name);
        return tile;
    }
    doing_make_id(doing, "group", json_text(name, LANG_ZH), id);
    return json_pack(
        "{s:s, s:s, s:O, s:s, s:O}", "id", id, "icon",
        group_choose_icon(&view->catalogue, copy_object(view->copy, menu->kind, menu->id), answers),
        "name", name, "target", "services", KEY_HOLDS, holds);
}

/* Returns the content with the tile group's form applied to its tile. A new tile's id is written to
 * `thing`. The caller owns the content. */
static json_t *apply_answers(const struct doing *doing, const struct studio *view,
                             const json_t *answers, struct thing *thing)
{
    json_t *after = json_copy(view->copy), *tile = nullptr;
    if (thing->item[0] != '\0') {
        tile = json_deep_copy(copy_holder(after, thing));
        const json_t *was = json_object_get(tile, "name");
        json_object_set_new(tile, "name",
                            objects_drop_old_english(was, was, json_object_get(answers, "name")));
        json_object_set(tile, KEY_HOLDS, json_object_get(answers, KEY_HOLDS));
        (void)copy_set(after, thing, tile);
    } else {
        bool replaces = needs_room(view, thing);
        tile = make_tile(doing, view, answers);
        thing->item = tiles_add(after, thing, tile, doing->arena);
        if (replaces) {
            tiles_replace(after, thing, json_word(answers, STEP_INSTEAD));
        }
        tiles_make_room(view, after, thing);
    }
    json_decref(tile);
    return after;
}

static void finish(struct doing *doing, const struct studio_deed *deed)
{
    struct studio *studio = doing->studio;
    json_t *answers = keep_answers(studio, &doing->place, doing->arena);
    bool publishes = is_at_once(&doing->place) && json_object_get(answers, GROUP_LOOK) == nullptr;
    struct thing tile = thing_of_holder(&doing->place.thing);
    size_t n = json_array_size(json_object_get(answers, KEY_HOLDS));
    if (deed != nullptr) {
        json_object_set_new(answers, STEP_INSTEAD, json_string(deed->word));
    }
    const struct thing old = {tile.kind, tile.id, json_word(answers, STEP_INSTEAD), ""};
    bool lacks_room = needs_room(studio, &tile) &&
                      (old.item[0] == '\0' || copy_holder(studio->copy, &old) == nullptr);
    if (n == 0 || n > GROUP_HOLDS_MAX) {
        studio_say(studio, OUTLINE_WRONG,
                   n == 0 ? say(doing, MSG_GROUP_NONE_TICKED)
                          : say(doing, MSG_GROUP_TOO_MANY, GROUP_HOLDS_MAX, n));
    } else if (lacks_room) {
        studio_say(studio, OUTLINE_WRONG, say(doing, MSG_GROUP_INSTEAD));
    } else if (studio_step(studio, apply_answers(doing, studio, answers, &tile), STEP_STRICT,
                           doing->lang)) {
        doing->next = home_path(studio, &tile, doing->arena);
        if (publishes) {
            doing->next = path_make(doing->arena, "home", &tile, "");
            home_publish_unless_warned(doing);
        } else if (json_array_size(studio->edits) > 0 && !str_starts(doing->next, "home/")) {
            doing->next = STUDIO_REVIEW;
        }
    }
}

/* ---- answers ---- */

static void write_name(struct doing *doing, const json_t *name)
{
    json_object_set_new(keep_answers(doing->studio, &doing->place, doing->arena), "name",
                        json_deep_copy(name));
    if (doing->studio->is_at_kiosk) {
        doing->next = path_make(doing->arena, "group", &doing->place.thing, GROUP_TAB_LIKELY);
    } else {
        finish(doing, nullptr);
    }
}

static void toggle(struct doing *doing, const struct studio_deed *deed)
{
    json_t *holds =
        json_object_get(keep_answers(doing->studio, &doing->place, doing->arena), KEY_HOLDS);
    if (json_array_remove(holds, group_find_held(holds, deed->thing.kind, deed->thing.id)) != 0) {
        json_array_append_new(holds, json_pack("{s:s}", deed->thing.kind, deed->thing.id));
    }
}

void studio_choose(struct studio *studio, const char *path, const char *const *ids, size_t n)
{
    SCOPED_ARENA arena = {};
    const struct place place = place_of_path(path, &arena);
    json_t *answers = keep_answers(studio, &place, &arena), *holds = json_array();
    json_object_del(answers, STEP_INSTEAD);
    json_object_del(answers, GROUP_LOOK);
    for (size_t i = 0; i < n; i++) {
        size_t len = strcspn(ids[i], ".");
        const char *word = arena_strndup(&arena, ids[i], len),
                   *id = ids[i] + len + (ids[i][len] == '.');
        json_auto_t *entry = json_pack("{s:s}", word, id);
        if (str_equal(word, STEP_INSTEAD) || str_equal(word, GROUP_LOOK)) {
            json_object_set_new(answers, word, json_string(id));
        } else if (groups_parse_member(entry).id != nullptr) {
            json_array_append(holds, entry);
        }
    }
    /* The form submits the ticked items in its own order, so restore the order in which the tile
     * already held them. */
    const json_t *before = json_object_get(answers, KEY_HOLDS);
    for (size_t i = json_array_size(before); i-- > 0;) {
        for (size_t k = 0; k < json_array_size(holds); k++) {
            if (json_equal(json_array_get(holds, k), json_array_get(before, i))) {
                json_array_remove(holds, k);
                json_array_insert(holds, 0, json_array_get(before, i));
            }
        }
    }
    json_object_set_new(answers, KEY_HOLDS, holds);
}

/* ---- the pages ---- */

static void put_tiles(struct maker *maker, const struct studio *view)
{
    const struct thing *menu = &maker->place.thing;
    const json_t *tiles = json_object_get(copy_object(view->copy, menu->kind, menu->id), KEY_ORDER);
    maker_put_heading(maker, say(maker, MSG_GROUP_INSTEAD));
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        const json_t *tile = json_array_get(tiles, i);
        if (!str_equal(json_word(tile, "size"), "bar")) {
            maker_put(maker, (struct outline_part){
                                 .kind = OUTLINE_CHOICE,
                                 .id = FORMAT(maker, STEP_INSTEAD ".%s", json_word(tile, "id")),
                                 .label = maker_keep(
                                     maker, json_text(json_object_get(tile, "name"), maker->lang)),
                                 .deed = view->is_at_kiosk ? DEED(maker, .run = finish,
                                                                  .word = json_word(tile, "id"))
                                                           : nullptr});
        }
    }
}

static void ask_name(struct maker *maker, const struct studio *view, const json_t *answers)
{
    maker->page.line = say(maker, view->is_at_kiosk ? MSG_GROUP_NAME : MSG_GROUP_LINE);
    values_put_input(maker, json_object_get(answers, "name"));
    maker->write = write_name;
    if (view->is_at_kiosk) {
        return;
    }
    if (needs_room(view, &maker->place.thing)) {
        put_tiles(maker, view);
    }
    group_put_all(maker, &view->catalogue, answers);
    if (is_at_once(&maker->place)) {
        maker_put(maker, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = GROUP_LOOK,
                                               .label = say(maker, MSG_LIVE_HOME_LOOK_FIRST)});
    }
    maker_put(maker, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .submits = true,
                                           .label = say(maker, is_at_once(&maker->place)
                                                                   ? MSG_GROUP_PUBLISH
                                                                   : MSG_PAD_DONE)});
}

static void ask_things(struct maker *maker, const json_t *answers)
{
    const struct thing *tile = &maker->place.thing;
    size_t n = json_array_size(json_object_get(answers, KEY_HOLDS));
    bool asks_more = n <= GROUP_HOLDS_MAX && needs_room(maker->studio, tile);
    maker->page.title =
        say(maker, MSG_GROUP_WHAT, json_text(json_object_get(answers, "name"), maker->lang));
    if (tile->item[0] == '\0') {
        maker->page.up = path_make(maker->arena, "group", tile, "");
    }
    group_put_tab(maker, answers, (struct studio_deed){.run = toggle});
    maker_put(maker,
              (struct outline_part){
                  .kind = OUTLINE_MAIN,
                  .id = "done",
                  .state = n > 0 ? OUTLINE_PLAIN : OUTLINE_DISABLED,
                  .icon = "check",
                  .label = say(maker, MSG_GROUP_DONE, n),
                  .go = asks_more ? path_make(maker->arena, "group", tile, STEP_INSTEAD) : nullptr,
                  .deed = asks_more ? nullptr : DEED(maker, .run = finish)});
}

bool studio_make_group(struct maker *maker)
{
    const struct place *place = &maker->place;
    const struct thing tile = thing_of_holder(&place->thing);
    bool is_new = tile.item[0] == '\0';
    const char *page_above = "thing";
    if (is_at_once(place)) {
        page_above = "home";
    } else if (is_new) {
        page_above = "add";
    }
    maker->page.up = path_make(maker->arena, page_above, &tile, "");
    if (str_starts(home_path(maker->studio, &tile, maker->arena), "home/")) {
        maker->page.up = path_make(maker->arena, "home", &tile, "");
    }
    if (!thing_has_tiles(&tile) || (is_at_once(place) && maker->studio->is_at_kiosk)) {
        return false;
    }
    const struct studio *view = maker->studio;
    if (json_object_get(copy_holder(view->copy, &tile), is_new ? KEY_ORDER : KEY_HOLDS) ==
            nullptr ||
        !thing_find_key(view->features, &(struct thing){tile.kind, "", "new", "name"},
                        &maker->key)) {
        return false;
    }
    json_auto_t *answers = read_answers(maker->studio, place, maker->arena);
    maker->page.title = say(maker, is_new ? MSG_STUDIO_ADD : MSG_GROUP_CHANGE);
    maker_put_news(maker);
    if (!view->is_at_kiosk || place->more[0] == '\0' ||
        json_object_get(answers, "name") == nullptr) {
        maker->page.path = path_make(maker->arena, "group", &place->thing, "");
        ask_name(maker, view, answers);
    } else if (str_equal(place->more, STEP_INSTEAD) && needs_room(view, &tile)) {
        maker->page.up = path_make(maker->arena, "group", &tile, GROUP_TAB_LIKELY);
        put_tiles(maker, view);
    } else {
        ask_things(maker, answers);
    }
    return true;
}
