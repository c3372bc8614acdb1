/* The links from the station's pages to the forms of hub/public/report. */
#include "core/i18n/msg/phone.h"
#include "features/requests/jot.h"
#include "hub/public/station/station.h"
#include "service/public/report_code.h"

bool station_can_take_forms(const struct station_visit *page)
{
    const struct html *html = &page->visit.html;
    const char *station = page->visit.station->id;
    char kiosk[KIOSK_ID_SIZE];
    struct report_origin origin;
    return report_code_check(html->store, page->visit.call->host->keys, station, html->now,
                             &origin) == REPORT_CODE_IN_FORCE &&
           jot_find_kiosk(html->store, station, kiosk);
}

const char *station_path_of_form(const struct station_visit *page, const struct request_kind *kind)
{
    const char *station = page->visit.station->id;
    return page->takes_forms && kind != nullptr && poster_offers(page->catalogue, kind, station)
               ? arena_printf(page->visit.html.arena, REPORT_PATH "%s/%s", station, kind->id)
               : nullptr;
}

/* Returns the path of the list of forms, or NULL if the station offers no report forms (with
 * `are_reports`) or no other forms (without). */
static const char *find_forms(const struct station_visit *page, bool are_reports)
{
    const char *station = page->visit.station->id;
    for (size_t i = 0; page->takes_forms && i < page->catalogue->requests_len; i++) {
        const struct request_kind *kind = &page->catalogue->requests[i];
        if (poster_offers(page->catalogue, kind, station) &&
            poster_is_report(kind) == are_reports) {
            return arena_printf(page->visit.html.arena, REPORT_PATH "%s", station);
        }
    }
    return nullptr;
}

const char *station_path_of_reports(const struct station_visit *page)
{
    return find_forms(page, true);
}

void station_put_form_rows(struct station_visit *page)
{
    const char *station = page->visit.station->id;
    const char *all = find_forms(page, false);
    if (all != nullptr) {
        station_put_row(page, (struct station_row){
                                  arena_printf(page->visit.html.arena, "%s#" REPORT_OTHERS_ID, all),
                                  "hand", html_say(&page->visit.html, MSG_STATION_PAGE_ASK),
                                  html_say(&page->visit.html, MSG_STATION_PAGE_ASK_LINE)});
    }
    const struct request_kind *message = catalogue_find_message(page->catalogue, station);
    const char *path = station_path_of_form(page, message);
    if (message != nullptr && path != nullptr) {
        station_put_row(page, (struct station_row){path, message->icon,
                                                   text_in(message->name, page->visit.html.lang),
                                                   nullptr});
    }
}
