/* A request form's own words for the progress of its requests. The standard words suit a repair,
 * but not a wish, a gift or an application. Staff always see the standard words. */
#ifndef CORE_CONTENT_CATALOGUE_WORDING_H
#define CORE_CONTENT_CATALOGUE_WORDING_H

#include "core/content/catalogue/text.h"

/* The stages of a request, in the order in which they are reached. A request that is refused does
 * not reach WORDING_DONE. */
enum wording_stage {
    WORDING_FILED,
    WORDING_TAKEN,
    WORDING_POSTED,
    WORDING_DONE,
    WORDING_REFUSED,
    WORDING_STAGES /* the number of stages; also means "no stage" */
};

struct wording_step {
    /* `name` labels the stage. `line` says what happens next, and may be empty. */
    struct text name, line;
};

struct request_wording {
    bool is_unrated; /* True if the visitor is not asked to confirm, rate or reopen the request. */
    /* True if the visitor waits for nothing, so that the request has no due time. */
    bool is_untimed;
    struct wording_step steps[WORDING_STAGES];
};

struct catalogue;
struct request_kind;

/* Returns the form's own progress words, and never NULL. The result is empty if `kind` is NULL, and
 * for a discreet form, whose words would reveal its subject. */
const struct request_wording *wording_of(const struct catalogue *catalogue,
                                         const struct request_kind *kind);
/* Returns the stage for a request's state. `state` is a word of the message group request_state. */
enum wording_stage wording_stage_of(const char *state, bool is_posted);
/* These two return the form's own wording for a stage of a request, or for an event in its history.
 * They return NULL where the standard wording applies. */
const struct wording_step *wording_find(const struct request_wording *wording,
                                        enum wording_stage stage);
const struct wording_step *wording_find_event(const struct request_wording *wording,
                                              const char *event);

#endif
