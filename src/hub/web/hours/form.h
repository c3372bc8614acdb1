/* The form for a station's week and night phone. The wizard and a running station both use it. Its
 * fields are named "f.…", so drafts keep them. */
#ifndef HUB_WEB_HOURS_FORM_H
#define HUB_WEB_HOURS_FORM_H

#include "core/domain/opening.h"
#include "hub/html/markup.h"

/* After COUNTER_ROOT: where hours.js sends the form to have its
 * bars and sentences drawn again. */
#define HOURS_FOLLOW "/hours.follow"

struct hours_field {
    const char *typed, *problem;
};

struct hours_form {
    struct opening_week week; /* A field with a problem gives no hours. */
    const char *night_phone;  /* "" if there is none */
    struct hours_field days[OPENING_ROWS][OPENING_KINDS], phone;
    bool has_night_phone;
    bool is_week_read; /* No day has a problem. */
};

void hours_form_fill(struct hours_form *form, const struct opening_week *week,
                     const char *night_phone, struct arena *arena);
/* Reads the fields as a browser sends them. Returns false if one has a problem. */
bool hours_form_read(struct hours_form *form, const char *fields, enum lang lang,
                     struct arena *arena);
/* Writes the fields, and beside them what the kiosk will say, into the caller's open <form>. */
void hours_form_put(struct html *html, const struct hours_form *form, struct markup footer);

#endif
