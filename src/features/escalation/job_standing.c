#include "features/escalation/job_standing.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/passed_words.h"
#include "core/store/internal.h"

const char *job_standing_make_key(struct arena *arena, const struct job *job)
{
    return arena_printf(arena, NOTIFICATION_TOPIC_JOB "/%s/", job->id);
}

static enum party_told parse_told(const char *state)
{
    if (str_equal(state, "sent")) {
        return PARTY_SENT;
    }
    return str_equal(state, "queued") || str_equal(state, "sending") ? PARTY_QUEUED : PARTY_FAILED;
}

struct party_reach party_find_reach(struct store *store, const struct job *job)
{
    SCOPED_ARENA arena = {};
    struct party_reach best = {PARTY_NO_WAY, 0};
    struct query *row = db_query(
        store->db, "SELECT state, state_at" JOB_MESSAGES " AND state <> 'withdrawn' ORDER BY id",
        "ss", job->ticket, job_standing_make_key(&arena, job));
    while (query_next(row)) {
        enum party_told told = parse_told(query_text(row, 0));
        best = told > best.told ? (struct party_reach){told, query_int(row, 1)} : best;
    }
    return best;
}

/* Returns why and when an outside party's job comes back to staff. A failed message ends the wait
 * for the party to respond, and a reminder gives the party as much time again as a new job
 * would. */
struct job_return job_back_find(struct store *store, const char *ticket, struct arena *arena,
                                struct job *job)
{
    if (!job_find_current(store, ticket, arena, job)) {
        return (struct job_return){JOB_WHY_NONE, 0};
    }
    instant now = store->env->wall(store->env->ctx);
    struct job_return back = job_find_return(job, now);
    struct party_reach reach =
        back.why == JOB_WHY_SILENT ? party_find_reach(store, job) : (struct party_reach){};
    back.at = reach.told == PARTY_FAILED && reach.at < back.at ? reach.at : back.at;
    if (job_allows(job->state, OP_JOB_REMIND, true) && job->reminded_at >= back.at &&
        !job_step_is_ahead(job->reminded_at, now)) {
        back.at = job_answer_by(job->reminded_at, job->due_at, 0);
    }
    return back;
}

static struct job_return find_due_return(struct store *store, const char *ticket, instant now)
{
    SCOPED_ARENA arena = {};
    struct job job;
    struct job_return back = job_back_find(store, ticket, &arena, &job);
    return back.at <= now ? back : (struct job_return){JOB_WHY_NONE, 0};
}

bool job_back_is_due(struct store *store, const char *ticket, instant now)
{
    return find_due_return(store, ticket, now).why != JOB_WHY_NONE;
}

/* Returns since when the job has been waiting for staff, or 0. If staff have acted on the request
 * since the job came back to them, they have seen it and need no alert. */
instant job_back_find_waiting(struct store *store, const char *ticket, instant now)
{
    struct job_return back = find_due_return(store, ticket, now);
    if (back.why == JOB_WHY_NONE || back.why == JOB_WHY_TO_CONFIRM) {
        return 0;
    }
    return db_int(store->db, 0,
                  "SELECT 1 FROM ticket_event WHERE ticket = ?1 AND at > ?2"
                  " AND kind IN('take', 'work', 'agree', 'delay') LIMIT 1",
                  "si", ticket, back.at) != 0
               ? 0
               : back.at;
}

const char *job_back_say(struct store *store, const char *ticket, enum lang lang, instant now,
                         struct arena *arena)
{
    static const enum msg reasons[] = {[JOB_WHY_SILENT] = MSG_PARTY_BACK_SILENT,
                                       [JOB_WHY_DECLINED] = MSG_PARTY_BACK_DECLINED,
                                       [JOB_WHY_STOPPED] = MSG_PARTY_BACK_STOPPED,
                                       [JOB_WHY_OVERDUE] = MSG_PARTY_BACK_OVERDUE,
                                       [JOB_WHY_TO_CONFIRM] = MSG_PARTY_BACK_TO_CONFIRM,
                                       [JOB_WHY_NOT_MENDED] = MSG_PARTY_BACK_NOT_MENDED};
    struct job job;
    struct job_return back = job_back_find(store, ticket, arena, &job);
    if (back.why == JOB_WHY_NONE || (back.at > now && job.passed_by[0] != '\0')) {
        return "";
    }
    /* The name of an office that is not a partner is free text, so messages use a general word
     * instead. */
    const char *name =
        job.party[0] != '\0' ? text_in(job.name, lang) : text_get(lang, MSG_PARTY_THE_OFFICE);
    const char *text =
        text_fmt(arena, lang, back.at > now ? MSG_PARTY_STRAIGHT : reasons[back.why], name);
    return back.why == JOB_WHY_SILENT && party_find_reach(store, &job).told <= PARTY_FAILED
               ? text_fmt(arena, lang, MSG_PARTY_UNTOLD, text)
               : text;
}

const char *job_standing_say(struct store *store, const char *ticket, enum lang lang, instant now,
                             struct arena *arena)
{
    struct job job;
    if (!job_find_current(store, ticket, arena, &job) || !job_state_is_with_party(job.state)) {
        return "";
    }
    const char *name = job.party[0] != '\0' ? text_in(job.name, lang) : "";
    return passed_say(arena, lang, passed_of(job_state_word(job.state)), name, 0, now).title;
}
