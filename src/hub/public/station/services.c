/* A station's public pages for phones: the list of services, the search (the same as on the kiosk),
 * and a page for each item that the search finds. */
#include <string.h>

#include "base/str.h"
#include "base/url.h"
#include "base/utf8.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/namesakes.h"
#include "core/content/catalogue/search_items.h"
#include "core/content/catalogue/services.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/length.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/search.h"
#include "features/elsewhere/digest.h"
#include "hub/public/frame/allow.h"
#include "hub/public/station/described.h"
#include "hub/public/station/offers.h"
#include "service/describe/elsewhere.h"
#include "service/describe/event.h"
#include "service/describe/facility.h"
#include "service/describe/hand_out.h"
#include "service/describe/offer_entry.h"
#include "service/describe/search_results.h"
#include "service/describe/service.h"
#include "service/search/crisis_form.h"
#include "service/search/elsewhere.h"

constexpr int HITS_MAX = 12;

/* ---- the list and the search ---- */

void station_put_search_form(struct station_visit *page, const char *typed)
{
    struct html *html = &page->visit.html;
    html_write(html, "<div role=\"search\">");
    public_put_form(&page->visit, STATION_PATH(page, "%s", "services"), "search", false);
    html_write(html,
               "<input type=\"search\" name=\"q\" aria-label=\"%s\""
               " autocomplete=\"off\" placeholder=\"%s\"%a>",
               html_say(html, MSG_SEARCH_FIELD), html_say(html, MSG_SEARCH_HINT),
               html_attribute(html, "value", typed));
    html_submit(html, html_say(html, MSG_SEARCH_TITLE), "primary");
    html_write(html, "</div>");
}

static void put_group(struct station_visit *page, const struct offer_news *news, struct text name,
                      const struct groupable *const *things, size_t n, const bool *is_paired)
{
    const struct describer by = station_make_describer(page);
    size_t listed = 0;
    for (size_t i = 0; i < n; i++) {
        const struct groupable *thing = things[i];
        if (station_path_of(page, thing->kind, thing->id) == nullptr ||
            (is_paired != nullptr && is_paired[i] && thing->kind != CONTENT_SERVICE)) {
            continue;
        }
        if (listed++ == 0) {
            station_begin_rows(page, text_in(name, page->visit.html.lang));
        }
        const struct description_line entry =
            describe_offer_entry(&by, news, thing->kind, thing->id);
        station_put_entry(page, &entry);
    }
    if (listed > 0) {
        station_end_rows(page);
    }
}

/* Returns whether the item is listed in this category. A request form that cannot be submitted from
 * a phone is left out of its main category, but stays in any extra categories that it names. */
static bool is_under(const struct station_visit *page, const struct groupable *thing,
                     const struct category *category)
{
    return category != nullptr && groups_is_in(thing, category->id) &&
           (thing->kind != CONTENT_REQUEST || !str_equal(thing->category, category->id) ||
            station_path_of_form(page, catalogue_find_request(page->catalogue, thing->id)) !=
                nullptr);
}

static void put_category(struct station_visit *page, const struct offer_news *news,
                         const struct category *category)
{
    const struct catalogue *catalogue = page->catalogue;
    const struct category *namesake = groups_find_namesake(catalogue, category);
    if (category->of == CATEGORY_OF_ACTIVITIES ||
        (category->of == CATEGORY_OF_REQUESTS && namesake != nullptr)) {
        return;
    }
    const struct groupable **things = arena_array(page->visit.html.arena, catalogue->groupables_len,
                                                  sizeof(const struct groupable *));
    size_t n = 0;
    for (size_t i = 0; i < catalogue->groupables_len; i++) {
        const struct groupable *thing = &catalogue->groupables[i];
        if ((is_under(page, thing, category) || is_under(page, thing, namesake)) &&
            groups_is_among_services(catalogue, thing) &&
            groups_is_offered(catalogue, thing, page->visit.station->id, page->visit.html.now)) {
            things[n++] = thing;
        }
    }
    put_group(page, news, category->name, things, n,
              namesakes_pair(page->catalogue, page->visit.station->id, things, n,
                             page->visit.html.arena));
}

/* Writes a list of links for each kiosk home screen tile that groups several items. Each type of
 * visitor has its own home screen, so a tile name that was already listed is skipped. */
static void put_tile_groups(struct station_visit *page, const struct offer_news *news)
{
    constexpr int TILES_MAX = VISITOR_COUNT * 12;
    const char *station = page->visit.station->id;
    instant now = page->visit.html.now;
    const struct menu_item *shown[TILES_MAX];
    size_t n = 0;
    for (int visitor = 0; visitor < VISITOR_COUNT; visitor++) {
        const struct menu *menu = catalogue_menu_of_day(page->catalogue, station,
                                                        (enum visitor)visitor, day_of_instant(now));
        for (size_t i = 0; menu != nullptr && i < menu->items_len && n < TILES_MAX; i++) {
            const struct menu_item *tile = &menu->items[i];
            bool is_new = tile->holds != nullptr && menu_item_is_shown(tile, now);
            for (size_t k = 0; is_new && k < n; k++) {
                is_new = !str_equal(shown[k]->name.zh, tile->name.zh);
            }
            if (is_new) {
                const struct groupable *held[GROUP_HOLDS_MAX];
                shown[n++] = tile;
                put_group(page, news, tile->name, held,
                          groups_list_held(page->catalogue, tile, station, now, held), nullptr);
            }
        }
    }
}

/* Writes the notice that the search found nothing, with one button. The button opens the form for a
 * message to staff, prefilled with the typed words, or calls the station if there is no such
 * form. */
static void put_nothing(struct station_visit *page, const char *typed)
{
    struct html *html = &page->visit.html;
    const char *phone = page->visit.station->phone;
    const char *form = station_path_of_form(
        page, catalogue_find_message(page->catalogue, page->visit.station->id));
    html_notice_box(
        html, (struct web_notice){"warn", html_format(html, "%s", html_say(html, MSG_SEARCH_NONE)),
                                  .more = html_attribute(html, "id", "nothing")});
    html_button(html,
                form != nullptr
                    ? (struct web_button){html_say(html, MSG_SEARCH_SEND), "pencil", "large full",
                                          .href = public_link(
                                              &page->visit,
                                              arena_printf(html->arena, "%s?q=%s", form,
                                                           url_encode(html->arena, typed, "")))}
                    : (struct web_button){phone, "phone", "large full",
                                          .href = html_address(html->arena, "tel:%s", phone)});
}

static bool can_open(const void *page, const struct search_hit *hit)
{
    const struct destination to = {hit->function != FUNCTION_NONE ? LEADS_TO_FUNCTION
                                                                  : LEADS_TO_OBJECT,
                                   hit->kind, hit->function, .id = hit->id};
    return station_link_to(page, &to) != nullptr;
}

static struct search_results find_results(const struct station_visit *page,
                                          const struct describer *by, const char *typed,
                                          bool is_crisis)
{
    const struct search_question question = {by->catalogue, by->station->id, by->lang, typed,
                                             by->now};
    struct search *search = nullptr;
    size_t n = 0;
    search_create(&search);
    const struct search_hit *hits = search_ask(search, &question, by->arena, &n);
    const struct results_reader reader = {by, station_make_source(page), HITS_MAX, can_open, page};
    struct search_results results = search_results_choose(&reader, hits, n);
    if (!is_crisis) {
        hits = search_ask_elsewhere(search, &question,
                                    digest_list(by->catalogue, by->station->id, by->now, by->arena),
                                    false, by->arena, &n);
        search_results_add_elsewhere(&reader, &results, hits, n);
    }
    search_destroy(search);
    return results;
}

static void put_hits(struct station_visit *page, const char *typed, bool is_crisis)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    const struct offer_news news = offers_read_news(page, false);
    const struct search_results results = find_results(page, &by, typed, is_crisis);
    /* Say that the search found nothing, unless the typed words suggest a personal crisis. */
    bool lacks_it = !results.is_found && !is_crisis;
    if (lacks_it) {
        put_nothing(page, typed);
    }
    if (results.is_found || (lacks_it && results.n > 0)) {
        station_begin_rows(page,
                           html_say(html, lacks_it ? MSG_SEARCH_RELATED : MSG_STATION_PAGE_FOUND));
        for (size_t i = 0; i < results.n; i++) {
            const struct description_line entry =
                describe_search_result(&by, &news, &results.hits[i]);
            station_put_entry(page, &entry);
        }
        station_end_rows(page);
    }
    /* Crisis detection works by keywords and can miss an emergency, so a search without a direct
     * result also shows the emergency phone numbers. */
    if (lacks_it || (results.is_found && results.hits[0].kind == CONTENT_STATION)) {
        html_write(html, "<h2>%s</h2>", html_say(html, MSG_SOS_TITLE));
        station_put_emergency_calls(page);
    }
    station_begin_rows(page, nullptr);
    station_put_row(page, (struct station_row){STATION_PATH(page, "%s", "services"), "list",
                                               html_say(html, MSG_SEARCH_ALL), nullptr});
    station_end_rows(page);
}

/* Shows emergency help for a search whose words suggest a personal crisis. If the visitor is over
 * the rate limit for searches, only the search results are withheld, never the help. */
static enum route_next show_crisis(struct station_visit *page, const char *typed,
                                   enum crisis crisis)
{
    struct public_visit *visit = &page->visit;
    const struct public_use uses[] = {{LIMIT_ADDRESS_SEARCHES, public_address(visit)},
                                      {LIMIT_SEARCHES, "hub"}};
    visit->holds_answers = visit->is_post;
    station_begin(page, html_say(&page->visit.html, MSG_STATION_PAGE_SERVICES), nullptr);
    if (visit->is_post) {
        /* The script replaces the tab's history entry, so that Back or Reload cannot reveal the
         * words that the visitor posted. */
        visit->script = "history.replaceState(null, '', location.href)";
    }
    station_put_search_form(page, typed);
    public_crisis_put(visit, crisis);
    if (public_limits_take(visit->call->ctx, uses, sizeof uses / sizeof uses[0]) == 0) {
        put_hits(page, typed, true);
    }
    return station_end(page);
}

/* Tells the visitor that the search text is too long. The search box itself has no length limit,
 * because a browser would cut the text silently, and a long cry for help must reach the hub. */
static enum route_next show_too_long(struct station_visit *page, const char *typed)
{
    struct html *html = &page->visit.html;
    page->visit.holds_answers = page->visit.is_post;
    station_begin(page, html_say(html, MSG_STATION_PAGE_SERVICES), nullptr);
    station_put_search_form(page, typed);
    html_notice(html, "warn",
                html_say(html, MSG_LENGTH_TOO_LONG, utf8_count(typed), (size_t)SEARCH_TYPED_MAX));
    html_write(html, "<h2>%s</h2>", html_say(html, MSG_SOS_TITLE));
    station_put_emergency_calls(page);
    return station_end(page);
}

static void put_errands(struct station_visit *page)
{
    if (errands_exist(page->catalogue, page->visit.station->id)) {
        station_begin_rows(page, nullptr);
        station_put_errands_row(page);
        station_end_rows(page);
    }
}

/* Shows the list of services, or the results of a search. The search form uses POST, so that words
 * about a personal crisis reach neither the browser's history nor a proxy's log. Other searches are
 * redirected to a GET URL, so that the Back button works. */
static enum route_next show_list(struct station_visit *page)
{
    struct public_visit *visit = &page->visit;
    struct arena *arena = visit->html.arena;
    const char *typed = visit->is_post ? public_posted_text(&visit->form, "q", arena)
                                       : route_query(visit->call, "q");
    if (!utf8_is_valid(typed, strlen(typed))) {
        return public_notice_with(visit, 400, MSG_SEARCH_NONE, MSG_STATION_PAGE_BAD_WORDS);
    }
    enum crisis crisis = crisis_form_find(typed);
    if (crisis != CRISIS_NONE) {
        return show_crisis(page, typed, crisis);
    }
    if (utf8_count(typed) > SEARCH_TYPED_MAX) {
        return show_too_long(page, typed);
    }
    if (visit->is_post) {
        return public_redirect(visit,
                               STATION_PATH(page, "services?q=%s", url_encode(arena, typed, "")));
    }
    /* Searches are rate-limited per client address and for the whole hub, because each one builds a
     * search index and so costs more than any other page. */
    if (typed[0] != '\0' && !(public_allow(visit, LIMIT_ADDRESS_SEARCHES, public_address(visit)) &&
                              public_allow(visit, LIMIT_SEARCHES, "hub"))) {
        return ROUTE_ANSWERS;
    }
    station_begin(page, html_say(&page->visit.html, MSG_STATION_PAGE_SERVICES), nullptr);
    station_put_search_form(page, typed);
    if (typed[0] != '\0') {
        put_hits(page, typed, false);
        return station_end(page);
    }
    const struct offer_news news = offers_read_news(page, false);
    put_errands(page);
    put_tile_groups(page, &news);
    for (size_t i = 0; i < page->catalogue->categories_len; i++) {
        put_category(page, &news, &page->catalogue->categories[i]);
    }
    return station_end(page);
}

/* ---- the page about one item ---- */

/* Returns the entries to show below a service's page. For a service that can be neither booked nor
 * requested, they link to the form for a message to staff. */
static struct description list_related(const struct station_visit *page,
                                       const struct offer_news *news, const struct service *service)
{
    const struct describer by = station_make_describer(page);
    struct description related = {};
    if (service->ways_len > 0) {
        return related;
    }
    if (service->action == SERVICE_ACTION_SERIES) {
        return describe_occasions(&by, CONTENT_SERIES, service->action_ref);
    }
    const struct request_kind *message = catalogue_find_message(by.catalogue, by.station->id);
    if (service->action == SERVICE_ACTION_NONE && station_path_of_form(page, message) != nullptr) {
        struct description_line entry =
            describe_offer_entry(&by, news, CONTENT_REQUEST, message->id);
        entry.to.kind = LEADS_TO_FORM;
        description_add(&by, &related, entry);
    }
    return related;
}

static enum route_next show_service(struct station_visit *page, const struct service *service)
{
    const struct describer by = station_make_describer(page);
    const struct offer_news news = offers_read_news(page, false);
    const struct agenda_source source = station_make_source(page);
    const struct agenda dates = service_load_dates(&source, service, by.arena);
    const struct description description = describe_service(&by, &news, service, &dates);
    const struct description related = list_related(page, &news, service);
    station_begin_description(page, &description);
    return offers_end(page, &description, &related);
}

static enum route_next show_form(struct station_visit *page, const struct request_kind *form)
{
    const struct describer by = station_make_describer(page);
    const struct offer_news news = offers_read_news(page, false);
    const struct description description = describe_form_page(&by, &news, form);
    const struct description occasions = describe_occasions(&by, CONTENT_REQUEST, form->id);
    station_begin_description(page, &description);
    return offers_end(page, &description, &occasions);
}

static struct description describe_other(const struct station_visit *page, enum content_kind kind,
                                         const char *id)
{
    const struct describer by = station_make_describer(page);
    if (kind == CONTENT_ROOM) {
        return describe_event(&by, catalogue_find_room(by.catalogue, id), nullptr, false);
    }
    if (kind == CONTENT_SUPPLY) {
        const struct supply *supply = catalogue_find_supply(by.catalogue, id);
        const struct hand_out_stock stock =
            hand_out_read_stock(page->visit.html.store, supply, by.station->id, by.arena);
        return describe_hand_out(&by, supply, &stock);
    }
    const struct description_line entry =
        describe_offer_entry(&by, &(struct offer_news){}, kind, id);
    return (struct description){.title = entry.label, .line = entry.value};
}

/* Shows the page of an item that visitors can get, or see in full, only at the station. */
static enum route_next show_other(struct station_visit *page, enum content_kind kind,
                                  const char *id)
{
    const struct description description = describe_other(page, kind, id);
    bool is_to_read = kind == CONTENT_PLAN || kind == CONTENT_TEAM;
    station_begin_description(page, &description);
    station_put_lines(page, &description, ROLES_ALL);
    html_notice(&page->visit.html, "",
                html_say(&page->visit.html,
                         is_to_read ? MSG_STATION_PAGE_MORE_THERE : MSG_STATION_PAGE_ASK_THERE));
    return station_end(page);
}

static enum route_next show_facility(struct station_visit *page, const char *id)
{
    const struct describer by = station_make_describer(page);
    const struct offer_news news = offers_read_news(page, true);
    struct description description;
    return describe_facility(&by, &news, id, &description)
               ? station_show_description(page, &description)
               : station_show_gone(page);
}

static enum route_next show_elsewhere(struct station_visit *page, const char *id)
{
    const struct describer by = station_make_describer(page);
    struct description description;
    return describe_elsewhere(&by, id, &description) ? station_show_description(page, &description)
                                                     : station_show_gone(page);
}

/* Returns whether the content object may be shown on the phone pages, which is so only if the
 * search can find it. */
static bool is_public(const struct station_visit *page, int kind, const char *id)
{
    const struct html *html = &page->visit.html;
    size_t n = 0;
    const struct search_item *items =
        search_items(html->arena, page->catalogue, page->visit.station->id, html->lang, &n);
    for (size_t i = 0; i < n; i++) {
        if ((int)items[i].kind == kind && str_equal(items[i].id, id)) {
            return true;
        }
    }
    return false;
}

static enum route_next show_item(struct station_visit *page, int kind, const char *id)
{
    if (kind == CONTENT_STATION) {
        return show_elsewhere(page, id);
    }
    if (kind == CONTENT_AMENITY) {
        return show_facility(page, id);
    }
    /* Events (CONTENT_SERIES) and notices are not served here. They have their own pages, which a
     * station can switch off, and this URL must not bypass that setting. */
    if (kind == CONTENT_SERIES || kind == CONTENT_NOTICE || !is_public(page, kind, id)) {
        return station_show_gone(page);
    }
    if (kind == CONTENT_SERVICE) {
        return show_service(page, catalogue_find_service(page->catalogue, id));
    }
    if (kind == CONTENT_PAGE) {
        return offers_show_page(page, catalogue_find_page(page->catalogue, id));
    }
    if (kind == CONTENT_REQUEST) {
        return show_form(page, catalogue_find_request(page->catalogue, id));
    }
    return show_other(page, (enum content_kind)kind, id);
}

enum route_next station_show_services(struct station_visit *page)
{
    int kind = content_kind_parse(page->args[0]);
    /* A printed slip may link to the guide for an errand (an official procedure) that a newer guide
     * has replaced, so the id is resolved to the replacement. */
    const struct page *guide = errands_resolve(catalogue_find_page(page->catalogue, page->args[1]),
                                               page->visit.station->id);
    if (str_equal(page->args[0], "errands")) {
        return station_show_errands(page);
    }
    return page->args[0][0] == '\0'
               ? show_list(page)
               : show_item(page, kind,
                           kind == CONTENT_PAGE && guide != nullptr ? guide->id : page->args[1]);
}
