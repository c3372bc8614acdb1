#include "calls.h"

#include <stdlib.h>

#include "base/str.h"
#include "lib/sqlite/db.h"

#include "features/notifications/notification.h"
#include "trace.h"

enum {
    WITHIN_S = 3 * MINUTE_S,
    /* A call made up to this many seconds before an alarm can still delay that alarm's call. */
    EDGE_S = 75,
    TEXTS_A_DAY = 50,
};

/* At most `most` calls are allowed in `window_s`, and `kept` of them are reserved for new
 * alarms. */
static const struct limit {
    int window_s, most, kept;
} limits[] = {{MINUTE_S, 1, 0}, {HOUR_S, 5, 2}, {DAY_S, 20, 6}};
enum { LIMITS = sizeof limits / sizeof limits[0] };

void calls_fini(struct calls *calls)
{
    free(calls->list);
    free(calls->upsets);
}

size_t calls_add(struct calls *calls, const struct call *call)
{
    calls->list = xrealloc(calls->list, (calls->len + 1) * sizeof *calls->list);
    calls->list[calls->len] = *call;
    return calls->len++;
}

void calls_note_upset(struct calls *calls, instant at)
{
    calls->upsets = xrealloc(calls->upsets, (calls->upsets_len + 1) * sizeof *calls->upsets);
    calls->upsets[calls->upsets_len++] = at;
}

static int count_delivered(const struct calls *calls, const struct call *call, int window_s)
{
    int n = 0;
    for (size_t i = 0; i < calls->len; i++) {
        const struct call *old = &calls->list[i];
        n += old->is_delivered && old->way == call->way && old->at > call->at - window_s &&
             str_equal(old->phone, call->phone);
    }
    return n;
}

bool calls_is_over_limit(const struct calls *calls, const struct call *call)
{
    if (call->way == MESSAGING_TEXT) {
        return count_delivered(calls, call, DAY_S) >= TEXTS_A_DAY;
    }
    for (size_t i = 0; i < LIMITS; i++) {
        if (count_delivered(calls, call, limits[i].window_s) >= limits[i].most) {
            return true;
        }
    }
    return false;
}

/* ---- the check ---- */

static bool rings_manager(const struct call *call, instant from, instant until)
{
    return call->way == MESSAGING_CALL && call->at >= from && call->at <= until &&
           str_equal(call->phone, CALLS_MANAGER_PHONE);
}

/* Returns whether this is the first call for its alarm. A repeated call may not use the reserved
 * calls, so it cannot excuse another alarm's missing call. */
static bool is_first_call(const struct calls *calls, size_t at)
{
    const struct call *call = &calls->list[at];
    for (size_t i = 0; i < at; i++) {
        const struct call *old = &calls->list[i];
        if (old->is_known_sent && rings_manager(old, 0, call->at) &&
            str_equal(old->alarm, call->alarm)) {
            return false;
        }
    }
    return call->alarm[0] != '\0';
}

/* Returns whether the manager's phone got at least `most` calls between `from` and `until`, of
 * which at least `by_alarms` were the first calls of alarms other than `alarm`. */
static bool is_used_up(const struct calls *calls, const char *alarm, instant from, instant until,
                       int most, int by_alarms)
{
    int all = 0, first = 0;
    for (size_t i = 0; i < calls->len; i++) {
        const struct call *call = &calls->list[i];
        if (rings_manager(call, from, until) && !call->is_known_unsent) {
            all++;
            first += !str_equal(call->alarm, alarm) && is_first_call(calls, i);
        }
    }
    return all >= most && first >= by_alarms;
}

/* Returns whether alarms had used up their reserved calls under a limit for which the provider
 * refused this call. */
static bool was_reserve_used(const struct calls *calls, const struct call *refused)
{
    for (const struct limit *limit = limits + 1; limit < limits + LIMITS; limit++) {
        int all = 0, first = 0;
        for (size_t i = 0; &calls->list[i] != refused; i++) {
            if (calls->list[i].is_delivered &&
                rings_manager(&calls->list[i], refused->at - limit->window_s + 1, refused->at)) {
                all++;
                first += is_first_call(calls, i);
            }
        }
        if (all >= limit->most && first >= limit->kept) {
            return true;
        }
    }
    return false;
}

static bool is_excused(const struct calls *calls, const char *alarm, instant began_at)
{
    instant until = began_at + WITHIN_S;
    /* A refusal by the provider is never excused by a fault, because no fault makes the hub spend
     * the reserved calls. */
    for (const struct call *call = calls->list; call != nullptr && call < calls->list + calls->len;
         call++) {
        if (call->is_limited && rings_manager(call, 0, until) && str_equal(call->alarm, alarm)) {
            return was_reserve_used(calls, call);
        }
    }
    for (size_t i = 0; i < calls->upsets_len; i++) {
        if (calls->upsets[i] >= began_at - EDGE_S && calls->upsets[i] <= until) {
            return true;
        }
    }
    for (size_t i = 0; i < calls->len; i++) {
        if (calls->list[i].is_faulty && rings_manager(&calls->list[i], began_at - EDGE_S, until)) {
            return true;
        }
    }
    /* The limit of one call a minute allows three calls in three minutes. They count as used up if
     * two went to other alarms, because a call that was already under way may take the first. */
    bool is_full = is_used_up(calls, alarm, began_at - EDGE_S, until, 3, 2);
    for (size_t i = 1; i < LIMITS; i++) {
        is_full = is_full || is_used_up(calls, alarm, began_at - limits[i].window_s - EDGE_S, until,
                                        limits[i].most, limits[i].kept);
    }
    return is_full;
}

static bool got_through(const struct calls *calls, const char *alarm, instant until)
{
    for (size_t i = 0; i < calls->len; i++) {
        const struct call *call = &calls->list[i];
        if (call->is_delivered && rings_manager(call, 0, until) && str_equal(call->alarm, alarm)) {
            return true;
        }
    }
    return false;
}

/* Checks that each alarm got a call through within three minutes, unless it has an excuse
 * (calls.h). The three minutes begin when the hub queues the alarm's first message, which it does
 * as soon as it hears of the alarm. */
void calls_check(struct world *world, const struct calls *calls, instant now)
{
    if (world->hub.was_restored) {
        /* Nothing is checked after a restore, because the backup lacks calls that the provider
         * still counts, and the ends of alarms. */
        return;
    }
    struct query *query =
        db_query(store_db(world->hub.ctl),
                 "SELECT n.ref, min(n.created_at), (SELECT coalesce(min(e.created_at), ?1)"
                 "  FROM notification e WHERE e.topic = 'alarm_end' AND e.ref = n.ref)"
                 " FROM notification n WHERE n.topic = 'alarm' AND n.priority = ?2"
                 " AND n.type IN('alarm.raised', 'request.raised') GROUP BY n.ref ORDER BY n.ref",
                 "ii", now, (int64_t)NOTIFICATION_ALARM);
    while (query_next(query)) {
        const char *alarm = query_text(query, 0);
        instant began_at = query_int(query, 1), until = began_at + WITHIN_S;
        if (got_through(calls, alarm, until)) {
            trace(world, "M", "the alarm %s got its call", alarm);
        } else if (query_int(query, 2) <= until || is_excused(calls, alarm, began_at)) {
            trace(world, "M", "the alarm %s is excused from its call", alarm);
        } else {
            violation(world, "M", "the alarm %s got no call through in three minutes", alarm);
        }
    }
}
