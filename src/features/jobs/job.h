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

/* A partner's id as an outside reader (features/consent/agreement.h) is this and its content id. */
#define JOB_READER "partner."

/* Texts are never NULL, and lie in the reader's arena. Those marked * are for typed_read. */
struct job {
    int64_t op;
    char id[JOB_ID_SIZE];
    const char *ticket, *station, *kind, *grid, *owner; /* of the request */
    instant due_at, agreed_until;                       /* of the request */
    const char *party;                                  /* "": it is with `desk` */
    struct text name;                                   /* of the partner, when it was passed on */
    const char *desk;                                   /* * */
    enum job_state state;
    bool is_current;       /* The party has it, or staff have yet to decide what comes next. */
    const char *passed_by; /* "": a routing rule */
    instant passed_at, answer_by;
    instant accepted_at; /* the first time; 0: never */
    instant comes_at, finished_at, ended_at;
    instant reminded_at;
    int32_t reminders;
    int32_t disputes;   /* how often it was found not mended */
    const char *words;  /* * released by staff */
    const char *photos; /* the ids of the released photos, with a space between them */
    const char *note;   /* * the reason for declining, or the words that came with finishing */
    int64_t finish_op;  /* the row of the latest job_finish, or 0 */
    instant changed_at; /* the latest change of its terms (features/jobs/changes.h), or 0 */
    int64_t untold_op;  /* the row of that change while the party has yet to learn of it, or 0 */
};

/* ---- reading (hub) ---- */

/* `id` may be any text. */
bool job_find(struct store *store, const char *id, struct arena *arena, struct job *out);
bool job_find_current(struct store *store, const char *ticket, struct arena *arena,
                      struct job *out);
/* Whether the party may see it now, by a link, a slip or a message. It may not once the job has
 * ended, the kind is confidential, or the partner has left the content. */
bool job_is_live(struct store *store, const struct job *job);
/* Whether the party may be shown the resident's phone and door: the job is live and accepted, and
 * she has agreed. The op job_look asks this too, and must be accepted first. */
bool job_may_see_contact(struct store *store, const struct job *job);
bool job_has_released_photo(const struct job *job, const char *photo);
/* Why and since when it needs its responsible member. `at` may be in the future, with `why` as it
 * will be then. JOB_BACK_AT in features/jobs/job_sql.h is the same time. A job whose state was
 * recorded under a clock that was ahead has waited for an unknown time, so its `at` is 1. */
struct job_return job_find_return(const struct job *job, instant now);
/* Whether a step with this time was recorded under a clock that has since been set back. */
bool job_step_is_ahead(instant at, instant now);
/* Why staff's lists show it now. JOB_IS_BACK agrees with this. */
enum job_why job_find_why(const struct job *job, instant now);
/* Whether the party may name a time of its own, which it may not while a visit is agreed. */
bool job_may_name_time(const struct job *job, instant now);
/* Whether a job that is over has ended with the work done, by its party or by others. */
bool job_was_done(struct store *store, const struct job *job);
/* When the request was reopened after the job had ended with the work done, or 0. */
instant job_find_reopening(struct store *store, const struct job *job);

/* A visit that staff have agreed with the job's resident or with a merged neighbour. */
struct job_visit {
    instant from, until;
    const char *word; /* * */
    bool is_neighbours;
    const struct job_visit *next;
};
/* Returns the earliest, or NULL. A missed visit is listed, because its words still open the door.
 */
const struct job_visit *job_list_visits(struct store *store, const struct job *job,
                                        struct arena *arena);
/* Its date and hours, in words that stay true on another day. */
const char *job_say_visit(const struct job_visit *visit, enum lang lang, struct arena *arena);
/* The same for a sentence, where it also marks a neighbour's visit. */
const char *job_name_visit(const struct job_visit *visit, enum lang lang, struct arena *arena);

/* Whether the content has this partner for the station. */
bool job_has_partner(struct store *store, const char *party, const char *station);
/* Whether this request could be passed on now by somebody who has the right. */
bool job_may_pass(struct store *store, const char *ticket);
/* The right that a member needs for an op of this file. */
enum right job_right(enum op_kind kind);

/* ---- writing ---- */

/* NULL and 0 leave a member out. */
struct job_body {
    const char *ticket, *job, *by;
    const char *party, *desk, *to; /* job_pass */
    int64_t answer_s;              /* job_pass: the time to accept in; 0: job_answer_by decides */
    const char *words, *photos, *note;
    instant until;
    bool has_told; /* job_remind */
};
/* Appends the body of any op of this file, with its typed texts still plain (see typed_move). */
void job_put_body(struct store *store, const struct job_body *body, struct buf *out);

#endif
