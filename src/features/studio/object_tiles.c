/* Finds, adds and updates the home screen tiles that open a content object, such as an event or a
 * form. */
#include <string.h>

#include "base/str.h"
#include "core/content/diff/offer.h"
#include "core/content/diff/tile_order.h"
#include "core/content/load/menu_limits.h"
#include "core/i18n/msg/editor.h"
#include "features/studio/object_batch.h"
#include "features/studio/objects_private.h"
#include "features/studio/pages.h"

#define WORD(name, word) word,
static const char *const audiences[] = {VISITOR_LIST(WORD)};
#undef WORD

struct object_menus objects_find_menus(const struct studio *studio)
{
    struct object_menus menus;
    for (unsigned visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        menus.of[visitor] = copy_menu(studio->copy, audiences[visitor]);
    }
    return menus;
}

static bool opens(const struct studio *studio, const json_t *tile, const struct thing *thing)
{
    if (str_equal(thing->kind, content_kind_word(CONTENT_ROOM))) {
        return str_equal(json_word(tile, "target"), "rooms");
    }
    if (!str_equal(json_word(tile, "ref"), thing->id)) {
        return false;
    }
    json_auto_t *offer = offer_for(studio->features, studio->copy, thing->kind, thing->id);
    return offer != nullptr && offer_is_of(offer, tile);
}

/* Returns whether the tile opens a ready-made service, such as the haircut, whose bookable event is
 * `thing`. That tile counts as the event's tile. */
static bool opens_by_service(const struct studio *studio, const json_t *tile,
                             const struct thing *thing)
{
    if (!str_equal(thing->kind, "series") || !str_equal(json_word(tile, "target"), "service")) {
        return false;
    }
    const json_t *service = copy_object(studio->copy, "service", json_word(tile, "ref"));
    return str_equal(json_word(service, "target"), "series") &&
           str_equal(json_word(service, "ref"), thing->id);
}

unsigned objects_find_homes(const struct studio *studio, const struct object_menus *menus,
                            const struct thing *thing)
{
    unsigned homes = 0;
    for (unsigned visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        const json_t *tiles = json_object_get(menus->of[visitor], KEY_ORDER);
        for (size_t i = 0; i < json_array_size(tiles); i++) {
            const json_t *tile = json_array_get(tiles, i);
            homes |= opens(studio, tile, thing) || opens_by_service(studio, tile, thing)
                         ? 1U << visitor
                         : 0;
        }
    }
    return homes;
}

const struct catalogue *tiles_find_catalogue_in_force(const struct studio *studio)
{
    return studio->is_at_kiosk ? nullptr : store_catalogue(studio->back->world.store);
}

enum tile_offer tiles_find_offer(const struct studio *studio, const struct menu_item *item)
{
    bool is_unchanged =
        item->target == MENU_SERIES && json_equal(copy_object(studio->base, "series", item->ref),
                                                  copy_object(studio->copy, "series", item->ref));
    const struct catalogue *in_force =
        is_unchanged ? tiles_find_catalogue_in_force(studio) : nullptr;
    return ended_find_offer(in_force != nullptr ? in_force : &studio->catalogue, studio->station,
                            item, studio->now);
}

/* Returns the id of a normal-sized tile in `menu` that opens something which has ended, such as a
 * past event. It skips the first `skipped` such tiles, and returns NULL if none is left. */
static const char *find_ended(const struct studio *studio, const json_t *menu, size_t skipped)
{
    const struct catalogue *catalogue = &studio->catalogue;
    bool is_season = json_object_get(menu, "until") != nullptr;
    const struct menu *all = is_season ? catalogue->seasons : catalogue->menus;
    for (size_t m = 0; m < (is_season ? catalogue->seasons_len : catalogue->menus_len); m++) {
        for (size_t i = 0; str_equal(all[m].id, json_word(menu, "id")) && i < all[m].items_len;
             i++) {
            const struct menu_item *item = &all[m].items[i];
            if (item->size == MENU_SIZE_NORMAL && tiles_find_offer(studio, item) == TILE_ENDED &&
                skipped-- == 0) {
                return strchr(item->id, '.') + 1;
            }
        }
    }
    return nullptr;
}

static size_t count_normal(const json_t *menu)
{
    size_t large = 0;
    json_auto_t *ids = tile_order_list(menu, &large);
    return json_array_size(ids) - large;
}

bool tiles_are_full(const struct studio *studio, const json_t *menu)
{
    return count_normal(menu) >= MENU_NORMAL_MAX && find_ended(studio, menu, 0) == nullptr;
}

void tiles_make_room(const struct studio *studio, json_t *after, const struct thing *menu)
{
    const json_t *object = copy_object(after, menu->kind, menu->id);
    const char *ended =
        count_normal(object) > MENU_NORMAL_MAX ? find_ended(studio, object, 0) : nullptr;
    if (ended != nullptr) {
        (void)copy_set(after, &(struct thing){menu->kind, menu->id, ended, ""}, nullptr);
    }
}

json_t *objects_make_room(const struct studio *studio, const json_t *crowded, size_t tiles)
{
    json_t *copy = json_copy(studio->copy);
    for (size_t a = 0; a < sizeof audiences / sizeof audiences[0]; a++) {
        const json_t *menu = copy_menu(crowded, audiences[a]);
        for (size_t i = 0; i < tiles && count_normal(menu) >= MENU_NORMAL_MAX; i++) {
            struct thing ended = {"menu", json_word(menu, "id"), find_ended(studio, menu, i), ""};
            if (ended.item != nullptr) {
                (void)copy_set(copy, &ended, nullptr);
            }
        }
    }
    return copy;
}

bool objects_find_home(const struct studio *studio, enum visitor visitor, enum lang lang,
                       struct arena *arena, struct object_home *out)
{
    const json_t *menu = copy_menu(studio->copy, audiences[visitor]);
    size_t large = 0;
    json_auto_t *ids = tile_order_list(menu, &large);
    struct object_tile *tiles = arena_array(arena, json_array_size(ids), sizeof *tiles);
    for (size_t i = 0; i < json_array_size(ids); i++) {
        const char *id = arena_strdup(arena, json_string_value(json_array_get(ids, i)));
        const json_t *tile =
            copy_holder(studio->copy, &(struct thing){"menu", json_word(menu, "id"), id, ""});
        tiles[i] = (struct object_tile){
            id, arena_strdup(arena, json_text(json_object_get(tile, "name"), lang))};
    }
    *out = (struct object_home){tiles, json_array_size(ids), tiles_are_full(studio, menu)};
    return menu != nullptr;
}

void tiles_replace(json_t *after, const struct thing *tile, const char *old_id)
{
    struct thing old = {tile->kind, tile->id, old_id, ""};
    json_auto_t *size = copy_get(after, &(struct thing){tile->kind, tile->id, old_id, "size"});
    json_auto_t *order = json_pack("[s, s]", tile->item, old_id);
    (void)copy_set(after, &(struct thing){tile->kind, tile->id, tile->item, "size"}, size);
    (void)copy_set(after, &(struct thing){tile->kind, tile->id, "", KEY_ORDER}, order);
    (void)copy_set(after, &old, nullptr);
}

static const char *refuse_place(const struct studio *studio, const struct wording *wording,
                                const json_t *menu, struct object_place place)
{
    size_t large = 0;
    json_auto_t *ids = tile_order_list(menu, &large);
    bool is_gone = place.tile != nullptr && json_place(ids, place.tile) < 0;
    if (!is_gone && (!tiles_are_full(studio, menu) || (place.tile != nullptr && place.replaces))) {
        return nullptr;
    }
    return text_fmt(wording->arena, wording->lang,
                    is_gone ? MSG_OBJECTS_TILE_GONE : MSG_OBJECTS_HOME_FULL,
                    text_word(wording->lang, "visitor", json_word(menu, "audience")));
}

const char *objects_add_tile(const struct studio *studio, const struct wording *wording,
                             json_t *after, const struct thing *thing, enum visitor visitor,
                             struct object_place place)
{
    struct arena *arena = wording->arena;
    const json_t *menu = copy_menu(after, audiences[visitor]);
    json_auto_t *offer =
        menu != nullptr ? offer_for(wording->features, after, thing->kind, thing->id) : nullptr;
    if (offer == nullptr) {
        return text_get(wording->lang, MSG_OBJECTS_NO_TILE);
    }
    const json_t *tiles = json_object_get(menu, KEY_ORDER);
    bool is_there = tiles_has_offer(menu, offer);
    for (size_t i = 0; !is_there && i < json_array_size(tiles); i++) {
        is_there = opens_by_service(studio, json_array_get(tiles, i), thing);
    }
    const char *refusal = is_there ? nullptr : refuse_place(studio, wording, menu, place);
    if (!is_there && refusal == nullptr) {
        struct thing tile = {"menu", arena_strdup(arena, json_word(menu, "id")), "", ""};
        json_auto_t *value = json_deep_copy(offer);
        (void)tiles_fit(wording->features, value, arena);
        tile.item = tiles_add(after, &tile, value, arena);
        if (place.tile != nullptr && place.replaces) {
            tiles_replace(after, &tile, place.tile);
        } else if (place.tile != nullptr) {
            (void)tiles_place(after, &tile, place.tile);
        }
        tiles_make_room(studio, after, &tile);
    }
    return refusal;
}

/* Returns whether the menu has a tile for this event or for the list of events. A hidden tile
 * counts too, because the manager has chosen to hide it. */
static bool leads_to_events(const struct studio *studio, const json_t *menu,
                            const struct thing *event)
{
    const json_t *tiles = json_object_get(menu, KEY_ORDER);
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        const json_t *tile = json_array_get(tiles, i);
        const char *target = json_word(tile, "target");
        if (str_equal(target, offer_list_target(studio->features, event->kind)) ||
            (str_equal(target, event->kind) && str_equal(json_word(tile, "ref"), event->id))) {
            return true;
        }
    }
    return false;
}

bool objects_add_events_tiles(const struct studio *studio, json_t *after, const struct thing *event,
                              struct arena *arena)
{
    const json_t *whom = json_object_get(copy_holder(after, event), "audiences");
    json_auto_t *wanted =
        json_pack("{s:s}", "target", offer_list_target(studio->features, event->kind));
    json_auto_t *offer = offer_find(studio->features, after, wanted);
    bool is_reached = false, is_crowded_out = false;
    for (enum visitor visitor = 0; offer != nullptr && visitor < VISITOR_COUNT; visitor++) {
        const json_t *menu = copy_menu(after, audiences[visitor]);
        if (menu == nullptr || (whom != nullptr && json_place(whom, audiences[visitor]) < 0)) {
            continue;
        }
        if (leads_to_events(studio, menu, event)) {
            is_reached = true;
        } else if (tiles_are_full(studio, menu)) {
            is_crowded_out = true;
        } else {
            struct thing tile = {"menu", arena_strdup(arena, json_word(menu, "id")), "", ""};
            json_auto_t *value = json_deep_copy(offer);
            (void)tiles_fit(studio->features, value, arena);
            tile.item = tiles_add(after, &tile, value, arena);
            tiles_make_room(studio, after, &tile);
            is_reached = true;
        }
    }
    return is_reached || !is_crowded_out;
}

static void update_menus(json_t *after, const char *kind, const json_t *was, const json_t *now)
{
    static const char *const keys[] = {"name", "line", "icon"};
    json_auto_t *menus = copy_list(after, kind);
    for (size_t m = 0; m < json_array_size(menus); m++) {
        const json_t *menu = json_array_get(menus, m), *tiles = json_object_get(menu, KEY_ORDER);
        for (size_t i = 0; i < json_array_size(tiles); i++) {
            const json_t *tile = json_array_get(tiles, i);
            for (size_t k = 0; offer_is_of(was, tile) && k < sizeof keys / sizeof keys[0]; k++) {
                struct thing key = {kind, json_word(menu, "id"), json_word(tile, "id"), keys[k]};
                if (json_equal(json_object_get(tile, keys[k]), json_object_get(was, keys[k]))) {
                    (void)copy_set(after, &key, json_object_get(now, keys[k]));
                }
            }
        }
    }
}

static void update_tiles_of(const struct studio *studio, json_t *after, const struct thing *thing,
                            struct arena *arena)
{
    json_t *was = offer_for(studio->features, studio->copy, thing->kind, thing->id),
           *now = offer_for(studio->features, after, thing->kind, thing->id);
    if (was != nullptr && now != nullptr && !json_equal(was, now)) {
        (void)tiles_fit(studio->features, was, arena);
        (void)tiles_fit(studio->features, now, arena);
        update_menus(after, "menu", was, now);
        update_menus(after, "season", was, now);
    }
    json_decref(was);
    json_decref(now);
}

void objects_update_tiles(const struct studio *studio, json_t *after, struct arena *arena)
{
    const char *name;
    json_t *was;
    json_object_foreach(studio->copy, name, was)
    {
        const json_t *now = json_object_get(after, name);
        if (now != was && !json_equal(now, was)) {
            const char *kind = arena_strndup(arena, name, strcspn(name, "/"));
            update_tiles_of(studio, after, &(struct thing){kind, json_word(was, "id"), "", ""},
                            arena);
        }
    }
}

enum tile_room objects_find_tile_room(const struct studio *studio, const json_t *after,
                                      const struct thing *thing, enum visitor visitor)
{
    const json_t *menu = copy_menu(after, audiences[visitor]);
    json_auto_t *offer =
        menu != nullptr ? offer_for(studio->features, after, thing->kind, thing->id) : nullptr;
    bool is_wanted = offer != nullptr && !tiles_has_offer(menu, offer);
    if (!is_wanted) {
        return TILE_UNWANTED;
    }
    return tiles_are_full(studio, menu) ? TILE_CROWDED_OUT : TILE_FITS;
}

void objects_append_tile(const struct studio *studio, json_t *after, const struct thing *thing,
                         enum visitor visitor, struct arena *arena)
{
    const struct wording wording = {studio->features, after, LANG_ZH, studio_today(studio), arena};
    (void)objects_add_tile(studio, &wording, after, thing, visitor, (struct object_place){});
}
