#include "hub/web/reading/reading.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/fact_table.h"
#include "core/content/catalogue/services.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/tickets.h"
#include "features/publishing/publication.h"
#include "hub/web/editor/place.h"
#include "hub/web/frame.h"
#include "hub/web/station.h"

static bool has_text(const struct catalogue *catalogue, const struct search_item *item)
{
    const struct page *page =
        item->kind == CONTENT_PAGE ? catalogue_find_page(catalogue, item->id) : nullptr;
    return page != nullptr ? page->sections_len > 0 || page->is_errand
                           : item->kind == CONTENT_SERVICE || item->kind == CONTENT_REQUEST;
}

static const char *name_item(struct arena *arena, const struct search_item *item)
{
    return arena_printf(arena, "%s.%s", content_kind_word(item->kind), item->id);
}

const char *reading_make_address(struct html *html, const char *station,
                                 const struct search_item *item)
{
    return has_text(store_catalogue(html->store), item)
               ? html_address(html->arena, COUNTER_ROOT "/search?read=%s&station=%s",
                              name_item(html->arena, item), station)
               : nullptr;
}

static void put_fact(struct html *html, enum msg label, struct text value)
{
    html_fact(html, html_say(html, label), text_in(value, html->lang));
}

static void put_page(struct html *html, const struct station *station, const struct page *page)
{
    const struct errand_words words = page->is_errand
                                          ? errands_describe(page, station, html->lang, html->arena)
                                          : (struct errand_words){};
    html_notice(html, "warn", words.caveat);
    for (size_t i = 0; i < words.n; i++) {
        html_write(html, "<div><h2>%s</h2><p class=\"typed\">%s</p></div>", words.lines[i].label,
                   words.lines[i].text);
    }
    for (size_t i = 0; i < page->sections_len; i++) {
        html_write(html, "<div>%s<p class=\"typed\">%s</p></div>",
                   html_some(html, "<h2>%s</h2>", text_in(page->sections[i].heading, html->lang)),
                   text_in(page->sections[i].body, html->lang));
    }
}

static void put_offer(struct html *html, const struct station *station,
                      const struct search_item *item)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct service *service =
        item->kind == CONTENT_SERVICE ? catalogue_find_service(catalogue, item->id) : nullptr;
    struct facts facts = service != nullptr ? services_read_facts(catalogue, service, station->id)
                                            : catalogue_find_request(catalogue, item->id)->facts;
    if (service == nullptr || service->action == SERVICE_ACTION_REQUEST) {
        facts = services_word_facts(station, facts, html->now, html->arena);
    }
    html_write(html, "<dl class=\"facts\">");
    const struct listed_facts list = fact_table_list(&facts, FACT_ON_PAGE);
    for (size_t i = 0; i < list.n; i++) {
        put_fact(html, list.all[i].row->label, list.all[i].text);
    }
    html_write(html, "</dl>");
}

/* A visitor takes the printout home, and needs to know when and where to come. */
static void put_station(struct html *html, const struct station *station)
{
    html_write(html, "<div class=\"body stack close\"><h2>%s</h2><dl class=\"facts\">",
               text_in(station->name, html->lang));
    html_fact(html, html_say(html, MSG_HOURS_TITLE),
              station_say_hours(station, html->now, CLOSURE_NOTICE_DAYS, html->lang, html->arena));
    put_fact(html, MSG_OPENING_ADDRESS, station->address);
    html_fact(html, html_say(html, MSG_SLIP_PHONE), station->phone);
    html_write(html, "</dl></div>");
}

static enum counter_next show_item(struct turn *turn, const struct station *station,
                                   const struct search_item *item)
{
    struct html html;
    const char *title = arena_strndup(turn->arena, item->title, strcspn(item->title, "\n"));
    turn->query =
        arena_printf(turn->arena, "?read=%s&station=%s", name_item(turn->arena, item), station->id);
    frame_begin(turn, &html, title, "column");
    html_begin_head(&html, title);
    html_button(&html, (struct web_button){html_say(&html, MSG_LEDGER_PRINT), "print",
                                           "primary print end", .more = ATTRIBUTES(" hidden")});
    if (publication_may(turn->store, &turn->member, station->id)) {
        html_button(&html, (struct web_button){html_say(&html, MSG_PROGRAMMES_CHANGE),
                                               .href = place_edit_address(turn->arena, station->id,
                                                                          item->kind, item->id)});
    }
    html_write(&html, "</div><div class=\"card\"><div class=\"body stack\">%s",
               html_some(&html, "<p>%s</p>",
                         arena_strndup(turn->arena, item->line, strcspn(item->line, "\n"))));
    if (item->kind == CONTENT_PAGE) {
        put_page(&html, station, catalogue_find_page(store_catalogue(turn->store), item->id));
    } else {
        put_offer(&html, station, item);
    }
    html_write(&html, "</div>");
    put_station(&html, station);
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}

enum counter_next reading_show(struct turn *turn, const char *name)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const char *id = turn_station(turn);
    const struct station *station =
        catalogue != nullptr ? catalogue_find_station(catalogue, id) : nullptr;
    if (station == nullptr) {
        return turn_go(turn, "/search");
    }
    size_t n = 0;
    const struct search_item *items = search_items(turn->arena, catalogue, id, turn->lang, &n);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(name_item(turn->arena, &items[i]), name) && has_text(catalogue, &items[i])) {
            return show_item(turn, station, &items[i]);
        }
    }
    return turn_go(turn, "/search");
}
