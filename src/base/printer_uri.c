#include "base/printer_uri.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"

static const struct speed {
    int32_t baud;
    speed_t code;
} speeds[] = {{1200, B1200},   {2400, B2400},     {4800, B4800},
              {9600, B9600},   {19200, B19200},   {38400, B38400},
              {57600, B57600}, {115200, B115200}, {230400, B230400}};

/* NULL: no line has that speed. */
static const struct speed *find_speed(int64_t baud)
{
    for (size_t i = 0; i < sizeof speeds / sizeof speeds[0]; i++) {
        if (speeds[i].baud == baud) {
            return &speeds[i];
        }
    }
    return NULL;
}

int32_t printer_uri_find_baud(speed_t speed)
{
    for (size_t i = 0; i < sizeof speeds / sizeof speeds[0]; i++) {
        if (speeds[i].code == speed) {
            return speeds[i].baud;
        }
    }
    return 0;
}

static enum status take_baud(const char *value, struct printer_uri *uri, char why[PRINTER_WHY_SIZE])
{
    int64_t baud = 0;
    const struct speed *speed = str_to_int(value, 1, INT32_MAX, &baud) ? find_speed(baud) : NULL;

    if (speed == NULL) {
        snprintf(why, PRINTER_WHY_SIZE,
                 "?baud= must be followed by the serial port's speed: 9600, 19200, 38400, 57600 "
                 "or 115200");
        return ERR_PARSE;
    }
    uri->baud = speed->baud;
    uri->speed = speed->code;
    return OK;
}

static enum status take_flow(const char *value, struct printer_uri *uri, char why[PRINTER_WHY_SIZE])
{
    static const char *const words[] = {[PRINTER_FLOW_NONE] = "none",
                                        [PRINTER_FLOW_RTSCTS] = "rtscts",
                                        [PRINTER_FLOW_DSRDTR] = "dsrdtr",
                                        [PRINTER_FLOW_XONXOFF] = "xonxoff"};

    for (int flow = PRINTER_FLOW_NONE; flow <= PRINTER_FLOW_XONXOFF; flow++) {
        if (str_equal(value, words[flow])) {
            uri->flow = (enum printer_flow)flow;
            return OK;
        }
    }
    snprintf(why, PRINTER_WHY_SIZE,
             "flow= must be followed by the printer's handshake: dsrdtr, rtscts, xonxoff or none");
    return ERR_PARSE;
}

/* Cuts the settings of a serial line off a device's path. Any other question mark belongs to the
 * path. */
static enum status take_settings(struct printer_uri *uri, char why[PRINTER_WHY_SIZE])
{
    enum status status = OK;
    char *mark = strchr(uri->name, '?');

    while (mark != NULL && !str_starts(mark, "?baud=") && !str_starts(mark, "?flow=")) {
        mark = strchr(mark + 1, '?');
    }
    while (mark != NULL && status == OK) {
        char *setting = mark + 1;
        *mark = '\0';
        mark = strchr(setting, '&');
        if (mark != NULL) {
            *mark = '\0';
        }
        if (str_starts(setting, "baud=") && uri->baud == 0) {
            status = take_baud(setting + strlen("baud="), uri, why);
        } else if (str_starts(setting, "flow=") && uri->flow == PRINTER_FLOW_AS_SET) {
            status = take_flow(setting + strlen("flow="), uri, why);
        } else {
            snprintf(why, PRINTER_WHY_SIZE,
                     "a serial port takes baud= and flow=, once each, as in "
                     "dev:/dev/ttyS0?baud=115200&flow=dsrdtr");
            status = ERR_PARSE;
        }
    }
    return status;
}

static enum status parse_path(const char *path, enum printer_target target,
                              char why[PRINTER_WHY_SIZE], struct printer_uri *out)
{
    struct printer_uri uri = {.target = target};
    const char *scheme = target == PRINTER_AT_FILE ? "file:" : "dev:";
    bool fits = str_copy(uri.name, sizeof uri.name, path);

    if (fits && target == PRINTER_AT_DEVICE && take_settings(&uri, why) != OK) {
        return ERR_PARSE;
    }
    if (!fits || uri.name[0] == '\0') {
        snprintf(why, PRINTER_WHY_SIZE, "%s needs a path of 1 to %d bytes", scheme,
                 PRINTER_TARGET_SIZE - 1);
        return ERR_PARSE;
    }
    *out = uri;
    return OK;
}

/* HOST, HOST:PORT, [ADDRESS] or [ADDRESS]:PORT. */
static enum status parse_address(const char *address, char why[PRINTER_WHY_SIZE],
                                 struct printer_uri *out)
{
    struct printer_uri uri = {.target = PRINTER_AT_TCP, .service = "9100"};
    bool is_bracketed = address[0] == '[';
    const char *host = is_bracketed ? address + 1 : address;
    size_t host_len = strcspn(host, is_bracketed ? "]" : ":/");
    const char *rest = host + host_len;
    bool is_good = host_len > 0 && host_len < sizeof uri.name;
    int64_t port = 0;

    if (is_bracketed && is_good) {
        is_good = *rest == ']';
        rest += is_good ? 1 : 0;
    }
    if (is_good && *rest == ':') {
        is_good = str_to_int(rest + 1, 1, 65535, &port);
        if (is_good) {
            snprintf(uri.service, sizeof uri.service, "%d", (int)port);
        }
    } else if (is_good) {
        is_good = *rest == '\0';
    }
    if (!is_good) {
        snprintf(why, PRINTER_WHY_SIZE,
                 "tcp: must be followed by //HOST or //HOST:PORT (1 to 65535), as in "
                 "tcp://HOST:9100");
        return ERR_PARSE;
    }
    memcpy(uri.name, host, host_len);
    *out = uri;
    return OK;
}

enum status printer_uri_parse(const char *text, char why[PRINTER_WHY_SIZE], struct printer_uri *out)
{
    if (text == NULL || str_equal(text, "none:")) {
        *out = (struct printer_uri){.target = PRINTER_AT_NOTHING};
        return OK;
    }
    if (str_starts(text, "file:")) {
        return parse_path(text + strlen("file:"), PRINTER_AT_FILE, why, out);
    }
    if (str_starts(text, "dev:")) {
        return parse_path(text + strlen("dev:"), PRINTER_AT_DEVICE, why, out);
    }
    if (str_starts(text, "tcp://")) {
        return parse_address(text + strlen("tcp://"), why, out);
    }
    snprintf(why, PRINTER_WHY_SIZE,
             "a printer is file:PATH, tcp://HOST:9100, dev:/dev/usb/lp0 or none:, not \"%.60s\"",
             text);
    return ERR_PARSE;
}
