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
    JOB_ACCESS_LOST, /* The hub has signed the link, but a restore has lost its job. */
    JOB_ACCESS_HELD,
    JOB_ACCESS_ENDED,
    JOB_ACCESS_LIVE,
};

struct job_work {
    struct public_visit visit;
    enum job_access access; /* This and the next two are read anew in each step. */
    struct job job;         /* is set from JOB_ACCESS_HELD on */
    struct job_reader reader;

    const char *error; /* why the form was not carried out, or NULL */
    bool has_looked;   /* The look is on record, so the page may show the contact. */
    struct outside_op op;
    struct public_photos photos;
};

/* page.c: the page's path with its code, followed by `query`. */
const char *job_page_path(const struct job_work *work, const char *query);
/* … whether the party may see this photo. */
bool job_page_shows_photo(const struct job_work *work, const char *id, int64_t op);
/* … these set the answer: for a live job, and for a genuine link that shows nothing. */
enum route_next job_page_write(struct job_work *work, int status);
enum route_next job_page_write_closed(struct job_work *work);

/* forms.c: the forms of a job's main page, and those of its short pages. */
void job_page_put_acceptance(struct job_work *work);
void job_page_put_look(struct job_work *work);
void job_page_put_finish(struct job_work *work);
void job_page_put_time(struct job_work *work);
void job_page_put_decline(struct job_work *work);
/* … the reason for declining with this number, from 1 to JOB_PAGE_REASONS. */
enum msg job_page_reason(int64_t number);

#endif
