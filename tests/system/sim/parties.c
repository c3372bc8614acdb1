#include "parties.h"

#include "base/scope.h"
#include "base/str.h"
#include "features/jobs/job.h"
#include "features/jobs/job_sql.h"
#include "lib/sqlite/db.h"

#include "actors.h"
#include "checker.h"
#include "hub_node.h"
#include "second_thoughts.h"
#include "trace.h"

/* A party's link, or the job that staff have on their screen. */
struct link {
    char ticket[TICKET_SIZE], job[JOB_ID_SIZE];
};

static instant read_clock(const struct world *world)
{
    return world->hub.env.env.wall(world->hub.env.env.ctx);
}

static void submit(struct world *world, enum op_kind kind, const struct job_body *step)
{
    SCOPED_BUF body = {};
    job_put_body(world->hub.ctl, step, &body);
    actors_seal_at_hub(world, kind, &body, kind == OP_JOB_PHOTO ? "photo" : nullptr);
}

/* ---- staff ---- */

/* Picks the member who acts. Often it is a temporary officer who will leave (departures.h). */
static const char *pick_member(struct world *world, struct rng *rng, char id[CONTENT_ID_SIZE])
{
    bool is_leaving =
        rng_chance(rng, 400) &&
        actors_pick_at_hub(world, "SELECT id FROM member WHERE id LIKE 'temp-%' AND is_active = ?1",
                           1, id, CONTENT_ID_SIZE);
    return is_leaving ? id : world->staff[rng_range(rng, 0, STAFF - 1)].member.id;
}

/* Staff pass the request on to a random outside party. "roofer" is missing from some revisions of
 * the content. */
static void pass_on(struct world *world, struct rng *rng, const struct link *link)
{
    static const char *const parties[] = {"plumber", "plumber", "roofer", nullptr};
    char member[CONTENT_ID_SIZE];
    struct job_body body = {.ticket = link->ticket,
                            .job = link->job,
                            .party = parties[rng_range(rng, 0, 3)],
                            .words = personal_name_mark,
                            .answer_s = rng_chance(rng, 500) ? 5 * MINUTE_S : 0};
    body.desk = body.party == nullptr ? "Waterworks" : nullptr;
    body.by = pick_member(world, rng, member);
    submit(world, OP_JOB_PASS, &body);
}

static void close_request(struct world *world, enum op_kind kind, const char *ticket,
                          bool is_referred)
{
    SCOPED_BUF body = {};
    buf_printf(&body, "{\"ticket\":\"%s\",\"by\":\"officer-1\",\"note\":\"asked\"%s}", ticket,
               is_referred ? ",\"referred\":1" : "");
    actors_seal_at_hub(world, kind, &body, nullptr);
}

static void begin_job(struct world *world, struct rng *rng)
{
    struct link link = {.job = ""};
    if (!actors_pick_at_hub(world,
                            "SELECT ticket FROM request WHERE state IN('filed', 'taken', 'working')"
                            " ORDER BY op DESC LIMIT 1 OFFSET ?1",
                            rng_range(rng, 0, 3), link.ticket, sizeof link.ticket)) {
        return;
    }
    if (rng_chance(rng, 150)) {
        close_request(world, OP_REFUSE, link.ticket, true);
    } else {
        pass_on(world, rng, &link);
    }
}

static void note_consent(struct world *world, struct rng *rng, const struct job *job)
{
    char body[192];
    snprintf(body, sizeof body,
             "{\"ticket\":\"%s\",\"by\":\"officer-1\",\"reader\":\"" JOB_READER "%s\","
             "\"number\":%d}",
             job->ticket, job->party, rng_chance(rng, 700));
    actors_say_at_hub(world, OP_CONSENT, body);
}

static void follow_up(struct world *world, struct rng *rng, const struct link *link,
                      const struct job *job)
{
    static const enum op_kind kinds[] = {OP_JOB_REMIND, OP_JOB_SHOW, OP_JOB_RECALL, OP_JOB_FINISH};
    int64_t dice = rng_range(rng, 0, 9);
    if (job->state == JOB_FINISHED && dice < 7) {
        close_request(world, dice < 5 ? OP_DONE : OP_REDO, link->ticket, false);
    } else if (dice < 5 && job_state_is_with_party(job->state)) {
        note_consent(world, rng, job);
    } else if (dice < 6) {
        pass_on(world, rng, link);
    } else {
        submit(world, kinds[dice - 6],
               &(struct job_body){.ticket = link->ticket, .job = link->job, .by = "officer-1"});
    }
}

/* ---- the party and the resident ---- */

/* The outside party submits an op through its job's web link: mostly the one that fits the job's
 * state, and otherwise a random one. */
static void use_link(struct world *world, struct rng *rng, const struct link *link,
                     enum job_state state)
{
    static const enum op_kind kinds[] = {OP_JOB_ACCEPT, OP_JOB_DECLINE, OP_JOB_TIME, OP_JOB_LOOK,
                                         OP_JOB_LOOK,   OP_JOB_FINISH,  OP_JOB_PHOTO};
    enum op_kind kind = kinds[rng_range(rng, 0, 6)];
    if (state == JOB_PASSED && rng_chance(rng, 850)) {
        kind = rng_chance(rng, 800) ? OP_JOB_ACCEPT : OP_JOB_DECLINE;
    } else if (state == JOB_ACCEPTED && rng_chance(rng, 700)) {
        kind = rng_chance(rng, 600) ? OP_JOB_FINISH : OP_JOB_LOOK;
    }
    struct job_body body = {.ticket = link->ticket, .job = link->job};
    if (kind == OP_JOB_DECLINE) {
        body.note = personal_name_mark;
    } else if (kind == OP_JOB_FINISH) {
        body.note = "mended";
    }
    if (kind == OP_JOB_TIME || (kind == OP_JOB_ACCEPT && rng_chance(rng, 500))) {
        body.until = read_clock(world) + rng_range(rng, 1, 60) * MINUTE_S;
    }
    submit(world, kind, &body);
}

/* The resident confirms or reopens her request at a random kiosk, sometimes before the outside
 * party has finished. */
static void answer_at_kiosk(struct world *world, struct rng *rng, const char *ticket)
{
    struct kiosk_node *kiosk = &world->kiosks[rng_range(rng, 0, world->kiosks_len - 1)];
    for (size_t i = 0; kiosk->is_up && i < world->model.slips_len; i++) {
        if (str_equal(world->model.slips[i].number, ticket)) {
            actors_answer(world, kiosk, rng, &world->model.slips[i],
                          rng_chance(rng, 700) ? OP_CONFIRM : OP_REOPEN);
            return;
        }
    }
}

/* Picks one of the latest job links that were given to outside parties, whatever has become of its
 * job. Returns false if it picks none. */
static bool pick_link(const struct world *world, struct rng *rng, struct link *out, bool *is_silent)
{
    for (size_t i = world->model.told_len; i > 0; i--) {
        const struct told *told = &world->model.told[i - 1];
        if (told->kind == OP_JOB_PASS && told->stage == OP_TOLD && told->code == VERDICT_ACCEPTED &&
            rng_chance(rng, 300)) {
            str_copy(out->ticket, sizeof out->ticket, told->ticket);
            hex_encode(told->id.bytes, sizeof told->id.bytes, out->job);
            *is_silent = told->id.bytes[0] % 6 == 0;
            return true;
        }
    }
    return false;
}

static void go_on(struct world *world, struct rng *rng)
{
    SCOPED_ARENA arena = {};
    struct link link;
    struct job job = {.state = JOB_ENDED};
    bool is_silent = false;
    if (!pick_link(world, rng, &link, &is_silent)) {
        return;
    }
    bool is_known = world->hub.is_up && job_find(world->hub.ctl, link.job, &arena, &job);
    bool is_up = world->hub.is_up && hub_stands(world);
    if (rng_chance(rng, job.state == JOB_FINISHED ? 500 : 120)) {
        answer_at_kiosk(world, rng, link.ticket);
    } else if (is_up && is_known && rng_chance(rng, 300)) {
        follow_up(world, rng, &link, &job);
    } else if (is_up && !is_silent) {
        use_link(world, rng, &link, job.state);
    }
}

void parties_act(struct world *world)
{
    struct rng rng = rng_fork(&world->rng, 15000000000 + (uint64_t)world->now_ms);
    if (world->is_calm) {
        return;
    }
    queue_push(&world->queue, (struct event){.at_ms = world->now_ms + rng_range(&rng, 500, 40000),
                                             .kind = EVENT_PARTY});
    int64_t dice = rng_range(&rng, 0, 99);
    if (!world->hub.is_up || dice >= 32) {
        go_on(world, &rng);
    } else if (dice < 16) {
        begin_job(world, &rng);
    } else {
        second_thoughts_act(world, &rng);
    }
    if (world->hub.is_up) {
        (void)hub_stands(world);
    }
}

/* ---- checks ---- */

#define ACCEPTED(name, kinds) " " name ".code = 'accepted' AND " name ".kind IN(" kinds ")"
/* An SQL condition that is true if the request r took part in no merge. Merged requests are left
 * out of the checks, because they follow the state of another request. */
#define IS_ALONE                                                                                   \
    " r.ticket NOT IN (SELECT ticket FROM op WHERE kind = 'merge'"                                 \
    "  UNION SELECT body ->> 'into' FROM op WHERE kind = 'merge')"
#define SINCE_REOPENED                                                                             \
    " > coalesce((SELECT max(e.turn) FROM ticket_event e WHERE e.ticket = r.ticket"                \
    "  AND e.kind IN('reopen', '" JOB_EVENT_NOT_MENDED "')), 0)"

/* clang-format off */
/* Checks that each closed request was closed properly: since it was last reopened, staff have
 * closed it, or a party has finished and the resident has confirmed that. A wish and its claim also
 * end when staff deliver or complete the wish. */
static void check_done(struct world *world, struct db *db)
{
    expect_no_rows(world, db,
        "SELECT r.ticket, r.state FROM request r WHERE r.state IN('done', 'confirmed') AND" IS_ALONE
        " AND NOT EXISTS (SELECT 1 FROM op d WHERE d.ticket = r.ticket"
        "  AND" ACCEPTED("d", "'done'") " AND d.turn" SINCE_REOPENED ")"
        " AND NOT EXISTS (SELECT 1 FROM op f JOIN op c ON c.ticket = f.ticket AND c.turn > f.turn"
        "  WHERE f.ticket = r.ticket AND" ACCEPTED("f", "'job_finish'")
        "  AND" ACCEPTED("c", "'confirm'") " AND f.turn" SINCE_REOPENED ")"
        " AND NOT EXISTS (SELECT 1 FROM posting p CROSS JOIN op s WHERE (p.source = r.ticket"
        "  OR p.id IN (SELECT posting FROM posting_answer WHERE ticket = r.ticket))"
        "  AND ((" ACCEPTED("s", "'posting_step'") " AND s.body ->> 'posting' = p.id"
        "   AND s.body ->> 'step' = 'delivered') OR (s.ticket = p.source AND s.ticket <> r.ticket"
        "   AND" ACCEPTED("s", "'done', 'confirm'") ")) AND s.turn" SINCE_REOPENED ")",
        "a request counts as done that nobody finished");
    expect_no_rows(world, db,
        "SELECT j.ticket, 'by ' || j.party FROM job j JOIN op p ON p.n = j.op"
        " WHERE j.state = 'confirmed' AND NOT EXISTS (SELECT 1 FROM op f WHERE f.ticket = j.ticket"
        "  AND" ACCEPTED("f", "'job_finish'") " AND f.body ->> 'op' = lower(hex(p.id)))"
        " AND NOT EXISTS (SELECT 1 FROM op f JOIN op d ON d.ticket = f.ticket AND d.turn > f.turn"
        "  WHERE f.ticket = j.ticket AND" ACCEPTED("f", "'job_accept'")
        "  AND f.body ->> 'op' = lower(hex(p.id)) AND" ACCEPTED("d", "'done'") ")",
        "a job counts as done that its party never finished");
    expect_no_rows(world, db,
        "SELECT ticket, state FROM request WHERE is_referred = 1 AND state <> 'refused'",
        "a referred request counts as something else");
}

/* Checks that each accepted op by an outside party belongs to a job that the hub knows, that has
 * not ended, and whose request is not closed. */
static void check_links(struct world *world, struct db *db)
{
    expect_no_rows(world, db,
        "SELECT s.ticket, s.kind FROM op s LEFT JOIN op p ON p.ticket = s.ticket"
        "  AND p.kind = 'job_pass' AND lower(hex(p.id)) = s.body ->> 'op'"
        " WHERE" ACCEPTED("s", "'job_accept', 'job_time', 'job_decline', 'job_finish',"
                               " 'job_photo', 'job_look'")
        " AND (p.n IS NULL OR EXISTS (SELECT 1 FROM op x WHERE x.ticket = s.ticket"
        "  AND" ACCEPTED("x", "'job_pass', 'job_recall', 'job_decline', 'job_stop'")
        "  AND x.turn > p.turn AND x.turn < s.turn)"
        " OR EXISTS (SELECT 1 FROM ticket_event e JOIN op x ON x.n = e.turn / 1024"
        "  WHERE e.ticket = s.ticket AND e.kind = x.kind"
        "  AND" ACCEPTED("x", "'done', 'refuse', 'withdraw', 'confirm'")
        "  AND e.turn > p.turn AND e.turn < s.turn))",
        "a link worked after its job had ended");
    expect_no_rows(world, db,
        "SELECT s.ticket, j.party FROM op s JOIN job_step t ON t.op = s.n JOIN job j ON j.op = t.job"
        " WHERE s.kind = 'job_look' AND 1 IS NOT (SELECT c.body ->> 'number' FROM op c"
        "  WHERE c.ticket = s.ticket AND" ACCEPTED("c", "'consent'") " AND c.turn < s.turn"
        "  AND c.body ->> 'reader' = '" JOB_READER "' || j.party ORDER BY c.turn DESC LIMIT 1)",
        "a party saw the phone without the resident's agreement");
}

/* Checks that each open job has an active staff member responsible for it. The exception is a
 * request whose member has left or handed it on, which waits to be taken like a new one. */
static void check_responsible(struct world *world, struct db *db)
{
    expect_no_rows(world, db,
        "SELECT r.ticket, r.state || ' with \"' || r.owner || '\"' FROM request r"
        " JOIN " JOB_OF_REQUEST " WHERE r.owner NOT IN (SELECT id FROM member WHERE is_active = 1"
        "  UNION SELECT id FROM content WHERE kind = 'staff')"
        " AND NOT (r.state = 'filed' AND EXISTS (SELECT 1 FROM ticket_event e"
        "  WHERE e.ticket = r.ticket AND e.kind IN('transfer', 'hand_over')))",
        "an open job has no responsible member");
    expect_no_rows(world, db,
        "SELECT j.ticket, j.party FROM job j WHERE j.is_current = 1 AND j.party <> ''"
        " AND j.state IN('passed', 'accepted')"
        " AND j.party NOT IN (SELECT id FROM content WHERE kind = 'partner')",
        "a job stays with a partner that has left");
}

void parties_look(struct world *world)
{
    struct db *db = store_db(world->hub.ctl);
    expect_no_rows(world, db,
        "SELECT j.ticket, r.state FROM job j LEFT JOIN request r ON r.ticket = j.ticket"
        " WHERE j.is_current = 1 GROUP BY j.ticket"
        " HAVING count(*) > 1 OR r.op IS NULL OR r.closed_at IS NOT NULL",
        "a job is open twice, or its request is not");
    expect_no_rows(world, db,
        "SELECT r.ticket, j.state FROM request r JOIN " JOB_OF_REQUEST
        " WHERE NOT (" JOB_BACK_AT ") BETWEEN j.passed_at - 86400"
        "  AND max(r.due_at + 1, (SELECT max(at) FROM job_step WHERE job = j.op) + 4 * 3600)",
        "an open job has no next step that falls due");
    expect_no_rows(world, db,
        "SELECT r.ticket, r.passed FROM request r LEFT JOIN " JOB_OF_REQUEST
        " AND j.state IN('passed', 'accepted', 'finished')"
        " WHERE r.passed <> coalesce(j.state, '') AND" IS_ALONE,
        "the resident reads something else than the job says");
}
/* clang-format on */

void parties_check(struct world *world)
{
    struct db *db = store_db(world->hub.ctl);
    check_done(world, db);
    check_links(world, db);
    check_responsible(world, db);
    second_thoughts_check(world);
}
