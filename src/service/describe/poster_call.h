/* The call to action on an event's poster image, which says how to take part. */
#ifndef SERVICE_DESCRIBE_POSTER_CALL_H
#define SERVICE_DESCRIBE_POSTER_CALL_H

#include "service/describe/description.h"

/* The title and the line are shown if the picture has no QR code. The line and the phone may be
 * "". */
struct poster_call {
    const char *icon, *title, *line;
    const char *phone; /* the phone number alone, for a picture that has a QR code */
};
/* Returns the call to action for `poster`, which comes from describe_event_poster. */
struct poster_call describe_poster_call(const struct describer *by,
                                        const struct description *poster);

#endif
