/* Where a printer is, as an option or a station's content names it. Pure. */
#ifndef BASE_PRINTER_URI_H
#define BASE_PRINTER_URI_H

#include <stdint.h>
#include <termios.h>

#include "base/status.h"

enum { PRINTER_WHY_SIZE = 160, PRINTER_TARGET_SIZE = 256, PRINTER_SERVICE_SIZE = 6 };

enum printer_target { PRINTER_AT_NOTHING, PRINTER_AT_FILE, PRINTER_AT_TCP, PRINTER_AT_DEVICE };

/* How a serial printer says that its buffer is full. */
enum printer_flow {
    PRINTER_FLOW_AS_SET, /* the line stays as the system has it */
    PRINTER_FLOW_NONE,
    PRINTER_FLOW_RTSCTS,
    PRINTER_FLOW_DSRDTR,
    PRINTER_FLOW_XONXOFF,
};

struct printer_uri {
    enum printer_target target;
    char name[PRINTER_TARGET_SIZE]; /* path or host */
    char service[PRINTER_SERVICE_SIZE];
    int32_t baud;  /* of a serial line; 0: it stays as it is set */
    speed_t speed; /* the same as termios has it */
    enum printer_flow flow;
};

/* file:PATH, tcp://HOST[:PORT] (9100; [ADDRESS] for IPv6), dev:PATH[?baud=N&flow=WORD], none:,
 * NULL (none). ERR_PARSE with a sentence in why that says what was expected. */
enum status printer_uri_parse(const char *text, char why[PRINTER_WHY_SIZE],
                              struct printer_uri *out) MUST_CHECK;
/* Returns 0 for a speed that no URI can name. */
int32_t printer_uri_find_baud(speed_t speed);

#endif
