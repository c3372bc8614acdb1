/* The kiosk's own forms on a resident's phone: a request or a booking. The questions are written by
 * hub/form/fields.h and checked by service/web_form/phone_in.h, as they are when staff take a call.
 *
 * A page fills in a `struct phone_form` and calls phone_form_begin. If the form was posted, it
 * calls phone_form_compose. If that fails, or nothing was posted, it writes its <form class="ask">,
 * phone_form_put_errors, phone_form_put_questions, phone_form_put_contact and its button.
 * Give the page public_form_css, public_conditions_js, public_kept_js and public_form_js. The
 * script hides the questions that do not apply; without it a line says when each one counts. */
#ifndef HUB_PUBLIC_FORM_FORM_H
#define HUB_PUBLIC_FORM_FORM_H

#include "hub/form/fields.h"
#include "service/intent/intent.h"

#define PHONE_FORM_CONSENT "f.consent"

struct phone_form {
    struct intake intake; /* is private, and must come first */
    struct html *html;    /* The store, the arena, the language and the time are taken from it. */
    const char *station;
    const struct request_kind *kind; /* One of these two is set. */
    const struct series *series;
    /* Returns a posted value as valid UTF-8, or "". It is NULL if nothing was posted. */
    const char *(*get)(const void *ctx, const char *name);
    const void *ctx;
    const struct draft_place *place; /* answers the first question for a place; may be NULL */
    const char *settled;             /* FIELD.OPTION is chosen at first; may be NULL */
    const char *words;               /* answer the first question for a text; may be NULL */
    const char *session;             /* is booked, so no date is asked; may be NULL */
    bool has_booked, is_waiting;     /* as in struct intake */
    bool cannot_join;                /* phone_form_compose sets it (service/intent/alike.h). */
};

void phone_form_begin(struct phone_form *form);
/* Checks the answers and the consent, and fills the zeroed intent for outside_make. The caller has
 * checked that the form is offered, and wipes the intent. False: the form has errors. */
bool phone_form_compose(struct phone_form *form, struct intent *out);
/* Adds an error beside the value with this name (PHONE_IN_PHONE…), or with PHONE_IN_WHOLE above the
 * form. */
void phone_form_complain(struct phone_form *form, const char *name, const char *text);
/* A value as it was posted or filled in, or "". */
const char *phone_form_value(const struct phone_form *form, const char *name);

/* Whether the form has a box for the visitor's own words, because no question always asks for them.
 */
bool phone_form_takes_words(const struct phone_form *form);

/* Writes a notice if the form has errors. */
void phone_form_put_errors(struct phone_form *form);
void phone_form_put_questions(struct phone_form *form);
/* Writes the phone number, the name and the consent, as far as the content asks for them. */
void phone_form_put_contact(struct phone_form *form);

#endif
