#include "kiosk/screens/tickets/slip_news.h"

#include "core/i18n/msg/devices.h"
#include "kiosk/app/slip_state.h"

static struct slip_news trouble_of(int printer)
{
    switch (printer) {
    case PRINTER_OUT:
        return (struct slip_news){MSG_PRINT_OUT, MSG_PRINT_TROUBLE_HINT, TONE_RED};
    case PRINTER_COVER:
        return (struct slip_news){MSG_PRINT_COVER, MSG_PRINT_TROUBLE_HINT, TONE_RED};
    case PRINTER_ERROR:
        return (struct slip_news){MSG_PRINT_ERROR, MSG_PRINT_TROUBLE_HINT, TONE_RED};
    case PRINTER_NONE:
        return (struct slip_news){MSG_PRINT_NONE, MSG_PRINT_NONE_HINT, TONE_BLUE};
    default:
        return (struct slip_news){MSG_PRINT_GONE, MSG_PRINT_TROUBLE_HINT, TONE_RED};
    }
}

bool slip_is_old(const struct app *app)
{
    enum printer_job_state state = slip_state(app);
    return app->visit.submission.is_slip_old &&
           (state == PRINTER_JOB_CONFIRMED || state == PRINTER_JOB_UNCONFIRMED);
}

struct slip_news slip_news_of(const struct app *app)
{
    if (slip_is_old(app)) {
        return (struct slip_news){MSG_PRINT_OLD, MSG_PRINT_OLD_HINT, TONE_YELLOW};
    }
    switch (slip_state(app)) {
    case PRINTER_JOB_QUEUED:
    case PRINTER_JOB_SENDING:
        return (struct slip_news){MSG_PRINT_PRINTING, MSG_PRINT_PRINTING_HINT, TONE_BLUE};
    case PRINTER_JOB_CONFIRMED:
        return (struct slip_news){
            MSG_PRINT_PRINTED,
            submission_is_untold(&app->visit.submission) ? MSG_PRINT_PRINTED_UNTOLD : MSG_COUNT,
            TONE_GOOD};
    case PRINTER_JOB_UNCONFIRMED:
        return (struct slip_news){MSG_PRINT_UNKNOWN, MSG_PRINT_UNKNOWN_HINT, TONE_YELLOW};
    case PRINTER_JOB_WAITING:
    case PRINTER_JOB_FAILED:
        break;
    }
    return trouble_of(app->printer);
}

const char *slip_news_line(const struct canvas *canvas, struct slip_news news)
{
    return news.line != MSG_COUNT ? T(canvas, news.line) : NULL;
}
