/* What visitors ask for in the sample history, and what staff answer. */
#ifndef SYSTEM_DEMO_HISTORY_REQUEST_CASES_H
#define SYSTEM_DEMO_HISTORY_REQUEST_CASES_H

#include <stddef.h>

#include "core/content/catalogue/catalogue.h"

struct request_case {
    const char *request; /* its id in the content */
    const char *answers; /* FIELD.OPTION, separated by spaces */
    struct text words;   /* the visitor's own, for the form's text field, or empty */
    struct text result;  /* what staff write when they close it */
    const char *offer;   /* PARTNER.OFFER that staff ask to do it, or NULL */
};

extern const struct request_case request_cases[];
extern const size_t request_cases_len;

/* The handout has receipts for these: one that is being worked on, and one that can be rated. */
extern const struct request_case request_case_in_progress, request_case_to_rate;
/* This one has just come in, and waits for staff to take it. */
extern const struct request_case request_case_new;
/* One is close to its deadline, and one is done and waits for the follow-up call. */
extern const struct request_case request_case_due_soon, request_case_to_follow_up;

#endif
