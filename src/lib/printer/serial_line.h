/* A printer's serial line: its settings, and the handshake by which a busy printer pauses the data.
 * Status requests bypass the handshake, because a printer also signals "busy" while it has no paper
 * or its cover is open, and it answers them even then. */
#ifndef LIB_PRINTER_SERIAL_LINE_H
#define LIB_PRINTER_SERIAL_LINE_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/printer_uri.h"

/* A byte takes a start bit and a stop bit too. */
enum { SERIAL_BITS_PER_BYTE = 10, SERIAL_FAST_BAUD = 115200 };

struct serial_line {
    int32_t baud; /* 0 if the device is not a serial line, or its speed is unknown */
    enum printer_flow flow;
};

/* Sets up an open terminal device. On failure it returns ERR_IO and sets errno. */
enum status serial_line_set_up(int fd, const struct printer_uri *uri,
                               struct serial_line *out) MUST_CHECK;
/* Writes to the printer like a non-blocking write(2). With the DSR/DTR handshake it writes only a
 * few bytes and sleeps while they are transmitted, or sleeps for a moment if the printer is
 * busy. */
ssize_t serial_line_write(int fd, const struct serial_line *line, const void *data, size_t len,
                          bool is_request);
/* Drops the bytes that the printer still refuses, for which close(2) would wait 30 seconds. */
void serial_line_end(int fd, const struct serial_line *line);

#endif
