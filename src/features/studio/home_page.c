/* The browser's editor of the home screens. Changes collect in the draft, the page shows the
 * kiosk's picture of them, and one button publishes them (home.h).
 *
 * The path is home/KIND/MENU/TILE. Without a menu it is the first of today's. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/say.h"
#include "features/studio/group_choices.h"
#include "features/studio/home.h"
#include "features/studio/home_draft.h"
#include "features/studio/pages.h"

static const char *make_path(struct arena *arena, const struct menu *menu, const char *item)
{
    return path_make(arena, "home",
                     &(struct thing){menu->from != 0 ? "season" : "menu", menu->id, item, ""}, "");
}

static void put_part(struct maker *maker, enum outline_part_kind kind, const char *id,
                     enum msg label, struct outline_part part)
{
    part.kind = kind;
    part.id = id;
    part.label = say(maker, label);
    part.state = part.go != nullptr || part.deed != nullptr ? OUTLINE_PLAIN : OUTLINE_DISABLED;
    maker_put(maker, part);
}

static struct outline_part link_to(struct maker *maker, const char *page, struct thing thing,
                                   const char *key)
{
    thing.key = key;
    return (struct outline_part){.go = path_make(maker->arena, page, &thing, "")};
}

/* ---- tiles ---- */

static void hide(struct doing *doing, const struct studio_deed *deed)
{
    json_t *after = json_copy(doing->studio->copy);
    tiles_hide(after, &deed->thing, deed->number, studio_today(doing->studio));
    (void)studio_step(doing->studio, after, STEP_STRICT, doing->lang);
}

static void move(struct doing *doing, const struct studio_deed *deed)
{
    tiles_move(doing, &deed->thing, deed->word);
    doing->next = doing->page->path;
}

static void delete_tile(struct doing *doing, const struct studio_deed *deed)
{
    struct thing menu = thing_of_object(&deed->thing);
    if (doing_set(doing, &deed->thing, nullptr)) {
        doing->next = path_make(doing->arena, "home", &menu, "");
    }
}

static void put_move(struct maker *maker, const char *id, enum msg label, const json_t *ids, int to)
{
    const struct thing *tile = &maker->place.thing;
    const char *onto = to >= 0 ? json_string_value(json_array_get(ids, (size_t)to)) : nullptr;
    put_part(maker, OUTLINE_BUTTON, id, label,
             (struct outline_part){
                 .deed = onto != nullptr ? DEED(maker, .run = move, .thing = *tile, .word = onto)
                                         : nullptr});
}

/* Returns GROUP_AT_ONCE if the draft is empty, so that a tile group's form publishes its tile
 * directly. Otherwise returns "". */
static const char *choose_when(const json_t *edits)
{
    return json_array_size(edits) == 0 ? GROUP_AT_ONCE : "";
}

static void put_buttons(struct maker *maker, const json_t *edits)
{
    const struct thing tile = thing_of_holder(&maker->place.thing);
    json_auto_t *ids = tiles_list_offered(maker, maker->studio->copy);
    int at = json_place(ids, tile.item);
    if (at >= 0) {
        put_move(maker, "front", MSG_LIVE_HOME_FRONT, ids, at > 0 ? 0 : -1);
        put_move(maker, "forward", MSG_LIVE_HOME_FORWARD, ids, at - 1);
        put_move(maker, "backward", MSG_LIVE_HOME_BACKWARD, ids, at + 1);
    }
    put_part(maker, OUTLINE_BUTTON, "name", MSG_STUDIO_RENAME,
             link_to(maker, "quick", tile, "name"));
    put_part(maker, OUTLINE_BUTTON, "details", MSG_LIVE_HOME_DETAILS,
             link_to(maker, "thing", tile, ""));
    put_part(maker, OUTLINE_BUTTON, "delete", MSG_STUDIO_DELETE,
             (struct outline_part){.is_final = true,
                                   .deed = DEED(maker, .run = delete_tile, .thing = tile)});
    if (json_object_get(copy_holder(maker->studio->copy, &tile), KEY_HOLDS) != nullptr) {
        put_part(maker, OUTLINE_BUTTON, "holds", MSG_GROUP_CHANGE,
                 link_to(maker, "group", tile, choose_when(edits)));
    }
}

/* Adds the menu's tiles, each followed by its hide or show button. The selected tile also gets its
 * other buttons. */
static void put_tiles(struct maker *maker, const json_t *edits)
{
    const struct menu *menu = maker->page.menu;
    for (const struct menu_item *item = menu->items; item < menu->items + menu->items_len; item++) {
        struct thing tile = {maker->place.thing.kind, menu->id, strchr(item->id, '.') + 1, ""};
        enum tile_offer offer = tiles_find_offer(maker->studio, item);
        if (offer == TILE_ENDED) {
            continue;
        }
        bool is_chosen = tiles_put_one(maker, item, offer);
        bool shows =
            tiles_is_hidden(copy_holder(maker->studio->copy, &tile), studio_today(maker->studio));
        put_part(maker, OUTLINE_BUTTON, FORMAT(maker, "%s.%s", shows ? "show" : "hide", tile.item),
                 shows ? MSG_STUDIO_SHOW : MSG_STUDIO_HIDE,
                 (struct outline_part){
                     .is_final = true,
                     .deed = DEED(maker, .run = hide, .thing = tile, .number = shows ? 0 : -1)});
        if (is_chosen) {
            put_buttons(maker, edits);
        }
    }
}

/* ---- the unpublished changes ---- */

static void discard(struct doing *doing, [[maybe_unused]] const struct studio_deed *deed)
{
    studio_step_to(doing->studio, json_array());
}

/* Lists the draft's unpublished changes. Staff must go to the review page if the draft has errors
 * or conflicts, has a start or end date, goes to other stations, or changes more than menus. */
static void put_changes(struct maker *maker, const json_t *edits)
{
    const struct studio *studio = maker->studio;
    const char *list = "";
    bool has_more = false;
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        struct edit_words words = words_of_edit(&maker->wording, &edit);
        bool is_here = str_equal(edit.thing.id, maker->page.menu->id) || words.where == nullptr;
        has_more = has_more || !thing_has_tiles(&edit.thing);
        if (edits_tell_of(edits, &edit)) {
            list = FORMAT(maker, "%s%s%s%s%s", list, list[0] != '\0' ? "\n" : "",
                          is_here ? "" : words.where, is_here ? "" : " · ", words.what);
        }
    }
    maker_put_note(maker, OUTLINE_CAUTION, say(maker, MSG_LIVE_HOME_WAITS),
                   list[0] != '\0' ? list : nullptr);
    review_put_clashes(maker);
    if (home_put_warnings(maker) || has_more || studio->first != 0 || studio->last != 0 ||
        json_array_size(studio->to) > 0 || json_array_size(studio->clashes) > 0) {
        maker_put_publish(maker);
    } else {
        maker_put(maker,
                  (struct outline_part){.kind = OUTLINE_MAIN,
                                        .id = "release",
                                        .icon = "send",
                                        .label = say(maker, MSG_LIVE_HOME_PUBLISH,
                                                     words_of_station(maker, studio->station)),
                                        .is_final = true,
                                        .deed = DEED(maker, .run = home_publish_draft)});
    }
    put_part(maker, OUTLINE_TOOL, "undo", MSG_LIVE_HOME_UNDO,
             (struct outline_part){.deed = maker_find_travel(maker, -1)});
    put_part(maker, OUTLINE_TOOL, "discard", MSG_STUDIO_DROP_ALL,
             (struct outline_part){.is_final = true, .deed = DEED(maker, .run = discard)});
}

/* ---- the page ---- */

static void put_row(struct maker *maker, const char *id, enum msg label, const char *icon,
                    const char *go)
{
    put_part(maker, OUTLINE_ROW, id, label, (struct outline_part){.icon = icon, .go = go});
}

static void put_rows(struct maker *maker, struct thing menu, const json_t *edits)
{
    put_row(maker, "compose", MSG_STUDIO_ADD, "plus",
            link_to(maker, "group", menu, choose_when(edits)).go);
    put_row(maker, "add", MSG_LIVE_HOME_ADD, "list", link_to(maker, "add", menu, "").go);
    put_row(maker, "greeting", MSG_STUDIO_GREETING, "talk",
            link_to(maker, "quick", menu, "greeting").go);
    put_row(maker, "records", MSG_STUDIO_RECORDS, "clock", STUDIO_RECORDS);
    put_row(maker, "daily", MSG_LIVE_HOME_DAILY, "sun", "daily");
    if (json_array_size(maker->studio->edits) + json_array_size(maker->studio->clashes) > 0) {
        put_row(maker, "plan", MSG_LIVE_HOME_PLAN, "calendar", STUDIO_REVIEW);
    }
}

/* Adds a tab for each audience's menu of today, and selects the menu that the page's path names. */
static void put_audiences(struct maker *maker)
{
    static const struct {
        enum visitor visitor;
        const char *word;
    } all[] = {{VISITOR_RESIDENT, "resident"},
               {VISITOR_ELDER, "elder"},
               {VISITOR_FAMILY, "family"},
               {VISITOR_RIDER, "rider"}};
    const struct studio *studio = maker->studio;
    const char *id = maker->place.thing.id;
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        const struct menu *menu = catalogue_menu_of_day(&studio->catalogue, studio->station,
                                                        all[i].visitor, studio_today(studio));
        const struct menu *usual =
            catalogue_find_menu(&studio->catalogue, studio->station, all[i].visitor);
        if (menu == nullptr || usual == nullptr || menu->visitor != all[i].visitor) {
            continue;
        }
        if (copy_object(studio->base, "season", menu->id) == nullptr || str_equal(id, usual->id)) {
            /* The seasonal menu is not published yet, or the path asks for the usual menu. */
            menu = usual;
        }
        bool is_shown = maker->page.menu == nullptr && (id[0] == '\0' || str_equal(id, menu->id));
        maker->page.menu = is_shown ? menu : maker->page.menu;
        maker_put(maker,
                  (struct outline_part){.kind = OUTLINE_TAB,
                                        .state = is_shown ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                        .id = FORMAT(maker, "for.%s", all[i].word),
                                        .label = text_word(maker->lang, "visitor", all[i].word),
                                        .go = make_path(maker->arena, menu, "")});
    }
}

bool studio_make_home(struct maker *maker)
{
    if (!maker->studio->is_at_kiosk) {
        put_audiences(maker);
    }
    const struct menu *menu = maker->page.menu;
    maker->page.up = menu == nullptr && maker->place.thing.id[0] != '\0' ? "home" : STUDIO_TO_DESK;
    if (menu == nullptr) {
        return false;
    }
    maker->page.path = make_path(maker->arena, menu, maker->place.thing.item);
    maker->place = place_of_path(maker->page.path, maker->arena);
    struct thing whole = thing_of_object(&maker->place.thing);
    const json_t *edits = maker->studio->edits;
    maker->page.look = STUDIO_ARRANGE;
    maker->page.title = words_of_holder(&maker->wording, &whole);
    maker->page.line = say(maker, MSG_LIVE_HOME_LINE);
    home_put_outcome(maker);
    tiles_put_in_force(maker);
    if (json_array_size(edits) + json_array_size(maker->studio->clashes) > 0) {
        put_changes(maker, edits);
    } else if (maker->studio->news == nullptr) {
        maker_put_note(maker, OUTLINE_INFO, say(maker, MSG_STUDIO_HINT), nullptr);
    }
    put_rows(maker, whole, edits);
    put_tiles(maker, edits);
    return true;
}
