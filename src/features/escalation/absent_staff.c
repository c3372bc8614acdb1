/* Handles open alarms whose staff member turns out to be unavailable: the account has been closed
 * or moved to another station, or the person took the alarm and does not arrive. The second case is
 * handled here only on a hub without a messaging channel; otherwise the escalation ladder
 * (ladder.h) handles it. */
#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "features/emergency/alarm.h"
#include "features/emergency/life.h"
#include "features/escalation/content.h"
#include "features/escalation/ladder.h"
#include "features/escalation/watch.h"

#define DUE_ARRIVAL "alarm_arrival"

static bool is_awaited(const struct alarm *alarm)
{
    return alarm->taken_at != 0 && !alarm->is_by_link && alarm->arrived_at == 0 &&
           alarm->closed_at == 0;
}

static void await_arrival(struct store *store, const char *id, instant now)
{
    struct alarm alarm;
    if (!alarm_find(store, id, &alarm) || !is_awaited(&alarm)) {
        return;
    }
    const struct escalation *settings =
        catalogue_find_escalation(store_catalogue_locked(store), alarm.station);
    /* The time at which the alarm was taken lies in the future if the clock has been set back
     * since. */
    instant ahead_s = alarm.taken_at > now ? alarm.taken_at - now : 0;
    instant at = alarm_arrive_by(&alarm) - ahead_s + settings->head_minutes * (instant)MINUTE_S;
    due_set(store, DUE_ARRIVAL, id, alarm_is_taker_gone(store, &alarm) ? now : at);
}

/* Releases a taken alarm whose staff member has not arrived in time, so that it sounds again. As on
 * the escalation ladder, an alarm that has been overdue for a day is left alone. */
static void drop_taking(struct store *store, const struct due_row *due, instant now)
{
    struct alarm alarm;
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    if (!watch_has_channels(store) && alarm_find(store, due->key, &alarm) && is_awaited(&alarm) &&
        now < alarm_arrive_by(&alarm) + DAY_S) {
        /* A care entry that says the staff member has arrived keeps the alarm taken. That entry may
         * yet be undone, so the timer is set again below. */
        if (alarm_find_arrival(store, &alarm) == 0) {
            alarm_drop_taking(store, &alarm, now);
        }
        /* The id of the op that releases the alarm is derived from the time, so a second release in
         * the same second has no effect. If the alarm is still taken and nobody has arrived, check
         * again in a minute. */
        if (alarm_find(store, due->key, &alarm) && is_awaited(&alarm)) {
            due_set(store, due->kind, due->key, now + MINUTE_S);
        }
    }
}

static void follow_accounts(struct application *a, instant now)
{
    if (watch_has_channels(a->store)) {
        /* Re-evaluate all escalations, so that whoever replaces the changed staff member gets the
         * current round of alerts, and kiosks stop naming the old one. */
        ladder_wake_all(a->store, now);
        return;
    }
    struct query *query = db_query(
        a->store->db, "SELECT id FROM alarm WHERE closed_at = 0 AND taken_by = ?1 ORDER BY id", "s",
        a->body.member);
    while (query_next(query)) {
        await_arrival(a->store, query_text(query, 0), now);
    }
}

static bool has_new_post(const struct application *a)
{
    return db_int(a->store->db, 0, "SELECT 1 FROM former_post WHERE op = ?1", "i", a->n) != 0;
}

static void after_live_apply(struct application *a)
{
    char id[ALARM_ID_SIZE];
    if (a->kind == OP_MEMBER_END || (a->kind == OP_MEMBER && has_new_post(a))) {
        follow_accounts(a, a->store->env->wall(a->store->env->ctx));
    } else if (a->kind == OP_ALARM_TAKE && !watch_has_channels(a->store)) {
        hex_encode(a->body.op.bytes, OP_ID_SIZE, id);
        await_arrival(a->store, id, a->store->env->wall(a->store->env->ctx));
    } else if (a->kind == OP_TAKE && a->verdict.is_danger && !watch_has_channels(a->store)) {
        SCOPED_ARENA arena = {};
        struct alarm *alarms = nullptr;
        for (size_t i = life_list_moved(a, &arena, &alarms); i-- > 0;) {
            await_arrival(a->store, alarms[i].id, a->store->env->wall(a->store->env->ctx));
        }
    }
}

/* After a wrong clock is corrected, the timer runs at once, because nobody knows how long ago the
 * alarm was taken. */
static const struct due_kind due[] = {{DUE_ARRIVAL, drop_taking, due_run_by}, {0}};
const struct mechanism mechanism_absent_staff = {.due = due, .heard = after_live_apply};
