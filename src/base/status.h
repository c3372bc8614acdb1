/* Failures: disk, network, parse. A bug is an assert; a refusal is a struct verdict (core/domain).
 */
#ifndef BASE_STATUS_H
#define BASE_STATUS_H

#define STATUS_LIST(X)                                                                             \
    X(OK, "ok")                                                                                    \
    X(ERR_IO, "reading or writing failed")                                                         \
    X(ERR_DB, "database error")                                                                    \
    X(ERR_BUSY, "in use by another program")                                                       \
    X(ERR_FULL, "no space left")                                                                   \
    X(ERR_PARSE, "invalid format")                                                                 \
    X(ERR_LIMIT, "a size limit was exceeded")                                                      \
    X(ERR_NOT_FOUND, "not found")                                                                  \
    X(ERR_AUTH, "authentication failed")                                                           \
    X(ERR_CONFLICT, "conflicts with existing data")                                                \
    X(ERR_VERSION, "made by another version")

enum status {
#define STATUS_ENUM(name, text) name,
    STATUS_LIST(STATUS_ENUM)
#undef STATUS_ENUM
};

#define MUST_CHECK __attribute__((warn_unused_result))

/* A short English text for logs; static. */
const char *status_text(enum status status);

#endif
