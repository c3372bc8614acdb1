/* The pages for a ticket that the hub does not have. */
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/results.h"
#include "core/store/records/heard.h"
#include "core/store/records/ticket_refusal.h"
#include "hub/public/ticket/parts.h"
#include "service/public/station_pages.h"

constexpr int SHOWN = 200;
constexpr int NOT_FOUND = 404;
constexpr int REFUSED = 409;
constexpr int GONE = 410;

static void begin_page(struct public_visit *visit, enum msg title, const char *hint)
{
    struct html *html = &visit->html;
    public_page_begin(visit, &(struct public_head){.title = html_say(html, title),
                                                   .is_personal = title != MSG_PAGE_UNKNOWN});
    html_write(html, "<div class=\"card\"><div class=\"body stack\"><p>%s</p></div></div>\n", hint);
}

enum route_next ticket_write_unknown(struct public_visit *visit)
{
    begin_page(visit, MSG_PAGE_UNKNOWN, html_say(&visit->html, MSG_PAGE_UNKNOWN_HINT));
    public_put_loss(visit);
    return public_page_end(visit, NOT_FOUND);
}

static enum route_next write_of_kiosk(struct ticket_work *work, int64_t enrolment)
{
    struct public_visit *visit = &work->visit;
    enum reason refusal = ticket_find_refusal(visit->html.store, work->ticket.number);
    const struct catalogue *catalogue = store_catalogue(visit->html.store);
    struct kiosk_row kiosk;
    if (catalogue != nullptr && query_kiosk_by_number(visit->html.store, enrolment, &kiosk)) {
        visit->station = catalogue_find_station(catalogue, kiosk.station);
    }
    if (refusal != REASON_NONE) {
        begin_page(visit, MSG_RESULT_REFUSED, ticket_say_refusal(visit->html.lang, refusal));
        ticket_put_seen(work, heard_find_news(visit->html.store, work->ticket.number));
    } else {
        begin_page(visit, MSG_PAGE_ON_ITS_WAY, html_say(&visit->html, MSG_PAGE_ON_ITS_WAY_HINT));
    }
    public_put_contact(visit);
    return public_page_end(visit, visit->is_post ? REFUSED : SHOWN);
}

static void put_station(struct public_visit *visit, const struct station *station)
{
    struct html *html = &visit->html;
    const char *phone =
        presence_find(store_catalogue(html->store), station, html->now).phone.number;
    const char *home = arena_printf(html->arena, STATION_PAGES_PATH "%s", station->id);
    html_card_begin(html, (struct web_card){.title = text_in(station->name, html->lang)});
    html_write(html, "<ul class=\"rows\">");
    if (visit->is_on) {
        html_write(html, "<li>%s<a class=\"open grow\" href=\"%s\">%s</a>%s</li>",
                   markup_icon(html, "home"), public_link(visit, home),
                   html_say(html, MSG_PHONES_STATION_PAGES),
                   markup_icon_as(html, "next", "i caret"));
    }
    if (phone != nullptr && phone[0] != '\0') {
        html_write(html,
                   "<li>%s<a class=\"open grow\" href=\"tel:%s\">%s "
                   "<span class=\"whole\">%s</span></a></li>",
                   markup_icon(html, "phone"), phone, html_say(html, MSG_PHONES_CALL), phone);
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

/* Writes the page for a ticket that was lost when the hub was restored from a backup. The link's
 * signed token does not say which station the ticket was for, so the page lists all stations. */
static enum route_next write_lost(struct public_visit *visit, enum ticket_kind kind)
{
    const struct catalogue *catalogue = store_catalogue(visit->html.store);
    begin_page(visit, MSG_PAGE_LOST,
               html_say(&visit->html,
                        kind == TICKET_BOOKING ? MSG_PAGE_LOST_BOOKING : MSG_PAGE_LOST_REQUEST));
    for (size_t i = 0; catalogue != nullptr && i < catalogue->stations_len; i++) {
        put_station(visit, &catalogue->stations[i]);
    }
    return public_page_end(visit, GONE);
}

/* Writes the page for an unknown ticket. A kiosk's ticket may still arrive, because kiosks resend
 * theirs after a restore. One that the hub itself issued is lost, because nobody has a copy. */
enum route_next ticket_write_absent(struct ticket_work *work)
{
    const struct public_ticket *ticket = &work->ticket;
    int64_t enrolment = number_enrolment(ticket->number);
    struct ticket said;
    return enrolment != NUMBER_OF_HUB ||
                   ticket_verify(ticket->number, ticket->token, nullptr, &said) == PROOF_FORGED
               ? write_of_kiosk(work, enrolment)
               : write_lost(&work->visit, said.kind);
}
