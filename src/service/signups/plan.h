/* Plans what a pasted list of sign-ups (features/signups/signup.h) would do to a session. The
 * preview, the booking and the result each make this plan anew from the text and the current
 * bookings. Nothing is stored between them, and pasting a list again adds only its new lines. Hub
 * only; it writes nothing. */
#ifndef SERVICE_SIGNUPS_PLAN_H
#define SERVICE_SIGNUPS_PLAN_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/text.h"
#include "service/signups/held.h"

/* The name of the form field with staff's answer to the question about a pasted line, and its two
 * values: book the line, or leave it out. */
#define SIGNUP_CHOICE "do"
#define SIGNUP_TAKE "take"
#define SIGNUP_LEAVE "leave"

enum signup_step {
    SIGNUP_STEP_ASK, /* Staff have not yet given a usable answer to the question about this line. */
    SIGNUP_STEP_BOOK,
    SIGNUP_STEP_RESIZE,
    SIGNUP_STEP_KEEP,
    SIGNUP_STEP_REPEAT,
    SIGNUP_STEP_LEAVE,
};

struct signup_row {
    struct signup line; /* with staff's corrections */
    const char *mark;
    int tag;
    enum signup_step step;
    const char *question; /* the question for staff about this line, or NULL */
    const char *error;    /* why the line cannot be booked as it is, or NULL */
    /* Which "same choice for all" button covers this line. It is SIGNUP_BATCH_NONE also if the
     * question comes from an existing booking or a booking rule. */
    enum signup_batch batch;
    const struct signup_held *held; /* the person's current booking, or NULL */
    bool is_sharer;
    /* the expected verdict of a BOOK or RESIZE step, by the current rules and free places */
    enum verdict_code forecast;
};

struct signup_plan {
    /* The caller sets the fields from here to `typed`. */
    const struct desk *desk;
    const char *session;
    enum lang lang;
    struct arena *arena;
    /* Returns what staff entered for one pasted line, or "" if nothing. `part` is SIGNUP_CHOICE,
     * "name", "children", "phone", "party" or "remark". */
    const char *(*answer)(const struct signup_plan *plan, size_t row, const char *part);
    const char *typed; /* the submitted form, for the `answer` callback to read */

    struct session_plan of;
    struct signup_row *rows;
    size_t n;
    struct signup_held *held;
    size_t held_n;
};

/* Whether this staff member may book a pasted list of sign-ups into this session now. */
bool signup_plan_is_open(const struct member *member, const struct session_plan *session,
                         instant now);
/* Finds the session. Returns ERR_NOT_FOUND if there is none, and ERR_AUTH if this member may not
 * paste into it. */
enum status signup_plan_begin(struct signup_plan *plan) MUST_CHECK;
/* Makes the plan for the pasted text. It returns ERR_LIMIT when signups_read does. */
enum status signup_plan_make(struct signup_plan *plan, const char *text) MUST_CHECK;
size_t signup_plan_count(const struct signup_plan *plan, enum signup_step step);
/* Returns whether this pasted booking is still valid although the list no longer has its line. */
bool signup_held_has_gone(const struct signup_held *held);

#endif
