#include "features/remote_help/command.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/fleet/vitals.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "lib/db/columns.h"
#include "lib/image/screenshot.h"

#define LOG_MODULE "remote"
#include "base/log.h"

#define DUE_KIND "remote"
#define FEED_TABLE "remote"

static instant now_of(const struct store *store)
{
    return store->env->wall(store->env->ctx);
}

/* Returns whether `since` is less than `span_s` ago. A time that lies well ahead does not count,
 * because it came from a wrong clock and its age is unknown. */
static bool is_within(instant since, instant span_s, instant now)
{
    return now >= since - CLOCK_OFF_S && now < since + span_s;
}

/* ---- reading ---- */

#define COMMAND_COLUMNS(FIRST, NEXT)                                                               \
    FIRST(COMMAND_COLUMN_OP, "op")                                                                 \
    NEXT(COMMAND_COLUMN_ID, "id")                                                                  \
    NEXT(COMMAND_COLUMN_KIOSK, "kiosk")                                                            \
    NEXT(COMMAND_COLUMN_MEMBER, "member")                                                          \
    NEXT(COMMAND_COLUMN_KIND, "kind")                                                              \
    NEXT(COMMAND_COLUMN_STATE, "state")                                                            \
    NEXT(COMMAND_COLUMN_ASKED_AT, "asked_at")                                                      \
    NEXT(COMMAND_COLUMN_ENDED_AT, "ended_at")
enum { COLUMNS_NUMBERED(COMMAND_COLUMNS) };

#define SELECT_COMMANDS "SELECT " COLUMNS_SQL(COMMAND_COLUMNS) " FROM remote_command"

static size_t read_commands(struct query *query, struct remote_command *out, size_t max)
{
    size_t n = 0;
    while (n < max && query_next(query)) {
        struct remote_command *command = &out[n];
        *command = (struct remote_command){
            .op = query_int(query, COMMAND_COLUMN_OP),
            .kind = remote_kind_parse(query_text(query, COMMAND_COLUMN_KIND)),
            .state = remote_state_parse(query_text(query, COMMAND_COLUMN_STATE)),
            .asked_at = query_int(query, COMMAND_COLUMN_ASKED_AT),
            .ended_at = query_int(query, COMMAND_COLUMN_ENDED_AT)};
        (void)str_copy(command->id, sizeof command->id, query_text(query, COMMAND_COLUMN_ID));
        (void)str_copy(command->kiosk, sizeof command->kiosk,
                       query_text(query, COMMAND_COLUMN_KIOSK));
        (void)str_copy(command->member, sizeof command->member,
                       query_text(query, COMMAND_COLUMN_MEMBER));
        n += command->kind < REMOTE_KIND_COUNT && command->state < REMOTE_STATE_COUNT;
    }
    query_end(query);
    return n;
}

bool remote_find(struct store *store, int64_t op, struct remote_command *out)
{
    struct query *query = db_query(store->db, SELECT_COMMANDS " WHERE op = ?1", "i", op);
    return read_commands(query, out, 1) > 0;
}

bool remote_find_latest(struct store *store, const char *kiosk, enum remote_kind kind,
                        struct remote_command *out)
{
    struct query *query = db_query(
        store->db, SELECT_COMMANDS " WHERE kiosk = ?1 AND kind = ?2 ORDER BY op DESC LIMIT 1", "ss",
        kiosk, remote_kind_name(kind));
    return read_commands(query, out, 1) > 0;
}

size_t remote_list(struct store *store, const char *kiosk, struct remote_command *out, size_t max)
{
    struct query *query =
        db_query(store->db, SELECT_COMMANDS " WHERE kiosk = ?1 ORDER BY op DESC LIMIT ?2", "si",
                 kiosk, (int64_t)max);
    return read_commands(query, out, max);
}

/* Lists the kiosk's open commands, the oldest first. At most one of each kind is open. */
static size_t list_open(struct store *store, const char *kiosk,
                        struct remote_command out[REMOTE_KIND_COUNT])
{
    struct query *query = db_query(
        store->db, SELECT_COMMANDS " WHERE kiosk = ?1 AND ended_at = 0 ORDER BY op", "s", kiosk);
    return read_commands(query, out, REMOTE_KIND_COUNT);
}

bool remote_find_result(struct store *store, const char *kiosk, enum remote_kind kind,
                        struct remote_command *out, struct buf *result)
{
    struct query *query = db_query(
        store->db, SELECT_COMMANDS " WHERE kiosk = ?1 AND kind = ?2 AND result IS NOT NULL", "ss",
        kiosk, remote_kind_name(kind));
    if (read_commands(query, out, 1) == 0 ||
        !is_within(out->ended_at, REMOTE_KEPT_S, now_of(store))) {
        return false;
    }
    if (result == nullptr) {
        return true;
    }
    query = db_query(store->db,
                     "SELECT result FROM remote_command WHERE op = ?1 AND result IS NOT NULL", "i",
                     out->op);
    if (!query_next(query)) {
        return false;
    }
    size_t len = 0;
    const void *bytes = query_blob(query, 0, &len);
    buf_append(result, bytes, len);
    query_end(query);
    return true;
}

bool remote_is_supported(struct store *store, const char *kiosk)
{
    struct vitals vitals;
    return vitals_read(store, kiosk, &vitals) && vitals.takes_commands;
}

/* ---- changing ---- */

/* Adds the kiosk's station to the op's body, so that the staff web page knows which station's pages
 * to refresh. */
static void put_station(struct store *store, const char *id, struct buf *body)
{
    struct kiosk_row kiosk;
    if (query_kiosk(store, id, &kiosk)) {
        put_text(body, "station", kiosk.station);
    }
}

static enum status set_state(struct store *store, const struct remote_command *command,
                             enum remote_state state)
{
    struct buf body = {};
    buf_printf(&body, "{\"op\":\"%s\"", command->id);
    put_station(store, command->kiosk, &body);
    put_text(&body, "state", remote_state_name(state));
    return admin_submit(store, nullptr, OP_REMOTE_STATE, &body);
}

/* Ends the kiosk's expired commands, deletes its old logs and screenshots, and schedules the next
 * such clean-up. */
static enum status sweep(struct store *store, const char *kiosk, instant now)
{
    struct remote_command open[REMOTE_KIND_COUNT];
    enum status status = OK;
    db_run(store->db,
           "UPDATE remote_command SET result = NULL WHERE kiosk = ?1 AND result IS NOT NULL"
           " AND (ended_at <= ?2 OR ended_at > ?3)",
           "sii", kiosk, now - REMOTE_KEPT_S, now + CLOCK_OFF_S);
    instant next = db_int(store->db, 0,
                          "SELECT min(ended_at) + ?2 FROM remote_command"
                          " WHERE kiosk = ?1 AND result IS NOT NULL",
                          "si", kiosk, (int64_t)REMOTE_KEPT_S);
    for (size_t i = 0, n = list_open(store, kiosk, open); i < n && status == OK; i++) {
        instant end = open[i].asked_at + REMOTE_LIFE_S;
        if (is_within(open[i].asked_at, REMOTE_LIFE_S, now)) {
            next = next == 0 || end < next ? end : next;
        } else {
            status =
                set_state(store, &open[i],
                          open[i].state == REMOTE_ASKED ? REMOTE_EXPIRED : REMOTE_EXPIRED_IN_USE);
        }
    }
    if (next != 0) {
        due_set(store, DUE_KIND, kiosk, next);
    } else {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", DUE_KIND, kiosk);
    }
    return status != OK ? status : db_status(store->db);
}

static enum admin_refusal check_request(struct store *store, const struct member *by,
                                        const char *id)
{
    struct kiosk_row kiosk;
    if (!query_kiosk(store, id, &kiosk)) {
        return ADMIN_UNKNOWN;
    }
    if (!admin_may_now(store, by, kiosk.station)) {
        return ADMIN_NO_RIGHT;
    }
    if (!kiosk.is_active) {
        return ADMIN_ENDED;
    }
    return remote_is_supported(store, id) ? ADMIN_ALLOWED : ADMIN_KIOSK_TOO_OLD;
}

static enum status withdraw_opposite(struct store *store, const struct remote_request *request)
{
    struct remote_command other;
    enum remote_kind kind = request->kind;
    bool has_open =
        (kind == REMOTE_PAUSE || kind == REMOTE_RESUME) &&
        remote_find_latest(store, request->kiosk,
                           kind == REMOTE_PAUSE ? REMOTE_RESUME : REMOTE_PAUSE, &other) &&
        remote_state_is_open(other.state);
    return has_open ? set_state(store, &other, REMOTE_WITHDRAWN) : OK;
}

static enum status add_command(struct store *store, const struct member *by,
                               const struct remote_request *request)
{
    struct buf body = {};
    enum status status = withdraw_opposite(store, request);
    if (status != OK) {
        return status;
    }
    buf_puts(&body, "{\"kiosk\":");
    buf_put_json(&body, request->kiosk);
    put_station(store, request->kiosk, &body);
    put_text(&body, "command", remote_kind_name(request->kind));
    status = admin_submit(store, by, OP_REMOTE_ASK, &body);
    return status == OK ? sweep(store, request->kiosk, now_of(store)) : status;
}

enum status remote_ask(struct store *store, const struct member *by,
                       const struct remote_request *request, struct remote_reply *out)
{
    struct remote_command latest;
    *out = (struct remote_reply){.refusal = check_request(store, by, request->kiosk)};
    if (out->refusal != ADMIN_ALLOWED) {
        return db_status(store->db);
    }
    enum status status = sweep(store, request->kiosk, now_of(store));
    out->is_repeated = remote_find_latest(store, request->kiosk, request->kind, &latest) &&
                       (remote_state_is_open(latest.state) ||
                        (request->seen != REMOTE_SEEN_ALL && request->seen != latest.op));
    if (status == OK && !out->is_repeated) {
        status = add_command(store, by, request);
    }
    if (status == OK && remote_find_latest(store, request->kiosk, request->kind, &latest)) {
        out->op = latest.op;
    }
    return status;
}

/* ---- the sync protocol ---- */

void remote_put_open(struct store *store, const char *kiosk, struct buf *out)
{
    struct remote_command open[REMOTE_KIND_COUNT];
    instant now = now_of(store);
    size_t listed = 0;
    for (size_t i = 0, n = list_open(store, kiosk, open); i < n; i++) {
        if (is_within(open[i].asked_at, REMOTE_LIFE_S, now)) {
            buf_puts(out, listed++ == 0 ? ",\"commands\":[" : ",");
            buf_printf(out, "{\"id\":\"%s\"", open[i].id);
            put_text(out, "command", remote_kind_name(open[i].kind));
            put_text(out, "state", remote_state_name(open[i].state));
            put_int(out, "left", open[i].asked_at + REMOTE_LIFE_S - now);
            buf_putc(out, '}');
        }
    }
    buf_puts(out, listed > 0 ? "]" : "");
}

/* Checks a kiosk's log and strips its control characters. The log is also shown in a text terminal,
 * which could execute them. */
static bool clean_log(char *text, size_t len, struct buf *out)
{
    if (memchr(text, '\0', len) != nullptr || !utf8_is_valid(text, len)) {
        return false;
    }
    utf8_strip_controls(text, true);
    buf_puts(out, text);
    return out->len > 0;
}

static bool check_result(enum remote_kind kind, const char *hex, struct buf *out)
{
    size_t len = strlen(hex) / 2;
    if (len > (kind == REMOTE_LOG ? (size_t)REMOTE_LOG_MAX : (size_t)SCREENSHOT_BYTES_MAX)) {
        return false;
    }
    SCOPED_FREE char *bytes = xalloc(len + 1);
    bytes[len] = '\0';
    return hex_decode(hex, (unsigned char *)bytes, len) &&
           (kind == REMOTE_LOG ? clean_log(bytes, len, out)
                               : screenshot_recode(bytes, len, out) == OK);
}

/* Checks and stores the log or screenshot that a kiosk sent for a command. It replaces the kiosk's
 * previous one of that kind. */
static enum status take_result(struct store *store, const struct remote_command *command,
                               const char *hex)
{
    SCOPED_BUF result = {};
    bool is_good = check_result(command->kind, hex, &result);
    if (is_good) {
        db_run(store->db,
               "UPDATE remote_command SET result = NULL"
               " WHERE kiosk = ?1 AND kind = ?2 AND result IS NOT NULL",
               "ss", command->kiosk, remote_kind_name(command->kind));
        db_run(store->db, "UPDATE remote_command SET result = ?2 WHERE op = ?1", "ib", command->op,
               result.data, result.len);
    } else {
        LOG_WARN("the %s from kiosk %s is too large or damaged, and is not kept",
                 remote_kind_name(command->kind), command->kiosk);
    }
    return set_state(store, command, is_good ? REMOTE_DONE : REMOTE_BAD_RESULT);
}

/* Returns whether the kiosk's report changes the command's state. An offline kiosk may carry out a
 * command that the hub has since given up, and the record then follows the kiosk. */
static bool is_news(const struct remote_command *command, enum remote_state state)
{
    if (remote_state_is_open(command->state)) {
        return state != command->state;
    }
    return !remote_state_is_open(state) && !remote_state_is_from_kiosk(command->state) &&
           !remote_kind_has_result(command->kind);
}

enum status remote_take_report(struct store *store, const char *kiosk, const struct json_t *report)
{
    struct remote_command command;
    enum remote_state state = remote_state_parse(row_text(report, "state"));
    struct query *query =
        db_query(store->db, SELECT_COMMANDS " WHERE id = ?1", "s", row_text(report, "id"));
    if (read_commands(query, &command, 1) == 0 || !str_equal(command.kiosk, kiosk) ||
        !remote_state_is_from_kiosk(state) || !is_news(&command, state)) {
        return db_status(store->db);
    }
    enum status status = state == REMOTE_DONE && remote_kind_has_result(command.kind)
                             ? take_result(store, &command, row_text(report, "result"))
                             : set_state(store, &command, state);
    return status == OK ? sweep(store, kiosk, now_of(store)) : status;
}

/* ---- the feature ---- */

static void accept_if(struct application *a, bool is_good)
{
    verdict_set(a, is_good ? VERDICT_ACCEPTED : VERDICT_REFUSED,
                is_good ? REASON_NONE : REASON_BAD_BODY);
}

static void decide_ask(struct application *a)
{
    struct kiosk_row kiosk;
    accept_if(a, query_kiosk(a->store, a->body.kiosk, &kiosk) &&
                     remote_kind_parse(row_text(a->body.json, "command")) < REMOTE_KIND_COUNT);
}

static void apply_ask(struct application *a)
{
    char id[REMOTE_ID_SIZE], scope[sizeof "kiosk:" + KIOSK_ID_SIZE];
    if (a->store->is_rebuilding) {
        return;
    }
    hex_encode(a->op->id.bytes, sizeof a->op->id.bytes, id);
    db_run(a->store->db,
           "INSERT INTO remote_command(op, id, kiosk, kind, member, asked_at, state, ended_at)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, 'asked', 0)",
           "issssi", a->n, id, a->body.kiosk, row_text(a->body.json, "command"), a->body.by,
           a->judged_at);
    /* This empty feed row only wakes the kiosk's long poll, whose response lists the commands. */
    (void)snprintf(scope, sizeof scope, "kiosk:%s", a->body.kiosk);
    feed_put(a->store, FEED_TABLE, a->body.kiosk, scope, "{}");
}

static void decide_state(struct application *a)
{
    accept_if(a, remote_state_parse(row_text(a->body.json, "state")) < REMOTE_STATE_COUNT);
}

static void apply_state(struct application *a)
{
    const char *state = row_text(a->body.json, "state");
    if (!a->store->is_rebuilding) {
        db_run(a->store->db, "UPDATE remote_command SET state = ?2, ended_at = ?3 WHERE id = ?1",
               "ssi", row_text(a->body.json, "op"), state,
               remote_state_is_open(remote_state_parse(state)) ? (instant)0 : a->judged_at);
    }
}

static void run_due(struct store *store, const struct due_row *due, instant now)
{
    if (sweep(store, due->key, now) != OK) {
        LOG_ERR("cannot end the expired commands of kiosk %s", due->key);
    }
}

static const struct op_row ops[] = {
    {OP_REMOTE_ASK, BY_HUB, "kiosk", decide_ask, apply_ask},
    {OP_REMOTE_STATE, BY_HUB, "op", decide_state, apply_state},
    {0},
};
static const struct due_kind due[] = {{DUE_KIND, run_due, due_run_by}, {0}};
const struct mechanism mechanism_remote_help = {.ops = ops, .due = due};
