/* The tiles that lead to an object. */
#include "base/str.h"
#include "core/content/diff/offer.h"
#include "features/studio/objects_private.h"
#include "features/studio/pages.h"

#define WORD(name, word) word,
static const char *const audiences[] = {VISITOR_LIST(WORD)};
#undef WORD

/* Returns what a tile for the object has, or NULL if no tile can lead to it. A room has no page of
 * its own, so its tile is that of all rooms. The caller owns the result. */
static json_t *find_offer(const struct studio *studio, const json_t *copy,
                          const struct thing *thing)
{
    enum content_kind kind = thing_kind(thing);
    bool is_list = kind == CONTENT_ROOM || kind == CONTENT_CATEGORY, is_offered = is_list;
    for (size_t i = 0; offer_group_at(studio->features, i) != NULL; i++) {
        is_offered = is_offered || str_equal(offer_group_at(studio->features, i), thing->kind);
    }
    const char *group = is_list ? offer_group_at(studio->features, 0) : thing->kind;
    json_t *offers = is_offered ? offer_list(studio->features, copy, group) : NULL, *found = NULL;
    for (size_t i = 0; found == NULL && i < json_array_size(offers); i++) {
        json_t *offer = json_array_get(offers, i);
        if (kind == CONTENT_ROOM ? str_equal(json_word(offer, "target"), "rooms")
                                 : str_equal(json_word(offer, "ref"), thing->id)) {
            found = json_incref(offer);
        }
    }
    json_decref(offers);
    return found;
}

/* Making the offer is slow beside this test, and most objects have no tile. */
static bool may_have_tile(const json_t *menu, const struct thing *thing)
{
    const json_t *tiles = json_object_get(menu, KEY_ORDER);
    bool may = thing_kind(thing) == CONTENT_ROOM;
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        may = may || str_equal(json_word(json_array_get(tiles, i), "ref"), thing->id);
    }
    return may;
}

unsigned objects_find_homes(const struct studio *studio, const json_t *copy,
                            const struct thing *thing)
{
    unsigned homes = 0;
    json_t *offer = NULL;
    for (unsigned visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        const json_t *menu = copy_menu(copy, audiences[visitor]);
        if (may_have_tile(menu, thing)) {
            offer = offer != NULL ? offer : find_offer(studio, copy, thing);
            homes |= offer != NULL && tiles_has_offer(menu, offer) ? 1U << visitor : 0;
        }
    }
    json_decref(offer);
    return homes;
}

bool objects_add_tiles(const struct studio *studio, json_t *after, const struct thing *thing,
                       unsigned homes, struct arena *arena)
{
    json_t *offer = homes != 0 ? find_offer(studio, after, thing) : NULL;
    bool is_done = homes == 0 || offer != NULL;
    for (unsigned visitor = 0; offer != NULL && visitor < VISITOR_COUNT; visitor++) {
        const json_t *menu = copy_menu(after, audiences[visitor]);
        bool is_wanted = (homes >> visitor & 1U) != 0;
        is_done = is_done && (menu != NULL || !is_wanted);
        if (is_wanted && menu != NULL && !tiles_has_offer(menu, offer)) {
            json_t *tile = json_deep_copy(offer);
            (void)tiles_fit(studio->features, tile, arena);
            (void)tiles_add(
                after, &(struct thing){"menu", arena_strdup(arena, json_word(menu, "id")), "", ""},
                tile, arena);
            json_decref(tile);
        }
    }
    json_decref(offer);
    return is_done;
}

static void update_menus(json_t *after, const char *kind, const json_t *was, const json_t *now)
{
    static const char *const keys[] = {"name", "line", "icon"};
    json_t *menus = copy_list(after, kind);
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
    json_decref(menus);
}

void objects_update_tiles(const struct studio *studio, json_t *after, const struct thing *thing,
                          struct arena *arena)
{
    json_t *was = find_offer(studio, studio->copy, thing), *now = find_offer(studio, after, thing);
    if (was != NULL && now != NULL && !json_equal(was, now)) {
        (void)tiles_fit(studio->features, was, arena);
        (void)tiles_fit(studio->features, now, arena);
        update_menus(after, "menu", was, now);
        update_menus(after, "season", was, now);
    }
    json_decref(was);
    json_decref(now);
}
