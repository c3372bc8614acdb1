/* Places move between the hub's pool and a kiosk's. The sum of all balances and of the places in
 * force stays the capacity. */
#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/fleet/level.h"
#include "core/store/records/retired.h"
#include "features/booking/attendance.h"
#include "features/booking/free_places.h"
#include "features/booking/places.h"

static void mark_pool(struct application *a, const char *session, const char *owner)
{
    char key[CONTENT_ID_SIZE + KIOSK_ID_SIZE];
    snprintf(key, sizeof key, "%.63s/%.19s", session, owner);
    feed_mark(a->store, "pool", key);
    feed_mark(a->store, "session", session);
}

void pool_recall(struct application *a, const char *session)
{
    struct query *query =
        db_query(a->store->db,
                 "UPDATE pool SET recall = granted - returned - drawn WHERE session = ?1"
                 " AND owner <> 'hub' AND recall = 0 AND granted - returned - drawn > 0"
                 " RETURNING owner",
                 "s", session);
    while (query_next(query)) {
        mark_pool(a, session, query_text(query, 0));
    }
}

/* A kiosk says that it had more than the hub knows to have lent it: the hub was restored, or the
 * kiosk was set back. What is missing comes out of the hub's pool, so that nothing is promised
 * twice. */
static void cover(struct application *a, const char *session, const char *owner, int64_t balance)
{
    if (balance >= 0) {
        return;
    }
    db_run(a->store->db,
           "UPDATE pool SET granted = granted + CASE WHEN owner = 'hub' THEN ?3 ELSE -?3 END"
           " WHERE session = ?1 AND owner IN('hub', ?2)",
           "ssi", session, owner, balance);
}

/* A party of this size is let choose as long as the hub has the places. */
static int32_t largest_party(struct store *store, const char *session)
{
    struct session_plan facts;
    return session_lookup(store, session, &facts) ? facts.series->bookable.party_max : 1;
}

void pool_draw(struct application *a, const char *session, const char *owner, int32_t seats,
               const char *ticket)
{
    struct store *store = a->store;
    bool is_hubs = str_equal(owner, "hub");
    int64_t left = db_int(store->db, 0,
                          "INSERT INTO pool(session, owner, drawn) VALUES(?1, ?2, ?3)"
                          " ON CONFLICT(session, owner) DO UPDATE"
                          " SET drawn = pool.drawn + excluded.drawn"
                          " RETURNING granted - returned - drawn",
                          "ssi", session, owner, (int64_t)seats);
    if (!is_hub(store)) {
        return;
    }
    feed_mark(store, "session", session);
    if (!is_hubs) {
        cover(a, session, owner, left);
        mark_pool(a, session, owner);
        if (left >= 0) {
            return; /* the hub's own places are what they were */
        }
        left = pool_balance(store, session, "hub", 0);
    }
    if (left < 0 && !a->is_reduced && !attendance_is_in_op(a) &&
        left + free_places_count_empty(store, session, a->judged_at) < 0) {
        /* It was promised, so it holds; a person has to find a chair. */
        staff_add(a, "excess", ticket, session);
    }
    if (left < largest_party(store, session)) {
        pool_recall(a, session);
    }
}

void pool_give_up(struct application *a, const char *session, int32_t seats)
{
    db_run(a->store->db,
           "UPDATE pool SET granted = granted + ?2 WHERE session = ?1 AND owner = 'hub'", "si",
           session, (int64_t)seats);
    feed_mark(a->store, "session", session);
}

/* New content may have fewer places, or let larger parties choose. */
void pool_follow_content(struct application *a)
{
    struct query *query =
        db_query(a->store->db,
                 "SELECT p.session, (SELECT h.granted - h.returned - h.drawn FROM pool h"
                 "  WHERE h.session = p.session AND h.owner = 'hub') FROM pool p"
                 " JOIN session s ON s.id = p.session WHERE s.starts_at > ?1 AND p.owner <> 'hub'"
                 " AND p.recall = 0 AND p.granted - p.returned - p.drawn > 0 GROUP BY p.session",
                 "i", a->judged_at);
    while (query_next(query)) {
        if (query_int(query, 1) < largest_party(a->store, query_text(query, 0))) {
            pool_recall(a, query_text(query, 0));
        }
    }
}

static void grant_judge(struct application *a)
{
    struct session_plan facts;
    if (!session_lookup(a->store, a->body.session, &facts)) {
        verdict_set(a, VERDICT_REFUSED, REASON_UNKNOWN_SESSION);
        return;
    }
    int32_t left = pool_balance(a->store, a->body.session, "hub", facts.series->bookable.capacity);
    bool fits = left >= a->body.seats;
    verdict_set(a, fits ? VERDICT_ACCEPTED : VERDICT_REFUSED, fits ? REASON_NONE : REASON_FULL);
}

static void grant_effect(struct application *a)
{
    struct session_plan facts;
    if (!session_lookup(a->store, a->body.session, &facts)) {
        return;
    }
    session_ensure(a->store, a->body.session, &facts);
    db_run(a->store->db,
           "UPDATE pool SET granted = granted - ?2 WHERE session = ?1 AND owner = 'hub'", "si",
           a->body.session, (int64_t)a->body.seats);
    db_run(a->store->db,
           "INSERT INTO pool(session, owner, granted) VALUES(?1, ?2, ?3)"
           " ON CONFLICT(session, owner) DO UPDATE SET granted = pool.granted + excluded.granted",
           "ssi", a->body.session, a->body.kiosk, (int64_t)a->body.seats);
    mark_pool(a, a->body.session, a->body.kiosk);
}

/* The kiosk owns the pool and knows its balance; the hub takes its word. */
static void give_back_judge(struct application *a)
{
    bool has_them = is_hub(a->store) ||
                    pool_balance(a->store, a->body.session, a->op->kiosk, 0) >= a->body.seats;
    verdict_set(a, has_them ? VERDICT_ACCEPTED : VERDICT_REFUSED,
                has_them ? REASON_NONE : REASON_NO_ALLOTMENT);
}

static void give_back_effect(struct application *a)
{
    struct store *store = a->store;
    int64_t balance = db_int(store->db, 0,
                             "INSERT INTO pool(session, owner, returned) VALUES(?1, ?2, ?3)"
                             " ON CONFLICT(session, owner) DO UPDATE"
                             " SET returned = pool.returned + excluded.returned, recall = 0"
                             " RETURNING granted - returned - drawn",
                             "ssi", a->body.session, a->op->kiosk, (int64_t)a->body.seats);
    if (!is_hub(store)) {
        return;
    }
    db_run(store->db, "UPDATE pool SET granted = granted + ?2 WHERE session = ?1 AND owner = 'hub'",
           "si", a->body.session, (int64_t)a->body.seats);
    cover(a, a->body.session, a->op->kiosk, balance);
    mark_pool(a, a->body.session, a->op->kiosk);
    session_promote_later(a, a->body.session);
}

/* ---- lending ---- */

enum { LEND_DAYS = 7, LEND_AGAIN_S = 6 * HOUR_S };

static void lend_session(struct store *store, const struct series *series, const char *session,
                         const char *kiosk, int32_t seats, instant now)
{
    bool has_pool = db_int(store->db, 0, "SELECT 1 FROM pool WHERE session = ?1 AND owner = ?2",
                           "ss", session, kiosk) != 0;
    int64_t lent =
        db_int(store->db, 0,
               "SELECT sum(p.granted - p.returned) FROM pool p JOIN kiosk k ON k.id = p.owner"
               " WHERE p.session = ?1 AND p.owner <> 'hub' AND k.state = 'active'",
               "s", session);
    /* A kiosk enrolled later shares what is not lent yet. A retired one has no part of it. */
    int64_t share = booking_allotment(series->bookable.capacity, 1) - lent;
    seats = share < seats ? (int32_t)share : seats;
    if (has_pool || seats <= 0 ||
        pool_balance(store, session, "hub", series->bookable.capacity) <
            seats + series->bookable.party_max) {
        return; /* it would be called back at once */
    }
    char body[256];
    char key[CONTENT_ID_SIZE + KIOSK_ID_SIZE];
    snprintf(body, sizeof body, "{\"session\":\"%.63s\",\"kiosk\":\"%.19s\",\"seats\":%d}", session,
             kiosk, (int)seats);
    snprintf(key, sizeof key, "%.63s/%.19s", session, kiosk);
    due_submit(store, OP_GRANT, key, 0, body, now);
}

/* The days ahead of one series, for one of a station's n kiosks. */
static void lend_series(struct store *store, const struct series *series, const char *kiosk,
                        int32_t n, instant now)
{
    day_number today = day_of_instant(now);
    struct session_walk walk =
        timetable_walk(store_catalogue_locked(store), series, today, today + LEND_DAYS);
    while (timetable_next(&walk)) {
        char session[CONTENT_ID_SIZE];
        int32_t seats = booking_allotment(walk.plan.series->bookable.capacity, n);
        session_id_make(series->id, walk.ref.day, -1, session);
        if (seats > 0 && walk.ref.start_s < 0 && !walk.plan.is_withdrawn &&
            walk.plan.starts_at > now) {
            lend_session(store, walk.plan.series, session, kiosk, seats, now);
        }
    }
}

/* A fifth of each coming session to the station's kiosks, so that they can promise offline. */
static void run_lend(struct store *store, const struct due_row *due, instant now)
{
    char kiosks[64][KIOSK_ID_SIZE];
    int32_t n = 0;
    struct query *query = db_query(
        store->db, "SELECT id FROM kiosk WHERE station = ?1 AND state = 'active' ORDER BY id", "s",
        due->key);
    while (n < 64 && query_next(query)) {
        str_copy(kiosks[n], KIOSK_ID_SIZE, query_text(query, 0));
        n += !level_is_outdated(store, kiosks[n]);
    }
    query_end(query);
    const struct catalogue *catalogue = store_catalogue_locked(store);
    char own[META_VALUE_MAX];
    bool is_alone = store_meta_get(store, "kiosk", own, sizeof own);
    for (size_t i = 0; i < catalogue->series_len && !is_alone; i++) {
        const struct series *series = &catalogue->series[i];
        bool is_for_it = str_equal(series->station, due->key) || series->station[0] == '\0';
        for (int32_t k = 0; k < n && is_for_it; k++) {
            lend_series(store, series, kiosks[k], n, now);
        }
    }
    due_set(store, "lend", due->key, now + LEND_AGAIN_S);
}

/* ---- replication ---- */

static void put_session(struct store *store, const char *id)
{
    struct query *query = db_query(
        store->db,
        "SELECT s.programme, s.starts_at, s.ends_at, s.capacity, s.waiting_seats,"
        " s.waiting_parties, p.granted - p.returned - p.drawn"
        " FROM session s JOIN pool p ON p.session = s.id AND p.owner = 'hub' WHERE s.id = ?1",
        "s", id);
    if (!query_next(query)) {
        return;
    }
    char programme[CONTENT_ID_SIZE];
    char body[512];
    char scope[48] = "*";
    int32_t lent = free_places_count_lent(store, id);
    str_copy(programme, sizeof programme, query_text(query, 0));
    snprintf(body, sizeof body,
             "{\"programme\":\"%s\",\"starts_at\":%lld,\"ends_at\":%lld,\"capacity\":%lld,"
             "\"waiting_seats\":%lld,\"waiting_parties\":%lld,\"left\":%lld,\"lent\":%d}",
             programme, (long long)query_int(query, 1), (long long)query_int(query, 2),
             (long long)query_int(query, 3), (long long)query_int(query, 4),
             (long long)query_int(query, 5), (long long)query_int(query, 6), (int)lent);
    query_end(query);
    struct arena arena = {0};
    const struct series *series = retired_find_bookable(store, programme, &arena);
    if (series != NULL && series->station[0] != '\0') {
        snprintf(scope, sizeof scope, "station:%s", series->station);
    }
    arena_fini(&arena);
    feed_put(store, "session", id, scope, body);
}

/* key is SESSION/KIOSK. */
static void put_pool(struct store *store, const char *key)
{
    char session[CONTENT_ID_SIZE + KIOSK_ID_SIZE];
    str_copy(session, sizeof session, key);
    char *slash = strrchr(session, '/');
    assert(slash != NULL);
    *slash = '\0';
    struct query *query = db_query(store->db,
                                   "SELECT granted, recall, returned, drawn FROM pool"
                                   " WHERE session = ?1 AND owner = ?2",
                                   "ss", session, slash + 1);
    if (!query_next(query)) {
        return;
    }
    char body[128];
    char scope[48];
    snprintf(body, sizeof body,
             "{\"granted\":%lld,\"recall\":%lld,\"returned\":%lld,\"drawn\":%lld}",
             (long long)query_int(query, 0), (long long)query_int(query, 1),
             (long long)query_int(query, 2), (long long)query_int(query, 3));
    query_end(query);
    snprintf(scope, sizeof scope, "kiosk:%s", slash + 1);
    feed_put(store, "pool", key, scope, body);
}

static void merge_session(struct store *store, const char *key, const char *text,
                          const struct json_t *body)
{
    (void)text;
    if (body == NULL) {
        return; /* sessions are not deleted one by one */
    }
    db_run(store->db,
           "INSERT INTO session(id, programme, starts_at, ends_at, capacity, waiting_seats,"
           " waiting_parties) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7)"
           " ON CONFLICT(id) DO UPDATE SET capacity = excluded.capacity,"
           " starts_at = excluded.starts_at, ends_at = excluded.ends_at,"
           " waiting_seats = excluded.waiting_seats, waiting_parties = excluded.waiting_parties",
           "ssiiiii", key, row_text(body, "programme"), row_int(body, "starts_at"),
           row_int(body, "ends_at"), row_int(body, "capacity"), row_int(body, "waiting_seats"),
           row_int(body, "waiting_parties"));
    db_run(store->db,
           "INSERT INTO pool(session, owner, granted, recall) VALUES(?1, 'hub', ?2, ?3)"
           " ON CONFLICT(session, owner) DO UPDATE SET granted = excluded.granted, drawn = 0,"
           " returned = 0, recall = excluded.recall",
           "sii", key, row_int(body, "left"), row_int(body, "lent"));
}

/* What the hub granted in all; what this kiosk drew and gave back it knows itself, unless it was
 * set back to an older copy of its data: the sums only rise, so the higher one is true. */
static void merge_pool(struct store *store, const char *key, const char *text,
                       const struct json_t *body)
{
    char session[CONTENT_ID_SIZE + KIOSK_ID_SIZE];
    (void)text;
    if (body == NULL || !str_copy(session, sizeof session, key) || strchr(session, '/') == NULL) {
        return;
    }
    char *owner = strrchr(session, '/');
    *owner++ = '\0';
    db_run(store->db,
           "INSERT INTO pool(session, owner, granted, recall, returned, drawn)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6)"
           " ON CONFLICT(session, owner) DO UPDATE SET granted = excluded.granted,"
           " recall = excluded.recall, returned = CASE WHEN"
           " excluded.returned > pool.returned THEN excluded.returned ELSE pool.returned END,"
           " drawn = CASE WHEN excluded.drawn > pool.drawn THEN excluded.drawn ELSE pool.drawn END",
           "ssiiii", session, owner, row_int(body, "granted"), row_int(body, "recall"),
           row_int(body, "returned"), row_int(body, "drawn"));
    if (plant_is(store->env, PLANT_GRANT_TWICE)) {
        db_run(
            store->db,
            "UPDATE pool SET granted = granted + ?3 WHERE session = ?1 AND owner = ?2 AND drawn > 0",
            "ssi", session, owner, row_int(body, "granted"));
    }
}

static void drop_sessions(struct store *store, const char *own)
{
    (void)own;
    db_run(store->db,
           "DELETE FROM session WHERE id NOT IN (SELECT key FROM stage WHERE tbl = 'session')", "");
    db_run(store->db,
           "DELETE FROM pool WHERE owner = 'hub'"
           " AND session NOT IN (SELECT key FROM stage WHERE tbl = 'session')",
           "");
}

/* What this kiosk drew and gave back stays. */
static void drop_grants(struct store *store, const char *own)
{
    db_run(store->db,
           "UPDATE pool SET granted = 0, recall = 0 WHERE owner = ?1"
           " AND session || '/' || owner NOT IN (SELECT key FROM stage WHERE tbl = 'pool')",
           "s", own);
}

static bool session_is_over(struct store *store, const char *id, instant before)
{
    return db_int(store->db, 0, "SELECT 1 FROM session WHERE id = ?1 AND ends_at < ?2", "si", id,
                  before) != 0;
}

/* key is SESSION/KIOSK. */
static bool pool_is_over(struct store *store, const char *key, instant before)
{
    char session[CONTENT_ID_SIZE + KIOSK_ID_SIZE];
    str_copy(session, sizeof session, key);
    session[strcspn(session, "/")] = '\0';
    return session_is_over(store, session, before);
}

static void forget_sessions(struct store *store, instant before)
{
    db_run(store->db,
           "DELETE FROM pool WHERE session IN (SELECT id FROM session WHERE ends_at < ?1)", "i",
           before);
    db_run(store->db, "DELETE FROM session WHERE ends_at < ?1", "i", before);
}

/* ---- the mechanism ---- */

static const struct op_row ops[] = {
    {OP_GRANT, BY_HUB, "session kiosk seats", grant_judge, grant_effect},
    {OP_GIVE_BACK, BY_KIOSK, "session seats", give_back_judge, give_back_effect},
    {0},
};
static const struct replica_row rows[] = {
    {"session", PHASE_PLACES, put_session, merge_session, drop_sessions, session_is_over,
     forget_sessions},
    {"pool", PHASE_PLACES, put_pool, merge_pool, drop_grants, pool_is_over, NULL},
    {0},
};
static const struct derived_row derived[] = {
    {"session", "id, programme, starts_at, ends_at, capacity, waiting_seats, waiting_parties"},
    {"pool", "session, owner, granted, returned, drawn"},
    {0},
};
static const struct due_kind due[] = {{"lend", run_lend, due_run_by}, {0}};
const struct mechanism mechanism_pool = {.ops = ops, .rows = rows, .derived = derived, .due = due};
