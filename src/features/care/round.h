/* Lists a grid officer's round: the residents whom the officer must visit, look in on or ring
 * today. Hub only. */
#ifndef FEATURES_CARE_ROUND_H
#define FEATURES_CARE_ROUND_H

#include "core/pages/ledger.h"
#include "core/staff/access.h"
#include "features/care/standing.h"

/* From the most pressing to the least, which is the order of a round. */
enum care_stop_state {
    CARE_STOP_ALERT, /* There is no news of the resident. */
    CARE_STOP_TIMED, /* A curtain or a call is due by a certain hour. */
    CARE_STOP_DUE,
    CARE_STOP_DONE, /* It has an entry of today. */
};

enum { CARE_STOP_RESULTS_MAX = 6 };

/* One thing to do for one resident. The texts are in the asker's language, and "" if unknown. */
struct care_stop {
    const char *person, *station;
    const char *name, *door, *phone; /* personal */
    const char *family_phone;        /* personal; only with advice */
    const char *advice;              /* what to do after an unanswered door, or about a hospital */
    const char *building;
    const char *taking, *take; /* ALERT: as in struct care_case_words */
    bool has_knocked;          /* ALERT: nobody answered the door */
    const char *what;          /* the alert, the kind of care, or what came of it */
    enum care_stop_state state;
    enum care_way way;
    enum care_place place; /* for which the results are worded */
    instant due_at;        /* TIMED: the hour; DUE: the start of the day */
    bool is_well;          /* DONE: the resident was seen or heard, or the curtain was open */
    /* The usual results that the member may enter. The ledger's page has the others. */
    struct care_offered {
        enum care_result result;
        const char *label;
    } results[CARE_STOP_RESULTS_MAX];
    size_t results_len;
};

struct care_round {
    struct care_stop *stops;
    size_t n;
    size_t left_out; /* further stops that are still to be done */
};

/* Lists at most `limit` stops: for the member's own residents, and in her grids for those who have
 * no steward or are being looked for. While she is on duty, that holds in all grids. It adds the
 * named residents to `shown`, which the caller must record, and for which `limit` must leave room.
 * The arena receives personal data. */
struct care_round care_round_list(const struct ledger_asker *asker, size_t limit,
                                  struct access_shown *shown, struct arena *arena);

struct care_round_entry {
    const char *person, *words;
    enum care_way way;
    enum care_result result;
    int place;  /* that of the stop; -1: the page is of an earlier release */
    instant at; /* when it was noted, which may be long before it arrives */
};
/* The op that enters this; its rule judges the right. NULL: the resident is unknown, or the station
 * has no care plan any more. */
struct ledger_deed *care_round_enter(const struct ledger_asker *asker,
                                     const struct care_round_entry *entry, struct arena *arena);

#endif
