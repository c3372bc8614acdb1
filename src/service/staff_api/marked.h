/* Finds the requests and bookings that are marked 有补充 (has new remarks), for the staff page 今天
 * (Today). Hub only. */
#ifndef SERVICE_STAFF_API_MARKED_H
#define SERVICE_STAFF_API_MARKED_H

#include "core/content/catalogue/catalogue.h"
#include "service/staff_api/desk.h"

constexpr size_t MARKED_REQUESTS_MAX = 10;

/* Lists the member's own open requests that have new remarks, the earliest due first. Returns how
 * many there are. */
size_t marked_list_requests(const struct desk *desk, struct arena *arena,
                            const char *out[MARKED_REQUESTS_MAX]);

struct marked_session {
    const char *id;
    const struct series *series;
    instant starts_at;
    int64_t bookings;
    struct marked_session *next;
};

/* Returns the coming sessions in which a resident has changed an answer on a booking form that
 * staff have not checked, the earliest first, or NULL. Only sessions whose participants the staff
 * member may read count, and a slip with several dates counts at its next one. The form answers
 * themselves are not returned. */
const struct marked_session *marked_list_sessions(const struct desk *desk, struct arena *arena);

#endif
