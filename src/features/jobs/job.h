/* A job is a request that an outside party works on. The request stays open and with a member of
 * staff, and its due time stays. It has at most one current job. Only the hub keeps jobs.
 *
 * `op` is the job's id, which is the id of its job_pass. Typed texts are marked with *.
 *
 *   job_pass     ticket [by] (party name name_en | desk*) [op] [to] [words*] [photos] [answer_s]
 *                `party` is a partner of the content, and `desk` an office that is not in it. `op`
 *                is the current job, which this one replaces. Whoever passes a waiting request on
 *                takes it. A routing rule has no `by`, and may name the responsible member in `to`.
 *   job_show     ticket op by [words*] [photos]   replaces what the party may see
 *   job_remind   ticket op by [told]              `told`: staff have only passed a change on
 *   job_recall   ticket op by                     takes it back, also after it was declined
 *   job_accept   ticket op [by] [until]           `until`: by when they will have come
 *   job_time     ticket op [by] until             not while a visit is agreed
 *   job_decline  ticket op [by] note*             Only staff read the reason.
 *   job_finish   ticket op [by] [note*]           The resident reads the note.
 *   job_photo    ticket op                        after job_finish; the envelope is a JPEG
 *   job_look     ticket op                        before the party is shown the phone and the door
 *   job_stop     ticket op                        The kind is confidential now, or the partner has
 *                                                 left the content. The hub makes it by itself.
 *
 * A party's step without `by` came by its link, and the caller has checked that link. With `by`,
 * staff have entered it, and their photos are ops `photo` that name the job_finish.
 *
 * A finished job is settled by the request's own moves. `confirm` by the resident or `done` by
 * staff closes the request as of the time of finishing. `reopen` or `redo` says that it is not
 * mended: the party must accept again, and the due time stays. Silence confirms nothing.
 * `done` on an accepted job finishes and confirms it at once.
 *
 * A request is referred by `refuse` with "referred": 1, which sets request.is_referred. */
#ifndef FEATURES_JOBS_JOB_H
#define FEATURES_JOBS_JOB_H

#include "base/arena.h"
#include "base/buf.h"
#include "core/content/catalogue/text.h"
#include "core/domain/member.h"
#include "core/domain/passed.h"
#include "core/store/store.h"
#include "features/jobs/rules.h"

struct application;

enum { JOB_ID_SIZE = 2 * OP_ID_SIZE + 1, JOB_PHOTOS_MAX = 9 };

/* In a resident's consent to outside readers (features/consent/agreement.h), a partner's id is this
 * prefix followed by its content id. */
#define JOB_READER "partner."

/* A request that was passed to an outside party. Strings are never NULL, and are in the caller's
 * arena. Those marked * are free text and must be read with typed_read. */
struct job {
    int64_t op;
    char id[JOB_ID_SIZE];
    const char *ticket, *station, *kind, *grid, *owner; /* of the request */
    instant due_at, agreed_until;                       /* of the request */
    /* the partner's id, or "" if the job is with the office named in `desk` */
    const char *party;
    /* the partner's name when the job was passed on */
    struct text name;
    const char *desk; /* * */
    enum job_state state;
    bool is_current;       /* The party has the job, or staff have yet to decide what comes next. */
    const char *passed_by; /* the member who passed the job on, or "" for a routing rule */
    instant passed_at, answer_by;
    instant accepted_at; /* when the party first accepted the job; 0 if never */
    instant comes_at, finished_at, ended_at;
    instant reminded_at;
    int32_t reminders;
    int32_t disputes;   /* how often the work was disputed as not fixed */
    const char *words;  /* * the description that staff released to the outside party */
    const char *photos; /* the ids of the released photos, with a space between them */
    const char *note;   /* * the party's reason for declining, or its note on finishing */
    int64_t finish_op;  /* the row of the latest job_finish op, or 0 */
    instant changed_at; /* when the job's terms last changed (features/jobs/changes.h), or 0 */
    int64_t untold_op;  /* the op row of that change while the party has yet to learn of it, or 0 */
};

/* ---- reading (hub) ---- */

/* Finds a job by its id. `id` need not be validated first. */
bool job_find(struct store *store, const char *id, struct arena *arena, struct job *out);
bool job_find_current(struct store *store, const char *ticket, struct arena *arena,
                      struct job *out);
/* Returns whether the party may see the job now, by a link, a slip or a message. It may not once
 * the job has ended, the request's kind is confidential, or the partner has left the content. */
bool job_is_live(struct store *store, const struct job *job);
/* Returns whether the party may be shown the resident's phone and address: the job is live and
 * accepted, and the resident has agreed. The op job_look checks this too, and must be accepted
 * first. */
bool job_may_see_contact(struct store *store, const struct job *job);
bool job_has_released_photo(const struct job *job, const char *photo);
/* Returns why and since when the job needs its responsible staff member. `at` may be in the future,
 * with `why` as it will be then. JOB_BACK_AT in features/jobs/job_sql.h computes the same time. If
 * the job's state was recorded while the clock was ahead, it has waited for an unknown time, so
 * `at` is 1. */
struct job_return job_find_return(const struct job *job, instant now);
/* Returns whether the timestamp `at` lies so far after `now` that the clock must have been set back
 * since it was recorded. */
bool job_step_is_ahead(instant at, instant now);
/* Returns why the staff's lists show the job as needing attention now. JOB_IS_BACK agrees with
 * this. */
enum job_why job_find_why(const struct job *job, instant now);
/* Returns whether the outside party may announce its own time for coming, which it may not while
 * staff have a visit agreed with the resident. */
bool job_may_name_time(const struct job *job, instant now);
/* Whether a job that is over has ended with the work done, by its party or by others. */
bool job_was_done(struct store *store, const struct job *job);
/* When the request was reopened after the job had ended with the work done, or 0. */
instant job_find_reopening(struct store *store, const struct job *job);

/* A home visit that staff have agreed with the job's resident, or with the resident of a merged
 * request. */
struct job_visit {
    instant from, until;
    const char *word; /* * */
    bool is_neighbours;
    const struct job_visit *next;
};
/* Returns the job's agreed home visits, earliest first, or NULL. A missed visit is listed too,
 * because the password that the worker gives at the door is still valid. */
const struct job_visit *job_list_visits(struct store *store, const struct job *job,
                                        struct arena *arena);
/* Returns the visit's date and hours, in words that stay true on another day. */
const char *job_say_visit(const struct job_visit *visit, enum lang lang, struct arena *arena);
/* Like job_say_visit, but for use in a sentence. It also says if the visit is to the resident of a
 * merged request. */
const char *job_name_visit(const struct job_visit *visit, enum lang lang, struct arena *arena);

/* Whether the content has this partner for the station. */
bool job_has_partner(struct store *store, const char *party, const char *station);
/* Whether this request could be passed on now by somebody who has the right. */
bool job_may_pass(struct store *store, const char *ticket);
/* Returns the right that a staff member needs for this kind of job op. */
enum right job_right(enum op_kind kind);

/* ---- writing ---- */

/* The fields of a job op's body. A field that is NULL or 0 is left out. */
struct job_body {
    const char *ticket, *job, *by;
    const char *party, *desk, *to; /* for the op job_pass */
    /* for job_pass: the seconds within which the party must accept; 0 lets job_answer_by decide */
    int64_t answer_s;
    const char *words, *photos, *note;
    instant until;
    bool has_told; /* for the op job_remind */
};
/* Appends the JSON body of a job op to `out`. Its free texts are still inline and unprotected (see
 * typed_move). */
void job_put_body(struct store *store, const struct job_body *body, struct buf *out);

#endif
