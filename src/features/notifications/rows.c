/* Adds messages to the outbox, chooses their channel, gives them their final state and deletes old
 * ones. */
#include "features/notifications/rows.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/phone.h"
#include "features/notifications/code_text.h"
#include "features/notifications/templates.h"
#include "features/notifications/webhook.h"
#include "lib/db/columns.h"

#define LOG_MODULE "outbox"
#include "base/log.h"

static const char *const state_names[] = {"queued",  "sending", "sent",
                                          "unknown", "failed",  "withdrawn"};
static const char *const way_names[] = {"post", "text", "call"};

const char *notification_state_name(enum notification_state state)
{
    return state_names[state];
}

const char *notification_way_name(enum messaging_way way)
{
    return way_names[way];
}

enum messaging_way rows_find_way(const char *name)
{
    if (str_equal(name, way_names[MESSAGING_CALL])) {
        return MESSAGING_CALL;
    }
    return str_equal(name, way_names[MESSAGING_TEXT]) ? MESSAGING_TEXT : MESSAGING_POST;
}

static const char *or_empty(const char *text)
{
    return text != nullptr ? text : "";
}

bool rows_begin(struct store *store, bool *is_own)
{
    *is_own = !store->is_in_batch;
    return !*is_own || store_begin(store) == OK;
}

void rows_end(struct store *store, bool is_own)
{
    enum status status = batch_end(store, is_own, db_status(store->db));
    if (status != OK) {
        LOG_ERR("a service's answer cannot be recorded: %s", status_text(status));
    }
}

/* ---- choosing channels ---- */

/* SQL condition: the row `channel_health h` is about this channel and way of sending (post, text or
 * call). */
#define IS_HEALTH_OF(id, way)                                                                      \
    "h.channel " ROWS_HEALTH_OF(id) " AND h.has_broken_calls = CAST(" way " = 'call' AS INTEGER)"
#define IS_ROUTE_HEALTH IS_HEALTH_OF("c.id", "?2")
#define IS_ENTRY_HEALTH IS_HEALTH_OF("n.channel", "n.way")

#define ROUTE_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(ROUTE_COLUMN_CHANNEL, "c.id")                                                            \
    NEXT(ROUTE_COLUMN_IS_FAILING, "CASE WHEN h.failing_since > 0 THEN 1 ELSE 0 END AS is_failing") \
    NEXT(ROUTE_COLUMN_KIND, "c.kind")                                                              \
    NEXT(ROUTE_COLUMN_OUTCOME, "coalesce(h.outcome, '')")
enum { COLUMNS_NUMBERED(ROUTE_COLUMNS) };
#define SELECT_ROUTE_COLUMNS "SELECT " COLUMNS_SQL(ROUTE_COLUMNS)

/* Queries the channels that can carry a message of station ?1, way ?2 and template ?3, the best
 * first. A webhook that has answered HTTP 410 gets nothing more until a test reaches it. */
static struct query *query_routes_of(struct store *store, const char *station, const char *party,
                                     enum messaging_way way, const char *template_name)
{
    const char *name = or_empty(template_name);
    const struct message_template *shorter = template_find_short(name);
    return db_query(
        store->db,
        SELECT_ROUTE_COLUMNS
        " FROM channel c"
        " LEFT JOIN channel_health h ON " IS_ROUTE_HEALTH " WHERE c.station IN('', ?1)"
        " AND c.party = ?5 AND coalesce(h.outcome, '') <> 'gone'"
        " AND ((?2 = 'post' AND c.kind NOT IN('aliyun', 'tencent'))"
        "  OR EXISTS (SELECT 1 FROM channel_template t WHERE t.channel = c.id AND t.way = ?2"
        "   AND t.name IN(?3, ?4))) ORDER BY is_failing, c.station DESC, c.id",
        "sssss", or_empty(station), way_names[way], name, shorter != nullptr ? shorter->name : name,
        way == MESSAGING_POST ? or_empty(party) : "");
}

static struct query *query_routes(struct store *store, const char *station, enum messaging_way way,
                                  const char *template_name)
{
    return query_routes_of(store, station, "", way, template_name);
}

bool notification_can_send(struct store *store, const char *station, enum messaging_way way,
                           const char *template_name)
{
    struct query *query = query_routes(store, station, way, template_name);
    bool can_send = query_next(query) && query_int(query, ROUTE_COLUMN_IS_FAILING) == 0;
    query_end(query);
    return can_send;
}

/* Returns whether to try this provider; `route` is a row of query_routes. An alarm also tries a
 * failing one, because the failure may be old or concern another template, but only once if the
 * fault needs a person to fix it. */
static bool is_worth_trying(struct store *store, int64_t row, enum notification_priority priority,
                            struct query *route)
{
    if (query_int(route, ROUTE_COLUMN_IS_FAILING) == 0 || !notification_is_pressing(priority)) {
        return query_int(route, ROUTE_COLUMN_IS_FAILING) == 0;
    }
    return !str_equal(query_text(route, ROUTE_COLUMN_OUTCOME),
                      messaging_outcome_name(MESSAGING_BROKEN)) ||
           db_int(store->db, 0,
                  "SELECT 1 FROM channel_try WHERE notification = ?1 AND channel = ?2 LIMIT 1",
                  "is", row, query_text(route, ROUTE_COLUMN_CHANNEL)) == 0;
}

#define REROUTED_COLUMNS(FIRST, NEXT)                                                              \
    FIRST(REROUTED_COLUMN_STATION, "station")                                                      \
    NEXT(REROUTED_COLUMN_WAY, "way")                                                               \
    NEXT(REROUTED_COLUMN_TEMPLATE, "template")                                                     \
    NEXT(REROUTED_COLUMN_CHANNEL, "channel")                                                       \
    NEXT(REROUTED_COLUMN_PRIORITY, "priority")
enum { COLUMNS_NUMBERED(REROUTED_COLUMNS) };
#define SELECT_REROUTED_COLUMNS "SELECT " COLUMNS_SQL(REROUTED_COLUMNS)

bool rows_reroute(struct store *store, int64_t row, instant now)
{
    char other[CHANNEL_ID_MAX + 1] = "";
    struct query *message =
        db_query(store->db,
                 SELECT_REROUTED_COLUMNS
                 " FROM notification WHERE id = ?1 AND way <> 'post' AND topic <> ?2",
                 "is", row, CHANNEL_TEST_TOPIC);
    if (!query_next(message)) {
        return false;
    }
    struct query *routes = query_routes(store, query_text(message, REROUTED_COLUMN_STATION),
                                        rows_find_way(query_text(message, REROUTED_COLUMN_WAY)),
                                        query_text(message, REROUTED_COLUMN_TEMPLATE));
    while (other[0] == '\0' && query_next(routes)) {
        if (!str_equal(query_text(routes, ROUTE_COLUMN_CHANNEL),
                       query_text(message, REROUTED_COLUMN_CHANNEL)) &&
            is_worth_trying(
                store, row,
                (enum notification_priority)query_int(message, REROUTED_COLUMN_PRIORITY), routes)) {
            str_copy(other, sizeof other, query_text(routes, ROUTE_COLUMN_CHANNEL));
        }
    }
    query_end(routes);
    query_end(message);
    if (other[0] != '\0') {
        db_run(
            store->db,
            "UPDATE notification SET channel = ?2, state = 'queued', state_at = ?3 WHERE id = ?1",
            "isi", row, other, now);
    }
    return other[0] != '\0';
}

bool rows_can_carry(struct store *store, int64_t row, const char *channel)
{
    struct query *message =
        db_query(store->db,
                 "SELECT station, way, template FROM notification WHERE id = ?1 AND channel <> ?2",
                 "is", row, channel);
    if (!query_next(message)) {
        return false;
    }
    bool can_carry = false;
    struct query *routes =
        query_routes(store, query_text(message, 0), rows_find_way(query_text(message, 1)),
                     query_text(message, 2));
    while (query_next(routes)) {
        can_carry |= str_equal(query_text(routes, ROUTE_COLUMN_CHANNEL), channel) &&
                     query_int(routes, ROUTE_COLUMN_IS_FAILING) == 0;
    }
    query_end(message);
    return can_carry;
}

/* ---- adding ---- */

void rows_insert(struct store *store, const struct notification *n, const char *channel,
                 instant now)
{
    instant happened_at = n->happened_at != 0 ? n->happened_at : now;
    instant not_before = n->not_before > now ? n->not_before : now;
    instant expires_at = n->expires_at != 0 ? n->expires_at : not_before + DAY_S;
    if (!notification_is_pressing(n->priority) && happened_at <= now - NOTIFICATION_STALE_S) {
        expires_at = now;
    }
    db_run(
        store->db,
        "INSERT INTO notification(key, channel, station, topic, ref, type, priority, way, member,"
        " public_phone, envelope_op, phone_field, recipient, text, data, link_alarm, template,"
        " variables, happened_at, created_at, not_before, expires_at, next_at, state_at, id)"
        " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16, ?17, ?18,"
        " ?19, ?20, ?21, ?22, ?21, ?20,"
        " (SELECT coalesce(max(id), 0) + 1 FROM notification))",
        "ssssssisssisssssssiiii", n->key, channel, or_empty(n->station), or_empty(n->topic),
        or_empty(n->ref), or_empty(n->type), (int64_t)n->priority, way_names[n->way],
        or_empty(n->member), or_empty(n->public_phone), n->envelope_op,
        n->phone_field != nullptr ? n->phone_field : "phone", or_empty(n->recipient),
        or_empty(n->text), or_empty(n->data_json), or_empty(n->link_alarm),
        or_empty(n->template_name), or_empty(n->variables_json), happened_at, now, not_before,
        expires_at);
    if (db_int(store->db, 0, "SELECT 1 FROM due WHERE kind = ?1 AND key = ''", "s",
               ROWS_DUE_KIND) == 0) {
        due_set(store, ROWS_DUE_KIND, "", now + DAY_S);
    }
}

/* Returns whether the message has a phone number to go to. The envelope of the op being applied is
 * not stored yet, so only an erased envelope counts as missing. */
static bool has_number(struct store *store, const struct notification *n)
{
    if (or_empty(n->member)[0] != '\0') {
        return staff_phone_is_known(store, n->member);
    }
    if (n->envelope_op != 0) {
        return db_int(store->db, 0, "SELECT 1 FROM envelope WHERE op = ?1 AND box IS NULL", "i",
                      n->envelope_op) == 0;
    }
    return str_equal(or_empty(n->topic), CODE_TEXT_TOPIC) ||
           phone_is_national(or_empty(n->public_phone));
}

/* Returns whether the message should be queued on this channel. `route` is a row of
 * query_routes. */
static bool is_wanted(struct store *store, const struct notification *n, struct query *route)
{
    if (n->way != MESSAGING_POST) {
        return db_int(store->db, 0, "SELECT 1 FROM notification WHERE key = ?1 LIMIT 1", "s",
                      n->key) == 0;
    }
    bool is_webhook =
        str_equal(query_text(route, ROUTE_COLUMN_KIND), messaging_kind_name(MESSAGING_WEBHOOK));
    return n->audience != (is_webhook ? NOTIFICATION_ROBOTS : NOTIFICATION_WEBHOOKS) &&
           db_int(store->db, 0, "SELECT 1 FROM notification WHERE key = ?1 AND channel = ?2", "ss",
                  n->key, query_text(route, ROUTE_COLUMN_CHANNEL)) == 0;
}

instant notification_restored_at(struct store *store)
{
    return store_meta_int(store, ROWS_META_RESTORED, 0);
}

int notification_add(struct store *store, const struct notification *notification, instant now)
{
    bool is_post = notification->way == MESSAGING_POST;
    if (!is_hub(store) || store->is_rebuilding || (!is_post && !has_number(store, notification))) {
        return 0;
    }
    int added = 0;
    struct query *routes = query_routes_of(store, notification->station, notification->party,
                                           notification->way, notification->template_name);
    while ((is_post || added == 0) && query_next(routes)) {
        if (is_wanted(store, notification, routes)) {
            struct notification row = *notification;
            if (str_equal(query_text(routes, ROUTE_COLUMN_KIND),
                          messaging_kind_name(MESSAGING_WEBHOOK)) &&
                row.priority != NOTIFICATION_DRILL) {
                row.expires_at = (row.not_before > now ? row.not_before : now) + WEBHOOK_LASTS_S;
            }
            rows_insert(store, &row, query_text(routes, ROUTE_COLUMN_CHANNEL), now);
            added++;
        }
    }
    query_end(routes);
    return added;
}

/* ---- ending ---- */

void notification_withdraw(struct store *store, const char *topic, const char *ref)
{
    db_run(store->db,
           "UPDATE notification SET is_withdrawn = 1, state_at = ?3,"
           " state = CASE state WHEN 'queued' THEN 'withdrawn' ELSE state END"
           " WHERE topic = ?1 AND ref = ?2 AND state IN('queued', 'sending')",
           "ssi", topic, ref, store->env->wall(store->env->ctx));
}

void notification_supersede(struct store *store, const char *topic, const char *ref,
                            const char *kept)
{
    db_run(store->db,
           "UPDATE notification SET is_withdrawn = 1, state_at = ?4,"
           " state = CASE state WHEN 'queued' THEN 'withdrawn' ELSE state END"
           " WHERE topic = ?1 AND ref = ?2 AND state IN('queued', 'sending')"
           " AND substr(key, 1, length(?3)) <> ?3"
           " AND NOT EXISTS (SELECT 1 FROM channel c WHERE c.id = notification.channel"
           "  AND c.kind = 'webhook')",
           "sssi", topic, ref, kept, store->env->wall(store->env->ctx));
}

void rows_finish(struct store *store, int64_t row, enum notification_state state, const char *code,
                 instant now)
{
    db_run(store->db,
           "UPDATE notification SET state_at = ?4, code = ?3,"
           " data = CASE WHEN topic = '" CODE_TEXT_TOPIC "' THEN '' ELSE data END,"
           " state = CASE WHEN ?2 = 'failed' AND unknown_tries > 0 THEN 'unknown' ELSE ?2 END"
           " WHERE id = ?1",
           "issi", row, state_names[state], code, now);
    if (state != NOTIFICATION_WITHDRAWN) {
        rows_announce(store, row, now);
    }
}

void rows_announce(struct store *store, int64_t row, instant now)
{
    struct query *query =
        db_query(store->db, "SELECT topic, ref FROM notification WHERE id = ?1", "i", row);
    if (!query_next(query)) {
        return;
    }
    SCOPED_ARENA arena = {};
    const char *topic = arena_strdup(&arena, query_text(query, 0));
    const char *ref = arena_strdup(&arena, query_text(query, 1));
    query_end(query);
    for (size_t m = 0; store->mechanisms[m] != nullptr; m++) {
        if (store->mechanisms[m]->notified != nullptr) {
            store->mechanisms[m]->notified(store, topic, ref, now);
        }
    }
}

void rows_announce_channels(struct store *store, instant now)
{
    for (size_t m = 0; store->mechanisms[m] != nullptr; m++) {
        if (store->mechanisms[m]->channels_changed != nullptr) {
            store->mechanisms[m]->channels_changed(store, now);
        }
    }
}

void rows_tidy(struct store *store, const struct due_row *due, instant now)
{
    const instant kept_s = NOTIFICATION_KEPT_DAYS * (instant)DAY_S;
    db_run(store->db, "DELETE FROM channel_try WHERE at < ?1 OR at > ?2", "ii", now - DAY_S,
           now + DAY_S);
    db_run(store->db,
           "DELETE FROM notification WHERE created_at <= ?1 AND state NOT IN('queued', 'sending')",
           "i", now - kept_s);
    if (db_int(store->db, 0, "SELECT 1 FROM notification LIMIT 1", "") != 0) {
        due_set(store, due->kind, due->key, now + DAY_S);
    } else {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind,
               due->key);
    }
}

/* ---- the log ---- */

#define ENTRY_COLUMNS                                                                              \
    "SELECT id, key, station, topic, ref, type, channel, member, recipient, template, text, code," \
    " priority, state, way, envelope_op, tries, created_at, state_at,"                             \
    " (SELECT count(*) FROM channel_health h WHERE " IS_ENTRY_HEALTH                               \
    "  AND n.state IN('queued', 'sending') AND ((n.code <> '' AND h.failing_since > 0)"            \
    "   OR (n.state = 'queued' AND h.alarms_paused_until > n.state_at + 60))), next_at"            \
    " FROM notification n"

bool notification_code_is_limit(const char *code)
{
    return messaging_code_is_in(ROWS_PHONE_LIMIT_CODES " " NOTIFICATION_RESERVED, code);
}

bool notification_code_is_missed(const char *code)
{
    return messaging_code_is_in(NOTIFICATION_UNANSWERED " " NOTIFICATION_DEAD_NUMBER
                                                        " " NOTIFICATION_NOT_CONNECTED
                                                        " " NOTIFICATION_UNDELIVERED,
                                code);
}

/* Returns whether the rate limit for the recipient's phone is holding the message up. A message
 * that one provider refused does not count if it goes straight to another. */
static bool is_held_by_limit(const struct notification_entry *entry, instant next_at)
{
    constexpr int HELD_S = 20;
    constexpr int HELD_TRIES = 3;
    return entry->state <= NOTIFICATION_SENDING && notification_code_is_limit(entry->code) &&
           (next_at >= entry->state_at + HELD_S || entry->tries >= HELD_TRIES);
}

static void read_entry(struct query *query, struct arena *arena, struct notification_entry *out)
{
    const char **texts[] = {&out->key,           &out->station, &out->topic,  &out->ref,
                            &out->type,          &out->channel, &out->member, &out->recipient,
                            &out->template_name, &out->text,    &out->code};
    int column = 0;
    out->row = query_int(query, column++);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        *texts[i] = arena_strdup(arena, query_text(query, column++));
    }
    out->priority = (enum notification_priority)query_int(query, column++);
    for (size_t i = 0; i < sizeof state_names / sizeof state_names[0]; i++) {
        if (str_equal(state_names[i], query_text(query, column))) {
            out->state = (enum notification_state)i;
        }
    }
    out->way = rows_find_way(query_text(query, ++column));
    out->envelope_op = query_int(query, ++column);
    out->tries = (int)query_int(query, ++column);
    out->created_at = query_int(query, ++column);
    out->state_at = query_int(query, ++column);
    out->is_stalled = query_int(query, ++column) != 0;
    out->is_stalled |= is_held_by_limit(out, query_int(query, ++column));
}

static size_t read_entries(struct query *query, size_t max, struct arena *arena,
                           struct notification_entry **out)
{
    size_t n = 0;
    *out = arena_array(arena, max, sizeof **out);
    while (n < max && query_next(query)) {
        read_entry(query, arena, &(*out)[n++]);
    }
    query_end(query);
    return n;
}

size_t notification_list(struct store *store, const char *topic, const char *ref,
                         struct arena *arena, struct notification_entry **out)
{
    int64_t count =
        db_int(store->db, 0, "SELECT count(*) FROM notification WHERE topic = ?1 AND ref = ?2",
               "ss", topic, ref);
    return read_entries(db_query(store->db,
                                 ENTRY_COLUMNS " WHERE topic = ?1 AND ref = ?2 ORDER BY id", "ss",
                                 topic, ref),
                        (size_t)count, arena, out);
}

size_t notification_list_station(struct store *store, const char *station, int64_t before,
                                 size_t max, struct arena *arena, struct notification_entry **out)
{
    return read_entries(db_scan(store->db,
                                ENTRY_COLUMNS " WHERE station = ?1 AND id < ?2 ORDER BY id DESC",
                                "si", station, before),
                        max, arena, out);
}

int64_t notification_count_queued(struct store *store, const char *channel)
{
    return db_int(store->db, 0,
                  "SELECT count(*) FROM notification WHERE state = 'queued' AND channel = ?1", "s",
                  channel);
}
