/* Makes a request and its danger alarm (features/emergency/life.h) one incident for staff. An op on
 * the request triggers a check of the alarm's escalation. A staff member who takes or ends the
 * alarm has thereby taken the request, and arriving begins the work, so the hub makes those ops on
 * that person's behalf. */
#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/emergency/life.h"
#include "features/escalation/ladder.h"
#include "features/escalation/reach.h"
#include "features/escalation/watch.h"

#define DUE_REQUEST "alarm_request"

/* This timer runs before the escalation ladder's timers, which have the same time but sort later by
 * name. */
constexpr int AT_ONCE = 2;

static void move_request(struct store *store, const struct alarm *alarm, enum op_kind kind,
                         const char *member, instant now)
{
    SCOPED_BUF body = {};
    buf_printf(&body, "{\"ticket\":\"%s\"", alarm->ticket);
    put_text(&body, "by", member);
    put_text(&body, "alarm", alarm->id);
    buf_putc(&body, '}');
    due_submit(store, kind, alarm->id, now, body.data, now);
}

static bool is_in_state(struct store *store, const char *ticket, enum request_state state)
{
    return db_int(store->db, 0, "SELECT 1 FROM request WHERE ticket = ?1 AND state = ?2", "ss",
                  ticket, request_state_word(state)) != 0;
}

/* Marks the request as taken or in progress when a staff member has taken its alarm or arrived.
 * Staff of a neighbouring station can take the alarm, but not the request. Taking a merged request
 * would also take its group's other alarms, to which nobody has promised to go. */
static void follow_alarm(struct store *store, const struct alarm *alarm, instant now)
{
    SCOPED_ARENA arena = {};
    struct alarm *group = nullptr;
    struct member member;
    bool is_taken = alarm->taken_at != 0 && !alarm->is_by_link;
    size_t n = life_list(store, alarm->ticket, &arena, &group);
    bool has_others = false;
    for (size_t i = 0; i < n; i++) {
        has_others = has_others || (group[i].closed_at == 0 && !str_equal(group[i].id, alarm->id));
    }
    if (has_others || !member_find(store, is_taken ? alarm->taken_by : alarm->closed_by, &member) ||
        !member.is_active || !alarm_may_have_request(store, alarm, &member)) {
        return;
    }
    if (is_in_state(store, alarm->ticket, REQUEST_FILED)) {
        move_request(store, alarm, OP_TAKE, member.id, now);
    }
    /* The member who arrived may have come instead of the colleague who owns the request. */
    if (alarm->arrived_at != 0 && is_in_state(store, alarm->ticket, REQUEST_TAKEN)) {
        move_request(store, alarm, OP_WORK, member.id, now);
    }
}

static void run(struct store *store, const struct due_row *due, instant now)
{
    struct alarm alarm;
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    if (alarm_find(store, due->key, &alarm)) {
        follow_alarm(store, &alarm, now);
    }
}

/* Wakes the escalation of each request in the merged group, because any of them may have had one
 * before the group got the alarm. */
static void wake_group(struct store *store, const char *ticket)
{
    struct query *row = db_query(store->db, REQUEST_GROUP_TICKETS, "s", ticket);
    while (query_next(row)) {
        ladder_wake_known(store, REACH_REQUEST, query_text(row, 0));
    }
}

static void hear_alarm(struct application *a)
{
    char id[ALARM_ID_SIZE];
    struct alarm alarm;
    hex_encode(a->body.op.bytes, OP_ID_SIZE, id);
    if (alarm_find(a->store, id, &alarm) && alarm.ticket[0] != '\0') {
        due_set(a->store, DUE_REQUEST, id, AT_ONCE);
        if (alarm.closed_at != 0 && watch_has_channels(a->store)) {
            wake_group(a->store, alarm.ticket);
        }
    }
}

static void after_live_apply(struct application *a)
{
    if (a->kind == OP_ALARM_TAKE || a->kind == OP_ALARM_ARRIVE || a->kind == OP_ALARM_CLOSE) {
        hear_alarm(a);
        return;
    }
    if (a->verdict.is_danger && life_is_hand_over(a->kind) && watch_has_channels(a->store)) {
        ladder_wake_taken(a->store); /* A member has handed over all their requests. */
    }
    SCOPED_ARENA arena = {};
    struct alarm *alarms = nullptr;
    for (size_t i = life_list_moved(a, &arena, &alarms); i-- > 0;) {
        /* The request's alarm may have arrived first, and been taken already. */
        if (a->kind == OP_FILE) {
            due_set(a->store, DUE_REQUEST, alarms[i].id, AT_ONCE);
        }
        if (watch_has_channels(a->store)) {
            (alarms[i].closed_at == 0 ? ladder_wake : ladder_wake_known)(a->store, REACH_ALARM,
                                                                         alarms[i].id);
        }
    }
}

static const struct due_kind due[] = {{DUE_REQUEST, run, due_run_by}, {0}};
const struct mechanism mechanism_life_follow = {.due = due, .heard = after_live_apply};
