/* A drill climbs the first rounds of an alarm's ladder with real messages that say what they are.
 *
 * It is no op and no alarm. Only the hub's table `drill` and its outbox know of it, so it is in no
 * feed, figure or report view, and webhooks get nothing of it. Hub only. */
#ifndef FEATURES_ALARM_CHAIN_DRILL_H
#define FEATURES_ALARM_CHAIN_DRILL_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/domain/member.h"
#include "core/store/mechanism.h"
#include "core/store/store.h"

#define DRILL_DUE "drill"
/* The topic of its messages; their ref is its id. */
#define DRILL_TOPIC "drill"

enum { DRILL_ID_SIZE = 2 * OP_ID_SIZE + 1, DRILL_AHEAD_MAX_S = DAY_S };

/* The numbers are stored. */
enum drill_state {
    DRILL_PLANNED,
    DRILL_RUNNING,
    DRILL_PASSED,
    DRILL_UNANSWERED,
    DRILL_UNSENT, /* No service accepted any of its messages. */
    DRILL_GAVE_WAY,
    DRILL_CALLED_OFF,
    DRILL_INTERRUPTED, /* The hub was away or restored, or its clock was changed. */
};

struct drill {
    char id[DRILL_ID_SIZE], station[KIOSK_ID_SIZE];
    char planned_by[CONTENT_ID_SIZE], taken_by[CONTENT_ID_SIZE];
    enum drill_state state;
    instant planned_at, starts_at, next_at, ended_at;
    int64_t round;
    bool has_neighbours;
};

/* The words belong to the messages `drill_refusal`. */
#define DRILL_REFUSAL_LIST(X)                                                                      \
    X(ALLOWED, "allowed")                                                                          \
    X(NO_RIGHT, "no_right")                                                                        \
    X(NO_CHANNEL, "no_channel")                                                                    \
    X(ANOTHER, "another")                                                                          \
    X(ALARM, "alarm")                                                                              \
    X(NO_CALLS, "no_calls")                                                                        \
    X(BAD_TIME, "bad_time")                                                                        \
    X(NOTHING_SENT, "nothing_sent")                                                                \
    X(OVER, "over")

#define DRILL_REFUSAL_ENUM(name, word) DRILL_##name,
enum drill_refusal { DRILL_REFUSAL_LIST(DRILL_REFUSAL_ENUM) };
#undef DRILL_REFUSAL_ENUM

const char *drill_refusal_word(enum drill_refusal refusal);

/* ---- reading ---- */

bool drill_find(struct store *store, const char *id, struct drill *out);
/* A station has at most one drill that is planned or running. */
bool drill_find_open(struct store *store, const char *station, struct drill *out);
/* The station's own running drill, or else another's that has reached it as a neighbour. */
bool drill_find_calling(struct store *store, const char *station, struct drill *out);
/* The last one that passed or failed. */
bool drill_find_decided(struct store *store, const char *station, struct drill *out);
/* The newest comes first. */
size_t drill_list(struct store *store, const char *station, struct drill *out, size_t max);
/* Whether it has ended although none of the calls that it wanted went out. */
bool drill_is_unrung(struct store *store, const struct drill *drill);
/* One phrase, such as "Liu took it after 48 seconds". */
const char *drill_say_outcome(struct store *store, const struct drill *drill, enum lang lang,
                              struct arena *arena);

/* Whether the providers' limits keep every call for real alarms during a drill that starts then. */
bool drill_is_held_back(struct store *store, const struct catalogue *catalogue, const char *station,
                        instant starts_at);
bool drill_may_plan(const struct member *member, const char *station);
/* Any member may who could take a real alarm of that station. */
bool drill_may_take(struct store *store, const struct drill *drill, const struct member *member);
/* Taking a drill of which no message has left would prove nothing, so that is refused too. */
enum drill_refusal drill_check_taking(struct store *store, const char *id, const char *member);

/* ---- changing, in a batch ---- */

struct drill_plan {
    const char *station, *by;
    const char *nonce; /* A plan with a known nonce changes nothing. */
    instant starts_at; /* 0: now */
};
enum drill_refusal drill_plan(struct store *store, const struct drill_plan *plan, instant now);
enum drill_refusal drill_take(struct store *store, const char *id, const char *member, instant now);
enum drill_refusal drill_call_off(struct store *store, const char *id, const char *member,
                                  instant now);
/* Has every running drill look at the alarms and at its messages before the hub's step ends. */
void drill_wake_running(struct store *store);
void drill_run(struct store *store, const struct due_row *due, instant now);

#endif
