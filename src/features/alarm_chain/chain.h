/* Checks whether an alarm tonight would reach a person, for the page 报警畅通 (alarm readiness).
 * The result's texts are in the reader's language, and have no personal data. The check only reads.
 * Hub only. */
#ifndef FEATURES_ALARM_CHAIN_CHAIN_H
#define FEATURES_ALARM_CHAIN_CHAIN_H

#include "base/arena.h"
#include "base/instant.h"
#include "base/lang.h"
#include "core/store/store.h"

/* The links of the chain that carries an alarm to a person. Their names are keys of the message
 * group `chain_link`. */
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

/* The state of one link of the alarm chain. A later value is worse. */
enum chain_state {
    CHAIN_UNUSED,      /* The station has nothing of this kind. */
    CHAIN_GOOD,        /* The link has been seen to work. */
    CHAIN_UNCONFIRMED, /* The provider accepts the messages, but their outcome is unknown. */
    CHAIN_UNTRIED,
    CHAIN_WEAK, /* The link works, but less well than an alarm needs. */
    CHAIN_BROKEN,
};

/* The staff page on which a weak link can be fixed. The comments say what the link's `ref` names
 * for each; `ref` may also be "". */
enum chain_remedy {
    REMEDY_WEEK,    /* opens the rota's week view */
    REMEDY_ROTA,    /* `ref` is a duty */
    REMEDY_STATION, /* the station's phone numbers are wrong */
    REMEDY_PHONE,   /* `ref` is a staff member */
    REMEDY_CHANNEL, /* `ref` is a channel */
    REMEDY_KIOSK,   /* `ref` is a kiosk */
    REMEDY_SENSOR,  /* `ref` is a sensor device */
    REMEDY_HUB,
    REMEDY_DRILL,
    REMEDY_DRILL_LOG,
};

struct chain_link {
    enum chain_state state;
    const char *finding, *detail; /* one line each; `detail` may be "" */
    enum chain_remedy remedy;
    const char *ref, *action; /* `action` is the label of the remedy's button. */
};

/* The first call or message to one recipient in a simulated escalation of an alarm. */
struct chain_step {
    instant at;
    const char *who, *role;
    enum chain_state state; /* good, unconfirmed, untried or broken */
    bool is_post;           /* True if the recipient is the group chat. */
    bool is_on_duty, is_neighbour, has_left;
    bool is_used_up, is_limited; /* as in struct phone_facts (phone_facts.h) */
    /* The number that is called, as a staff member's id or as a phone number. At most one of the
     * two is set. */
    const char *member, *phone;
};

struct alarm_chain {
    enum chain_state state;
    const char *answer, *detail;
    struct chain_link links[CHAIN_LINKS];
    int broken; /* the number of broken links */
    /* `steps` are the simulated escalation of an alarm raised at `played_at`. That is the start of
     * the night's worst-covered shift, or 23:00 if all are alike. */
    instant played_at;
    struct chain_step *steps;
    size_t steps_len;
};

struct chain_question {
    struct store *store;
    struct arena *arena; /* holds the result */
    const struct catalogue *catalogue;
    const char *station; /* the id of a station in the catalogue */
    enum lang lang;
    instant now;
};

struct alarm_chain alarm_chain_judge(const struct chain_question *question);
const char *alarm_chain_link_name(enum chain_link_kind kind);

/* Managers are told of a broken link in the alarm chain from this time of day on. */
enum { CHAIN_TELL_FROM_S = 16 * HOUR_S };
/* The topic of the messages about a broken alarm chain. Their `ref` is the station. */
#define CHAIN_TOPIC "chain"

#endif
