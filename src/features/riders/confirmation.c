#include "features/riders/confirmation.h"

#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/crypto/card.h"
#include "core/domain/phone.h"
#include "core/pages/form.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/riders/card.h"

/* The table `meta` has this key, followed by the card's id, for each confirmed card. */
#define META_CONFIRMED "card_confirmed:"
#define STOP_PATH CARD_CONFIRMATION_PATH "/stop"

bool card_is_confirmed(struct store *store, const unsigned char key[HASH_SIZE])
{
    char id[CARD_ID_SIZE] = "";
    memcpy(id, key, HASH_SIZE);
    return card_is_key(key) &&
           db_int(store->db, 0,
                  "SELECT 1 FROM card WHERE id = ?1 AND ended_at IS NULL"
                  " AND EXISTS (SELECT 1 FROM meta WHERE key = '" META_CONFIRMED "' || ?1)",
                  "s", id) != 0;
}

/* ---- the op ---- */

/* A card works at every station, so the staff of every station may confirm it. */
static bool may_confirm(struct application *a)
{
    struct member member;
    return a->context->member == NULL ||
           (right_signer(a, &member) &&
            member_may(member.role, RIGHT_THINGS, &(struct right_matter){.is_of_station = true}));
}

static void decide(struct application *a)
{
    enum reason reason = REASON_NONE;
    if (!may_confirm(a)) {
        reason = REASON_NO_RIGHT;
    } else if (is_hub(a->store) &&
               card_find(a->store, row_text(a->body.json, "card"), a->judged_at) != CARD_IN_FORCE) {
        reason = REASON_NOT_ALLOWED_NOW;
    }
    verdict_set_by_hub(a, reason);
}

static void record(struct application *a)
{
    const char *card = row_text(a->body.json, "card");
    if (is_hub(a->store)) {
        db_run(a->store->db,
               "INSERT INTO meta(key, value) VALUES('" META_CONFIRMED "' || ?1, '1')"
               " ON CONFLICT DO NOTHING",
               "s", card);
    }
    if (is_hub(a->store) && row_int(a->body.json, "ends") != 0) {
        card_end_all(a, card, card);
    }
}

static void decide_stop(struct application *a)
{
    enum reason reason = REASON_NONE;
    if (!may_confirm(a)) {
        reason = REASON_NO_RIGHT;
    } else if (a->envelope == NULL || !a->envelope->has_contact) {
        reason = REASON_BAD_BODY;
    } else if (is_hub(a->store) &&
               (!card_find_newest(a->store, a->envelope->contact, a->verdict.kin) ||
                card_find(a->store, a->verdict.kin, a->judged_at) != CARD_IN_FORCE)) {
        reason = REASON_NO_CARD;
    }
    verdict_set_by_hub(a, reason);
}

static void stop(struct application *a)
{
    if (is_hub(a->store)) {
        card_end_all(a, a->verdict.kin, "");
    }
}

/* ---- by a texted code ---- */

enum status card_confirm_number(struct store *store, const char *card,
                                const unsigned char contact[HASH_SIZE], instant now)
{
    char body[CARD_ID_SIZE + sizeof "{\"card\":\"\",\"ends\":1}"];
    struct verdict verdict;
    if (card_find(store, card, now) != CARD_IN_FORCE ||
        db_int(store->db, 0,
               "SELECT 1 FROM card c JOIN envelope e ON e.op = c.op"
               " WHERE c.id = ?1 AND e.contact = ?2",
               "sb", card, contact, (size_t)HASH_SIZE) == 0) {
        return ERR_NOT_FOUND;
    }
    (void)snprintf(body, sizeof body, "{\"card\":\"%s\",\"ends\":1}", card);
    struct apply_context context = {.arrived_at = now, .by_staff = true};
    enum status status = store_submit(store, OP_CARD_CONFIRM, body, NULL, &context, NULL, &verdict);
    return status == OK && verdict.code != VERDICT_ACCEPTED ? ERR_NOT_FOUND : status;
}

/* ---- by staff ---- */

/* Staff name the card as well as the number, because a stranger may hold that number's newest card.
 * Returns false unless the field has a card that is in force. */
static bool ask_card(struct ledger_call *call, char id[CARD_ID_SIZE])
{
    struct code code;
    const char *typed =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_CODE,
                                                 .name = "card",
                                                 .label = LT(call, MSG_CARDS_CODE),
                                                 .hint = LT(call, MSG_CARDS_CODE_HINT)});
    if (!code_parse(typed, &code) || code.kind != CODE_CARD) {
        ledger_field_error(call, "card", LT(call, MSG_CARDS_BAD_CODE));
        return false;
    }
    card_id(&code, id);
    keys_wipe(&code, sizeof code);
    if (card_find(call->store, id, call->now) != CARD_IN_FORCE) {
        ledger_field_error(call, "card", LT(call, MSG_CARDS_NOT_VALID));
        return false;
    }
    return true;
}

static bool was_made_with(struct ledger_call *call, const char *id, const char *phone)
{
    char typed[PHONE_SIZE], stored[PHONE_SIZE];
    json_t *person = ledger_open(call, card_find_op(call->store, id));
    bool is_same = phone_dial(phone, typed) && phone_dial(row_text(person, "phone"), stored) &&
                   str_equal(typed, stored);
    json_decref(person);
    keys_wipe(stored, sizeof stored);
    return is_same;
}

static void show_confirmation(struct ledger_call *call)
{
    char id[CARD_ID_SIZE] = "";
    ledger_form(call, MSG_CARDS_TITLE, NULL);
    ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARDS_HOW), LT(call, MSG_CARDS_HOW_LINE));
    bool has_card = ask_card(call, id);
    const char *phone = ledger_field(
        call, (struct ledger_field){
                  .kind = LEDGER_FIELD_PHONE, .name = "phone", .label = LT(call, MSG_CARDS_PHONE)});
    if (has_card && phone[0] != '\0' && !was_made_with(call, id, phone)) {
        ledger_field_error(call, "phone", LT(call, MSG_CARDS_OTHER_NUMBER));
    }
    ledger_submit(call, "card.confirm", LT(call, MSG_CARDS_CONFIRM),
                  ledger_deed(call, OP_CARD_CONFIRM, json_pack("{ss si}", "card", id, "ends", 1),
                              NULL, call->is_browser ? CARD_CONFIRMATION_PATH : "",
                              LT(call, MSG_CARDS_CONFIRMED)));
}

static void show_stop(struct ledger_call *call)
{
    ledger_form(call, MSG_CARDS_STOP, NULL);
    ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARDS_STOP_WHAT), LT(call, MSG_CARDS_STOP_THEN));
    const char *phone = ledger_field(
        call, (struct ledger_field){
                  .kind = LEDGER_FIELD_PHONE, .name = "phone", .label = LT(call, MSG_CARDS_PHONE)});
    if (phone[0] != '\0' && !phone_is_whole(phone)) {
        ledger_field_error(call, "phone", LT(call, MSG_INTAKE_BAD_PHONE));
    }
    struct ledger_deed *deed =
        ledger_deed(call, OP_CARD_STOP, json_object(), json_pack("{ss}", "phone", phone),
                    call->is_browser ? STOP_PATH : "", LT(call, MSG_CARDS_STOPPED));
    deed->erase_days = 0;
    ledger_submit(call, "card.stop", LT(call, MSG_CARDS_STOP_GO), deed);
}

static void add_way(struct ledger_call *call, const char *id, const char *icon, enum msg label,
                    enum msg line, const char *go)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = id,
                                           .icon = icon,
                                           .label = LT(call, label),
                                           .line = LT(call, line),
                                           .go = go});
}

static bool show(struct ledger_call *call)
{
    bool is_stop = str_equal(call->args[0], "stop");
    if (!ledger_may(call, RIGHT_THINGS, "") || call->args[is_stop][0] != '\0') {
        return false;
    }
    call->page.up = call->is_browser ? call->page.up : "";
    ledger_title(call, LT(call, is_stop ? MSG_CARDS_STOP : MSG_CARDS_TITLE),
                 LT(call, is_stop ? MSG_CARDS_STOP_LINE : MSG_CARDS_LINE));
    if (call->is_browser && !is_stop) {
        ledger_tool(call, "cards.stop", "close", MSG_CARDS_STOP, STOP_PATH);
    }
    if (call->keys == NULL) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_CARDS_OFFLINE), NULL);
    } else if (is_stop) {
        show_stop(call);
    } else {
        show_confirmation(call);
    }
    return true;
}

static void offer(struct ledger_call *call)
{
    if (!ledger_may(call, RIGHT_THINGS, "")) {
        return;
    }
    add_way(call, "ledger.cards", "scan", MSG_CARDS_TITLE, MSG_CARDS_LINE, CARD_CONFIRMATION_PATH);
    if (!call->is_browser) {
        add_way(call, "ledger.card_stop", "close", MSG_CARDS_STOP, MSG_CARDS_STOP_LINE, STOP_PATH);
        add_way(call, "ledger.card_new", "print", MSG_CARDS_MAKE, MSG_CARDS_MAKE_LINE,
                LEDGER_TO_CARD);
    }
}

static const struct ledger pages = {.word = CARD_CONFIRMATION_PATH, .offer = offer, .show = show};
static const struct op_row ops[] = {
    {OP_CARD_CONFIRM, BY_STAFF, "card", decide, record},
    {OP_CARD_STOP, BY_STAFF, "by", decide_stop, stop},
    {0},
};
const struct mechanism mechanism_card_confirmation = {.ops = ops, .ledger = &pages};
