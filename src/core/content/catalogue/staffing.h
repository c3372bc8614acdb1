/* Whether anybody is at a station to help, and how to leave word where nobody is. */
#ifndef CORE_CONTENT_CATALOGUE_STAFFING_H
#define CORE_CONTENT_CATALOGUE_STAFFING_H

#include "core/content/catalogue/catalogue.h"

/* Somebody is there in the desk's hours on working days, and whenever the rota has a duty. On a
 * holiday only duties with its date count: nobody is left waiting on the word of a weekday. */
struct staffing {
    bool is_there;
    instant changes_at; /* until when, or from when; 0: not within STAFFING_DAYS */
};
enum { STAFFING_DAYS = 21 };
struct staffing staffing_find(const struct catalogue *catalogue, const struct station *station,
                              instant at);

/* What a message to staff is filed as there; NULL: content has no such kind. */
const struct request_kind *staffing_find_message(const struct catalogue *catalogue,
                                                 const char *station);

#endif
