/* The part of a form that puts its object on home screens, and says where the tile goes. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "hub/web/editor/sheet.h"
#include "hub/web/shell/html.h"

/* A new tile's position is one of these prefixes, followed by the id of an existing tile. */
#define BEFORE "before."
#define INSTEAD "instead."

#define WORD(name, word) word,
static const char *const visitor_words[] = {VISITOR_LIST(WORD)};
#undef WORD

static const char *tick_path(const struct sheet *sheet, enum visitor visitor)
{
    return values_path(sheet->arena, OBJECT_PATH_HOMES, visitor_words[visitor]);
}

static const char *place_path(const struct sheet *sheet, enum visitor visitor)
{
    return values_path(sheet->arena, tick_path(sheet, visitor), "place");
}

static bool is_ticked(const struct sheet *sheet, enum visitor visitor)
{
    return values_get(sheet->values, tick_path(sheet, visitor))[0] != '\0';
}

void sheet_read_homes(const struct sheet *sheet, struct object_change *change)
{
    for (enum visitor visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        const char *place = values_get(sheet->values, place_path(sheet, visitor));
        const char *dot = strchr(place, '.');
        change->homes |= is_ticked(sheet, visitor) ? 1U << visitor : 0;
        change->places[visitor] =
            (struct object_place){dot != nullptr ? dot + 1 : nullptr, str_starts(place, INSTEAD)};
    }
}

static void put_options(struct html *html, const struct object_home *home, const char *prefix,
                        enum msg label, const char *chosen)
{
    for (size_t i = 0; i < home->n; i++) {
        const char *value = arena_printf(html->arena, "%s%s", prefix, home->tiles[i].id);
        html_option(html, value, html_say(html, label, home->tiles[i].name),
                    str_equal(value, chosen));
    }
}

/* Writes the list for choosing the new tile's position. editor.js shows it while its home screen is
 * ticked. */
static void put_place(const struct sheet *sheet, struct html *html, enum visitor visitor,
                      const struct object_home *home)
{
    const char *path = place_path(sheet, visitor), *chosen = values_get(sheet->values, path);
    const struct web_field field = {
        html_say(html, MSG_EDITOR_PLACE, text_word(html->lang, "visitor", visitor_words[visitor])),
        .name = arena_printf(html->arena, VALUES_PREFIX "%s", path)};
    html_write(html, "<div class=\"key-cell\" data-on=\"" VALUES_PREFIX "%s\" data-words=\"1\"%a>",
               tick_path(sheet, visitor), html_flag(!is_ticked(sheet, visitor), "hidden"));
    html_select_begin(html, &field);
    html_option(html, "",
                html_say(html, home->is_full ? MSG_EDITOR_PLACE_FULL : MSG_EDITOR_PLACE_LAST),
                false);
    if (!home->is_full) {
        put_options(html, home, BEFORE, MSG_EDITOR_PLACE_BEFORE, chosen);
    }
    put_options(html, home, INSTEAD, MSG_EDITOR_PLACE_INSTEAD, chosen);
    html_select_end(html, &field);
    html_write(html, "</div>");
}

void sheet_put_homes(struct sheet *sheet, struct html *html, unsigned has)
{
    struct object_home homes[VISITOR_COUNT];
    bool exists[VISITOR_COUNT];
    struct attributes focus = sheet->focus != nullptr && str_equal(sheet->focus, OBJECT_PATH_HOMES)
                                  ? html_attributes(html, " tabindex=\"-1\"%a",
                                                    sheet_take_focus(sheet, OBJECT_PATH_HOMES))
                                  : ATTRIBUTES("");
    html_write(html,
               "<div class=\"body\"><fieldset%a><legend><h2>%s</h2></legend><div class=\"ticks\">",
               focus, html_say(html, MSG_EDITOR_HOMES));
    for (enum visitor visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        exists[visitor] =
            objects_find_home(sheet->studio, visitor, sheet->lang, sheet->arena, &homes[visitor]);
        if (exists[visitor]) {
            sheet_put_tick(sheet, html, tick_path(sheet, visitor), (has >> visitor & 1U) != 0,
                           text_word(html->lang, "visitor", visitor_words[visitor]));
        }
    }
    html_write(html, "</div><div class=\"key-row tile-places\">");
    for (enum visitor visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        if (exists[visitor] && (has >> visitor & 1U) == 0) {
            put_place(sheet, html, visitor, &homes[visitor]);
        }
    }
    html_write(html, "</div>");
    sheet_put_problems(sheet, html, OBJECT_PATH_HOMES, true);
    html_write(html, "<small>%s</small></fieldset></div>\n", html_say(html, MSG_EDITOR_HOMES_HINT));
}
