/* Which public phones are staffed at a station at some moment, according to the content. */
#ifndef FEATURES_ESCALATION_ON_DUTY_H
#define FEATURES_ESCALATION_ON_DUTY_H

#include "core/content/catalogue/presence.h"

enum { ON_DUTY_MAX = 8 };

enum on_duty_kind { ON_DUTY_ROTA, ON_DUTY_DESK, ON_DUTY_NIGHT };

struct on_duty {
    enum on_duty_kind kind;
    const struct duty *duty; /* NULL unless the kind is ON_DUTY_ROTA */
    const char *phone;
    const char *member; /* the id of the staff account in the duty rota entry, or "" */
    bool is_certain;    /* Somebody is certain to be on duty, as in struct present_duty. */
    bool is_unanswered; /* The phone is the service desk's, and the person on duty is elsewhere. */
};
struct on_duty on_duty_of_rota(struct present_duty present);

/* Lists everybody whom the duty rota names at this time. If none of them is certain to be there, it
 * adds the service desk's phone during its hours, and otherwise the night phone. During a closure
 * the night phone comes first. Returns the number of entries. */
size_t on_duty_list(const struct catalogue *catalogue, const char *station, instant at,
                    struct on_duty out[ON_DUTY_MAX]);
/* Returns the first phone from on_duty_list that is certain to be staffed, or "" if there is
 * none. */
const char *on_duty_phone(const struct catalogue *catalogue, const char *station, instant at);
/* Whether a phone number from the content can receive a text, which a landline cannot. */
bool on_duty_is_mobile(const char *phone);

/* Returns whether visitors can get to a kiosk at this time, going by the station's weekly hours or
 * else by the key `open` in its escalation settings. */
enum station_door on_duty_find_door(const struct catalogue *catalogue, const char *station,
                                    instant at);

#endif
