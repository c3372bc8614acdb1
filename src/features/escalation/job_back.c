#include "features/escalation/job_back.h"

#include <inttypes.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "features/escalation/job_standing.h"
#include "features/escalation/ladder.h"
#include "features/escalation/news.h"
#include "features/escalation/party.h"
#include "features/escalation/reach.h"

/* ---- waking ---- */

static void wake_each(struct store *store, struct query *tickets, instant now)
{
    while (query_next(tickets)) {
        due_set(store, PARTY_DUE, query_text(tickets, 0), now);
    }
}

/* Schedules a check of the outside parties' jobs that the op touched. These can include the job of
 * a request that the op's body does not name. */
void job_back_hear(struct application *a, instant now)
{
    if (a->body.ticket[0] != '\0' || a->kind == OP_POSTING_LAPSE) {
        wake_each(a->store,
                  db_query(a->store->db,
                           "SELECT ticket FROM job WHERE ticket = ?1 UNION SELECT j.ticket"
                           " FROM job_step s JOIN job j ON j.op = s.job WHERE s.op = ?2",
                           "si", a->body.ticket, a->n),
                  now);
    }
    if (a->kind == OP_REOPEN || a->kind == OP_REDO) { /* These ops reopen the whole merged group. */
        wake_each(a->store,
                  db_query(a->store->db,
                           "SELECT DISTINCT j.ticket FROM ticket_event e"
                           " JOIN job j ON j.ticket = e.ticket WHERE e.turn = ?1",
                           "i", a->turn),
                  now);
    }
}

void job_back_wake_all(struct store *store, instant now)
{
    wake_each(store, db_query(store->db, "SELECT ticket FROM job WHERE is_current = 1", ""), now);
}

/* ---- timed jobs ---- */

/* Returns the JOB_BACK_DUE key of the request's current job, or "" if it has none. */
static const char *make_key(struct store *store, const char *ticket, struct arena *arena,
                            instant *at)
{
    struct job job;
    struct job_return back = job_back_find(store, ticket, arena, &job);
    *at = back.at;
    return back.why == JOB_WHY_NONE
               ? ""
               : arena_printf(arena, "%s/%d.%" PRId64, ticket, (int)back.why, back.at);
}

static void plan_reminder(struct store *store, const char *ticket, instant now)
{
    SCOPED_ARENA arena = {};
    instant at = 0;
    const char *key = make_key(store, ticket, &arena, &at);
    if (key[0] != '\0') {
        db_run(store->db,
               "INSERT INTO due(kind, key, at) VALUES(?1, ?2, ?3) ON CONFLICT DO NOTHING", "ssi",
               JOB_BACK_DUE, key, at > now ? at : now);
    }
}

void job_back_attend(struct store *store, const struct due_row *due, instant now)
{
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    party_tell(store, due->key, now);
    plan_reminder(store, due->key, now);
}

void job_back_run(struct store *store, const struct due_row *due, instant now)
{
    SCOPED_ARENA arena = {};
    instant at = 0;
    const char *ticket = arena_strndup(&arena, due->key, strcspn(due->key, "/"));
    if (str_equal(due->key, make_key(store, ticket, &arena, &at))) {
        news_add_request(store, NEWS_JOB_BACK, ticket, due->at, now, now);
        ladder_wake(store, REACH_REQUEST, ticket);
        due_set(store, due->kind, due->key, now + DAY_S);
    } else {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind,
               due->key);
        /* The timer's key is out of date. That can also follow from a wrong clock, so plan the
         * reminder again. */
        plan_reminder(store, ticket, now);
    }
}
