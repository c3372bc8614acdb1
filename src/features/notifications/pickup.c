#include "features/notifications/pickup.h"

#include <stdio.h>

#include "base/str.h"
#include "core/domain/phone.h"
#include "features/notifications/resident_templates.h"
#include "features/notifications/sealed.h"
#include "lib/db/columns.h"

enum {
    GAP_S = 15, /* the shortest time between two queries about one message */
    /* The seconds after a call began from which a reported failure is final. Aliyun advises asking
     * 3 to 5 minutes after a call has ended, but the escalation can use an earlier reply. */
    CALL_FINAL_S = 220,
    EARLY_ASKS = 6,
    /* Queries about texts to residents are limited, so that a change for many residents cannot use
     * up the sender's connections. */
    RESIDENTS_AT_ONCE = 16,
    RESIDENTS_GAP_S = 2,
};

/* Returns the seconds from the provider's acceptance of a message to the status query with index
 * `asked`, or 0 if there are no more. The queries about a call come in pairs, one for each of
 * Aliyun's products. A carrier may keep trying an SMS for three days. */
static int find_delay_s(enum messaging_way way, int asked)
{
    static const int calls[] = {40,  55,  70,  85,  115, 130,    CALL_FINAL_S,
                                235, 340, 355, 900, 915, HOUR_S, HOUR_S + GAP_S};
    static const int texts[] = {20,         MINUTE_S,    3 * MINUTE_S, 10 * MINUTE_S,     HOUR_S,
                                4 * HOUR_S, 12 * HOUR_S, DAY_S,        3 * DAY_S + HOUR_S};
    if (way == MESSAGING_CALL) {
        return (size_t)asked < sizeof calls / sizeof calls[0] ? calls[asked] : 0;
    }
    return (size_t)asked < sizeof texts / sizeof texts[0] ? texts[asked] : 0;
}

void pickup_plan(struct store *store, int64_t row, const char *call_id, instant now)
{
    if (call_id[0] == '\0') {
        return;
    }
    struct query *query =
        db_query(store->db, "SELECT priority, topic, template, way FROM notification WHERE id = ?1",
                 "i", row);
    if (!query_next(query)) {
        return;
    }
    bool matters = notification_is_pressing((enum notification_priority)query_int(query, 0)) ||
                   str_equal(query_text(query, 1), CHANNEL_TEST_TOPIC) ||
                   messaging_code_is_in(RESIDENT_CHANGE_TEXTS, query_text(query, 2));
    instant ask_at = now + find_delay_s(rows_find_way(query_text(query, 3)), 0);
    query_end(query);
    if (matters) {
        db_run(store->db, "UPDATE notification SET call_id = ?2, ask_at = ?3 WHERE id = ?1", "isi",
               row, call_id, ask_at);
    }
}

instant pickup_next_due(struct store *store)
{
    return db_int(store->db, 0, "SELECT min(ask_at) FROM notification WHERE ask_at > 0", "");
}

/* ---- asking ---- */

struct question {
    struct delivery delivery;
    const char *station, *topic, *ref, *member, *public_phone, *phone_field;
    int64_t envelope_op;
};

static bool read_due(struct store *store, struct arena *arena, instant now, struct question *out)
{
    struct query *query = db_query(
        store->db,
        "SELECT channel, call_id, station, topic, ref, member, public_phone, phone_field, id, way,"
        " state_at, asked, envelope_op FROM notification"
        " WHERE ask_at > 0 AND ask_at <= ?1 ORDER BY ask_at, id LIMIT 1",
        "i", now);
    if (!query_next(query)) {
        return false;
    }
    *out = (struct question){};
    struct messaging_message *message = &out->delivery.message;
    const char **texts[] = {
        &out->delivery.channel, &message->call_id,  &out->station,    &out->topic, &out->ref,
        &out->member,           &out->public_phone, &out->phone_field};
    int column = 0;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        *texts[i] = arena_strdup(arena, query_text(query, column++));
    }
    out->delivery.row = query_int(query, column++);
    message->way = rows_find_way(query_text(query, column++));
    message->created_at = query_int(query, column++);
    message->asked = (int)query_int(query, column++);
    out->envelope_op = query_int(query, column);
    query_end(query);
    return true;
}

/* Fills in the phone number, by which both providers look up a text. The number may have been
 * erased since. */
static bool fill_phone(struct store *store, const struct hub_keys *keys, struct arena *arena,
                       struct question *question)
{
    const char *typed = question->public_phone;
    char *dialled = arena_alloc(arena, PHONE_SIZE);
    question->delivery.message.phone = dialled;
    if (typed[0] != '\0') {
        return phone_dial(typed, dialled);
    }
    bool is_resident = question->envelope_op != 0;
    int64_t op = is_resident ? question->envelope_op : staff_phone_op(store, question->member);
    return sealed_read(store, keys, op, &question->phone_field, 1, arena, &typed) ==
               SEALED_OPENED &&
           (!is_resident ||
            sealed_record_use(store, question->station, question->topic, question->ref, arena)) &&
           phone_dial(typed, dialled);
}

static void plan_repeat(struct store *store, const struct delivery *question, bool can_ask,
                        instant now)
{
    int asked = question->message.asked + 1;
    int delay_s = can_ask ? find_delay_s(question->message.way, asked) : 0;
    /* The clock may have been set back since the message was sent. */
    instant at =
        (question->message.created_at < now ? question->message.created_at : now) + delay_s;
    at = at > now + GAP_S ? at : now + GAP_S;
    db_run(store->db, "UPDATE notification SET ask_at = ?2, asked = ?3 WHERE id = ?1", "iii",
           question->row, delay_s != 0 ? at : 0, (int64_t)asked);
}

size_t pickup_claim(struct store *store, const struct hub_keys *keys, struct arena *arena,
                    instant now, struct delivery *out, size_t max)
{
    struct question question;
    size_t n = 0, residents = 0;
    for (size_t looked = 0; looked < max && read_due(store, arena, now, &question); looked++) {
        struct delivery *delivery = &question.delivery;
        struct channel channel;
        bool can_ask =
            channel_find(store, delivery->channel, &channel) &&
            channel_open(store, keys, &channel, arena, &delivery->account) == nullptr &&
            (delivery->message.way == MESSAGING_CALL || fill_phone(store, keys, arena, &question));
        plan_repeat(store, delivery, can_ask, now);
        if (can_ask) {
            out[n++] = *delivery;
        }
        if (question.envelope_op != 0 && ++residents == RESIDENTS_AT_ONCE) {
            db_run(store->db,
                   "UPDATE notification SET ask_at = ?1 WHERE ask_at > 0 AND ask_at < ?1"
                   " AND envelope_op <> 0",
                   "i", now + RESIDENTS_GAP_S);
        }
    }
    return n;
}

/* ---- the reply ---- */

static void write_right(struct store *store, const char *channel, enum messaging_way way,
                        bool may_ask)
{
    char key[sizeof ROWS_META_CANNOT_ASK + CHANNEL_ID_MAX + sizeof "/call"];
    snprintf(key, sizeof key, ROWS_META_CANNOT_ASK "%s/%s", channel, notification_way_name(way));
    if (may_ask) {
        db_run(store->db, "DELETE FROM meta WHERE key = ?1", "s", key);
    } else {
        store_meta_int_set(store, key, 1);
    }
}

void pickup_forget_rights(struct store *store, const char *channel)
{
    write_right(store, channel, MESSAGING_TEXT, true);
    write_right(store, channel, MESSAGING_CALL, true);
}

void channel_note_reply(struct store *store, const char *id, enum messaging_way way,
                        enum messaging_pickup reply)
{
    struct channel channel;
    bool is_own = false, is_forbidden = reply == MESSAGING_FORBIDDEN;
    if (reply != MESSAGING_PICKUP_UNKNOWN && channel_find(store, id, &channel) &&
        channel_health_of(&channel, way)->cannot_ask != is_forbidden &&
        rows_begin(store, &is_own)) {
        write_right(store, id, way, !is_forbidden);
        rows_end(store, is_own);
    }
}

static const char *code_of(enum messaging_pickup pickup)
{
    static const char *const codes[] = {[MESSAGING_FORBIDDEN] = NOTIFICATION_CANNOT_ASK,
                                        [MESSAGING_ANSWERED] = NOTIFICATION_ANSWERED,
                                        [MESSAGING_UNANSWERED] = NOTIFICATION_UNANSWERED,
                                        [MESSAGING_DEAD_NUMBER] = NOTIFICATION_DEAD_NUMBER,
                                        [MESSAGING_NOT_CONNECTED] = NOTIFICATION_NOT_CONNECTED,
                                        [MESSAGING_DELIVERED] = NOTIFICATION_DELIVERED,
                                        [MESSAGING_UNDELIVERED] = NOTIFICATION_UNDELIVERED};
    return codes[pickup];
}

#define PICKUP_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(PICKUP_COLUMN_CHANNEL, "channel")                                                        \
    NEXT(PICKUP_COLUMN_CODE, "code")                                                               \
    NEXT(PICKUP_COLUMN_WAY, "way")                                                                 \
    NEXT(PICKUP_COLUMN_STATE_AT, "state_at")                                                       \
    NEXT(PICKUP_COLUMN_ASKED, "asked")
enum { COLUMNS_NUMBERED(PICKUP_COLUMNS) };
#define SELECT_PICKUP_COLUMNS "SELECT " COLUMNS_SQL(PICKUP_COLUMNS)

void pickup_settle(struct store *store, int64_t row, enum messaging_pickup pickup, instant now)
{
    char channel[CHANNEL_ID_MAX + 1], old[MESSAGING_CODE_SIZE];
    struct query *query = db_query(store->db,
                                   SELECT_PICKUP_COLUMNS " FROM notification"
                                                         " WHERE id = ?1 AND call_id <> ''",
                                   "i", row);
    if (!query_next(query)) {
        return;
    }
    str_copy(channel, sizeof channel, query_text(query, PICKUP_COLUMN_CHANNEL));
    str_copy(old, sizeof old, query_text(query, PICKUP_COLUMN_CODE));
    enum messaging_way way = rows_find_way(query_text(query, PICKUP_COLUMN_WAY));
    instant final_at = query_int(query, PICKUP_COLUMN_STATE_AT) + CALL_FINAL_S;
    int64_t asked = query_int(query, PICKUP_COLUMN_ASKED);
    query_end(query);
    channel_note_reply(store, channel, way, pickup);
    if (pickup == MESSAGING_PENDING || (old[0] != '\0' && !notification_code_is_missed(old))) {
        return;
    }
    const char *code = pickup == MESSAGING_FORBIDDEN && old[0] != '\0' ? old : code_of(pickup);
    bool is_early = way == MESSAGING_CALL && asked <= EARLY_ASKS && now < final_at &&
                    notification_code_is_missed(code_of(pickup));
    /* `state_at` is not updated, so it stays the time of the call or text. */
    db_run(store->db,
           "UPDATE notification SET state = ?2, code = ?3, ask_at = ?4, asked = ?5 WHERE id = ?1",
           "issii", row,
           notification_state_name(notification_code_is_missed(code) ? NOTIFICATION_FAILED
                                                                     : NOTIFICATION_SENT),
           code, is_early ? final_at : 0, is_early ? (int64_t)EARLY_ASKS : asked);
    if (!str_equal(code, old)) {
        rows_announce(store, row, now);
    }
}
