/* The ops that pass a request to an outside party as a job, and record that job's progress. */
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "features/jobs/changes.h"
#include "features/jobs/job.h"
#include "features/jobs/job_sql.h"
#include "features/requests/passed.h"
#include "features/requests/photos.h"
#include "features/requests/words.h"
#include "features/riders/concern.h"
#include "features/riders/sighting.h"

#define DUE_STOP "job_stop"

static const char *text_of(const struct application *a, const char *name)
{
    return row_text(a->body.json, name);
}

/* ---- judging ---- */

static bool are_photos_of_request(struct application *a)
{
    char id[JOB_ID_SIZE];
    struct request_photo photo;
    const char *at = text_of(a, "photos");
    for (size_t n = 0; *at != '\0'; n++) {
        size_t len = strcspn(at, " ");
        (void)snprintf(id, sizeof id, "%.*s", (int)len, at);
        if (n == JOB_PHOTOS_MAX || len != JOB_ID_SIZE - 1 ||
            !request_photo_find(a->store, id, &photo) || !str_equal(photo.ticket, a->body.ticket)) {
            return false;
        }
        at += len + (at[len] == ' ');
    }
    return true;
}

static bool is_well_formed(struct application *a)
{
    static const char *const names[] = {"party", "name", "name_en", "desk", "words"};
    char text[NOTE_MAX + 1];
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (!take_text(a->body.json, names[i], text, sizeof text)) {
            return false;
        }
    }
    return are_photos_of_request(a);
}

static enum reason object_to_party(struct application *a, const char *station)
{
    struct member to;
    const char *party = text_of(a, "party");
    bool has_party = party[0] != '\0';
    if (has_party == (text_of(a, "desk")[0] != '\0') ||
        has_party != (text_of(a, "name")[0] != '\0')) {
        return REASON_BAD_BODY;
    }
    if (has_party && !job_has_partner(a->store, party, station)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (a->body.to[0] == '\0') {
        return REASON_NONE;
    }
    if (!member_find(a->store, a->body.to, &to) || !to.is_active) {
        return REASON_NOT_ALLOWED_NOW;
    }
    return right_to_have(a->store, a->body.ticket, &to);
}

/* Returns why the request cannot be passed to an outside party. The op must name the job that it
 * replaces, so that two clerks do not unknowingly undo each other's choice. */
static enum reason object_to_passing(struct application *a, const char *station, instant due_at,
                                     struct arena *arena)
{
    struct job job;
    bool has_job = job_find_current(a->store, a->body.ticket, arena, &job);
    if (!job_may_pass(a->store, a->body.ticket) ||
        !str_equal(text_of(a, "op"), has_job ? job.id : "")) {
        return REASON_NOT_ALLOWED_NOW;
    }
    a->verdict.until = job_answer_by(a->judged_at, due_at, row_int(a->body.json, "answer_s"));
    return object_to_party(a, station);
}

static enum reason object_to_photo(struct application *a, const struct job *job)
{
    if (!a->op->has_envelope) {
        return REASON_BAD_BODY;
    }
    int64_t photos = db_int(a->store->db, 0,
                            "SELECT count(*) FROM request_photo WHERE ticket = ?1 AND step = ?2",
                            "si", job->ticket, job->finish_op);
    return photos >= REQUEST_PHOTOS_MAX ? REASON_NOT_ALLOWED_NOW : REASON_NONE;
}

static enum reason object_to_step(struct application *a, struct arena *arena)
{
    struct job job;
    instant until = row_int(a->body.json, "until");
    if (plant_is(a->store->env, PLANT_LINK_OUTLIVES_JOB) &&
        job_find(a->store, text_of(a, "op"), arena, &job) && !job.is_current) {
        return REASON_NONE;
    }
    if (!job_find(a->store, text_of(a, "op"), arena, &job) ||
        !str_equal(job.ticket, a->body.ticket) || !job.is_current ||
        !job_allows(job.state, a->kind, a->body.by[0] != '\0') ||
        (a->kind != OP_JOB_RECALL && job_is_live(a->store, &job) == (a->kind == OP_JOB_STOP))) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if ((until != 0 || a->kind == OP_JOB_TIME) && !job_may_promise(until, a->judged_at)) {
        return until > 0 && until <= a->judged_at ? REASON_TOO_LATE : REASON_BAD_BODY;
    }
    switch (a->kind) {
    /* The outside party may have loaded its form before staff agreed a visit with the resident.
     * `concerns_others` records that the time it proposes is no longer allowed. */
    case OP_JOB_ACCEPT:
        a->verdict.concerns_others = until != 0 && !job_may_name_time(&job, a->judged_at);
        return REASON_NONE;
    case OP_JOB_TIME:
        return job_may_name_time(&job, a->judged_at) ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
    case OP_JOB_DECLINE:
        return a->body.note[0] == '\0' ? REASON_NEEDS_NOTE : REASON_NONE;
    case OP_JOB_LOOK:
        return job_may_see_contact(a->store, &job) ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
    case OP_JOB_PHOTO:
        return object_to_photo(a, &job);
    default:
        return REASON_NONE;
    }
}

static enum reason find_objection(struct application *a, struct arena *arena)
{
    struct query *row = db_query(a->store->db,
                                 "SELECT coalesce(k.station, ''), r.due_at FROM request r"
                                 " LEFT JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1",
                                 "s", a->body.ticket);
    if (!query_next(row)) {
        return REASON_UNKNOWN_TICKET;
    }
    const char *station = arena_strdup(arena, query_text(row, 0));
    instant due_at = query_int(row, 1);
    query_end(row);
    if (!right_holds(a, job_right(a->kind), a->body.ticket)) {
        return REASON_NO_RIGHT;
    }
    if (!is_well_formed(a)) {
        return REASON_BAD_BODY;
    }
    return a->kind == OP_JOB_PASS ? object_to_passing(a, station, due_at, arena)
                                  : object_to_step(a, arena);
}

static void decide(struct application *a)
{
    SCOPED_ARENA arena = {};
    verdict_set_by_hub(a, is_hub(a->store) ? find_objection(a, &arena) : REASON_NONE);
}

/* ---- passing on ---- */

/* Makes the member who passes the job on the request's owner, unless a colleague already has it in
 * hand. Returns whether the owner changed. */
static bool make_responsible(struct application *a)
{
    const char *member = a->body.by[0] != '\0' ? a->body.by : a->body.to;
    if (member[0] == '\0') {
        return false;
    }
    db_run(a->store->db,
           "UPDATE request AS r SET owner = ?2, state = 'taken' WHERE ticket = ?1"
           " AND (" REQUEST_IS_UNTAKEN " OR owner LIKE ?3)",
           "sss", a->body.ticket, member, "%" PASSED_SYSTEM_ENDING);
    if (db_changes(a->store->db) == 0) {
        return false;
    }
    sighting_moved(a);
    concern_moved(a, db_int(a->store->db, 0, "SELECT op FROM request WHERE ticket = ?1", "s",
                            a->body.ticket));
    return true;
}

/* Returns whether the op's request is still open. After a restore from backup, a replayed op may
 * find it closed. */
static bool is_request_open(struct application *a)
{
    return db_int(a->store->db, 0, "SELECT 1 FROM request r WHERE ticket = ?1 AND " REQUEST_IS_OPEN,
                  "s", a->body.ticket) != 0;
}

static void pass_on(struct application *a)
{
    const char *ticket = a->body.ticket;
    struct application passing = *a;
    if (!is_hub(a->store)) {
        return;
    }
    /* After a restore, a recorded op may find the request already closed or merged. */
    if (!is_request_open(a)) {
        staff_add(a, "excess", ticket, op_kind_word(a->kind));
        return;
    }
    request_passed_add_step(a, a->n, 0, text_of(a, "words"));
    request_passed_end(a, ticket, job_state_word(JOB_RECALLED));
    db_run(a->store->db,
           "INSERT INTO job(op, ticket, party, name, name_en, desk, state, is_current, passed_by,"
           " passed_at, answer_by, due_at, words, photos)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, 'passed', 1, ?7, ?8, ?9,"
           " (SELECT due_at FROM request WHERE ticket = ?2), ?10, ?11)",
           "issssssiiss", a->n, ticket, text_of(a, "party"), text_of(a, "name"),
           text_of(a, "name_en"), text_of(a, "desk"), a->body.by, a->judged_at, a->verdict.until,
           text_of(a, "words"), text_of(a, "photos"));
    request_passed_update(a->store, ticket);
    if (make_responsible(a) && a->body.by[0] != '\0') {
        ticket_event_add(a, ticket, op_kind_word(OP_TAKE), "");
    }
    /* Give the event the next sequence number (`turn`), so that the party's name in it is not
     * erased along with the op's free texts. */
    passing.turn++;
    ticket_event_add(&passing, ticket, JOB_EVENT_PASSED, text_of(a, "name"));
}

/* ---- the later steps ---- */

static void add_photo(struct application *a, const struct job *job)
{
    db_run(a->store->db,
           "INSERT INTO request_photo(ticket, op, step, at, is_shown) VALUES(?1, ?2, ?3, ?4, 1)"
           " ON CONFLICT DO NOTHING",
           "siii", job->ticket, a->n, job->finish_op, a->judged_at);
    a->stays_open = true;
}

static void give_up(struct application *a, const struct job *job, enum job_state state)
{
    db_run(a->store->db, "UPDATE job SET state = ?2, ended_at = ?3, note = ?4 WHERE op = ?1",
           "isis", job->op, job_state_word(state), a->judged_at, a->body.note);
    ticket_event_add(a, job->ticket, JOB_EVENT_BACK, "");
}

static void change_state(struct application *a, const struct job *job, instant until)
{
    struct db *db = a->store->db;
    switch (a->kind) {
    case OP_JOB_ACCEPT:
        db_run(db,
               "UPDATE job SET state = 'accepted', accepted_at = ?2, comes_at = ?3 WHERE op = ?1",
               "iii", job->op, job->accepted_at != 0 ? job->accepted_at : a->judged_at, until);
        ticket_event_add(a, job->ticket, JOB_EVENT_ACCEPTED, job->name.zh);
        break;
    case OP_JOB_TIME:
        db_run(db, "UPDATE job SET comes_at = ?2 WHERE op = ?1", "ii", job->op, until);
        ticket_event_add(a, job->ticket, JOB_EVENT_TIMED, "");
        break;
    case OP_JOB_FINISH:
        db_run(db,
               "UPDATE job SET state = 'finished', finished_at = ?2, finish_op = ?3, note = ?4"
               " WHERE op = ?1",
               "iiis", job->op, a->judged_at, a->n, a->body.note);
        ticket_event_add(a, job->ticket, JOB_EVENT_FINISHED, a->body.note);
        break;
    case OP_JOB_RECALL:
        request_passed_end(a, job->ticket, job_state_word(JOB_RECALLED));
        if (job_state_is_with_party(job->state)) {
            ticket_event_add(a, job->ticket, JOB_EVENT_BACK, "");
        }
        break;
    default:
        give_up(a, job, a->kind == OP_JOB_DECLINE ? JOB_DECLINED : JOB_STOPPED);
    }
    request_passed_update(a->store, job->ticket);
}

/* A party that uses its link reads the passwords there, so kiosks may now show them. */
static void resend_visits(struct store *store, const char *ticket)
{
    struct query *row = db_query(store->db,
                                 "SELECT v.ticket FROM request v WHERE v.agreed_at <> 0"
                                 " AND v.ticket IN (" REQUEST_GROUP_TICKETS ") ORDER BY v.op",
                                 "s", ticket);
    while (query_next(row)) {
        feed_mark_ticket(store, query_text(row, 0));
    }
}

static void take_step(struct application *a, const struct job *job)
{
    instant until = a->verdict.concerns_others ? 0 : row_int(a->body.json, "until");
    if (a->kind == OP_JOB_PHOTO) {
        add_photo(a, job);
        return;
    }
    request_passed_add_step(a, job->op, until,
                            a->kind == OP_JOB_SHOW ? text_of(a, "words") : a->body.note);
    if (a->kind == OP_JOB_SHOW) {
        db_run(a->store->db, "UPDATE job SET words = ?2, photos = ?3 WHERE op = ?1", "iss", job->op,
               text_of(a, "words"), text_of(a, "photos"));
    } else if (a->kind == OP_JOB_REMIND && row_int(a->body.json, "told") == 1) {
        db_run(a->store->db, "UPDATE job_step SET kind = ?2 WHERE op = ?1", "is", a->n,
               JOB_STEP_TOLD);
    } else if (a->kind == OP_JOB_REMIND) {
        db_run(a->store->db,
               "UPDATE job SET reminded_at = ?2, reminders = reminders + 1 WHERE op = ?1", "ii",
               job->op, a->judged_at);
    } else if (a->kind == OP_JOB_LOOK) {
        resend_visits(a->store, job->ticket);
    } else {
        change_state(a, job, until);
    }
}

static void apply_step(struct application *a)
{
    SCOPED_ARENA arena = {};
    struct job job;
    if (is_hub(a->store) && job_find(a->store, text_of(a, "op"), &arena, &job) && job.is_current) {
        take_step(a, &job);
    }
}

/* ---- stopping ---- */

static void run_stop(struct store *store, const struct due_row *due, instant now)
{
    SCOPED_ARENA arena = {};
    struct job job = {.op = 0};
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", due->kind, due->key);
    for (bool has_more = true; has_more; arena_reset(&arena)) {
        struct query *row =
            db_query(store->db,
                     "SELECT ticket FROM job WHERE is_current = 1 AND op > ?1 ORDER BY op LIMIT 1",
                     "i", job.op);
        const char *ticket = arena_strdup(&arena, query_next(row) ? query_text(row, 0) : "");
        query_end(row);
        has_more = job_find_current(store, ticket, &arena, &job);
        if (has_more && job_allows(job.state, OP_JOB_STOP, false) && !job_is_live(store, &job)) {
            SCOPED_BUF body = {};
            job_put_body(store, &(struct job_body){.ticket = ticket, .job = job.id}, &body);
            due_submit(store, OP_JOB_STOP, job.id, due->at, body.data, now);
        }
    }
}

/* Schedules a check for jobs that the outside party may no longer see. New content can cause that
 * for any job, and a staff op such as a change of kind for its own request's job. */
static void watch_bars(struct application *a)
{
    SCOPED_ARENA arena = {};
    struct job job;
    bool is_content = a->kind == OP_PUBLISH || a->kind == OP_EDIT || a->kind == OP_EDIT_BACK ||
                      a->kind == OP_EDIT_BEGIN || a->kind == OP_EDIT_END;
    bool is_step = a->body.ticket[0] != '\0' && (a->body.by[0] != '\0' || a->kind == OP_REOPEN);
    if ((is_content &&
         db_int(a->store->db, 0, "SELECT 1 FROM job WHERE is_current = 1 LIMIT 1", "") != 0) ||
        (is_step && job_find_current(a->store, a->body.ticket, &arena, &job) &&
         job_allows(job.state, OP_JOB_STOP, false) && !job_is_live(a->store, &job))) {
        due_set(a->store, DUE_STOP, "", a->context->arrived_at);
    }
}

/* ---- the mechanism ---- */

static void forget_texts(struct store *store, int64_t op, [[maybe_unused]] const json_t *body)
{
    db_run(store->db,
           "UPDATE job SET words = ?2 WHERE op = (SELECT job FROM job_step WHERE op = ?1)"
           " AND words <> '' AND words = (SELECT note FROM job_step WHERE op = ?1)",
           "is", op, TYPED_ERASED_MARK);
    db_run(store->db,
           "UPDATE job SET note = ?2 WHERE op = (SELECT job FROM job_step WHERE op = ?1)"
           " AND note <> '' AND note = (SELECT note FROM job_step WHERE op = ?1)",
           "is", op, TYPED_ERASED_MARK);
    db_run(store->db, "UPDATE job SET desk = ?2 WHERE op = ?1 AND desk <> ''", "is", op,
           TYPED_ERASED_MARK);
    db_run(store->db, "UPDATE job_step SET note = ?2 WHERE op = ?1 AND note <> ''", "is", op,
           TYPED_ERASED_MARK);
}

#define TYPED(name, texts)                                                                         \
    {.kind = OP_JOB_##name,                                                                        \
     .members = (texts),                                                                           \
     .kept_until = request_words_find_end,                                                         \
     .forget = forget_texts}
static const struct typed_row typed[] = {
    TYPED(PASS, "desk words"),
    TYPED(SHOW, "words"),
    TYPED(DECLINE, "note"),
    TYPED(FINISH, "note"),
    {0},
};
static const struct op_row ops[] = {
    {OP_JOB_PASS, BY_STAFF, "ticket", decide, pass_on},
    {OP_JOB_SHOW, BY_STAFF, "ticket op by", decide, apply_step},
    {OP_JOB_REMIND, BY_STAFF, "ticket op by", decide, apply_step},
    {OP_JOB_RECALL, BY_STAFF, "ticket op by", decide, apply_step},
    {OP_JOB_ACCEPT, BY_STAFF, "ticket op", decide, apply_step},
    {OP_JOB_TIME, BY_STAFF, "ticket op", decide, apply_step},
    {OP_JOB_DECLINE, BY_STAFF, "ticket op", decide, apply_step},
    {OP_JOB_FINISH, BY_STAFF, "ticket op", decide, apply_step},
    {OP_JOB_PHOTO, BY_HUB, "ticket op", decide, apply_step},
    {OP_JOB_LOOK, BY_HUB, "ticket op", decide, apply_step},
    {OP_JOB_STOP, BY_HUB, "ticket op", decide, apply_step},
    {0},
};
static const struct derived_row derived[] = {
    {"job", "op, ticket, party, name, name_en, desk, state, is_current, passed_by, passed_at,"
            " answer_by, due_at, words, photos, note, accepted_at, comes_at, finished_at,"
            " finish_op, ended_at, reminded_at, reminders, disputes, reopened_at, rating"},
    {"job_step", "op, job, kind, at, until_at, member, note"},
    {0},
};
static const struct due_kind due[] = {{DUE_STOP, run_stop, due_run_by}, {0}};
const struct mechanism mechanism_jobs = {.ops = ops,
                                         .typed = typed,
                                         .derived = derived,
                                         .due = due,
                                         .vet = job_changes_mark,
                                         .attend = job_changes_record,
                                         .heard = watch_bars};
