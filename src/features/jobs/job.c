/* Reading jobs, and writing the bodies of their ops. */
#include "features/jobs/job.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/text.h"
#include "core/staff/complaint.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/consent/agreement.h"
#include "features/jobs/job_sql.h"
#include "features/matching/content.h"
#include "features/requests/agreed.h"
#include "features/requests/passed.h"

/* ---- reading ---- */

#define JOB_COLUMNS                                                                                \
    "SELECT j.op, lower(hex(o.id)), j.ticket, coalesce(k.station, ''), r.kind, r.grid, r.owner,"   \
    " r.due_at, j.party, j.name, j.name_en, j.desk, j.state, j.is_current, j.passed_by,"           \
    " j.passed_at, j.answer_by, j.accepted_at, j.comes_at, j.finished_at, j.ended_at,"             \
    " j.reminded_at, j.reminders, j.disputes, j.words, j.photos, j.note, j.finish_op,"             \
    " r.agreed_until, (SELECT max(s.at) FROM job_step s WHERE s.job = j.op"                        \
    " AND s.kind = '" JOB_STEP_CHANGED "'), " JOB_UNTOLD_CHANGE                                    \
    " FROM job j JOIN op o ON o.n = j.op JOIN request r ON r.ticket = j.ticket"                    \
    " LEFT JOIN kiosk k ON k.id = r.kiosk"

struct columns {
    struct query *row;
    struct arena *arena;
    int next;
};

static const char *next_text(struct columns *columns)
{
    return arena_strdup(columns->arena, query_text(columns->row, columns->next++));
}

static int64_t next_int(struct columns *columns)
{
    return query_int(columns->row, columns->next++);
}

static bool take_job(struct query *row, struct arena *arena, struct job *out)
{
    struct columns columns = {row, arena, 0};
    if (!query_next(row)) {
        return false;
    }
    out->op = next_int(&columns);
    (void)str_copy(out->id, sizeof out->id, next_text(&columns));
    out->ticket = next_text(&columns);
    out->station = next_text(&columns);
    out->kind = next_text(&columns);
    out->grid = next_text(&columns);
    out->owner = next_text(&columns);
    out->due_at = next_int(&columns);
    out->party = next_text(&columns);
    out->name.zh = next_text(&columns);
    out->name.en = next_text(&columns);
    out->desk = next_text(&columns);
    out->state = job_state_of(next_text(&columns));
    out->is_current = next_int(&columns) != 0;
    out->passed_by = next_text(&columns);
    out->passed_at = next_int(&columns);
    out->answer_by = next_int(&columns);
    out->accepted_at = next_int(&columns);
    out->comes_at = next_int(&columns);
    out->finished_at = next_int(&columns);
    out->ended_at = next_int(&columns);
    out->reminded_at = next_int(&columns);
    out->reminders = (int32_t)next_int(&columns);
    out->disputes = (int32_t)next_int(&columns);
    out->words = next_text(&columns);
    out->photos = next_text(&columns);
    out->note = next_text(&columns);
    out->finish_op = next_int(&columns);
    out->agreed_until = next_int(&columns);
    out->changed_at = next_int(&columns);
    out->untold_op = next_int(&columns);
    query_end(row);
    return true;
}

bool job_find(struct store *store, const char *id, struct arena *arena, struct job *out)
{
    struct op_id op;
    return hex_decode(id, op.bytes, sizeof op.bytes) &&
           take_job(
               db_query(store->db, JOB_COLUMNS " WHERE o.id = ?1", "b", op.bytes, sizeof op.bytes),
               arena, out);
}

bool job_find_current(struct store *store, const char *ticket, struct arena *arena, struct job *out)
{
    return take_job(
        db_query(store->db, JOB_COLUMNS " WHERE j.ticket = ?1 AND j.is_current = 1", "s", ticket),
        arena, out);
}

bool job_has_partner(struct store *store, const char *party, const char *station)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct partner *partner =
        catalogue != nullptr ? catalogue_find_partner(catalogue, party) : nullptr;
    return partner != nullptr && catalogue_is_for(partner->station, station);
}

bool job_is_live(struct store *store, const struct job *job)
{
    return job->is_current && job_state_is_with_party(job->state) &&
           !retired_is_discreet(store, true, job->kind) &&
           (job->party[0] == '\0' || job_has_partner(store, job->party, job->station));
}

bool job_may_see_contact(struct store *store, const struct job *job)
{
    char reader[sizeof JOB_READER + CONTENT_ID_SIZE];
    if (job->state != JOB_ACCEPTED || job->party[0] == '\0' || !job_is_live(store, job)) {
        return false;
    }
    (void)snprintf(reader, sizeof reader, JOB_READER "%s", job->party);
    struct agreement agreement = agreement_find(store, job->ticket, reader);
    return agreement.answer == CONSENT_AGREED && !agreement.has_no_data;
}

bool job_has_released_photo(const struct job *job, const char *photo)
{
    return strlen(photo) == JOB_ID_SIZE - 1 && strchr(photo, ' ') == nullptr &&
           strstr(job->photos, photo) != nullptr;
}

static struct job_return find_recorded_return(const struct job *job)
{
    bool has_visit = job->comes_at == 0 && job->agreed_until >= job->accepted_at;
    instant comes_at = has_visit ? job->agreed_until : job->comes_at;
    bool has_own_time = comes_at != 0 && comes_at <= job->due_at;
    switch (job->is_current ? job->state : JOB_ENDED) {
    case JOB_PASSED:
        return (struct job_return){job->disputes > 0 ? JOB_WHY_NOT_MENDED : JOB_WHY_SILENT,
                                   job->answer_by};
    case JOB_ACCEPTED:
        return (struct job_return){JOB_WHY_OVERDUE, (has_own_time ? comes_at : job->due_at) + 1};
    case JOB_FINISHED:
        return (struct job_return){JOB_WHY_TO_CONFIRM, job->finished_at};
    case JOB_DECLINED:
        return (struct job_return){JOB_WHY_DECLINED, job->ended_at};
    case JOB_STOPPED:
        return (struct job_return){JOB_WHY_STOPPED, job->ended_at};
    default:
        return (struct job_return){JOB_WHY_NONE, 0};
    }
}

bool job_step_is_ahead(instant at, instant now)
{
    return at > now + HOUR_S;
}

struct job_return job_find_return(const struct job *job, instant now)
{
    struct job_return back = find_recorded_return(job);
    instant since = back.why == JOB_WHY_SILENT ? job->passed_at : back.at;
    back.at = back.why != JOB_WHY_OVERDUE && job_step_is_ahead(since, now) ? 1 : back.at;
    return back;
}

enum job_why job_find_why(const struct job *job, instant now)
{
    struct job_return back = job_find_return(job, now);
    if (back.at <= now) {
        return back.why;
    }
    return job->untold_op != 0 ? JOB_WHY_UNTOLD : JOB_WHY_NONE;
}

bool job_may_name_time(const struct job *job, instant now)
{
    return job->agreed_until <= now;
}

/* Returns whether the ended job's work was done. It checks the event of the last op on the job
 * instead of the request's state, because the request may have been reopened since. */
bool job_was_done(struct store *store, const struct job *job)
{
    return job->state == JOB_CONFIRMED ||
           (job->state == JOB_ENDED &&
            db_int(store->db, 0,
                   "SELECT 1 FROM op o JOIN ticket_event e ON e.ticket = ?2 AND e.turn = o.turn"
                   " WHERE o.n = (SELECT max(op) FROM job_step WHERE job = ?1) AND e.kind = 'done'",
                   "is", job->op, job->ticket) != 0);
}

instant job_find_reopening(struct store *store, const struct job *job)
{
    if (!job_was_done(store, job)) {
        return 0;
    }
    return db_int(store->db, 0,
                  "SELECT e.at FROM op o JOIN ticket_event e ON e.ticket = ?2 AND e.turn > o.turn"
                  " WHERE o.n = (SELECT max(op) FROM job_step WHERE job = ?1) AND e.kind = 'reopen'"
                  " ORDER BY e.turn LIMIT 1",
                  "is", job->op, job->ticket);
}

const struct job_visit *job_list_visits(struct store *store, const struct job *job,
                                        struct arena *arena)
{
    const struct job_visit *first = nullptr;
    struct query *row =
        db_query(store->db,
                 "SELECT r.agreed_at, r.agreed_until, CASE WHEN " AGREED_IS_WORD_PROMISED
                 " THEN r.door_word ELSE '' END, r.ticket FROM request r"
                 " WHERE r.ticket IN (" REQUEST_GROUP_TICKETS ") AND r.agreed_at <> 0"
                 " ORDER BY r.agreed_at DESC, r.op DESC",
                 "s", job->ticket);
    while (query_next(row)) {
        struct job_visit *visit = arena_alloc(arena, sizeof *visit);
        *visit = (struct job_visit){query_int(row, 0), query_int(row, 1),
                                    arena_strdup(arena, query_text(row, 2)),
                                    !str_equal(query_text(row, 3), job->ticket), first};
        first = visit;
    }
    return first;
}

const char *job_say_visit(const struct job_visit *visit, enum lang lang, struct arena *arena)
{
    return arena_printf(arena, "%s %s", text_day(arena, lang, visit->from),
                        text_span(arena, visit->from, visit->until));
}

const char *job_name_visit(const struct job_visit *visit, enum lang lang, struct arena *arena)
{
    const char *when = job_say_visit(visit, lang, arena);
    return visit->is_neighbours ? text_fmt(arena, lang, MSG_PASSED_VISIT_WHOSE, when) : when;
}

bool job_may_pass(struct store *store, const char *ticket)
{
    struct query *row = db_query(
        store->db, "SELECT state, kind FROM request WHERE ticket = ?1 AND merged_into = ''", "s",
        ticket);
    bool may =
        query_next(row) &&
        request_allows(request_state_of(query_text(row, 0)), false, OP_TRANSFER, MOVER_STAFF) &&
        !retired_is_discreet(store, true, query_text(row, 1)) &&
        !complaint_is_about_staff(store, ticket);
    query_end(row);
    return may;
}

/* Only passing a request on and recalling it need RIGHT_PASS. Any staff member who answers the
 * telephone may record what the outside party says. */
enum right job_right(enum op_kind kind)
{
    if (kind == OP_JOB_PASS || kind == OP_JOB_RECALL) {
        return RIGHT_PASS;
    }
    return kind == OP_JOB_SHOW ? RIGHT_OPEN_REQUEST : RIGHT_JOT;
}

/* ---- writing ---- */

static void put_some(struct buf *out, const char *name, const char *value)
{
    if (value != nullptr && value[0] != '\0') {
        put_text(out, name, value);
    }
}

void job_put_body(struct store *store, const struct job_body *body, struct buf *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct partner *partner = body->party != nullptr && catalogue != nullptr
                                        ? catalogue_find_partner(catalogue, body->party)
                                        : nullptr;
    buf_puts(out, "{\"ticket\":");
    buf_put_json(out, body->ticket);
    put_some(out, "op", body->job);
    put_some(out, "by", body->by);
    put_some(out, "party", body->party);
    if (partner != nullptr) {
        put_text(out, "name", partner->name.zh);
        put_text(out, "name_en", text_in(partner->name, LANG_EN));
    }
    put_some(out, "desk", body->desk);
    put_some(out, "to", body->to);
    put_some(out, "words", body->words);
    put_some(out, "photos", body->photos);
    put_some(out, "note", body->note);
    if (body->answer_s != 0) {
        put_int(out, "answer_s", body->answer_s);
    }
    if (body->has_told) {
        put_int(out, "told", 1);
    }
    if (body->until != 0) {
        put_int(out, "until", body->until);
    }
    buf_putc(out, '}');
}
