#include "hub/web/reading/reading.h"

#include "base/str.h"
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
#include "service/describe/page.h"
#include "service/describe/service.h"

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

/* Writes the description's lines. Consecutive facts share one list, and everything else is a text
 * below its heading. */
static void put_lines(struct html *html, const struct description *description)
{
    for (size_t i = 0; i < description->n;) {
        const struct description_line *line = &description->lines[i];
        size_t facts_n = description_count_run(description, i, ROLES_FACTS);
        if (facts_n > 0) {
            html_write(html, "<dl class=\"facts\">");
            for (size_t k = 0; k < facts_n; k++) {
                html_fact(html, line[k].label, line[k].value);
            }
            html_write(html, "</dl>");
        } else if (line->role == SAYS_STATE) {
            html_notice(html, line->mood == MOOD_WARNING ? "warn" : "", line->label);
        } else if (line->role != SAYS_PICTURE) {
            html_write(html, "<div>%s%s%s%s</div>", html_some(html, "<h2>%s</h2>", line->label),
                       html_some(html, "<p>%s</p>", line->tag.label),
                       html_some(html, "<p class=\"typed\">%s</p>", line->value),
                       html_some(html, "<p class=\"typed\">%s</p>", line->note));
        }
        i += facts_n > 0 ? facts_n : 1;
    }
}

static struct described_page describe_item(const struct describer *by,
                                           const struct search_item *item)
{
    const struct offer_news news = {};
    if (item->kind == CONTENT_PAGE) {
        return describe_page(by, &news, catalogue_find_page(by->catalogue, item->id));
    }
    return (struct described_page){
        .whole =
            item->kind == CONTENT_SERVICE
                ? describe_service(by, &news, catalogue_find_service(by->catalogue, item->id),
                                   nullptr)
                : describe_form_page(by, &news, catalogue_find_request(by->catalogue, item->id)),
        .may_print = true};
}

/* Writes the station's hours and address, because a visitor takes the printout home and needs to
 * know when and where to come. */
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
    const struct env *env = turn->counter->env;
    const struct describer by = {
        store_catalogue(turn->store), station, READ_ON_PAPER, turn->lang, env->wall(env->ctx),
        .arena = turn->arena};
    const struct described_page described = describe_item(&by, item);
    const char *title = described.whole.title;
    turn->query =
        arena_printf(turn->arena, "?read=%s&station=%s", name_item(turn->arena, item), station->id);
    frame_begin(turn, &html, title, "column");
    html_begin_head(&html, title);
    if (described.may_print) {
        html_button(&html, (struct web_button){html_say(&html, MSG_LEDGER_PRINT), "print",
                                               "primary print end", .more = ATTRIBUTES(" hidden")});
    }
    if (publication_may(turn->store, &turn->member, station->id)) {
        html_button(&html, (struct web_button){html_say(&html, MSG_PROGRAMMES_CHANGE),
                                               .href = place_edit_address(turn->arena, station->id,
                                                                          item->kind, item->id)});
    }
    html_write(&html, "</div><div class=\"card\"><div class=\"body stack\">%s",
               html_some(&html, "<p>%s</p>", described.whole.line));
    put_lines(&html, &described.whole);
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
