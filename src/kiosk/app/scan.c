#include "kiosk/app/scan.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/str.h"
#include "base/utf8.h"
#include "base/wipe.h"
#include "core/crypto/badge.h"
#include "core/crypto/ticket.h"
#include "core/domain/code.h"
#include "features/lending/content.h"
#include "features/lending/label.h"
#include "features/riders/card_link.h"
#include "features/riders/confirmation.h"
#include "features/riders/content.h"
#include "kiosk/app/alert.h"
#include "kiosk/app/card.h"
#include "kiosk/app/network.h"
#include "kiosk/app/visit.h"
#include "kiosk/app/wifi_code.h"
#include "service/public/report_code.h"
#include "service/sync/client.h"

static void tell(struct app *app, enum scan_news news, const char *ref)
{
    if (app_location(app)->screen == SCREEN_SOS && alert_is_waited_for(app)) {
        return; /* The dialog would cover the phone numbers and the address. */
    }
    app->visit.scan.news = news;
    str_copy(app->visit.scan.ref, sizeof app->visit.scan.ref, ref);
    app->is_stale = true;
}

static bool has_draft(const struct app *app)
{
    return app->visit.draft.kind != DRAFT_NONE && app_location(app)->screen != SCREEN_RESULT;
}

static void go_to_holders_home(struct app *app)
{
    int parts = app->visit.rider.parts;
    if ((parts == 0 || (parts & CARD_OF_RIDER) != 0) && visit_has_menu(app, VISITOR_RIDER)) {
        app->visit.visitor = VISITOR_RIDER;
    } else if (app->visit.visitor == VISITOR_RIDER) {
        app->visit.visitor = visit_first(app);
    }
    staff_leave(app); /* whoever stands here now is somebody else */
    app_home(app);
    app_restyle(app);
}

/* ---- riders ---- */

static const struct station *station_of(const struct app *app)
{
    return app->setup.catalogue ? catalogue_find_station(app->setup.catalogue, app->setup.station)
                                : NULL;
}

bool rider_is_offered(const struct app *app)
{
    const struct station *station = station_of(app);
    return station && station->check_in.hours > 0;
}

void rider_make_card(struct app *app, struct effects *effects)
{
    struct intent intent = {.kind = OP_CARD, .card.parts = CARD_PHONE | CARD_OF_RIDER};
    (void)str_copy(intent.person.phone, sizeof intent.person.phone, app->visit.rider.phone);
    (void)snprintf(intent.person.json, sizeof intent.person.json, "{\"phone\":\"%s\"}",
                   app->visit.rider.phone);
    card_link_earlier(app, &intent.person);
    app_send(app, &intent, effects);
    wipe_memory(&intent.person, sizeof intent.person);
}

static void send_check_in(struct app *app, struct effects *effects)
{
    const struct station *station = station_of(app);
    struct intent intent = {.kind = OP_PRESENT, .present.has_card = app->visit.rider.has_card};
    if (station) {
        (void)str_copy(intent.present.grid, sizeof intent.present.grid, station->check_in.grid);
    }
    memcpy(intent.present.who, app->visit.rider.who, sizeof intent.present.who);
    app_send(app, &intent, effects);
}

void rider_check_in(struct app *app, struct effects *effects)
{
    bool was_checked_in = app->visit.rider.is_checked_in;
    if (!was_checked_in || app->visit.submission.intent.kind != OP_PRESENT) {
        send_check_in(app, effects);
    }
    if (app_location(app)->screen != SCREEN_CALL) { /* its hub takes nothing from it */
        app_go_final(app, SCREEN_PRESENT);
        app_location_mutable(app)->arg = was_checked_in; /* The next rider may have tapped. */
        rider_ask_reports(app, effects);
    }
}

void rider_submitted(struct app *app, const struct event *event, struct effects *effects)
{
    const struct submission *submission = &app->visit.submission;
    struct code code;
    enum op_kind kind = submission->intent.kind;
    if (submission->state != SUBMISSION_ANSWERED || submission->intent.id != event->answer->id) {
        return;
    }
    card_note_errand(app);
    if (kind == OP_PRESENT) {
        app->visit.rider.is_checked_in =
            app->visit.rider.has_card && submission->answer.status == OK;
    }
    if (kind != OP_CARD && kind != OP_CARD_ADD && kind != OP_CARD_END) {
        return;
    }
    if (submission->intent.is_whole && kind == OP_CARD_ADD) { /* She has put a ticket on it. */
        if (submission->answer.status == OK && submission->answer.verdict.code != VERDICT_REFUSED) {
            app_go_final(app, SCREEN_REPORTS);
        }
    } else if (kind == OP_CARD_END) {
        if (submission->answer.status == OK && submission->answer.verdict.code != VERDICT_REFUSED) {
            card_drop(app);
        }
        app_go_final(app, SCREEN_CARD_END);
        app_location_mutable(app)->arg = 1;
    } else if (submission_gives_slip(submission) && code_parse(submission->answer.qr, &code)) {
        card_drop(app);
        app_drop_page_slip(app, effects);
        draft_wipe(&app->visit.draft);
        wipe_memory(&app->visit.offer, sizeof app->visit.offer);
        if (!clerk_is_in(&app->visit.staff.clerk)) {
            card_take(app, &code);
        }
        wipe_memory(&code, sizeof code);
        app_go_final(app, SCREEN_CARD_MADE);
        submission_print(app, SLIP_FIRST, effects);
    } else if (kind == OP_CARD_ADD && submission->answer.verdict.reason != REASON_NO_CARD) {
        app_go_final(app, SCREEN_CARD_MADE);
    } else {
        app_go(app, SCREEN_CARD_MADE, ""); /* the number stays, so that back leads to it */
    }
}

static bool is_confirming_card(const struct app *app)
{
    const char *path = app->visit.staff.clerk.ledger.shown;
    return app_location(app)->screen == SCREEN_LEDGER &&
           (str_starts(path, CARD_CONFIRMATION_PATH) || str_starts(path, CARD_LINK_PATH));
}

/* The card answers the staff page's question, and does not sign the member out. */
static void enter_card(struct app *app, const struct code *code, struct effects *effects)
{
    struct ledger_clerk *ledger = &app->visit.staff.clerk.ledger;
    _Static_assert(sizeof ledger->entered >= CODE_SHOWN_SIZE, "the input holds a card's code");
    if (ledger->input == LEDGER_TEXT) {
        code_show(code, ledger->entered);
        app_screen(app)->key(app, EVENT_KEY_ENTER, effects);
        app->is_stale = true;
    }
}

/* The rider stays on the home screen, so his next errand costs no extra touch. */
static void check_in_by_scan(struct app *app, struct effects *effects)
{
    if (app->visit.rider.has_card && app->visit.visitor == VISITOR_RIDER && rider_is_offered(app) &&
        app_location(app)->screen == SCREEN_HOME && !app->link.is_refused) {
        send_check_in(app, effects);
        app->visit.rider.has_asked = app->link.state != LINK_OFFLINE;
        rider_ask_reports(app, effects);
        app_load(app);
    }
}

static void take_card(struct app *app, const struct code *code, struct effects *effects)
{
    /* She was asked to scan it again, so she stays on the service's page. */
    enum screen_id screen = app_location(app)->screen;
    bool stays =
        app->visit.rider.was_put_away && (screen == SCREEN_SERVICE || screen == SCREEN_REQUEST ||
                                          screen == SCREEN_SERIES || screen == SCREEN_SESSION);
    card_take(app, code);
    app->is_stale = true;
    if (app_location(app)->screen == SCREEN_SUPPLY_PHONE) {
        int is_for_other = app_location(app)->arg;
        app_back(app); /* instead of the number */
        app_location_mutable(app)->arg = is_for_other;
    }
    bool is_looking =
        app_location(app)->screen == SCREEN_TICKETS || app_location(app)->screen == SCREEN_REPORTS;
    if (is_looking && app->visit.rider.has_card) {
        app_forget(app, SCREEN_REPORTS);
        app_go(app, SCREEN_REPORTS, "");
    } else if (app->visit.rider.parts != 0 && has_draft(app)) {
        if (!app_screen(app)->takes_card && app_location(app)->screen != SCREEN_NOTE) {
            card_fill_draft(app);
        }
    } else if (!app_screen(app)->takes_card && !stays) {
        if (app->visit.rider.parts != 0 ||
            (visit_has_menu(app, VISITOR_RIDER) && !has_draft(app))) {
            go_to_holders_home(app);
            check_in_by_scan(app, effects);
        } else if (app->visit.rider.has_card) {
            tell(app, visit_has_menu(app, VISITOR_RIDER) ? SCAN_ASK_RIDER : SCAN_NO_RIDERS, "");
        }
    }
    if (app->visit.rider.standing == CARD_REPLACED) {
        tell(app, SCAN_CARD_REPLACED, "");
    } else if (app->visit.rider.standing == CARD_EXPIRED) {
        tell(app, SCAN_CARD_EXPIRED, "");
    }
}

/* ---- things ---- */

/* The amenity whose group the thing's code begins with; of several the longest group. */
static const struct amenity *amenity_of(const struct app *app, const char *body)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct amenity *found = NULL;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_AMENITY); i++) {
        const struct amenity *amenity = &catalogue_amenities(catalogue)[i];
        if (code_is_of_group(body, amenity->things) &&
            catalogue_is_for(amenity->station, app->setup.station) &&
            (!found || strlen(amenity->things) > strlen(found->things))) {
            found = amenity;
        }
    }
    return found;
}

void amenities_load(struct app *app)
{
    if (app->setup.store) {
        app->model.boards.amenities =
            amenity_read(app->setup.store, app->setup.catalogue, app->setup.station, app->setup.now,
                         &app->model.arena);
    }
}

const struct page *page_of_amenities(const struct app *app)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    for (size_t i = 0; i < catalogue->pages_len; i++) {
        if (catalogue->pages[i].lists == PAGE_LIST_AMENITIES &&
            catalogue_is_for(catalogue->pages[i].station, app->setup.station)) {
            return &catalogue->pages[i];
        }
    }
    return NULL;
}

/* Its beginning and its end, where scanners put what they add, and how long it was. The middle is
 * nobody's business: it may be the number of somebody's identity card. */
static void shorten(const char *text, char out[CONTENT_ID_SIZE])
{
    enum { FIRST = 6, LAST = 3, ALL = 10 };
    char plain[BURST_MAX + 1];
    size_t n = 0;
    for (const char *at = text; *at != '\0' && n < BURST_MAX; at++) {
        if (!utf8_is_continuation(*at)) {
            plain[n++] = *at >= ' ' && *at <= '~' ? *at : '?';
        }
    }
    plain[n] = '\0';
    if (n <= ALL) {
        (void)str_copy(out, CONTENT_ID_SIZE, plain);
    } else {
        (void)snprintf(out, CONTENT_ID_SIZE, "%.*s...%s (%zu)", FIRST, plain, plain + n - LAST, n);
    }
    wipe_memory(plain, sizeof plain);
}

/* What is lent here, or at another station and may be brought back here: its page says what can be
 * done. */
static bool take_lent(struct app *app, const char *text, const char *body)
{
    const struct lendable *found =
        catalogue_find_scanned(app->setup.catalogue, app->setup.station, body);
    struct stock_row other;
    if (!found && (!app->setup.store || !stock_find(app->setup.store, body, &other))) {
        return false;
    }
    if (label_may_be_cut(text, found ? found->article.group : other.group, body) &&
        !str_equal(body, app->visit.doubted_item)) {
        char came[CONTENT_ID_SIZE];
        shorten(text, came);
        (void)str_copy(app->visit.doubted_item, sizeof app->visit.doubted_item, body);
        tell(app, SCAN_UNKNOWN, came);
        return true;
    }
    app_forget(app, SCREEN_THING);
    app_go(app, SCREEN_THING, found ? found->article.id : "");
    str_copy(app_location_mutable(app)->filter, CONTENT_ID_SIZE, body);
    app_load(app);
    return true;
}

static void take_thing(struct app *app, const char *text, const char *body)
{
    if (take_lent(app, text, body)) {
        return;
    }
    const struct amenity *amenity = amenity_of(app, body);
    if (!amenity) {
        tell(app, SCAN_STRANGE_THING, "");
        return;
    }
    const struct page *page = page_of_amenities(app);
    const char *shown = app_location(app)->ref;
    bool is_there = page && app_location(app)->screen == SCREEN_PAGE && str_equal(shown, page->id);
    if (page && !is_there) {
        app_go(app, SCREEN_PAGE, page->id);
    }
    tell(app, SCAN_THING, amenity->id);
}

/* Nobody is led away from an intent that is on its way, nor from a terminal that is not set up. */
static bool is_free(const struct app *app)
{
    return !app_is_locked(app) && app->visit.submission.state != SUBMISSION_SENT &&
           app->setup.catalogue != NULL;
}

static void arrive(struct app *app)
{
    app->visit.scan = (struct scan){.news = SCAN_NOTHING};
    if (app_screen(app)->phase == SCREEN_BEFORE_VISIT) {
        app_home(app);
    }
}

/* A terminal that does not hear its hub may be shown the way to it, but never to another one. */
static void take_enrolment(struct app *app, const char *text, const struct enrol_code *code,
                           struct effects *effects)
{
    bool has_hub = !app->setup.is_alone && app->setup.store;
    enum scan_news news = has_hub && app->link.state != LINK_ONLINE ? SCAN_HUB : SCAN_HUB_NEEDLESS;
    if (app->visit.scan.news == SCAN_HUB_CUT) {
        tell(app, SCAN_NOTHING, "");
    }
    if (has_hub && !enrol_code_is_for(code, app->setup.store)) {
        news = SCAN_OTHER_HUB;
    }
    if (news == SCAN_HUB && !app->link.has_content) {
        app_home(app); /* the first page tells how it goes, and leads on by itself */
    }
    if (is_free(app) || (app_is_retired(app) && app->setup.catalogue)) {
        arrive(app);
        tell(app, news, "");
    }
    if (news != SCAN_HUB) {
        return;
    }
    app->link.is_token_refused = false;
    if (!app->link.has_content &&
        !app->link.is_refused) { /* its first page says at once that it tries */
        app->link.has_token = app->is_stale = true;
        app->link.problem = SYNC_OK;
    }
    (void)str_copy(app->visit.scan.code, sizeof app->visit.scan.code, text);
    effects_add(effects, &(struct effect){.kind = EFFECT_ENROL, .text = app->visit.scan.code});
}

/* The code holds a password, so no part of it is shown or reaches an input. */
static void take_wifi(struct app *app, const char *text)
{
    if (network_may_change(app)) {
        arrive(app);
        network_scan(app, text);
    } else if (is_free(app)) {
        arrive(app);
        tell(app, SCAN_WIFI, "");
    }
}

static bool is_letter(char c)
{
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
}

/* Some scanners say first what kind of code they saw, as in “]Q3”: ISO/IEC 15424. */
static const char *after_kind(const char *text)
{
    bool has_kind = text[0] == ']' && is_letter(text[1]) &&
                    (is_letter(text[2]) || (text[2] >= '0' && text[2] <= '9'));
    return has_kind ? text + 3 : text;
}

/* One in 36 codes that have lost characters still has a fitting check character. Such a card would
 * count as another rider's, so its length is checked too. For items, see take_lent. */
static bool parse_printed(const char *text, struct code *out)
{
    return code_parse(text, out) && (out->kind != CODE_CARD || strlen(out->body) == CARD_CODE_LEN);
}

bool scan_is_whole(const char *text)
{
    char number[TICKET_SIZE], token[TOKEN_TEXT_SIZE], badge[BADGE_CODE_SIZE];
    struct code code;
    text = after_kind(text);
    return enrol_code_is_meant(text) || badge_parse(text, badge) ||
           ticket_parse_scan(text, number, token) || parse_printed(text, &code) ||
           wifi_code_is_whole(text);
}

bool scan_may_begin(const char *text)
{
    static const char *const beginnings[] = {"HTTP://", "HTTPS://", "YZB-", "YZC-",
                                             "YZH ",    "YZT-",     "WIFI:"};
    bool may = text[0] == ']';
    for (size_t i = 0; !may && i < sizeof beginnings / sizeof beginnings[0]; i++) {
        size_t len = strnlen(text, strlen(beginnings[i]));
        may = len > 0 && strncasecmp(text, beginnings[i], len) == 0;
    }
    return may;
}

/* Somebody tries the scanner: what came is told, and leads nowhere. */
static void try_out(struct app *app, const char *text)
{
    char number[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    struct code code;
    struct machine *machine = &app->machine;
    machine->scanned = badge_is_meant(text)                     ? SCANNED_BADGE
                       : ticket_parse_scan(text, number, token) ? SCANNED_TICKET
                       : !parse_printed(text, &code)            ? SCANNED_STRANGE
                       : code.kind == CODE_CARD                 ? SCANNED_CARD
                                                                : SCANNED_THING;
    shorten(text, machine->came);
    app->is_stale = true;
}

bool scan_take(struct app *app, const char *text, struct effects *effects)
{
    char number[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    struct code code;
    struct enrol_code enrolment;
    text = after_kind(text);
    if (scan_is_whole(text)) {
        typing_finish(app, effects);
    }
    if (wifi_code_is_meant(text)) {
        take_wifi(app, text);
        return true;
    }
    if (enrol_code_parse(text, &enrolment)) {
        take_enrolment(app, text, &enrolment, effects);
        return true;
    }
    if (enrol_code_is_meant(text)) {
        if (app->visit.submission.state != SUBMISSION_SENT) {
            arrive(app);
            tell(app, SCAN_HUB_CUT, "");
        }
        return true;
    }
    if (app_location(app)->screen == SCREEN_MACHINE ||
        app_location(app)->screen == SCREEN_ACCEPTANCE) {
        try_out(app, text);
        return true;
    }
    if (staff_scan(app, text)) {
        return true;
    }
    bool is_ticket = ticket_parse_scan(text, number, token);
    if (!is_ticket && !parse_printed(text, &code)) {
        return false;
    }
    if (!is_free(app)) {
        return true;
    }
    arrive(app);
    if (is_ticket && clerk_is_in(&app->visit.staff.clerk)) {
        lookup_scan_by_staff(app, number, token, effects);
    } else if (is_ticket) {
        lookup_scan(app, number, token, effects);
    } else if (code.kind == CODE_CARD && is_confirming_card(app)) {
        enter_card(app, &code, effects);
    } else if (code.kind == CODE_CARD) {
        take_card(app, &code, effects);
    } else {
        take_thing(app, text, code.body);
    }
    return true;
}

/* Earlier releases printed such a link on the card itself. */
static bool is_for_phone(const struct app *app, const char *text)
{
    struct report_code code;
    const struct station *station = station_of(app);
    const char *path = strstr(text, REPORT_PATH);
    return (path != NULL && report_code_parse(path + strlen(REPORT_PATH), &code)) ||
           (station != NULL && text[0] != '\0' && str_equal(text, station->platform.code));
}

bool scan_take_unknown(struct app *app, const char *text)
{
    char came[CONTENT_ID_SIZE];
    if (app_location(app)->screen == SCREEN_ENROLL && !app->link.is_enrolled &&
        !app->link.has_token) { /* else the scanner would seem dead */
        app->link.has_token = app->is_stale = true;
        app->link.problem = SYNC_TOKEN_BAD;
        return true;
    }
    if (!is_free(app)) {
        return false;
    }
    shorten(text, came);
    arrive(app);
    tell(app, is_for_phone(app, after_kind(text)) ? SCAN_FOR_PHONE : SCAN_UNKNOWN, came);
    return true;
}

bool scan_act(struct app *app, const struct action *action)
{
    if (action->kind != ACT_SCAN_CLOSE && action->kind != ACT_SCAN_LEAVE) {
        return false;
    }
    app->visit.scan = (struct scan){.news = SCAN_NOTHING};
    app->is_stale = true;
    if (action->kind == ACT_SCAN_LEAVE) {
        go_to_holders_home(app);
    }
    return true;
}
