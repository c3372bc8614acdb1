/* Implements station_pages.h, and the staff page that lists the URLs of a station's phone pages, so
 * that staff can share them in residents' chat groups. */
#include "service/public/station_pages.h"

#include <string.h>

#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/say.h"
#include "core/pages/ledger.h"
#include "core/store/mechanism.h"
#include "features/requests/jot.h"
#include "features/wall/content.h"
#include "service/public/announcement.h"
#include "service/public/sent_codes.h"
#include "service/public/switch.h"

#define LEDGER_WORD "phone-pages"

const char *station_page_word(enum station_page page)
{
#define X(name, word) word,
    static const char *const words[] = {STATION_PAGE_LIST(X)};
#undef X
    return words[page];
}

bool station_page_is_offered(const struct station *station, enum station_page page)
{
    return (station->not_on_phone & 1U << page) == 0;
}

/* The setting public_url is in capitals for QR codes, but chat apps recognise links only in small
 * letters. The host is therefore lowered, and the path keeps its capitals. */
const char *station_page_link_home(struct store *store, const char *station, struct arena *arena)
{
    char url[META_VALUE_MAX];
    if (!store_setting_get(store, "public_url", url, sizeof url) || url[0] == '\0' ||
        str_equal(url, public_url_none)) {
        return nullptr;
    }
    int slashes = 0;
    for (char *at = url; *at != '\0' && slashes < 3; at++) {
        slashes += *at == '/';
        *at = (char)(*at >= 'A' && *at <= 'Z' ? *at - 'A' + 'a' : *at);
    }
    return arena_printf(arena, "%s" STATION_PAGES_PATH "%s", url, station);
}

static void add_walls(struct ledger_call *call, const char *home)
{
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_WALL); i++) {
        const struct wall *wall = &catalogue_walls(call->catalogue)[i];
        const struct page *page = catalogue_find_page(call->catalogue, wall->page);
        if (page != nullptr && catalogue_is_for(wall->station, call->station)) {
            ledger_fact(call, text_in(page->name, call->lang),
                        LP(call, "%s/walls/%s", home, wall->id));
        }
    }
}

/* An announcement has a line for each date, and a row has room for two. */
static const char *say_first_and_last(struct ledger_call *call, const char *dates)
{
    const char *first_end = strchr(dates, '\n'), *last = strrchr(dates, '\n');
    return last == nullptr ? dates
                           : LP(call, "%.*s %s %s", (int)(first_end - dates), dates,
                                last == first_end ? "·" : "…", last + 1);
}

/* A row leads to the page of hub/web/posters/event.c. */
static void add_events(struct ledger_call *call, const struct station *station)
{
    const struct announcer by = {call->store, station, call->lang, call->now, call->arena};
    size_t listed = 0;
    for (size_t i = 0; i < call->catalogue->series_len; i++) {
        const struct series *event = &call->catalogue->series[i];
        struct announcement told;
        if (!catalogue_is_for(event->station, call->station) ||
            !announcement_make(&by, event, &told)) {
            continue;
        }
        if (listed++ == 0) {
            ledger_heading(call, say(call, MSG_ANNOUNCE_EVENTS));
        }
        const char *when = say_first_and_last(call, told.event.lines[0].value);
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = LP(call, "event.%s", event->id),
                                               .icon = told.event.icon,
                                               .label = told.event.title,
                                               .line = told.link != nullptr
                                                           ? LP(call, "%s · %s", when, told.link)
                                                           : when,
                                               .go = LP(call, LEDGER_WORD "/event/%s", event->id),
                                               .is_for_browser = true});
    }
}

static bool is_available(struct ledger_call *call)
{
    return call->keys != nullptr && public_switch_is_on(call->store);
}

static enum msg explain_no_codes(enum code_supply codes)
{
    switch (codes) {
    case CODES_NO_CHANNEL:
        return MSG_STATION_LINKS_NO_CHANNEL;
    case CODES_FAILING:
        return MSG_STATION_LINKS_FAILING;
    default:
        return MSG_STATION_LINKS_USED_UP;
    }
}

static bool show(struct ledger_call *call)
{
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    if (!is_available(call) || station == nullptr || call->args[0][0] != '\0') {
        return false;
    }
    const char *home = station_page_link_home(call->store, call->station, call->arena);
    ledger_title(call, say(call, MSG_STATION_LINKS_TITLE), say(call, MSG_STATION_LINKS_LINE));
    if (home == nullptr) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_STATION_LINKS_NO_ADDRESS), nullptr);
        add_events(call, station);
        return true;
    }
    char kiosk[KIOSK_ID_SIZE];
    if (!jot_find_kiosk(call->store, call->station, kiosk)) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_POSTER_NO_KIOSK), nullptr);
    }
    enum code_supply codes = sent_codes_find_supply(call->store, call->station, call->now);
    if (station->confirms_phones && codes != CODES_READY) {
        ledger_note(call, OUTLINE_CAUTION, say(call, explain_no_codes(codes)), nullptr);
    }
    ledger_fact(call, say(call, MSG_STATION_PAGE_HOME), home);
    for (enum station_page page = 0; page < STATION_PAGE_WALLS; page++) {
        if (station_page_is_offered(station, page)) {
            ledger_fact(call, text_word(call->lang, "station_page", station_page_word(page)),
                        LP(call, "%s/%s", home, station_page_word(page)));
        }
    }
    if (station_page_is_offered(station, STATION_PAGE_WALLS)) {
        add_walls(call, home);
    }
    if (station_page_is_offered(station, STATION_PAGE_ACTIVITIES) && codes != CODES_NO_CHANNEL) {
        ledger_fact(call, say(call, MSG_MINE_TITLE), LP(call, "%s/" STATION_MINE_WORD, home));
    }
    add_events(call, station);
    return true;
}

static void offer(struct ledger_call *call)
{
    if (is_available(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = LEDGER_WORD,
                                               .icon = "send",
                                               .label = say(call, MSG_STATION_LINKS_TITLE),
                                               .line = say(call, MSG_STATION_LINKS_LINE),
                                               .go = LEDGER_WORD});
    }
}

static const struct ledger ledger = {.word = LEDGER_WORD, .offer = offer, .show = show};
const struct mechanism mechanism_station_pages = {.ledger = &ledger};
