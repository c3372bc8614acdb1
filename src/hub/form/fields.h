/* The questions of a request or a booking, for staff who take a call (hub/web/intake) and for
 * residents on their own phones (hub/public/form). */
#ifndef HUB_FORM_FIELDS_H
#define HUB_FORM_FIELDS_H

#include "hub/html/components.h"
#include "service/web_form/phone_in.h"

struct intake_staff;
struct session_offer;

struct intake {
    struct intake_staff *staff; /* NULL when the form is on a resident's phone */
    const struct catalogue *catalogue;
    struct phone_in call;
    struct html html;
    bool has_focus;  /* a field has been given the focus */
    bool has_booked; /* The hub has just said that this phone number has booked the session. */
    /* The form's only session is full, so a booking would join the waiting list. */
    bool is_waiting;
    /* The question about the location is in a collapsed section, so the caller writes the question
     * about the building's entrance after that section. */
    bool is_place_folded;
};

/* ---- fields.c ---- */

struct intake_field {
    const char *name, *label;
    const char *hint;       /* may be NULL */
    const char *classes;    /* CSS classes of a group of choices; NULL means "choices" */
    struct attributes more; /* further attributes of an input */
    const char *shown_if;   /* a condition for conditions.js; NULL if the field is always shown */
    bool is_optional;
    bool is_long; /* an input of several lines */
};

const char *intake_value(const struct intake *intake, const char *name);
void intake_put_input(struct intake *intake, struct intake_field field);
void intake_begin_select(struct intake *intake, struct intake_field field);
void intake_put_option(struct intake *intake, const char *name, const char *value,
                       const char *label);
void intake_end_select(struct intake *intake, const char *name);
/* Begin and end a group of choices. Ending it also writes the error of the field with that name. */
void intake_begin_group(struct intake *intake, struct intake_field field);
void intake_end_group(struct intake *intake, const char *name);
/* Writes a radio button, or a checkbox if `value` is NULL. `line` is a subtitle, and may be
 * NULL. */
void intake_put_choice(struct intake *intake, const char *name, const char *value,
                       const char *label, const char *line);
void intake_put_name(struct intake *intake, const struct contact_policy *policy);

/* ---- consent.c ---- */

/* Says who reads the form's personal data, how long it is kept, and how to withdraw. */
const char *intake_say_consent(const struct intake *intake);
/* Asks for a yes or no for each outside party that would read the personal data, if there is
 * any. */
void intake_put_readers(struct intake *intake);

/* ---- sessions.c ---- */

bool intake_is_full(const struct session_offer *one);
const char *intake_say_places(const struct html *html, const struct session_offer *one);
const char *intake_say_time(const struct html *html, instant from, instant until);
/* Asks for the session and the number of people, offering every option that any bookable date
 * allows. A session shows its place and cost if they differ from those of `usual`. */
void intake_put_sessions(struct intake *intake, const struct series *usual);
/* Writes the questions about the number of people, the length and the purpose of a booking whose
 * session is already known. */
void intake_put_party(struct intake *intake, const char *session);
/* If the phone number has already booked the session (`has_booked`), asks whether this booking is
 * for another person with the same phone number. */
void intake_put_sharer(struct intake *intake);

/* ---- turns.c ---- */

/* Asks for the time slot within a session that has slots. `shown_if` is NULL if the form has no
 * other session, and the earliest slot is then preselected. */
void intake_put_turns(struct intake *intake, const char *session, const char *shown_if);

/* ---- dates.c ---- */

/* Offers further dates of the event as checkboxes. `first` is the session being booked, or NULL. */
void intake_put_dates(struct intake *intake, const char *first);

/* ---- questions.c ---- */

/* Writes the input for one question, without the wrapper that hides it while its condition is
 * false. `call.kind` may be NULL. */
void intake_put_answer(struct intake *intake, const struct field *field);
/* Writes a question of `call.kind`, shown only while its condition holds. */
void intake_put_question(struct intake *intake, const struct field *field);
/* Asks for the building's entrance. Writes nothing unless `field` is the building question of a
 * report that others can join. */
void intake_put_entrance(struct intake *intake, const struct field *field);
/* Writes the text box for remarks in addition to the form's answers. */
void intake_put_addition(struct intake *intake, enum msg label);
void intake_put_questions(struct intake *intake);

#endif
