/* A menu's tiles for arranging them, and the page that previews the home screen. */
#include "hub/web/page_studio.h"

#include "base/str.h"
#include "core/pages/labels.h"
#include "features/studio/draft_content.h"
#include "hub/preview/card.h"
#include "hub/web/outline/outline_drawing.h"

#define WORD(name, word) word,
static const char *const audiences[] = {VISITOR_LIST(WORD)};
#undef WORD

static void put_size(struct html *html, const struct studio_view *view,
                     const struct outline_part *parts, size_t n, enum menu_size size)
{
    enum { FEW = 3 }; /* so few lie one below the other */
    size_t count = 0;
    for (size_t i = 0; i < n; i++) {
        count += parts[i].kind == OUTLINE_TILE && parts[i].tile->size == size;
    }
    if (count == 0) {
        return;
    }
    html_write(html, "<div class=\"tiles %s\">\n",
               size == MENU_SIZE_LARGE ? "first"
               : size == MENU_SIZE_BAR ? "bar"
               : count <= FEW          ? "few"
                                       : "many");
    for (size_t i = 0; i < n; i++) {
        const struct menu_item *tile = parts[i].tile;
        if (parts[i].kind == OUTLINE_TILE && tile->size == size) {
            enum visitor colour = tile->has_colour ? tile->colour : view->page->menu->visitor;
            size_t buttons = labels_run(parts + i + 1, n - i - 1, OUTLINE_BUTTON);
            html_write(html, "%s",
                       buttons > 0 ? MARKUP("<div class=\"with-buttons\">") : MARKUP(""));
            part_put(html, view, &parts[i],
                     arena_printf(html->arena, "tile %s%s", audiences[colour],
                                  parts[i].is_resting ? " resting" : ""));
            parts_put_buttons(html, view, parts + i + 1, buttons);
            html_write(html, "%s", buttons > 0 ? MARKUP("</div>") : MARKUP(""));
        }
    }
    html_write(html, "</div>\n");
}

static void put_tiles(struct html *html, const struct studio_view *view,
                      const struct outline_part *parts, size_t n)
{
    put_size(html, view, parts, n, MENU_SIZE_LARGE);
    put_size(html, view, parts, n, MENU_SIZE_NORMAL);
    put_size(html, view, parts, n, MENU_SIZE_BAR);
}

/* One stands above the tools, so that they keep their places under a mouse that clicks again;
 * below them stand the other warnings. */
static void put_notes(struct html *html, const struct studio_view *view, bool is_above)
{
    bool is_first = true;
    for (size_t i = 0; i < view->page->n; i++) {
        const struct outline_part *part = &view->page->parts[i];
        if (part->kind == OUTLINE_NOTE) {
            if (is_above ? is_first : !is_first && part->tone != OUTLINE_INFO) {
                part_put_note(html, view, part);
            }
            is_first = false;
        }
    }
}

void page_arrange(struct html *html, const struct studio_view *view)
{
    bool is_in_force = str_starts(view->page->path, "home/");
    html_write(html, "<div class=\"arrange%s\"><div class=\"glass\">\n",
               is_in_force ? " in-force" : "");
    put_tiles(html, view, view->page->parts, view->page->n);
    /* A script fills it in when one tile is dropped on another. */
    part_begin_form(html, view, "deed drag");
    html_hidden(html, "part", "");
    html_hidden(html, "onto", "");
    html_write(html, "</form></div><div class=\"beside\">\n");
    if (is_in_force) {
        parts_put(html, view, ~(1U << OUTLINE_TILE | 1U << OUTLINE_BUTTON));
    } else {
        parts_put(html, view, 1U << OUTLINE_TAB);
        put_notes(html, view, true);
        parts_put(html, view, ~(1U << OUTLINE_TAB | 1U << OUTLINE_NOTE | 1U << OUTLINE_TILE));
        put_notes(html, view, false);
    }
    html_write(html, "</div></div>\n");
}

/* ---- the preview ---- */

static void put_home(struct html *html, const struct studio_view *view)
{
    const struct studio_page *page = view->page;
    struct draft_content draft = studio_draft_content(view->studio);
    bool is_season = page->menu->until != 0;
    struct preview_card card = {.previews = view->previews,
                                .order = view->preview_order,
                                .member = view->member,
                                .request = {.station = draft.station,
                                            .copy = draft.copy,
                                            .kind = is_season ? CONTENT_SEASON : CONTENT_MENU,
                                            .id = page->menu->id,
                                            .at = page->at - page->at % MINUTE_S}};
    preview_card_put(html, &card);
}

void page_preview(struct html *html, const struct studio_view *view)
{
    static const enum visitor visitors[] = {VISITOR_RESIDENT, VISITOR_ELDER, VISITOR_FAMILY,
                                            VISITOR_RIDER};
    const struct studio_page *page = view->page;
    html_write(html, "<div class=\"chips tabs\">");
    for (size_t i = 0; i < VISITOR_COUNT; i++) {
        const struct menu *menu = catalogue_menu_of_day(page->catalogue, view->station, visitors[i],
                                                        day_of_instant(page->at));
        if (menu != NULL && menu->visitor == visitors[i]) {
            part_put(
                html, view,
                &(struct outline_part){
                    .state = visitors[i] == page->menu->visitor ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                    .label = text_word(html->lang, "visitor", audiences[visitors[i]]),
                    .go = studio_preview_of(view->studio, page->path, visitors[i], html->arena)},
                "chip");
        }
    }
    html_write(html, "</div>\n");
    put_home(html, view);
}
