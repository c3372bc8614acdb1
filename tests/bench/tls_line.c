#include "tls_line.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/arena.h"

#include "bench.h"

enum { CHUNK = 16384, ECHOES_MAX = 1024 };

static void must(bool holds, const char *what)
{
    if (!holds) {
        bench_fail("%s: %s", what, strerror(errno));
    }
}

static struct sockaddr_in loopback(unsigned port)
{
    return (struct sockaddr_in){.sin_family = AF_INET,
                                .sin_port = htons((uint16_t)port),
                                .sin_addr = {htonl(INADDR_LOOPBACK)}};
}

static gnutls_session_t begin(int fd, unsigned flags, gnutls_certificate_credentials_t credentials)
{
    gnutls_session_t session = NULL;
    int one = 1;
    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof one);
    must(gnutls_init(&session, flags | GNUTLS_NO_SIGNAL) == 0 &&
             gnutls_set_default_priority(session) == 0 &&
             gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, credentials) == 0,
         "TLS");
    gnutls_transport_set_int(session, fd);
    gnutls_handshake_set_timeout(session, 0);
    return session;
}

void tls_line_open(struct tls_line *line, unsigned port)
{
    struct sockaddr_in address = loopback(port);
    line->fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    must(line->fd >= 0 && (connect(line->fd, (struct sockaddr *)&address, sizeof address) == 0 ||
                           errno == EINPROGRESS),
         "a connection");
    must(gnutls_certificate_allocate_credentials(&line->credentials) == 0, "TLS");
    line->session = begin(line->fd, GNUTLS_CLIENT | GNUTLS_NONBLOCK, line->credentials);
}

void tls_line_close(struct tls_line *line)
{
    if (line->session != NULL) {
        gnutls_deinit(line->session);
        gnutls_certificate_free_credentials(line->credentials);
        close(line->fd);
    }
    buf_fini(&line->out);
    buf_fini(&line->in);
    *line = (struct tls_line){0};
}

bool tls_line_is_sent(const struct tls_line *line)
{
    return line->is_shaken && line->out.len == 0;
}

struct pollfd tls_line_wish(const struct tls_line *line)
{
    if (line->session == NULL) {
        return (struct pollfd){.fd = -1};
    }
    bool writes =
        line->is_shaken ? line->out.len > 0 : gnutls_record_get_direction(line->session) == 1;
    return (struct pollfd){.fd = line->fd, .events = writes ? POLLIN | POLLOUT : POLLIN};
}

static bool is_alive(ssize_t result)
{
    return result == GNUTLS_E_AGAIN || result == GNUTLS_E_INTERRUPTED;
}

bool tls_line_move(struct tls_line *line)
{
    char chunk[CHUNK];
    ssize_t n = line->is_shaken ? 0 : gnutls_handshake(line->session);
    if (n < 0) {
        return is_alive(n);
    }
    line->is_shaken = true;
    while (line->sent < line->out.len && n >= 0) {
        n = gnutls_record_send(line->session, line->out.data + line->sent,
                               line->out.len - line->sent);
        line->sent += n > 0 ? (size_t)n : 0;
    }
    if (line->sent == line->out.len) {
        buf_clear(&line->out);
        line->sent = 0;
    }
    bool is_open = n >= 0 || is_alive(n);
    while ((n = gnutls_record_recv(line->session, chunk, sizeof chunk)) > 0) {
        buf_append(&line->in, chunk, (size_t)n);
    }
    return is_open && is_alive(n);
}

/* ---- the echo: a thread for each connection ---- */

struct tls_echo {
    int fd;
    gnutls_certificate_credentials_t credentials;
    pthread_t acceptor, threads[ECHOES_MAX];
    size_t threads_len;
};

static void *say_back(void *session)
{
    char chunk[CHUNK];
    ssize_t n = gnutls_handshake(session);
    while (n >= 0 && (n = gnutls_record_recv(session, chunk, sizeof chunk)) > 0) {
        n = gnutls_record_send(session, chunk, (size_t)n);
    }
    close(gnutls_transport_get_int(session));
    gnutls_deinit(session);
    return NULL;
}

static void *accept_all(void *arg)
{
    struct tls_echo *echo = arg;
    int fd = -1;
    while (echo->threads_len < ECHOES_MAX && (fd = accept(echo->fd, NULL, NULL)) >= 0) {
        must(pthread_create(&echo->threads[echo->threads_len++], NULL, say_back,
                            begin(fd, GNUTLS_SERVER, echo->credentials)) == 0,
             "a thread");
    }
    return NULL;
}

struct tls_echo *tls_echo_start(const struct http_tls *pem, unsigned *port)
{
    struct tls_echo *echo = xalloc(sizeof *echo);
    struct sockaddr_in address = loopback(0);
    socklen_t len = sizeof address;
    gnutls_datum_t key = {(unsigned char *)pem->key, (unsigned)strlen(pem->key)};
    gnutls_datum_t certificate = {(unsigned char *)pem->certificate,
                                  (unsigned)strlen(pem->certificate)};
    must(gnutls_certificate_allocate_credentials(&echo->credentials) == 0 &&
             gnutls_certificate_set_x509_key_mem(echo->credentials, &certificate, &key,
                                                 GNUTLS_X509_FMT_PEM) == 0,
         "the echo's key");
    echo->fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    must(echo->fd >= 0 && bind(echo->fd, (struct sockaddr *)&address, len) == 0 &&
             listen(echo->fd, ECHOES_MAX) == 0 &&
             getsockname(echo->fd, (struct sockaddr *)&address, &len) == 0 &&
             pthread_create(&echo->acceptor, NULL, accept_all, echo) == 0,
         "the echo");
    *port = ntohs(address.sin_port);
    return echo;
}

void tls_echo_end(struct tls_echo *echo)
{
    shutdown(echo->fd, SHUT_RDWR);
    pthread_join(echo->acceptor, NULL);
    for (size_t i = 0; i < echo->threads_len; i++) {
        pthread_join(echo->threads[i], NULL);
    }
    close(echo->fd);
    gnutls_certificate_free_credentials(echo->credentials);
    free(echo);
}
