/* The station's first page, and its notices. */
#include "core/content/catalogue/look.h"
#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/presence_words.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/search.h"
#include "features/wall/content.h"
#include "hub/public/kept/kept.h"
#include "hub/public/station/station.h"

constexpr int FINE = 200;
constexpr int TICKETS_AT_HOME = 3;

static const struct notice *find_notice(const struct station_visit *page, size_t position)
{
    return notices_find_shown(page->catalogue, page->visit.station->id,
                              day_of_instant(page->visit.html.now), position);
}

static const char *title_of(const struct station_visit *page, const struct notice *notice)
{
    const struct html *html = &page->visit.html;
    return notices_say_title(page->catalogue, notice, html->now, html->lang, html->arena);
}

static struct markup make_poster(struct station_visit *page, const struct notice *notice)
{
    const struct photo *photo = look_find_poster(page->catalogue, notice);
    if (photo == nullptr) {
        return MARKUP("");
    }
    return html_format(
        &page->visit.html,
        "<img class=\"poster\" src=\"%s\" alt=\"%s\" width=\"%d\" height=\"%d\" loading=\"lazy\">",
        public_picture_link(&page->visit, photo), photo->name, photo->width, photo->height);
}

enum route_next station_show_notices(struct station_visit *page)
{
    struct html *html = &page->visit.html;
    const struct notice *notice = nullptr;
    if (page->args[0][0] != '\0') {
        return station_show_gone(page);
    }
    station_begin(page, SAY(page, MSG_STATION_PAGE_NOTICES), nullptr);
    bool has_moves =
        station_offers(page, STATION_PAGE_ACTIVITIES) && station_put_moves(page, 0, INT32_MAX) > 0;
    if (!has_moves && find_notice(page, 0) == nullptr) {
        html_notice(&page->visit.html, "", SAY(page, MSG_NOTICES_NONE));
    }
    for (size_t i = 0; (notice = find_notice(page, i)) != nullptr; i++) {
        const char *body =
            notice->closure != nullptr
                ? presence_say_closure(page->catalogue, notice, html->lang, html->arena)
                : notices_say_body(notice, html->lang, html->arena);
        html_write(html,
                   "<article class=\"card\" id=\"notice-%s\"><div class=\"body stack close\">"
                   "<h2%a>%s</h2>%s%s%s</div></article>\n",
                   notice->id,
                   html_attribute(html, "class", notices_is_caution(notice) ? "yellow" : nullptr),
                   notice->is_sudden ? title_of(page, notice) : SAY_TEXT(page, notice->title),
                   html_some(html, "<p class=\"muted\">%s</p>",
                             notices_say_posted(notice, html->lang, html->arena)),
                   html_some(html, "<p class=\"lines\">%s</p>", body), make_poster(page, notice));
    }
    return station_end(page);
}

static void put_latest_notices(struct station_visit *page)
{
    struct home_notices home = notices_choose_for_home(page->catalogue, page->visit.station->id,
                                                       day_of_instant(page->visit.html.now));
    if (home.lead == nullptr) {
        return;
    }
    station_begin_rows(page, nullptr);
    for (const struct notice *notice = home.lead; notice != nullptr;
         notice = notice == home.lead ? home.second : nullptr) {
        station_put_row(page,
                        (struct station_row){STATION_PATH(page, "notices#notice-%s", notice->id),
                                             notices_is_caution(notice) ? "alert" : "bell",
                                             title_of(page, notice), nullptr});
    }
    station_end_rows(page);
}

static void put_walls(struct station_visit *page)
{
    for (size_t i = 0; i < catalogue_len(page->catalogue, CONTENT_WALL); i++) {
        const struct wall *wall = &catalogue_walls(page->catalogue)[i];
        const struct page *about = catalogue_find_page(page->catalogue, wall->page);
        if (about != nullptr && station_has(page, wall->station)) {
            station_put_row(page, (struct station_row){STATION_PATH(page, "walls/%s", wall->id),
                                                       about->icon, SAY_TEXT(page, about->name),
                                                       SAY_TEXT(page, about->line)});
        }
    }
}

enum route_next station_show_home(struct station_visit *page)
{
    static const struct {
        enum station_page which;
        const char *icon;
        enum msg title, line;
    } rows[] = {
        {STATION_PAGE_ACTIVITIES, "calendar", MSG_STATION_PAGE_ACTIVITIES,
         MSG_STATION_PAGE_ACTIVITIES_LINE},
        {STATION_PAGE_SERVICES, "search", MSG_STATION_PAGE_SERVICES, MSG_SEARCH_FIELD},
        {STATION_PAGE_NOTICES, "megaphone", MSG_STATION_PAGE_NOTICES,
         MSG_STATION_PAGE_NOTICES_LINE},
    };
    station_begin(page, SAY(page, MSG_STATION_PAGE_WELCOME),
                  SAY_TEXT(page, page->visit.station->area));
    public_put_contact(&page->visit);
    if (station_offers(page, STATION_PAGE_NOTICES)) {
        put_latest_notices(page);
    }
    kept_put_some(&page->visit, TICKETS_AT_HOME, STATION_PATH(page, "%s", STATION_MINE_WORD));
    station_begin_rows(page, nullptr);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (station_offers(page, rows[i].which) &&
            (rows[i].which != STATION_PAGE_ACTIVITIES ||
             on_offer_has_events(page->catalogue, page->visit.station->id, page->visit.html.now))) {
            station_put_row(page,
                            (struct station_row){
                                STATION_PATH(page, "%s", station_page_word(rows[i].which)),
                                rows[i].icon, SAY(page, rows[i].title), SAY(page, rows[i].line)});
        }
    }
    if (station_offers(page, STATION_PAGE_SERVICES)) {
        station_put_errands_row(page);
    }
    station_put_form_rows(page);
    station_put_mine_row(page);
    if (station_offers(page, STATION_PAGE_WALLS)) {
        put_walls(page);
    }
    station_end_rows(page);
    station_put_week(page);
    return public_page_end(&page->visit, FINE);
}
