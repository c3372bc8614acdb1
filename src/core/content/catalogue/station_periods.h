/* A station's hours, rota and closures with their dates. presence.h draws the conclusions.
 *
 * They come from the content and from three kinds of timelines (timetable.h):
 *
 *   "station/ID"   the station's past and planned `week` and `desk`
 *   "duty/ID"      the list of that station's duties, while a change of them is planned
 *   "notice/ID"    a notice with a `closure`, which counts only while the notice is in the content.
 *                  So removing the notice ends the closure, and leaves its past as it was. */
#ifndef CORE_CONTENT_CATALOGUE_STATION_PERIODS_H
#define CORE_CONTENT_CATALOGUE_STATION_PERIODS_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/opening.h"

struct json_t;

enum {
    CLOSURE_DAYS_MAX = 366,
    CLOSURE_NOTICE_DAYS = 7, /* A closure is announced so long before it. */
};

/* A time in which nobody is at the station, except in the duties that name it in `during`. */
struct closure {
    instant from, until;
    bool is_shut; /* The door is locked too. */
    /* The ids of events and rooms. Behind a locked door only these take place, and otherwise only
     * these are called off. */
    const char *const *except;
    size_t except_len;
    bool has_duties; /* A duty names it, and the title of its notice says so. */
};
bool closure_calls_off(const struct closure *closure, const char *programme);
const char *closure_say_time(const struct closure *closure, enum lang lang, struct arena *arena);
/* A title without a date gets the dates of a closure that has not begun, or it would read as if the
 * station were closed now. */
const char *closure_say_title(const struct notice *notice, instant at, enum lang lang,
                              struct arena *arena);
bool closure_ids_have(struct closure_ids ids, const char *id);

struct station_hours {
    const struct opening_week *week; /* Without one, the desk is staffed on working days. */
    struct desk_hours desk;
};

/* It may include other stations' duties. */
struct station_rota {
    const struct duty *all;
    size_t n;
};

struct station_period {
    enum content_kind kind; /* CONTENT_STATION, CONTENT_DUTY or CONTENT_NOTICE */
    instant from, until;
    struct station_hours hours;
    struct station_rota rota;
    const struct notice *notice;
    instant announced_at; /* when that notice was published */
    const struct station_period *next;
};

/* Gives each station of a catalogue that was just loaded into this arena its periods. `timelines`
 * may be NULL. A period that cannot be read is left out. */
void station_periods_load(struct catalogue *catalogue, const struct json_t *timelines,
                          struct arena *arena);

struct station_hours station_find_hours(const struct station *station, instant at);
/* One kind of the usual hours in words. */
const char *station_say_kind(const struct station *station, enum opening_kind kind, instant at,
                             enum lang lang, struct arena *arena);
/* Both kinds in one line. */
const char *station_say_usual(const struct station *station, instant at, enum lang lang,
                              struct arena *arena);
/* The titles of the first closures in so many days, or NULL. A visitor who asks for the hours is
 * told CLOSURE_DAYS_MAX ahead, and a mention in passing covers CLOSURE_NOTICE_DAYS. */
const char *station_say_closures(const struct station *station, instant at, int days,
                                 enum lang lang, struct arena *arena);
/* The dates and hours of a planned change in the coming days, or NULL. */
const char *station_say_planned(const struct station *station, instant at, enum lang lang,
                                struct arena *arena);
/* All of that in one line. */
const char *station_say_hours(const struct station *station, instant at, int days, enum lang lang,
                              struct arena *arena);
/* Whether staff come on one of these weekdays (0: on any), by the week of that instant or by the
 * week that remains after all planned changes. */
bool station_is_ever_staffed(const struct station *station, unsigned weekdays, instant at);

struct station_rota station_find_rota(const struct catalogue *catalogue,
                                      const struct station *station, instant at);
/* The duty's start and end. Without its own, a day shift has the desk's, and a night shift lasts
 * from the desk's closing until its opening. */
struct opening_span duty_find_bounds(const struct duty *duty, struct desk_hours desk);
/* Whether the duty has no shift that ends after this instant. */
bool duty_is_over(const struct duty *duty, instant now);
/* Whether the day has duties with its date, which replace all weekly ones. */
bool station_rota_is_dated(struct station_rota rota, const char *station, day_number day);
/* Whether this duty begins on that day, also if it is vacant. */
bool station_rota_lists(struct station_rota rota, const struct duty *duty, const char *station,
                        day_number day);

/* Returns the notice of the first closure in this time, or NULL. Of two at once, it is the one that
 * locks the door. */
const struct notice *station_find_closure(const struct station *station, instant from,
                                          instant until);
/* The same for a closure that keeps the person of this duty away. */
const struct notice *station_find_absence(const struct station *station, const struct duty *duty,
                                          instant from, instant until);
/* The same for a closure that calls off this session. */
const struct notice *station_find_call_off(const struct station *station,
                                           const struct session_plan *plan);
/* Returns the notices of all closures in this time, the earliest first, and then NULL. */
const struct notice **station_list_closures(const struct station *station, instant from,
                                            instant until, struct arena *arena);

#endif
