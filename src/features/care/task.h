/* Decides which staff member owes a resident a call or visit, and who has a task at the resident's
 * home. Lists, reminders, alerts and rights all ask here. Nothing here changes when a missed call
 * raises its alert. */
#ifndef FEATURES_CARE_TASK_H
#define FEATURES_CARE_TASK_H

#include "features/care/standing.h"

enum care_owed_as { CARE_AS_STEWARD, CARE_AS_CHOSEN, CARE_AS_ON_DUTY };
struct care_owed {
    char member[CONTENT_ID_SIZE]; /* "": the file has no steward */
    enum care_owed_as as;
    instant due_at;  /* of a call or a curtain, or the end of her duty if that is sooner; else 0 */
    bool is_day_off; /* of a call */
    bool is_passed_on; /* A colleague owed the call earlier in the day, and her duty is over. */
};
/* Who owes this kind of care on that day. That is the steward, except for the call of a day off.
 * Such a call is owed by the member who is on duty now or next before it is due, if the station
 * has chosen that, and otherwise by the chosen caller. An offline kiosk knows only the steward. */
struct care_owed care_find_owed(struct store *store, const struct care_file *file,
                                const struct care_kind *kind, day_number day, instant now);
/* Who owes today's care of this way. A curtain that nobody has looked at in time is owed by the
 * member who is on duty now. */
struct care_owed care_find_owed_today(struct store *store, const struct care_file *file,
                                      const struct care_standing *standing, enum care_way way,
                                      instant now);
/* Hub: the member who was chosen for the calls of days off, if she may still read the file. */
bool care_find_chosen(struct store *store, const struct care_file *file, struct member *out);
/* The rota's duty whose member owes the station's overdue curtains now, or NULL. */
const struct duty *care_find_duty(struct store *store, const char *station, instant now);
/* Whether it is a weekend or a public holiday, or the desk is shut from the morning until then. A
 * duty on the rota does not make a working day. */
bool care_is_day_off(const struct catalogue *catalogue, const char *station, instant due_at);
/* The resident's call that must be made on that day, or NULL. For a later day it assumes that each
 * call before it is made in time. */
const struct care_kind *care_find_call(const struct care_standing *standing, day_number day,
                                       instant now);

/* Whether the rota names the member now, so that the station's ladder rings her. */
bool care_is_on_duty(const struct catalogue *catalogue, const char *station, const char *member,
                     instant now);

/* Whether an attempt to reach the resident still lacks a result. During an absence such an attempt
 * opens no case, but a building rep may have reported it. */
bool care_is_unreached(const struct care_file *file, const struct care_standing *standing);

/* A task gives a member the resident's name, door and phone numbers, and lets her record the
 * result. It lasts for a day at most. A kiosk knows only of the first kind. */
enum care_task {
    CARE_TASK_NONE,
    CARE_TASK_ALERT, /* She has taken the alert, or is being rung about it. */
    CARE_TASK_DOOR,  /* She has taken a building rep's report or a whistle, and has no news yet. */
    CARE_TASK_CALL,  /* She owes today's call, or owed it while she was on duty. */
};
enum care_task care_find_task(struct store *store, const struct member *member,
                              const struct care_file *file, const struct care_standing *standing,
                              instant now);
/* Hub: the report of an unanswered door that the member took less than a day ago. She may have
 * marked it as done without recording the result. */
bool care_find_taken_report(struct store *store, const char *member, const char *person,
                            instant now, char ticket[TICKET_SIZE]);

#endif
