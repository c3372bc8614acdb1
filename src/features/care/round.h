/* Lists a community worker's round: the residents whom the worker must visit, look in on or ring
 * today. Hub only. */
#ifndef FEATURES_CARE_ROUND_H
#define FEATURES_CARE_ROUND_H

#include "core/pages/ledger.h"
#include "core/staff/access.h"
#include "features/care/standing.h"

/* The states of a stop on an officer's round, from the most pressing to the least. A round is
 * listed in this order. */
enum care_stop_state {
    /* The resident has an alert, because nobody has been able to reach the resident. */
    CARE_STOP_ALERT,
    CARE_STOP_TIMED, /* A look at the curtain or a call is due by a certain hour. */
    CARE_STOP_DUE,
    CARE_STOP_DONE, /* The resident has a care entry of today. */
};

enum { CARE_STOP_RESULTS_MAX = 6 };

/* One task for one resident on an officer's round. The texts are in the reader's language, and ""
 * if unknown. */
struct care_stop {
    const char *person, *station;
    const char *name, *door, *phone; /* personal data */
    const char *family_phone;        /* personal data; set only together with `advice` */
    const char *advice;              /* what to do after an unanswered door, or about a hospital */
    const char *building;
    const char *taking, *take; /* for CARE_STOP_ALERT, as in struct care_case_words */
    /* for CARE_STOP_ALERT: staff have knocked, and nobody came to the door */
    bool has_knocked;
    const char *what; /* a text that names the alert, the kind of care, or its result */
    enum care_stop_state state;
    enum care_way way;
    /* where the resident is recorded to be, which decides the results' wording */
    enum care_place place;
    /* For CARE_STOP_TIMED, the time by which the task is due. For CARE_STOP_DUE, the start of the
     * day on which it is due. */
    instant due_at;
    /* For CARE_STOP_DONE: the resident was seen or heard, or the curtain was open. */
    bool is_well;
    /* The usual results that the member may enter. The full staff page has the others. */
    struct care_offered {
        enum care_result result;
        const char *label;
    } results[CARE_STOP_RESULTS_MAX];
    size_t results_len;
};

struct care_round {
    struct care_stop *stops;
    size_t n;
    size_t left_out; /* how many further stops are still to be done, but did not fit the limit */
};

/* Lists at most `limit` stops of the staff member's care round: the member's own residents, and
 * those in the member's areas (grids) who have no community worker or have an alert. While the
 * member is on duty, all areas count. The listed residents are added to `shown`, which the caller
 * must write to the access log, and which must have room for `limit` more. The arena receives
 * personal data. */
struct care_round care_round_list(const struct ledger_asker *asker, size_t limit,
                                  struct access_shown *shown, struct arena *arena);

struct care_round_entry {
    const char *person, *words;
    enum care_way way;
    enum care_result result;
    /* where the phone's page showed the resident to be (enum care_place), or -1 if the page is from
     * an older software version */
    int place;
    /* when the result was noted on the phone, which may be long before it reaches the hub */
    instant at;
};
/* Returns the op that records a result from a round; the op's own rule checks the member's right.
 * Returns NULL if the resident is unknown, or the station no longer has a care plan. */
struct ledger_deed *care_round_enter(const struct ledger_asker *asker,
                                     const struct care_round_entry *entry, struct arena *arena);

#endif
