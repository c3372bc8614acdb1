/* What visitors ask for in the sample history, and what staff answer. */
#ifndef SYSTEM_DEMO_HISTORY_REQUEST_CASES_H
#define SYSTEM_DEMO_HISTORY_REQUEST_CASES_H

#include <stddef.h>

#include "core/content/catalogue/catalogue.h"

struct request_case {
    const char *request; /* The id of the request's form in the content. */
    /* The options that the visitor chooses in the form, each as FIELD.OPTION, separated by
     * spaces. */
    const char *answers;
    struct text words;  /* The visitor's own words for the form's text field, or empty. */
    struct text result; /* The note that staff write when they close the request. */
    const char *offer;  /* The PARTNER.OFFER that staff pass the work on to, or NULL. */
};

extern const struct request_case request_cases[];
extern const size_t request_cases_len;

/* The two requests whose receipts the demo's user can scan: one that is being worked on, and one
 * that can be rated. */
extern const struct request_case request_case_in_progress, request_case_to_rate;
/* A request that has just come in when the demo opens, and waits for staff to take it. */
extern const struct request_case request_case_new;
/* Two more requests as they are when the demo opens: one is close to its deadline, and one is done
 * and waits for the follow-up call. */
extern const struct request_case request_case_due_soon, request_case_to_follow_up;

#endif
