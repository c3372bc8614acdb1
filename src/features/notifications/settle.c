/* Updates a message and its channel's health from a messaging service's response. */
#include <stdio.h>

#include "base/str.h"
#include "features/notifications/pickup.h"
#include "features/notifications/rows.h"
#include "features/notifications/webhook.h"
#include "lib/db/columns.h"

#define LOG_MODULE "outbox"
#include "base/log.h"

enum {
    /* a channel counts as failing after this many consecutive temporary failures */
    FAILING_AFTER = 3,
    THROTTLE_USUAL_S = MINUTE_S,
    THROTTLE_MAX_S = HOUR_S,
    /* The longest pause that a service can impose on alarm messages. It is just enough to wait out
     * DingTalk's block. */
    ALARM_THROTTLE_MAX_S = 10 * MINUTE_S + 10,
    /* The most attempts whose outcome is unknown, because a slow service may deliver every attempt
     * that timed out. */
    UNKNOWN_TRIES_MAX = 4,
    /* the most tries of an alarm after a refusal that may or may not be temporary */
    REFUSED_TRIES_MAX = 4,
};

static int smaller_of(int a, int b)
{
    return a < b ? a : b;
}

static bool needs_person(const struct messaging_result *result)
{
    return result->outcome == MESSAGING_BROKEN || result->outcome == MESSAGING_GONE;
}

/* Returns the seconds to wait after `failures` failures, which is at least 1. */
static int back_off_s(bool is_alarm, int failures)
{
    constexpr int STEPS = 6;
    static const int alarm[STEPS] = {2, 5, 10, 20, 30, 30};
    static const int other[STEPS] = {5, 30, 120, 300, 600, 900};
    int step = failures > 1 ? smaller_of(failures - 1, STEPS - 1) : 0;
    return is_alarm ? alarm[step] : other[step];
}

/* ---- the channel ---- */

static void apply_success(struct channel *channel, struct channel_health *health, instant now)
{
    /* A pause that the service imposed stays in force, because this successful request may have
     * begun before it. */
    channel->paused_until = channel->alarms_paused_until > now ? channel->paused_until : 0;
    *health = (struct channel_health){.sent_at = now};
}

static void apply_failure(struct channel *channel, struct channel_health *health,
                          const struct messaging_result *result, instant now)
{
    health->failures++;
    /* A temporary fault must not overwrite one that a person has to fix. */
    if (needs_person(result) || health->last_failure.outcome != MESSAGING_BROKEN) {
        health->last_failure = *result;
    }
    if (health->failing_since == 0 && (needs_person(result) || health->failures >= FAILING_AFTER)) {
        health->failing_since = now;
    }
    /* When both texts and calls fail, as they do without a network, their failures count
     * together. */
    struct channel_health *other = health == &channel->calls ? &channel->texts : &channel->calls;
    if (other->failures > 0 && !needs_person(&other->last_failure) && !needs_person(result) &&
        health->failures + other->failures >= FAILING_AFTER) {
        other->failing_since = other->failing_since != 0 ? other->failing_since : now;
        health->failing_since = health->failing_since != 0 ? health->failing_since : now;
    }
    if (result->outcome == MESSAGING_THROTTLED) {
        int pause_s = result->retry_after_s > 0 ? result->retry_after_s : THROTTLE_USUAL_S;
        channel->paused_until = now + smaller_of(pause_s, THROTTLE_MAX_S);
        channel->alarms_paused_until = now + smaller_of(pause_s, ALARM_THROTTLE_MAX_S);
    } else if (!needs_person(result) && result->outcome != MESSAGING_REJECTED &&
               channel->alarms_paused_until <= now) {
        channel->paused_until = now + back_off_s(true, health->failures);
    }
}

/* Writes the channel's health row for texts or calls. Both rows store the pauses, which apply to
 * the whole account. */
static void insert_health(struct store *store, const struct channel *channel,
                          enum messaging_way way)
{
    const struct channel_health *health = channel_health_of(channel, way);
    char key[CHANNEL_ID_MAX + sizeof ROWS_CALLS_ENDING];
    snprintf(key, sizeof key, "%s%s", channel->id, way == MESSAGING_CALL ? ROWS_CALLS_ENDING : "");
    db_run(store->db,
           "INSERT INTO channel_health(channel, sent_at, failures, failing_since, outcome, code,"
           " paused_until, alarms_paused_until, has_broken_calls)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)",
           "siiissiii", key, health->sent_at, (int64_t)health->failures, health->failing_since,
           messaging_outcome_name(health->last_failure.outcome), health->last_failure.code,
           channel->paused_until, channel->alarms_paused_until, (int64_t)(way == MESSAGING_CALL));
}

static void write_health(struct store *store, const struct channel *channel)
{
    db_run(store->db, "DELETE FROM channel_health WHERE channel " ROWS_HEALTH_OF("?1"), "s",
           channel->id);
    insert_health(store, channel, MESSAGING_TEXT);
    if (messaging_kind_is_provider(channel->kind)) {
        insert_health(store, channel, MESSAGING_CALL);
    }
}

void channel_note_result(struct store *store, const char *id, enum messaging_way way,
                         const struct messaging_result *result, instant now)
{
    struct channel old;
    bool is_own = false, is_sent = result->outcome == MESSAGING_SENT;
    /* A rejection, or a retry with its own pause, is about one phone and says nothing of the
     * channel's health. */
    bool is_about_phone = way != MESSAGING_POST &&
                          (result->outcome == MESSAGING_REJECTED ||
                           (result->outcome == MESSAGING_RETRY && result->retry_after_s > 0));
    if (is_about_phone || !channel_find(store, id, &old) || !rows_begin(store, &is_own)) {
        return;
    }
    struct channel channel = old;
    struct channel_health *health = way == MESSAGING_CALL ? &channel.calls : &channel.texts;
    if (is_sent) {
        apply_success(&channel, health, now);
    } else {
        apply_failure(&channel, health, result, now);
    }
    write_health(store, &channel);
    if (is_sent && channel.kind == MESSAGING_WEBHOOK && old.texts.failures >= FAILING_AFTER) {
        webhook_wake(store, id, now);
    }
    if (old.texts.failing_since != channel.texts.failing_since ||
        old.calls.failing_since != channel.calls.failing_since) {
        LOG_WARN("the channel %s %s%s%s", id,
                 is_sent ? "works again" : "is failing: ", result->code,
                 way == MESSAGING_CALL ? " (calls)" : "");
        rows_announce_channels(store, now);
    }
    rows_end(store, is_own);
}

/* ---- the message ---- */

struct attempt {
    int64_t row;
    char channel[CHANNEL_ID_MAX + 1];
    enum notification_priority priority;
    enum messaging_way way;
    instant created_at, expires_at;
    int tries, unknown_tries;
    bool is_withdrawn, is_test;
    bool has_channel; /* the channel was not removed meanwhile */
    bool is_webhook, has_link;
};

#define ATTEMPT_COLUMNS(FIRST, NEXT)                                                               \
    FIRST(ATTEMPT_COLUMN_CHANNEL, "n.channel")                                                     \
    NEXT(ATTEMPT_COLUMN_PRIORITY, "n.priority")                                                    \
    NEXT(ATTEMPT_COLUMN_TRIES, "n.tries")                                                          \
    NEXT(ATTEMPT_COLUMN_UNKNOWN_TRIES, "n.unknown_tries")                                          \
    NEXT(ATTEMPT_COLUMN_IS_WITHDRAWN, "n.is_withdrawn")                                            \
    NEXT(ATTEMPT_COLUMN_TOPIC, "n.topic")                                                          \
    NEXT(ATTEMPT_COLUMN_CHANNEL_KIND, "c.kind")                                                    \
    NEXT(ATTEMPT_COLUMN_WAY, "n.way")                                                              \
    NEXT(ATTEMPT_COLUMN_EXPIRES_AT, "n.expires_at")                                                \
    NEXT(ATTEMPT_COLUMN_LINK_ALARM, "n.link_alarm")                                                \
    NEXT(ATTEMPT_COLUMN_CREATED_AT, "n.created_at")
enum { COLUMNS_NUMBERED(ATTEMPT_COLUMNS) };
#define SELECT_ATTEMPT_COLUMNS "SELECT " COLUMNS_SQL(ATTEMPT_COLUMNS)

static bool read_attempt(struct store *store, int64_t row, struct attempt *out)
{
    struct query *query = db_query(store->db,
                                   SELECT_ATTEMPT_COLUMNS
                                   " FROM notification n LEFT JOIN channel c ON c.id = n.channel"
                                   " WHERE n.id = ?1 AND n.state = 'sending'",
                                   "i", row);
    if (!query_next(query)) {
        return false;
    }
    *out = (struct attempt){
        .row = row,
        .priority = (enum notification_priority)query_int(query, ATTEMPT_COLUMN_PRIORITY),
        .way = rows_find_way(query_text(query, ATTEMPT_COLUMN_WAY)),
        .created_at = query_int(query, ATTEMPT_COLUMN_CREATED_AT),
        .expires_at = query_int(query, ATTEMPT_COLUMN_EXPIRES_AT),
        .has_link = query_text(query, ATTEMPT_COLUMN_LINK_ALARM)[0] != '\0',
        .tries = (int)query_int(query, ATTEMPT_COLUMN_TRIES),
        .unknown_tries = (int)query_int(query, ATTEMPT_COLUMN_UNKNOWN_TRIES),
        .is_withdrawn = query_int(query, ATTEMPT_COLUMN_IS_WITHDRAWN) != 0,
        .is_test = str_equal(query_text(query, ATTEMPT_COLUMN_TOPIC), CHANNEL_TEST_TOPIC),
        .has_channel = !query_is_null(query, ATTEMPT_COLUMN_CHANNEL_KIND),
        .is_webhook = str_equal(query_text(query, ATTEMPT_COLUMN_CHANNEL_KIND),
                                messaging_kind_name(MESSAGING_WEBHOOK))};
    str_copy(out->channel, sizeof out->channel, query_text(query, ATTEMPT_COLUMN_CHANNEL));
    query_end(query);
    return true;
}

/* Returns whether a failed message may be sent again, at the risk of a duplicate. A second alarm is
 * better than none, and a webhook's receiver recognises a repeat by its id. */
static bool may_send_again(const struct attempt *attempt, enum messaging_outcome outcome)
{
    if (attempt->is_test) {
        return false;
    }
    if (attempt->is_webhook) {
        return outcome != MESSAGING_GONE;
    }
    if (outcome == MESSAGING_REJECTED) {
        return attempt->has_link;
    }
    if (outcome == MESSAGING_REFUSED) {
        return attempt->tries <
               (notification_is_pressing(attempt->priority) ? REFUSED_TRIES_MAX : 2);
    }
    return outcome != MESSAGING_UNKNOWN || (notification_is_pressing(attempt->priority) &&
                                            attempt->unknown_tries + 1 < UNKNOWN_TRIES_MAX);
}

static int find_pause_s(const struct attempt *attempt, const struct messaging_result *result,
                        instant now)
{
    bool is_pressing = notification_is_pressing(attempt->priority);
    if (!attempt->is_webhook) {
        return needs_person(result) || result->outcome == MESSAGING_REJECTED
                   ? 0
                   : back_off_s(is_pressing, attempt->tries);
    }
    /* An alarm message that is an hour old is retried less often, because the messages of its later
     * rounds are tried frequently instead. */
    return is_pressing ? back_off_s(now < attempt->created_at + HOUR_S, attempt->tries)
                       : webhook_pause_s(attempt->row, attempt->tries);
}

/* Records a failed attempt to send, and returns when the next one would be made. */
static instant note_failure(struct store *store, const struct attempt *attempt,
                            const struct messaging_result *result, instant now)
{
    bool is_unknown = result->outcome == MESSAGING_UNKNOWN;
    bool is_rejected = result->outcome == MESSAGING_REJECTED && !attempt->is_webhook;
    instant next_at = now + find_pause_s(attempt, result, now);
    if (!is_unknown) {
        /* The failed try cost nothing and rang no phone, so it counts only towards the service's
         * rate limit. */
        db_run(store->db,
               "UPDATE channel_try SET is_charged = 0, target = '' WHERE id ="
               " (SELECT max(id) FROM channel_try WHERE notification = ?1)",
               "i", attempt->row);
    }
    /* A chat may reject the hub's address as an unsafe link, so the alarm goes again without it. */
    db_run(store->db,
           "UPDATE notification SET unknown_tries = unknown_tries + ?2, code = ?3, next_at = ?4,"
           " link_alarm = CASE WHEN ?5 = 1 THEN '' ELSE link_alarm END WHERE id = ?1",
           "iisii", attempt->row, (int64_t)is_unknown, result->code, next_at, (int64_t)is_rejected);
    return next_at;
}

static void settle_failure(struct store *store, const struct attempt *attempt,
                           const struct messaging_result *result, instant now)
{
    instant next_at = note_failure(store, attempt, result, now);
    if (attempt->is_withdrawn && result->outcome != MESSAGING_UNKNOWN) {
        rows_finish(store, attempt->row, NOTIFICATION_WITHDRAWN, result->code, now);
        return;
    }
    bool may_repeat = !attempt->is_withdrawn && may_send_again(attempt, result->outcome);
    if (!may_repeat || !rows_reroute(store, attempt->row, now)) {
        /* The message is not rerouted, so honour the pause that this provider asks for. Another
         * provider would not be bound by it. */
        if (result->outcome == MESSAGING_RETRY && now + result->retry_after_s > next_at) {
            next_at = now + result->retry_after_s;
        }
        if (!may_repeat || !attempt->has_channel ||
            (needs_person(result) && !attempt->is_webhook) || next_at >= attempt->expires_at) {
            rows_finish(store, attempt->row, NOTIFICATION_FAILED, result->code, now);
            return;
        }
        db_run(
            store->db,
            "UPDATE notification SET state = 'queued', state_at = ?2, next_at = ?3 WHERE id = ?1",
            "iii", attempt->row, now, next_at);
    }
    if (notification_is_pressing(attempt->priority)) {
        /* Tells the features, because the message may count as stalled now. */
        rows_announce(store, attempt->row, now);
    }
}

/* Returns the next outbox row that is still waiting for the response to the HTTP request made for
 * `row`, or 0. One post can bundle several rows. */
static int64_t find_carried(struct store *store, const char *channel, int64_t row)
{
    return db_int(store->db, 0,
                  "SELECT id FROM notification WHERE state = 'sending' AND channel = ?1"
                  " AND (id = ?2 OR carrier = ?2) ORDER BY id LIMIT 1",
                  "si", channel, row);
}

/* Records the result in the channel's health. A refusal with an unknown cause that outlasts all
 * attempts marks the channel as broken, unless the service has accepted another message meanwhile.
 * The refusal is then about one phone, and says nothing of the channel. */
static void note_in_health(struct store *store, const struct attempt *attempt,
                           const struct messaging_result *result, instant now)
{
    struct channel channel;
    struct messaging_result noted = *result;
    if (result->outcome == MESSAGING_REFUSED && !may_send_again(attempt, result->outcome) &&
        channel_find(store, attempt->channel, &channel) &&
        channel_health_of(&channel, attempt->way)->sent_at < attempt->created_at) {
        noted.outcome = MESSAGING_BROKEN;
    }
    if (noted.outcome != MESSAGING_REFUSED || attempt->way == MESSAGING_POST ||
        attempt->tries == 1) {
        channel_note_result(store, attempt->channel, attempt->way, &noted, now);
    }
}

void notification_settle(struct store *store, int64_t row, const struct messaging_result *result,
                         instant now)
{
    struct attempt first, attempt;
    bool is_own = false;
    if (!rows_begin(store, &is_own)) {
        return;
    }
    bool is_sent =
        result->outcome == MESSAGING_SENT ||
        (plant_is(store->env, PLANT_REFUSAL_AS_SENT) && result->outcome == MESSAGING_THROTTLED);
    bool is_found = read_attempt(store, row, &first);
    if (is_found) {
        note_in_health(store, &first, result, now);
    } else if (result->pickup != MESSAGING_PICKUP_UNKNOWN) {
        pickup_settle(store, row, result->pickup, now);
    }
    if (is_found && is_sent) {
        pickup_plan(store, row, result->call_id, now);
    }
    while (is_found && read_attempt(store, find_carried(store, first.channel, row), &attempt)) {
        if (is_sent) {
            rows_finish(store, attempt.row, NOTIFICATION_SENT, "", now);
        } else {
            settle_failure(store, &attempt, result, now);
        }
    }
    rows_end(store, is_own);
}

/* ---- after a stop ---- */

static int64_t first_sending(struct store *store)
{
    return db_int(
        store->db, 0,
        "SELECT id FROM notification WHERE state = 'sending' ORDER BY channel, id LIMIT 1", "");
}

void notification_recover(struct store *store, instant now)
{
    static const struct messaging_result cut = {.outcome = MESSAGING_UNKNOWN,
                                                .code = "interrupted"};
    struct attempt attempt;
    bool is_own = false;
    if (first_sending(store) == 0 || !rows_begin(store, &is_own)) {
        return;
    }
    while (read_attempt(store, first_sending(store), &attempt)) {
        settle_failure(store, &attempt, &cut, now);
    }
    rows_end(store, is_own);
}

enum status notification_note_restore(struct store *store, instant now)
{
    bool is_own = !store->is_in_batch;
    enum status status = is_own ? store_begin(store) : OK;
    if (status != OK) {
        return status;
    }
    store_meta_int_set(store, ROWS_META_RESTORED, now);
    return batch_end(store, is_own, db_status(store->db));
}
