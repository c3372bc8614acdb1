/* The state of one simulation of several months of elder care: a hub with two stations and a kiosk,
 * and the reference model (model.h) that they are compared with. */
#ifndef FEATURES_CARE_MONTHS_RUN_H
#define FEATURES_CARE_MONTHS_RUN_H

#include "features/care/months/model.h"
#include "features/escalation/stage.h"
#include "system/sim/rng.h"

/* The first three of the staff are managers who keep their posts: one for each station, and one for
 * both. */
enum { CHIEF = STATIONS, FIXED_STAFF, STAFF_MAX = 12, ELDERS_MAX = 48 };

#define SITUATION_LIST(X)                                                                          \
    X(ENTRY, "entries")                                                                            \
    X(UNDO, "entries taken back")                                                                  \
    X(RESTORE, "entries restored")                                                                 \
    X(OFFLINE, "entries made offline")                                                             \
    X(KNOCK, "routine knocks that rang nobody")                                                    \
    X(KNOCK_IN_ABSENCE, "knocks during a known absence")                                           \
    X(FAILED, "failed visits on a manager's list")                                                 \
    X(ALERT, "alerts on a manager's list")                                                         \
    X(CHECK, "checks in an emergency response")                                                    \
    X(WARDEN, "doors that a building head found shut")                                             \
    X(WHISTLE, "whistles for a resident")                                                          \
    X(TAKEN, "alerts taken")                                                                       \
    X(UNKEPT, "unchecked curtains on a manager's list")                                            \
    X(SENSOR, "sensor signs during a stay in hospital")                                            \
    X(ASKED_BY_SIGN, "questions about a hospital after a sign")                                    \
    X(ASKED_WEEKLY, "weekly questions about a hospital")                                           \
    X(UNANSWERED, "such questions on a manager's list")                                            \
    X(MESSAGE, "daily messages")                                                                   \
    X(CALL, "calls")                                                                               \
    X(HALF_DAY, "calls left when a duty ended at noon")                                            \
    X(OTHER_STATION, "changes of station")                                                         \
    X(OTHER_GRID, "changes of grid")                                                               \
    X(OTHER_ROLE, "changes of role")                                                               \
    X(END, "ended accounts")                                                                       \
    X(LEAVE, "files lent for a leave")                                                             \
    X(HAND_BACK, "files handed back")                                                              \
    X(HAND_OVER, "whole hand-overs")                                                               \
    X(UNCOVERED, "files without a steward on a manager's list")                                    \
    X(ASK, "transfers asked for")                                                                  \
    X(ACCEPT, "transfers accepted")                                                                \
    X(DECLINE, "transfers declined")                                                               \
    X(WITHDRAW, "transfers withdrawn")                                                             \
    X(LATE_TRANSFER, "messages about late transfers")                                              \
    X(ADDRESS, "moves within a station")                                                           \
    X(CARE_ENDED, "files that ended")                                                              \
    X(MERGE, "merges")                                                                             \
    X(RESTART, "restarts")                                                                         \
    X(OUTAGE, "outages")
#define SITUATION_ENUM(name, words) MET_##name,
enum situation { SITUATION_LIST(SITUATION_ENUM) SITUATIONS };
#undef SITUATION_ENUM

struct run {
    struct stage stage;
    struct rng rng;
    struct arena arena; /* This arena is emptied every simulated day. */
    int64_t seed, *met;
    bool is_verbose;
    /* The index of the only station whose elders have daily monitoring. The other station must
     * raise no alert. */
    int watched;
    /* The staff accounts, followed by one building rep for each station. */
    struct clerk clerks[STAFF_MAX + STATIONS];
    struct post posts[STAFF_MAX];
    struct elder elders[ELDERS_MAX];
    int staff_len, elders_len;
    char op[ID_SIZE];      /* the id of the last op */
    char whistle[ID_SIZE]; /* the id of the open alarm about an elder, or "" */
    instant heard_until;
    day_number told_on[STATIONS], told_of_transfer_on[STATIONS];
};

extern const char *const station_ids[STATIONS];
extern const char *const grid_ids[GRIDS]; /* Each grid has one estate, with the same id. */

#define TEXT(run, ...) arena_printf(&(run)->arena, __VA_ARGS__)

static inline struct store *hub_of(const struct run *run)
{
    return run->stage.world.hub.store;
}

static inline instant now_of(const struct run *run)
{
    return run->stage.world.clock.wall;
}

static inline int pick(struct run *run, int n)
{
    return (int)rng_range(&run->rng, 0, n - 1);
}

/* ---- main.c ---- */

void run_set_clock(struct run *run, instant at);
void run_fail(const struct run *run, const struct elder *elder, const char *what);
/* Advances the clock by a second and makes an op at the hub as the staff member `by`. `fields` is
 * JSON with ' for ", and `elder` may be NULL. A refusal fails the test unless an open alert causes
 * it. */
bool run_act(struct run *run, int by, enum op_kind kind, const struct elder *elder,
             const char *fields);

/* ---- elders.c ---- */

/* Picks a random elder. Returns NULL if the draw finds no open care file. */
struct elder *elders_pick(struct run *run);
void elders_add(struct run *run, int grid);
void elders_visit(struct run *run);
void elders_visit_offline(struct run *run);
void elders_change(struct run *run);

/* ---- staff.c ---- */

void staff_hire(struct run *run, struct post post);
/* Picks a staff member who may be responsible for a care file at this station. */
int staff_pick(struct run *run, int station);
void staff_change(struct run *run);

/* ---- checks.c ---- */

void check_lists(struct run *run, int viewer);
/* Checks the notifications that the hub has made since this function last ran. */
void check_messages(struct run *run, bool is_day);
void check_figures(struct run *run);

#endif
