/* Requests as rows, for every page that lists them. To show some:
 *
 *     struct request_reader reader = request_rows_begin(turn);
 *     struct request_list list = request_list_find(&reader, &filter, REQUEST_TAB_OPEN, 0, 5);
 *     html_write(html, "<ul class=\"rows wraps\">");
 *     for (…)
 *         if (request_summary_read(&reader, list.tickets[i], &summary))
 *             request_row_put_to_take(html, &summary);
 *     html_write(html, "</ul>");
 *     request_rows_record(turn, &reader, "today");
 *
 * A page records only one reading. If it also shows other names, it adds their ids to
 * reader.shown before request_rows_record. */
#ifndef HUB_WEB_REQUESTS_ROWS_H
#define HUB_WEB_REQUESTS_ROWS_H

#include "hub/html/markup.h"
#include "service/staff_api/requests/request_summary.h"

struct turn;

/* Returns the request_reader with which requests are read on behalf of the signed-in staff
 * member. */
struct request_reader request_rows_begin(struct turn *turn);
/* Has the access logged before the page is sent, if anything was decrypted. `path` names the page
 * in the log. */
void request_rows_record(struct turn *turn, const struct request_reader *reader, const char *path);

/* Writes one request, open or closed, as an <li> for a <ul class="rows wraps">. It has the button
 * 接单 (take) if the staff member may take the request. */
void request_row_put_to_take(struct html *html, const struct request_summary *summary);

/* ---- the parts of a row, for tables and for the request's own page ---- */

/* The link that opens the request, and a tag if it was reopened. */
struct markup request_row_format_link(struct html *html, const struct request_summary *summary);
struct markup request_row_format_urgency(struct html *html, const struct request_summary *summary);
/* Returns the note of the colleague who transferred the request to the reader, or empty markup. */
struct markup request_row_format_note(struct html *html, const struct request_summary *summary);
/* Returns who has the request, and its state. */
struct markup request_row_format_handler(struct html *html, const struct request_summary *summary);
/* Returns the markup of the due time, in red when it is near or past. For a completed request, it
 * says whether the deadline was kept. */
struct markup request_row_format_due(struct html *html, const struct request_summary *summary);
struct markup request_row_format_rating(struct html *html, const struct request_summary *summary);

/* Whether an open request is overdue, or due within the hour. */
bool request_row_is_pressing(const struct request_summary *summary, instant now);

/* The urgency, timeliness and rating as plain text. */
const char *request_row_say_urgency(enum lang lang, enum request_urgency urgency);
const char *request_row_say_kept(struct arena *arena, enum lang lang,
                                 const struct request_summary *summary);
const char *request_row_say_rating(struct arena *arena, enum lang lang,
                                   const struct request_summary *summary);
/* Returns the markup that says when staff visit each resident of this request and of those merged
 * with it, and whether a visit is on hold. */
struct markup request_row_format_visits(struct html *html, const struct request_summary *summary);
/* These format a day, such as "18 Jan", and a time, such as "Today 9:20". The year is added if it
 * could be mistaken. */
const char *request_row_say_day(const struct html *html, instant at);
const char *request_row_say_time(const struct html *html, instant at);

#endif
