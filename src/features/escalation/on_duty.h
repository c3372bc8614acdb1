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
    const char *member; /* the staff account that the duty names, or "" */
    bool is_certain;    /* as in struct present_duty */
    bool is_unanswered; /* The phone is the desk's, and this person is elsewhere. */
};
struct on_duty on_duty_of_rota(struct present_duty present);

/* Lists everybody whom the rota names at this moment. If none of them is certain, it adds the desk
 * during its hours, and otherwise the night phone. During a closure the night phone comes first.
 * Returns how many there are. */
size_t on_duty_list(const struct catalogue *catalogue, const char *station, instant at,
                    struct on_duty out[ON_DUTY_MAX]);
/* The first phone of that list on which one can rely, or "" if there is none. */
const char *on_duty_phone(const struct catalogue *catalogue, const char *station, instant at);
/* Whether a phone number from the content can receive a text, which a landline cannot. */
bool on_duty_is_mobile(const char *phone);

/* Whether visitors can get to a kiosk, by the station's week or else by the escalation's `open`. */
enum station_door on_duty_find_door(const struct catalogue *catalogue, const char *station,
                                    instant at);

#endif
