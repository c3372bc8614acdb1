/* The rows that lead a manager from 今天 to the review of posts. */
#ifndef HUB_WEB_ADMINISTRATION_REVIEW_ROW_H
#define HUB_WEB_ADMINISTRATION_REVIEW_ROW_H

#include "core/domain/member.h"
#include "hub/html/markup.h"

/* Writes an <li> for each of the manager's stations at which something waits. */
void review_put_rows(struct html *html, const struct member *manager);

#endif
