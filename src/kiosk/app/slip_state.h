/* The printing state of a slip, as it is shown to the visitor. */
#ifndef KIOSK_APP_SLIP_STATE_H
#define KIOSK_APP_SLIP_STATE_H

#include "kiosk/app/app.h"

/* Returns the print job's state to show. The printer takes a moment to report that a job must wait,
 * so a kiosk that already knows of printer trouble shows a queued job as waiting. */
static inline enum printer_job_state slip_expect(const struct app *app, enum printer_job_state job)
{
    return job == PRINTER_JOB_QUEUED && !printer_state_takes_jobs((enum printer_state)app->printer)
               ? PRINTER_JOB_WAITING
               : job;
}

/* Like slip_expect, for the slip of the visitor's last submission. */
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
