/* A request's own words for its progress. The usual ones suit a repair, but not a wish, a gift or
 * an application. Staff always see the usual ones. */
#ifndef CORE_CONTENT_CATALOGUE_WORDING_H
#define CORE_CONTENT_CATALOGUE_WORDING_H

#include "core/content/catalogue/text.h"

/* In the order in which they are reached. A request that is refused does not reach WORDING_DONE. */
enum wording_stage {
    WORDING_FILED,
    WORDING_TAKEN,
    WORDING_POSTED,
    WORDING_DONE,
    WORDING_REFUSED,
    WORDING_STAGES /* also: none of them */
};

struct wording_step {
    struct text name, line; /* The line says what happens next, and may be empty. */
};

struct request_wording {
    bool is_unrated; /* The visitor is not asked to confirm, rate or reopen it. */
    bool is_untimed; /* The visitor waits for nothing, so it has no due time. */
    struct wording_step steps[WORDING_STAGES];
};

struct catalogue;
struct request_kind;

/* Never NULL. It is empty if `kind` is NULL, or discreet, because its words would identify it. */
const struct request_wording *wording_of(const struct catalogue *catalogue,
                                         const struct request_kind *kind);
/* `state` is a word of the message group request_state. */
enum wording_stage wording_stage_of(const char *state, bool is_posted);
/* These two return NULL where the usual words apply. */
const struct wording_step *wording_find(const struct request_wording *wording,
                                        enum wording_stage stage);
const struct wording_step *wording_find_event(const struct request_wording *wording,
                                              const char *event);

#endif
