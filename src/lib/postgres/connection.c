#include "lib/postgres/connection.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/library.h"
#include "base/str.h"
#include "lib/postgres/postgres.h"

/* PostgreSQL 14 is the oldest with idle_session_timeout, which the leader's lease needs. */
constexpr int OLDEST_VERSION = 14;
constexpr int VERSION_UNIT = 10000;
constexpr int LOOK_MS = 200;
constexpr int PROBE_MS = 1000;
constexpr int REASON_SIZE = 300;

static enum status load_library(struct connection *self)
{
#define LIBPQ_ROW(name) LIBRARY_FUNCTION("PQ" #name, struct libpq, name),
    static const struct library_function functions[] = {LIBPQ_LIST(LIBPQ_ROW)};
    char reason[REASON_SIZE];
    void *library =
        nullptr; /* libpq is never unloaded, because its TLS library cannot be unloaded safely. */
    if (self->pq.clear == nullptr &&
        library_open("libpq.so.5", functions, sizeof functions / sizeof functions[0], &self->pq,
                     reason, sizeof reason, &library) != OK) {
        snprintf(self->problem, sizeof self->problem,
                 "PostgreSQL's client library cannot be loaded (%s); install the package libpq5",
                 reason);
        return ERR_AUTH;
    }
    return OK;
}

/* Turns libpq's connection error into a status and a remedy. libpq reports one line for each host
 * that it tried, and the first entry of `causes` that matches counts. */
static enum status explain_refusal(struct connection *self)
{
    static const struct {
        const char *words;
        enum status status;
        const char *remedy;
    } causes[] = {
        {"password", ERR_AUTH, "check the user, and the password in PGPASSFILE or PGPASSWORD"},
        {"pg_hba.conf", ERR_AUTH, "allow this machine and user in the server's pg_hba.conf"},
        {"permission denied", ERR_AUTH, "make this user the owner of the database"},
        {"certificate", ERR_AUTH, "check sslmode and sslrootcert in the URL"},
        {"does not exist", ERR_AUTH, "correct the URL, or create it on the server"},
        {"read-only", ERR_IO, "name the primary server in the URL, or promote this standby"},
        {"", ERR_IO, "check the URL, and that the server is running"},
    };
    const char *message = self->pq.errorMessage(self->handle), *line = nullptr;
    size_t i = 0;
    while ((line = strstr(message, causes[i].words)) == nullptr) {
        i++;
    }
    while (line > message && line[-1] != '\n') {
        line--;
    }
    size_t len = strcspn(line, "\n");
    snprintf(self->problem, sizeof self->problem, "cannot connect to PostgreSQL (%.*s); %s",
             len < REASON_SIZE ? (int)len : REASON_SIZE, line, causes[i].remedy);
    return causes[i].status;
}

static enum status check_server(struct connection *self)
{
    int version = self->pq.serverVersion(self->handle) / VERSION_UNIT;
    const char *encoding = self->pq.parameterStatus(self->handle, "server_encoding");
    if (version < OLDEST_VERSION) {
        snprintf(self->problem, sizeof self->problem,
                 "the server runs PostgreSQL %d; upgrade it to version %d or later", version,
                 OLDEST_VERSION);
        return ERR_VERSION;
    }
    if (encoding == nullptr || !str_equal(encoding, "UTF8")) {
        snprintf(self->problem, sizeof self->problem,
                 "the PostgreSQL database does not store UTF-8; create it with createdb "
                 "--encoding UTF8 --template template0");
        return ERR_VERSION;
    }
    return OK;
}

/* Checks the URL's syntax. libpq's own error message is not shown, because it repeats the URL with
 * any password. */
static enum status check_url(struct connection *self, const char *url)
{
    PQconninfoOption *parsed = self->pq.conninfoParse(url, nullptr);
    if (parsed == nullptr) {
        snprintf(self->problem, sizeof self->problem,
                 "the PostgreSQL URL is not valid; write it as "
                 "postgresql://USER@HOST:PORT/DATABASE, with only libpq's parameters after a ?");
        return ERR_AUTH;
    }
    self->pq.conninfoFree(parsed);
    return OK;
}

static void ignore_notice([[maybe_unused]] void *ctx, [[maybe_unused]] const char *message)
{
}

static enum status connect_to(struct connection *self, const char *url)
{
    /* The URL may override the settings that are listed before it. With these defaults, a server
     * that has vanished is noticed within five seconds. */
    const char *const settings[][2] = {{"fallback_application_name", "yizhan"},
                                       {"target_session_attrs", "read-write"},
                                       {"connect_timeout", "3"},
                                       {"keepalives_idle", "2"},
                                       {"keepalives_interval", "1"},
                                       {"tcp_user_timeout", "5000"},
                                       {"dbname", url},
                                       {"client_encoding", "UTF8"}};
    enum { SETTINGS = sizeof settings / sizeof settings[0] };
    const char *keys[SETTINGS + 1] = {nullptr}, *values[SETTINGS + 1] = {nullptr};
    for (size_t i = 0; i < SETTINGS; i++) {
        keys[i] = settings[i][0];
        values[i] = settings[i][1];
    }
    enum status status = load_library(self);
    status = status == OK ? check_url(self, url) : status;
    if (status != OK) {
        return status;
    }
    self->handle = self->pq.connectdbParams(keys, values, 1);
    status =
        self->pq.status(self->handle) == CONNECTION_OK ? check_server(self) : explain_refusal(self);
    if (status == OK) {
        self->pq.setNoticeProcessor(self->handle, ignore_notice, nullptr);
    } else {
        connection_close(self);
    }
    return status;
}

static int64_t ask_process(struct connection *self)
{
    int64_t process = 0;
    return connection_run(self, "SELECT pg_backend_pid()", &process) == OK ? process : 0;
}

/* Detects a connection pooler in transaction mode. Every pooler announces its own process id
 * instead of the server's. In transaction mode it also moves this connection to another server
 * process, or lends this one's process to the next connection. */
static bool is_session_shared(struct connection *self, const char *url)
{
    int64_t first = ask_process(self);
    if (first == 0 || first == self->pq.backendPID(self->handle)) {
        return false;
    }
    struct connection other = {.pq = self->pq, .patience_ms = PROBE_MS};
    int64_t second = ask_process(self);
    bool is_shared = (second != 0 && second != first) ||
                     (connect_to(&other, url) == OK && ask_process(&other) == first);
    connection_close(&other);
    return is_shared;
}

enum status connection_open(struct connection *self, const char *url)
{
    enum status status = connect_to(self, url);
    if (status == OK && is_session_shared(self, url)) {
        snprintf(self->problem, sizeof self->problem,
                 "the URL leads to a pooler in transaction mode, which cannot keep the hub's "
                 "locks; connect to PostgreSQL directly, or set pool_mode = session");
        connection_close(self);
        return ERR_VERSION;
    }
    return status == OK && self->handle == nullptr ? ERR_IO : status;
}

int postgres_ask_version(const char *url)
{
    struct connection server = {};
    int version = connect_to(&server, url) == OK ? server.pq.serverVersion(server.handle) : 0;
    connection_close(&server);
    return version / VERSION_UNIT;
}

void connection_close(struct connection *self)
{
    if (self->handle != nullptr) {
        self->pq.finish(self->handle);
        self->handle = nullptr;
    }
}

PGresult *connection_next_result(struct connection *self)
{
    int waited_ms = 0;
    while (self->handle != nullptr && self->pq.isBusy(self->handle)) {
        struct pollfd input = {.fd = self->pq.socket(self->handle), .events = POLLIN};
        waited_ms += poll(&input, 1, LOOK_MS) == 0 && self->patience_ms > 0 ? LOOK_MS : 0;
        if (!self->pq.consumeInput(self->handle) || waited_ms > self->patience_ms ||
            (self->interrupt != nullptr && atomic_load(self->interrupt))) {
            connection_close(self);
        }
    }
    if (self->handle != nullptr && self->pq.status(self->handle) != CONNECTION_OK) {
        connection_close(self);
    }
    return self->handle != nullptr ? self->pq.getResult(self->handle) : nullptr;
}

/* Maps an SQLSTATE to a status. ERR_DB means that the statement itself is at fault, and the hub
 * then parks the op (stores it without effect). An unknown failure is therefore treated as
 * temporary. */
static enum status status_of_state(const char *state)
{
    static const struct {
        const char *prefix;
        enum status status;
    } states[] = {{"42501", ERR_AUTH}, {"53100", ERR_FULL},  {"55P03", ERR_BUSY}, {"40", ERR_BUSY},
                  {"21", ERR_DB},      {"22", ERR_DB},       {"23", ERR_DB},      {"42", ERR_DB},
                  {"54", ERR_DB},      {"XX001", ERR_PARSE}, {"XX002", ERR_PARSE}};
    for (size_t i = 0; i < sizeof states / sizeof states[0]; i++) {
        if (str_starts(state, states[i].prefix)) {
            return states[i].status;
        }
    }
    return ERR_IO;
}

static const char *advise(enum status status)
{
    switch (status) {
    case ERR_AUTH:
        return "; connect as the user who owns the database and its tables";
    case ERR_FULL:
        return "; nothing is recorded until you make room on the server's disk";
    default:
        return "";
    }
}

enum status connection_check(struct connection *self, const PGresult *result)
{
    ExecStatusType outcome = self->pq.resultStatus(result);
    if (outcome == PGRES_COMMAND_OK || outcome == PGRES_TUPLES_OK) {
        return OK;
    }
    const char *state = self->pq.resultErrorField(result, PG_DIAG_SQLSTATE);
    if (state == nullptr) {
        snprintf(self->problem, sizeof self->problem, "the connection to PostgreSQL was lost");
        return ERR_IO;
    }
    enum status status = status_of_state(state);
    snprintf(self->problem, sizeof self->problem, "PostgreSQL reports: %.*s (%.5s)%s", REASON_SIZE,
             self->pq.resultErrorField(result, PG_DIAG_MESSAGE_PRIMARY), state, advise(status));
    return status;
}

enum status connection_run(struct connection *self, const char *sql, int64_t *number)
{
    enum status status = OK;
    if (self->handle != nullptr && !self->pq.sendQuery(self->handle, sql)) {
        connection_close(self);
    }
    for (PGresult *result = nullptr; (result = connection_next_result(self)) != nullptr;) {
        status = status == OK ? connection_check(self, result) : status;
        if (number != nullptr && self->pq.ntuples(result) > 0) {
            *number = strtoll(self->pq.getvalue(result, 0, 0), nullptr, 10);
        }
        self->pq.clear(result);
    }
    return status == OK && self->handle == nullptr ? connection_check(self, nullptr) : status;
}
