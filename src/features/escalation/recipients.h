/* Calls and texts the staff whom one round of an escalation (ladder.h) is to alert. Hub only,
 * inside a transaction. */
#ifndef FEATURES_ESCALATION_RECIPIENTS_H
#define FEATURES_ESCALATION_RECIPIENTS_H

#include "features/escalation/message.h"

/* The names, in the log of notifications, of the recipients that are neither a duty rota entry nor
 * a staff member. */
#define RECIPIENT_DESK "desk"
#define RECIPIENT_NIGHT "night_phone"

struct member;

/* The state for alerting the recipients of one escalation round. A phone gets only one call and one
 * SMS for the same `key`, however often it is named. */
struct recipients {
    const struct message_context *context;
    const struct incident *incident;
    const char *key, *variables_json;
};

/* Calls and texts a member. Does nothing unless the member is active and has a phone number. */
void recipients_call_member(const struct recipients *recipients, const char *station,
                            const char *member);
/* Calls the people on duty. If a rota entry names a staff member with a phone number, that number
 * is called; with `is_insistent`, the rota's own phone is called too. Returns whether the rota or
 * the service desk's hours say that somebody is there. */
bool recipients_call_on_duty(const struct recipients *recipients, const char *station,
                             bool is_insistent);
/* Calls the station's managers. Managers of all stations are called if the station's own have no
 * phone number, or with `is_insistent`. */
void recipients_call_managers(const struct recipients *recipients, const char *station,
                              bool is_insistent);

/* Calls the station's people on duty, and the managers that the flags ask for. Managers, who
 * normally belong to a later round, are also called if nobody is on duty or no call gets
 * through. */
void recipients_call_station(const struct recipients *recipients, bool with_managers,
                             bool with_all_managers);

/* Returns whether a provider has accepted a message of this escalation round, or is likely to soon.
 * Group chat posts count only with `counts_posts`. */
bool recipients_are_reached(const struct recipients *recipients, bool counts_posts);
/* Returns whether this escalation round has voice calls, and each was held back by a sending limit,
 * refused or not answered. */
bool recipients_are_unrung(const struct recipients *recipients);
/* Returns the seconds for which an escalation leaves a person alone after it has made `given`
 * calls, or sent `given` texts, to them. */
instant recipients_pause_s(int64_t given);

/* Lists the active staff members who work at the station, in the arena. Returns how many. */
size_t recipients_list_staff(struct store *store, const char *station, struct arena *arena,
                             struct member **out);

#endif
