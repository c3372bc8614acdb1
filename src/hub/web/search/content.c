#include "hub/web/search/content.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/search_items.h"
#include "core/content/load/phrases.h"
#include "features/publishing/publication.h"
#include "hub/web/dispatch/content_index.h"
#include "hub/web/editor/place.h"
#include "hub/web/navigation.h"
#include "hub/web/page_studio.h"
#include "hub/web/programmes/programmes.h"
#include "hub/web/search/reading.h"
#include "hub/web/station.h"
#include "service/search/search.h"

enum { ROWS_MAX = 3 };

static const char *cut_first_line(struct html *html, const char *text)
{
    return arena_strndup(html->arena, text, strcspn(text, "\n"));
}

/* `address` may be NULL. */
static void put_row(struct html *html, const char *title, const char *address, const char *line)
{
    html_write(html, "<li><span class=\"grow\">%s%s</span></li>\n",
               address != NULL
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
        const char *at = texts[i] != NULL ? strstr(texts[i], typed) : NULL;
        if (at != NULL) {
            while (at > texts[i] && at[-1] != '\n') {
                at--;
            }
            return cut_first_line(html, at);
        }
    }
    return NULL;
}

/* Returns false, and writes nothing, for a notice or for an item that is in `known`. */
static bool put_item(struct html *html, const struct search_wish *wish,
                     const struct search_item *item)
{
    const char *name = arena_printf(html->arena, "%s/%s", content_kind_word(item->kind), item->id);
    if (item->kind == CONTENT_NOTICE || json_object_get(wish->known, name) != NULL) {
        return false;
    }
    const char *address = reading_make_address(html, wish->station, item);
    if (address == NULL && wish->may_edit && item->kind != CONTENT_PLAN) {
        address = place_edit_address(html->arena, wish->station, item->kind, item->id);
    }
    const char *title = cut_first_line(html, item->title);
    const char *line =
        strstr(title, wish->typed) == NULL ? find_mention(html, item, wish->typed) : NULL;
    put_row(html, title, address, line != NULL ? line : cut_first_line(html, item->line));
    return true;
}

void search_put_items(struct turn *turn, struct html *html, const struct search_wish *wish)
{
    struct search_question question = {store_catalogue(html->store), wish->station, html->lang,
                                       wish->typed};
    if (question.catalogue == NULL ||
        catalogue_find_station(question.catalogue, wish->station) == NULL) {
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
        if (!is_hit[k] && find_mention(html, &items[k], wish->typed) != NULL) {
            listed += put_item(html, wish, &items[k]);
        }
    }
}

/* Makes a section of the rows since `mark`. Returns whether there were any. */
static bool wrap_rows(struct html *html, size_t mark, enum msg title)
{
    struct markup rows = html_cut(html, mark);
    if (markup_is_empty(rows)) {
        return false;
    }
    html_write(html,
               "<section><header><h2>%s</h2></header><ul class=\"rows wraps\">%s</ul></section>\n",
               html_say(html, title), rows);
    return true;
}

static bool mentions(const char *typed, enum msg words)
{
    return phrase_is_in((struct sentence){typed, LANG_ZH}, words) ||
           phrase_is_in((struct sentence){typed, LANG_EN}, words);
}

/* A station has the volunteers' page once it has an occasion to record hours for. */
static void put_volunteers(struct turn *turn, struct html *html)
{
    struct navigation navigation = navigation_make(turn);
    const char *station = navigation.station, *title = html_say(html, MSG_FIND_ALSO_HOURS);
    for (size_t i = 0; i < navigation.n; i++) {
        const struct nav_page *page = &navigation.pages[i];
        if (str_equal(page->path, COUNTER_LEDGER "/volunteers")) {
            put_row(html, title,
                    html_address(html->arena, COUNTER_ROOT "%s?station=%s", ENCODED(page->path),
                                 station),
                    page->line);
            return;
        }
    }
    if (publication_may(turn->store, &turn->member, station)) {
        put_row(html, title,
                html_address(html->arena, COUNTER_ROOT COUNTER_CONTENT "/occasion/new?station=%s",
                             station),
                html_say(html, MSG_FIND_ALSO_HOURS_BEGIN));
    } else {
        put_row(html, title, NULL, html_say(html, MSG_FIND_ALSO_HOURS_ASK));
    }
}

bool search_put_advice(struct turn *turn, struct html *html, const char *typed)
{
    size_t mark = html_mark(html);
    if (mentions(typed, MSG_FIND_ALSO_VOLUME_WORDS)) {
        put_row(html, html_say(html, MSG_FIND_ALSO_VOLUME), NULL,
                html_say(html, MSG_REMOTE_VOLUME));
    }
    if (mentions(typed, MSG_FIND_ALSO_PIN_WORDS)) {
        const char *own =
            html_address(html->arena, COUNTER_ROOT "/admin/renew/%s", turn->member.id);
        put_row(html, html_say(html, MSG_ADMIN_CHANGE_PIN),
                turn->member.role == MEMBER_HEAD ? own : NULL,
                html_say(html, MSG_FIND_ALSO_PIN_LINE));
    }
    if (mentions(typed, MSG_FIND_ALSO_HOURS_WORDS)) {
        put_volunteers(turn, html);
    }
    return wrap_rows(html, mark, MSG_FIND_ALSO_ADVICE);
}

bool search_put_content(struct turn *turn, struct html *html, const char *typed)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const char *station = turn_station(turn);
    if (catalogue == NULL || catalogue_find_station(catalogue, station) == NULL) {
        return false;
    }
    bool may_edit = publication_may(turn->store, &turn->member, station);
    size_t mark = html_mark(html);
    if (may_edit && mentions(typed, MSG_FIND_ALSO_LOST_WORDS)) {
        html_write(
            html,
            "<li><span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a><small>%s</small></span></li>",
            html_address(html->arena, COUNTER_ROOT COUNTER_CONTENT "/notice?station=%s", station),
            html_say(html, MSG_STUDIO_NEW_NOTICE), html_say(html, MSG_FIND_ALSO_LOST_LINE));
        return wrap_rows(html, mark, MSG_STUDIO_NOTICES);
    }
    search_put_items(turn, html,
                     &(struct search_wish){station, typed, ROWS_MAX, .may_edit = may_edit});
    bool has_items = wrap_rows(html, mark, MSG_FIND_ALSO_AT_KIOSK);
    mark = html_mark(html);
    if (may_edit) {
        programmes_put_found(turn, html, station, typed);
    }
    return wrap_rows(html, mark, MSG_FIND_ALSO_READY) || has_items;
}
