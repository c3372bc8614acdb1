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
    CLOSURE_NOTICE_DAYS = 7, /* A closure is announced this many days ahead. */
};

/* A time in which no staff are at the station, except on duties that list the closure under their
 * key `during`. */
struct closure {
    instant from, until;
    bool is_shut; /* True if the door is locked too. */
    /* The ids of the events and rooms that are exceptions. If the door is locked, only these take
     * place. If it is open, only these are called off. */
    const char *const *except;
    size_t except_len;
    /* True if a duty is served during the closure. The title of the closure's notice then says
     * so. */
    bool has_duties;
};
bool closure_calls_off(const struct closure *closure, const char *programme);
const char *closure_say_time(const struct closure *closure, enum lang lang, struct arena *arena);
/* Returns the title of a closure's notice. If the closure has not begun and the title has no date,
 * its dates are added, so that it does not read as if the station were closed now. */
const char *closure_say_title(const struct notice *notice, instant at, enum lang lang,
                              struct arena *arena);
bool closure_ids_have(struct closure_ids ids, const char *id);

struct station_hours {
    /* The weekly hours. If NULL, the desk is staffed on working days. */
    const struct opening_week *week;
    struct desk_hours desk;
};

/* A list of duties, which may include those of other stations. */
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
    instant announced_at; /* for a closure, when its notice was published */
    const struct station_period *next;
};

/* Gives each station its periods of hours, rotas and closures. The catalogue must just have been
 * loaded into this arena. `timelines` may be NULL. A period that cannot be read is left out. */
void station_periods_load(struct catalogue *catalogue, const struct json_t *timelines,
                          struct arena *arena);

struct station_hours station_find_hours(const struct station *station, instant at);
/* Returns as text one kind of the station's usual hours: when the door is open, or when staff are
 * there. */
const char *station_say_kind(const struct station *station, enum opening_kind kind, instant at,
                             enum lang lang, struct arena *arena);
/* Returns the station's usual opening hours and staffed hours as one line of text. */
const char *station_say_usual(const struct station *station, instant at, enum lang lang,
                              struct arena *arena);
/* Returns the titles of the first closures within `days` days, or NULL. Callers pass
 * CLOSURE_DAYS_MAX when a visitor asks for the opening hours, and CLOSURE_NOTICE_DAYS where the
 * hours are only mentioned in passing. */
const char *station_say_closures(const struct station *station, instant at, int days,
                                 enum lang lang, struct arena *arena);
/* Returns a text with the dates and new hours of a change of the station's hours that is planned
 * for the coming days, or NULL if there is none. */
const char *station_say_planned(const struct station *station, instant at, enum lang lang,
                                struct arena *arena);
/* Returns one line of text with the station's usual hours, any planned change of them, and the
 * closures within `days` days. */
const char *station_say_hours(const struct station *station, instant at, int days, enum lang lang,
                              struct arena *arena);
/* Returns whether staff come on one of these weekdays (0 means any), either by the weekly hours at
 * `at` or by those that remain after all planned changes. */
bool station_is_ever_staffed(const struct station *station, unsigned weekdays, instant at);

struct station_rota station_find_rota(const struct catalogue *catalogue,
                                      const struct station *station, instant at);
/* Returns the duty's start and end. If the duty states none, a day shift has the desk's hours, and
 * a night shift lasts from the desk's closing until its opening. */
struct opening_span duty_find_bounds(const struct duty *duty, struct desk_hours desk);
/* Whether the duty has no shift that ends after this instant. */
bool duty_is_over(const struct duty *duty, instant now);
/* Returns whether any duty is set for this very date. Such duties replace all weekly duties on that
 * day. */
bool station_rota_is_dated(struct station_rota rota, const char *station, day_number day);
/* Returns whether the rota schedules a shift of this duty that begins on `day`, even if nobody
 * fills the duty. */
bool station_rota_lists(struct station_rota rota, const struct duty *duty, const char *station,
                        day_number day);

/* Returns the notice of the first closure between `from` and `until`, or NULL. Of two simultaneous
 * closures, it returns the one that locks the door. */
const struct notice *station_find_closure(const struct station *station, instant from,
                                          instant until);
/* Returns the notice of the first closure between `from` and `until` during which this duty is not
 * staffed, or NULL. */
const struct notice *station_find_absence(const struct station *station, const struct duty *duty,
                                          instant from, instant until);
/* Returns the notice of the closure that calls off this session, or NULL. */
const struct notice *station_find_call_off(const struct station *station,
                                           const struct session_plan *plan);
/* Returns the notices of all closures between `from` and `until`, the earliest first, as a
 * NULL-terminated array. */
const struct notice **station_list_closures(const struct station *station, instant from,
                                            instant until, struct arena *arena);

#endif
