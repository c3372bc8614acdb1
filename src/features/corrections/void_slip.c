#include "features/corrections/void_slip.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/code_cipher.h"
#include "core/domain/request.h"
#include "core/i18n/door.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/say.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/staff/slip_code.h"
#include "core/store/internal.h"

bool void_slip_is_allowed(struct store *store, const struct member *member, const char *ticket)
{
    struct right_matter matter;
    if (!member_matter(store, member, ticket, &matter)) {
        return false;
    }
    enum right to_open = matter.is_booking ? RIGHT_OPEN_BOOKING : RIGHT_OPEN_REQUEST;
    return member_may(member->role, matter.is_booking ? RIGHT_LIST : RIGHT_SETTLE, &matter) &&
           (!matter.is_confidential || member_may(member->role, to_open, &matter));
}

/* ---- the operation that voids a slip ---- */

static void decide(struct application *a)
{
    struct member signer;
    struct slip_issue issue;
    char word[DOOR_WORD_SIZE];
    if (!take_text(a->body.json, "word", word, sizeof word)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (!is_hub(a->store)) {
        verdict_set_by_hub(a, REASON_NONE);
    } else if (!slip_issue_find(a->store, a->body.ticket, &issue)) {
        verdict_set_by_hub(a, REASON_UNKNOWN_TICKET);
    } else if (a->context->member != nullptr &&
               !(right_signer(a, &signer) &&
                 void_slip_is_allowed(a->store, &signer, a->body.ticket))) {
        verdict_set_by_hub(a, REASON_NO_RIGHT);
    } else {
        /* Every copy of the slip that is dated before `until` becomes void. `until` must therefore
         * be later than the date on a staff reprint, and also later than the present, because
         * release 0.8 dates a reprint with the time of printing. */
        instant latest = slip_issue_date(&issue, COPY_STAFF);
        verdict_set_by_hub(a, REASON_NONE);
        a->verdict.until = (latest > a->judged_at ? latest : a->judged_at) + 1;
    }
}

static void apply(struct application *a)
{
    struct db *db = a->store->db;
    if (!is_hub(a->store)) {
        return;
    }
    db_run(db, "UPDATE ticket SET voided_at = ?2 WHERE voided_at < ?2 AND op IN " SLIP_OPS_SQL,
           "si", a->body.ticket, a->verdict.until);
    struct query *dates =
        db_query(db, "SELECT number FROM ticket WHERE op IN " SLIP_OPS_SQL, "s", a->body.ticket);
    while (query_next(dates)) {
        feed_mark_ticket(a->store, query_text(dates, 0));
    }
    /* A request also gets a new door password, if it had one, and a "reprint" event in the history
     * that staff see. A booking gets no event, because its last event decides whether it counts as
     * called off. */
    if (db_int(db, 0, "SELECT 1 FROM request WHERE ticket = ?1", "s", a->body.ticket) != 0) {
        db_run(db, "UPDATE request SET door_word = ?2 WHERE ticket = ?1 AND door_word <> ''", "ss",
               a->body.ticket, row_text(a->body.json, "word"));
        ticket_event_add(a, a->body.ticket, op_kind_word(OP_REPRINT), "");
    }
}

/* On a kiosk, marks the slip as voided as soon as the hub confirms the op. The kiosk prints the
 * replacement slip at once and needs `voided_at` to compute its short code and QR code, but the
 * hub's updated ticket record may arrive only later. */
static void follow_verdict(struct store *store, int64_t op, const struct verdict *verdict)
{
    db_run(store->db,
           "UPDATE ticket SET voided_at = ?2 WHERE voided_at < ?2 AND lead IN"
           " (SELECT t.lead FROM op o JOIN ticket t ON t.number = o.ticket WHERE o.n = ?1)",
           "ii", op, verdict->until);
}

static const struct op_row ops[] = {{OP_VOID_SLIP, BY_STAFF, "ticket by", decide, apply}, {0}};
const struct mechanism mechanism_void_slip = {.ops = ops, .follow = follow_verdict};

/* ---- the staff page for voiding a slip ---- */

/* Adds to `body` a new door password, which a home visitor says to prove their identity to the
 * resident. The page is built again when its form is submitted and must then yield the same
 * password, so the password is derived from the hub's secret key instead of chosen at random. */
static bool add_door_word(const struct ledger_call *call, const struct slip_issue *issue,
                          json_t *body)
{
    struct code_cipher cipher;
    SCOPED_WIPE(cipher);
    char word[DOOR_WORD_SIZE];
    if (!code_cipher_make(call->keys->sign_secret, call->keys->sign_public, &cipher)) {
        return false;
    }
    /* The same cipher makes the short codes printed on slips, always with a tweak of 0 or more. A
     * negative tweak keeps the password unrelated to those codes. */
    int64_t tweak = -slip_issue_date(issue, COPY_STAFF);
    door_word_make(code_cipher_encrypt(&cipher, tweak, number_short(issue->number)), word,
                   sizeof word);
    return json_object_set_new(body, "word", json_string(word)) == 0;
}

bool void_slip_show(struct ledger_call *call, const char *typed)
{
    char ticket[TICKET_SIZE], shown[NUMBER_SHOWN_SIZE];
    struct slip_issue issue;
    if (!number_parse(typed, ticket)) {
        return false;
    }
    call->page.up = call->is_browser ? LP(call, LEDGER_TO_WEB "/slip/%s", ticket) : "";
    if (call->keys == nullptr || !slip_issue_find(call->store, ticket, &issue) ||
        !void_slip_is_allowed(call->store, call->member, ticket)) {
        ledger_title(call, say(call, MSG_VOID_SLIP_LINK), nullptr);
        ledger_note(
            call, OUTLINE_CAUTION,
            say(call, call->keys == nullptr ? MSG_VOID_SLIP_OFFLINE : MSG_SLIP_CODE_NOT_YOURS),
            nullptr);
        return true;
    }
    json_t *body = json_pack("{ss}", "ticket", ticket);
    if (issue.is_request && !add_door_word(call, &issue, body)) {
        json_decref(body);
        return false;
    }
    number_show(issue.number, shown);
    ledger_title(call, say(call, MSG_VOID_SLIP_TITLE), say(call, MSG_STAFF_SLIP_NUMBER, shown));
    ledger_note(call, OUTLINE_INFO, say(call, MSG_VOID_SLIP_EFFECT),
                issue.is_request ? say(call, MSG_VOID_SLIP_WORD) : nullptr);
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_MAIN,
                         .id = "slip.void",
                         .icon = "print",
                         .label = say(call, MSG_VOID_SLIP_DO),
                         .deed = ledger_deed(call, OP_VOID_SLIP, body, nullptr, call->page.up,
                                             say(call, MSG_STAFF_SAID_VOID_SLIP))});
    return true;
}
