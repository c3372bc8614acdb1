/* Whether a station's door is open, whether anybody is there, and which phone is answered. All code
 * that promises or forecasts asks presence_find, directly or through the searches below. It
 * combines the week, the holidays, the rota, their planned changes and the closures
 * (station_periods.h), so an offline kiosk gives the same answers as the hub. Pure. */
#ifndef CORE_CONTENT_CATALOGUE_PRESENCE_H
#define CORE_CONTENT_CATALOGUE_PRESENCE_H

#include "core/content/catalogue/station_periods.h"

/* A station without a week does not say when its door is open. */
enum station_door { STATION_DOOR_UNKNOWN, STATION_DOOR_OPEN, STATION_DOOR_SHUT };

/* The duty's own phone, or else the desk's while staff are there, or else the night phone. */
struct desk_phone {
    const char *number;
    bool is_night;           /* It is the station's night phone. */
    const struct duty *duty; /* NULL if the rota names nobody */
    bool is_on_call;         /* That person is not at the station. */
    bool is_unanswered;      /* It is known that nobody answers. */
};

struct station_presence {
    enum station_door door;
    bool is_there;
    struct desk_phone phone;
    const struct notice *closure; /* or NULL */
    bool is_desk_time;            /* The desk would be staffed if there were no closure. */
    /* Time limits run. They count the desk's hours, and not the rota. At a station that is never
     * staffed they count office hours, because an office elsewhere deals with its requests. */
    bool is_working;
    /* A week or a closure says so. Otherwise staff may also be there outside the desk's hours. */
    bool is_exact;
};
struct station_presence presence_find(const struct catalogue *catalogue,
                                      const struct station *station, instant at);

enum presence_aspect {
    PRESENCE_OPEN,    /* The door is open, or nothing is known of it. */
    PRESENCE_SERVING, /* The same, and there is no closure. */
    PRESENCE_WORKING,
    PRESENCE_THERE,
    PRESENCE_PHONE, /* A phone is answered, as far as is known. */
};
/* Returns when the aspect next changes; the phone also changes with its number. Returns 0 if
 * nothing changes within three weeks of `at`, or of the end of a closure or planned week in that
 * time. */
instant presence_find_change(const struct catalogue *catalogue, const struct station *station,
                             enum presence_aspect aspect, instant at);
/* Returns the first part of this time in which the aspect holds, or zeros. */
struct presence_span {
    instant from, until;
};
struct presence_span presence_find_span(const struct catalogue *catalogue,
                                        const struct station *station, enum presence_aspect aspect,
                                        instant from, instant until);
/* Whether the aspect holds at any moment from `from` until before `until`. */
bool presence_holds_between(const struct catalogue *catalogue, const struct station *station,
                            enum presence_aspect aspect, instant from, instant until);
/* Returns the next instant at which any answer may change. That is midnight at the latest. */
instant presence_find_edge(const struct catalogue *catalogue, const struct station *station,
                           instant at);

/* Lists the duties whose hours include this instant, vacant ones too, and returns their number. */
enum { PRESENCE_DUTIES_MAX = 64 };
struct present_duty {
    const struct duty *duty;
    /* False for a weekly duty on a holiday, and for a duty at the station during a closure that it
     * does not name. An alarm still tries that phone, but visitors are promised nothing. */
    bool is_certain;
    bool is_at_station;
    const char *phone; /* It is "" for a duty by phone that has no public number. */
};
size_t presence_list_duties(const struct catalogue *catalogue, const struct station *station,
                            instant at, struct present_duty out[PRESENCE_DUTIES_MAX]);

/* Returns the first hours in which the duty's shift of that day is certain. They may pass midnight.
 * The caller has checked that the rota lists the duty on that day. */
struct opening_day presence_find_shift(const struct catalogue *catalogue,
                                       const struct station *station, const struct duty *duty,
                                       day_number day);
/* The same in words, or NULL if there are none. */
const char *presence_say_shift(const struct catalogue *catalogue, const struct duty *duty,
                               day_number day, struct arena *arena);

/* Whether a coming shift of the duty reaches beyond the desk's hours. Only then does it matter
 * whether its person is at the station. */
bool presence_exceeds_desk(const struct catalogue *catalogue, const struct station *station,
                           const struct duty *duty, instant now);

#endif
