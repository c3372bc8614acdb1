#include "kiosk/app/network.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/wipe.h"
#include "kiosk/app/wifi_code.h"
#include "service/sync/client.h"

constexpr int LOOK_MS = 10 * 1000;
/* 1 November 2026, before this code was written. A clock that shows less has lost its battery. */
constexpr int EARLIEST_TIME = 1793491200;

static enum diagnosis diagnose_failure(const struct app *app)
{
    const struct link_news *link = &app->link;
    if (!link->is_enrolled && !link->has_token) {
        return DIAGNOSIS_UNTOLD;
    }
    if (link->problem == SYNC_UNPROVED) {
        bool is_behind = app->setup.has_lost_time || app->setup.now < EARLIEST_TIME;
        return is_behind ? DIAGNOSIS_CLOCK : DIAGNOSIS_CERTIFICATE;
    }
    if (link->problem != SYNC_UNREACHABLE) {
        return DIAGNOSIS_OF_HUB;
    }
    switch (link->failure) {
    case FAILURE_NAME:
        return DIAGNOSIS_NAME;
    case FAILURE_ROUTE:
        return DIAGNOSIS_ROUTE;
    case FAILURE_REFUSED:
        return DIAGNOSIS_REFUSED;
    default:
        return DIAGNOSIS_SILENT;
    }
}

enum diagnosis network_diagnose(const struct app *app)
{
    const struct network *network = &app->network;
    if (app->setup.is_alone && app->link.state == LINK_NONE) {
        return DIAGNOSIS_ALONE;
    }
    if (!network->has_news) {
        return DIAGNOSIS_WAITING;
    }
    /* Check the local link first, because the connection to the hub notices a pulled cable only
     * when its request times out. */
    if (network->news.addresses_len == 0 && !app->link.is_hub_local) {
        return network->news.has_link ? DIAGNOSIS_NO_ADDRESS : DIAGNOSIS_NO_LINK;
    }
    return app->link.state == LINK_ONLINE ? DIAGNOSIS_REACHED : diagnose_failure(app);
}

bool network_may_change(const struct app *app)
{
    if (app->setup.data_state == DATA_NEEDS_RESTORE) {
        return false; /* This kiosk only seems new, because its database cannot be read. */
    }
    /* Anybody may change a new kiosk's network, because nobody can sign in before the first sync. A
     * kiosk with a repaired database also lacks the content, but is not new: it already stands
     * among visitors. */
    bool is_new = !app->link.is_enrolled || (!app->link.has_content && !app->setup.is_alone &&
                                             app->setup.data_state == DATA_SOUND);
    return is_new || (staff_may(app, RIGHT_MACHINE, false) &&
                      app->visit.staff.clerk.member.role == MEMBER_HEAD);
}

const struct wifi_network *network_connected(const struct app *app)
{
    const struct network_news *news = &app->network.news;
    for (size_t i = 0; i < news->networks_len; i++) {
        if (news->networks[i].is_connected) {
            return &news->networks[i];
        }
    }
    return nullptr;
}

static bool is_joining(const struct network *network)
{
    return network->is_asking && network->sent.command == NETWORK_JOIN;
}

static void drop_draft(struct network *network)
{
    wipe_memory(&network->draft, sizeof network->draft);
    network->is_scanned = false;
}

static bool began_with(const struct network_request *request, const struct wifi_join *join)
{
    const struct wifi_join *sent = &request->join;
    bool is_other = request->is_second_try;
    return str_equal(is_other ? sent->other.name.ssid : sent->name.ssid, join->name.ssid) &&
           str_equal(is_other ? sent->other.password : sent->password, join->password);
}

void network_join(struct app *app)
{
    struct network *network = &app->network;
    if (!network_may_change(app)) {
        return;
    }
    /* Ignore a repeat of the join that is under way, because a scanner rereads a code for as long
     * as the phone is held under it. */
    network->wants_join = !is_joining(network) || !began_with(&network->sent, &network->draft);
    network->tried = network->wants_join ? network->draft.name : network->sent.join.name;
    network->result = JOIN_UNDER_WAY;
    app->is_stale = true;
}

void network_scan(struct app *app, const char *text)
{
    struct network *network = &app->network;
    if (!network_may_change(app)) {
        return;
    }
    app_forget(app, SCREEN_NETWORK);
    app_go(app, SCREEN_NETWORK, "");
    network->wants_join = false;
    network->result = wifi_code_parse(text, &network->draft);
    network->is_scanned = true;
    if (network->result == JOIN_NONE) {
        network_join(app);
    } else if (network->result != JOIN_NOT_FOUND) {
        drop_draft(network);
    }
}

static bool may_be_misread(const struct network_request *request, enum join_result result)
{
    const struct wifi_join *join = &request->join;
    if (request->is_second_try || join->other.name.ssid[0] == '\0') {
        return false;
    }
    if (!str_equal(join->name.ssid, join->other.name.ssid)) {
        return result == JOIN_NOT_FOUND;
    }
    /* A general failure also counts as a possibly wrong password, because a WPA3 router does not
     * always say that the password was wrong. */
    return (result == JOIN_WRONG_PASSWORD || result == JOIN_FAILED) &&
           !str_equal(join->password, join->other.password);
}

static void try_other_reading(struct app *app, struct effects *effects)
{
    struct network *network = &app->network;
    struct wifi_join *join = &network->sent.join;
    struct wifi_reading second = join->other;
    SCOPED_WIPE(second);
    join->other.name = join->name;
    memcpy(join->other.password, join->password, sizeof join->password);
    network->tried = join->name = second.name;
    memcpy(join->password, second.password, sizeof join->password);
    network->sent.is_second_try = app->is_stale = true;
    effects_add(effects, &(struct effect){.kind = EFFECT_NETWORK, .network = &network->sent});
}

static void take_news(struct app *app, const struct network_news *news, struct effects *effects)
{
    struct network *network = &app->network;
    if (!network->wants_join && may_be_misread(&network->sent, news->result)) {
        try_other_reading(app, effects);
        return;
    }
    bool is_cut_off = app->link.problem == SYNC_UNREACHABLE || app->link.problem == SYNC_UNPROVED ||
                      app->link.problem == SYNC_NO_HUB;
    bool has_moved = news->command == NETWORK_JOIN;
    if (has_moved || (is_cut_off && news->addresses_len > 0)) {
        effects_add(effects, &(struct effect){.kind = EFFECT_LINK_RETRY, .arg = has_moved});
    }
    network->is_asking = network->is_listing = false;
    wipe_memory(&network->sent, sizeof network->sent);
    if (!network->is_open) {
        return;
    }
    /* Search for networks when Wi-Fi has just become ready, because a newly plugged-in adapter has
     * not searched yet. */
    network->wants_list =
        network->wants_list || (news->command == NETWORK_STATUS && news->wifi == WIFI_READY &&
                                network->news.wifi != WIFI_READY && network_may_change(app));
    network->news = *news;
    network->has_news = app->is_stale = true;
    network->look_at_ms = app->setup.at_ms + LOOK_MS;
    if (news->command != NETWORK_STATUS) {
        memcpy(network->listed, news->networks, sizeof network->listed);
        network->listed_len = news->networks_len;
    }
    if (news->command == NETWORK_JOIN && !network->wants_join) {
        network->result = news->result;
        if (news->result != JOIN_NOT_FOUND || !network->is_scanned) {
            drop_draft(network);
        }
    }
}

static void ask(struct app *app, struct effects *effects)
{
    struct network *network = &app->network;
    if (network->wants_join) {
        network->sent = (struct network_request){.command = NETWORK_JOIN, .join = network->draft};
        network->wants_join = network->wants_list = false;
        if (!network->is_open) {
            drop_draft(network);
        }
    } else if (network->wants_list) {
        network->sent.command = NETWORK_LIST;
        network->wants_list = false;
        network->is_listing = true;
    } else if (app->setup.at_ms >= network->look_at_ms) {
        network->sent.command = NETWORK_STATUS;
    } else {
        return;
    }
    network->is_asking = true;
    effects_add(effects, &(struct effect){.kind = EFFECT_NETWORK, .network = &network->sent});
}

/* Wipes the network screen's state, except for the request that is under way and a join that waits
 * for it. The screen has already said that the kiosk is joining. */
static void close_screen(struct network *network)
{
    struct network_request sent = network->sent;
    SCOPED_WIPE(sent);
    struct wifi_join draft = network->draft;
    SCOPED_WIPE(draft);
    bool is_asking = network->is_asking, wants_join = network->wants_join;
    wipe_memory(network, sizeof *network);
    network->sent = sent;
    network->is_asking = is_asking;
    if (wants_join) {
        network->draft = draft;
        network->wants_join = true;
    }
}

void network_follow(struct app *app, const struct event *event, struct effects *effects)
{
    struct network *network = &app->network;
    bool is_open = app_is_on_trail(app, SCREEN_NETWORK);
    if (network->is_open && !is_open) {
        close_screen(network);
    }
    bool is_under_way = network->wants_join || is_joining(network);
    if (is_open && !network->is_open && is_under_way && network->result == JOIN_NONE) {
        network->result = JOIN_UNDER_WAY;
        network->tried = network->wants_join ? network->draft.name : network->sent.join.name;
    }
    network->is_open = is_open;
    if (event->kind == EVENT_NETWORK) {
        take_news(app, event->network, effects);
    }
    if ((is_open || network->wants_join) && !network->is_asking) {
        ask(app, effects);
    }
}

int64_t network_deadline_ms(const struct app *app)
{
    return app->network.is_open && !app->network.is_asking ? app->network.look_at_ms : INT64_MAX;
}
