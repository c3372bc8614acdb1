#include "core/staff/account.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/member_name.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/staff/owner.h"
#include "core/store/internal.h"

enum status account_make_badge(const struct env *env, const struct contact_cost *cost,
                               struct member *member, char code[BADGE_CODE_SIZE],
                               char pin[PIN_SIZE])
{
    badge_make(env, code);
    pin_make(env, pin);
    return member_lock(env, code, pin, cost, member);
}

void account_copy_badge(struct member *to, const struct member *from)
{
    memcpy(to->badge, from->badge, sizeof to->badge);
    memcpy(to->sign_public, from->sign_public, sizeof to->sign_public);
    memcpy(to->box_public, from->box_public, sizeof to->box_public);
    memcpy(to->salt, from->salt, sizeof to->salt);
    memcpy(to->secret, from->secret, sizeof to->secret);
}

bool account_set_editing(struct member *account, bool may)
{
    account->editing = may ? EDITING_ALLOWED : EDITING_DENIED;
    if (member_may_publish(account) ==
        member_may_publish(&(struct member){.role = account->role})) {
        account->editing = EDITING_BY_ROLE;
    }
    return member_may_publish(account) == may;
}

struct account_work account_count_work(struct store *store, const char *id)
{
    return (struct account_work){
        .requests = db_int(store->db, 0,
                           "SELECT count(*) FROM request r WHERE " REQUEST_IS_WITH("?1"), "s", id),
        .charges = owner_count_charges(store, id)};
}

/* Returns whether the account may be given this grid (area of the community). A manager can give
 * only the grids of the account's station, and the hub's operator those of any station. */
static bool may_give_grid(const struct catalogue *catalogue, const struct account_change *change,
                          const char *id)
{
    const char *station = change->by != nullptr ? change->wanted->station : "";
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (str_equal(grid->id, id) &&
            (station[0] == '\0' || catalogue_is_for(grid->station, station))) {
            return true;
        }
    }
    return false;
}

bool account_find_bad_grid(struct store *store, const struct account_change *change,
                           char out[CONTENT_ID_SIZE])
{
    struct member before;
    const struct member *wanted = change->wanted;
    bool stays =
        member_find_any(store, wanted->id, &before) && str_equal(before.station, wanted->station);
    const struct catalogue *catalogue = store_catalogue(store);
    if (catalogue == nullptr || catalogue->stations_len == 0) {
        return false;
    }
    for (const char *at = wanted->grids; *at != '\0'; at += strspn(at, " ")) {
        size_t len = strcspn(at, " ");
        (void)snprintf(out, CONTENT_ID_SIZE, "%.*s", (int)len, at);
        if (!(stays && member_has_grid(&before, out)) && !may_give_grid(catalogue, change, out)) {
            return true;
        }
        at += len;
    }
    return false;
}

/* Returns whether an active colleague at the same station has this name. Names must differ, because
 * staff choose each other by name. */
static bool is_name_taken(struct store *store, const struct member *wanted)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM member WHERE station = ?1 AND name = ?2 AND id <> ?3"
                  " AND is_active = 1",
                  "sss", wanted->station, wanted->name, wanted->id) != 0;
}

/* Checks the name and other details in `change->wanted`. `before` is the stored account, or NULL if
 * the account is new or had ended. */
static enum admin_refusal check_details(struct store *store, const struct account_change *change,
                                        const struct member *before)
{
    char grid[CONTENT_ID_SIZE];
    const struct member *wanted = change->wanted;
    bool moves = before == nullptr || !str_equal(before->station, wanted->station);
    if (!member_name_is_valid(wanted->name)) {
        return ADMIN_BAD_NAME;
    }
    if (change->by != nullptr && (moves || !str_equal(before->name, wanted->name)) &&
        is_name_taken(store, wanted)) {
        return ADMIN_NAME_TAKEN;
    }
    if (wanted->role == MEMBER_WARDEN && wanted->station[0] == '\0') {
        return ADMIN_WARDEN_STATION;
    }
    if (moves && wanted->station[0] != '\0' && admin_station_is_unknown(store, wanted->station)) {
        return ADMIN_UNKNOWN_STATION;
    }
    return account_find_bad_grid(store, change, grid) ? ADMIN_UNKNOWN_GRID : ADMIN_ALLOWED;
}

enum admin_refusal account_check(struct store *store, const struct account_change *change)
{
    struct member before;
    const struct member *by = change->by, *wanted = change->wanted;
    bool is_known = member_find_any(store, wanted->id, &before);
    if (!admin_may_now(store, by, wanted->station) ||
        (is_known && !admin_may_now(store, by, before.station))) {
        return ADMIN_NO_RIGHT;
    }
    if (is_known && !member_may_become(before.role, wanted->role)) {
        return ADMIN_WARDEN_APART;
    }
    if (change->action == ACCOUNT_ADD) {
        return is_known && before.is_active ? ADMIN_EXISTS : check_details(store, change, nullptr);
    }
    if (!is_known || !before.is_active) {
        return is_known ? ADMIN_ENDED : ADMIN_UNKNOWN;
    }
    if (by != nullptr && str_equal(by->id, wanted->id) &&
        (change->action == ACCOUNT_END || wanted->role != before.role ||
         !str_equal(wanted->station, before.station))) {
        return ADMIN_OWN_ACCOUNT;
    }
    return change->action == ACCOUNT_END ? ADMIN_ALLOWED : check_details(store, change, &before);
}

static enum status submit_allowed(struct store *store, const struct account_change *change)
{
    static const char *const words[] = {
        [ACCOUNT_ADD] = "added", [ACCOUNT_CHANGE] = "changed", [ACCOUNT_RENEW] = "renewed"};
    struct member wanted = *change->wanted, before;
    struct buf body = {};
    if (change->action == ACCOUNT_END) {
        buf_puts(&body, "{\"member\":");
        buf_put_json(&body, wanted.id);
        return admin_submit(store, change->by, OP_MEMBER_END, &body);
    }
    if (change->action == ACCOUNT_CHANGE && member_find_any(store, wanted.id, &before)) {
        account_copy_badge(&wanted, &before);
    }
    member_put_body(&wanted, &body);
    body.len--; /* drops the object's closing brace, so that more members can follow */
    put_text(&body, "how", words[change->action]);
    return admin_submit(store, change->by, OP_MEMBER, &body);
}

enum status account_submit(struct store *store, const struct account_change *change,
                           enum admin_refusal *refusal)
{
    bool is_alone = !store->is_in_batch;
    enum status status = is_alone ? store_begin(store) : OK;
    *refusal = ADMIN_ALLOWED;
    if (status != OK) {
        return status;
    }
    *refusal = account_check(store, change);
    status = *refusal == ADMIN_ALLOWED ? submit_allowed(store, change) : db_status(store->db);
    return batch_end(store, is_alone, status);
}
