/* The station's home page for residents' phones. */
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/phone_home.h"
#include "core/i18n/msg/public_board.h"
#include "core/i18n/say.h"
#include "features/emergency/content.h"
#include "features/wall/content.h"
#include "hub/html/palette.h"
#include "hub/public/files.h"
#include "hub/public/kept/kept.h"
#include "hub/public/station/described.h"
#include "service/describe/hours.h"
#include "service/describe/offer_entry.h"
#include "service/describe/scene.h"

constexpr int FINE = 200;
constexpr int TICKETS_AT_HOME = 3;
constexpr size_t TILES_IN_TWO_ROWS = 6;

/* Returns the line that says whether staff are at the station now. If it is open but unstaffed, the
 * line first says that it is open, because it would otherwise seem closed. */
static struct description_line describe_now(const struct describer *by)
{
    struct description_line line = describe_presence(by);
    const struct station_presence now = presence_find(by->catalogue, by->station, by->now);
    if (now.is_there || now.door != STATION_DOOR_OPEN) {
        return line;
    }
    instant shuts_at = presence_find_change(by->catalogue, by->station, PRESENCE_OPEN, by->now);
    line.value = line.label;
    line.label = day_of_instant(shuts_at) == day_of_instant(by->now)
                     ? say(by, MSG_PHONE_HOME_OPEN_UNTIL, text_clock(by->arena, shuts_at))
                     : say(by, MSG_PHONE_HOME_OPEN);
    return line;
}

static void begin(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    const struct description_line presence = describe_now(&by);
    const struct described_scene scene = describe_scene(&by);
    const char *drawing = public_drawing_link(&page->visit, DRAWINGS_SCENES, scene.drawing);
    const char *css =
        arena_printf(by.arena, ":root{--sky:%s;--on-sky:%s;--earth:%s}%s%s",
                     palette_write(scene.sky, by.arena), palette_write(scene.ink, by.arena),
                     palette_write(SCENE_GROUND, by.arena), public_home_css, public_events_css);
    const struct public_head head = {
        .title = html_say(html, MSG_STATION_PAGE_WELCOME),
        .subtitle = presence.label,
        .subtitle_html = html_some(html, "%s", presence.value),
        .picture = html_format(html, "<img class=\"scene\" src=\"%s\" alt=\"\">", drawing),
        .css = css,
        .is_docked = true,
        .is_front = true};
    station_begin_with(page, head);
}

/* Returns the path of this information page, or NULL if the station's phone pages do not offer
 * it. */
static const char *find_guide(const struct station_visit *page, const struct page *guide)
{
    return guide != nullptr && station_has(page, guide->station) &&
                   station_offers(page, STATION_PAGE_SERVICES)
               ? station_path_of(page, CONTENT_PAGE, guide->id)
               : nullptr;
}

/* Writes the bottom bar. It comes first in the HTML, so that a screen reader reaches Emergency at
 * once. */
static void put_dock(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    const struct emergency *emergency =
        catalogue_find_emergency(page->catalogue, page->visit.station->id);
    const char *help = emergency != nullptr
                           ? find_guide(page, catalogue_find_page(page->catalogue, emergency->page))
                           : nullptr;
    struct markup call = public_make_call_button(&page->visit), alarm = {};
    if (help != nullptr) {
        alarm = markup_button(html, (struct web_button){html_say(html, MSG_SOS_TITLE), "alert",
                                                        "danger large full",
                                                        .href = public_link(&page->visit, help)});
    }
    html_write(html, "%s",
               html_some(html, "<div class=\"dock halves\">%s</div>\n",
                         html_format(html, "%s%s", call,
                                     html_some(html, "<div class=\"bay\">%s</div>", alarm))));
}

/* Returns the station's page that lists its community workers or its facilities, or NULL. */
static const struct page *find_list(const struct station_visit *page, enum page_list list)
{
    for (size_t i = 0; i < page->catalogue->pages_len; i++) {
        const struct page *guide = &page->catalogue->pages[i];
        if (guide->lists == list && find_guide(page, guide) != nullptr) {
            return guide;
        }
    }
    return nullptr;
}

static struct station_row make_facilities_row(const struct station_visit *page)
{
    const struct page *list = find_list(page, PAGE_LIST_AMENITIES);
    if (list == nullptr) {
        return (struct station_row){};
    }
    const struct describer by = station_make_describer(page);
    const struct description_line entry =
        describe_offer_entry(&by, &(struct offer_news){}, CONTENT_PAGE, list->id);
    return (struct station_row){.path = find_guide(page, list),
                                .icon = list->icon,
                                .title = entry.label,
                                .line = entry.value};
}

static void put_tile(struct station_visit *page, const char *tint, struct station_row tile)
{
    struct html *html = &page->visit.html;
    html_write(html, "<a class=\"tile %s\" href=\"%s\">%s%s</a>", tint,
               public_link(&page->visit, tile.path), markup_icon(html, tile.icon), tile.title);
}

/* Writes the home page's tiles. The `facilities` link becomes the first tile, unless the other
 * tiles already fill two rows; returns whether it did. `facilities.path` is NULL if the station has
 * no facilities. */
static bool put_tiles(struct station_visit *page, struct station_row facilities)
{
    struct html *html = &page->visit.html;
    const char *station = page->visit.station->id;
    bool has_services = station_offers(page, STATION_PAGE_SERVICES);
    bool has_events = station_offers(page, STATION_PAGE_ACTIVITIES) &&
                      on_offer_has_events(page->catalogue, station, html->now);
    bool has_errands = has_services && errands_exist(page->catalogue, station);
    const struct {
        const char *tint, *icon;
        enum msg label;
        const char *path; /* NULL if the station does not have this page */
    } tiles[] = {
        {"mint", "calendar", MSG_ACTIVITIES_TITLE,
         has_events ? STATION_PATH(page, "%s", "activities") : nullptr},
        {"straw", "list", MSG_PHONE_HOME_SERVICES,
         has_services ? STATION_PATH(page, "%s", "services") : nullptr},
        {"peach", "trouble", MSG_REPORT_TITLE, station_path_of_reports(page)},
        {"sky", "stamp", MSG_ERRANDS_TITLE,
         has_errands ? STATION_PATH(page, "%s", "services/errands") : nullptr},
        {"sky", "steward", MSG_PHONE_HOME_GRIDS,
         find_guide(page, find_list(page, PAGE_LIST_GRIDS))},
        {"straw", "doc", MSG_PUBLIC_BOARD_TITLE, station_path_of_public_board(page)},
        {"mint", "ticket", MSG_PHONE_HOME_MINE, STATION_PATH(page, "%s", STATION_MINE_WORD)},
    };
    size_t n = 0, mark = html_mark(html);
    for (size_t i = 0; i < sizeof tiles / sizeof tiles[0]; i++) {
        if (tiles[i].path != nullptr) {
            put_tile(page, tiles[i].tint,
                     (struct station_row){.path = tiles[i].path,
                                          .icon = tiles[i].icon,
                                          .title = html_say(html, tiles[i].label)});
            n++;
        }
    }
    const struct markup others = html_cut(html, mark);
    bool has_facilities = facilities.path != nullptr && n < TILES_IN_TWO_ROWS;
    html_write(html, "<nav class=\"tiles\">");
    if (has_facilities) {
        put_tile(page, "sky", facilities);
    }
    html_write(html, "%s</nav>\n", others);
    return has_facilities;
}

static void put_walls(struct station_visit *page)
{
    for (size_t i = 0; i < catalogue_len(page->catalogue, CONTENT_WALL); i++) {
        const struct wall *wall = &catalogue_walls(page->catalogue)[i];
        const struct page *about = catalogue_find_page(page->catalogue, wall->page);
        if (about != nullptr && station_has(page, wall->station)) {
            const struct describer by = station_make_describer(page);
            const struct description_line entry =
                describe_offer_entry(&by, &(struct offer_news){}, CONTENT_PAGE, about->id);
            station_put_entry(page, &entry);
        }
    }
}

static void put_more(struct station_visit *page, struct station_row facilities)
{
    struct html *html = &page->visit.html;
    size_t mark = html_mark(html);
    if (facilities.path != nullptr) {
        station_put_row(page, facilities);
    }
    station_put_form_rows(page);
    if (station_offers(page, STATION_PAGE_NOTICES)) {
        station_put_row(page, (struct station_row){STATION_PATH(page, "%s", "notices"), "megaphone",
                                                   html_say(html, MSG_STATION_PAGE_NOTICES),
                                                   html_say(html, MSG_STATION_PAGE_NOTICES_LINE)});
    }
    if (station_offers(page, STATION_PAGE_WALLS)) {
        put_walls(page);
    }
    struct markup rows = html_cut(html, mark);
    if (!markup_is_empty(rows)) {
        html_write(html, "<h2>%s</h2>", html_say(html, MSG_PHONE_HOME_MORE));
        station_begin_rows(page, nullptr);
        html_write(html, "%s", rows);
        station_end_rows(page);
    }
}

enum route_next station_show_home(struct station_visit *page)
{
    begin(page);
    put_dock(page);
    if (station_offers(page, STATION_PAGE_NOTICES)) {
        station_put_latest_notices(page);
    }
    const struct station_row facilities = make_facilities_row(page);
    bool has_tile = put_tiles(page, facilities);
    kept_put_some(&page->visit, TICKETS_AT_HOME, STATION_PATH(page, "%s", STATION_MINE_WORD));
    if (station_offers(page, STATION_PAGE_ACTIVITIES)) {
        station_put_next_events(page);
    }
    put_more(page, has_tile ? (struct station_row){} : facilities);
    html_write(&page->visit.html, "%s",
               html_some(&page->visit.html, "<h2>%s</h2>", page->visit.station->area));
    public_put_contact(&page->visit);
    station_put_week(page);
    return public_page_end(&page->visit, FINE);
}
