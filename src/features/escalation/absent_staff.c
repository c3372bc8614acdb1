/* What happens to open alarms when a member is not there after all: her account has ended or
 * moved, or she has taken an alarm at a hub without a channel and does not arrive. With a channel,
 * the ladder follows a taking. */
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
    /* A taking lies in the future if the clock has been set back since. */
    instant ahead_s = alarm.taken_at > now ? alarm.taken_at - now : 0;
    instant at = alarm_arrive_by(&alarm) - ahead_s + settings->head_minutes * (instant)MINUTE_S;
    due_set(store, DUE_ARRIVAL, id, alarm_is_taker_gone(store, &alarm) ? now : at);
}

/* As on the ladder, a taking that has been overdue for a day sounds no more. */
static void drop_taking(struct store *store, const struct due_row *due, instant now)
{
    struct alarm alarm;
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    if (!watch_has_channels(store) && alarm_find(store, due->key, &alarm) && is_awaited(&alarm) &&
        now < alarm_arrive_by(&alarm) + DAY_S) {
        /* An entry that says she is there may yet be taken back, so the timer stays. */
        if (alarm_find_arrival(store, &alarm) == 0) {
            alarm_drop_taking(store, &alarm, now);
        }
        /* The op's id is made of the time, so a second drop in one second has no effect. */
        if (alarm_find(store, due->key, &alarm) && is_awaited(&alarm)) {
            due_set(store, due->kind, due->key, now + MINUTE_S);
        }
    }
}

static void follow_accounts(struct application *a, instant now)
{
    if (watch_has_channels(a->store)) {
        /* Whoever takes her place gets the current round, and kiosks stop naming her. */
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

/* After a wrong clock, nobody knows how old a taking is, so it lapses. */
static const struct due_kind due[] = {{DUE_ARRIVAL, drop_taking, due_run_by}, {0}};
const struct mechanism mechanism_absent_staff = {.due = due, .heard = after_live_apply};
