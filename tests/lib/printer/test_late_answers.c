/* Tests the printer's state machine against a printer whose replies to status queries come late,
 * twice, or only after the next query. Like a USB printer, it keeps its replies while the port is
 * closed. The clock is simulated. */
#include "lib/printer/printer_machine.h"

#include "support/check.h"

#include "play.h"

constexpr int HELD_MAX = 4096;
constexpr int LOOK_MS = 20000;

struct habits {
    int left_over;  /* How many status replies an earlier program left unread in the printer. */
    int spacing_ms; /* The time between the status replies that an earlier program left unread. */
    int delay_ms;   /* The delay of each status reply. */
    /* The printer repeats each status reply after this time, or never if it is 0. */
    int echo_ms;
    int first_ms;   /* An extra delay of the printer's very first status reply. */
    bool is_behind; /* Whether the printer sends a status reply only when the next query comes. */
};

struct condition {
    uint8_t answers[3];
    enum printer_state state;
};

struct late_printer {
    struct habits habits;
    struct {
        uint8_t byte;
        int64_t at_ms;
    } held[HELD_MAX];
    int n, sent, asked;
    bool is_open;
};

static void hold(struct late_printer *printer, uint8_t byte, int64_t at_ms)
{
    CHECK(printer->n < HELD_MAX);
    if (printer->n < HELD_MAX) {
        printer->held[printer->n].byte = byte;
        printer->held[printer->n++].at_ms = at_ms;
    }
}

static void take_request(struct late_printer *printer, uint8_t answer, int64_t now_ms)
{
    const struct habits *habits = &printer->habits;
    int64_t at_ms = now_ms + habits->delay_ms + (printer->asked++ == 0 ? habits->first_ms : 0);
    hold(printer, answer, at_ms);
    if (habits->echo_ms > 0) {
        hold(printer, answer, at_ms + habits->echo_ms);
    }
}

/* Performs the next action of the state machine or the printer, or advances the clock to it. */
static void step(struct play *play, struct late_printer *printer, const struct condition *condition,
                 int64_t until_ms)
{
    struct printer_todo todo = next(play);
    bool has_answer = printer->is_open && printer->sent < printer->n - printer->habits.is_behind;
    int64_t answer_ms = has_answer ? printer->held[printer->sent].at_ms : INT64_MAX;
    if (todo.what == PRINTER_DO_OPEN || todo.what == PRINTER_DO_CLOSE) {
        printer->is_open = todo.what == PRINTER_DO_OPEN;
        tell(play, printer->is_open ? PRINTER_EVENT_OPENED : PRINTER_EVENT_CLOSED, nullptr, 0);
    } else if (todo.what == PRINTER_DO_WRITE) {
        take_request(printer, condition->answers[todo.data[2] / 2], play->now_ms);
        tell(play, PRINTER_EVENT_WRITTEN, nullptr, todo.len);
    } else if (answer_ms <= play->now_ms) {
        tell(play, PRINTER_EVENT_BYTES, &printer->held[printer->sent++].byte, 1);
    } else {
        until_ms = todo.wait_until_ms < until_ms ? todo.wait_until_ms : until_ms;
        play->now_ms = answer_ms < until_ms ? answer_ms : until_ms;
    }
}

/* Returns whether no status check reported a fault that the printer does not have, and the last
 * check was right. */
static bool is_understood(struct habits habits, const struct condition *condition)
{
    static struct late_printer printer;
    struct play play = play_new(PRINTER_KIND_ASKED);
    bool has_erred = false;
    printer = (struct late_printer){.habits = habits};
    for (int i = 0; i < habits.left_over; i++) {
        hold(&printer, 0x16, play.now_ms + (int64_t)i * habits.spacing_ms);
    }
    for (int look = 0; look < 3; look++) {
        printer_machine_look(&play.machine, play.now_ms);
        for (int64_t until_ms = play.now_ms + LOOK_MS; play.now_ms < until_ms;) {
            step(&play, &printer, condition, until_ms);
        }
        enum printer_state state = play.machine.state;
        has_erred |= state != condition->state && state != PRINTER_UNKNOWN;
    }
    return !has_erred && play.machine.state == condition->state;
}

static int count_misread(struct habits habits)
{
    static const struct condition conditions[] = {
        {{0x16, 0x12, 0x12}, PRINTER_OK},       {{0x96, 0x12, 0x12}, PRINTER_OK},
        {{0x16, 0x12, 0x1E}, PRINTER_NEAR_END}, {{0x1E, 0x16, 0x12}, PRINTER_COVER},
        {{0x9E, 0x32, 0x72}, PRINTER_OUT},      {{0x1E, 0x52, 0x12}, PRINTER_ERROR}};
    int n = 0;
    for (size_t i = 0; i < sizeof conditions / sizeof conditions[0]; i++) {
        n += !is_understood(habits, &conditions[i]);
    }
    return n;
}

int main(void)
{
    static const int delays_ms[] = {1, 20, 30, 100, 400};
    for (size_t i = 0; i < sizeof delays_ms / sizeof delays_ms[0]; i++) {
        int ms = delays_ms[i];
        for (int n = 0; n <= 7; n++) {
            CHECK_INT(count_misread((struct habits){.left_over = n, .delay_ms = ms}), 0);
        }
        for (int n = 2; n <= 5; n++) {
            CHECK_INT(
                count_misread((struct habits){.left_over = n, .spacing_ms = ms, .delay_ms = 5}), 0);
        }
        CHECK_INT(count_misread((struct habits){.delay_ms = ms, .first_ms = 700}), 0);
        for (size_t k = 0; k < sizeof delays_ms / sizeof delays_ms[0]; k++) {
            CHECK_INT(count_misread((struct habits){.delay_ms = ms, .echo_ms = delays_ms[k]}), 0);
        }
        CHECK_INT(count_misread((struct habits){.delay_ms = ms, .is_behind = true}), 0);
    }
    return check_done();
}
