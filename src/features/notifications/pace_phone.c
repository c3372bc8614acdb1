#include "features/notifications/pace_phone.h"

#include "base/later.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/phone_mark.h"
#include "features/notifications/code_text.h"
#include "features/notifications/pace.h"
#include "features/notifications/variables.h"

enum {
    COUNTED_S = DAY_S + MINUTE_S,
    /* Messages this close together count as duplicates. It is less than the shortest wait between
     * two escalation rounds. */
    DOUBLE_S = 30,
    /* Tencent Cloud's default setting allows one text to a phone in 30 s. */
    TENCENT_TEXT_GAP_S = 31,
    ROUTINE_TEXTS_A_DAY = 20,
};

const char *pace_phone_target(const struct hub_keys *keys, const struct messaging_message *message,
                              struct arena *arena)
{
    char mark[PHONE_MARK_SIZE];
    phone_mark_make(keys, message->phone, mark);
    return arena_printf(arena, "%s #%s", notification_way_name(message->way), mark);
}

void channel_count_message(struct store *store, const struct hub_keys *keys,
                           const struct channel *channel, const struct messaging_message *message,
                           instant now)
{
    SCOPED_ARENA arena = {};
    pace_note_try(store, channel, 0, pace_phone_target(keys, message, &arena), NOTIFICATION_ROUTINE,
                  now);
}

/* SQL that selects the attempts to send to the phone ?1 for messages other than row ?2 that are
 * about the record with topic ?3 and ref ?4. */
#define TRIES "channel_try t JOIN notification n ON n.id = t.notification"
#define ARE_ABOUT_RECORD                                                                           \
    "t.target = ?1 AND t.target <> '' AND n.id <> ?2 AND n.topic = ?3 AND n.ref = ?4"

/* Returns whether another message about the same record has gone to this phone. It counts if it was
 * queued together with this one, however long ago it was sent, or if it was sent just now, however
 * long ago it was queued. */
bool pace_phone_is_double(struct store *store, const struct phone_request *request, instant now)
{
    if (str_equal(request->topic, CHANNEL_TEST_TOPIC)) {
        return false;
    }
    SCOPED_ARENA scratch = {};
    bool is_double = false;
    struct query *query = db_query(
        store->db,
        "SELECT n.variables, m.variables FROM " TRIES " JOIN notification m ON m.id = ?2"
        " WHERE " ARE_ABOUT_RECORD " AND m.template = n.template"
        " AND (m.member <> n.member OR m.public_phone <> n.public_phone)"
        " AND (n.created_at > m.created_at - ?5 OR (n.state <> 'failed' AND t.at BETWEEN ?6 AND ?7))",
        "sissiii", request->target, request->row, request->topic, request->ref, (int64_t)DOUBLE_S,
        now - MINUTE_S, now);
    while (!is_double && query_next(query)) {
        is_double = variables_say_the_same(query_text(query, 0), query_text(query, 1), &scratch);
    }
    query_end(query);
    return is_double;
}

/* Returns whether this is the alarm's first message to the phone. A repeated press of the help
 * button restarts the alarm's calls (features/emergency/press.h) and must get through as a new
 * alarm would, so messages before that restart do not count. */
static bool is_first_of_alarm(struct store *store, const struct phone_request *request)
{
    return request->priority == NOTIFICATION_ALARM &&
           db_int(store->db, 0,
                  "SELECT 1 FROM " TRIES " WHERE " ARE_ABOUT_RECORD " AND NOT EXISTS"
                  " (SELECT 1 FROM ladder l JOIN alarm_press p ON p.alarm = l.ref"
                  "  WHERE l.topic = ?3 AND l.ref = ?4 AND l.began_at > n.created_at) LIMIT 1",
                  "siss", request->target, request->row, request->topic, request->ref) == 0;
}

struct history {
    const instant *times; /* oldest first */
    size_t n;
};

/* Returns the times of the recent requests to one phone. `service` is "" for all providers. */
static struct history read_history(struct store *store, const char *target, const char *service,
                                   struct arena *arena, instant now)
{
    instant *times = arena_array(arena, PHONE_LIMIT_MAX, sizeof *times);
    size_t first = PHONE_LIMIT_MAX;
    struct query *query = db_query(
        store->db,
        "SELECT at FROM channel_try WHERE target = ?1 AND target <> '' AND at > ?3"
        " AND at <= ?4 AND ?2 IN('', service) ORDER BY at DESC LIMIT ?5",
        "ssiii", target, service, now - COUNTED_S, now + MINUTE_S, (int64_t)PHONE_LIMIT_MAX);
    while (query_next(query)) {
        times[--first] = query_int(query, 0);
    }
    return (struct history){times + first, PHONE_LIMIT_MAX - first};
}

static instant routine_text_opens(const struct channel *channel, struct history sent, instant now)
{
    instant at = now;
    if (channel->kind == MESSAGING_TENCENT && sent.n > 0) {
        at = later_of(at, sent.times[sent.n - 1] + TENCENT_TEXT_GAP_S);
    }
    return sent.n >= ROUTINE_TEXTS_A_DAY
               ? later_of(at, sent.times[sent.n - ROUTINE_TEXTS_A_DAY] + DAY_S)
               : at;
}

static struct phone_turn find_turn(struct store *store, const struct channel *channel,
                                   const struct phone_request *request, struct arena *scratch,
                                   instant now)
{
    const struct phone_limits *limits = &channel->limits;
    bool is_call = request->way == MESSAGING_CALL, is_first = is_first_of_alarm(store, request);
    struct phone_turn turn = {now, "phone_limit"};
    if (is_call) {
        /* A phone takes one call at a time, whichever provider makes it. */
        struct history rung = read_history(store, request->target, "", scratch, now);
        turn.at = phone_limit_turn(limits, is_first ? PHONE_WHOLE : PHONE_SPARING, rung.times,
                                   rung.n, now);
    }
    /* An alarm's first message skips the configured limits, which may be too low, so only the
     * provider can refuse it. Test texts and verification codes skip them too: somebody is waiting
     * at a screen, and verification codes have their own limits. */
    if (is_first || (!is_call && (str_equal(request->topic, CHANNEL_TEST_TOPIC) ||
                                  str_equal(request->topic, CODE_TEXT_TOPIC)))) {
        return turn;
    }
    struct history sent =
        read_history(store, request->target, messaging_kind_name(channel->kind), scratch, now);
    if (!is_call && !notification_is_pressing(request->priority)) {
        turn.at = routine_text_opens(channel, sent, now);
    }
    instant whole = phone_limit_opens(limits, request->way, PHONE_WHOLE, sent.times, sent.n, now);
    instant sparing =
        phone_limit_opens(limits, request->way, PHONE_SPARING, sent.times, sent.n, now);
    /* A text to a resident may use the phone's whole limit. Nothing needs reserving, because no
     * alarm is texted to a resident. */
    bool is_spared = (is_call || request->priority != NOTIFICATION_RESIDENT) &&
                     !plant_is(store->env, PLANT_NO_RESERVE);
    if (is_spared && sparing > turn.at && whole <= now + PHONE_TURN_S) {
        turn.code = NOTIFICATION_RESERVED;
    }
    turn.at = later_of(turn.at, is_spared ? sparing : whole);
    return turn;
}

struct phone_turn pace_phone_find_turn(struct store *store, const struct channel *channel,
                                       const struct phone_request *request, instant now)
{
    SCOPED_ARENA scratch = {};
    return find_turn(store, channel, request, &scratch, now);
}
