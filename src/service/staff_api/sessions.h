/* The question “sessions” of service/staff_api/desk.h. */
#ifndef SERVICE_STAFF_API_SESSIONS_H
#define SERVICE_STAFF_API_SESSIONS_H

#include "base/buf.h"
#include "service/staff_api/desk.h"

/* What may have to be called off at the member's station (features/booking/session_off.h). Appends
 * {"sessions":[{session title starts_at seats phoned is_partial is_withdrawn is_off
 * why{zh en}}…]}. */
void sessions_put(const struct desk *desk, const struct json_t *question, struct buf *out);

#endif
