#include "service/public/ticket.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/domain/booking_status.h"
#include "core/domain/request.h"
#include "core/store/records/retired.h"
#include "features/escalation/promise.h"
#include "features/requests/outside_ticket.h"
#include "features/wall/posting.h"
#include "service/staff_api/token.h"

struct ticket_reading public_ticket_read(struct store *store, const struct ticket_view *view,
                                         enum lang lang, instant now, struct arena *arena)
{
    return (struct ticket_reading){
        .view = *view,
        .catalogue = store_catalogue(store),
        .kind = view->is_request ? retired_find_request(store, view->programme, arena) : nullptr,
        .series = view->is_request ? nullptr : retired_find_bookable(store, view->programme, arena),
        .audience = READER_SLIP,
        .is_kept = true,
        .lang = lang,
        .now = now,
        .arena = arena};
}

static bool read_view(struct store *store, struct arena *arena, const char *number,
                      struct public_ticket *out)
{
    const struct catalogue *catalogue = store_catalogue(store);
    struct buf json = {};
    struct kiosk_row kiosk;
    char kiosk_id[KIOSK_ID_SIZE] = "";
    bool is_known = query_ticket_json(store, number, &json, kiosk_id) &&
                    ticket_view_parse(json.data, arena, &out->view) == OK;
    buf_fini(&json);
    if (!is_known) {
        return false;
    }
    /* A booking's station is that of its event, because the booking may have been made at another
     * station's kiosk, or at none. */
    const struct series *series =
        out->view.is_request ? nullptr : retired_find_bookable(store, out->view.programme, arena);
    out->station = series != nullptr ? catalogue_find_station(catalogue, series->station) : nullptr;
    if (out->station == nullptr && query_kiosk(store, kiosk_id, &kiosk)) {
        out->station = catalogue_find_station(catalogue, kiosk.station);
    }
    if (out->station == nullptr) {
        out->station = outside_ticket_find_station(store, catalogue, number);
    }
    return true;
}

/* Verifies a slip's token. A retired kiosk's key may have been stolen, so its tokens are accepted
 * only for tickets that the hub already has. */
static enum token_proof check_token(struct store *store, const char *number, const char *token,
                                    bool is_known)
{
    struct kiosk_row kiosk;
    struct ticket said;
    if (query_ticket_key(store, number, &kiosk) != nullptr && !kiosk.is_active && !is_known) {
        return PROOF_FORGED;
    }
    enum token_proof proof = token_check(store, number, token, &said);
    return proof != PROOF_GENUINE && is_known ? PROOF_FORGED : proof;
}

static const char *find_phone_to_call(struct store *store, const struct ticket_view *view,
                                      instant now)
{
    if (!view->is_request || view->status.state != REQUEST_FILED) {
        return nullptr;
    }
    const struct catalogue *catalogue = store_catalogue(store);
    struct untaken_request request = {.number = view->ticket,
                                      .since = view->waits_since,
                                      .due_at = view->due_at,
                                      .kind = view->programme};
    const struct station *station = promise_find_unreached(store, catalogue, &request, now);
    return station != nullptr ? presence_find(catalogue, station, now).phone.number : nullptr;
}

static const char *choose_date(const struct public_ticket *ticket, const char *date, instant now)
{
    for (size_t i = 0; i < ticket->dates_n; i++) {
        if (str_equal(ticket->dates[i].ticket, date)) {
            return ticket->dates[i].ticket;
        }
    }
    return query_date_meant(ticket->dates, ticket->dates_n, now)->ticket;
}

static void add_posting(struct store *store, struct arena *arena, struct public_ticket *out)
{
    const struct catalogue *catalogue = store_catalogue(store);
    struct posting posting;
    const struct wall *wall = posting_of_answer(store, out->number, arena, &posting)
                                  ? catalogue_recall_wall(catalogue, posting.wall)
                                  : nullptr;
    if (wall == nullptr) {
        return;
    }
    out->view.status.is_claim_over = posting_is_claim_over(&posting, wall, out->number);
    const struct page *about = wall_recall_page(catalogue, wall);
    if (about != nullptr && !posting.is_removed) {
        out->wall_name = about->name;
        out->posting_words = posting.words;
    }
}

void public_ticket_find(struct store *store, struct arena *arena, const char *reference,
                        const char *date, instant now, struct public_ticket *out)
{
    size_t len = strcspn(reference, ".");
    const char *token = reference + len + (reference[len] == '.');
    *out = (struct public_ticket){.access = ACCESS_UNKNOWN};
    /* A typed ticket number may have dashes and spaces. */
    if (len > 2 * TICKET_SIZE || !number_parse(arena_strndup(arena, reference, len), out->number)) {
        return;
    }
    bool is_known = read_view(store, arena, out->number, out);
    enum token_proof proof = PROOF_NONE;
    if (token[0] != '\0') {
        bool fits = str_copy(out->token, sizeof out->token, token);
        proof = fits ? check_token(store, out->number, token, is_known) : PROOF_FORGED;
    }
    if (proof == PROOF_FORGED) {
        *out = (struct public_ticket){.access = ACCESS_FORGED};
        return;
    }
    out->dates_n = proof == PROOF_GENUINE ? query_dates(store, out->number, out->dates) : 0;
    /* A slip with several dates is found even if its first date was refused. */
    if (out->dates_n > 0) {
        is_known = read_view(store, arena, choose_date(out, date, now), out);
    }
    if (!is_known) {
        out->access = proof == PROOF_GENUINE ? ACCESS_ON_ITS_WAY : ACCESS_UNKNOWN;
        return;
    }
    out->access = proof == PROOF_GENUINE ? ACCESS_CODE : ACCESS_NUMBER;
    out->phone_to_call = find_phone_to_call(store, &out->view, now);
    if (out->access == ACCESS_CODE && out->view.is_request) {
        add_posting(store, arena, out);
    }
}

void public_ticket_open(struct store *store, const struct hub_keys *keys, struct arena *arena,
                        struct public_ticket *ticket)
{
    SCOPED_SECRET_BUF json = {};
    struct ticket_view view;
    if (ticket->access == ACCESS_CODE &&
        query_ticket_opened_json(store, keys, ticket->view.ticket, &json, nullptr) &&
        ticket_view_parse(json.data, arena, &view) == OK) {
        ticket->view = view;
    }
}

bool public_ticket_is_open(const struct public_ticket *ticket, instant now)
{
    const struct ticket_view *view = &ticket->view;
    return view->is_request
               ? request_is_open(view->status.state)
               : now < view->ends_at && booking_is_current(booking_status_of(view->state));
}

void public_ticket_link_language(char qr[QR_TEXT_MAX + 1], enum lang lang)
{
    enum { MARK_LEN = sizeof PUBLIC_TICKET_ENGLISH - 1 };
    char *slash = strrchr(qr, '/');
    if (lang == LANG_EN && slash != nullptr && ticket_qr_has_page(qr) &&
        strstr(qr, "/T/" PUBLIC_TICKET_ENGLISH) == nullptr &&
        strlen(qr) + MARK_LEN <= QR_TEXT_MAX) {
        memmove(slash + 1 + MARK_LEN, slash + 1, strlen(slash));
        memcpy(slash + 1, PUBLIC_TICKET_ENGLISH, MARK_LEN);
    }
}
