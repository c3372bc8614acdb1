/* The pages for visitors' phones that list the guides to official errands, and that show one page
 * of information. */
#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/errands.h"
#include "features/emergency/content.h"
#include "hub/public/station/described.h"
#include "hub/public/station/offers.h"
#include "service/describe/elsewhere.h"
#include "service/describe/errand.h"
#include "service/describe/page.h"

void station_put_emergency_calls(struct station_visit *page)
{
    static const struct {
        const char *number;
        enum msg purpose;
    } calls[] = {{"119", MSG_SOS_FIRE}, {"120", MSG_SOS_ILL}, {"110", MSG_SOS_POLICE}};
    struct html *html = &page->visit.html;
    html_write(html, "<div class=\"choices three\">");
    for (size_t i = 0; i < sizeof calls / sizeof calls[0]; i++) {
        const char *number = calls[i].number;
        html_button(html,
                    (struct web_button){.classes = "danger urgent",
                                        .href = html_address(html->arena, "tel:%s", number),
                                        .after = html_format(html, "<b>%s</b> %s", number,
                                                             html_say(html, calls[i].purpose))});
    }
    html_write(html, "</div>\n");
}

void station_put_errands_row(struct station_visit *page)
{
    if (errands_exist(page->catalogue, page->visit.station->id)) {
        station_put_row(page,
                        (struct station_row){STATION_PATH(page, "%s", "services/errands"), "stamp",
                                             html_say(&page->visit.html, MSG_ERRANDS_TITLE),
                                             html_say(&page->visit.html, MSG_ERRANDS_LINE)});
    }
}

enum route_next station_show_errands(struct station_visit *page)
{
    const struct describer by = station_make_describer(page);
    const struct description list =
        describe_errand_guide(&by, page->args[1], 0, SIZE_MAX).description;
    if (list.n == 0) {
        return station_show_gone(page);
    }
    station_begin_description(page, &list);
    station_put_search_form(page, "");
    station_begin_rows(page, nullptr);
    for (const struct description_line *entry = list.lines; entry < list.lines + list.n; entry++) {
        if (entry->to.kind == LEADS_TO_FUNCTION) {
            station_put_row(
                page, (struct station_row){STATION_PATH(page, "services/errands/%s", entry->to.id),
                                           entry->icon, entry->label, entry->value});
        } else {
            station_put_entry(page, entry);
        }
    }
    station_end_rows(page);
    return station_end(page);
}

enum route_next offers_show_page(struct station_visit *page, const struct page *guide)
{
    const struct describer by = station_make_describer(page);
    const struct offer_news news = offers_read_news(page, guide->lists == PAGE_LIST_AMENITIES);
    const struct description whole = describe_page(&by, &news, guide).whole;
    const struct emergency *emergency = catalogue_find_emergency(by.catalogue, by.station->id);
    station_begin_description(page, &whole);
    if (emergency != nullptr && str_equal(emergency->page, guide->id)) {
        station_put_emergency_calls(page);
    }
    struct description elsewhere = {};
    if (guide->lists == PAGE_LIST_AMENITIES) {
        describe_facilities_elsewhere(&by, &elsewhere);
    }
    return offers_end(page, &whole, &elsewhere);
}
