/* Tests a serial printer's hardware flow control. A pseudo-terminal has no control wires, so the
 * test fakes the DSR signal by wrapping ioctl, and checks RTS/CTS by the setting that the kernel is
 * given. XON/XOFF is tested in tests/system/e2e/test_devices.py. */
#define _GNU_SOURCE // NOLINT(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)

#include "support/check.h"

#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "lib/printer/printer_port.h"

/* The simulated printer has a buffer of BUFFER bytes. It signals "busy" when only SPARE bytes are
 * free, and loses what does not fit. */
constexpr int BUFFER = 512;
constexpr int SPARE = 64;
constexpr int SLIP_LEN = 3000;
constexpr int TURNS_MAX = 10000;
constexpr int PAUSE_TURNS = 5;

static int signals;

// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)
int __real_ioctl(int fd, unsigned long request, ...);
int __wrap_ioctl(int fd, unsigned long request, ...);
int __wrap_ioctl(int fd, unsigned long request, ...)
{
    va_list rest;
    va_start(rest, request);
    int *value = va_arg(rest, int *);
    va_end(rest);
    if (request != TIOCMGET) {
        return __real_ioctl(fd, request, value);
    }
    *value = signals;
    return 0;
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)

/* Opens `port` on a new pseudo-terminal with this flow control. Returns the descriptor of the other
 * end, which stands for the printer. */
static int open_line(struct printer_port *port, const char *flow)
{
    char text[128], why[PRINTER_WHY_SIZE];
    struct printer_uri uri = {};
    int fd = posix_openpt(O_RDWR | O_NOCTTY);
    CHECK(fd >= 0 && grantpt(fd) == 0 && unlockpt(fd) == 0);
    (void)snprintf(text, sizeof text, "dev:%s?baud=230400&flow=%s", ptsname(fd), flow);
    CHECK_INT(printer_uri_parse(text, why, &uri), OK);
    printer_port_init(port, &uri);
    CHECK_INT(printer_port_open(port, -1, 0), OK);
    return fd;
}

static size_t send_bytes(struct printer_port *port, size_t len, bool is_request)
{
    static const char zeros[SLIP_LEN];
    size_t taken = 0;
    CHECK_INT(printer_port_write(port, zeros, len, is_request, &taken), OK);
    return taken;
}

static size_t count_lost(const char *flow)
{
    struct printer_port port;
    int fd = open_line(&port, flow), paused = 0;
    size_t sent = 0, buffered = 0, lost = 0;
    for (int turn = 0; turn < TURNS_MAX && sent < SLIP_LEN; turn++) {
        bool is_busy = buffered >= BUFFER - SPARE;
        signals = is_busy ? 0 : TIOCM_DSR;
        size_t taken = send_bytes(&port, SLIP_LEN - sent, false);
        for (char byte; taken > 0 && read(fd, &byte, 1) == 1; taken--, sent++) {
            *(buffered < BUFFER ? &buffered : &lost) += 1;
        }
        if (is_busy && ++paused % PAUSE_TURNS == 0) {
            buffered = 0;
        }
    }
    CHECK_INT((int64_t)sent, SLIP_LEN);
    signals = 0;
    CHECK_INT((int64_t)send_bytes(&port, 3, true), 3); /* Without paper, the printer stays busy. */
    CHECK_INT(printer_port_close(&port), OK);
    close(fd);
    return lost;
}

static bool waits_for_cts(const struct printer_port *port)
{
    struct termios settings = {};
    CHECK_INT(tcgetattr(port->fd, &settings), 0);
    return (settings.c_cflag & CRTSCTS) != 0;
}

static void test_only_slips_wait_for_cts(void)
{
    struct printer_port port;
    int fd = open_line(&port, "rtscts");
    CHECK(send_bytes(&port, 3, true) == 3 && !waits_for_cts(&port));
    CHECK(send_bytes(&port, 100, false) == 100 && waits_for_cts(&port));
    CHECK(send_bytes(&port, 3, true) == 3 && !waits_for_cts(&port));
    CHECK_INT(printer_port_close(&port), OK);
    close(fd);
}

int main(void)
{
    CHECK(count_lost("none") > 0);
    CHECK_INT((int64_t)count_lost("dsrdtr"), 0);
    test_only_slips_wait_for_cts();
    return check_done();
}
