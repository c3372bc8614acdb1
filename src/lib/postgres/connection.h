/* One connection through libpq. The library is loaded on first use, so that a kiosk, and a hub on
 * SQLite, do not need it. Only this folder includes this. */
#ifndef LIB_POSTGRES_CONNECTION_H
#define LIB_POSTGRES_CONNECTION_H

#include <stdatomic.h>
#include <stdint.h>

#include <libpq-fe.h>

#include "base/status.h"

/* clang-format off */
#define LIBPQ_LIST(X) \
    X(clear) X(cmdTuples) X(connectdbParams) X(conninfoFree) X(conninfoParse) \
    X(consumeInput) X(enterPipelineMode) X(errorMessage) X(finish) X(ftype) X(getResult) \
    X(getisnull) X(getlength) X(getvalue) X(isBusy) X(ntuples) X(parameterStatus) X(pipelineSync) \
    X(resultErrorField) X(resultMemorySize) X(resultStatus) X(sendPrepare) X(sendQuery) \
    X(sendQueryParams) X(sendQueryPrepared) X(serverVersion) X(setNoticeProcessor) X(socket) \
    X(status) X(copyResult) X(nfields) X(setvalue) X(backendPID)
/* clang-format on */

struct libpq {
#define LIBPQ_MEMBER(name) __typeof__(PQ##name) *name;
    LIBPQ_LIST(LIBPQ_MEMBER)
};

/* The keys of the advisory locks. Their first halves spell YIZH and YIZI. */
#define LOCK_CLASS "1497979464"
#define LOCK_WRITE LOCK_CLASS ", 1" /* the lock held by the one transaction that may write */
#define LOCK_LEADER_ID "2"          /* the lock held by the leader's lease */
#define LOCK_LEADER LOCK_CLASS ", " LOCK_LEADER_ID
/* the lock shared by the connections that write under a lease */
#define LOCK_FENCED_ID "3"
/* the lock shared by all processes that have tried to take the lease */
#define LOCK_WAITING_ID "9"
/* combined with a lease's token, this is a second lock that the lease holds */
#define LOCK_TOKEN_CLASS "1497979465"

enum { CONNECTION_PROBLEM_SIZE = 512 };

struct connection {
    struct libpq pq;
    PGconn *handle;         /* NULL: not connected */
    atomic_bool *interrupt; /* may be NULL */
    /* how long to wait for one answer; 0 waits until the network fails */
    int patience_ms;
    char problem[CONNECTION_PROBLEM_SIZE]; /* the last failure, as a sentence for the operator */
};

/* Connects to the server in `url`. Returns ERR_IO if no server that accepts writes can be reached,
 * and ERR_AUTH or ERR_VERSION if the settings are wrong. */
enum status connection_open(struct connection *self, const char *url) MUST_CHECK;
void connection_close(struct connection *self);

/* Waits for the next result, as PQgetResult does. If the network fails or the wait is given up, it
 * closes the connection and returns NULL. */
PGresult *connection_next_result(struct connection *self);
/* Returns the status that a result stands for, and describes a failure in `problem`. The result may
 * be NULL. */
enum status connection_check(struct connection *self, const PGresult *result);
/* Runs a script in PostgreSQL's own SQL, as one transaction and outside pipeline mode. `number`,
 * unless it is NULL, gets the first value of the last result with a row. */
enum status connection_run(struct connection *self, const char *sql, int64_t *number) MUST_CHECK;

#endif
