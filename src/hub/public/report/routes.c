/* Handles the report pages that the QR code on a poster or a rider's card opens. It checks the code
 * in the URL, and turns a posted form into a new request or a "me too" on an open one. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/phone.h"
#include "features/emergency/life.h"
#include "hub/public/frame/allow.h"
#include "hub/public/report/report.h"
#include "service/public/attempt.h"

constexpr int SHOWN = 200;
constexpr int NOT_FOUND = 404;
constexpr int GONE = 410;
constexpr int HAS_MISTAKES = 422;
constexpr int TOO_OFTEN = 429;

/* ---- the address ---- */

static const char *get_posted(const void *ctx, const char *name)
{
    const struct public_visit *visit = ctx;
    return public_posted_text(&visit->form, name, visit->html.arena);
}

static const struct station *find_station(struct public_visit *visit)
{
    struct store *store = visit->html.store;
    struct report_origin origin;
    const char *rest = visit->call->rest;
    const char *code = arena_strndup(visit->html.arena, rest, strcspn(rest, "/"));
    return report_code_check(store, visit->call->host->keys, code, visit->html.now, &origin) !=
                   REPORT_CODE_UNKNOWN
               ? catalogue_find_station(store_catalogue(store), origin.station)
               : nullptr;
}

/* Checks the URL's `code`, which comes from the QR code on a poster or a rider's card. If it is not
 * valid, sets an error response and returns false. */
static bool check_code(struct report *report, const char *code)
{
    struct public_visit *visit = &report->visit;
    struct store *store = visit->html.store;
    enum report_code_state state =
        report_code_check(store, visit->call->host->keys, code, visit->html.now, &report->origin);
    if (state == REPORT_CODE_UNKNOWN) {
        if (public_allow_guess(visit)) {
            public_count_guess(visit);
            (void)public_notice_with(visit, NOT_FOUND, MSG_REPORT_UNKNOWN_TITLE,
                                     MSG_REPORT_UNKNOWN);
        }
        return false;
    }
    visit->station = catalogue_find_station(store_catalogue(store), report->origin.station);
    if (state == REPORT_CODE_ENDED || visit->station == nullptr) {
        (void)public_notice_with(visit, GONE, MSG_REPORT_ENDED_TITLE,
                                 report->origin.is_card ? MSG_REPORT_CARD_ENDED
                                                        : MSG_REPORT_POSTER_ENDED);
        return false;
    }
    return true;
}

/* Looks up the station, the place and the kind of request that the URL names. If the page cannot be
 * shown, sets an error response and returns false. */
static bool begin(struct report *report)
{
    struct public_visit *visit = &report->visit;
    struct html *html = &visit->html;
    const struct report_origin *origin = &report->origin;
    const struct catalogue *catalogue = store_catalogue(html->store);
    const char *rest = visit->call->rest;
    size_t len = strcspn(rest, "/");
    const char *code = arena_strndup(html->arena, rest, len);
    if (!check_code(report, code)) {
        return false;
    }
    report->home = arena_printf(html->arena, REPORT_PATH "%s", code);
    report->kind_id = rest + len + (rest[len] == '/');
    bool has_place = poster_name_place(catalogue, origin->station, origin->spot, LANG_ZH,
                                       html->arena) != nullptr &&
                     place_from_spot(origin->spot, &report->place);
    char kiosk[KIOSK_ID_SIZE];
    report->has_kiosk = jot_find_kiosk(html->store, origin->station, kiosk);
    if (!report->has_kiosk && !visit->is_post) {
        (void)report_show_kinds(report, SHOWN, nullptr);
        return false;
    }
    const struct request_kind *kind =
        catalogue_find_offered(catalogue, report->kind_id, origin->station);
    if (kind != nullptr && poster_accepts(kind, origin->station)) {
        /* `q` holds the text of a search that found nothing. It prefills the form for a message to
         * staff. */
        const char *words = route_query(visit->call, "q");
        bool has_words = kind == catalogue_find_message(catalogue, origin->station) &&
                         utf8_is_valid(words, strlen(words));
        report->form =
            (struct phone_form){.html = html,
                                .station = origin->station,
                                .kind = kind,
                                .get = visit->is_post ? get_posted : nullptr,
                                .ctx = visit,
                                .place = has_place ? &report->place : nullptr,
                                .settled = route_query(visit->call, REPORT_SETTLED_QUERY),
                                .words = has_words ? words : nullptr};
        phone_form_begin(&report->form);
        return true;
    }
    if (report->kind_id[0] != '\0' || visit->is_post) {
        (void)report_show_kinds(report, NOT_FOUND, html_say(html, MSG_REPORT_KIND_GONE));
    } else {
        bool has_joined = route_query(visit->call, "joined")[0] != '\0';
        (void)report_show_kinds(report, SHOWN,
                                has_joined ? html_say(html, MSG_REPORT_JOINED) : nullptr);
    }
    return false;
}

/* ---- reading a posted form ---- */

static enum route_next refuse(struct report *report, int status, const char *text)
{
    phone_form_complain(&report->form, PHONE_IN_WHOLE, text);
    return report_show_form(report, status);
}

static void find_alike(struct report *report, const struct intent *intent)
{
    struct html *html = &report->visit.html;
    const struct request_kind *kind = report->form.kind;
    struct draft_place place;
    if (!place_from_spot(intent->file.spot, &place)) {
        return;
    }
    const struct field *field = request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN);
    struct draft_sighting seen = {field_find_option(field, intent->file.what), &place};
    const struct sighting *all = nullptr;
    size_t n = sighting_read(html->store, report->origin.station, html->arena, &all);
    for (size_t i = 0; i < n && report->alike_n < ALIKE_MAX; i++) {
        if (sighting_is_alike(store_catalogue(html->store), kind, &seen, &all[i])) {
            report->alike[report->alike_n++] = &all[i];
        }
    }
}

/* Changes the intent from filing a new report to adding a "me too" (OP_JOIN) to the open report
 * `ticket`. Returns false if that ticket is not among the similar reports on offer. */
static bool turn_into_join(const struct report *report, const char *ticket, struct intent *intent)
{
    for (size_t i = 0; i < report->alike_n; i++) {
        if (str_equal(report->alike[i]->ticket, ticket)) {
            int32_t erase_days = intent->person.erase_days;
            keys_wipe(intent, sizeof *intent);
            intent->kind = OP_JOIN;
            intent->person.erase_days = erase_days;
            return str_copy(intent->join.ticket, sizeof intent->join.ticket, ticket);
        }
    }
    return false;
}

static enum route_next ask_for_code(struct report *report)
{
    return report_show_form(report, confirm_has_error(&report->confirm) ? HAS_MISTAKES : SHOWN);
}

static bool tells_of_danger(const struct report *report, const struct intent *intent)
{
    const struct html *html = &report->visit.html;
    const struct request_kind *kind =
        intent->kind == OP_FILE
            ? catalogue_find_request(store_catalogue(html->store), intent->file.request)
            : nullptr;
    const struct urgency *urgency =
        kind != nullptr ? request_find_urgency(kind, intent->file.urgency) : nullptr;
    return urgency != nullptr && urgency->is_danger;
}

/* Counts a new report against the rate limits, and returns whether it is allowed. Urgent reports
 * have separate limits, which ordinary ones cannot use up. A report of danger is never limited
 * unless one of its kind is already open. */
static bool allow_entry(struct report *report, const struct intent *intent, bool is_pressing)
{
    struct public_visit *visit = &report->visit;
    const char *station = report->origin.station;
    if (is_pressing) {
        return (tells_of_danger(report, intent) &&
                !life_is_open(visit->html.store, station, intent->file.request, visit->html.now)) ||
               (public_allow(visit, LIMIT_ADDRESS_DANGERS, public_address(visit)) &&
                public_allow(visit, LIMIT_DANGERS, station));
    }
    struct public_use link = {report->origin.is_card ? LIMIT_CARD : LIMIT_POSTER,
                              report->origin.code.id};
    struct public_entry entry = {true, intent->kind == OP_FILE ? intent->file.request : "",
                                 intent->person.phone};
    return public_allow_entry(visit, station, link, entry);
}

static enum route_next prepare(struct report *report, struct intent *intent)
{
    struct public_visit *visit = &report->visit;
    enum lang lang = visit->html.lang;
    const char *join = phone_form_value(&report->form, REPORT_JOIN_FIELD);
    if (!report->has_kiosk) {
        return refuse(report, HAS_MISTAKES, text_get(lang, MSG_REPORT_NO_KIOSK));
    }
    /* Joining an existing report would lose the visitor's own text, phone number or photos, so a
     * form with any of them is filed as a new report whichever button was pressed. */
    if (!str_equal(join, REPORT_OWN) && !report->form.cannot_join && report->photos.n == 0) {
        find_alike(report, intent);
        if (join[0] != '\0' && !turn_into_join(report, join, intent)) {
            return refuse(report, HAS_MISTAKES, text_get(lang, MSG_REPORT_JOIN_GONE));
        }
    }
    struct outside_source source = public_source(visit, report->origin.station);
    if (report->origin.is_card) {
        intent_add_card(&intent->person, report->origin.code.id);
    }
    enum public_attempt attempt =
        public_attempt_choose(&source, intent, visit->html.now, visit->html.arena);
    if (attempt == ATTEMPT_TOO_MANY) {
        return public_notice(visit, NOTICE_USED_UP);
    }
    bool is_danger = tells_of_danger(report, intent) || public_crisis_is_cry(intent);
    visit->call->raises_alarm = is_danger;
    /* Offer similar reports, confirm the phone number and apply the rate limits only on a first
     * submission. A form that is sent twice must not be offered its own request to join, nor be
     * counted again. */
    if (attempt == ATTEMPT_NEW) {
        if (join[0] == '\0' && report->alike_n > 0) {
            return report_show_form(report, SHOWN);
        }
        /* A report of danger never waits for a confirmation code. Joining a report sends no phone
         * number, so it needs none either. */
        enum confirm_next step =
            is_danger
                ? CONFIRM_PASSED
                : confirm_check(&report->confirm, visit, intent->person.phone, CONFIRM_FOR_REPORT);
        if (step != CONFIRM_PASSED) {
            return step == CONFIRM_SENDS ? ROUTE_CHANGES : ask_for_code(report);
        }
        if (!allow_entry(report, intent, is_danger)) {
            return refuse(report, TOO_OFTEN, text_get(lang, MSG_REPORT_TOO_MANY));
        }
    }
    enum status status = outside_make(&source, intent, &report->op);
    if (status == OK && intent->kind == OP_FILE) {
        status = public_photos_seal(visit, &report->photos, report->op.jot.ticket);
    }
    return status == OK ? ROUTE_CHANGES : public_notice(visit, NOTICE_NOT_STORED);
}

static enum route_next read_report(struct public_visit *visit)
{
    struct report *report = (struct report *)visit;
    if (!begin(report)) {
        return ROUTE_ANSWERS;
    }
    if (!visit->is_post) {
        return report_show_form(report, SHOWN);
    }
    SCOPED_SECRET_ARENA secrets = {};
    struct intent *intent = arena_alloc(&secrets, sizeof *intent);
    bool is_complete = phone_form_compose(&report->form, intent);
    report_decode_kept_photos(visit);
    if (!public_photos_encode(visit, &report->photos)) {
        return refuse(report, HAS_MISTAKES, report->photos.error);
    }
    return is_complete ? prepare(report, intent) : report_show_form(report, HAS_MISTAKES);
}

/* ---- the change ---- */

static bool is_accepted(const struct outside_op *op)
{
    return op->status == OK && op->verdict.code == VERDICT_ACCEPTED;
}

static void change_report(struct public_visit *visit, struct store *store)
{
    struct report *report = (struct report *)visit;
    if (report->confirm.is_sending) {
        confirm_send(&report->confirm, visit, store);
        return;
    }
    outside_submit(store, visit->call->host->env, &report->op);
    if (is_accepted(&report->op) && report->op.kind == OP_FILE) {
        report->photos_stored =
            public_photos_submit(visit, &report->photos, store, report->op.jot.ticket);
    }
}

/* Returns the path of the ticket's page, noting how many photos were left out. A resent form may
 * bring more photos than its request has room for. */
static const char *make_ticket_path(const struct report *report)
{
    const struct public_visit *visit = &report->visit;
    const char *path =
        public_ticket_path(visit, report->op.jot.ticket, TICKET_REQUEST, report->op.verdict.code);
    size_t left_out = report->photos.n - report->photos_stored;
    return left_out > 0
               ? arena_printf(visit->html.arena, "%s?left_out=%zu", path, left_out)
               : arena_printf(visit->html.arena, "%s?new=1%s", path,
                              report->confirm.is_skipped ? "&" CONFIRM_SKIPPED_QUERY "=1" : "");
}

static const char *explain_refusal(const struct html *html, const struct outside_op *op)
{
    const char *reason = op->status == OK
                             ? text_word(html->lang, "reason", reason_word(op->verdict.reason))
                             : nullptr;
    if (reason == nullptr) {
        return html_say(html, MSG_REPORT_TRY_AGAIN);
    }
    return op->kind == OP_JOIN ? html_say(html, MSG_REPORT_JOIN_GONE)
                               : html_say(html, MSG_REPORT_REFUSED, reason);
}

static void finish_report(struct public_visit *visit)
{
    struct report *report = (struct report *)visit;
    struct html *html = &visit->html;
    const struct outside_op *op = &report->op;
    bool is_join = op->kind == OP_JOIN;
    report->alike_n = 0;
    if (report->confirm.is_sending) {
        if (begin(report)) {
            (void)ask_for_code(report);
        }
    } else if (is_accepted(op)) {
        (void)public_redirect(visit, is_join
                                         ? arena_printf(html->arena, "%s?joined=1", report->home)
                                         : make_ticket_path(report));
    } else if (begin(report)) {
        (void)refuse(report, HAS_MISTAKES, explain_refusal(html, op));
    }
}

static void end_report(struct public_visit *visit)
{
    struct report *report = (struct report *)visit;
    public_photos_fini(&report->photos);
    outside_fini(&report->op);
    keys_wipe(&report->confirm, sizeof report->confirm);
}

static const struct public_steps steps = {.read = read_report,
                                          .change = change_report,
                                          .finish = finish_report,
                                          .end = end_report,
                                          .find_station = find_station};

const struct route report_routes[] = {
    {.path = REPORT_PATH, .is_prefix = true, PUBLIC_ROUTE(steps, struct report, PUBLIC_UPLOAD_MAX)},
    {0}};
