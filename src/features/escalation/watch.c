#include "features/escalation/watch.h"

#include <stdio.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "core/store/records/promised.h"
#include "features/care/content.h"
#include "features/care/task.h"
#include "features/emergency/care_link.h"
#include "features/escalation/care_alert.h"
#include "features/escalation/care_news.h"
#include "features/escalation/incident.h"
#include "features/escalation/ladder.h"
#include "features/escalation/message.h"
#include "features/escalation/news.h"
#include "features/notifications/notification.h"

enum {
    PERIOD_S = 5 * MINUTE_S,
    /* A kiosk whose trouble comes and goes is reported at most this often. */
    TROUBLE_PAUSE_S = 6 * HOUR_S,
    /* After a gap this long, the hub itself was down and cannot have heard from its kiosks. */
    HUB_AWAY_S = 2 * PERIOD_S,
};

#define META_WATCHED "staff_watched_at"

/* The time since the last run: after `from`, and until `now`. */
struct window {
    struct store *store;
    instant from, now;
};

bool watch_has_channels(struct store *store)
{
    return db_int(store->db, 0, "SELECT 1 FROM channel LIMIT 1", "") != 0;
}

void watch_start(struct store *store, instant now)
{
    if (db_int(store->db, 0, "SELECT 1 FROM due WHERE kind = ?1 AND key = ''", "s", WATCH_DUE) ==
        0) {
        store_meta_int_set(store, META_WATCHED, now);
        due_set(store, WATCH_DUE, "", now + PERIOD_S);
    }
}

/* ---- requests ---- */

/* Queues news for requests whose deadline indicator in the staff's lists has turned yellow or
 * red. */
static void watch_requests(const struct window *window)
{
    struct query *query = db_query(
        window->store->db,
        "SELECT r.ticket, " REQUEST_NEXT_DUE " AS due, " REQUEST_BEGAN_AT " FROM request r"
        " WHERE " REQUEST_IS_OPEN " AND r.due_at >= ?1 AND " REQUEST_NEXT_DUE " BETWEEN ?1 AND ?2"
        " AND NOT " PROMISED_HAS_COME " ORDER BY due, r.op",
        "ii", window->from, window->now + DAY_S);
    while (query_next(query)) {
        instant due_at = query_int(query, 1), began_at = query_int(query, 2);
        enum request_mark before = request_mark(REQUEST_FILED, began_at, due_at, window->from);
        enum request_mark mark = request_mark(REQUEST_FILED, began_at, due_at, window->now);
        if (mark != before) {
            news_add_request(window->store, mark == MARK_RED ? NEWS_OVERDUE : NEWS_DUE_SOON,
                             query_text(query, 0), due_at, window->now, window->now);
        }
    }
}

/* ---- daily calls ---- */

static void remind_of_calls(const struct window *window, const char *station, instant due_at)
{
    SCOPED_ARENA arena = {};
    struct message_context context = message_begin(window->store, &arena, station, window->now);
    care_news_send_calls(&context, due_at, window->from);
}

/* Sends reminders and raises alerts for the care plan's check-in calls to residents. Returns the
 * next deadline for such calls, or `next_at` if that is sooner. */
static instant watch_calls(const struct window *window, const struct care_plan *plan,
                           instant next_at)
{
    bool has_passed = false;
    for (size_t i = 0; i < plan->kinds_len; i++) {
        instant at = instant_of_day(day_of_instant(window->now), plan->kinds[i].until_s);
        instant last_at = at > window->now ? at - DAY_S : at;
        if (plan->kinds[i].way == CARE_BY_CALL) {
            remind_of_calls(window, plan->station, at);
            has_passed = has_passed || last_at > window->from;
            next_at = last_at + DAY_S < next_at ? last_at + DAY_S : next_at;
        }
    }
    if (has_passed && care_alert_scan(window->store, plan->station, window->now)) {
        ladder_renew(window->store, INCIDENT_CARE, plan->station);
    } else if (has_passed) {
        ladder_wake_known(window->store, INCIDENT_CARE, plan->station);
    }
    return next_at;
}

/* ---- kiosks ---- */

static void note_trouble(const struct window *window, const struct fleet_status *status,
                         const char *trouble)
{
    struct store *store = window->store;
    char ref[KIOSK_ID_SIZE + VITALS_WORD_SIZE];
    snprintf(ref, sizeof ref, "%s/%s", status->kiosk.id, trouble);
    /* is_present = 2 marks a trouble that was present at the last run and has not been found again
     * in this one yet. */
    db_run(store->db, "UPDATE kiosk_trouble SET is_present = 1 WHERE ref = ?1 AND is_present = 2",
           "s", ref);
    if (db_int(store->db, 0,
               "SELECT 1 FROM kiosk_trouble WHERE ref = ?1 AND (is_present = 1 OR told_at > ?2)",
               "si", ref, window->now - TROUBLE_PAUSE_S) != 0) {
        return;
    }
    db_run(store->db,
           "INSERT INTO kiosk_trouble(ref, told_at, is_present, heard_at) VALUES(?1, ?2, 1, ?3)"
           " ON CONFLICT(ref) DO UPDATE SET told_at = excluded.told_at, is_present = 1,"
           " heard_at = excluded.heard_at",
           "sii", ref, window->now, status->last_contact);
    news_add_trouble(store, &status->kiosk, trouble, window->now);
}

static void watch_kiosk(void *ctx, const struct fleet_status *status)
{
    const struct window *window = ctx;
    struct vitals vitals;
    const char *troubles[TROUBLES_OF_ONE_MAX];
    size_t n = vitals_read(window->store, status->kiosk.id, &vitals)
                   ? troubles_of(status, &vitals, window->now, troubles)
                   : 0;
    for (size_t i = 0; i < n; i++) {
        note_trouble(window, status, troubles[i]);
    }
}

static void watch_kiosks(struct window *window)
{
    struct db *db = window->store->db;
    db_run(db, "UPDATE kiosk_trouble SET is_present = 2 WHERE is_present = 1", "");
    fleet_each(window->store, watch_kiosk, window);
    db_run(db, "UPDATE kiosk_trouble SET is_present = 0 WHERE is_present = 2", "");
}

void watch_run(struct store *store, const struct due_row *due, instant now)
{
    if (!watch_has_channels(store)) {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind,
               due->key);
        return;
    }
    const struct catalogue *catalogue = store_catalogue_locked(store);
    instant watched_at = store_meta_int(store, META_WATCHED, now);
    instant restored_at = notification_restored_at(store), next_at = now + PERIOD_S;
    struct window window = {store, watched_at > now - DAY_S ? watched_at : now - DAY_S, now};
    if (watched_at > now) {
        /* The clock was ahead, and may have ended escalations too early. */
        ladder_wake_all(store, now);
    }
    /* Check the care plans for the whole time since the last run, even the part before a restore
     * from backup, because a resident who is still silent still matters. The reminders about
     * requests below skip that part. */
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_CARE); i++) {
        const struct care_plan *plan = &catalogue_care_plans(catalogue)[i];
        next_at = watch_calls(&window, plan, next_at);
        /* These checks read every care file, so they run only once an hour. */
        if (watched_at / HOUR_S != now / HOUR_S) {
            news_send_care(store, plan->station, now);
            care_news_send_returns(store, plan->station, now);
        }
    }
    window.from = restored_at > window.from ? restored_at : window.from;
    if (window.from < now) {
        watch_requests(&window);
    }
    if (now - watched_at < HUB_AWAY_S) {
        watch_kiosks(&window);
    }
    care_link_adopt_checks(store, now);
    ladder_adopt(store, now);
    instant kept_from = now - NOTIFICATION_KEPT_DAYS * (instant)DAY_S;
    ladder_forget(store, kept_from);
    db_run(store->db, "DELETE FROM reach WHERE at < ?1", "i", kept_from);
    store_meta_int_set(store, META_WATCHED, now);
    due_set(store, due->kind, due->key, next_at);
}
