#include "features/alarm_chain/drill.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/alarm_chain/drill_message.h"
#include "features/alarm_chain/drill_row.h"
#include "features/alarm_chain/phone_facts.h"
#include "features/emergency/alarm.h"
#include "features/emergency/content.h"
#include "features/emergency/pages.h"
#include "features/escalation/ladder.h"
#include "features/notifications/channel.h"

enum {
    /* The due time given to a drill's timer to make it run at once. It is long past, but later than
     * the one that wakes a real alarm's escalation, which therefore runs first. */
    AT_ONCE = 3,
    /* A drill that is this late does not start, because it would wake people unannounced. */
    LATE_S = 10 * MINUTE_S,
};

const char *drill_refusal_word(enum drill_refusal refusal)
{
#define WORD_OF(name, word) word,
    static const char *const words[] = {DRILL_REFUSAL_LIST(WORD_OF)};
    return words[refusal];
}

/* ---- facts ---- */

static bool has_sent(struct store *store, const char *id)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM notification WHERE topic = ?1 AND ref = ?2"
                  " AND (state IN('sent', 'unknown') OR call_id <> '') LIMIT 1",
                  "ss", DRILL_TOPIC, id) != 0;
}

static bool is_sending(struct store *store, const char *id)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM notification WHERE topic = ?1 AND ref = ?2"
                  " AND state IN('queued', 'sending') LIMIT 1",
                  "ss", DRILL_TOPIC, id) != 0;
}

/* Returns whether the station has a real alarm that may still call people. One that was left open
 * for a day no longer does. */
static bool has_alarm_at(struct store *store, const char *station, instant now)
{
    SCOPED_ARENA arena = {};
    struct alarm *alarms = nullptr;
    bool has_alarm = false;
    for (size_t i = alarm_list_all(store, station, 0, &arena, &alarms); i-- > 0;) {
        has_alarm = has_alarm || (alarms[i].arrived_at == 0 && alarms[i].raised_at > now - DAY_S);
    }
    return has_alarm;
}

/* Whether a real alarm needs any of the people whom the drill would call. */
static bool has_alarm(struct store *store, const char *station, instant now)
{
    const struct emergency *emergency =
        catalogue_find_emergency(store_catalogue_locked(store), station);
    bool is_found = has_alarm_at(store, station, now);
    for (size_t i = 0; !is_found && emergency != nullptr && i < emergency->neighbours_len; i++) {
        is_found = has_alarm_at(store, emergency->neighbours[i], now);
    }
    return is_found;
}

static bool has_channel(struct store *store, const char *station)
{
    return db_int(
               store->db, 0,
               "SELECT 1 FROM channel WHERE station IN('', ?1) AND kind <> 'webhook' AND party = '' LIMIT 1",
               "s", station) != 0;
}

bool drill_is_held_back(struct store *store, const struct catalogue *catalogue, const char *station,
                        instant starts_at)
{
    SCOPED_ARENA arena = {};
    struct chain_question question = {.store = store, .arena = &arena, .station = station};
    const struct escalation *settings = catalogue_find_escalation(catalogue, station);
    struct channel *callers = nullptr;
    size_t n = phone_facts_list_callers(&question, &callers);
    bool is_held = false;
    instant at = starts_at;
    for (int round = 0; n > 0 && !is_held && round < LADDER_FIRST_ROUNDS; round++) {
        is_held = true;
        for (size_t i = 0; is_held && i < n; i++) {
            struct phone_wish wish = {at, PHONE_SPARING, 0};
            is_held = phone_limit_play(&callers[i].limits, MESSAGING_CALL, &wish, 1) == 0;
        }
        at += ladder_wait_after(settings, round);
    }
    return is_held;
}

bool drill_may_plan(const struct member *member, const char *station)
{
    return member->is_active && channel_may_manage(member, station);
}

bool drill_may_take(struct store *store, const struct drill *drill, const struct member *member)
{
    struct alarm alarm = {};
    str_copy(alarm.station, sizeof alarm.station, drill->station);
    return alarm_may_answer(store, &alarm, member);
}

enum drill_refusal drill_check_taking(struct store *store, const char *id, const char *member)
{
    struct drill drill;
    struct member taker;
    if (!drill_find(store, id, &drill) || drill.state != DRILL_RUNNING) {
        return DRILL_OVER;
    }
    if (!member_find(store, member, &taker) || !drill_may_take(store, &drill, &taker)) {
        return DRILL_NO_RIGHT;
    }
    return has_sent(store, id) ? DRILL_ALLOWED : DRILL_NOTHING_SENT;
}

/* ---- changes ---- */

static void end(struct store *store, struct drill *drill, enum drill_state state, instant now)
{
    /* The drill's end is announced, unless it was called off while still only planned, when nobody
     * has heard of it. If a planned drill ends in another way, the manager who planned it expects a
     * result. */
    bool is_news = drill->state == DRILL_RUNNING || state != DRILL_CALLED_OFF;
    drill->state = state;
    drill->ended_at = now;
    drill_write(store, drill);
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", DRILL_DUE, drill->id);
    if (is_news) {
        drill_send_end(store, drill, now);
    }
}

static enum drill_refusal find_refusal(struct store *store, const struct drill_plan *plan,
                                       instant starts_at, instant now)
{
    struct drill other;
    if (drill_find_open(store, plan->station, &other)) {
        return DRILL_ANOTHER;
    }
    if (!has_channel(store, plan->station)) {
        return DRILL_NO_CHANNEL;
    }
    if (starts_at < now || starts_at > now + DRILL_AHEAD_MAX_S) {
        return DRILL_BAD_TIME;
    }
    if (plan->starts_at == 0 && has_alarm(store, plan->station, now)) {
        return DRILL_ALARM;
    }
    if (drill_is_held_back(store, store_catalogue_locked(store), plan->station, starts_at)) {
        return DRILL_NO_CALLS;
    }
    return DRILL_ALLOWED;
}

enum drill_refusal drill_plan(struct store *store, const struct drill_plan *plan, instant now)
{
    struct member by;
    struct op_id id;
    struct drill other, drill = {.state = DRILL_PLANNED, .planned_at = now};
    op_id_of_due(store->env, DRILL_DUE, plan->nonce, 0, &id);
    hex_encode(id.bytes, sizeof id.bytes, drill.id);
    drill.starts_at = drill.next_at = plan->starts_at != 0 ? plan->starts_at : now;
    if (!member_find(store, plan->by, &by) || !drill_may_plan(&by, plan->station) ||
        !str_copy(drill.station, sizeof drill.station, plan->station)) {
        return DRILL_NO_RIGHT;
    }
    if (drill_find(store, drill.id, &other)) {
        return DRILL_ALLOWED;
    }
    enum drill_refusal refusal = find_refusal(store, plan, drill.starts_at, now);
    if (refusal == DRILL_ALLOWED) {
        str_copy(drill.planned_by, sizeof drill.planned_by, by.id);
        drill_write(store, &drill);
        struct due_row due = {.kind = DRILL_DUE};
        str_copy(due.key, sizeof due.key, drill.id);
        drill_run(store, &due, now);
    }
    return refusal;
}

enum drill_refusal drill_take(struct store *store, const char *id, const char *member, instant now)
{
    struct drill drill;
    enum drill_refusal refusal = drill_check_taking(store, id, member);
    if (refusal == DRILL_ALLOWED && drill_find(store, id, &drill)) {
        str_copy(drill.taken_by, sizeof drill.taken_by, member);
        end(store, &drill, DRILL_PASSED, now);
    }
    return refusal;
}

enum drill_refusal drill_call_off(struct store *store, const char *id, const char *member,
                                  instant now)
{
    struct drill drill;
    struct member by;
    if (!drill_find(store, id, &drill) || drill.state > DRILL_RUNNING) {
        return DRILL_OVER;
    }
    if (!member_find(store, member, &by) || !drill_may_plan(&by, drill.station)) {
        return DRILL_NO_RIGHT;
    }
    end(store, &drill, DRILL_CALLED_OFF, now);
    return DRILL_ALLOWED;
}

/* ---- running ---- */

void drill_wake_running(struct store *store)
{
    db_run(store->db,
           "UPDATE due SET at = ?2 WHERE kind = ?1"
           " AND key IN(SELECT id FROM drill WHERE state = ?3)",
           "sii", DRILL_DUE, (int64_t)AT_ONCE, (int64_t)DRILL_RUNNING);
}

static bool is_interrupted(struct store *store, const struct drill *drill, instant now)
{
    instant last_seen = drill->state == DRILL_RUNNING ? drill->starts_at : drill->planned_at;
    return now > drill->next_at + LATE_S || now < last_seen - MINUTE_S ||
           drill->starts_at < notification_restored_at(store) ||
           catalogue_find_station(store_catalogue_locked(store), drill->station) == nullptr;
}

/* Advances the drill's escalation, and returns the state that the drill is in afterwards. */
static enum drill_state climb(struct store *store, struct drill *drill, instant now)
{
    bool is_due = now >= drill->next_at;
    if (is_interrupted(store, drill, now)) {
        return DRILL_INTERRUPTED;
    }
    if (drill->state == DRILL_PLANNED && !is_due) {
        return DRILL_PLANNED;
    }
    if (has_alarm(store, drill->station, now)) {
        return DRILL_GAVE_WAY;
    }
    if (drill->state == DRILL_PLANNED) {
        drill->state = DRILL_RUNNING;
        drill->starts_at = now;
    } else if (is_due && drill->round + 1 == LADDER_FIRST_ROUNDS) {
        return has_sent(store, drill->id) ? DRILL_UNANSWERED : DRILL_UNSENT;
    } else if (is_due) {
        drill->round++;
    }
    instant wait_s = drill_send_round(store, drill, now);
    drill->next_at = is_due ? now + wait_s : drill->next_at;
    return has_sent(store, drill->id) || is_sending(store, drill->id) ? DRILL_RUNNING
                                                                      : DRILL_UNSENT;
}

void drill_run(struct store *store, const struct due_row *due, instant now)
{
    struct drill drill;
    if (!drill_find(store, due->key, &drill) || drill.state > DRILL_RUNNING) {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind,
               due->key);
        return;
    }
    enum drill_state state = climb(store, &drill, now);
    if (state > DRILL_RUNNING) {
        end(store, &drill, state, now);
    } else {
        drill_write(store, &drill);
        due_set(store, DRILL_DUE, drill.id, drill.next_at);
    }
}
