/* printer: tries a printer out, and says in words what was found. */
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/str.h"
#include "ctl/common/ctl.h"
#include "lib/printer/printer_thread.h"
#include "lib/printer/test_page.h"

enum { PAPER, DOTS, LEN };
enum { PAPER_USUAL_MM = 58, PAPER_WIDE_MM = 80, DOTS_USUAL = 384, DOTS_WIDE = 576 };
enum { DOTS_LEAST = 320, DOTS_MOST = 640 };

static const struct program_option options[LEN] = {
    [PAPER] = {"--paper", "MM", "the paper width in mm: 58 (default) or 80", OPTION_OPTIONAL},
    [DOTS] =
        {"--dots", "N",
         "the print width in dots: 384 for 58 mm paper, 576 for 80 mm, but 512 on Epson's TM-T88",
         OPTION_OPTIONAL},
};
static const struct program program = {
    .name = "yizhanctl printer",
    .translate = ctl_translate,
    .purpose = "Prints a test page for width, density and cutter, and reports the printer's state.",
    .options = options,
    .options_len = LEN,
    .arguments = "test URI",
    .arguments_min = 2,
    .arguments_max = 2,
};

static const char *const findings[] = {
    [PRINTER_OK] = "the printer is ready",
    [PRINTER_NEAR_END] = "the printer works, but its paper is nearly used up",
    [PRINTER_OUT] = "the printer has no paper: put in a new roll",
    [PRINTER_COVER] = "the printer's cover is open: close it",
    [PRINTER_ERROR] = "the printer reports a fault: check its lights, then switch it off and on",
    [PRINTER_GONE] = "the printer does not answer: check power, cable and address, and whether a "
                     "kiosk is using it right now",
    [PRINTER_UNKNOWN] =
        "the printer does not report a valid state: slips are printed, but the kiosk "
        "cannot confirm that on screen; on a serial port, try another speed, as in "
        "dev:/dev/ttyS0?baud=115200",
};

/* What the printer's thread has said of the page. */
struct trial {
    pthread_mutex_t lock; /* protects all below */
    pthread_cond_t heard;
    struct printer_notice last;
    bool is_over;
};

static void hear(void *ctx, const struct printer_notice *notice)
{
    struct trial *trial = ctx;
    bool is_over = notice->kind == PRINTER_NOTICE_JOB &&
                   (notice->job == PRINTER_JOB_WAITING || printer_job_is_over(notice->job));
    pthread_mutex_lock(&trial->lock);
    if (is_over && !trial->is_over) {
        trial->last = *notice;
        trial->is_over = true;
        pthread_cond_signal(&trial->heard);
    }
    pthread_mutex_unlock(&trial->lock);
}

/* Sends the page and waits until it is printed, or held back. */
static enum status try_out(struct printer *printer, struct trial *trial, const struct buf *page)
{
    enum status status = printer_submit(printer, 1, page->data, page->len, test_page_print_ms());
    pthread_mutex_lock(&trial->lock);
    while (status == OK && !trial->is_over) {
        pthread_cond_wait(&trial->heard, &trial->lock);
    }
    pthread_mutex_unlock(&trial->lock);
    printer_cancel(printer, 1);
    return status;
}

/* 0, or the exit status after a sentence. */
static int send_page(const struct program *by, const char *uri, const struct buf *page,
                     struct printer_notice *notice, bool *is_file)
{
    char why[PRINTER_WHY_SIZE] = "";
    struct trial trial = {.is_over = false};
    struct printer *printer = NULL;
    int exit_status = EXIT_SUCCESS;
    pthread_mutex_init(&trial.lock, NULL);
    pthread_cond_init(&trial.heard, NULL);
    enum status status = printer_start(uri, hear, &trial, why, &printer);
    if (status == ERR_PARSE || (status == OK && printer_first_state(printer) == PRINTER_NONE)) {
        exit_status = options_complain(
            by, "%s",
            why[0] ? why
                   : "none: is not a printer; expected file:PATH, tcp://HOST:PORT or dev:PATH");
    } else if (status != OK || try_out(printer, &trial, page) != OK) {
        exit_status = ctl_fail(by, "%s", why[0] ? why : "the test page could not be created");
    } else if (trial.last.job == PRINTER_JOB_WAITING && trial.last.state == PRINTER_UNKNOWN) {
        exit_status = ctl_fail(
            by,
            "%s: the printer takes no data: on a serial port, check that flow= suits the printer and its cable",
            uri);
    } else if (trial.last.job == PRINTER_JOB_WAITING ||
               !printer_state_takes_jobs(trial.last.state)) {
        exit_status = ctl_fail(by, "%s: %s", uri, findings[trial.last.state]);
    } else {
        *notice = trial.last;
        *is_file = printer_first_state(printer) == PRINTER_OK;
    }
    printer_stop(printer);
    printer_join(printer);
    pthread_cond_destroy(&trial.heard);
    pthread_mutex_destroy(&trial.lock);
    return exit_status;
}

int ctl_print_page(const struct program *by, const char *uri, const struct buf *page)
{
    struct printer_notice notice;
    bool is_file = false;
    return send_page(by, uri, page, &notice, &is_file);
}

static void tell(const char *uri, const struct printer_notice *notice, bool is_file, int dots)
{
    ctl_say("%s: %s\n", uri,
            is_file ? "this is a file, so there is no printer state to report"
                    : findings[notice->state]);
    ctl_say("%s\n", notice->job == PRINTER_JOB_CONFIRMED ? "the page was printed"
                                                         : "the page was sent: check that it came "
                                                           "out");
    ctl_say("enter the results from the page in station.yaml:\n"
            "    printer: {paper_mm: %d, dots: %d, cutter: true or false}\n",
            dots > PAPER_USUAL_MM * 8 ? PAPER_WIDE_MM : PAPER_USUAL_MM, dots);
}

/* send_page complains of a wrong URI. */
static struct serial_line find_line(const char *text)
{
    char why[PRINTER_WHY_SIZE];
    struct printer_uri uri;
    return printer_uri_parse(text, why, &uri) == OK ? printer_port_find_line(&uri)
                                                    : (struct serial_line){.baud = 0};
}

static void print_line_advice(struct serial_line line, int dots)
{
    if (line.baud > 0 && line.baud < SERIAL_FAST_BAUD) {
        ctl_say("at %d baud a slip takes about %d s: set the printer to 115200 baud as its manual "
                "describes, and use ?baud=115200\n",
                (int)line.baud, test_page_count_slip_s(dots, line.baud));
    }
}

/* 0, or the exit status after a sentence. */
static int read_width(const char *const *values, int *dots)
{
    int64_t paper_mm = PAPER_USUAL_MM;
    int status = options_number(&program, values, PAPER, PAPER_USUAL_MM, PAPER_WIDE_MM, &paper_mm);
    if (status == 0 && paper_mm != PAPER_USUAL_MM && paper_mm != PAPER_WIDE_MM) {
        return options_complain(&program, "--paper: expected 58 or 80");
    }
    int64_t width = paper_mm == PAPER_WIDE_MM ? DOTS_WIDE : DOTS_USUAL;
    if (status == 0) {
        status = options_number(&program, values, DOTS, DOTS_LEAST, DOTS_MOST, &width);
    }
    if (status == 0 && width % 8 != 0) {
        return options_complain(&program, "--dots: expected a multiple of 8");
    }
    *dots = (int)width;
    return status;
}

int ctl_printer(int argc, char **argv)
{
    const char *values[LEN] = {NULL};
    const char *arguments[3] = {NULL};
    struct arena arena = {0};
    struct buf page = {0};
    struct printer_notice notice = {0};
    bool is_file = false;
    int dots = DOTS_USUAL;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    if (!str_equal(arguments[0], "test")) {
        return options_complain(&program, "“%s”: expected test", arguments[0]);
    }
    int exit_status = read_width(values, &dots);
    if (exit_status != EXIT_SUCCESS) {
        return exit_status;
    }
    struct serial_line line = find_line(arguments[1]);
    test_page_put(&page, &arena, dots, line);
    exit_status = send_page(&program, arguments[1], &page, &notice, &is_file);
    if (exit_status == EXIT_SUCCESS) {
        tell(arguments[1], &notice, is_file, dots);
        print_line_advice(line, dots);
    }
    buf_fini(&page);
    arena_fini(&arena);
    return exit_status;
}
