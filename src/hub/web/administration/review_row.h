/* The rows that lead a manager from the start page 今天 (Today) to the review of staff's changed
 * posts. */
#ifndef HUB_WEB_ADMINISTRATION_REVIEW_ROW_H
#define HUB_WEB_ADMINISTRATION_REVIEW_ROW_H

#include "core/domain/member.h"
#include "hub/html/markup.h"

/* Writes an <li> for each of the manager's stations at which something waits. */
void review_put_rows(struct html *html, const struct member *manager);

#endif
