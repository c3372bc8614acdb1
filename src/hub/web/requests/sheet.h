/* A spreadsheet of texts, for the exports of requests. It is written on another thread, so all its
 * texts are copied into the job. */
#ifndef HUB_WEB_REQUESTS_SHEET_H
#define HUB_WEB_REQUESTS_SHEET_H

#include "hub/web/counter_private.h"
#include "service/staff_api/requests/request_summary.h"

struct request_column {
    enum msg head;
    double em;
};

/* Adds a sheet to the job's document. The first one also names the document. */
struct paper_table *request_sheet_begin(struct counter_job *job,
                                        const struct request_reader *reader, const char *title,
                                        const char *line, const struct request_column *columns,
                                        size_t n);
/* Appends a row to the spreadsheet's table. `texts` has one string for each column. */
void request_sheet_add_row(struct counter_job *job, struct paper_table *table,
                           const char *const *texts);
/* Formats a time as "2027-01-12 09:30", or returns "" if `at` is 0. */
const char *request_sheet_say_time(struct arena *arena, instant at);

#endif
