/* The form for a station's weekly hours and night phone. The setup wizard and a running station
 * both use it. Its fields are named "f.…", so drafts keep them. */
#ifndef HUB_WEB_HOURS_FORM_H
#define HUB_WEB_HOURS_FORM_H

#include "core/domain/opening.h"
#include "hub/html/markup.h"

/* The path, after COUNTER_ROOT, to which hours.js posts the form to have its bar chart and example
 * sentences redrawn. */
#define HOURS_FOLLOW "/hours.follow"

struct hours_field {
    const char *typed, *problem;
};

struct hours_form {
    struct opening_week week; /* The parsed hours. A field with a problem contributes none. */
    const char *night_phone;  /* the phone number to call at night, or "" if there is none */
    struct hours_field days[OPENING_ROWS][OPENING_KINDS], phone;
    bool has_night_phone;
    bool is_week_read; /* The hours of all days were parsed without error. */
};

void hours_form_fill(struct hours_form *form, const struct opening_week *week,
                     const char *night_phone, struct arena *arena);
/* Parses the URL-encoded `fields` of the posted form into `form`. Returns false if a field has an
 * error. */
bool hours_form_read(struct hours_form *form, const char *fields, enum lang lang,
                     struct arena *arena);
/* Writes the fields, and beside them what the kiosk will say, into the caller's open <form>. */
void hours_form_put(struct html *html, const struct hours_form *form, struct markup footer);

#endif
