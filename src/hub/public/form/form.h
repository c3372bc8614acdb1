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
    struct intake intake; /* private; it must be the first member */
    /* The page being written, which supplies the store, the arena, the language and the time. */
    struct html *html;
    const char *station;
    /* The request form or the event to book. Exactly one of `kind` and `series` is set. */
    const struct request_kind *kind;
    const struct series *series;
    /* A callback that returns a posted value as valid UTF-8, or "". The callback is NULL if nothing
     * was posted. */
    const char *(*get)(const void *ctx, const char *name);
    const void *ctx;
    /* prefills the first question that asks for a place; may be NULL */
    const struct draft_place *place;
    const char *settled; /* an option to preselect, as FIELD.OPTION; may be NULL */
    /* prefills the first question that asks for a text; may be NULL */
    const char *words;
    /* the session to book, so that no date is asked; may be NULL */
    const char *session;
    bool has_booked, is_waiting; /* as in struct intake */
    /* Set by phone_form_compose if this report cannot be added to a similar open report instead of
     * being filed (service/intent/alike.h). */
    bool cannot_join;
};

void phone_form_begin(struct phone_form *form);
/* Checks the answers and the consent, and fills the zeroed intent for outside_make. Returns false
 * if the form has errors. The caller must check that the form is offered, and wipe the intent
 * afterwards. */
bool phone_form_compose(struct phone_form *form, struct intent *out);
/* Adds an error message beside the form field `name` (such as PHONE_IN_PHONE), or above the form if
 * `name` is PHONE_IN_WHOLE. */
void phone_form_complain(struct phone_form *form, const char *name, const char *text);
/* Returns the posted or prefilled value of the form field `name`, or "". */
const char *phone_form_value(const struct phone_form *form, const char *name);

/* Returns whether the form gets an extra free-text box, which it does if none of its questions
 * always asks for free text. */
bool phone_form_takes_words(const struct phone_form *form);

/* Writes a notice if the form has errors. */
void phone_form_put_errors(struct phone_form *form);
void phone_form_put_questions(struct phone_form *form);
/* Writes the fields for the phone number, the name and the privacy consent, as far as the form's
 * definition asks for them. */
void phone_form_put_contact(struct phone_form *form);

#endif
