/* Tells a manager whether residents can send requests from their phones, and offers to make the
 * poster whose QR code lets them. */
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/setup.h"
#include "core/staff/administration.h"
#include "features/posters/poster.h"
#include "features/requests/jot.h"
#include "hub/web/frame.h"
#include "hub/web/setup/setup.h"
#include "service/public/switch.h"

#define POSTERS COUNTER_ROOT COUNTER_LEDGER "/" POSTERS_PATH

static void put_card(struct html *html, const char *link, enum msg name, enum msg line)
{
    html_card_begin(html, (struct web_card){html_say(html, MSG_SETUP_PHONES), .id = "phones",
                                            .classes = "next-steps"});
    html_write(html,
               "<ul class=\"rows\"><li>%s<div class=\"grow\">%s<small>%s</small></div>%s</li></ul>",
               markup_icon(html, "phone"),
               link != nullptr ? html_format(html, "<a class=\"open\" href=\"%s\">%s</a>", link,
                                             html_say(html, name))
                               : html_format(html, "<b>%s</b>", html_say(html, name)),
               html_say(html, line),
               link != nullptr ? markup_icon_as(html, "next", "i caret") : MARKUP(""));
    html_card_end(html);
}

void setup_put_phones(struct html *html, const char *station)
{
    struct poster poster;
    if (!poster_find_at(html->store, station, "", &poster)) {
        return;
    }
    if (public_switch_is_on(html->store)) {
        /* Forms on residents' phones work only once the station has a kiosk, because every request
         * is recorded under a kiosk's id. */
        char kiosk[KIOSK_ID_SIZE];
        bool takes_forms = jot_find_kiosk(html->store, station, kiosk);
        put_card(
            html,
            html_address(html->arena, POSTERS "/sheet/%s?of=home&station=%s", poster.id, station),
            MSG_POSTER_PRINT_HOME, takes_forms ? MSG_SETUP_PHONES_ON : MSG_POSTER_NO_KIOSK);
    } else {
        put_card(html, nullptr, MSG_SETUP_PHONES_OFF, MSG_SETUP_PHONES_OFF_LINE);
    }
}

/* Offers to make the QR poster that opens the station's pages on residents' phones. The offer is
 * skipped if a poster was ever made, because a manager who has revoked it has already decided. */
void setup_offer_phones(const struct turn *turn, struct html *html, const char *station)
{
    if (admin_may(&turn->member, station) && public_switch_is_on(html->store) &&
        catalogue_find_station(store_catalogue(html->store), station) != nullptr &&
        !poster_was_ever_made(html->store, station)) {
        put_card(html, html_address(html->arena, POSTERS "/new?station=%s", station),
                 MSG_SETUP_PHONES_OFFER, MSG_SETUP_PHONES_OFFER_LINE);
    }
}
