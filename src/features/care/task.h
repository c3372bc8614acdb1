/* Decides which staff member must make a resident's care call or visit (owes it), and who has a
 * task at the resident's home. Lists, reminders, alerts and rights all use these functions. They do
 * not affect when a missed call raises its alert. */
#ifndef FEATURES_CARE_TASK_H
#define FEATURES_CARE_TASK_H

#include "features/care/standing.h"

enum care_owed_as { CARE_AS_STEWARD, CARE_AS_CHOSEN, CARE_AS_ON_DUTY };
struct care_owed {
    char member[CONTENT_ID_SIZE]; /* "" if the care file has no responsible officer */
    enum care_owed_as as;
    /* When a call or a look at the curtain is due, or the end of the member's duty if that is
     * sooner. Otherwise 0. */
    instant due_at;
    bool is_day_off; /* true for a call that falls on a day off */
    /* True if a colleague owed the call earlier in the day, and that colleague's duty is over. */
    bool is_passed_on;
};
/* Returns who owes this kind of care on that day. That is the file's steward (its responsible
 * officer), except for a call on a day off. Such a call is owed by the member who is on duty now or
 * next before it is due, if the station has chosen that, and otherwise by the chosen caller. An
 * offline kiosk knows only the steward. */
struct care_owed care_find_owed(struct store *store, const struct care_file *file,
                                const struct care_kind *kind, day_number day, instant now);
/* Returns which staff member must give the resident today's care of this way (visit, call or
 * curtain check). An overdue curtain check falls to the member who is on duty now. */
struct care_owed care_find_owed_today(struct store *store, const struct care_file *file,
                                      const struct care_standing *standing, enum care_way way,
                                      instant now);
/* Finds the member who was chosen to make this resident's calls on days off, if that member may
 * still read the file. Hub only. */
bool care_find_chosen(struct store *store, const struct care_file *file, struct member *out);
/* Returns the rota's duty whose staff member must now make the station's overdue checks of
 * residents' curtains, or NULL. */
const struct duty *care_find_duty(struct store *store, const char *station, instant now);
/* Returns whether `due_at` is on a weekend or a public holiday, or the desk is shut from the
 * morning until then. A duty on the rota does not make a working day. */
bool care_is_day_off(const struct catalogue *catalogue, const char *station, instant due_at);
/* Returns the kind of call that must be made to the resident on that day, or NULL. For a later day
 * it assumes that each call before it is made in time. */
const struct care_kind *care_find_call(const struct care_standing *standing, day_number day,
                                       instant now);

/* Returns whether the rota names the member now, so that the station's alarms ring that member. */
bool care_is_on_duty(const struct catalogue *catalogue, const char *station, const char *member,
                     instant now);

/* Returns whether the resident has an alert, a failed visit, or a last attempt at contact that
 * failed. During an absence a failed attempt raises no alert, but a building rep may still have
 * reported it. */
bool care_is_unreached(const struct care_file *file, const struct care_standing *standing);

/* The reasons for which a staff member may see a resident's name, address and phone numbers, and
 * record a result. Such a task lasts for a day at most. A kiosk knows only of CARE_TASK_ALERT. */
enum care_task {
    CARE_TASK_NONE,
    CARE_TASK_ALERT, /* The member has taken the alert, or is being rung about it. */
    /* The member has taken a building rep's report or an alarm, and has no news of the resident
     * yet. */
    CARE_TASK_DOOR,
    CARE_TASK_CALL, /* The staff member must make today's care call, or had to while on duty. */
};
enum care_task care_find_task(struct store *store, const struct member *member,
                              const struct care_file *file, const struct care_standing *standing,
                              instant now);
/* Finds a report of an unanswered door that the member took less than a day ago. The member may
 * have marked it as done without recording the result. Hub only. */
bool care_find_taken_report(struct store *store, const char *member, const char *person,
                            instant now, char ticket[TICKET_SIZE]);

#endif
