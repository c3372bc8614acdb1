/* How far a kiosk has come with the software update that its hub offers. The states' names are sent
 * to the hub, are written by yizhan-kiosk-update, and are keys of the message group
 * `update_state`. */
#ifndef CORE_FLEET_UPDATE_STATE_H
#define CORE_FLEET_UPDATE_STATE_H

#define UPDATE_STATE_LIST(X)                                                                       \
    X(OFFERED, "offered")                                                                          \
    X(FETCHING, "fetching")                                                                        \
    X(WAITING, "waiting")                                                                          \
    X(ON_TRIAL, "on_trial")                                                                        \
    X(INSTALLED, "installed")                                                                      \
    X(NOT_NEWER, "not_newer")                                                                      \
    /* After these failures the kiosk tries again. */                                              \
    X(NO_SPACE, "no_space")                                                                        \
    X(NEEDS_PACKAGES, "needs_packages")                                                            \
    X(INTERRUPTED, "interrupted")                                                                  \
    /* After these it does not. */                                                                 \
    X(DAMAGED, "damaged")                                                                          \
    X(REFUSED, "refused")                                                                          \
    X(ROLLED_BACK, "rolled_back")                                                                  \
    X(FAILED, "failed")

#define UPDATE_ENUM(name, text) UPDATE_##name,
enum update_state { UPDATE_STATE_LIST(UPDATE_ENUM) UPDATE_STATE_COUNT };
#undef UPDATE_ENUM

/* An update's id is the start of its file's hash, in hexadecimal. */
enum { UPDATE_ID_BYTES = 8, UPDATE_ID_SIZE = 2 * UPDATE_ID_BYTES + 1 };

const char *update_state_name(enum update_state state);
/* Returns the update state with this name, or UPDATE_FAILED for an unknown name. */
enum update_state update_state_parse(const char *name);
bool update_state_is_failure(enum update_state state);
bool update_state_is_retried(enum update_state state);
bool update_id_is_valid(const char *id);

#endif
