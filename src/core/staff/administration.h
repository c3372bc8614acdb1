/* The parts that the administration of accounts (core/staff/account.h) and of kiosks
 * (core/fleet/manage.h) have in common. `by` is the manager who acts on the staff web page, or NULL
 * for the hub's operator, who may do everything. Only the hub makes these ops, so neither a kiosk
 * nor the holder of a revoked badge can. An op's field "by" names the manager. */
#ifndef CORE_STAFF_ADMINISTRATION_H
#define CORE_STAFF_ADMINISTRATION_H

#include "base/arena.h"
#include "base/buf.h"
#include "core/domain/member.h"
#include "core/store/store.h"

/* The reasons for refusing an administrative change. Their words are keys of the message group
 * `admin_refusal`. */
#define ADMIN_REFUSAL_LIST(X)                                                                      \
    X(ALLOWED, "allowed")                                                                          \
    X(NO_RIGHT, "no_right")                                                                        \
    X(UNKNOWN, "unknown")                                                                          \
    X(ENDED, "ended") /* the account has ended, or the kiosk is retired */                         \
    X(EXISTS, "exists")                                                                            \
    X(BAD_NAME, "bad_name")                                                                        \
    X(NAME_TAKEN, "name_taken")                                                                    \
    X(NO_ROLE, "no_role")                                                                          \
    X(WARDEN_APART, "warden_apart")                                                                \
    X(WARDEN_STATION, "warden_station")                                                            \
    X(WARDEN_CHARGE, "warden_charge")                                                              \
    X(UNKNOWN_STATION, "unknown_station")                                                          \
    X(UNKNOWN_GRID, "unknown_grid")                                                                \
    X(TOO_MANY_GRIDS, "too_many_grids")                                                            \
    X(KIOSK_TOO_OLD, "kiosk_too_old")                                                              \
    X(OWN_ACCOUNT, "own_account")                                                                  \
    X(CHANGED_MEANWHILE, "changed_meanwhile")

#define ADMIN_REFUSAL_ENUM(name, word) ADMIN_##name,
enum admin_refusal { ADMIN_REFUSAL_LIST(ADMIN_REFUSAL_ENUM) };
#undef ADMIN_REFUSAL_ENUM

const char *admin_refusal_word(enum admin_refusal refusal);

/* Returns whether `by` may administer this station. The station "" stands for things that belong to
 * all stations. */
bool admin_may(const struct member *by, const char *station);
/* Like admin_may, but uses the stored account, which may have changed since `by` was read. */
bool admin_may_now(struct store *store, const struct member *by, const char *station);
/* Whether the content has stations, and this is not one of them. */
bool admin_station_is_unknown(struct store *store, const char *station);
/* Lists the ids of the content's stations, and then of removed stations that still have staff or
 * kiosks. The list is in the arena. Returns its length. */
size_t admin_list_stations(struct store *store, struct arena *arena, const char ***out);

/* Submits an op. `body` is a JSON object that still lacks "by" and its closing brace; this function
 * adds both, and frees `body`. Returns ERR_CONFLICT if the op's own rule refused it. */
enum status admin_submit(struct store *store, const struct member *by, enum op_kind kind,
                         struct buf *body) MUST_CHECK;

#endif
