#include "features/notifications/staff_phone.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/phone.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "features/notifications/rows.h"
#include "features/notifications/sealed.h"

int64_t staff_phone_op(struct store *store, const char *member)
{
    return db_int(store->db, 0, "SELECT op FROM staff_phone WHERE member = ?1", "s", member);
}

bool staff_phone_is_known(struct store *store, const char *member)
{
    return staff_phone_op(store, member) != 0;
}

bool staff_phone_may_change(const struct member *who, const struct member *whose)
{
    return str_equal(who->id, whose->id) || channel_may_manage(who, whose->station);
}

enum status staff_phone_set(struct store *store, const char *member, const char *phone,
                            struct verdict *out)
{
    char dialled[PHONE_SIZE] = "";
    SCOPED_WIPE(dialled);
    if (phone[0] != '\0' && !(phone_is_national(phone) && phone_dial(phone, dialled))) {
        return ERR_PARSE;
    }
    json_t *secret = phone[0] != '\0' ? json_pack("{ss}", "phone", dialled) : nullptr;
    return sealed_submit(store, OP_STAFF_PHONE, json_pack("{ss}", "member", member), secret, out);
}

static void phone_judge(struct application *a)
{
    struct member signer, whose;
    if (!member_find(a->store, a->body.member, &whose) || !whose.is_active) {
        verdict_set_by_hub(a, REASON_NOT_ALLOWED_NOW);
    } else if (a->context->member != nullptr &&
               !(right_signer(a, &signer) && staff_phone_may_change(&signer, &whose))) {
        verdict_set_by_hub(a, REASON_NO_RIGHT);
    } else {
        verdict_set_by_hub(a, REASON_NONE);
    }
}

static void forget_phone(struct application *a)
{
    sealed_erase(a, staff_phone_op(a->store, a->body.member));
    db_run(a->store->db, "DELETE FROM staff_phone WHERE member = ?1", "s", a->body.member);
}

static void phone_effect(struct application *a)
{
    struct member whose;
    if (!is_hub(a->store)) {
        return;
    }
    forget_phone(a);
    /* After a restore, a kiosk may send the op again when the account has already ended. */
    if (a->op->has_envelope && member_find(a->store, a->body.member, &whose) && whose.is_active) {
        db_run(a->store->db, "INSERT INTO staff_phone(member, op) VALUES(?1, ?2)", "si",
               a->body.member, a->n);
        a->stays_open = true;
    }
}

static void attend(struct application *a)
{
    if (a->kind == OP_MEMBER_END) {
        forget_phone(a);
    }
}

static void heard(struct application *a)
{
    if (a->kind == OP_MEMBER_END || a->kind == OP_STAFF_PHONE) {
        rows_announce_channels(a->store, a->context->arrived_at);
    }
}

static const struct op_row ops[] = {
    {OP_STAFF_PHONE, BY_STAFF | RIGHT_ALWAYS, "member", phone_judge, phone_effect},
    {0},
};
static const struct derived_row derived[] = {{"staff_phone", "member, op"}, {0}};
const struct mechanism mechanism_staff_phone = {
    .ops = ops, .derived = derived, .attend = attend, .heard = heard};
