#include "hub/web/station.h"

#include <string.h>

#include "base/str.h"
#include "core/staff/station_choice.h"
#include "hub/form/form.h"

#define STATION_COOKIE "yizhan_station"
#define AT_STATION COUNTER_LEDGER "/" LEDGER_AT_STATION

constexpr int STATION_COOKIE_S = 365 * DAY_S;

bool turn_chooses_station(const struct turn *turn)
{
    return turn->found == SESSION_IN &&
           station_choice_is_offered(store_catalogue(turn->store), &turn->member);
}

static const char *find_here(const struct turn *turn)
{
    const char *form = turn->request->form;
    const char *here = form != nullptr ? form_take_pasted(form, "here", false, turn->arena)
                                       : turn_query(turn, "here");
    return here != nullptr ? here : "";
}

static const char *find_in_cookie(const struct turn *turn)
{
    const char *cookies = turn->request->cookies;
    const char *at = cookies != nullptr ? strstr(cookies, STATION_COOKIE "=") : nullptr;
    at = at != nullptr ? at + strlen(STATION_COOKIE "=") : "";
    return arena_strndup(turn->arena, at, strcspn(at, ";"));
}

const char *turn_station(const struct turn *turn)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    if (turn->member.station[0] != '\0' || catalogue == nullptr) {
        return turn->member.station;
    }
    const char *const ids[] = {turn->station, find_here(turn), turn->session->station,
                               find_in_cookie(turn)};
    const struct station *station = nullptr;
    for (size_t i = 0; station == nullptr && i < sizeof ids / sizeof ids[0]; i++) {
        station = catalogue_find_station(catalogue, ids[i]);
    }
    station = station != nullptr ? station : station_find_oldest(turn->store, catalogue);
    return station != nullptr ? arena_strdup(turn->arena, station->id) : "";
}

const char *turn_query_station(const struct turn *turn, const char *station)
{
    return turn_chooses_station(turn) ? arena_printf(turn->arena, "?station=%s", station) : "";
}

void station_follow_request(struct turn *turn)
{
    const char *path = turn->request->path;
    if (str_starts(path, AT_STATION)) {
        path += strlen(AT_STATION);
        (void)str_copy(turn->station, sizeof turn->station,
                       arena_strndup(turn->arena, path, strcspn(path, "/")));
    }
    station_remember(turn);
}

void station_remember(struct turn *turn)
{
    if (turn->found == SESSION_IN && !turn->request->is_by_itself) {
        const char *station = arena_strdup(turn->arena, turn_station(turn));
        (void)str_copy(turn->session->station, sizeof turn->session->station, station);
    }
}

const char *station_link_page(const struct turn *turn, const char *path, const char *station)
{
    /* These two pages show all stations, so the link omits the station, which they would take as a
     * filter. */
    bool shows_all = str_equal(path, "/requests") || str_equal(path, "/figures");
    return arena_printf(turn->arena, COUNTER_ROOT "%s%s", path,
                        shows_all ? "" : turn_query_station(turn, station));
}

enum counter_next station_take_switch(struct turn *turn)
{
    const char *to = turn_query(turn, "to"), *station = turn_station(turn);
    bool is_page = to != nullptr && to[0] == '/' &&
                   to[strspn(to, "abcdefghijklmnopqrstuvwxyz0123456789-_/")] == '\0';
    if (turn_chooses_station(turn)) {
        turn->answer->cookie = arena_printf(
            turn->arena, "%s; Max-Age=%d",
            counter_set_cookie(turn->arena, STATION_COOKIE, station, turn->request->is_secure),
            STATION_COOKIE_S);
    }
    counter_redirect(turn->answer, station_link_page(turn, is_page ? to : "", station));
    return COUNTER_ANSWERS;
}
