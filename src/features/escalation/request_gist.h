/* Summarises the answers in a request's form for a message to staff: the selected option that makes
 * the request urgent, and the place. Only names from the content are used, so no free text is
 * revealed. The building is named only for a danger to life whose public alarm names it too. */
#ifndef FEATURES_ESCALATION_REQUEST_GIST_H
#define FEATURES_ESCALATION_REQUEST_GIST_H

#include "features/escalation/incident.h"

/* A text that does not apply is empty. */
struct request_gist {
    struct text answer; /* the chosen options that have a warning or an urgency */
    bool is_in_title;   /* The incident's title already says the same as `answer`. */
    /* the first of those options in a few Chinese words, for a message template */
    const char *lead;
    /* the request kind's Chinese name, if `lead` alone does not say what the request is about */
    const char *kind;
    struct text place; /* an estate, or a road with its landmark; or else the incident's place */
    bool has_sealed_place;
};

/* Returns the summary of a request's answers. For a confidential request or any other incident,
 * only the incident's place is filled in. */
struct request_gist request_gist_read(struct store *store, const struct incident *incident,
                                      struct arena *arena);
/* Returns whether an option selected in the request's form has a warning or an urgency, or might
 * have one that is hidden because the answer is personal data. */
bool request_gist_tells_of_danger(struct store *store, const struct incident *incident,
                                  const struct request_kind *kind, struct arena *arena);

#endif
