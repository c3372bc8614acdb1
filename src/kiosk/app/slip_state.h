/* The state of a slip as the visitor is told it. */
#ifndef KIOSK_APP_SLIP_STATE_H
#define KIOSK_APP_SLIP_STATE_H

#include "kiosk/app/app.h"

/* The printer takes a moment to report that a job must wait. A kiosk that knows of the trouble
 * already must not announce a slip meanwhile. */
static inline enum printer_job_state slip_expect(const struct app *app, enum printer_job_state job)
{
    return job == PRINTER_JOB_QUEUED && !printer_state_takes_jobs((enum printer_state)app->printer)
               ? PRINTER_JOB_WAITING
               : job;
}

/* The same for the slip of the visitor's last errand. */
static inline enum printer_job_state slip_state(const struct app *app)
{
    const struct submission *submission = &app->visit.submission;
    return submission->job != 0 ? slip_expect(app, submission->job_state) : submission->job_state;
}

static inline bool slip_is_missing(const struct app *app)
{
    return app->visit.submission.job != 0 &&
           (slip_state(app) == PRINTER_JOB_WAITING || slip_state(app) == PRINTER_JOB_FAILED);
}

#endif
