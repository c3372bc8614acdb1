/* Serves the link with which an outside party, such as a repairer, opens a job, and turns the forms
 * on that page into ops. */
#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/phrase.h"
#include "core/staff/envelope.h"
#include "core/staff/stead.h"
#include "features/requests/photos.h"
#include "hub/public/frame/allow.h"
#include "hub/public/job/parts.h"

constexpr int SHOWN = 200;
constexpr int BAD_FORM = 400;
constexpr int FORBIDDEN = 403;
constexpr int REFUSED = 409;

/* Checks the signature of the job's link, and returns what the link allows. If it is genuine, the
 * job is read into `work`. */
static enum job_access check_access(struct job_work *work, const struct hub_keys *keys)
{
    const struct html *html = &work->visit.html;
    char id[JOB_ID_SIZE];
    if (!job_link_check(keys, work->visit.call->rest, id)) {
        return JOB_ACCESS_FORGED;
    }
    if (!job_find(html->store, id, html->arena, &work->job)) {
        return JOB_ACCESS_LOST;
    }
    if (!job_is_live(html->store, &work->job)) {
        return JOB_ACCESS_ENDED;
    }
    return job_sheet_is_held(html->store, &work->job, html->now) ? JOB_ACCESS_HELD
                                                                 : JOB_ACCESS_LIVE;
}

static struct job_work *find_job(struct public_visit *visit)
{
    struct job_work *work = (struct job_work *)visit;
    const struct html *html = &visit->html;
    const struct hub_keys *keys = visit->call->host->keys;
    work->reader = (struct job_reader){html->store, keys, html->arena, html->lang, html->now};
    work->access = check_access(work, keys);
    if (work->access >= JOB_ACCESS_HELD) {
        visit->station = catalogue_find_station(store_catalogue(html->store), work->job.station);
    }
    return work;
}

static const struct station *find_station(struct public_visit *visit)
{
    return find_job(visit)->visit.station;
}

static enum route_next send_photo(struct job_work *work, const char *id)
{
    struct public_visit *visit = &work->visit;
    struct request_photo photo;
    char *jpeg = nullptr;
    size_t len = 0;
    if (!request_photo_find(visit->html.store, id, &photo) ||
        !job_page_shows_photo(work, photo.id, photo.op) ||
        request_photo_open(visit->html.store, work->reader.keys, &photo, visit->html.arena, &jpeg,
                           &len) != OK) {
        return public_notice(visit, NOTICE_NOT_FOUND);
    }
    visit->call->answer =
        (struct http_answer){.status = SHOWN, .type = "image/jpeg", .body = jpeg, .body_len = len};
    return ROUTE_ANSWERS;
}

/* ---- preparing a step ---- */

static const char *take_field(const struct job_work *work, const char *name)
{
    return public_posted_text(&work->visit.form, name, work->visit.html.arena);
}

/* Each take_ function reads its fields into the op's body, and returns why the form cannot be used,
 * or NULL. */
static const char *take_time(struct job_work *work, struct job_body *body)
{
    const char *text = take_field(work, "until");
    bool is_left_out = text[0] == '\0' && work->op.kind == OP_JOB_ACCEPT;
    return is_left_out || (str_to_int(text, 1, INT64_MAX, &body->until) &&
                           job_may_promise(body->until, work->visit.html.now))
               ? nullptr
               : html_say(&work->visit.html, MSG_JOB_PAGE_NEEDS_TIME);
}

static const char *take_note(struct job_work *work, struct job_body *body)
{
    struct html *html = &work->visit.html;
    int64_t why = 0;
    body->note = take_field(work, "note");
    if (utf8_count(body->note) > JOB_PAGE_NOTE_CHARACTERS) {
        return html_say(html, MSG_JOB_PAGE_TOO_LONG, JOB_PAGE_NOTE_CHARACTERS);
    }
    if (work->op.kind == OP_JOB_FINISH) {
        return body->note[0] == '\0' && work->visit.form.files_n == 0
                   ? html_say(html, MSG_JOB_PAGE_NEEDS_PROOF)
                   : nullptr;
    }
    if (str_to_int(take_field(work, "why"), 1, JOB_PAGE_REASONS, &why)) {
        const char *reason = phrase_get(LANG_ZH, job_page_reason(why));
        body->note = body->note[0] == '\0'
                         ? reason
                         : text_fmt(html->arena, LANG_ZH, MSG_REQUESTS_PAIR, reason, body->note);
    }
    return body->note[0] == '\0' ? html_say(html, MSG_JOB_PAGE_NEEDS_REASON) : nullptr;
}

/* Builds the op for the outside party's posted form. The op's id is derived from the form's nonce
 * and all of its values, so that a form sent twice counts once. */
static void make_op(struct job_work *work, struct outside_op *op, const struct job_body *body,
                    const char *more)
{
    const struct outside_source source = public_source(&work->visit, "");
    op->is_authorised = true;
    job_put_body(source.store, body, &op->jot.body);
    stead_make_ids(source.store, source.env, op->kind,
                   arena_printf(work->visit.html.arena, "yizhan job 1 %s %s %s %s",
                                op_kind_word(op->kind), source.seed, op->jot.body.data, more),
                   &op->jot.op, nullptr);
}

static enum route_next prepare_finish(struct job_work *work, const struct job_body *body)
{
    struct public_visit *visit = &work->visit;
    struct public_photos *photos = &work->photos;
    const struct route_host *host = visit->call->host;
    const char *names = "";
    if (!public_photos_encode(visit, photos)) {
        return job_page_write(work, BAD_FORM);
    }
    for (size_t i = 0; i < photos->n; i++) {
        struct outside_op *op = &photos->ops[i];
        char name[HASH_NAME_SIZE];
        hash_name(photos->jpegs[i].data, photos->jpegs[i].len, name);
        names = arena_printf(visit->html.arena, "%s %s", names, name);
        op->kind = OP_JOB_PHOTO;
        make_op(work, op, &(struct job_body){.ticket = body->ticket, .job = body->job}, name);
        if (envelope_seal(visit->html.store, host->env, host->cost, &photos->jpegs[i], "",
                          &op->jot.box, &op->jot.envelope) != OK) {
            return public_notice(visit, NOTICE_NOT_STORED);
        }
    }
    make_op(work, &work->op, body, names);
    return ROUTE_CHANGES;
}

/* Prepares the op that logs the outside party's look at the resident's contact details. Reloading
 * the page is another look, so this op gets a random id instead of one derived from the form. */
static enum route_next prepare_look(struct job_work *work, const struct job_body *body)
{
    const struct env *env = work->visit.call->host->env;
    if (!job_may_see_contact(work->visit.html.store, &work->job)) {
        return job_page_write(work, REFUSED);
    }
    make_op(work, &work->op, body, "");
    env->random(env->ctx, work->op.jot.op.bytes, sizeof work->op.jot.op.bytes);
    return ROUTE_CHANGES;
}

/* Turns the posted form into an op. The job's state is not checked here but by the rules in the
 * writer thread, where a resent form also waits for the journal. */
static enum route_next prepare_step(struct job_work *work)
{
    struct public_visit *visit = &work->visit;
    struct job_body body = {.ticket = work->job.ticket, .job = work->job.id};
    int kind = op_kind_parse(take_field(work, "move"));
    bool has_time = kind == OP_JOB_ACCEPT || kind == OP_JOB_TIME;
    bool has_note = kind == OP_JOB_DECLINE || kind == OP_JOB_FINISH;
    if (!has_time && !has_note && kind != OP_JOB_LOOK) {
        return public_notice(visit, NOTICE_BAD_FORM);
    }
    work->op.kind = (enum op_kind)kind;
    work->error = nullptr;
    if (has_time) {
        work->error = take_time(work, &body);
    } else if (has_note) {
        work->error = take_note(work, &body);
    }
    if (work->error != nullptr) {
        return job_page_write(work, BAD_FORM);
    }
    /* Viewing the resident's contact details has its own rate limit, so that many views cannot keep
     * the outside party from finishing the job. */
    const char *key = arena_printf(visit->html.arena, "%s %d", body.job, kind == OP_JOB_LOOK);
    if (!public_allow(visit, LIMIT_TICKET, key)) {
        return ROUTE_ANSWERS;
    }
    if (kind == OP_JOB_FINISH || kind == OP_JOB_LOOK) {
        return (kind == OP_JOB_FINISH ? prepare_finish : prepare_look)(work, &body);
    }
    make_op(work, &work->op, &body, "");
    return ROUTE_CHANGES;
}

/* ---- the steps ---- */

static enum route_next read_job(struct public_visit *visit)
{
    struct job_work *work = find_job(visit);
    const char *photo = route_query(visit->call, "photo");
    if (work->access == JOB_ACCESS_FORGED) {
        if (!public_allow_guess(visit)) {
            return ROUTE_ANSWERS;
        }
        public_count_guess(visit);
        return public_notice_with(visit, FORBIDDEN, MSG_JOB_PAGE_FORGED, MSG_JOB_PAGE_FORGED_HINT);
    }
    if (work->access != JOB_ACCESS_LIVE) {
        return job_page_write_closed(work);
    }
    if (visit->is_post) {
        return prepare_step(work);
    }
    return photo[0] != '\0' ? send_photo(work, photo) : job_page_write(work, SHOWN);
}

static bool is_accepted(const struct outside_op *op)
{
    return op->status == OK && op->verdict.code == VERDICT_ACCEPTED;
}

/* Applies the outside party's op. Its photos are added only if the op is newly accepted, so that
 * the photos of a refused or repeated completion report do not join somebody else's. */
static void change_job(struct public_visit *visit, struct store *store)
{
    struct job_work *work = (struct job_work *)visit;
    outside_submit(store, visit->call->host->env, &work->op);
    if (is_accepted(&work->op) && !work->op.is_repeat) {
        (void)public_photos_submit(visit, &work->photos, store, work->job.ticket);
    }
}

/* Returns whether the job is still in the state that this op leads to. A resent form changes
 * nothing, and the job may have moved on since. */
static bool still_holds(const struct job_work *work)
{
    return work->job.state == (work->op.kind == OP_JOB_FINISH ? JOB_FINISHED : JOB_ACCEPTED);
}

static void finish_job(struct public_visit *visit)
{
    struct job_work *work = find_job(visit);
    bool is_stored = work->op.status == OK;
    for (size_t i = 0; i < work->photos.n; i++) {
        is_stored = is_stored && work->photos.ops[i].status == OK;
    }
    bool is_done = is_accepted(&work->op) && (!work->op.is_repeat || still_holds(work));
    if (!is_stored) {
        (void)public_notice(visit, NOTICE_NOT_STORED);
    } else if (work->access != JOB_ACCESS_LIVE || (is_done && work->op.kind != OP_JOB_LOOK)) {
        (void)public_redirect(visit, job_page_path(work, ""));
    } else {
        work->has_looked = is_done;
        work->error = is_done ? nullptr : html_say(&visit->html, MSG_JOB_PAGE_CHANGED);
        (void)job_page_write(work, is_done ? SHOWN : REFUSED);
    }
}

static void end_job(struct public_visit *visit)
{
    struct job_work *work = (struct job_work *)visit;
    outside_fini(&work->op);
    public_photos_fini(&work->photos);
}

static const struct public_steps steps = {read_job,
                                          change_job,
                                          finish_job,
                                          end_job,
                                          .is_shown_when_off = true,
                                          .find_station = find_station};

const struct route job_routes[] = {
    {.path = JOB_LINK_PATH,
     .is_prefix = true,
     PUBLIC_ROUTE(steps, struct job_work, PUBLIC_UPLOAD_MAX)},
    {0},
};
