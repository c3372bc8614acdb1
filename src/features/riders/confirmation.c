#include "features/riders/confirmation.h"

#include <stdio.h>

#include "base/str.h"
#include "core/crypto/card.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/riders/card.h"

bool card_is_confirmed(struct store *store, const unsigned char key[HASH_SIZE])
{
    struct holder cards;
    card_find_replaced(store, key, &cards);
    return cards.n > 1;
}

/* ---- the ops ---- */

/* Returns whether the op's author may confirm a card. A card works at every station, so the staff
 * of any station may. */
static bool may_confirm(struct application *a)
{
    struct member member;
    return a->context->member == nullptr ||
           (right_signer(a, &member) &&
            member_may(member.role, RIGHT_THINGS, &(struct right_matter){.is_of_station = true}));
}

/* Returns whether `card` may replace `old`. A card has at most one successor, so that two people
 * never see the same tickets. Only the staff page can tell whose an erased card was, because that
 * takes decrypting its tickets. */
static bool can_replace(struct application *a, const char *card, const char *old)
{
    struct holder holder;
    unsigned char phone[HASH_SIZE];
    if (card_find(a->store, card, a->judged_at) != CARD_IN_FORCE) {
        return false;
    }
    card_find_holder(a->store, (const unsigned char *)card, &holder);
    return old[0] == '\0' ||
           (card_find_op(a->store, old) != 0 && !str_equal(card, old) &&
            (card_has_key(&holder, old) ||
             !card_read_contact(a->store, card_find_links_op(a->store, old), phone)) &&
            !card_has_successor(a->store, old));
}

static void decide(struct application *a)
{
    enum reason reason = REASON_NONE;
    if (!may_confirm(a)) {
        reason = REASON_NO_RIGHT;
    } else if (is_hub(a->store) && !can_replace(a, row_text(a->body.json, "card"),
                                                row_text(a->body.json, "replaces"))) {
        reason = REASON_NOT_ALLOWED_NOW;
    }
    verdict_set_by_hub(a, reason);
}

static void record(struct application *a)
{
    const char *card = row_text(a->body.json, "card"), *old = row_text(a->body.json, "replaces");
    if (!is_hub(a->store)) {
        return;
    }
    a->over_at = a->judged_at + CARD_DAYS * (int64_t)DAY_S;
    if (old[0] != '\0') {
        card_replace(a, old, card);
    } else if (row_int(a->body.json, "ends") != 0) {
        card_end_all(a, card, card);
    } else {
        card_replace_plain(a, card);
    }
}

static bool find_stopped(struct application *a)
{
    const char *card = row_text(a->body.json, "card");
    return (card[0] != '\0' ? str_copy(a->verdict.kin, sizeof a->verdict.kin, card)
                            : card_find_newest(a->store, a->envelope->contact, a->verdict.kin)) &&
           card_find(a->store, a->verdict.kin, a->judged_at) == CARD_IN_FORCE;
}

static void decide_stop(struct application *a)
{
    enum reason reason = REASON_NONE;
    if (!may_confirm(a)) {
        reason = REASON_NO_RIGHT;
    } else if (a->envelope == nullptr || !a->envelope->has_contact) {
        reason = REASON_BAD_BODY;
    } else if (is_hub(a->store) && !find_stopped(a)) {
        reason = REASON_NO_CARD;
    }
    verdict_set_by_hub(a, reason);
}

static void stop(struct application *a)
{
    if (is_hub(a->store) && row_text(a->body.json, "card")[0] != '\0') {
        card_end_one(a, a->verdict.kin);
        a->over_at = a->judged_at + CARD_STOP_KEPT_DAYS * (int64_t)DAY_S;
    } else if (is_hub(a->store)) {
        card_end_all(a, a->verdict.kin, "");
    }
}

/* ---- by a texted code ---- */

enum status card_confirm_number(struct store *store, const char *card,
                                const unsigned char contact[HASH_SIZE], instant now)
{
    char body[CARD_ID_SIZE + sizeof "{\"card\":\"\"}"];
    struct verdict verdict;
    if (card_find(store, card, now) != CARD_IN_FORCE ||
        db_int(store->db, 0,
               "SELECT 1 FROM card c JOIN envelope e ON e.op = c.op"
               " WHERE c.id = ?1 AND e.contact = ?2",
               "sb", card, contact, (size_t)HASH_SIZE) == 0) {
        return ERR_NOT_FOUND;
    }
    (void)snprintf(body, sizeof body, "{\"card\":\"%s\"}", card);
    struct apply_context context = {.arrived_at = now, .by_staff = true};
    enum status status =
        store_submit(store, OP_CARD_CONFIRM, body, nullptr, &context, nullptr, &verdict);
    return status == OK && verdict.code != VERDICT_ACCEPTED ? ERR_NOT_FOUND : status;
}

static const struct op_row ops[] = {
    {OP_CARD_CONFIRM, BY_STAFF, "card", decide, record},
    {OP_CARD_STOP, BY_STAFF, "by", decide_stop, stop},
    {0},
};
const struct mechanism mechanism_card_confirmation = {.ops = ops, .ledger = &card_staff_page};
