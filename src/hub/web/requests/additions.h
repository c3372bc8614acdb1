/* Writes the card with the messages that residents have added to a request or to its merged
 * duplicates. */
#ifndef HUB_WEB_REQUESTS_ADDITIONS_H
#define HUB_WEB_REQUESTS_ADDITIONS_H

#include "hub/web/requests/parts.h"

void request_put_additions(const struct request_view *view);
/* Marks the residents' added messages as read by this staff member. Call it after
 * request_rows_record, on the page that shows them. */
void request_record_additions(const struct request_view *view);

#endif
