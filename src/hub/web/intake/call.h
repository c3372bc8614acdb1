/* What the pages of the telephone intake share: one call and its form. */
#ifndef HUB_WEB_INTAKE_CALL_H
#define HUB_WEB_INTAKE_CALL_H

#include "hub/form/fields.h"
#include "hub/web/counter_private.h"
#include "hub/web/drafts/drafts.h"
#include "hub/web/requests/order_fields.h"
#include "hub/web/shell/html.h"

struct turn;

#define INTAKE_NOTE_PATH "/jot"
#define INTAKE_FOUND_PATH "/new/found"
/* The name of the button that files a request and takes it for the member. With the value
 * INTAKE_DONE, it goes on to the page that completes the request. */
#define INTAKE_TAKE "take"
#define INTAKE_DONE "done"

struct intake_staff {
    struct turn *turn;
    const char *resident; /* the id of the caller in the register, or "" */
    const char *carried;  /* the station and the resident as a query: "" or "?…" */
    const char *path;     /* of the form, after COUNTER_ROOT */
    bool follows_note;    /* The clerk came from the note of this tab, whose draft this form takes
                             over. */
    struct web_draft draft;
    struct web_draft stranded; /* of a form that is no longer offered; its fields may be NULL */
};

/* ---- call.c ---- */

/* False: there is no content, and the answer says so. */
bool intake_begin(struct turn *turn, struct intake *out);
/* After the kind or series is set: finds the form's draft and the values to show or check. */
void intake_find_values(struct intake *intake, const char *path);
/* Finds what was entered into the form at `path`, which is no longer offered. False: nothing. */
bool intake_find_stranded(struct intake *intake, const char *path);
bool intake_may_take(const struct intake *intake);
/* The work order in the form or its draft. A finding and a claim have none. */
struct order_fields intake_read_order(const struct intake *intake);
/* Hands a request's op to the writer. False: the form has errors, and must be shown again. */
bool intake_send(struct intake *intake);

/* ---- page_reminder.c ---- */

/* The form in which a reminder is stored. NULL: the member can set none here. */
const struct request_kind *intake_find_reminder_kind(const struct intake *intake);
enum counter_next intake_answer_reminder(struct intake *intake);

/* ---- send_booking.c ---- */

/* The same for a booking, which has an op for each of its dates. */
bool intake_send_booking(struct intake *intake);

/* ---- layout.c ---- */

/* The address of a staff page for the same caller. */
const char *intake_link(const struct intake *intake, const char *path);
/* The frame, the heading and the tabs. */
void intake_begin_page(struct intake *intake, bool is_booking);
/* A row that leads to another form for the same caller. `line` may be NULL. */
void intake_put_row(struct intake *intake, const char *icon, const char *path, const char *name,
                    const char *line);
/* The caller's fields and the button are written at the end. */
void intake_begin_form(struct intake *intake, struct text name, struct text line);
void intake_end_form(struct intake *intake, const struct contact_policy *policy,
                     const char *button);
/* What staff may need to tell the caller. */
void intake_put_facts(struct intake *intake, const struct facts *facts);

/* ---- notices.c ---- */

/* Shows the clerk's input to a form that is no longer offered, if there is any. */
void intake_put_stranded(struct intake *intake);
/* Says where a danger must go instead, if the staff's own note can never be urgent. */
void intake_put_danger_advice(struct intake *intake);

#endif
