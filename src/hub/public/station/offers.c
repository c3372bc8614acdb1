#include "hub/public/station/offers.h"

#include "core/i18n/msg/phone.h"
#include "features/escalation/reach.h"
#include "features/lending/thing.h"
#include "features/riders/amenity.h"
#include "hub/public/station/described.h"

struct offer_news offers_read_news(const struct station_visit *page, bool has_facilities)
{
    const struct html *html = &page->visit.html;
    const char *station = page->visit.station->id;
    struct offer_news news = {.can_reach_staff =
                                  reach_is_possible(html->store, station, html->now)};
    if (has_facilities) {
        news.amenities =
            amenity_read(html->store, page->catalogue, station, html->now, html->arena);
        news.has_other_station = stock_has_other_station(html->store, station);
    }
    return news;
}

enum route_next offers_end(struct station_visit *page, const struct description *description,
                           const struct description *related)
{
    station_put_lines(page, description, ROLES_ALL);
    station_put_actions(page, description);
    for (size_t i = 0; i < description->actions_n; i++) {
        const struct description_action *action = &description->actions[i];
        if (action->is_main && station_link_to(page, &action->to) == nullptr) {
            html_notice(&page->visit.html, "",
                        html_say(&page->visit.html, MSG_STATION_PAGE_ASK_THERE));
        }
    }
    station_put_lines(page, related, ROLES_ALL);
    return station_end(page);
}
