/* A worker who visits a resident's home says a password at the door (agreed.h). When a staff
 * account is closed, the hub replaces the passwords that the account could read, with this logged
 * operation:
 *
 *   door_word  ticket word */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/agreed_visit.h"
#include "core/domain/request_sql.h"
#include "core/i18n/door.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/ops/submit.h"

/* The kind of scheduled job that replaces the password for a home visit. The job's key is the
 * number of the request's ticket. */
#define DUE_DOOR_WORD "door_word"

static void run_replacement(struct store *store, const struct due_row *due, instant now)
{
    const struct env *env = store->env;
    struct apply_context context = {.arrived_at = now, .by_staff = true};
    SCOPED_BUF body = {};
    struct envelope envelope;
    struct verdict verdict;
    struct op_id id;
    SCOPED_FREE unsigned char *box = nullptr;
    char word[DOOR_WORD_SIZE];
    SCOPED_WIPE(word);
    uint32_t random = 0;
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    env->random(env->ctx, id.bytes, sizeof id.bytes);
    env->random(env->ctx, &random, sizeof random);
    door_word_make(random, word, sizeof word);
    buf_printf(&body, "{\"ticket\":\"%s\"", due->key);
    put_text(&body, "word", word);
    buf_putc(&body, '}');
    if (envelope_seal_texts(store, env, OP_DOOR_WORD, &body, &box, &envelope) != OK ||
        store_submit_as(store, OP_DOOR_WORD, body.data, &id, &envelope, &context, &verdict) != OK) {
        due_set(store, DUE_DOOR_WORD, due->key, now + MINUTE_S);
    }
}

/* Schedules a new door password, which a visiting worker says to the resident, for each open
 * request whose password the departing staff member could read. A manager could read all of the
 * station's passwords, and other staff those of the requests that they handled. */
static void replace_known(struct application *a, const struct member *member)
{
    struct query *row = db_query(
        a->store->db,
        "SELECT r.ticket FROM request r LEFT JOIN kiosk k ON k.id = r.kiosk"
        " WHERE " REQUEST_IS_AWAITED
        " AND r.door_word <> '' AND ((?2 <> 0 AND ?3 IN('', k.station))"
        " OR EXISTS (SELECT 1 FROM ticket_event e JOIN op o ON o.n = e.turn / 1024"
        "  WHERE e.ticket IN " MERGED_TICKETS
        " AND e.kind IN('take', 'agree', 'transfer', 'hand_over')"
        "  AND ?1 IN(o.body ->> 'by', o.body ->> 'to', o.body ->> 'member'))) ORDER BY r.op",
        "sis", member->id, (int64_t)(member->role == MEMBER_HEAD), member->station);
    while (query_next(row)) {
        due_set(a->store, DUE_DOOR_WORD, query_text(row, 0), a->context->arrived_at);
    }
}

/* Schedules new passwords for home visits when a staff account is closed, so that the former member
 * cannot use them at a resident's door. The same is done when an offline kiosk later reports a
 * visit that a closed account arranged. */
static void after_live_apply(struct application *a)
{
    struct member member;
    if (a->kind == OP_MEMBER_END && member_find(a->store, a->body.member, &member)) {
        replace_known(a, &member);
    } else if (a->kind == OP_AGREE && member_find(a->store, a->body.by, &member) &&
               !member.is_active) {
        due_set(a->store, DUE_DOOR_WORD, a->body.ticket, a->context->arrived_at);
    }
}

static void decide(struct application *a)
{
    verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
}

/* Stores the request's new password for home visits. It is replaced even after a past visit,
 * because the next visit would reuse it. A history event, through which the resident is notified,
 * is added only if the agreed visit is not over yet. */
static void apply(struct application *a)
{
    db_run(a->store->db, "UPDATE request SET door_word = ?2 WHERE ticket = ?1 AND door_word <> ''",
           "ss", a->body.ticket, row_text(a->body.json, "word"));
    feed_mark_ticket(a->store, a->body.ticket);
    if (db_int(a->store->db, 0, "SELECT agreed_until FROM request WHERE ticket = ?1", "s",
               a->body.ticket) > a->judged_at) {
        ticket_event_add(a, a->body.ticket, EVENT_DOOR_WORD, "");
    }
}

static const struct op_row ops[] = {{OP_DOOR_WORD, BY_HUB, "ticket", decide, apply}, {0}};
static const struct due_kind due[] = {{DUE_DOOR_WORD, run_replacement, due_run_by}, {0}};
const struct mechanism mechanism_door_word = {.ops = ops, .due = due, .heard = after_live_apply};
