/* An incident is something that staff may be told of outside the product: an alarm, a request, or
 * a station's care alerts. This file opens no envelope, and reads no answer, note or name of a
 * resident, so a `struct incident` holds nothing personal. request_gist.c adds a request's fixed
 * answer and its estate to a message. Hub only. */
#ifndef FEATURES_ESCALATION_INCIDENT_H
#define FEATURES_ESCALATION_INCIDENT_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"
#include "features/notifications/notification.h"

#define INCIDENT_CARE "care" /* the topic beside those of reach.h; its ref is a station */

struct alarm;

enum incident_state {
    INCIDENT_WAITING,     /* nobody has taken it */
    INCIDENT_UNCONFIRMED, /* taken by a link */
    INCIDENT_TAKEN,
    INCIDENT_CLOSED
};

/* Strings are "" and times 0 where they do not apply. */
struct incident {
    const char *topic, *ref, *station;
    enum incident_state state;
    bool is_urgent; /* It climbs the ladder while it is waiting. */
    bool can_wait;  /* It is urgent, but no danger, so nobody is woken for it. */

    /* ---- what may be said; of a confidential request only `title` is filled in ---- */
    bool is_confidential;
    const char *kind; /* "sos", or an id from the content */
    struct text title, place;
    const char *number; /* the alarm's id, or the ticket's number as it is printed */
    instant raised_at, due_at;
    const char *staff;  /* the member who has it */
    const char *result; /* of a closed alarm, or the state of a closed request */
    int64_t count;      /* of residents with a care alert */
    int64_t untaken;    /* how many of them nobody is on the way to */
    int64_t doors;      /* how many of those have not answered the door */
    bool is_dropped;    /* Somebody took one of those, and reported nothing. */

    /* ---- for deciding who is told; never part of a message ---- */
    const char *owner, *grid;
    bool is_job_back;          /* It has an owner, and is waiting because of its job. */
    bool needs_manager;        /* The member on duty may lack the right to read it. */
    instant moved_at;          /* when it was raised, or last changed hands; 0 for care alerts */
    const struct alarm *alarm; /* NULL unless it is one */

    /* ---- a request that means danger to life climbs the ladder of its alarm ---- */
    const char *ticket;  /* of a request, and of an alarm that a request has raised; else NULL */
    instant promised_at; /* such an alarm: the due time of its request */
    const char *request_result; /* such an alarm: the state of its request if that is closed */
    bool is_repeat;             /* such an alarm: the public has reported an open danger again */
    bool has_alarm;             /* a request: its group has an open alarm */
    bool is_owner_going;        /* a request: its owner has taken the alarm that it has raised */
};

/* Returns false if there is no such record. Everything lies in the arena or in the catalogue. */
bool incident_read(struct store *store, const char *topic, const char *ref, struct arena *arena,
                   struct incident *out);
/* Only an alarm that is no repeat may use the room that the rate limits keep for alarms. */
enum notification_priority incident_priority(const struct incident *incident);

#endif
