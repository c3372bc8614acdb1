/* The hub's TLS: its key file, and the same limits of time as without it. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <gnutls/gnutls.h>
#include <gnutls/x509.h>

#include "base/file.h"
#include "client.h"
#include "hub/http/http.h"
#include "hub/tls/tls.h"
#include "hub/tls/tls_counter.h"
#include "support/check.h"
#include "support/fixture.h"

struct home {
    char folder[FOLDER_SIZE];
    char keys[FOLDER_SIZE + 16], file[FOLDER_SIZE + 16];
    struct test_clock clock;
    struct env env;
    struct store *store;
};

static void home_start(struct home *home)
{
    *home = (struct home){.clock = {.wall = TEST_NOW, .random = 7}};
    folder_make(home->folder);
    snprintf(home->keys, sizeof home->keys, "%s/hub.key", home->folder);
    snprintf(home->file, sizeof home->file, "%s/hub.key.tls", home->folder);
    home->env = fixture_env(&home->clock);
    home->store = fixture_open(home->folder, "hub.db", STORE_HUB, &home->env);
}

static void home_end(struct home *home)
{
    store_close(home->store);
    fixture_remove(home->folder);
}

static enum status open_tls(struct home *home, struct hub_tls *out, char why[256])
{
    why[0] = '\0';
    return hub_tls_open(home->keys, home->store, &home->env, out, why, 256);
}

/* ---- the key ---- */

static void test_file(void)
{
    struct home home;
    struct hub_tls first, again, next;
    struct stat info;
    char why[256], old[FOLDER_SIZE + 16];
    home_start(&home);
    CHECK_INT(open_tls(&home, &first, why), OK);
    CHECK_INT(stat(home.file, &info), 0);
    CHECK_INT(info.st_mode & 0777, 0600);
    CHECK_INT(open_tls(&home, &again, why), OK);
    CHECK_INT(again.word.n, first.word.n);
    CHECK_INT(memcmp(again.word.spki, first.word.spki, sizeof first.word.spki), 0);

    /* A new one counts on, even where the clock went back. */
    snprintf(old, sizeof old, "%s/old", home.folder);
    CHECK_INT(rename(home.file, old), 0);
    home.clock.wall = 1000;
    CHECK_INT(open_tls(&home, &next, why), OK);
    CHECK(next.word.n > first.word.n);
    CHECK(memcmp(next.word.spki, first.word.spki, sizeof first.word.spki) != 0);
    int64_t newest = next.word.n;
    hub_tls_close(&next);

    /* No kiosk takes the one before any more, so a copy that came back is replaced as well. */
    CHECK_INT(rename(old, home.file), 0);
    CHECK_INT(open_tls(&home, &next, why), OK);
    CHECK(next.word.n > newest);
    hub_tls_close(&next);
    hub_tls_close(&again);
    hub_tls_close(&first);
    home_end(&home);
}

static void test_bad_files(void)
{
    struct home home;
    struct hub_tls tls;
    char why[256];
    static const char *const rows[] = {
        "",
        "yizhan hub tls 1\n",
        "yizhan hub tls 1\nn 0\n-----BEGIN EC PRIVATE KEY-----\n",
        "yizhan hub tls 1\nn 7\n-----BEGIN EC PRIVATE KEY-----\nAAAA\n-----END EC PRIVATE KEY-----\n",
    };
    home_start(&home);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        CHECK_INT(file_replace(home.file, rows[i], strlen(rows[i]), 0600), OK);
        CHECK_INT(open_tls(&home, &tls, why), ERR_PARSE);
        CHECK(strstr(why, "hub.key.tls") != NULL && strstr(why, "delete it") != NULL);
    }
    CHECK_INT(unlink(home.file), 0);
    CHECK_INT(open_tls(&home, &tls, why), OK);
    hub_tls_close(&tls);
    CHECK_INT(chmod(home.file, 0644), 0);
    CHECK_INT(open_tls(&home, &tls, why), ERR_AUTH);
    CHECK(strstr(why, "other users") != NULL);
    home_end(&home);
}

/* ---- the line ---- */

static size_t body_max(void *ctx, const char *method, const char *path)
{
    (void)ctx;
    (void)method;
    (void)path;
    return 1000;
}

static void handle(void *ctx, struct http_request *request)
{
    (void)ctx;
    if (strcmp(request->path, "/big") == 0) {
        size_t len = (size_t)16 * 1024 * 1024;
        char *body = xalloc(len);
        http_answer(request, &(struct http_answer){.status = 200, .body = body, .body_len = len});
        free(body);
        return;
    }
    http_answer_text(request, request->is_tls ? 200 : 500, request->body ? request->body : "none");
}

struct served {
    struct home home;
    struct hub_tls tls;
    struct http *http;
    unsigned port;
};

static void serve(struct served *served, const struct http_limits *limits)
{
    struct http_address address;
    struct http_handler handler = {.body_max = body_max, .handle = handle};
    char why[256];
    home_start(&served->home);
    CHECK_INT(open_tls(&served->home, &served->tls, why), OK);
    CHECK(http_address_parse("127.0.0.1:0", &address));
    address.tls = &served->tls.pem;
    CHECK_INT(http_start(&address, limits, &handler, &served->http, why, sizeof why), OK);
    CHECK_STR(why, "");
    CHECK(strncmp(http_url(served->http), "https://127.0.0.1:", 18) == 0);
    served->port = port_of_url(http_url(served->http));
}

static void serve_end(struct served *served)
{
    http_stop(served->http);
    http_join(served->http);
    http_destroy(served->http);
    hub_tls_close(&served->tls);
    home_end(&served->home);
}

/* A client that shakes hands and says this; the caller reads as much as it likes. */
struct speaker {
    struct client line;
    gnutls_session_t session;
    gnutls_certificate_credentials_t trust;
};

static void speaker_open(struct speaker *speaker, unsigned port, const char *text)
{
    CHECK(client_open(&speaker->line, port));
    CHECK_INT(gnutls_certificate_allocate_credentials(&speaker->trust), GNUTLS_E_SUCCESS);
    CHECK_INT(gnutls_init(&speaker->session, GNUTLS_CLIENT), GNUTLS_E_SUCCESS);
    CHECK_INT(gnutls_set_default_priority(speaker->session), GNUTLS_E_SUCCESS);
    CHECK_INT(gnutls_credentials_set(speaker->session, GNUTLS_CRD_CERTIFICATE, speaker->trust),
              GNUTLS_E_SUCCESS);
    gnutls_transport_set_int(speaker->session, speaker->line.fd);
    int shaken = GNUTLS_E_AGAIN;
    while (shaken == GNUTLS_E_AGAIN || shaken == GNUTLS_E_INTERRUPTED) {
        shaken = gnutls_handshake(speaker->session);
    }
    CHECK_INT(shaken, GNUTLS_E_SUCCESS);
    CHECK_INT(gnutls_protocol_get_version(speaker->session), GNUTLS_TLS1_3);
    CHECK_INT(gnutls_record_send(speaker->session, text, strlen(text)), (int64_t)strlen(text));
}

static void speaker_close(struct speaker *speaker)
{
    gnutls_deinit(speaker->session);
    gnutls_certificate_free_credentials(speaker->trust);
    client_close(&speaker->line);
}

static void test_limits(void)
{
    static struct client silent, rude, plain;
    static struct speaker good, slow, reader;
    struct served served;
    struct http_limits limits = http_limits_usual;
    char answer[1024] = "";
    limits.head_ms = limits.body_ms = limits.answer_ms = 6000; /* a busy machine greets in it */
    limits.least_speed = 1000 * 1000 * 1000;                   /* nothing more for a large answer */
    serve(&served, &limits);
    unsigned port = served.port;

    speaker_open(&good, port, "POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nhello");
    size_t len = 0;
    for (ssize_t n = 1; n > 0 && !strstr(answer, "hello"); len += n > 0 ? (size_t)n : 0) {
        n = gnutls_record_recv(good.session, answer + len, sizeof answer - 1 - len);
    }
    CHECK(strstr(answer, " 200 ") != NULL && strstr(answer, "\r\n\r\nhello") != NULL);

    /* Nothing, half of a greeting, half of a body, a large answer that is not read. */
    CHECK(client_open(&silent, port) && client_open(&rude, port) && client_open(&plain, port));
    client_send(&rude, "\x16\x03\x01\x02\x00\x01", 6);
    client_send_text(&plain, "GET / HTTP/1.1\r\nHost: a\r\n\r\n");
    speaker_open(&slow, port, "POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nhe");
    speaker_open(&reader, port, "GET /big HTTP/1.1\r\nHost: a\r\n\r\n");
    CHECK(client_is_closed(&silent, PATIENCE_MS));
    CHECK(client_is_closed(&rude, PATIENCE_MS));
    CHECK(client_is_closed(&plain, PATIENCE_MS));
    int64_t until = clock_ms() + PATIENCE_MS;
    while (http_connections(served.http) > 0 && clock_ms() < until) {
        sleep_for_ms(10);
    }
    CHECK_INT(http_connections(served.http), 0);
    speaker_close(&good);
    speaker_close(&slow);
    speaker_close(&reader);
    client_close(&silent);
    client_close(&rude);
    client_close(&plain);
    serve_end(&served);
}

/* Nothing of a record is there before all of it is: a slow line gets small ones. */
static void test_small_records(void)
{
    enum { RECORD_MAX = 2048, RECORDS = 50 };
    static struct speaker speaker;
    static char record[8 * RECORD_MAX];
    struct served served;
    serve(&served, &http_limits_usual);
    speaker_open(&speaker, served.port, "GET /big HTTP/1.1\r\nHost: a\r\n\r\n");
    for (int i = 0; i < RECORDS; i++) {
        ssize_t len = gnutls_record_recv(speaker.session, record, sizeof record);
        CHECK(len > 0 && len <= RECORD_MAX);
    }
    speaker_close(&speaker);
    serve_end(&served);
}

/* Of all threads. */
static int64_t cpu_ms(void)
{
    struct timespec used;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
    return (int64_t)used.tv_sec * 1000 + used.tv_nsec / 1000000;
}

/* Who says nothing, or stops in the middle of a handshake, may stay for half a minute. */
static void test_waiting_costs_nothing(void)
{
    enum { SPAN_MS = 2000 };
    static struct client silent, rude;
    struct served served;
    serve(&served, &http_limits_usual);
    CHECK(client_open(&silent, served.port) && client_open(&rude, served.port));
    client_send(&rude, "\x16\x03\x01\x02\x00\x01", 6);
    int64_t until = clock_ms() + PATIENCE_MS;
    while (http_connections(served.http) < 2 && clock_ms() < until) {
        sleep_for_ms(10);
    }
    int64_t used = SPAN_MS;
    for (int round = 0; round < 5 && used >= SPAN_MS / 10; round++) { /* one has to be quiet */
        int64_t before = cpu_ms();
        sleep_for_ms(SPAN_MS);
        used = cpu_ms() - before;
    }
    CHECK(used < SPAN_MS / 10);
    CHECK_INT(http_connections(served.http), 2);
    client_close(&silent);
    client_close(&rude);
    serve_end(&served);
}

/* ---- what browsers are shown ---- */

static enum status open_counter(struct home *home, const char *address_text,
                                struct http_address *address, struct tls_counter **out)
{
    char crt[FOLDER_SIZE + 16], why[512];
    snprintf(crt, sizeof crt, "%s/hub.crt", home->folder);
    CHECK(http_address_parse(address_text, address));
    enum status status =
        tls_counter_open(home->keys, crt, address, &home->env, out, why, sizeof why);
    CHECK(status == OK || strstr(why, "hub.key.counter") != NULL);
    return status;
}

static char *read_authority(struct home *home)
{
    char crt[FOLDER_SIZE + 16], *text = NULL;
    struct arena arena = {0};
    size_t len = 0;
    snprintf(crt, sizeof crt, "%s/hub.crt", home->folder);
    CHECK_INT(file_read(&arena, crt, 16384, &text, &len), OK);
    char *copy = xstrdup(text != NULL ? text : "");
    arena_fini(&arena);
    return copy;
}

/* Until when the certificate counts that this port shows now. */
static int64_t shown_until(unsigned port)
{
    static struct speaker speaker;
    gnutls_x509_crt_t certificate = NULL;
    unsigned n = 0;
    speaker_open(&speaker, port, "GET / HTTP/1.1\r\nHost: a\r\n\r\n");
    const gnutls_datum_t *chain = gnutls_certificate_get_peers(speaker.session, &n);
    CHECK(n == 1 && gnutls_x509_crt_init(&certificate) == GNUTLS_E_SUCCESS);
    CHECK_INT(gnutls_x509_crt_import(certificate, chain, GNUTLS_X509_FMT_DER), GNUTLS_E_SUCCESS);
    int64_t until = gnutls_x509_crt_get_expiration_time(certificate);
    gnutls_x509_crt_deinit(certificate);
    speaker_close(&speaker);
    return until;
}

/* The hub runs for years, and its clock may be set meanwhile. */
static void test_counter_renews(void)
{
    struct home home;
    struct http_address address;
    struct http_handler handler = {.body_max = body_max, .handle = handle};
    struct tls_counter *tls;
    struct http *http;
    char why[256];
    home_start(&home);
    CHECK_INT(open_counter(&home, "127.0.0.1:0", &address, &tls), OK);
    address.tls = tls_counter_pem(tls);
    CHECK_INT(http_start(&address, &http_limits_usual, &handler, &http, why, sizeof why), OK);
    unsigned port = port_of_url(http_url(http));
    int64_t first = shown_until(port);
    CHECK(first > TEST_NOW + 60 * DAY_S);
    home.clock.wall += 60 * DAY_S;
    CHECK_INT(shown_until(port), first);
    home.clock.wall += 3 * 365 * DAY_S;
    CHECK(shown_until(port) > home.clock.wall);
    home.clock.wall = TEST_NOW;
    CHECK_INT(shown_until(port), first);
    http_stop(http);
    http_join(http);
    http_destroy(http);
    tls_counter_close(tls);
    home_end(&home);
}

/* What was installed on a PC stays right while the address does. */
static void test_counter_authority(void)
{
    struct home home;
    struct http_address address;
    struct tls_counter *tls;
    struct stat info;
    char key[FOLDER_SIZE + 32];
    home_start(&home);
    CHECK_INT(open_counter(&home, "192.0.2.7:8443", &address, &tls), OK);
    tls_counter_close(tls);
    char *first = read_authority(&home);
    snprintf(key, sizeof key, "%s.counter", home.keys);
    CHECK_INT(stat(key, &info), 0);
    CHECK_INT(info.st_mode & 0777, 0600);
    CHECK_INT(open_counter(&home, "192.0.2.7:9443", &address, &tls), OK);
    tls_counter_close(tls);
    char *again = read_authority(&home);
    CHECK_STR(again, first);
    CHECK_INT(open_counter(&home, "[2001:db8::7]:8443", &address, &tls), OK);
    tls_counter_close(tls);
    char *other = read_authority(&home);
    CHECK(strcmp(other, first) != 0);
    CHECK_INT(open_counter(&home, "192.0.2.7:8443", &address, &tls), OK);
    tls_counter_close(tls);
    free(again);
    again = read_authority(&home);
    CHECK_STR(again, first);
    CHECK_INT(chmod(key, 0644), 0);
    CHECK_INT(open_counter(&home, "[2001:db8::7]:8443", &address, &tls), ERR_AUTH);
    free(first);
    free(again);
    free(other);
    home_end(&home);
}

/* A wrong clock neither makes an invalid authority nor replaces a good one. */
static void test_counter_clock_ahead(void)
{
    struct home home;
    struct http_address address;
    struct tls_counter *tls;
    gnutls_x509_crt_t certificate = NULL;
    char *made[2];
    home_start(&home);
    for (int i = 0; i < 2; i++) {
        home.clock.wall = TEST_NOW + (instant)(1 + 40 * i) * 365 * DAY_S;
        CHECK_INT(open_counter(&home, "192.0.2.7:8443", &address, &tls), OK);
        tls_counter_close(tls);
        made[i] = read_authority(&home);
    }
    CHECK_STR(made[1], made[0]);
    const gnutls_datum_t text = {(unsigned char *)made[0], (unsigned)strlen(made[0])};
    CHECK_INT(gnutls_x509_crt_init(&certificate), GNUTLS_E_SUCCESS);
    CHECK_INT(gnutls_x509_crt_import(certificate, &text, GNUTLS_X509_FMT_PEM), GNUTLS_E_SUCCESS);
    CHECK(gnutls_x509_crt_get_activation_time(certificate) < TEST_NOW);
    CHECK(gnutls_x509_crt_get_expiration_time(certificate) > home.clock.wall);
    gnutls_x509_crt_deinit(certificate);
    free(made[0]);
    free(made[1]);
    home_end(&home);
}

int main(void)
{
    test_file();
    test_bad_files();
    test_limits();
    test_small_records();
    test_waiting_costs_nothing();
    test_counter_renews();
    test_counter_authority();
    test_counter_clock_ahead();
    return check_done();
}
