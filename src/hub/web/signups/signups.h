/* The page 粘贴接龙, on which staff paste a list of sign-ups into a session.
 *
 *   GET  /signups/SESSION            the empty box
 *   POST /signups/SESSION            `text`, `move` (read, edit or book) and the answers so far
 *   POST /signups/SESSION?after=…    the same form again, for the result of booking */
#ifndef HUB_WEB_SIGNUPS_SIGNUPS_H
#define HUB_WEB_SIGNUPS_SIGNUPS_H

#include "hub/web/counter_private.h"
#include "service/signups/plan.h"

#define SIGNUPS_PATH "/signups/"
/* The largest form: the longest pasted text with each byte percent-encoded as three, plus an answer
 * for every line. */
constexpr size_t SIGNUPS_FORM_MAX = 1024 * 1024;

turn_handler signups_answer;

/* ---- for the rest of this folder ---- */

/* Returns the name of the form field that holds `part` of the staff's answer to the question about
 * pasted line number `row`. */
const char *signups_name_field(struct arena *arena, size_t row, const char *part);
/* These write the cards with the questions for staff and with all pasted lines, and the notices
 * above the result (rows.c). */
void signups_put_questions(struct html *html, const struct signup_plan *plan);
void signups_put_lines(struct html *html, const struct signup_plan *plan, bool is_result);
void signups_put_gone(struct html *html, const struct signup_plan *plan);
void signups_put_outcome(struct html *html, const struct signup_plan *plan);
/* job.c: makes and resizes the bookings that the plan lists, and then has the browser send its form
 * again. */
enum counter_next signups_begin_job(struct turn *turn, const struct signup_plan *plan);

#endif
