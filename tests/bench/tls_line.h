/* A TLS connection to loopback that never blocks, so that one thread keeps hundreds; and a server
 * that only says back what it hears, to show what TLS alone costs. */
#ifndef BENCH_TLS_LINE_H
#define BENCH_TLS_LINE_H

#include <poll.h>
#include <stdbool.h>

#include <gnutls/gnutls.h>

#include "base/buf.h"
#include "hub/http/http.h"

/* Zeroed: closed. */
struct tls_line {
    int fd;
    gnutls_session_t session;
    gnutls_certificate_credentials_t credentials;
    bool is_shaken;
    struct buf out, in; /* the owner appends to the one and clears the other */
    size_t sent;
};

void tls_line_open(struct tls_line *line, unsigned port);
void tls_line_close(struct tls_line *line);
/* What to wait for; a closed line is passed over by poll. */
struct pollfd tls_line_wish(const struct tls_line *line);
/* Does what can be done now. False: it has ended, perhaps after something came. */
bool tls_line_move(struct tls_line *line);
bool tls_line_is_sent(const struct tls_line *line);

struct tls_echo;
struct tls_echo *tls_echo_start(const struct http_tls *pem, unsigned *port);
/* After its clients have closed. */
void tls_echo_end(struct tls_echo *echo);

#endif
