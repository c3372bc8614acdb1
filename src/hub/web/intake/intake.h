/* The pages 记一笔 (make a note), on which staff file a request or book a session for a caller. The
 * handlers named intake_answer_* both show a form and handle its submission. */
#ifndef HUB_WEB_INTAKE_INTAKE_H
#define HUB_WEB_INTAKE_INTAKE_H

#include "hub/web/counter_private.h"

/* Shows the staff's general note form, beside the list of all other kinds of request. */
turn_handler intake_answer_note;
/* Handles the form for the kind of request whose id is turn->rest. For a request about a public
 * posting, "/POSTING_ID" follows that id. */
turn_handler intake_answer_request;
/* 我自己发现的 (found it myself): lists the kinds that staff can report, or shows the form of the
 * kind in turn->rest. */
turn_handler intake_answer_finding;
/* These list what can be booked, handle the booking form of the event or room whose id is
 * turn->rest, and show the result. */
turn_handler intake_show_bookables, intake_answer_booking, intake_show_booked;

struct intake;
/* Shows the page for a form at `path` that the content no longer offers. It has what staff had
 * entered, above the general note form. */
enum counter_next intake_answer_withdrawn(struct intake *intake, const char *path);

#endif
