/* Reads the messaging channels, and submits the hub operator's changes to them. */
#include "features/notifications/channel.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "features/notifications/rows.h"
#include "features/notifications/sealed.h"
#include "lib/db/columns.h"

constexpr int ACCOUNT_FIELDS = 10;
constexpr int TEMPLATE_ID_MAX = 63;

static const char *const account_fields[ACCOUNT_FIELDS] = {
    "url",    "call_url",     "secret", "key_id",  "sign_name",
    "app_id", "voice_app_id", "region", "keyword", "caller"};

bool channel_id_is_valid(const char *id)
{
    size_t len = strlen(id);
    return len > 0 && len <= CHANNEL_ID_MAX &&
           strspn(id, "abcdefghijklmnopqrstuvwxyz0123456789-") == len;
}

bool channel_template_id_is_valid(const char *id)
{
    size_t len = strlen(id);
    return len <= TEMPLATE_ID_MAX &&
           strspn(id, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-") == len;
}

bool channel_may_manage(const struct member *member, const char *station)
{
    return member->role == MEMBER_HEAD &&
           (member->station[0] == '\0' || str_equal(member->station, station));
}

/* ---- reading ---- */

#define CANNOT_ASK(way)                                                                            \
    "(SELECT count(*) FROM meta WHERE key = '" ROWS_META_CANNOT_ASK "' || c.id || '/" way "')"

/* read_health relies on the order of the five columns from each SENT_AT to its CODE. */
#define CHANNEL_COLUMNS(FIRST, NEXT)                                                               \
    FIRST(CHANNEL_COLUMN_ID, "c.id")                                                               \
    NEXT(CHANNEL_COLUMN_STATION, "c.station")                                                      \
    NEXT(CHANNEL_COLUMN_ADDED_BY, "c.added_by")                                                    \
    NEXT(CHANNEL_COLUMN_KIND, "c.kind")                                                            \
    NEXT(CHANNEL_COLUMN_OP, "c.op")                                                                \
    NEXT(CHANNEL_COLUMN_DAILY_CAP, "c.daily_cap")                                                  \
    NEXT(CHANNEL_COLUMN_ADDED_AT, "c.added_at")                                                    \
    NEXT(CHANNEL_COLUMN_PAUSED_UNTIL, "coalesce(t.paused_until, v.paused_until)")                  \
    NEXT(CHANNEL_COLUMN_ALARMS_PAUSED_UNTIL,                                                       \
         "coalesce(t.alarms_paused_until, v.alarms_paused_until)")                                 \
    NEXT(CHANNEL_COLUMN_TEXT_SENT_AT, "t.sent_at")                                                 \
    NEXT(CHANNEL_COLUMN_TEXT_FAILING_SINCE, "t.failing_since")                                     \
    NEXT(CHANNEL_COLUMN_TEXT_FAILURES, "t.failures")                                               \
    NEXT(CHANNEL_COLUMN_TEXT_OUTCOME, "t.outcome")                                                 \
    NEXT(CHANNEL_COLUMN_TEXT_CODE, "t.code")                                                       \
    NEXT(CHANNEL_COLUMN_CALL_SENT_AT, "v.sent_at")                                                 \
    NEXT(CHANNEL_COLUMN_CALL_FAILING_SINCE, "v.failing_since")                                     \
    NEXT(CHANNEL_COLUMN_CALL_FAILURES, "v.failures")                                               \
    NEXT(CHANNEL_COLUMN_CALL_OUTCOME, "v.outcome")                                                 \
    NEXT(CHANNEL_COLUMN_CALL_CODE, "v.code")                                                       \
    NEXT(CHANNEL_COLUMN_LIMITS, "c.limits")                                                        \
    NEXT(CHANNEL_COLUMN_PARTY, "c.party")                                                          \
    NEXT(CHANNEL_COLUMN_TEXT_CANNOT_ASK, CANNOT_ASK("text"))                                       \
    NEXT(CHANNEL_COLUMN_CALL_CANNOT_ASK, CANNOT_ASK("call"))
enum { COLUMNS_NUMBERED(CHANNEL_COLUMNS) };
#define SELECT_CHANNEL_COLUMNS "SELECT " COLUMNS_SQL(CHANNEL_COLUMNS)

#define IS_OF_CHANNEL ROWS_HEALTH_OF("c.id")
#define SELECT_CHANNELS                                                                            \
    SELECT_CHANNEL_COLUMNS                                                                         \
    " FROM channel c"                                                                              \
    " LEFT JOIN channel_health t ON t.channel = c.id AND t.has_broken_calls = 0"                   \
    " LEFT JOIN channel_health v ON v.has_broken_calls = 1 AND v.channel " IS_OF_CHANNEL

static struct channel_health read_health(struct query *query, int at)
{
    struct channel_health health = {.sent_at = query_int(query, at),
                                    .failing_since = query_int(query, at + 1),
                                    .failures = (int)query_int(query, at + 2)};
    for (int i = 0; i < MESSAGING_OUTCOME_COUNT; i++) {
        if (str_equal(messaging_outcome_name((enum messaging_outcome)i),
                      query_text(query, at + 3))) {
            health.last_failure.outcome = (enum messaging_outcome)i;
        }
    }
    str_copy(health.last_failure.code, sizeof health.last_failure.code, query_text(query, at + 4));
    return health;
}

static void sum_up_health(struct channel *channel)
{
    const struct channel_health *texts = &channel->texts, *calls = &channel->calls;
    bool are_calls_worse = calls->failing_since != 0 ||
                           (texts->failing_since == 0 && calls->failures > texts->failures);
    const struct channel_health *worse = are_calls_worse ? calls : texts;
    channel->sent_at = texts->sent_at > calls->sent_at ? texts->sent_at : calls->sent_at;
    channel->failing_since = worse->failing_since;
    channel->failures = worse->failures;
    channel->last_failure = worse->last_failure;
}

/* Reads a channel from the query's row. Returns false for a kind of channel that only a later
 * release knows. */
static bool read_channel(struct query *query, struct channel *out)
{
    *out = (struct channel){.op = query_int(query, CHANNEL_COLUMN_OP),
                            .daily_cap = (int)query_int(query, CHANNEL_COLUMN_DAILY_CAP),
                            .added_at = query_int(query, CHANNEL_COLUMN_ADDED_AT),
                            .paused_until = query_int(query, CHANNEL_COLUMN_PAUSED_UNTIL),
                            .alarms_paused_until =
                                query_int(query, CHANNEL_COLUMN_ALARMS_PAUSED_UNTIL),
                            .texts = read_health(query, CHANNEL_COLUMN_TEXT_SENT_AT),
                            .calls = read_health(query, CHANNEL_COLUMN_CALL_SENT_AT)};
    str_copy(out->id, sizeof out->id, query_text(query, CHANNEL_COLUMN_ID));
    str_copy(out->station, sizeof out->station, query_text(query, CHANNEL_COLUMN_STATION));
    str_copy(out->added_by, sizeof out->added_by, query_text(query, CHANNEL_COLUMN_ADDED_BY));
    str_copy(out->party, sizeof out->party, query_text(query, CHANNEL_COLUMN_PARTY));
    out->texts.cannot_ask = query_int(query, CHANNEL_COLUMN_TEXT_CANNOT_ASK) != 0;
    out->calls.cannot_ask = query_int(query, CHANNEL_COLUMN_CALL_CANNOT_ASK) != 0;
    sum_up_health(out);
    bool is_known = messaging_kind_find(query_text(query, CHANNEL_COLUMN_KIND), &out->kind);
    out->limits = phone_limits_usual(out->kind);
    (void)phone_limits_parse(query_text(query, CHANNEL_COLUMN_LIMITS), &out->limits);
    return is_known;
}

bool channel_find(struct store *store, const char *id, struct channel *out)
{
    struct query *query = db_query(store->db, SELECT_CHANNELS " WHERE c.id = ?1", "s", id);
    bool is_found = query_next(query) && read_channel(query, out);
    query_end(query);
    return is_found;
}

size_t channel_list(struct store *store, const char *station, struct arena *arena,
                    struct channel **out)
{
    size_t n = 0, room = (size_t)db_int(store->db, 0, "SELECT count(*) FROM channel", "");
    *out = arena_array(arena, room, sizeof **out);
    if (room == 0) {
        return 0;
    }
    struct query *query = db_query(
        store->db,
        SELECT_CHANNELS " WHERE ?2 = 1 OR (c.station IN('', ?1) AND c.party = '') ORDER BY c.id",
        "si", station != nullptr ? station : "", (int64_t)(station == nullptr));
    while (n < room && query_next(query)) {
        n += read_channel(query, &(*out)[n]) ? 1 : 0;
    }
    query_end(query);
    return n;
}

const char *channel_template_id(struct store *store, const char *channel, enum messaging_way way,
                                const char *name, struct arena *arena)
{
    struct query *query = db_query(store->db,
                                   "SELECT template_id FROM channel_template"
                                   " WHERE channel = ?1 AND way = ?2 AND name = ?3",
                                   "sss", channel, notification_way_name(way), name);
    const char *id = query_next(query) ? arena_strdup(arena, query_text(query, 0)) : nullptr;
    query_end(query);
    return id;
}

/* ---- the account ---- */

static bool is_official(enum messaging_kind kind, const char *url)
{
    return url[0] == '\0' ? messaging_kind_is_provider(kind) : messaging_url_is_official(kind, url);
}

const char *channel_open(struct store *store, const struct hub_keys *keys,
                         const struct channel *channel, struct arena *arena,
                         struct messaging_account *out)
{
    const char *values[ACCOUNT_FIELDS];
    if (sealed_read(store, keys, channel->op, account_fields, ACCOUNT_FIELDS, arena, values) !=
        SEALED_OPENED) {
        return "no_account";
    }
    *out = (struct messaging_account){.kind = channel->kind,
                                      .url = values[0],
                                      .call_url = values[1],
                                      .secret = values[2],
                                      .key_id = values[3],
                                      .sign_name = values[4],
                                      .app_id = values[5],
                                      .voice_app_id = values[6],
                                      .region = values[7],
                                      .keyword = values[8],
                                      .caller = values[9]};
    /* A channel added by staff may use only its service's official hosts. The check is made here,
     * however the op was made, because the op's rule cannot decrypt the URL. */
    if (channel->added_by[0] != '\0' &&
        (!is_official(out->kind, out->url) ||
         (out->call_url[0] != '\0' && !is_official(out->kind, out->call_url)))) {
        return "not_official";
    }
    return nullptr;
}

static json_t *make_account(const struct messaging_account *account)
{
    const char *const values[ACCOUNT_FIELDS] = {
        account->url,       account->call_url, account->secret,       account->key_id,
        account->sign_name, account->app_id,   account->voice_app_id, account->region,
        account->keyword,   account->caller};
    json_t *object = json_object();
    for (size_t i = 0; i < ACCOUNT_FIELDS; i++) {
        if (values[i] != nullptr && values[i][0] != '\0') {
            json_object_set_new(object, account_fields[i], json_string(values[i]));
        }
    }
    return object;
}

/* ---- changes by the operator ---- */

static json_t *make_body(const struct channel_setup *setup)
{
    json_t *body = json_pack("{ss s{} s{}}", "channel", setup->id, "text", "call");
    for (size_t i = 0; i < setup->templates_len; i++) {
        const struct channel_template *one = &setup->templates[i];
        json_object_set_new(json_object_get(body, notification_way_name(one->way)), one->name,
                            json_string(one->id));
    }
    if (setup->daily_cap != 0) {
        json_object_set_new(body, "cap", json_integer(setup->daily_cap));
    }
    if (setup->limits != nullptr) {
        json_object_set_new(body, "limits", json_string(setup->limits));
    }
    return body;
}

enum status channel_add(struct store *store, const struct channel_setup *setup, struct verdict *out)
{
    json_t *body = make_body(setup);
    json_object_set_new(body, "service", json_string(messaging_kind_name(setup->account.kind)));
    json_object_set_new(body, "station",
                        json_string(setup->station != nullptr ? setup->station : ""));
    if (setup->party != nullptr) {
        json_object_set_new(body, "party", json_string(setup->party));
    }
    return sealed_submit(store, OP_CHANNEL_ADD, body, make_account(&setup->account), out);
}

enum status channel_set_templates(struct store *store, const struct channel_setup *setup,
                                  struct verdict *out)
{
    return sealed_submit(store, OP_CHANNEL_TEMPLATES, make_body(setup), nullptr, out);
}

enum status channel_remove(struct store *store, const char *id, struct verdict *out)
{
    return sealed_submit(store, OP_CHANNEL_REMOVE, json_pack("{ss}", "channel", id), nullptr, out);
}
