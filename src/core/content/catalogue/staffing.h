/* Whether anybody is at a station to help, and how to leave word where nobody is. */
#ifndef CORE_CONTENT_CATALOGUE_STAFFING_H
#define CORE_CONTENT_CATALOGUE_STAFFING_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/opening.h"

/* The desk's hours on one day: the staffed hours of the station's week. A station without a week
 * has its `desk` on working days. */
struct opening_day staffing_find_desk(const struct catalogue *catalogue,
                                      const struct station *station, day_number day);
/* Returns NULL unless the catalogue, which may be NULL, has the station with a week. */
const struct opening_week *staffing_find_week(const struct catalogue *catalogue,
                                              const char *station);
/* Whether the station has a week, and its door is open by that. */
bool staffing_is_open(const struct catalogue *catalogue, const struct station *station, instant at);

/* Somebody is there in the desk's hours, and whenever the rota has a duty. On a
 * holiday only duties with its date count: nobody is left waiting on the word of a weekday. */
struct staffing {
    bool is_there;
    instant changes_at; /* until when, or from when; 0: not within STAFFING_DAYS */
};
enum { STAFFING_DAYS = 21 };
struct staffing staffing_find(const struct catalogue *catalogue, const struct station *station,
                              instant at);

/* Whether somebody is there at any moment from `from` until before `until`. */
bool staffing_is_there_between(const struct catalogue *catalogue, const struct station *station,
                               instant from, instant until);

/* The phone that is answered at that time: that of the duty, or the desk's in its hours. While
 * nobody is there, which includes days off, it is the night phone if the station has one. */
struct desk_phone {
    const char *number;
    bool is_night;           /* it is the station's night phone */
    const struct duty *duty; /* NULL: the rota names nobody */
    bool is_unanswered;      /* The station's week has nobody there, and it has no night phone. */
};
struct desk_phone staffing_find_phone(const struct catalogue *catalogue,
                                      const struct station *station, instant at);

/* Returns the first time within a week of `from` at which a visitor could be given this time limit
 * although nobody comes before it ends and there is no night phone. Returns 0 if there is no such
 * time, or if the station has no week. Limits in working days or desk hours wait for staff. */
instant staffing_find_unkept(const struct catalogue *catalogue, const struct station *station,
                             const struct term *term, instant from);

/* What a message to staff is filed as there; NULL: content has no such kind. */
const struct request_kind *staffing_find_message(const struct catalogue *catalogue,
                                                 const char *station);

#endif
