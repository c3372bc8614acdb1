/* A station's public pages for phones: the list of services, the search (the same as on the kiosk),
 * and a page for each item that the search finds. */
#include <string.h>

#include "base/str.h"
#include "base/url.h"
#include "base/utf8.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/namesakes.h"
#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/search_items.h"
#include "core/content/catalogue/services.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/search.h"
#include "features/wall/content.h"
#include "hub/public/frame/allow.h"
#include "hub/public/station/station.h"
#include "service/search/related.h"

constexpr int HITS_MAX = 12;
constexpr int DATES_SHOWN = 3;
constexpr int TYPED_BYTES_MAX = 4 * SEARCH_TYPED_MAX;

/* ---- finding a listed item, its page's path and its summary line ---- */

const char *station_path_of(const struct station_visit *page, enum content_kind kind,
                            const char *id)
{
    const struct wall *wall =
        kind == CONTENT_PAGE ? catalogue_wall_of_page(page->catalogue, page->visit.station->id, id)
                             : nullptr;
    if (wall != nullptr) {
        return station_offers(page, STATION_PAGE_WALLS) ? STATION_PATH(page, "walls/%s", wall->id)
                                                        : nullptr;
    }
    if (kind == CONTENT_SERIES) {
        return station_offers(page, STATION_PAGE_ACTIVITIES)
                   ? STATION_PATH(page, "activities/%s", id)
                   : nullptr;
    }
    if (kind == CONTENT_NOTICE) {
        return station_offers(page, STATION_PAGE_NOTICES)
                   ? STATION_PATH(page, "notices#notice-%s", id)
                   : nullptr;
    }
    return STATION_PATH(page, "services/%s/%s", content_kind_word(kind), id);
}

/* Returns the item with this kind and id from the station's searchable items, or NULL. Callers show
 * no object that is missing from this list, because only searchable objects are public. */
static const struct search_item *find_item(const struct search_item *items, size_t n, int kind,
                                           const char *id)
{
    for (size_t i = 0; i < n; i++) {
        if ((int)items[i].kind == kind && str_equal(items[i].id, id)) {
            return &items[i];
        }
    }
    return nullptr;
}

static const struct search_item *list_items(const struct station_visit *page, size_t *n)
{
    const struct html *html = &page->visit.html;
    return search_items(html->arena, page->catalogue, page->visit.station->id, html->lang, n);
}

/* Returns the first line of a search item's title or summary. Further lines hold extra keywords for
 * the search, which are not shown to visitors. */
static const char *first_line(const struct station_visit *page, const char *text)
{
    return arena_strndup(page->visit.html.arena, text, strcspn(text, "\n"));
}

static const char *say_line(const struct station_visit *page, const struct search_item *item)
{
    const struct html *html = &page->visit.html;
    instant start =
        item->kind == CONTENT_SERIES
            ? namesakes_find_start(page->catalogue, page->visit.station->id, item->id, html->now)
            : 0;
    const char *line = start != 0 ? text_moment(html->arena, html->lang, start, html->now)
                                  : first_line(page, item->line);
    return item->kind == CONTENT_REQUEST
               ? promise_words_fit(page->visit.station, line, page->visit.html.now,
                                   page->visit.html.arena)
               : line;
}

/* ---- the list and the search ---- */

void station_put_search_form(struct station_visit *page, const char *typed)
{
    struct html *html = &page->visit.html;
    html_write(html, "<div role=\"search\">");
    public_put_form(&page->visit, STATION_PATH(page, "%s", "services"), "search", false);
    html_write(html,
               "<input type=\"search\" name=\"q\" maxlength=\"60\" aria-label=\"%s\""
               " autocomplete=\"off\" placeholder=\"%s\"%a>",
               SAY(page, MSG_SEARCH_FIELD), SAY(page, MSG_SEARCH_HINT),
               html_attribute(html, "value", typed));
    html_submit(html, SAY(page, MSG_SEARCH_TITLE), "primary");
    html_write(html, "</div>");
}

static void put_group(struct station_visit *page, struct text name,
                      const struct groupable *const *things, size_t n, const bool *is_paired)
{
    size_t listed = 0;
    for (size_t i = 0; i < n; i++) {
        const struct groupable *thing = things[i];
        const char *path = station_path_of(page, thing->kind, thing->id);
        if (path == nullptr ||
            (is_paired != nullptr && is_paired[i] && thing->kind != CONTENT_SERVICE)) {
            continue;
        }
        struct text line =
            thing->kind == CONTENT_SERVICE
                ? services_read_line(page->catalogue,
                                     catalogue_find_service(page->catalogue, thing->id),
                                     page->visit.station->id)
                : thing->line;
        const struct search_item item = {thing->kind, thing->id, .line = SAY_TEXT(page, line)};
        if (listed++ == 0) {
            station_begin_rows(page, SAY_TEXT(page, name));
        }
        station_put_row(page, (struct station_row){path, nullptr, SAY_TEXT(page, thing->name),
                                                   say_line(page, &item)});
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

static void put_category(struct station_visit *page, const struct category *category)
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
    put_group(page, category->name, things, n,
              namesakes_pair(page->catalogue, page->visit.station->id, things, n,
                             page->visit.html.arena));
}

/* Writes a list of links for each kiosk home screen tile that groups several items. Each type of
 * visitor has its own home screen, so a tile name that was already listed is skipped. */
static void put_tile_groups(struct station_visit *page)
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
                put_group(page, tile->name, held,
                          groups_list_held(page->catalogue, tile, station, now, held), nullptr);
            }
        }
    }
}

struct listed_hit {
    const struct search_hit *hit;
    const char *title;
};

static bool is_listed(const struct station_visit *page, const struct listed_hit *all, size_t n,
                      struct listed_hit one)
{
    for (size_t i = 0; i < n; i++) {
        const struct search_hit *other = all[i].hit;
        if ((str_equal(all[i].title, one.title) &&
             !namesakes_differ(page->catalogue, one.hit->kind, one.hit->id, other->kind,
                               other->id)) ||
            namesakes_are_one(page->catalogue, page->visit.station->id,
                              (struct group_member){one.hit->kind, one.hit->id},
                              (struct group_member){other->kind, other->id})) {
            return true;
        }
    }
    return false;
}

/* Returns the row for a search result. Its path is NULL if phones have no page for the item. */
static struct station_row make_item_row(const struct station_visit *page,
                                        const struct search_item *item)
{
    const struct html *html = &page->visit.html;
    const struct catalogue *catalogue = page->catalogue;
    if (item == nullptr) {
        return (struct station_row){};
    }
    const char *path = station_path_of(page, item->kind, item->id);
    for (size_t i = 0; item->kind == CONTENT_NOTICE && i < catalogue->notices_len; i++) {
        if (str_equal(catalogue->notices[i].id, item->id)) {
            return (struct station_row){
                path, .title = notices_say_title(catalogue, &catalogue->notices[i], html->now,
                                                 html->lang, html->arena)};
        }
    }
    return (struct station_row){path, nullptr, first_line(page, item->title), say_line(page, item)};
}

static struct station_row make_function_row(const struct station_visit *page,
                                            enum search_function function)
{
    static const struct {
        const char *word;
        enum station_page needs;
        enum msg title;
    } pages[FUNCTION_COUNT] = {
        [FUNCTION_ACTIVITIES] = {"activities", STATION_PAGE_ACTIVITIES,
                                 MSG_STATION_PAGE_ACTIVITIES},
        [FUNCTION_NOTICES] = {"notices", STATION_PAGE_NOTICES, MSG_STATION_PAGE_NOTICES},
        [FUNCTION_TICKETS] = {STATION_MINE_WORD, STATION_PAGE_SERVICES, MSG_MINE_TITLE},
        [FUNCTION_ERRANDS] = {"services/errands", STATION_PAGE_SERVICES, MSG_ERRANDS_TITLE},
    };
    if (pages[function].word == nullptr || !station_offers(page, pages[function].needs)) {
        return (struct station_row){};
    }
    return (struct station_row){.path = STATION_PATH(page, "%s", pages[function].word),
                                .title = SAY(page, pages[function].title)};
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
    html_notice_box(html,
                    (struct web_notice){"warn", html_format(html, "%s", SAY(page, MSG_SEARCH_NONE)),
                                        .more = html_attribute(html, "id", "nothing")});
    html_button(html,
                form != nullptr
                    ? (struct web_button){SAY(page, MSG_SEARCH_SEND), "pencil", "large full",
                                          .href = public_link(
                                              &page->visit,
                                              arena_printf(html->arena, "%s?q=%s", form,
                                                           url_encode(html->arena, typed, "")))}
                    : (struct web_button){phone, "phone", "large full",
                                          .href = html_address(html->arena, "tel:%s", phone)});
}

static void put_hits(struct station_visit *page, const char *typed, bool is_crisis)
{
    struct html *html = &page->visit.html;
    struct search_question question = {page->catalogue, page->visit.station->id, html->lang, typed,
                                       html->now};
    struct search *search = nullptr;
    struct listed_hit shown[HITS_MAX] = {};
    size_t hits_n = 0, items_n = 0, listed = 0;
    search_create(&search);
    const struct search_hit *hits = search_ask(search, &question, html->arena, &hits_n);
    search_destroy(search);
    const struct search_item *items = list_items(page, &items_n);
    const char *hours = station_say_hours(page->visit.station, html->now, CLOSURE_DAYS_MAX,
                                          html->lang, html->arena);
    bool has_hours = false;
    for (size_t i = 0; i < hits_n && i < HITS_MAX; i++) {
        has_hours = has_hours || (hits[i].function == FUNCTION_HOURS && !hits[i].is_only_related);
    }
    html_notice(html, "good",
                has_hours ? on_offer_add_duties(page->catalogue, page->visit.station, html->now,
                                                hours, html->lang, html->arena)
                          : nullptr);
    if (has_hours) {
        station_put_night_phone(page);
    }
    bool is_related = hits_n > 0 && hits[0].is_only_related;
    hits_n = is_related ? related_count(hits, is_crisis ? 0 : hits_n) : hits_n;
    for (size_t i = 0; i < hits_n && listed < HITS_MAX; i++) {
        struct station_row row =
            hits[i].function != FUNCTION_NONE
                ? make_function_row(page, hits[i].function)
                : make_item_row(page, find_item(items, items_n, (int)hits[i].kind, hits[i].id));
        shown[listed] = (struct listed_hit){&hits[i], row.title};
        if (row.path == nullptr || is_listed(page, shown, listed, shown[listed])) {
            continue;
        }
        if (listed == 0 && is_related) {
            put_nothing(page, typed);
        }
        if (listed++ == 0) {
            station_begin_rows(page,
                               SAY(page, is_related ? MSG_SEARCH_RELATED : MSG_STATION_PAGE_FOUND));
        }
        station_put_row(page, row);
    }
    if (listed > 0) {
        station_end_rows(page);
    } else if (!is_crisis && !has_hours) {
        put_nothing(page, typed);
    }
    /* Crisis detection works by keywords and can miss an emergency, so a search without a direct
     * result also shows the emergency phone numbers. */
    if ((listed == 0 || is_related) && !is_crisis && !has_hours) {
        html_write(html, "<h2>%s</h2>", SAY(page, MSG_SOS_TITLE));
        station_put_emergency_calls(page);
    }
    station_begin_rows(page, nullptr);
    station_put_row(page, (struct station_row){STATION_PATH(page, "%s", "services"), "list",
                                               SAY(page, MSG_SEARCH_ALL), nullptr});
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
    station_begin(page, SAY(page, MSG_STATION_PAGE_SERVICES), nullptr);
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
    if (strlen(typed) > TYPED_BYTES_MAX || !utf8_is_valid(typed, strlen(typed))) {
        return public_notice_with(visit, 400, MSG_SEARCH_NONE, MSG_STATION_PAGE_BAD_WORDS);
    }
    enum crisis crisis = typed[0] != '\0' ? crisis_find(typed) : CRISIS_NONE;
    if (crisis != CRISIS_NONE) {
        return show_crisis(page, typed, crisis);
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
    station_begin(page, SAY(page, MSG_STATION_PAGE_SERVICES), nullptr);
    station_put_search_form(page, typed);
    if (typed[0] != '\0') {
        put_hits(page, typed, false);
    } else {
        put_errands(page);
        put_tile_groups(page);
    }
    for (size_t i = 0; typed[0] == '\0' && i < page->catalogue->categories_len; i++) {
        put_category(page, &page->catalogue->categories[i]);
    }
    return station_end(page);
}

/* ---- the page about one service, form, room or information page ---- */

static void put_link(struct station_visit *page, const char *path, const char *icon,
                     const char *title, const char *line)
{
    if (path != nullptr) {
        station_begin_rows(page, nullptr);
        station_put_row(page, (struct station_row){path, icon, title, line});
        station_end_rows(page);
    }
}

static void put_series(struct station_visit *page, const char *id)
{
    const struct series *series = catalogue_find_series(page->catalogue, id);
    if (series != nullptr && station_has(page, series->station) &&
        station_offers(page, STATION_PAGE_ACTIVITIES)) {
        station_put_dates(page, series, SAY_TEXT(page, series->name), DATES_SHOWN);
    }
}

static void put_ways(struct station_visit *page, const struct service *service)
{
    for (const struct service_way *way = service->ways; way < service->ways + service->ways_len;
         way++) {
        const struct service *other = catalogue_find_service(page->catalogue, way->service);
        html_write(&page->visit.html, "<h2>%s</h2>", way->name);
        for (size_t i = 0; i < way->series_len; i++) {
            put_series(page, way->series[i]);
        }
        if (other != nullptr &&
            services_is_offered(page->catalogue, other, page->visit.station->id)) {
            put_link(page, station_path_of(page, CONTENT_SERVICE, other->id), other->icon,
                     SAY_TEXT(page, other->name), SAY_TEXT(page, other->line));
        }
    }
}

static enum route_next show_service(struct station_visit *page, const struct service *service)
{
    const struct page *guide = service->action == SERVICE_ACTION_PAGE
                                   ? catalogue_find_page(page->catalogue, service->action_ref)
                                   : nullptr;
    station_begin(
        page, SAY_TEXT(page, service->name),
        SAY_TEXT(page, services_read_line(page->catalogue, service, page->visit.station->id)));
    const struct facts facts =
        services_read_facts(page->catalogue, service, page->visit.station->id);
    if (service->action == SERVICE_ACTION_REQUEST) {
        station_put_form_facts(page, &facts);
    } else {
        station_put_facts(page, &facts);
    }
    const struct request_kind *kind =
        service->action == SERVICE_ACTION_REQUEST
            ? catalogue_find_offered(page->catalogue, service->action_ref, page->visit.station->id)
            : nullptr;
    if (service->ways_len > 0) {
        put_ways(page, service);
    } else if (service->action == SERVICE_ACTION_SERIES) {
        put_series(page, service->action_ref);
    } else if (guide != nullptr) {
        put_link(page, station_path_of(page, CONTENT_PAGE, guide->id), guide->icon,
                 SAY_TEXT(page, guide->name), SAY_TEXT(page, guide->line));
    } else {
        station_put_way_to_file(page, kind, service);
    }
    return station_end(page);
}

static enum route_next show_item(struct station_visit *page, int kind, const char *id)
{
    size_t n = 0;
    const struct service *service =
        kind == CONTENT_SERVICE ? catalogue_find_service(page->catalogue, id) : nullptr;
    if (service != nullptr &&
        services_is_offered(page->catalogue, service, page->visit.station->id)) {
        return show_service(page, service);
    }
    const struct search_item *items = list_items(page, &n);
    const struct search_item *item = find_item(items, n, kind, id);
    /* Events (CONTENT_SERIES) and notices are not served here. They have their own pages, which a
     * station can switch off, and this URL must not bypass that setting. */
    if (item == nullptr || kind == CONTENT_SERIES || kind == CONTENT_NOTICE) {
        return station_show_gone(page);
    }
    const struct request_kind *request =
        kind == CONTENT_REQUEST ? catalogue_find_request(page->catalogue, id) : nullptr;
    const struct series *room =
        kind == CONTENT_ROOM ? catalogue_find_room(page->catalogue, id) : nullptr;
    const struct page *guide =
        kind == CONTENT_PAGE ? catalogue_find_page(page->catalogue, id) : nullptr;
    station_begin(page, first_line(page, item->title), say_line(page, item));
    if (request != nullptr) {
        station_put_form_facts(page, &request->facts);
    } else if (room != nullptr) {
        station_put_facts(page, &room->facts);
    }
    if (guide != nullptr) {
        station_put_guide(page, guide);
    } else {
        station_put_way_to_file(page, request, nullptr);
    }
    return station_end(page);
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
