/* Choosing the messages that go out now, and preparing each for its service. */
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/alarm_link.h"
#include "core/crypto/phone_code.h"
#include "core/domain/phone.h"
#include "features/notifications/code_text.h"
#include "features/notifications/estate_mark.h"
#include "features/notifications/pace.h"
#include "features/notifications/pace_phone.h"
#include "features/notifications/pickup.h"
#include "features/notifications/request_link.h"
#include "features/notifications/resident_templates.h"
#include "features/notifications/review.h"
#include "features/notifications/rows.h"
#include "features/notifications/sealed.h"
#include "features/notifications/variables.h"
#include "lib/messaging/chat_text.h"

enum {
    /* the most queued messages examined for one priority in one pass, because ops from kiosks wait
     * meanwhile */
    ROUND_MAX = 200,
    INCOMPLETE_WAIT_S = 20,
    BUNDLE_ROWS_MAX = 12,
    /* 企业微信 (WeCom) accepts at most 2,048 bytes, including the robot's keyword */
    BUNDLE_BYTES_MAX = 1780,
};

struct claim {
    struct store *store;
    const struct hub_keys *keys;
    struct arena *arena;
    instant now, restored_at;
    struct delivery *out;
    size_t n, max;
};

struct row {
    int64_t id, envelope_op;
    const char *key, *station, *topic, *ref, *member, *public_phone, *phone_field, *link_alarm;
    const char *template_name, *variables, *target;
    const char *reviewed_link;
    enum notification_priority priority;
    instant happened_at, not_before, expires_at;
    struct messaging_message message;
};

static bool read_next(struct claim *claim, const struct channel *channel,
                      enum notification_priority priority, struct row *out)
{
    struct query *query = db_query(
        claim->store->db,
        "SELECT key, station, topic, ref, member, public_phone, phone_field, link_alarm, template,"
        " variables, text, type, data, id, envelope_op, way, happened_at, created_at, not_before,"
        " expires_at FROM notification WHERE state = 'queued' AND channel = ?1 AND priority = ?2"
        " AND next_at <= ?3 AND expires_at > ?3 ORDER BY next_at, id LIMIT 1",
        "sii", channel->id, (int64_t)priority, claim->now);
    if (!query_next(query)) {
        return false;
    }
    *out = (struct row){.priority = priority, .target = ""};
    const char **texts[] = {&out->key,
                            &out->station,
                            &out->topic,
                            &out->ref,
                            &out->member,
                            &out->public_phone,
                            &out->phone_field,
                            &out->link_alarm,
                            &out->template_name,
                            &out->variables,
                            &out->message.text,
                            &out->message.type,
                            &out->message.data_json};
    int column = 0;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        *texts[i] = arena_strdup(claim->arena, query_text(query, column++));
    }
    out->id = query_int(query, column++);
    out->envelope_op = query_int(query, column++);
    out->message.way = rows_find_way(query_text(query, column++));
    out->happened_at = query_int(query, column++);
    out->message.created_at = query_int(query, column++);
    out->not_before = query_int(query, column++);
    out->expires_at = query_int(query, column);
    query_end(query);
    return true;
}

/* Returns whether this message may already have been sent before the hub was restored from a
 * backup. That is not possible for a message that was being held for a later time. */
static bool is_old_news(const struct claim *claim, const struct row *row)
{
    bool was_held =
        row->message.created_at < claim->restored_at && row->not_before > claim->restored_at;
    bool is_repeated =
        notification_is_pressing(row->priority) && row->priority != NOTIFICATION_DRILL;
    return !is_repeated && row->happened_at <= claim->restored_at && !was_held;
}

static void postpone(struct claim *claim, const struct row *row, instant until)
{
    db_run(claim->store->db, "UPDATE notification SET next_at = ?2 WHERE id = ?1", "ii", row->id,
           until);
}

static bool fail(struct claim *claim, const struct row *row, const char *code)
{
    rows_finish(claim->store, row->id, NOTIFICATION_FAILED, code, claim->now);
    return false;
}

static bool reroute_or_fail(struct claim *claim, const struct row *row, const char *code)
{
    return !rows_reroute(claim->store, row->id, claim->now) && fail(claim, row, code);
}

static bool record_use(struct claim *claim, const struct row *row)
{
    return sealed_record_use(claim->store, row->station, row->topic, row->ref, claim->arena);
}

/* Fills in the recipient's phone number. This function and the following ones return false if they
 * have failed or postponed the message instead. */
static bool fill_phone(struct claim *claim, struct row *row)
{
    const char *typed = row->public_phone;
    if (typed[0] == '\0') {
        int64_t op =
            row->envelope_op != 0 ? row->envelope_op : staff_phone_op(claim->store, row->member);
        enum sealed_state state =
            sealed_read(claim->store, claim->keys, op, &row->phone_field, 1, claim->arena, &typed);
        if (state == SEALED_INCOMPLETE) {
            postpone(claim, row, claim->now + INCOMPLETE_WAIT_S);
            return false;
        }
        if (state != SEALED_OPENED) {
            return fail(claim, row, "no_number");
        }
        if (row->envelope_op != 0 && !record_use(claim, row)) {
            return fail(claim, row, "not_recorded");
        }
    }
    char *dialled = arena_alloc(claim->arena, PHONE_SIZE);
    row->message.phone = dialled;
    if (!phone_dial(typed, dialled)) {
        return fail(claim, row, "no_number");
    }
    if (!phone_is_national(dialled)) {
        return fail(claim, row, "not_dialable");
    }
    return row->message.way != MESSAGING_TEXT || phone_is_mobile(dialled) ||
           fail(claim, row, "not_mobile");
}

/* Replaces the placeholder in the message with the housing estate of the resident's encrypted
 * address. If that access to personal data cannot be logged, the estate is left out, because the
 * alarm must still be sent. */
static void fill_estate(struct claim *claim, struct row *row)
{
    if (!estate_mark_is_in(row->message.text) && !estate_mark_is_in(row->variables)) {
        return;
    }
    struct arena *arena = claim->arena;
    const struct estate *estate = estate_mark_open(claim->store, claim->keys, row->ref, arena);
    estate = estate != nullptr && record_use(claim, row) ? estate : nullptr;
    row->message.text = estate_mark_replace(arena, row->message.text, estate, false);
    row->message.data_json = estate_mark_replace(arena, row->message.data_json, estate, true);
    row->variables = estate_mark_replace(arena, row->variables, estate, true);
}

static bool fill_code(struct claim *claim, struct row *row)
{
    row->message.phone = code_text_open(claim->keys, row->message.data_json, claim->arena);
    row->message.data_json = "";
    if (row->message.phone == nullptr) {
        return fail(claim, row, "no_number");
    }
    char *code = arena_alloc(claim->arena, PHONE_CODE_SIZE);
    struct messaging_variable *variable = arena_alloc(claim->arena, sizeof *variable);
    phone_code_make(claim->keys, row->message.phone, row->happened_at, code);
    *variable = (struct messaging_variable){"code", code};
    row->message.variables = variable;
    row->message.variables_len = 1;
    return true;
}

static bool put_link(struct claim *claim, const struct row *row, struct buf *out)
{
    char public_url[META_VALUE_MAX];
    if (str_equal(row->topic, NOTIFICATION_TOPIC_JOB)) {
        buf_puts(out, row->reviewed_link != nullptr ? row->reviewed_link : "");
        return out->len > 0;
    }
    if (str_equal(row->topic, NOTIFICATION_TOPIC_REQUEST)) {
        return request_link_put(claim->store, row->station, row->link_alarm, out);
    }
    return store_setting_get(claim->store, "public_url", public_url, sizeof public_url) &&
           alarm_link_put(claim->keys, public_url, row->link_alarm, out);
}

/* Adds the message's link: as the last line of a robot's text, or as a webhook's field "link". Web
 * addresses that a person has typed are disabled. */
static void fill_link(struct claim *claim, struct row *row)
{
    SCOPED_BUF link = {};
    if (!str_equal(row->topic, ROWS_TOPIC_HEALTH)) {
        row->message.text = chat_text_disarm_links(claim->arena, row->message.text);
    }
    if (row->link_alarm[0] != '\0' && put_link(claim, row, &link)) {
        row->message.text = arena_printf(claim->arena, "%s\n%s", row->message.text, link.data);
        json_auto_t *data = json_loads(row->message.data_json, 0, nullptr);
        if (json_object_set_new(data, "link", json_string(link.data)) == 0) {
            size_t size = json_dumpb(data, nullptr, 0, JSON_COMPACT);
            char *text = arena_alloc(claim->arena, size + 1);
            json_dumpb(data, text, size, JSON_COMPACT);
            row->message.data_json = text;
        }
    }
}

/* Sets the message's id. It is derived from the key and the channel, so it is the same after a
 * restore too. */
static void fill_id(struct claim *claim, const struct channel *channel, struct row *row)
{
    struct op_id id;
    char hex[2 * OP_ID_SIZE + 1];
    op_id_of_due(claim->store->env, channel->id, row->key, 0, &id);
    hex_encode(id.bytes, sizeof id.bytes, hex);
    row->message.id = arena_printf(claim->arena, "msg_%s", hex);
}

/* Returns the name of the template's short variant if the channel has that, and otherwise
 * `name`. */
static const char *choose_template(struct claim *claim, const struct channel *channel,
                                   const char *name)
{
    const struct message_template *shorter = template_find_short(name);
    return shorter != nullptr && channel_template_id(claim->store, channel->id, MESSAGING_CALL,
                                                     shorter->name, claim->arena) != nullptr
               ? shorter->name
               : name;
}

/* Turns a queued SMS into a voice call. If this channel lacks the template for that call, the
 * message is rerouted to another provider or fails. */
static bool turn_into_call(struct claim *claim, const struct channel *channel,
                           const struct row *row)
{
    const char *name = arena_printf(claim->arena, "%s" RESIDENT_CALL_ENDING, row->template_name);
    db_run(claim->store->db, "UPDATE notification SET way = 'call', template = ?2 WHERE id = ?1",
           "is", row->id, name);
    return channel_template_id(claim->store, channel->id, MESSAGING_CALL,
                               choose_template(claim, channel, name), claim->arena) == nullptr &&
           reroute_or_fail(claim, row, "not_mobile");
}

static bool passes_review(struct claim *claim, const struct channel *channel, struct row *row)
{
    struct message_review review = {.keys = claim->keys,
                                    .arena = claim->arena,
                                    .now = claim->now,
                                    .topic = row->topic,
                                    .ref = row->ref,
                                    .key = row->key,
                                    .template_name = row->template_name,
                                    .variables_json = row->variables,
                                    .envelope_op = row->envelope_op,
                                    .way = row->message.way};
    for (size_t m = 0; claim->store->mechanisms[m] != nullptr; m++) {
        if (claim->store->mechanisms[m]->review_message != nullptr) {
            claim->store->mechanisms[m]->review_message(claim->store, &review);
        }
    }
    if (review.has_decrypted && !record_use(claim, row)) {
        return fail(claim, row, "not_recorded");
    }
    switch (review.action) {
    case REVIEW_SEND:
        row->reviewed_link = review.link;
        return true;
    case REVIEW_WAIT:
        postpone(claim, row, review.until);
        return false;
    case REVIEW_CALL:
        return turn_into_call(claim, channel, row);
    case REVIEW_WITHDRAW:
        rows_finish(claim->store, row->id, NOTIFICATION_WITHDRAWN, review.code, claim->now);
        return false;
    case REVIEW_FAIL:
        break;
    }
    return fail(claim, row, review.code);
}

static bool may_go(struct claim *claim, const struct channel *channel, struct row *row)
{
    if (is_old_news(claim, row) && !plant_is(claim->store->env, PLANT_OLD_NEWS)) {
        rows_finish(claim->store, row->id, NOTIFICATION_UNKNOWN, "restored", claim->now);
        return false;
    }
    const struct messaging_result *last =
        &channel_health_of(channel, row->message.way)->last_failure;
    if (last->outcome == MESSAGING_GONE && !str_equal(row->topic, CHANNEL_TEST_TOPIC)) {
        return reroute_or_fail(claim, row, last->code);
    }
    if ((row->priority == NOTIFICATION_RESIDENT || str_equal(row->topic, NOTIFICATION_TOPIC_JOB)) &&
        !passes_review(claim, channel, row)) {
        return false;
    }
    return row->priority != NOTIFICATION_RESIDENT ||
           !pace_is_capped(claim->store, channel, claim->now) || fail(claim, row, "daily_cap");
}

/* Gives the message to another provider that can send it now, if there is one. */
static bool pass_on(struct claim *claim, const struct row *row, const struct phone_request *request)
{
    struct channel *others = nullptr;
    size_t n = str_equal(row->topic, CHANNEL_TEST_TOPIC)
                   ? 0
                   : channel_list(claim->store, row->station, claim->arena, &others);
    for (const struct channel *other = others; n > 0; other++, n--) {
        if (rows_can_carry(claim->store, row->id, other->id) &&
            pace_phone_find_turn(claim->store, other, request, claim->now).at <=
                claim->now + PHONE_TURN_S) {
            db_run(claim->store->db, "UPDATE notification SET channel = ?2 WHERE id = ?1", "is",
                   row->id, other->id);
            return true;
        }
    }
    return false;
}

/* Returns whether the rate limits for the recipient's phone let this message go now. If not, the
 * message is moved to another provider, postponed, or failed if it would expire first. A duplicate
 * of a message to the same phone is withdrawn. The features' `notified` hooks are told of a long
 * wait, so that they can alert somebody else. */
static bool has_turn(struct claim *claim, const struct channel *channel, struct row *row)
{
    if (row->message.way == MESSAGING_POST) {
        return true;
    }
    row->target = pace_phone_target(claim->keys, &row->message, claim->arena);
    struct phone_request request = {row->id,  row->target,      row->topic,
                                    row->ref, row->message.way, row->priority};
    if (pace_phone_is_double(claim->store, &request, claim->now)) {
        rows_finish(claim->store, row->id, NOTIFICATION_WITHDRAWN, NOTIFICATION_SAME_PHONE,
                    claim->now);
        rows_announce(claim->store, row->id, claim->now);
        return false;
    }
    struct phone_turn turn = pace_phone_find_turn(claim->store, channel, &request, claim->now);
    if (turn.at <= claim->now) {
        return true;
    }
    if (turn.at > claim->now + PHONE_TURN_S && pass_on(claim, row, &request)) {
        return false;
    }
    if (turn.at >= row->expires_at) {
        return fail(claim, row, turn.code);
    }
    postpone(claim, row, turn.at);
    if (turn.at > row->not_before + PHONE_TURN_S) {
        db_run(claim->store->db, "UPDATE notification SET code = ?2 WHERE id = ?1", "is", row->id,
               turn.code);
        rows_announce(claim->store, row->id, claim->now);
    }
    return false;
}

static bool prepare(struct claim *claim, const struct channel *channel, struct row *row,
                    struct messaging_account *account)
{
    const char *problem = channel_open(claim->store, claim->keys, channel, claim->arena, account);
    if (problem != nullptr) {
        struct messaging_result result = {.outcome = MESSAGING_BROKEN};
        str_copy(result.code, sizeof result.code, problem);
        channel_note_result(claim->store, channel->id, row->message.way, &result, claim->now);
        /* The message counts as tried on this channel, so that two broken channels do not pass it
         * back and forth. */
        pace_note_try(claim->store, channel, row->id, "", NOTIFICATION_ROUTINE, claim->now);
        return reroute_or_fail(claim, row, problem);
    }
    fill_id(claim, channel, row);
    fill_estate(claim, row);
    if (row->message.way == MESSAGING_POST) {
        fill_link(claim, row);
        row->message.mentions_all =
            row->priority == NOTIFICATION_ALARM || row->priority == NOTIFICATION_DRILL;
        return !messaging_kind_is_provider(channel->kind) || fail(claim, row, "removed");
    }
    const char *preferred =
        variables_preferred_template(row->variables, row->message.way, claim->arena);
    bool has_preferred =
        preferred != nullptr && channel_template_id(claim->store, channel->id, row->message.way,
                                                    preferred, claim->arena) != nullptr;
    row->template_name =
        has_preferred ? preferred : choose_template(claim, channel, row->template_name);
    row->message.template_id = channel_template_id(claim->store, channel->id, row->message.way,
                                                   row->template_name, claim->arena);
    if (row->message.template_id == nullptr) {
        return reroute_or_fail(claim, row, "no_template");
    }
    if (str_equal(row->topic, CODE_TEXT_TOPIC)) {
        return fill_code(claim, row);
    }
    variables_fill(template_find(row->template_name), row->variables, claim->arena, &row->message);
    return fill_phone(claim, row);
}

static void mark_sending(struct claim *claim, const struct row *row, int64_t carrier)
{
    db_run(claim->store->db,
           "UPDATE notification SET state = 'sending', state_at = ?2, tries = tries + 1,"
           " carrier = ?3 WHERE id = ?1",
           "iii", row->id, claim->now, carrier);
}

/* Appends to a chat robot's post further queued messages that would otherwise have to wait for the
 * robot's rate limit. */
static void bundle(struct claim *claim, const struct channel *channel, struct row *first)
{
    struct row next;
    for (int i = 1; i < BUNDLE_ROWS_MAX &&
                    pace_is_crowded(claim->store, channel, first->priority, claim->now) &&
                    read_next(claim, channel, first->priority, &next);
         i++) {
        if (!may_go(claim, channel, &next)) {
            continue;
        }
        fill_estate(claim, &next);
        fill_link(claim, &next);
        const char *text =
            arena_printf(claim->arena, "%s\n\n%s", first->message.text, next.message.text);
        if (strlen(chat_text_make(claim->arena, text, SIZE_MAX)) > BUNDLE_BYTES_MAX) {
            return;
        }
        first->message.text = text;
        mark_sending(claim, &next, first->id);
    }
}

/* Handles the channel's next queued message. Returns false if none is ready. */
static bool claim_one(struct claim *claim, const struct channel *channel,
                      enum notification_priority priority)
{
    struct row row;
    struct messaging_account account;
    if (claim->n == claim->max || !read_next(claim, channel, priority, &row) ||
        pace_channel_ready(claim->store, channel, priority, claim->now) > claim->now) {
        return false;
    }
    if (may_go(claim, channel, &row) && prepare(claim, channel, &row, &account) &&
        has_turn(claim, channel, &row)) {
        mark_sending(claim, &row, 0);
        pace_note_try(claim->store, channel, row.id, row.target, priority, claim->now);
        if (messaging_kind_is_robot(channel->kind)) {
            bundle(claim, channel, &row);
        }
        claim->out[claim->n++] = (struct delivery){row.id, channel->id, account, row.message};
    }
    return true;
}

/* Prepares the queued messages of one priority for sending. The channels take turns, so that a long
 * queue at one delays no other. */
static void claim_priority(struct claim *claim, const struct channel *channels, size_t n,
                           enum notification_priority priority)
{
    bool *is_done = arena_array(claim->arena, n, sizeof *is_done);
    for (size_t looked = 0, before = SIZE_MAX; looked != before && looked < ROUND_MAX;) {
        before = looked;
        for (size_t i = 0; i < n; i++) {
            is_done[i] = is_done[i] || !claim_one(claim, &channels[i], priority);
            looked += is_done[i] ? 0 : 1;
        }
    }
}

static void fail_expired(struct store *store, instant now)
{
    for (int i = 0; i < ROUND_MAX; i++) {
        char code[MESSAGING_CODE_SIZE];
        struct query *query = db_query(store->db,
                                       "SELECT id, code FROM notification WHERE state = 'queued'"
                                       " AND expires_at <= ?1 ORDER BY expires_at, id LIMIT 1",
                                       "i", now);
        if (!query_next(query)) {
            return;
        }
        int64_t row = query_int(query, 0);
        str_copy(code, sizeof code, query_text(query, 1));
        query_end(query);
        rows_finish(store, row, NOTIFICATION_FAILED, code[0] != '\0' ? code : "expired", now);
    }
}

/* Returns when the first queued message expires or the next delivery query is due, or 0 if the
 * outbox has no work left. */
static instant first_deadline(struct store *store)
{
    instant question = pickup_next_due(store);
    instant expiry =
        db_int(store->db, 0, "SELECT min(expires_at) FROM notification WHERE state = 'queued'", "");
    return question != 0 && (expiry == 0 || question < expiry) ? question : expiry;
}

size_t notification_claim(struct store *store, const struct hub_keys *keys, struct arena *arena,
                          instant now, struct delivery *out, size_t max)
{
    bool is_own = false;
    instant setback_s = pace_find_setback(store, now);
    if ((first_deadline(store) == 0 && setback_s == 0) || !rows_begin(store, &is_own)) {
        return 0;
    }
    if (setback_s != 0) {
        pace_follow_setback(store, setback_s, now);
        /* Tells the features that channels have changed, so that they review the messages that they
         * have planned. */
        rows_announce_channels(store, now);
    }
    struct claim claim = {.store = store,
                          .keys = keys,
                          .arena = arena,
                          .now = now,
                          .restored_at = store_meta_int(store, ROWS_META_RESTORED, 0),
                          .out = out,
                          .max = max};
    if (claim.restored_at > now) {
        /* The clock was ahead when the hub was restored from backup. Correct the stored time, or
         * all messages until then would be dropped as possibly sent before the restore. */
        claim.restored_at = now;
        store_meta_int_set(store, ROWS_META_RESTORED, now);
    }
    fail_expired(store, now);
    struct channel *channels = nullptr;
    size_t n = channel_list(store, nullptr, arena, &channels);
    claim_priority(&claim, channels, n, NOTIFICATION_ALARM);
    claim_priority(&claim, channels, n, NOTIFICATION_URGENT);
    claim_priority(&claim, channels, n, NOTIFICATION_DRILL);
    claim.n += pickup_claim(store, keys, arena, now, out + claim.n, max - claim.n);
    claim_priority(&claim, channels, n, NOTIFICATION_ROUTINE);
    claim_priority(&claim, channels, n, NOTIFICATION_RESIDENT);
    return batch_end(store, is_own, db_status(store->db)) == OK ? claim.n : 0;
}

instant notification_next_due(struct store *store)
{
    instant next = first_deadline(store), now = store->env->wall(store->env->ctx);
    if (pace_find_setback(store, now) != 0) {
        return now;
    }
    if (next == 0) {
        return 0;
    }
    SCOPED_ARENA arena = {};
    struct channel *channels = nullptr;
    size_t n = channel_list(store, nullptr, &arena, &channels);
    for (size_t i = 0; i < n; i++) {
        for (int priority = NOTIFICATION_ALARM; priority <= NOTIFICATION_DRILL; priority++) {
            instant at = db_int(store->db, 0,
                                "SELECT min(next_at) FROM notification WHERE state = 'queued'"
                                " AND channel = ?1 AND priority = ?2",
                                "si", channels[i].id, (int64_t)priority);
            if (at != 0 && at < next) {
                instant ready = pace_channel_ready(store, &channels[i],
                                                   (enum notification_priority)priority, now);
                at = ready > at ? ready : at;
                next = at < next ? at : next;
            }
        }
    }
    return next;
}
