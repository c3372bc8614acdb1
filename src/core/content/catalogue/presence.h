/* Tells whether a station's door is open, whether staff are there, and which phone is answered. All
 * code that tells visitors when to expect staff calls presence_find, directly or through the
 * searches below. It combines the weekly hours, the holidays, the rota, their planned changes and
 * the closures (station_periods.h), so an offline kiosk gets the same results as the hub. The
 * functions are pure. */
#ifndef CORE_CONTENT_CATALOGUE_PRESENCE_H
#define CORE_CONTENT_CATALOGUE_PRESENCE_H

#include "core/content/catalogue/station_periods.h"

/* The door's state is unknown for a station whose content has no weekly hours. */
enum station_door { STATION_DOOR_UNKNOWN, STATION_DOOR_OPEN, STATION_DOOR_SHUT };

/* The phone that visitors should ring: that of the person on duty, or else the desk's while staff
 * are there, or else the night phone. */
struct desk_phone {
    const char *number;
    bool is_night;           /* True if `number` is the station's night phone. */
    const struct duty *duty; /* NULL if the rota names nobody */
    bool is_on_call;         /* True if the person on duty is not at the station. */
    bool is_unanswered;      /* True if the phone is known to be unanswered. */
};

struct station_presence {
    enum station_door door;
    bool is_there;
    struct desk_phone phone;
    const struct notice *closure; /* the notice of the current closure, or NULL */
    bool is_desk_time;            /* The desk would be staffed if there were no closure. */
    /* True while requests' time limits run. They count the desk's hours, and not the rota. At a
     * station that is never staffed they count office hours, because an office elsewhere deals with
     * its requests. */
    bool is_working;
    /* True if weekly hours or a closure say exactly when staff are there. Otherwise staff may also
     * be there outside the desk's hours. */
    bool is_exact;
};
struct station_presence presence_find(const struct catalogue *catalogue,
                                      const struct station *station, instant at);

enum presence_aspect {
    PRESENCE_OPEN,    /* The door is open, or nothing is known of it. */
    PRESENCE_SERVING, /* As PRESENCE_OPEN, and there is no closure. */
    PRESENCE_WORKING,
    PRESENCE_THERE,
    PRESENCE_PHONE, /* A phone is answered, as far as is known. */
};
/* Returns when the aspect, such as the door being open, next changes after `at`. For
 * PRESENCE_PHONE, a different phone number counts as a change. Returns 0 if nothing changes within
 * three weeks. If a closure or a period of planned hours falls in those weeks, they count from its
 * end. */
instant presence_find_change(const struct catalogue *catalogue, const struct station *station,
                             enum presence_aspect aspect, instant at);
/* A span of time. presence_find_span returns the first span between `from` and `until` in which the
 * aspect holds, or zeros. */
struct presence_span {
    instant from, until;
};
struct presence_span presence_find_span(const struct catalogue *catalogue,
                                        const struct station *station, enum presence_aspect aspect,
                                        instant from, instant until);
/* Whether the aspect holds at any moment from `from` until before `until`. */
bool presence_holds_between(const struct catalogue *catalogue, const struct station *station,
                            enum presence_aspect aspect, instant from, instant until);
/* Returns the next instant at which the result of presence_find may change. That is midnight at the
 * latest. */
instant presence_find_edge(const struct catalogue *catalogue, const struct station *station,
                           instant at);

/* Lists the duties whose hours include this instant, vacant ones too, and returns their number. */
enum { PRESENCE_DUTIES_MAX = 64 };
struct present_duty {
    const struct duty *duty;
    /* False for a weekly duty on a holiday, and for a duty at the station during a closure that the
     * duty does not name. An alarm still tries the duty's phone then, but visitors are promised
     * nothing. */
    bool is_certain;
    bool is_at_station;
    const char *phone; /* "" for a duty by phone that has no public number */
};
size_t presence_list_duties(const struct catalogue *catalogue, const struct station *station,
                            instant at, struct present_duty out[PRESENCE_DUTIES_MAX]);

/* Returns the hours in which the duty's shift of that day is certain to be served, up to
 * OPENING_SPANS_MAX spans. They may pass midnight. The caller has checked that the rota lists the
 * duty on that day. */
struct opening_day presence_find_shift(const struct catalogue *catalogue,
                                       const struct station *station, const struct duty *duty,
                                       day_number day);
/* Returns as text the hours in which the duty's shift of that day is certain to be staffed, or NULL
 * if there are none. */
const char *presence_say_shift(const struct catalogue *catalogue, const struct duty *duty,
                               day_number day, struct arena *arena);

/* Returns whether a coming shift of the duty reaches beyond the desk's hours. Only then does it
 * matter whether the person on duty is at the station. */
bool presence_exceeds_desk(const struct catalogue *catalogue, const struct station *station,
                           const struct duty *duty, instant now);

#endif
