/* What a room is used for, hour by hour. It holds no personal data. */
#ifndef SERVICE_STAFF_API_ROOM_HOURS_H
#define SERVICE_STAFF_API_ROOM_HOURS_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

enum room_use {
    ROOM_FREE, /* Staff can book it, or a seat in it. */
    ROOM_BOOKED,
    ROOM_AWAITED, /* The room is empty, but the waiting list comes first. */
    ROOM_EVENT,
    ROOM_OPEN_TO_ALL,
    ROOM_NOT_YET,
    ROOM_TOO_LATE,
    ROOM_CLOSED,
};

/* One free slot, or consecutive slots of a day with the same use. */
struct room_stretch {
    enum room_use use;
    instant starts_at, ends_at;
    /* the session id of the stretch's first slot, or of its booking's first slot */
    char session[CONTENT_ID_SIZE];
    const struct series *event; /* for ROOM_EVENT */
    int32_t capacity, booked;
};

struct room_hours {
    const struct series *room;
    const struct room_stretch *all; /* the earliest first */
    size_t n;
};

/* Reads the room's use on these days with one query, however many slots they have. */
struct room_hours room_hours_read(struct store *store, const struct series *room,
                                  struct day_span days, instant now, struct arena *arena);

#endif
