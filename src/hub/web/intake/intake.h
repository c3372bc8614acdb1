/* The pages 记一笔 (make a note), on which staff file a request or book a session for a caller. The
 * handlers named "answer" both show a form and take it. */
#ifndef HUB_WEB_INTAKE_INTAKE_H
#define HUB_WEB_INTAKE_INTAKE_H

#include "hub/web/counter_private.h"

/* The staff's own note, beside the list of all other kinds of request. */
turn_handler intake_answer_note;
/* The form of the kind in turn->rest, where "/POSTING" may follow. */
turn_handler intake_answer_request;
/* 我自己发现的: the kinds, and the form of the one in turn->rest. */
turn_handler intake_answer_finding;
/* What can be booked; the form of the series or room in turn->rest; and the result. */
turn_handler intake_show_bookables, intake_answer_booking, intake_show_booked;

struct intake;
/* The form at `path` is no longer offered. Shows the clerk's input above the staff's own note. */
enum counter_next intake_answer_withdrawn(struct intake *intake, const char *path);

#endif
