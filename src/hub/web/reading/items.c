#include "hub/web/reading/items.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/search_items.h"
#include "hub/web/dispatch/content_index.h"
#include "hub/web/editor/place.h"
#include "hub/web/reading/reading.h"
#include "service/search/search.h"

static const char *cut_first_line(struct html *html, const char *text)
{
    return arena_strndup(html->arena, text, strcspn(text, "\n"));
}

void search_put_row(struct html *html, const char *title, const char *address, const char *line)
{
    html_write(html, "<li><span class=\"grow\">%s%s</span></li>\n",
               address != nullptr
                   ? html_format(html, "<a class=\"open\" href=\"%s\">%s</a>", address, title)
                   : html_format(html, "<b>%s</b>", title),
               html_some(html, "<small>%s</small>", line));
}

/* Returns the line that has the typed words, which shows why the item was found, or NULL. */
static const char *find_mention(struct html *html, const struct search_item *item,
                                const char *typed)
{
    const char *const texts[] = {item->line, item->choices, item->more};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        const char *at = texts[i] != nullptr ? strstr(texts[i], typed) : nullptr;
        if (at != nullptr) {
            while (at > texts[i] && at[-1] != '\n') {
                at--;
            }
            return cut_first_line(html, at);
        }
    }
    return nullptr;
}

/* Writes the search result row for one item, and returns true. For a notice, or an item that is in
 * `wish->known`, it writes nothing and returns false. */
static bool put_item(struct html *html, const struct search_wish *wish,
                     const struct search_item *item)
{
    const char *name = arena_printf(html->arena, "%s/%s", content_kind_word(item->kind), item->id);
    if (item->kind == CONTENT_NOTICE || json_object_get(wish->known, name) != nullptr) {
        return false;
    }
    const char *address = reading_make_address(html, wish->station, item);
    if (address == nullptr && wish->may_edit && item->kind != CONTENT_PLAN) {
        address = place_edit_address(html->arena, wish->station, item->kind, item->id);
    }
    const char *title = cut_first_line(html, item->title);
    const char *line =
        strstr(title, wish->typed) == nullptr ? find_mention(html, item, wish->typed) : nullptr;
    search_put_row(html, title, address, line != nullptr ? line : cut_first_line(html, item->line));
    return true;
}

void search_put_items(struct turn *turn, struct html *html, const struct search_wish *wish)
{
    struct search_question question = {store_catalogue(html->store), wish->station, html->lang,
                                       wish->typed, 0};
    if (question.catalogue == nullptr ||
        catalogue_find_station(question.catalogue, wish->station) == nullptr) {
        return;
    }
    size_t hits_n = 0, items_n = 0, listed = 0;
    const struct search_hit *hits =
        search_ask(content_index_find(turn), &question, html->arena, &hits_n);
    const struct search_item *items =
        search_items(html->arena, question.catalogue, wish->station, html->lang, &items_n);
    bool *is_hit = arena_array(html->arena, items_n + 1, sizeof *is_hit);
    for (size_t i = 0; i < hits_n && !hits[i].is_only_related && listed < wish->most; i++) {
        for (size_t k = 0; k < items_n; k++) {
            if (items[k].kind == hits[i].kind && str_equal(items[k].id, hits[i].id)) {
                is_hit[k] = true;
                listed += put_item(html, wish, &items[k]);
            }
        }
    }
    for (size_t k = 0; wish->wants_mentions && k < items_n && listed < wish->most; k++) {
        if (!is_hit[k] && find_mention(html, &items[k], wish->typed) != nullptr) {
            listed += put_item(html, wish, &items[k]);
        }
    }
}
