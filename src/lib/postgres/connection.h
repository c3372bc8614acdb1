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
#define LOCK_WRITE LOCK_CLASS ", 1" /* held by the one transaction that may write */
#define LOCK_LEADER_ID "2"          /* held by the lease */
#define LOCK_LEADER LOCK_CLASS ", " LOCK_LEADER_ID
#define LOCK_FENCED_ID "3"            /* shared by the connections that write under a lease */
#define LOCK_WAITING_ID "9"           /* shared by all who have tried to take the lease */
#define LOCK_TOKEN_CLASS "1497979465" /* with its token, also held by the lease */

enum { CONNECTION_PROBLEM_SIZE = 512 };

struct connection {
    struct libpq pq;
    PGconn *handle;                        /* NULL: not connected */
    atomic_bool *interrupt;                /* may be NULL */
    int patience_ms;                       /* for one answer; 0: for as long as the network holds */
    char problem[CONNECTION_PROBLEM_SIZE]; /* the last one, as a sentence for the operator */
};

/* ERR_IO: no server takes writes. ERR_AUTH, ERR_VERSION: the settings are wrong. */
enum status connection_open(struct connection *self, const char *url) MUST_CHECK;
void connection_close(struct connection *self);

/* Waits for the next result, as PQgetResult does. If the network fails or the wait is given up, it
 * closes the connection and returns NULL. */
PGresult *connection_next_result(struct connection *self);
/* Returns what a result means, and describes a failure in `problem`. The result may be NULL. */
enum status connection_check(struct connection *self, const PGresult *result);
/* Runs a script in PostgreSQL's own SQL, as one transaction and outside pipeline mode. `number`,
 * unless it is NULL, gets the first value of the last result with a row. */
enum status connection_run(struct connection *self, const char *sql, int64_t *number) MUST_CHECK;

#endif
