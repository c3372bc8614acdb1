/* A menu as home has it: to be arranged, and as visitors will see it. Order, sizes and colours are
 * the terminal's; where its lines break, only a terminal knows. */
#include "hub/web/page_studio.h"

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
    buf_printf(&html->out, "<div class=\"tiles %s\">\n",
               size == MENU_SIZE_LARGE ? "first"
               : size == MENU_SIZE_BAR ? "bar"
               : count <= FEW          ? "few"
                                       : "many");
    for (size_t i = 0; i < n; i++) {
        const struct menu_item *tile = parts[i].tile;
        if (parts[i].kind == OUTLINE_TILE && tile->size == size) {
            enum visitor colour = tile->has_colour ? tile->colour : view->page->menu->visitor;
            part_put(html, view, &parts[i],
                     arena_printf(html->arena, "tile %s%s", audiences[colour],
                                  parts[i].is_resting ? " resting" : ""));
        }
    }
    html_put(html, "</div>\n");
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
    html_put(html, "<div class=\"arrange\"><div class=\"glass\">\n");
    put_tiles(html, view, view->page->parts, view->page->n);
    /* A script fills it in when one tile is dropped on another. */
    part_begin_form(html, view, "deed drag");
    html_hidden(html, "part", "");
    html_hidden(html, "onto", "");
    html_put(html, "</form></div><div class=\"beside\">\n");
    parts_put(html, view, 1U << OUTLINE_TAB);
    put_notes(html, view, true);
    parts_put(html, view, ~(1U << OUTLINE_TAB | 1U << OUTLINE_NOTE | 1U << OUTLINE_TILE));
    put_notes(html, view, false);
    html_put(html, "</div></div>\n");
}

/* ---- the preview ---- */

static const char *greeting_of(const struct studio_page *page, enum lang lang)
{
    int hour = second_of_instant(page->at) / HOUR_S;
    if (!text_is_empty(page->menu->greeting)) {
        return text_in(page->menu->greeting, lang);
    }
    return text_get(lang, hour < 5 || hour >= 18 ? MSG_HOME_GREETING_EVENING
                          : hour < 12            ? MSG_HOME_GREETING_MORNING
                                                 : MSG_HOME_GREETING_AFTERNOON);
}

static void put_notices(struct html *html, const struct studio_view *view, enum lang lang)
{
    const struct catalogue *catalogue = view->page->catalogue;
    day_number day = day_of_instant(view->page->at);
    bool is_first = true;
    for (size_t i = 0; i < catalogue->notices_len; i++) {
        const struct notice *notice = &catalogue->notices[i];
        if (catalogue_is_for(notice->station, view->station) && notice->from <= day &&
            day <= notice->until) {
            bool is_news = notice->kind == NOTICE_NEWS;
            html_wrap(html, "<h3>", is_first ? text_get(lang, MSG_NOTICES_TITLE) : NULL, "</h3>");
            part_put(html, view,
                     &(struct outline_part){.icon = is_news ? "bell" : "alert",
                                            .label = text_in(notice->title, lang),
                                            .line = text_in(notice->body, lang)},
                     is_news ? "notice" : "notice caution");
            is_first = false;
        }
    }
}

static void put_home(struct html *html, const struct studio_view *view, enum lang lang)
{
    const struct menu *menu = view->page->menu;
    struct outline_part *parts = arena_array(html->arena, menu->items_len, sizeof *parts);
    size_t n = 0;
    for (size_t i = 0; i < menu->items_len; i++) {
        const struct menu_item *item = &menu->items[i];
        if (menu_item_is_shown(item, view->page->at) &&
            (item->target != MENU_PLAN ||
             catalogue_find_plan(view->page->catalogue, view->station) != NULL)) {
            parts[n++] = (struct outline_part){.kind = OUTLINE_TILE,
                                               .label = text_in(item->name, lang),
                                               .line = text_in(item->line, lang),
                                               .icon = item->icon,
                                               .tile = item};
        }
    }
    buf_printf(&html->out, "<div class=\"glass %s\" lang=\"%s\">", audiences[menu->visitor],
               lang == LANG_ZH ? "zh-CN" : "en");
    html_wrap(html, "<h2>", greeting_of(view->page, lang), "</h2>\n");
    put_tiles(html, view, parts, n);
    put_notices(html, view, lang);
    html_put(html, "</div>\n");
}

void page_preview(struct html *html, const struct studio_view *view)
{
    static const enum visitor visitors[] = {VISITOR_RESIDENT, VISITOR_ELDER, VISITOR_FAMILY,
                                            VISITOR_RIDER};
    const struct studio_page *page = view->page;
    html_put(html, "<div class=\"chips tabs\">");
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
    html_put(html, "</div><p class=\"hint\">");
    html_msg_with(html, MSG_COUNTER_STUDIO_SKETCH,
                  text_moment(html->arena, html->lang, page->at, html->now));
    html_put(html, "</p>\n<div class=\"preview\">\n");
    put_home(html, view, LANG_ZH);
    put_home(html, view, LANG_EN);
    html_put(html, "</div>\n");
}
