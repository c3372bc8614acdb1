#include "kiosk/screens/maintenance/entrance.h"

#include "core/i18n/msg/common.h"
#include "core/i18n/msg/devices.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/written.h"
#include "kiosk/screens/emergency/sos.h"
#include "service/sync/client.h"

/* What everybody sees while visitors cannot use this terminal: until it belongs to a hub, while
 * that has no content for its station, while staff have taken it out of use, and once it is
 * retired. It goes on by itself. */

enum msg entrance_words(const struct link_news *link)
{
    switch ((enum sync_problem)link->problem) {
    case SYNC_TOKEN_BAD:
        return link->has_token ? MSG_ENROLL_TOKEN_BAD : MSG_ENROLL_NO_TOKEN;
    case SYNC_TOKEN_USED:
        return MSG_ENROLL_TOKEN_USED;
    case SYNC_TOKEN_EXPIRED:
        return MSG_ENROLL_TOKEN_EXPIRED;
    case SYNC_TOKEN_UNKNOWN:
        return MSG_ENROLL_TOKEN_UNKNOWN;
    case SYNC_OTHER_HUB:
        return MSG_ENROLL_OTHER_HUB;
    case SYNC_RETIRED:
        return MSG_ENROLL_RETIRED;
    case SYNC_VERSION:
        return MSG_ENROLL_VERSION;
    case SYNC_UNPROVED:
        return MSG_ENROLL_UNPROVED;
    case SYNC_UNREACHABLE:
        return MSG_ENROLL_UNREACHABLE;
    case SYNC_NO_HUB:
        return MSG_ENROLL_NO_HUB;
    default:
        break;
    }
    if (link->is_enrolled) {
        return MSG_ENROLL_FIRST_SYNC;
    }
    return link->has_token ? MSG_ENROLL_TRYING : MSG_ENROLL_NO_TOKEN;
}

/* It belongs to a hub, and is not in use for now. */
static bool is_paused(const struct app *app)
{
    return app->pause.is_on || (app->link.is_enrolled && app->link.has_content);
}

static void put_whom_to_ask(const struct canvas *canvas, struct column *column, const char *says)
{
    const struct app *app = canvas->app;
    struct desk_phone phone = {.number = ""};
    if (app->setup.catalogue) {
        phone = desk_phone(app);
    }
    column_gap(column, app->style.gap_px);
    column_text(column, &(struct text_block){.utf8 = says,
                                             .type = TYPE_TITLE,
                                             .face = FACE_BOLD,
                                             .role = ROLE_ALERT,
                                             .back = app->style.bg});
    column_gap(column, app->style.margin_px);
    if (phone.number[0] != '\0') {
        column_figure(column,
                      &(struct readout){.icon = "phone",
                                        .label = desk_phone_words(canvas, &phone, MSG_PAUSED_PHONE),
                                        .value = phone.number,
                                        .type = TYPE_CODE});
        written_put_number(canvas, column);
        column_space(column);
    }
}

/* A visitor who cannot read the screen may not look for the language button on a kiosk that seems
 * dead. */
static void put_other_language(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    enum lang other = canvas->lang == LANG_ZH ? LANG_EN : LANG_ZH;
    column_text(column, &(struct text_block){.utf8 = text_get(other, MSG_REMOTE_PAUSED_CALL),
                                             .type = TYPE_LEAD,
                                             .face = FACE_BOLD,
                                             .role = ROLE_TEXT,
                                             .back = app->style.bg});
    column_space(column);
}

static void put_pause(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    put_whom_to_ask(canvas, column,
                    app->pause.is_on ? pause_says(canvas, &app->pause)
                                     : T(canvas, MSG_PAUSED_NO_STATION));
    put_other_language(canvas, column);
    column_text(column, &(struct text_block){.utf8 = T(canvas, MSG_PAUSED_KEPT),
                                             .type = TYPE_LEAD,
                                             .role = ROLE_TEXT,
                                             .back = app->style.bg});
}

static void put_retired(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    put_whom_to_ask(canvas, column, T(canvas, MSG_RETIRED_ASK));
    column_section(column, T(canvas, MSG_REFUSED_STAFF), "");
    column_text(column, &(struct text_block){.utf8 = T(canvas, MSG_RETIRED_MEND),
                                             .type = TYPE_BODY,
                                             .role = ROLE_TEXT,
                                             .back = app->style.bg});
    if (app->link.pending > 0) {
        column_space(column);
        column_banner(
            column,
            &(struct banner){TONE_YELLOW, "clock",
                             TF(canvas, MSG_REFUSED_PENDING, TN(canvas, app->link.pending)), NULL});
    }
}

static bool is_damaged(const struct app *app)
{
    return app->setup.data_state == DATA_NEEDS_RESTORE ||
           (app->setup.data_state == DATA_REPAIRED && app->link.is_enrolled &&
            !app->link.has_content);
}

static void put_damage(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    bool is_repaired = app->setup.data_state == DATA_REPAIRED;
    put_whom_to_ask(canvas, column, T(canvas, MSG_RETIRED_ASK));
    column_text(column, &(struct text_block){.utf8 = T(canvas, MSG_DAMAGE_KEEP_SLIP),
                                             .type = TYPE_LEAD,
                                             .role = ROLE_TEXT,
                                             .back = app->style.bg});
    column_gap(column, 2 * app->style.margin_px);
    column_section(column, T(canvas, MSG_REFUSED_STAFF), "");
    column_banner(
        column,
        &(struct banner){TONE_RED, "alert",
                         T(canvas, is_repaired ? MSG_DAMAGE_REPAIRED : MSG_DAMAGE_RESTORE),
                         T(canvas, is_repaired ? MSG_DAMAGE_REPAIRED_DO : MSG_DAMAGE_RESTORE_DO)});
    if (app->link.pending > 0) {
        column_banner(
            column, &(struct banner){TONE_YELLOW, "clock",
                                     TF(canvas, MSG_DAMAGE_PENDING, TN(canvas, app->link.pending)),
                                     T(canvas, MSG_DAMAGE_PENDING_LINE)});
    }
}

static const char *help_for(const struct canvas *canvas, enum msg words)
{
    const char *address = canvas->app->link.address;
    bool is_of_address = words == MSG_ENROLL_UNREACHABLE || words == MSG_ENROLL_NO_HUB ||
                         words == MSG_ENROLL_OTHER_HUB || words == MSG_ENROLL_UNPROVED;
    if (is_of_address && address[0] != '\0') {
        return TF(canvas, MSG_ENROLL_ADDRESS_DO, address);
    }
    bool needs_code = words == MSG_ENROLL_NO_TOKEN || words == MSG_ENROLL_TOKEN_BAD ||
                      words == MSG_ENROLL_TOKEN_USED || words == MSG_ENROLL_TOKEN_EXPIRED ||
                      words == MSG_ENROLL_TOKEN_UNKNOWN;
    return T(canvas, needs_code ? MSG_ENROLL_NO_TOKEN_DO : MSG_ENROLL_HELP);
}

static void put_problem(const struct canvas *canvas, struct column *column)
{
    enum msg words = entrance_words(&canvas->app->link);
    bool is_first_step = words == MSG_ENROLL_NO_TOKEN;
    bool is_calm = is_first_step || words == MSG_ENROLL_TRYING || words == MSG_ENROLL_FIRST_SYNC;
    const char *icon = is_first_step ? "scan" : is_calm ? "clock" : "alert";
    column_banner(column, &(struct banner){is_calm ? TONE_BLUE : TONE_RED, icon, T(canvas, words),
                                           help_for(canvas, words)});
}

static void view_enroll(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    bool is_retired = app_is_retired(app);
    if (is_retired || is_paused(app) || is_damaged(app)) {
        const char *title = T(canvas, is_retired ? MSG_ENROLL_RETIRED : MSG_PAUSED_TITLE);
        struct button sos = sos_button(canvas);
        if (app_offers_help(app)) {
            chrome_bottom_plain(canvas, &rest, &sos, 1);
        } else if (app->style.orientation == PORTRAIT) {
            chrome_bottom_plain(canvas, &rest, NULL, 0); /* for the tools that stand there */
        }
        chrome_hero(canvas, &rest, &(struct page_hero){.title = title, .icon = "lock"});
        chrome_column(canvas, rest, "list.paused", title,
                      is_retired        ? put_retired
                      : is_damaged(app) ? put_damage
                                        : put_pause);
        return;
    }
    /* Whoever sets it up looks first whether all of it works. */
    struct button buttons[] = {
        {.tap = {.id = "enroll.network", .action = {ACT_GO, SCREEN_NETWORK, ""}},
         .label = T(canvas, MSG_NETWORK_TITLE),
         .icon = "wifi"},
        {.tap = {.id = "enroll.machine", .action = {ACT_GO, SCREEN_MACHINE, MACHINE_OF_ANYBODY}},
         .label = T(canvas, MSG_MACHINE_TITLE),
         .icon = "wrench"}};
    chrome_bottom_plain(canvas, &rest, buttons, 2);
    chrome_hero(
        canvas, &rest,
        &(struct page_hero){.title = T(canvas, MSG_ENROLL_TITLE),
                            .line = app->setup.station[0] != '\0' ? app->setup.station : NULL,
                            .icon = "key"});
    chrome_column(canvas, rest, "list.enroll", T(canvas, MSG_ENROLL_TITLE), put_problem);
}

const struct screen screen_enroll = {.name = "enroll", .phase = SCREEN_LOCKED, .view = view_enroll};
