/* The page of a job for its outside party, at /J/CODE (features/jobs/link.h). Its query may have:
 *
 *   do      job_time or job_decline, which have a short page of their own
 *   photo   the id of a photo, which is then sent instead of the page
 *
 * Its forms have the field `move`, the kind of op, and `until`, `why`, `note` or photos. */
#ifndef HUB_PUBLIC_JOB_PARTS_H
#define HUB_PUBLIC_JOB_PARTS_H

#include "hub/public/frame/page.h"
#include "hub/public/frame/photos.h"
#include "service/public/job_sheet.h"

enum { JOB_PAGE_REASONS = 4, JOB_PAGE_NOTE_CHARACTERS = 200 };

enum job_access {
    JOB_ACCESS_FORGED,
    JOB_ACCESS_LOST, /* The hub signed the link, but the job was lost in a restore from backup. */
    JOB_ACCESS_HELD,
    JOB_ACCESS_ENDED,
    JOB_ACCESS_LIVE,
};

struct job_work {
    struct public_visit visit;
    /* What the link allows. `access`, `job` and `reader` are read from the database again in each
     * step of the request. */
    enum job_access access;
    struct job job; /* set only if `access` is JOB_ACCESS_HELD or higher */
    struct job_reader reader;

    const char *error; /* why the form was not carried out, or NULL */
    /* The outside party's look at the resident's contact details has been logged, so the page may
     * show them. */
    bool has_looked;
    struct outside_op op;
    struct public_photos photos;
};

/* page.c: returns the path of the job's page, including its signed token, followed by `query`. */
const char *job_page_path(const struct job_work *work, const char *query);
/* page.c: returns whether the outside party may see this photo. */
bool job_page_shows_photo(const struct job_work *work, const char *id, int64_t op);
/* page.c: both set the HTTP response. job_page_write shows an active job, and job_page_write_closed
 * answers a genuine link whose job can no longer be shown. */
enum route_next job_page_write(struct job_work *work, int status);
enum route_next job_page_write_closed(struct job_work *work);

/* forms.c: these write the forms with which the outside party accepts the job, sees the resident's
 * contact details, reports the job finished, changes the promised time, or declines. */
void job_page_put_acceptance(struct job_work *work);
void job_page_put_look(struct job_work *work);
void job_page_put_finish(struct job_work *work);
void job_page_put_time(struct job_work *work);
void job_page_put_decline(struct job_work *work);
/* forms.c: returns the message of a standard reason for declining a job. `number` is from 1 to
 * JOB_PAGE_REASONS. */
enum msg job_page_reason(int64_t number);

#endif
