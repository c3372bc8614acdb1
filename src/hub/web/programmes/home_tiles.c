/* The checkboxes with which a programme gets its own tile on a home screen. */
#include "core/i18n/msg/setup.h"
#include "hub/web/programmes/page.h"

#define WORD(name, word) word,
static const char *const audiences[] = {VISITOR_LIST(WORD)};
#undef WORD

static const char *name_tick(const struct programme_page *page, enum visitor visitor)
{
    return arena_printf(page->turn->arena, "f.homes.%s", audiences[visitor]);
}

struct programme_tiles programme_add_tiles(const struct programme_page *page, json_t *after)
{
    struct programme_tiles tiles = {};
    const struct studio *studio = page->place.sitting->studio;
    const struct example *first =
        examples_find(&page->examples, page->programme->takes->first->text, nullptr);
    for (enum visitor visitor = 0; first->own != nullptr && visitor < VISITOR_COUNT; visitor++) {
        const struct thing thing = {content_kind_word(first->section->kind), first->own, "", ""};
        tiles.room[visitor] = objects_find_tile_room(studio, after, &thing, visitor);
        if (tiles.room[visitor] == TILE_FITS &&
            programme_take_field(page, name_tick(page, visitor)) != nullptr) {
            objects_append_tile(studio, after, &thing, visitor, page->turn->arena);
        }
    }
    return tiles;
}

void programme_put_tiles(const struct programme_page *page, struct html *html,
                         const struct programme_tiles *tiles)
{
    for (enum visitor visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        const char *name = name_tick(page, visitor),
                   *whose = html_say_word(html, "visitor", audiences[visitor]);
        if (tiles->room[visitor] == TILE_FITS) {
            html_write(
                html,
                "<label class=\"check\"><input type=\"checkbox\" value=\"1\" name=\"%s\"%a>%s</label>",
                name, html_flag(programme_take_field(page, name) != nullptr, "checked"),
                html_say(html, MSG_PROGRAMMES_TILE, whose));
        } else if (tiles->room[visitor] == TILE_CROWDED_OUT) {
            html_write(html, "<small>%s</small>", html_say(html, MSG_PROGRAMMES_TILE_FULL, whose));
        }
    }
}
