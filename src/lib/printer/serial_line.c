/* CRTSCTS is not in POSIX. */
#define _DEFAULT_SOURCE // NOLINT(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)

#include "lib/printer/serial_line.h"

#include <errno.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <time.h>
#include <unistd.h>

/* Data is sent in portions, small enough that a printer still has room for one after it has
 * signalled "busy". */
constexpr int PORTION_BYTES = 32;
constexpr int BUSY_NAP_US = 2000;
constexpr int USUAL_BAUD = 9600;

/* Switches the handshakes that the kernel performs. */
static void choose_handshake(struct termios *settings, enum printer_flow flow)
{
    settings->c_cflag &= ~(tcflag_t)CRTSCTS;
    settings->c_iflag &= ~(tcflag_t)IXON;
    if (flow == PRINTER_FLOW_RTSCTS) {
        settings->c_cflag |= CRTSCTS;
    } else if (flow == PRINTER_FLOW_XONXOFF) {
        settings->c_iflag |= IXON;
        settings->c_cc[VSTART] = 0x11;
        settings->c_cc[VSTOP] = 0x13;
    }
}

/* Switches the terminal to raw mode, leaving parity as it is. The default line mode would turn each
 * 0x0A in a picture into two bytes, hold answers back until a newline comes, and perhaps echo
 * them. */
static void make_raw(struct termios *settings)
{
    settings->c_iflag &=
        ~(tcflag_t)(IGNBRK | BRKINT | PARMRK | ISTRIP | INLCR | IGNCR | ICRNL | IXOFF | IXANY);
    settings->c_oflag &= ~(tcflag_t)OPOST;
    settings->c_lflag &= ~(tcflag_t)(ECHO | ECHONL | ICANON | ISIG | IEXTEN);
    settings->c_cflag = (settings->c_cflag & ~(tcflag_t)CSIZE) | CS8 | CREAD | CLOCAL;
    settings->c_cc[VMIN] = 1;
    settings->c_cc[VTIME] = 0;
}

enum status serial_line_set_up(int fd, const struct printer_uri *uri, struct serial_line *out)
{
    struct termios settings;
    int signals = 0;

    if (tcgetattr(fd, &settings) != 0 ||
        (uri->flow == PRINTER_FLOW_DSRDTR && ioctl(fd, TIOCMGET, &signals) != 0)) {
        return ERR_IO;
    }
    make_raw(&settings);
    if (uri->flow != PRINTER_FLOW_AS_SET) {
        choose_handshake(&settings, uri->flow);
    }
    if (uri->speed != 0 &&
        (cfsetospeed(&settings, uri->speed) != 0 || cfsetispeed(&settings, uri->speed) != 0)) {
        return ERR_IO;
    }
    *out = (struct serial_line){printer_uri_find_baud(cfgetospeed(&settings)), uri->flow};
    /* Discard pending input, which holds the printer's answers to an earlier program. */
    return tcsetattr(fd, TCSANOW, &settings) == 0 && tcflush(fd, TCIFLUSH) == 0 ? OK : ERR_IO;
}

static bool use_handshake(int fd, enum printer_flow flow)
{
    struct termios before, after;

    if (tcgetattr(fd, &before) != 0) {
        return false;
    }
    after = before;
    choose_handshake(&after, flow);
    return (after.c_cflag == before.c_cflag && after.c_iflag == before.c_iflag) ||
           tcsetattr(fd, TCSANOW, &after) == 0;
}

static void nap(int64_t us)
{
    (void)nanosleep(&(struct timespec){.tv_nsec = (long)(us * 1000)}, nullptr);
}

/* Writes one portion with the DSR/DTR handshake, which Linux lacks. Linux also does not count the
 * bytes inside a USB adapter, so the next portion waits until this one has had time to travel. */
static ssize_t write_portion(int fd, int32_t baud, const void *data, size_t len)
{
    int signals = 0, queued = 0;

    if (ioctl(fd, TIOCMGET, &signals) != 0 || ioctl(fd, TIOCOUTQ, &queued) != 0) {
        return -1;
    }
    if ((signals & TIOCM_DSR) == 0 || queued > 0) {
        nap(BUSY_NAP_US);
        errno = EAGAIN;
        return -1;
    }
    ssize_t n = write(fd, data, len < PORTION_BYTES ? len : PORTION_BYTES);
    if (n > 0) {
        nap((int64_t)n * SERIAL_BITS_PER_BYTE * 1000000 / baud);
    }
    return n;
}

ssize_t serial_line_write(int fd, const struct serial_line *line, const void *data, size_t len,
                          bool is_request)
{
    int32_t baud = line->baud > 0 ? line->baud : USUAL_BAUD;

    if (line->flow == PRINTER_FLOW_DSRDTR && !is_request) {
        return write_portion(fd, baud, data, len);
    }
    if (line->flow != PRINTER_FLOW_AS_SET &&
        !use_handshake(fd, is_request ? PRINTER_FLOW_NONE : line->flow)) {
        return -1;
    }
    /* Write at most one second of data. A slow line would take so long for the kernel's whole
     * buffer that it would seem to have stalled. */
    size_t per_second = (size_t)baud / SERIAL_BITS_PER_BYTE;
    return write(fd, data, len < per_second ? len : per_second);
}

void serial_line_end(int fd, const struct serial_line *line)
{
    int queued = 0;

    if ((line->flow == PRINTER_FLOW_RTSCTS || line->flow == PRINTER_FLOW_XONXOFF) &&
        ioctl(fd, TIOCOUTQ, &queued) == 0 && queued > 0) {
        (void)tcflush(fd, TCOFLUSH);
    }
}
