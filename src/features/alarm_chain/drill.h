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
/* The topic of a drill's messages. Their `ref` is the drill's id. */
#define DRILL_TOPIC "drill"

enum { DRILL_ID_SIZE = 2 * OP_ID_SIZE + 1, DRILL_AHEAD_MAX_S = DAY_S };

/* The states of an alarm drill. The values are stored, so they must not change. */
enum drill_state {
    DRILL_PLANNED,
    DRILL_RUNNING,
    DRILL_PASSED,
    DRILL_UNANSWERED,
    DRILL_UNSENT, /* No service accepted any of the drill's messages. */
    DRILL_GAVE_WAY,
    DRILL_CALLED_OFF,
    DRILL_INTERRUPTED, /* The hub was down or restored, or its clock was changed. */
};

struct drill {
    char id[DRILL_ID_SIZE], station[KIOSK_ID_SIZE];
    char planned_by[CONTENT_ID_SIZE], taken_by[CONTENT_ID_SIZE];
    enum drill_state state;
    instant planned_at, starts_at, next_at, ended_at;
    int64_t round;
    bool has_neighbours;
};

/* The reasons for refusing to plan an alarm drill, or to let a staff member respond to (take) one.
 * Their names are keys of the message group `drill_refusal`. */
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
/* Finds the station's drill that is planned or running. There is at most one. */
bool drill_find_open(struct store *store, const char *station, struct drill *out);
/* Finds the station's own running drill, or else a neighbouring station's drill that has escalated
 * to it. */
bool drill_find_calling(struct store *store, const char *station, struct drill *out);
/* Finds the station's last drill that passed or failed. */
bool drill_find_decided(struct store *store, const char *station, struct drill *out);
/* Lists up to `max` of the station's drills, the newest first, and returns their number. */
size_t drill_list(struct store *store, const char *station, struct drill *out, size_t max);
/* Returns whether the drill has ended without any of its phone calls having gone out. */
bool drill_is_unrung(struct store *store, const struct drill *drill);
/* Returns the drill's outcome as one phrase, such as "Liu took it after 48 seconds". */
const char *drill_say_outcome(struct store *store, const struct drill *drill, enum lang lang,
                              struct arena *arena);

/* Returns whether a drill at `starts_at` would have an escalation round without any phone call,
 * because the few calls that the providers' rate limits allow are reserved for real alarms. */
bool drill_is_held_back(struct store *store, const struct catalogue *catalogue, const char *station,
                        instant starts_at);
bool drill_may_plan(const struct member *member, const char *station);
/* Returns whether the staff member may take (respond to) the drill. Anybody may who could take a
 * real alarm of that station. */
bool drill_may_take(struct store *store, const struct drill *drill, const struct member *member);
/* Returns whether the staff member can take (respond to) the drill, or why not. Taking it before
 * any of its messages has been sent is refused too, because that would prove nothing. */
enum drill_refusal drill_check_taking(struct store *store, const char *id, const char *member);

/* ---- changing, in a batch ---- */

struct drill_plan {
    const char *station, *by;
    const char *nonce; /* A repeated plan with the same nonce changes nothing. */
    instant starts_at; /* 0 means now */
};
enum drill_refusal drill_plan(struct store *store, const struct drill_plan *plan, instant now);
enum drill_refusal drill_take(struct store *store, const char *id, const char *member, instant now);
enum drill_refusal drill_call_off(struct store *store, const char *id, const char *member,
                                  instant now);
/* Makes every running drill check for real alarms and for the results of its messages, before the
 * hub commits its current batch of work. */
void drill_wake_running(struct store *store);
void drill_run(struct store *store, const struct due_row *due, instant now);

#endif
