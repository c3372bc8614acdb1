/* An incident is something that staff may be told of by chat, SMS or phone: an alarm, a request, or
 * a station's care alerts. This file decrypts nothing, and reads no form answer, note or name of a
 * resident, so a `struct incident` holds nothing personal. request_gist.c adds a request's
 * multiple-choice answer and its housing estate to a message. Hub only. */
#ifndef FEATURES_ESCALATION_INCIDENT_H
#define FEATURES_ESCALATION_INCIDENT_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"
#include "features/notifications/notification.h"

/* The topic of care alerts, in addition to the topics in reach.h. The `ref` of such an incident is
 * a station's id. */
#define INCIDENT_CARE "care"

struct alarm;

enum incident_state {
    INCIDENT_WAITING,     /* nobody has taken it */
    INCIDENT_UNCONFIRMED, /* taken through the link in a notification, without signing in */
    INCIDENT_TAKEN,
    INCIDENT_CLOSED
};

/* An alarm, request or set of care alerts that staff are notified of. Strings are "" and times 0
 * where they do not apply. */
struct incident {
    const char *topic, *ref, *station;
    enum incident_state state;
    bool is_urgent; /* The incident is escalated (ladder.h) while it is waiting. */
    bool can_wait;  /* The incident is urgent but no danger, so nobody is woken for it. */

    /* ---- what may be said; of a confidential request only `title` is filled in ---- */
    bool is_confidential;
    const char *kind; /* "sos", or an id from the content */
    struct text title, place;
    const char *number; /* the alarm's id, or the ticket's number as it is printed */
    instant raised_at, due_at;
    const char *staff;  /* the staff member who has taken the incident */
    const char *result; /* the result of a closed alarm, or the state of a closed request */
    int64_t count;      /* the number of residents with a care alert */
    int64_t untaken;    /* how many of these residents have no staff member on the way to them */
    int64_t doors;      /* how many of the `untaken` residents have not answered the door */
    bool is_dropped;    /* A member took one of the untaken alerts earlier, and reported nothing. */

    /* ---- for deciding who is told; never part of a message ---- */
    const char *owner, *grid;
    /* The request has an owner, but counts as waiting because the job that an outside party had for
     * it needs staff again. */
    bool is_job_back;
    bool needs_manager;        /* The member on duty may lack the right to read the incident. */
    instant moved_at;          /* when it was raised, or last changed hands; 0 for care alerts */
    const struct alarm *alarm; /* NULL unless the incident is an alarm */

    /* ---- a request that means danger to life climbs the ladder of its alarm ---- */
    /* the ticket of a request, or of the request that raised an alarm; else NULL */
    const char *ticket;
    instant promised_at;        /* for a request's alarm: the request's due time */
    const char *request_result; /* for a request's alarm: the request's state if it is closed */
    /* for an alarm raised by a request: the public has reported the same danger before, and that
     * alarm is still open */
    bool is_repeat;
    bool has_alarm; /* for a request: its merged group has an open alarm */
    /* for a request: its owner has taken the alarm that the request raised */
    bool is_owner_going;
};

/* Reads the incident with this topic and ref, and returns false if there is none. Its strings are
 * in the arena or in the catalogue. */
bool incident_read(struct store *store, const char *topic, const char *ref, struct arena *arena,
                   struct incident *out);
/* Returns the priority of the incident's messages. Only an alarm that is not a repeat may use the
 * capacity that the rate limits reserve for alarms. */
enum notification_priority incident_priority(const struct incident *incident);

#endif
