/* Describes all that the hall's television shows.
 *
 * Everybody in the hall sees the set, and also sees who gets up and where she goes. So it has no
 * session, queue, notice or poster of a confidential event, nor of an event that bears such an
 * event's neutral title. It has a notice's words, but not the pictures that come with them. */
#ifndef SERVICE_DESCRIBE_HALL_H
#define SERVICE_DESCRIBE_HALL_H

#include "core/store/store.h"
#include "features/booking/queue.h"
#include "service/describe/description.h"

constexpr size_t HALL_NEXT_NUMBERS = 3;

/* The queue number that was called last. There is none if `number` is NULL. */
struct hall_call {
    const char *title, *number, *where;
    bool is_fresh; /* The call was made a moment ago. */
    /* The other queue numbers called at that moment, each as a sentence. */
    const char *others[QUEUE_CALLS_MAX];
    size_t others_n;
    const char *next[HALL_NEXT_NUMBERS];
    size_t next_n;
};

struct described_hall {
    const char *station, *date, *clock;
    const struct photo *logo; /* may be NULL */
    /* If its label is set, people must leave the building, and the members below are empty. */
    struct description_line evacuation;
    struct description events;  /* an entry for each of today's sessions that is not over */
    struct description notices; /* a status line for each notice */
    struct description posters; /* a picture for each poster, whose value is its caption */
    struct hall_call call;
};

/* Describes what the television in the hall shows. The describer must have a station. */
struct described_hall describe_hall(const struct describer *by, struct store *store);

#endif
