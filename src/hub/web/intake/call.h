/* The state and helpers shared by the pages on which staff record a resident's phone call: one call
 * and its form. */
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
/* The name of the submit button that files a request and assigns it to the signed-in staff member.
 * With the value INTAKE_DONE, it also goes on to the page that completes the request. */
#define INTAKE_TAKE "take"
#define INTAKE_DONE "done"

struct intake_staff {
    struct turn *turn;
    const char *resident; /* the caller's id in the register of residents, or "" */
    /* a URL query with the station and the resident, which this page's links pass on: "" or "?…" */
    const char *carried;
    const char *path;  /* the form's path after COUNTER_ROOT */
    bool follows_note; /* The clerk came from the note of this tab, whose draft this form takes
                          over. */
    struct web_draft draft;
    /* the saved draft of a form that the content no longer offers; its `fields` may be NULL */
    struct web_draft stranded;
};

/* ---- call.c ---- */

/* Sets up the state for recording a phone call. If the hub has no content, sets an error response
 * and returns false. */
bool intake_begin(struct turn *turn, struct intake *out);
/* Finds the form's draft and the values to show or check. Call it after setting the request kind or
 * the series. */
void intake_find_values(struct intake *intake, const char *path);
/* Finds what was entered into the form at `path`, which is no longer offered. Returns false if
 * there is nothing. */
bool intake_find_stranded(struct intake *intake, const char *path);
bool intake_may_take(const struct intake *intake);
/* Returns the outside work order's fields, from the posted form or its draft. They are empty for a
 * problem that staff found themselves, and for a claim on a public posting. */
struct order_fields intake_read_order(const struct intake *intake);
/* Hands a request's op to the writer thread. Returns false if the form has errors and must be shown
 * again. */
bool intake_send(struct intake *intake);

/* ---- page_reminder.c ---- */

/* Returns the kind of request under which a reminder is stored, or NULL if the member cannot set
 * one here. */
const struct request_kind *intake_find_reminder_kind(const struct intake *intake);
enum counter_next intake_answer_reminder(struct intake *intake);

/* ---- send_booking.c ---- */

/* Like intake_send, for a booking, which has an op for each of its dates. */
bool intake_send_booking(struct intake *intake);

/* ---- layout.c ---- */

/* Returns the URL of the staff page at `path`, with a query that keeps the same caller and
 * station. */
const char *intake_link(const struct intake *intake, const char *path);
/* Writes the frame, heading and tabs of a page for recording a phone call. */
void intake_begin_page(struct intake *intake, bool is_booking);
/* Writes a list row that links to another form for the same caller. `line` is a subtitle, and may
 * be NULL. */
void intake_put_row(struct intake *intake, const char *icon, const char *path, const char *name,
                    const char *line);
/* Begin and end the form. intake_end_form writes the caller's contact fields and the submit
 * button. */
void intake_begin_form(struct intake *intake, struct text name, struct text line);
void intake_end_form(struct intake *intake, const struct contact_policy *policy,
                     const char *button);
/* Writes a programme's facts, such as its place and cost, which staff may need to tell the
 * caller. */
void intake_put_facts(struct intake *intake, const struct facts *facts);

/* ---- notices.c ---- */

/* Shows what staff had entered into a form that is no longer offered, if anything. */
void intake_put_stranded(struct intake *intake);
/* Tells staff where to report a danger instead, if the station's general note form cannot mark a
 * request as urgent. */
void intake_put_danger_advice(struct intake *intake);

#endif
