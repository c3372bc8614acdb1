#include "messages.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "features/escalation/reach.h"
#include "features/notifications/channel.h"
#include "features/notifications/notification.h"
#include "features/notifications/templates.h"
#include "lib/sqlite/db.h"

#include "calls.h"
#include "trace.h"

enum {
    CLAIM_MAX = 16,
    TEMPLATES_MAX = 96,
    KEY_MAX = 160,
    KEYS_MAX = 12 * KEY_MAX,
    TIMEOUT_MS = 15000
};

static const char label[] = "M";
static const char robot[] = "robot";

/* One HTTP request that reached a simulated messaging service. */
struct request {
    int64_t row, at_ms, answer_ms;
    char key[KEY_MAX], channel[CHANNEL_ID_MAX + 1];
    /* The keys of all outbox rows that the request carries, each in square brackets. */
    char keys[KEYS_MAX];
    enum notification_priority priority;
    struct messaging_result result;
    /* The request's index in the list `calls` of phone calls and SMS. It is unused for a chat
     * message. */
    size_t call;
    bool is_post;
    /* Whether the event that the message reports happened after the hub's last restore. */
    bool is_new_event;
    bool is_delivered;
    bool is_open; /* Whether the hub has yet to commit the service's response. */
};

struct messages {
    struct rng rng;
    struct request *requests;
    size_t len, room;
    size_t first_open;
    struct request claimed[CLAIM_MAX];
    size_t claimed_len;
    struct calls calls;
    int64_t disk_faults;
    bool is_recovered, is_job_open;
};

static instant hub_wall(const struct world *world)
{
    return world->hub.env.env.wall(world->hub.env.env.ctx);
}

/* Returns whether this simulation run has message channels. Most have none, because sending doubles
 * a run's cost, and many real hubs have none either. */
bool messages_has_channels(const struct world *world)
{
    return world->options.seed % 4 == 0 || world->options.plant == PLANT_REFUSAL_AS_SENT ||
           world->options.plant == PLANT_OLD_NEWS || world->options.plant == PLANT_NO_RESERVE;
}

void messages_begin(struct world *world)
{
    struct store *store = world->hub.store;
    struct channel_template templates[TEMPLATES_MAX];
    struct channel_setup setups[] = {
        {.id = robot, .account = {.kind = MESSAGING_DINGTALK, .url = "http://robot.invalid/"}},
        {.id = "texts", .account = {.kind = MESSAGING_ALIYUN}, .templates = templates}};
    struct verdict verdict;
    world->messages = xalloc(sizeof *world->messages);
    world->messages->rng = rng_fork(&world->rng, 37);
    if (!messages_has_channels(world)) {
        return;
    }
    for (size_t i = 0; i < TEMPLATES_MAX && template_at(i) != nullptr; i++) {
        templates[setups[1].templates_len++] =
            (struct channel_template){template_way(template_at(i)), template_at(i)->name, "T1"};
    }
    for (size_t i = 0; i < sizeof setups / sizeof setups[0]; i++) {
        enum status status = channel_add(store, &setups[i], &verdict);
        assert(status == OK && verdict.code == VERDICT_ACCEPTED);
    }
    enum status status =
        staff_phone_set(store, world->staff[0].member.id, CALLS_MANAGER_PHONE, &verdict);
    assert(status == OK && verdict.code == VERDICT_ACCEPTED);
}

void messages_end(struct world *world)
{
    calls_fini(&world->messages->calls);
    free(world->messages->requests);
    free(world->messages);
}

void messages_lose_answers(struct world *world)
{
    if (world->messages != nullptr) {
        world->messages->first_open = world->messages->len;
        world->messages->is_recovered = false;
        calls_note_upset(&world->messages->calls, hub_wall(world));
    }
}

/* ---- the sender ---- */

static bool has_answer(const struct world *world, const struct request *request)
{
    return request->is_open && request->answer_ms <= world->now_ms;
}

static void describe(struct store *store, const struct delivery *delivery, struct request *out)
{
    *out = (struct request){.row = delivery->row};
    str_copy(out->channel, sizeof out->channel, delivery->channel);
    struct query *query = db_query(
        store_db(store), "SELECT key, priority, happened_at FROM notification WHERE id = ?1", "i",
        out->row);
    if (query_next(query)) {
        bool fits = str_copy(out->key, sizeof out->key, query_text(query, 0));
        assert(fits);
        out->priority = (enum notification_priority)query_int(query, 1);
        out->is_new_event = query_int(query, 2) > notification_restored_at(store);
        query_end(query);
    }
    query = db_query(store_db(store),
                     "SELECT key FROM notification WHERE state = 'sending' AND ?1 IN(id, carrier)",
                     "i", out->row);
    while (query_next(query)) {
        size_t len = strlen(out->keys);
        snprintf(out->keys + len, sizeof out->keys - len, "[%s]", query_text(query, 0));
    }
}

/* Adds a phone call or SMS to the model of the provider's limits. That is done before the hub's
 * transaction is committed, because a commit that reports an error may still have taken effect. */
static void note_call(struct world *world, const struct delivery *delivery, struct request *request)
{
    struct call call = {.at = hub_wall(world), .way = delivery->message.way};
    request->is_post = call.way == MESSAGING_POST;
    if (request->is_post) {
        return;
    }
    str_copy(call.phone, sizeof call.phone, delivery->message.phone);
    if (request->priority == NOTIFICATION_ALARM) {
        const char *id = request->key + strlen("alarm/");
        snprintf(call.alarm, sizeof call.alarm, "%.*s", (int)strcspn(id, "/"), id);
    }
    request->call = calls_add(&world->messages->calls, &call);
}

/* Stores the services' responses and takes the next messages from the outbox, as
 * hub/threads/sender.c does. */
static void settle_and_claim(void *ctx, struct store *store)
{
    struct world *world = ctx;
    struct messages *messages = world->messages;
    struct delivery deliveries[CLAIM_MAX];
    instant now = hub_wall(world);
    if (!messages->is_recovered) {
        notification_recover(store, now);
    }
    for (size_t i = messages->first_open; i < messages->len; i++) {
        if (has_answer(world, &messages->requests[i])) {
            notification_settle(store, messages->requests[i].row, &messages->requests[i].result,
                                now);
        }
    }
    messages->claimed_len =
        notification_claim(store, &world->hub.keys, &world->hub.arena, now, deliveries, CLAIM_MAX);
    for (size_t i = 0; i < messages->claimed_len; i++) {
        describe(store, &deliveries[i], &messages->claimed[i]);
        note_call(world, &deliveries[i], &messages->claimed[i]);
    }
}

int64_t messages_next_ms(struct world *world)
{
    const struct messages *messages = world->messages;
    if (!messages->is_recovered) {
        return world->now_ms;
    }
    instant due = notification_next_due(world->hub.store), now = hub_wall(world);
    int64_t next_ms = -1;
    if (due != 0) {
        next_ms = world->now_ms + (due > now ? (due - now) * 1000 : 0);
    }
    for (size_t i = messages->first_open; i < messages->len; i++) {
        const struct request *request = &messages->requests[i];
        if (request->is_open && (next_ms < 0 || request->answer_ms < next_ms)) {
            next_ms = request->answer_ms;
        }
    }
    return next_ms;
}

bool messages_make_job(struct world *world, struct hub_request *out)
{
    *out = (struct hub_request){.change = settle_and_claim, .change_ctx = world};
    struct messages *messages = world->messages;
    int64_t disk_faults = vfs_faults(world->hub.vfs);
    if (!messages->is_recovered || messages->is_job_open || disk_faults != messages->disk_faults) {
        calls_note_upset(&messages->calls, hub_wall(world));
    }
    messages->disk_faults = disk_faults;
    messages->claimed_len = 0;
    messages->is_job_open = world->hub.sender_ms >= 0 && world->hub.sender_ms <= world->now_ms;
    return messages->is_job_open;
}

/* ---- the services ---- */

/* Applies the provider's limits to a message that no injected fault has stopped. A time-out hides
 * the provider's refusal. */
static void apply_limits(struct world *world, struct request *request)
{
    struct calls *calls = &world->messages->calls;
    struct call *call = &calls->list[request->call];
    call->is_faulty = request->result.outcome != MESSAGING_SENT;
    if (request->result.outcome == MESSAGING_THROTTLED) {
        calls_note_upset(calls, call->at);
    }
    if (request->is_delivered && calls_is_over_limit(calls, call)) {
        request->is_delivered = false;
        call->is_limited = true;
        if (!call->is_faulty) {
            request->result = (struct messaging_result){.outcome = MESSAGING_RETRY,
                                                        .retry_after_s = MINUTE_S,
                                                        .code = "isv.BUSINESS_LIMIT_CONTROL"};
        }
    }
    call->is_delivered = request->is_delivered;
}

static void answer(struct world *world, struct request *request)
{
    static const struct {
        int per_mille;
        struct messaging_result result;
    } faults[] = {{90, {.outcome = MESSAGING_RETRY, .code = "no_connection"}},
                  {90, {.outcome = MESSAGING_UNKNOWN, .code = "timeout"}},
                  {20, {.outcome = MESSAGING_THROTTLED, .retry_after_s = 20, .code = "http_429"}},
                  {30, {.outcome = MESSAGING_BROKEN, .code = "http_403"}},
                  {20, {.outcome = MESSAGING_REJECTED, .code = "http_413"}}};
    struct rng *rng = &world->messages->rng;
    request->result = (struct messaging_result){.outcome = MESSAGING_SENT};
    for (size_t i = 0; !world->is_calm && i < sizeof faults / sizeof faults[0]; i++) {
        if (rng_chance(rng, faults[i].per_mille)) {
            request->result = faults[i].result;
        }
    }
    bool times_out = request->result.outcome == MESSAGING_UNKNOWN;
    request->is_delivered =
        times_out ? rng_chance(rng, 500) : request->result.outcome == MESSAGING_SENT;
    request->at_ms = world->now_ms;
    request->answer_ms = world->now_ms + (times_out ? TIMEOUT_MS : rng_range(rng, 50, 3000));
    request->is_open = true;
    world->faults += request->result.outcome != MESSAGING_SENT;
    if (!request->is_post) {
        apply_limits(world, request);
    }
    trace(world, label, "%s gets %s: %s", request->channel, request->key,
          messaging_outcome_name(request->result.outcome));
}

/* Checks a sent message: no resident gets the same SMS twice, even after a time-out or a power cut,
 * and the chat robot's rate limit is kept. A repeat is allowed after a restore, which may lose that
 * staff took a request: taking it once more is a new event with the same key. */
static void check_request(struct world *world, const struct request *request)
{
    const struct messages *messages = world->messages;
    int within_minute = 1;
    for (const struct request *old = messages->requests; old < request; old++) {
        if (request->priority == NOTIFICATION_RESIDENT && request->is_delivered &&
            old->is_delivered && str_equal(old->key, request->key) &&
            !(request->is_new_event && old->at_ms <= world->hub.restored_ms)) {
            violation(world, label, "a resident is texted twice for %s", request->key);
        }
        /* Messages from before a restore do not count, because the restored hub cannot know of
         * them. */
        within_minute += str_equal(old->channel, request->channel) &&
                         old->at_ms > request->at_ms - 60000 && old->at_ms > world->hub.restored_ms;
    }
    if (str_equal(request->channel, robot) &&
        within_minute > messaging_rate_of(MESSAGING_DINGTALK).per_minute) {
        violation(world, label, "the robot gets %d messages in a minute", within_minute);
    }
}

void messages_send(struct world *world)
{
    struct messages *messages = world->messages;
    messages->is_recovered = true;
    messages->is_job_open = false;
    for (size_t i = messages->first_open; i < messages->len; i++) {
        struct request *request = &messages->requests[i];
        if (has_answer(world, request) && !request->is_post) {
            struct call *call = &messages->calls.list[request->call];
            call->is_known_sent = request->result.outcome == MESSAGING_SENT;
            call->is_known_unsent =
                !call->is_known_sent && request->result.outcome != MESSAGING_UNKNOWN;
        }
        request->is_open &= !has_answer(world, request);
    }
    while (messages->first_open < messages->len &&
           !messages->requests[messages->first_open].is_open) {
        messages->first_open++;
    }
    for (size_t i = 0; i < messages->claimed_len; i++) {
        if (messages->len == messages->room) {
            messages->room = 2 * messages->room + CLAIM_MAX;
            messages->requests =
                xrealloc(messages->requests, messages->room * sizeof *messages->requests);
        }
        struct request *request = &messages->requests[messages->len++];
        *request = messages->claimed[i];
        answer(world, request);
        check_request(world, request);
    }
}

/* ---- what must hold in the end ---- */

static bool was_delivered(const struct world *world, const char *key, const char *alarm)
{
    char wanted[KEY_MAX + 2];
    snprintf(wanted, sizeof wanted, key != nullptr ? "[%s]" : "[alarm/%s/",
             key != nullptr ? key : alarm);
    for (size_t i = 0; i < world->messages->len; i++) {
        const struct request *request = &world->messages->requests[i];
        if (request->is_delivered &&
            (key != nullptr || notification_is_pressing(request->priority)) &&
            strstr(request->keys, wanted) != nullptr) {
            return true;
        }
    }
    return false;
}

static void check_rows(struct world *world, struct db *db)
{
    struct query *query =
        db_query(db, "SELECT key, state, state_at, next_at FROM notification", "");
    while (query_next(query)) {
        const char *key = query_text(query, 0), *state = query_text(query, 1);
        instant long_ago = hub_wall(world) - 10 * (instant)MINUTE_S;
        if (str_equal(state, "sent") && !was_delivered(world, key, nullptr)) {
            violation(world, label, "%s is shown as sent, but no service delivered it", key);
        }
        if ((str_equal(state, "sending") && query_int(query, 2) < long_ago) ||
            (str_equal(state, "queued") && query_int(query, 3) < long_ago)) {
            violation(world, label, "%s is still %s", key, state);
        }
    }
}

/* Checks that no alarm is shown as sent unless a message about it was delivered, and that an open
 * alarm without one is shown as failed. An alarm that staff took or closed first needs no
 * message. */
static void check_alarms(struct world *world, struct db *db)
{
    struct query *query = db_query(
        db, "SELECT id, taken_at = 0 AND closed_at = 0 FROM alarm WHERE raised_at <> 0", "");
    while (query_next(query)) {
        struct reach reach;
        const char *id = query_text(query, 0);
        reach_find(world->hub.ctl, REACH_ALARM, id, &reach);
        if (was_delivered(world, nullptr, id)) {
            continue;
        }
        if (reach.state == REACH_SENT) {
            violation(world, label, "the alarm %s is shown as sent, but was not delivered", id);
        } else if (query_int(query, 1) != 0 && reach.state != REACH_FAILED) {
            violation(world, label, "the open alarm %s was neither delivered nor shown as failed",
                      id);
        }
    }
}

/* Checks that every open alarm has a timer pending: either for its next escalation, or, if somebody
 * took charge of it by a message's link, the one that makes that lapse. */
static void check_next_steps(struct world *world, struct db *db)
{
    struct query *query = db_query(
        db,
        "SELECT a.id FROM alarm a WHERE a.raised_at <> 0 AND a.closed_at = 0 AND NOT EXISTS"
        " (SELECT 1 FROM due d WHERE d.at <= ?1 AND ((d.kind = 'alarm_link' AND d.key = a.id)"
        "  OR (d.kind = 'ladder' AND d.key = 'alarm/' || a.id)))",
        "i", hub_wall(world) + 2 * (instant)DAY_S);
    while (query_next(query)) {
        violation(world, label, "the open alarm %s has no next step", query_text(query, 0));
    }
}

void messages_check(struct world *world)
{
    struct db *db = store_db(world->hub.ctl);
    if (messages_has_channels(world)) {
        check_rows(world, db);
        check_alarms(world, db);
        check_next_steps(world, db);
        calls_check(world, &world->messages->calls, hub_wall(world));
    } else if (db_int(db, 0, "SELECT count(*) FROM notification", "") != 0) {
        violation(world, label, "a hub without a channel has queued a message");
    }
    db_clear(db);
}
