#include "service/public/report_code.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/crypto/api_mac.h"
#include "core/crypto/ticket.h"
#include "features/riders/card.h"
#include "lib/db/db.h"
#include "service/public/station_pages.h"

constexpr int PART_LEN = POSTER_ID_SIZE - 1;

static bool take_part(const char *text, char out[POSTER_ID_SIZE])
{
    if (strspn(text, "0123456789abcdefABCDEF") != PART_LEN) {
        return false;
    }
    for (size_t i = 0; i < PART_LEN; i++) {
        out[i] = (char)tolower((unsigned char)text[i]);
    }
    return true;
}

bool report_code_parse(const char *text, struct report_code *out)
{
    *out = (struct report_code){};
    if (!take_part(text, out->id)) {
        return false;
    }
    const char *rest = text + PART_LEN;
    return rest[0] == '\0' ||
           (rest[0] == '.' && take_part(rest + 1, out->mac) && rest[1 + PART_LEN] == '\0');
}

void report_code_write(const struct report_code *code, char out[REPORT_CODE_SIZE])
{
    (void)snprintf(out, REPORT_CODE_SIZE, "%s%s%s", code->id, code->mac[0] != '\0' ? "." : "",
                   code->mac);
    for (char *at = out; *at != '\0'; at++) {
        *at = (char)toupper((unsigned char)*at);
    }
}

void report_code_sign(const struct hub_keys *keys, const char *poster, struct report_code *out)
{
    unsigned char mac[API_MAC_SIZE];
    api_mac(keys, (const char *const[]){"poster", poster, nullptr}, mac);
    (void)str_copy(out->id, sizeof out->id, poster);
    hex_encode(mac, sizeof mac, out->mac);
}

const char *report_code_make_link(struct store *store, const struct report_code *code,
                                  struct arena *arena)
{
    char url[META_VALUE_MAX], text[REPORT_CODE_SIZE];
    if (!store_setting_get(store, "public_url", url, sizeof url) || url[0] == '\0' ||
        str_equal(url, public_url_none)) {
        return nullptr;
    }
    report_code_write(code, text);
    return arena_printf(arena, "%s" REPORT_PATH "%s", url, text);
}

/* Verifies the signature in a poster's report code, in constant time. */
static bool is_signed(const struct hub_keys *keys, const struct report_code *code)
{
    struct report_code right;
    int difference = 0;
    report_code_sign(keys, code->id, &right);
    for (size_t i = 0; i < PART_LEN; i++) {
        difference |= right.mac[i] ^ code->mac[i];
    }
    return difference == 0;
}

/* Checks the report code of a rider's card, and fills *out. The rider's reports go to the station
 * whose kiosk made the card. */
static enum report_code_state check_card(struct store *store, instant now,
                                         struct report_origin *out)
{
    struct query *query = db_query(store_db(store),
                                   "SELECT k.station FROM card c JOIN op o ON o.n = c.op"
                                   " JOIN kiosk k ON k.id = o.kiosk WHERE c.id = ?1",
                                   "s", out->code.id);
    if (!query_next(query)) {
        return REPORT_CODE_UNKNOWN;
    }
    (void)str_copy(out->station, sizeof out->station, query_text(query, 0));
    query_end(query);
    return card_find(store, out->code.id, now) == CARD_IN_FORCE ? REPORT_CODE_IN_FORCE
                                                                : REPORT_CODE_ENDED;
}

static enum report_code_state check_station(struct store *store, const char *id,
                                            struct report_origin *out)
{
    const struct catalogue *catalogue = store_catalogue(store);
    const struct station *station =
        catalogue != nullptr ? catalogue_find_station(catalogue, id) : nullptr;
    if (station == nullptr || !station_page_is_offered(station, STATION_PAGE_SERVICES)) {
        return REPORT_CODE_UNKNOWN;
    }
    (void)str_copy(out->station, sizeof out->station, id);
    (void)str_copy(out->code.id, sizeof out->code.id, id);
    struct poster poster;
    return poster_find_at(store, id, "", &poster) ? REPORT_CODE_IN_FORCE : REPORT_CODE_ENDED;
}

enum report_code_state report_code_check(struct store *store, const struct hub_keys *keys,
                                         const char *text, instant now, struct report_origin *out)
{
    struct poster poster;
    *out = (struct report_origin){};
    if (!report_code_parse(text, &out->code)) {
        return check_station(store, text, out);
    }
    out->is_card = out->code.mac[0] == '\0';
    if (out->is_card) {
        return check_card(store, now, out);
    }
    if (!is_signed(keys, &out->code) || !poster_find(store, out->code.id, &poster)) {
        return REPORT_CODE_UNKNOWN;
    }
    (void)str_copy(out->station, sizeof out->station, poster.station);
    (void)str_copy(out->spot, sizeof out->spot, poster.spot);
    return poster.revoked_at == 0 ? REPORT_CODE_IN_FORCE : REPORT_CODE_ENDED;
}
