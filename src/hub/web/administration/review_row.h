/* The rows on the start page 今天 (Today) that ask a manager to review the duties of staff whose
 * jobs have changed. */
#ifndef HUB_WEB_ADMINISTRATION_REVIEW_ROW_H
#define HUB_WEB_ADMINISTRATION_REVIEW_ROW_H

#include "core/domain/member.h"
#include "hub/html/markup.h"

/* Writes an <li> for each of the manager's stations at which a staff member's change of job awaits
 * review. */
void review_put_rows(struct html *html, const struct member *manager);

#endif
