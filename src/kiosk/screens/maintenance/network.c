/* The network screen: why the hub is not reached, this kiosk's address, and the Wi-Fi networks to
 * choose from. A password is only ever drawn as stars. */
#include "kiosk/app/network.h"

#include <string.h>

#include "base/str.h"
#include "base/wipe.h"
#include "core/i18n/msg/devices.h"
#include "kiosk/app/wifi_code.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/maintenance/entrance.h"
#include "service/sync/client.h"

/* The refs of the pages with a keyboard. Their location's arg is an enum key_case. */
#define PAGE_NAME "name"
#define PAGE_PASSWORD "password"

constexpr int SIGNAL_STRONG = 60;
constexpr int SIGNAL_FAIR = 35;

void network_make_door(const struct canvas *canvas, struct row *out)
{
    struct button *button = arena_alloc(canvas->arena, sizeof *button);
    *button = (struct button){.tap = {.id = "machine.network",
                                      .action = {ACT_GO, SCREEN_NETWORK, ""},
                                      .about = T(canvas, MSG_NETWORK_TITLE)},
                              .label = T(canvas, MSG_NETWORK_OPEN),
                              .size = BUTTON_INLINE};
    *out = (struct row){.mark = "wifi",
                        .title = T(canvas, MSG_NETWORK_TITLE),
                        .line = T(canvas, MSG_NETWORK_ABOUT),
                        .button = button};
}

/* ---- the state of the network ---- */

struct words {
    enum tone tone;
    /* the message to show, and the advice for fixing the problem; remedy is 0 if there is nothing
     * to do */
    enum msg says, remedy;
};

static void put_banner(struct column *column, enum tone tone, const char *says, enum msg remedy)
{
    const char *icon = "alert";
    if (tone == TONE_GOOD) {
        icon = "check";
    } else if (tone == TONE_BLUE) {
        icon = "info";
    }
    column_banner(column, &(struct banner){tone, icon, says,
                                           remedy != 0 ? T(column->canvas, remedy) : nullptr});
    column_space(column);
}

static void put_diagnosis(const struct canvas *canvas, struct column *column)
{
    static const struct words of[] = {
        [DIAGNOSIS_WAITING] = {TONE_BLUE, MSG_NETWORK_LOOKING, 0},
        [DIAGNOSIS_REACHED] = {TONE_GOOD, MSG_NETWORK_HUB_REACHED, 0},
        [DIAGNOSIS_ALONE] = {TONE_BLUE, MSG_NETWORK_HUB_ALONE, 0},
        [DIAGNOSIS_NO_LINK] = {TONE_RED, MSG_NETWORK_HUB_NO_LINK, MSG_NETWORK_HUB_NO_LINK_DO},
        [DIAGNOSIS_NO_ADDRESS] = {TONE_RED, MSG_NETWORK_HUB_NO_ADDRESS,
                                  MSG_NETWORK_HUB_NO_ADDRESS_DO},
        [DIAGNOSIS_NAME] = {TONE_RED, MSG_NETWORK_HUB_NAME, MSG_NETWORK_HUB_NAME_DO},
        [DIAGNOSIS_ROUTE] = {TONE_RED, MSG_NETWORK_HUB_ROUTE, MSG_NETWORK_HUB_ROUTE_DO},
        [DIAGNOSIS_REFUSED] = {TONE_RED, MSG_NETWORK_HUB_REFUSED, MSG_NETWORK_HUB_REFUSED_DO},
        [DIAGNOSIS_SILENT] = {TONE_RED, MSG_NETWORK_HUB_SILENT, MSG_NETWORK_HUB_SILENT_DO},
        [DIAGNOSIS_CERTIFICATE] = {TONE_RED, MSG_NETWORK_HUB_CERTIFICATE,
                                   MSG_NETWORK_HUB_CERTIFICATE_DO},
        [DIAGNOSIS_CLOCK] = {TONE_RED, MSG_NETWORK_HUB_CLOCK, MSG_NETWORK_HUB_CLOCK_DO},
        [DIAGNOSIS_UNTOLD] = {TONE_BLUE, MSG_NETWORK_HUB_UNTOLD, MSG_NETWORK_HUB_UNTOLD_DO},
        [DIAGNOSIS_OF_HUB] = {TONE_YELLOW, 0, 0},
    };
    const struct link_news *link = &canvas->app->link;
    struct words words = of[network_diagnose(canvas->app)];
    if (words.says == 0 && link->is_refused) {
        words.says = MSG_MACHINE_HUB_REFUSED;
    } else if (words.says == 0) {
        words.says = link->has_content && link->problem == SYNC_OK ? MSG_ENROLL_TRYING
                                                                   : entrance_words(link);
    }
    put_banner(column, words.tone, T(canvas, words.says), words.remedy);
}

static void put_result(const struct canvas *canvas, struct column *column)
{
    static const struct words of[] = {
        [JOIN_UNDER_WAY] = {TONE_BLUE, MSG_NETWORK_JOINING, MSG_NETWORK_JOINING_DO},
        [JOIN_DONE] = {TONE_GOOD, MSG_NETWORK_JOINED, MSG_NETWORK_JOINED_DO},
        [JOIN_WRONG_PASSWORD] = {TONE_RED, MSG_NETWORK_WRONG_PASSWORD,
                                 MSG_NETWORK_WRONG_PASSWORD_DO},
        [JOIN_NOT_FOUND] = {TONE_RED, MSG_NETWORK_NOT_FOUND, MSG_NETWORK_NOT_FOUND_TYPED_DO},
        [JOIN_NO_ADDRESS] = {TONE_RED, MSG_NETWORK_NO_LEASE, MSG_NETWORK_NO_LEASE_DO},
        [JOIN_FAILED] = {TONE_RED, MSG_NETWORK_FAILED, MSG_NETWORK_FAILED_DO},
        [JOIN_BAD_CODE] = {TONE_RED, MSG_NETWORK_BAD_CODE, MSG_NETWORK_BAD_CODE_DO},
        [JOIN_ENTERPRISE] = {TONE_RED, MSG_NETWORK_ENTERPRISE, MSG_NETWORK_ENTERPRISE_DO},
        [JOIN_WEP] = {TONE_RED, MSG_NETWORK_WEP, MSG_NETWORK_WEP_DO},
        [JOIN_UNPROTECTED] = {TONE_RED, MSG_NETWORK_UNPROTECTED, MSG_NETWORK_UNPROTECTED_DO},
    };
    const struct network *network = &canvas->app->network;
    const struct wifi_network *connected = network_connected(canvas->app);
    bool is_connected =
        connected != nullptr && str_equal(connected->name.ssid, network->tried.ssid);
    if (network->result == JOIN_NONE || (network->result == JOIN_DONE && !is_connected)) {
        return;
    }
    struct words words = of[network->result];
    if (network->result == JOIN_NOT_FOUND && network->is_scanned) {
        words.remedy = MSG_NETWORK_NOT_FOUND_DO;
    }
    bool is_nameless = network->result == JOIN_NOT_FOUND || network->result == JOIN_BAD_CODE ||
                       network->result == JOIN_ENTERPRISE || network->result == JOIN_WEP;
    put_banner(column, words.tone,
               is_nameless ? T(canvas, words.says) : TF(canvas, words.says, network->tried.shown),
               words.remedy);
}

static void put_facts(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct network_news *news = &app->network.news;
    const struct wifi_network *connected = network_connected(app);
    enum diagnosis diagnosis = network_diagnose(app);
    const char *addresses[NETWORK_ADDRESSES_MAX];
    struct fact facts[4];
    size_t n = 0;
    for (size_t i = 0; i < news->addresses_len; i++) {
        const struct network_address *address = &news->addresses[i];
        addresses[i] = TF(canvas, address->is_wifi ? MSG_NETWORK_BY_WIFI : MSG_NETWORK_BY_CABLE,
                          address->text);
    }
    facts[n++] = (struct fact){
        .label = T(canvas, MSG_NETWORK_ADDRESS),
        .value = news->addresses_len == 0
                     ? T(canvas, MSG_NETWORK_ADDRESS_NONE)
                     : text_join(canvas->arena, canvas->lang, addresses, news->addresses_len)};
    if (news->wifi == WIFI_READY) {
        facts[n++] = (struct fact){
            .label = T(canvas, MSG_NETWORK_WIFI),
            .value = connected != nullptr ? TF(canvas, MSG_NETWORK_WIFI_ON, connected->name.shown)
                                          : T(canvas, MSG_NETWORK_WIFI_OFF)};
    }
    if (app->link.address[0] != '\0') {
        facts[n++] =
            (struct fact){.label = T(canvas, MSG_NETWORK_HUB_ADDRESS), .value = app->link.address};
    }
    if (diagnosis == DIAGNOSIS_CERTIFICATE || diagnosis == DIAGNOSIS_CLOCK) {
        const char *date = text_date_year(canvas->arena, canvas->lang, app->setup.now);
        facts[n++] =
            (struct fact){.label = T(canvas, MSG_NETWORK_CLOCK),
                          .value = arena_printf(canvas->arena, "%s %s", date,
                                                text_clock(canvas->arena, app->setup.now))};
    }
    column_facts(column, FACTS_TIGHT, facts, n);
    column_space(column);
}

/* ---- the list ---- */

/* Returns a hash of the network's name. A tap identifies its network by this hash instead of an
 * index, because the list can be replaced while a finger is down. */
static int64_t name_number(const struct wifi_name *name)
{
    uint64_t hash = UINT64_C(14695981039346656037);
    for (const char *at = name->ssid; *at != '\0'; at++) {
        hash = (hash ^ (unsigned char)*at) * UINT64_C(1099511628211);
    }
    return (int64_t)(hash >> 1);
}

static enum msg name_signal(const struct wifi_network *one)
{
    if (one->signal >= SIGNAL_STRONG) {
        return MSG_NETWORK_SIGNAL_STRONG;
    }
    return one->signal >= SIGNAL_FAIR ? MSG_NETWORK_SIGNAL_FAIR : MSG_NETWORK_SIGNAL_WEAK;
}

static enum msg name_security(const struct wifi_network *one)
{
    if (one->security == WIFI_OPEN) {
        return MSG_NETWORK_IS_OPEN;
    }
    return one->security >= WIFI_WEP ? MSG_NETWORK_IS_UNSUPPORTED : MSG_NETWORK_IS_LOCKED;
}

static struct row wifi_row(const struct canvas *canvas, const struct wifi_network *one, size_t i)
{
    const struct wifi_network *connected = network_connected(canvas->app);
    const char *parts[] = {T(canvas, name_signal(one)), T(canvas, name_security(one))};
    struct row row = {.tap = {.id = arena_printf(canvas->arena, "network.%zu", i + 1),
                              .action = {ACT_CHOOSE, name_number(&one->name), nullptr}},
                      .icon = "wifi",
                      .title = one->name.shown,
                      .line = text_join(canvas->arena, canvas->lang, parts, 2),
                      .end = ROW_CHEVRON};
    if (connected != nullptr && str_equal(connected->name.ssid, one->name.ssid)) {
        row.tag = (struct tag){.label = T(canvas, MSG_NETWORK_IN_USE), .tone = TONE_GOOD};
    }
    return row;
}

static void put_note(const struct canvas *canvas, struct column *column, enum msg words)
{
    column_text(column, &(struct text_block){.utf8 = T(canvas, words),
                                             .type = TYPE_BODY,
                                             .role = ROLE_TEXT,
                                             .back = canvas->app->style.bg});
    column_space(column);
}

static bool is_searching(const struct network *network)
{
    return network->wants_list || network->is_listing;
}

static void put_list(const struct canvas *canvas, struct column *column)
{
    const struct network *network = &canvas->app->network;
    struct row *rows = arena_array(canvas->arena, network->listed_len + 1, sizeof *rows);
    for (size_t i = 0; i < network->listed_len; i++) {
        rows[i] = wifi_row(canvas, &network->listed[i], i);
    }
    rows[network->listed_len] =
        (struct row){.tap = {.id = "network.other", .action = {.kind = ACT_WRITE}},
                     .icon = "keyboard",
                     .title = T(canvas, MSG_NETWORK_OTHER),
                     .line = T(canvas, MSG_NETWORK_OTHER_LINE),
                     .end = ROW_CHEVRON};
    put_note(canvas, column,
             network->listed_len == 0 && !is_searching(network) ? MSG_NETWORK_NONE_FOUND
                                                                : MSG_NETWORK_CHOOSE_HINT);
    column_section(column, T(canvas, MSG_NETWORK_CHOOSE), nullptr);
    column_rows(column, rows, network->listed_len + 1);
}

static bool can_choose(const struct app *app)
{
    return network_may_change(app) && app->network.news.wifi == WIFI_READY &&
           app->network.result != JOIN_UNDER_WAY;
}

static void put_overview(const struct canvas *canvas, struct column *column)
{
    static const enum msg unusable[WIFI_READY] = {[WIFI_NO_HELPER] = MSG_NETWORK_NO_HELPER,
                                                  [WIFI_NO_MANAGER] = MSG_NETWORK_NO_MANAGER,
                                                  [WIFI_NO_CARD] = MSG_NETWORK_NO_CARD,
                                                  [WIFI_UNMANAGED] = MSG_NETWORK_UNMANAGED,
                                                  [WIFI_RADIO_OFF] = MSG_NETWORK_RADIO_OFF};
    const struct app *app = canvas->app;
    const struct network *network = &app->network;
    bool is_unusable = network->has_news && network->news.wifi != WIFI_READY;
    column_title(column, T(canvas, MSG_NETWORK_TITLE), nullptr);
    column_content(column);
    column_space(column);
    if (!is_unusable || network->result == JOIN_UNDER_WAY) {
        put_result(canvas, column);
    }
    if (network->result == JOIN_UNDER_WAY) {
        /* Show no diagnosis during a join, because the earlier connection is down meanwhile. */
        return;
    }
    put_diagnosis(canvas, column);
    if (!network->has_news) {
        return;
    }
    put_facts(canvas, column);
    if (is_unusable) {
        put_banner(column, TONE_YELLOW, T(canvas, unusable[network->news.wifi]),
                   network->news.addresses_len == 0 ? MSG_NETWORK_UNUSABLE_DO : 0);
    } else if (can_choose(app)) {
        put_list(canvas, column);
    } else {
        put_note(canvas, column, MSG_NETWORK_MANAGER_ONLY);
    }
}

static void view_overview(const struct app *app, struct canvas *canvas)
{
    bool is_busy = is_searching(&app->network);
    struct box rest = chrome_begin(canvas);
    struct button search = {.tap = {.id = "network.search", .action = {.kind = ACT_TRY}},
                            .label =
                                T(canvas, is_busy ? MSG_NETWORK_SEARCHING : MSG_NETWORK_SEARCH),
                            .icon = "search"};
    chrome_bottom(canvas, &rest, &search, can_choose(app) ? 1 : 0);
    chrome_column(canvas, rest, "list.network", T(canvas, MSG_NETWORK_TITLE), put_overview);
}

/* ---- typing ---- */

static bool is_on_page(const struct app *app, const char *page)
{
    return str_equal(app_location(app)->ref, page) && network_may_change(app);
}

/* Returns whether the typed name or password is complete. A hidden network may have an empty
 * password, because it is not known whether it needs one. */
static bool is_complete(const struct app *app)
{
    const struct wifi_join *draft = &app->network.draft;
    if (is_on_page(app, PAGE_NAME)) {
        return draft->name.ssid[0] != '\0';
    }
    return wifi_password_is_valid(draft->security, draft->password) ||
           (draft->is_hidden && draft->password[0] == '\0');
}

static struct input password_input(const struct canvas *canvas)
{
    const struct wifi_join *draft = &canvas->app->network.draft;
    size_t len = strlen(draft->password);
    enum msg when_empty =
        draft->is_hidden ? MSG_NETWORK_PASSWORD_OPTIONAL : MSG_NETWORK_PASSWORD_HINT;
    return (struct input){
        .tap = {.id = "field.wifi-password", .secrecy = SECRECY_VALUE},
        .name = T(canvas, MSG_NETWORK_PASSWORD),
        .text = arena_printf(canvas->arena, "%.*s", (int)len, "************"),
        .hint = len > 0 ? TF(canvas, MSG_NETWORK_PASSWORD_COUNT, TN(canvas, (int64_t)len))
                        : T(canvas, when_empty),
        .is_trailing_hint = true};
}

static void put_field(const struct canvas *canvas, struct column *column)
{
    static const struct {
        const char *id;
        enum msg label;
    } sets[] = {[KEYS_LOWER] = {"keys.lower", MSG_NETWORK_KEYS_LOWER},
                [KEYS_UPPER] = {"keys.upper", MSG_NETWORK_KEYS_UPPER},
                [KEYS_SIGNS] = {"keys.signs", MSG_NETWORK_KEYS_SIGNS}};
    enum { SETS = sizeof sets / sizeof sets[0] };
    const struct app *app = canvas->app;
    const char *name = app->network.draft.name.shown;
    bool is_name = is_on_page(app, PAGE_NAME);
    struct input input = is_name ? (struct input){.tap = {.id = "field.wifi-name"},
                                                  .name = T(canvas, MSG_NETWORK_NAME),
                                                  .text = name}
                                 : password_input(canvas);
    input.tap.action = (struct action){ACT_FOCUS, 0, ""};
    input.focus = FIELD_CURSOR;
    struct chip chips[SETS];
    for (int i = 0; i < SETS; i++) {
        chips[i] =
            (struct chip){.tap = {.id = sets[i].id,
                                  .action = {ACT_SHOW, i, nullptr},
                                  .state = app_location(app)->arg == i ? TAP_CHOSEN : TAP_NORMAL},
                          .label = T(canvas, sets[i].label)};
    }
    column_title(column, input.name, is_name ? nullptr : name);
    column_space(column);
    column_put(column, input_field, &input);
    column_space(column);
    column_chips(column, chips, SETS);
}

static void view(const struct app *app, struct canvas *canvas)
{
    if (!is_on_page(app, PAGE_NAME) && !is_on_page(app, PAGE_PASSWORD)) {
        view_overview(app, canvas);
        return;
    }
    canvas->has_keys = true;
    struct box rest = chrome_begin(canvas);
    chrome_bottom(canvas, &rest, nullptr, 0);
    chrome_keyboard(canvas, &rest, (enum key_case)app_location(app)->arg, is_complete(app));
    chrome_column(canvas, rest, "list.network", T(canvas, MSG_NETWORK_TITLE), put_field);
}

static void join(struct app *app)
{
    app_forget(app, SCREEN_NETWORK);
    app_go(app, SCREEN_NETWORK, "");
    app->network.is_scanned = false;
    network_join(app);
}

static void finish_page(struct app *app)
{
    struct wifi_join *draft = &app->network.draft;
    if (is_on_page(app, PAGE_NAME)) {
        app_go(app, SCREEN_NETWORK, PAGE_PASSWORD);
        return;
    }
    if (draft->password[0] == '\0') {
        draft->security = WIFI_OPEN;
    }
    join(app);
}

static void key(struct app *app, uint32_t code, [[maybe_unused]] struct effects *effects)
{
    struct wifi_join *draft = &app->network.draft;
    if (!is_on_page(app, PAGE_NAME) && !is_on_page(app, PAGE_PASSWORD)) {
        return;
    }
    if (code == KEY_DONE || code == EVENT_KEY_ENTER) {
        if (is_complete(app)) {
            finish_page(app);
        }
    } else if (is_on_page(app, PAGE_NAME)) {
        text_type(draft->name.ssid, sizeof draft->name.ssid, WIFI_SSID_MAX, code);
        /* Reject a name that is really a Wi-Fi QR code. A scanner that sends no Enter would type
         * the whole code here, including the password. */
        if (wifi_code_is_meant(draft->name.ssid)) {
            draft->name.ssid[0] = '\0';
            app_back(app);
            app->network.result = JOIN_BAD_CODE;
        }
        (void)str_copy(draft->name.shown, sizeof draft->name.shown, draft->name.ssid);
    } else if (code <= '~') {
        text_type(draft->password, sizeof draft->password, WIFI_PASSWORD_MAX, code);
    }
}

/* Prepares network->draft for joining the chosen network. If a scanned Wi-Fi code named a network
 * that was not found, its password is kept for the chosen one. */
static void begin_draft(struct network *network, const struct wifi_network *chosen, bool is_hidden)
{
    if (!network->is_scanned || chosen->security == WIFI_OPEN) {
        wipe_memory(network->draft.password, sizeof network->draft.password);
    }
    wipe_memory(&network->draft.other, sizeof network->draft.other);
    network->draft.name = chosen->name;
    network->draft.security = chosen->security;
    network->draft.is_hidden = is_hidden;
    network->result = JOIN_NONE;
}

static void choose(struct app *app, const struct wifi_network *chosen)
{
    struct network *network = &app->network;
    if (chosen->security >= WIFI_WEP) {
        network->result = chosen->security == WIFI_WEP ? JOIN_WEP : JOIN_ENTERPRISE;
        app_location_mutable(app)->page = 0;
        return;
    }
    begin_draft(network, chosen, false);
    if (chosen->security == WIFI_OPEN) {
        join(app);
    } else {
        app_go(app, SCREEN_NETWORK, PAGE_PASSWORD);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    struct network *network = &app->network;
    switch ((enum action_kind)action->kind) {
    case ACT_KEY:
        key(app, (uint32_t)action->arg, effects);
        return true;
    case ACT_SHOW:
        app_location_mutable(app)->arg = (int)action->arg;
        return true;
    case ACT_TRY:
        network->wants_list = !network->is_listing;
        return true;
    case ACT_WRITE:
        if (can_choose(app)) {
            begin_draft(network, &(struct wifi_network){.security = WIFI_WPA}, true);
            app_go(app, SCREEN_NETWORK, PAGE_NAME);
        }
        return true;
    case ACT_CHOOSE:
        for (size_t i = 0; i < network->listed_len && can_choose(app); i++) {
            if (name_number(&network->listed[i].name) == action->arg) {
                choose(app, &network->listed[i]);
            }
        }
        return true;
    default:
        return false;
    }
}

const struct screen screen_network = {.name = "network",
                                      .phase = SCREEN_OF_STAFF,
                                      .is_entering = true,
                                      .view = view,
                                      .act = act,
                                      .key = key};
