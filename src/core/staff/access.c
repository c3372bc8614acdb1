#include "core/staff/access.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/audit.h"
#include "core/staff/bare_number.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/ops/submit.h"
#include "core/store/records/query.h"

constexpr int ACCESS_PERIOD_S = 30 * MINUTE_S;
constexpr int DENIED_PATH_SIZE = 96;

/* ---- recording ---- */

void access_add_shown(struct access_shown *shown, const char *id)
{
    size_t len = strlen(shown->ids);
    if (shown->n < ACCESS_SHOWN_MAX) {
        (void)snprintf(shown->ids + len, sizeof shown->ids - len, "%s%.*s", len > 0 ? " " : "",
                       2 * OP_ID_SIZE, id);
        shown->n++;
    }
}

void access_describe_reading(const char *member, const char *station, const char *path,
                             const struct access_shown *shown, struct access *out)
{
    SCOPED_BUF body = {};
    buf_puts(&body, "{\"by\":");
    buf_put_json(&body, member);
    put_text(&body, "station", station);
    put_text(&body, "path", path);
    buf_printf(&body, ",\"shown\":\"%s\"}", shown->ids);
    out->kind = OP_READ;
    bool fits = str_copy(out->body, sizeof out->body, body.data);
    assert(fits);
    (void)fits;
}

void access_describe_refusal(const struct member *member, const char *path, struct access *out)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                "0123456789/._-";
    char denied[DENIED_PATH_SIZE];
    (void)snprintf(denied, sizeof denied, "%.*s", (int)strspn(path, plain), path);
    if (denied[0] == '\0' || (out->body[0] != '\0' && out->kind != OP_READ)) {
        return;
    }
    if (out->body[0] == '\0') {
        access_describe_reading(member->id, member->station[0] != '\0' ? member->station : "all",
                                denied, &(struct access_shown){.n = 0}, out);
    }
    size_t end = strlen(out->body) - 1;
    if (end + sizeof ",\"denied\":\"\"}" + strlen(denied) <= sizeof out->body) {
        (void)snprintf(out->body + end, sizeof out->body - end, ",\"denied\":\"%s\"}", denied);
    }
}

void access_describe_reprint(const char *member, const char *ticket, struct access *out)
{
    SCOPED_BUF body = {};
    buf_printf(&body, "{\"ticket\":\"%s\"", ticket);
    put_text(&body, "helper", member);
    out->kind = OP_REPRINT;
    (void)snprintf(out->body, sizeof out->body, "%s}", body.data);
}

/* Makes the id of the op that logs this access. The id is derived from the entry's body, the
 * current period, and the id of this kiosk or hub, because two kiosks must never make the same
 * id. */
static struct op_id make_id(struct store *store, const struct access *access)
{
    struct op_id id;
    char origin[KIOSK_ID_SIZE] = "";
    (void)submit_origin(store, access->kind, origin);
    op_id_of_due(store->env, origin, access->body,
                 store->env->wall(store->env->ctx) / ACCESS_PERIOD_S, &id);
    return id;
}

bool access_is_new(struct store *store, const struct access *access)
{
    if (access->body[0] == '\0') {
        return false;
    }
    struct op_id id = make_id(store, access);
    struct verdict verdict;
    bool is_final = false;
    return !query_op_verdict(store, &id, &verdict, &is_final);
}

enum status access_record(struct store *store, const struct access *access)
{
    if (!access_is_new(store, access)) {
        return OK;
    }
    struct op_id id = make_id(store, access);
    struct verdict verdict;
    struct apply_context context = {.arrived_at = store->env->wall(store->env->ctx)};
    return store_submit_as(store, access->kind, access->body, &id, nullptr, &context, &verdict);
}

/* ---- the ops ---- */

/* Accepts an access op, unless it only reports a refusal. Rights are not checked again, because
 * that was done before the data was shown, and showing cannot be taken back. */
static void judge_access(struct application *a)
{
    const char *denied = row_text(a->body.json, "denied");
    if (denied[0] != '\0' && str_equal(denied, row_text(a->body.json, "path")) &&
        row_text(a->body.json, "shown")[0] == '\0') {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    } else {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    }
}

/* Adds the reprinting of a slip to the history that staff see of a request. The op itself is the
 * access record. A booking gets no such event, because its last event decides whether it counts as
 * called off. */
static void add_reprint_event(struct application *a)
{
    struct member member;
    if (a->kind == OP_REPRINT && is_hub(a->store) &&
        db_int(a->store->db, 0, "SELECT 1 FROM request WHERE ticket = ?1", "s", a->body.ticket)) {
        bool is_known = member_find(a->store, a->body.helper, &member);
        ticket_event_add(a, a->body.ticket, op_kind_word(OP_REPRINT),
                         is_known ? member.name : a->body.helper);
    }
}

static const struct op_row ops[] = {
    {OP_READ, BY_HUB, "by station path", judge_access, add_reprint_event},
    {OP_REPRINT, BY_KIOSK, "ticket helper", judge_access, add_reprint_event},
    {0},
};
const struct mechanism mechanism_access = {
    .ops = ops, .vet = bare_number_vet, .heard = audit_hear, .refused = audit_hear_refusal};
