/* What is due for somebody and whether anybody must go and look. It is worked out of the entries
 * whenever it is asked and kept nowhere: so an entry that comes late, or is taken back, counts as
 * if it had always been so, and a terminal without a network raises the same alerts as the hub. */
#ifndef FEATURES_CARE_STANDING_H
#define FEATURES_CARE_STANDING_H

#include "features/care/file.h"
#include "features/care/whereabouts.h"

/* SQL: the latest time of which the care_entry e tells. A contact that is noted late was over when
 * its day ended in Beijing, but an absence still holds when it is noted. */
#define CARE_NEWS_AT                                                                               \
    "(CASE WHEN e.result = 'away' OR e.at < e.day * 86400 + 57600 THEN e.at"                       \
    " ELSE e.day * 86400 + 57599 END)"

/* A kiosk forgets older entries. The hub reads them only if nothing has been learnt since. */
enum { CARE_REACH_DAYS = CARE_EVERY_DAYS_MAX + 8 };

/* Each stands until somebody has seen or heard them, or knows where they are. */
enum care_alert {
    CARE_CALM,
    CARE_STILL_SHUT,  /* at two looks in a row */
    CARE_NO_REPLY,    /* to a call */
    CARE_NOT_CALLED,  /* by the hour that content names */
    CARE_NO_SIGN,     /* of life from their sensors (features/sensors/receive.h) */
    CARE_NOT_REACHED, /* in an emergency response, CARE_UNREACHED_MINUTES ago */
    CARE_ALERT_COUNT,
};

/* After an unanswered door, staff have this long to learn more before they should call the police.
 */
enum { CARE_DOOR_MINUTES = 30 };
/* How long staff may keep trying in an emergency response, and how long a taking pauses the calls.
 */
enum { CARE_UNREACHED_MINUTES = 120, CARE_TAKEN_MINUTES = 30 };

/* What suggests that a resident is home from hospital. Only staff decide whether that is so. */
enum care_sign { CARE_SIGN_NONE, CARE_SIGN_SENSOR, CARE_SIGN_PHONE, CARE_SIGN_CURTAIN };

struct care_stay {
    day_number since;   /* 0: the resident is not in hospital */
    day_number told_on; /* the last day of which staff have said so */
    instant told_at;
    enum care_sign sign; /* the first one after that */
    instant sign_at;
};

/* A stay in hospital must be confirmed this many days after the last word of it, by this hour. */
enum { CARE_STAY_DAYS = 7, CARE_CONFIRM_BY_S = 16 * HOUR_S };

/* An evacuation pauses care for at most this long, even if nobody ends the response. */
enum { CARE_EVACUATED_DAYS = 7 };

/* The latest visit or call, by whichever way it was recorded. */
struct care_latest {
    instant at; /* as CARE_NEWS_AT; 0: there is none */
    enum care_way way;
    enum care_result result;
    char member[CONTENT_ID_SIZE];
};

struct care_standing {
    struct care_due {
        const struct care_kind *kind; /* of the store's catalogue */
        day_number since, day;
        char consent[CARE_CONSENT_SIZE];
    } dues[CARE_KINDS_MAX];
    size_t dues_len; /* in the order of content; none of a file that is over */
    /* One of their kinds that content no longer has, or only with a consent that they lack. */
    char lost[CONTENT_ID_SIZE];
    day_number lost_since; /* when the first of such kinds was agreed */
    /* The case of a resident who was not reached. It is open with `alert` or `failed_on`, and rings
     * with `alert` unless it is taken. */
    enum care_alert alert;       /* the first of the causes */
    unsigned causes;             /* a bit for each enum care_alert that holds */
    instant rings_at;            /* when CARE_NOT_REACHED begins or began, or 0 */
    char taker[CONTENT_ID_SIZE]; /* who took the alert last, or "" */
    instant taken_until;         /* 0: nobody is on the way now */
    bool is_dropped;             /* The last taking ended without a result. */
    instant knocked_at;          /* the alert's first unanswered door of its latest day, or 0 */
    bool is_unseen;              /* nobody has looked at the curtain in time */
    /* The first attempt that reached nobody since the last news of the resident, or 0. An attempt
     * during a known absence does not count. */
    day_number failed_on;
    day_number unkept_on; /* when a check was due that has been left undone for too long, or 0 */
    /* Where she is by the latest statement. The next fields have the details. */
    enum care_place place;
    struct care_stay stay;
    day_number away_on, back_on; /* 0: the resident is not away; the return is not known */
    bool is_evacuated;           /* That is why she is or was away. */
    day_number expected_on; /* She was due back today or yesterday, and there is no news; or 0. */
    /* The day of a contact during the absence whose author did not know of the absence, or 0. */
    day_number doubt_on;
    /* By when such a doubt must be settled, or a stay in hospital confirmed; or 0. After that her
     * silent sensors count again, and calls or a curtain watch give her CARE_NOT_CALLED. */
    instant confirm_by;
    bool has_watch; /* There is such a limit, and calls, a curtain or a sensor then ring staff. */
    /* An announced absence that nobody has confirmed yet. It pauses nothing. */
    struct care_trip {
        day_number leaves_on, back_on; /* 0: there is none */
    } trip;
    instant watched_from; /* when her silent sensors count again after an absence, or 0 */
    struct care_latest latest;
    instant checked_at; /* the last of CARE_CHECK_RESULTS, or 0 */
};

/* Whether the case rings, or will by itself. Its file must then be neither closed nor moved. */
static inline bool care_is_pressing(const struct care_standing *standing)
{
    return standing->alert != CARE_CALM || standing->rings_at != 0;
}

/* The place from which a page's buttons start. On the day after she was due back they still ask
 * whether she is home. */
static inline enum care_place care_find_shown_place(const struct care_standing *standing)
{
    return standing->place == CARE_AT_HOME && standing->expected_on != 0 ? CARE_IS_AWAY
                                                                         : standing->place;
}

/* Whether her silent sensors are noted. In hospital they are only while the stay is in question. */
static inline bool care_needs_signs(const struct care_standing *standing, instant now)
{
    return standing->place != CARE_IN_HOSPITAL || standing->doubt_on != 0 ||
           (standing->confirm_by != 0 && now >= standing->confirm_by);
}

void care_stand(struct store *store, const struct care_file *file, instant now,
                struct care_standing *out);
/* The failed visit or the absence that is open at that time, as one entry. It depends on neither
 * the content nor the clock, so an op's effect may use it. */
struct care_unsettled {
    enum care_result result;
    day_number day, back_on; /* A `day` of 0 means that nothing is open. */
    struct care_trip trip;   /* An announced absence may be open as well. */
};
struct care_unsettled care_find_unsettled(struct store *store, const struct care_file *file,
                                          instant at);
/* The last day on which somebody saw or heard the resident; 0: never. */
day_number care_find_last_contact(struct store *store, const char *person);
/* Whether putting this content in force would end an open alert, forget its unanswered door, or
 * remove the pages on which staff settle it. */
bool care_would_lose_alert(struct store *store, const struct catalogue *next, instant now);
/* Of the kinds that are done in this way the one that is due first; NULL: they have none. */
const struct care_due *care_due_by(const struct care_standing *standing, enum care_way way);

#endif
