/* Checks whether an alarm tonight would reach a person, for the page 报警畅通 (alarm readiness).
 * The answer is data in the asker's language, and nothing in it is personal. Judging only reads.
 * Hub only. */
#ifndef FEATURES_ALARM_CHAIN_CHAIN_H
#define FEATURES_ALARM_CHAIN_CHAIN_H

#include "base/arena.h"
#include "base/instant.h"
#include "base/lang.h"
#include "core/store/store.h"

/* The names belong to the messages `chain_link`. */
#define CHAIN_LINK_LIST(X)                                                                         \
    X(ROTA, "rota")                                                                                \
    X(PHONES, "phones")                                                                            \
    X(CHANNELS, "channels")                                                                        \
    X(LIMITS, "limits")                                                                            \
    X(KIOSKS, "kiosks")                                                                            \
    X(SENSORS, "sensors")                                                                          \
    X(HUB, "hub")                                                                                  \
    X(DRILL, "drill")

#define CHAIN_LINK_ENUM(name, word) CHAIN_##name,
enum chain_link_kind { CHAIN_LINK_LIST(CHAIN_LINK_ENUM) CHAIN_LINKS };
#undef CHAIN_LINK_ENUM

/* A later state is worse. */
enum chain_state {
    CHAIN_UNUSED,      /* The station has nothing of this kind. */
    CHAIN_GOOD,        /* It has been seen to work. */
    CHAIN_UNCONFIRMED, /* The provider accepts its messages, but their outcome is unknown. */
    CHAIN_UNTRIED,
    CHAIN_WEAK, /* It works, but less well than an alarm needs. */
    CHAIN_BROKEN,
};

/* Where a link is mended. The comments say what its `ref` is, which may also be "". */
enum chain_remedy {
    REMEDY_WEEK,    /* the rota as a week */
    REMEDY_ROTA,    /* a duty */
    REMEDY_STATION, /* its phones are wrong */
    REMEDY_PHONE,   /* a member */
    REMEDY_CHANNEL, /* a channel */
    REMEDY_KIOSK,   /* a kiosk */
    REMEDY_SENSOR,  /* a device */
    REMEDY_HUB,
    REMEDY_DRILL,
    REMEDY_DRILL_LOG,
};

struct chain_link {
    enum chain_state state;
    const char *finding, *detail; /* one line each; `detail` may be "" */
    enum chain_remedy remedy;
    const char *ref, *action; /* `action` labels the remedy. */
};

/* The first time that the ladder turns to one recipient. */
struct chain_step {
    instant at;
    const char *who, *role;
    enum chain_state state; /* good, unconfirmed, untried or broken */
    bool is_post;           /* It is the group chat. */
    bool is_on_duty, is_neighbour, has_left;
    bool is_used_up, is_limited; /* as in phone_facts.h */
    /* At most one of these two names the number. */
    const char *member, *phone;
};

struct alarm_chain {
    enum chain_state state;
    const char *answer, *detail;
    struct chain_link links[CHAIN_LINKS];
    int broken; /* how many links are */
    /* The ladder of an alarm at the night's worst moment, or else at 23:00. */
    instant played_at;
    struct chain_step *steps;
    size_t steps_len;
};

struct chain_question {
    struct store *store;
    struct arena *arena; /* for the answer */
    const struct catalogue *catalogue;
    const char *station; /* one of the catalogue's */
    enum lang lang;
    instant now;
};

struct alarm_chain alarm_chain_judge(const struct chain_question *question);
const char *alarm_chain_link_name(enum chain_link_kind kind);

/* Managers are told of a broken link from this hour on. */
enum { CHAIN_TELL_FROM_S = 16 * HOUR_S };
/* The topic of those messages; their ref is the station. */
#define CHAIN_TOPIC "chain"

#endif
