/* Summarises a request's answers for a message to staff: the fixed option that makes the request
 * pressing, and the place. Only names from the content are used, so nothing that was typed is told.
 * A building is told only for a danger to life whose public alarm names it. */
#ifndef FEATURES_ESCALATION_REQUEST_GIST_H
#define FEATURES_ESCALATION_REQUEST_GIST_H

#include "features/escalation/incident.h"

/* A text that does not apply is empty. */
struct request_gist {
    struct text answer; /* the chosen options that have a warning or an urgency */
    bool is_in_title;   /* The incident's title says the same. */
    const char *lead;   /* the first of them in a few Chinese words, for a template */
    const char *kind;   /* the kind's Chinese name, if `lead` does not say what it is about */
    struct text place;  /* an estate, or a road with its landmark; or else the incident's */
    bool has_sealed_place;
};

/* Anything but a request that is not confidential gets only the incident's place. */
struct request_gist request_gist_read(struct store *store, const struct incident *incident,
                                      struct arena *arena);
/* Whether a chosen option has a warning or an urgency, or may have one behind a personal question.
 */
bool request_gist_tells_of_danger(struct store *store, const struct incident *incident,
                                  const struct request_kind *kind, struct arena *arena);

#endif
