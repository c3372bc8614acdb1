/* The kinds of command that the hub can give a kiosk, their states and their limits. The names are
 * stored and transmitted. assets/manual/protocol.md describes the exchange. */
#ifndef FEATURES_REMOTE_HELP_NAMES_H
#define FEATURES_REMOTE_HELP_NAMES_H

#include "base/instant.h"
#include "core/domain/op.h"

/* Each name has a text in the message group `remote_kind`. */
#define REMOTE_KIND_LIST(X)                                                                        \
    X(SCREENSHOT, "screenshot")                                                                    \
    X(LOG, "log")                                                                                  \
    X(PRINT, "print")                                                                              \
    X(RESTART, "restart")                                                                          \
    X(PAUSE, "pause")                                                                              \
    X(RESUME, "resume")

/* Each name has a text in the message group `remote_state`. */
#define REMOTE_STATE_LIST(X)                                                                       \
    /* A command in these states is open. */                                                       \
    X(ASKED, "asked")                                                                              \
    X(WAITS_VISIT, "waits_visit")                                                                  \
    X(WAITS_STAFF, "waits_staff")                                                                  \
    X(WAITS_ALARM, "waits_alarm")                                                                  \
    /* The kiosk ends a command with one of these. */                                              \
    X(DONE, "done")                                                                                \
    X(DECLINED_VISIT, "declined_visit")                                                            \
    X(DECLINED_STAFF, "declined_staff")                                                            \
    X(DECLINED_ALARM, "declined_alarm")                                                            \
    X(UNSUPPORTED, "unsupported")                                                                  \
    X(INTERRUPTED, "interrupted")                                                                  \
    X(DISK_FAILED, "disk_failed")                                                                  \
    X(NOT_SENT, "not_sent")                                                                        \
    X(PRINT_UNCONFIRMED, "print_unconfirmed")                                                      \
    X(PRINTER_NOT_READY, "printer_not_ready")                                                      \
    X(NO_PRINTER, "no_printer")                                                                    \
    X(FAILED, "failed")                                                                            \
    /* Only the hub ends a command with one of these. */                                           \
    X(EXPIRED, "expired")                                                                          \
    X(EXPIRED_IN_USE, "expired_in_use")                                                            \
    X(WITHDRAWN, "withdrawn")                                                                      \
    X(BAD_RESULT, "bad_result")

#define REMOTE_ENUM(name, text) REMOTE_##name,
enum remote_kind { REMOTE_KIND_LIST(REMOTE_ENUM) REMOTE_KIND_COUNT };
enum remote_state { REMOTE_STATE_LIST(REMOTE_ENUM) REMOTE_STATE_COUNT };
#undef REMOTE_ENUM

enum {
    REMOTE_ID_SIZE = 2 * OP_ID_SIZE + 1,
    REMOTE_LIFE_S = 30 * MINUTE_S, /* A command expires this long after it was given. */
    REMOTE_KEPT_S = DAY_S,         /* The hub keeps a log or a screenshot this long. */
    REMOTE_LOG_MAX = 16 * 1024,
};

const char *remote_kind_name(enum remote_kind kind);
const char *remote_state_name(enum remote_state state);
/* An unknown name gives REMOTE_KIND_COUNT or REMOTE_STATE_COUNT. */
enum remote_kind remote_kind_parse(const char *name);
enum remote_state remote_state_parse(const char *name);

bool remote_id_is_valid(const char *id);
/* Returns whether the command fetches a log or a screenshot. Such a command changes nothing at the
 * kiosk. */
bool remote_kind_has_result(enum remote_kind kind);
bool remote_state_is_open(enum remote_state state);
bool remote_state_is_from_kiosk(enum remote_state state);

#endif
