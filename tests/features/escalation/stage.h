/* A hub with a kiosk, staff, a rota and a virtual clock, which notes every message that it would
 * send. The day is a Tuesday, and the Thursday after it is a holiday.
 *
 *   the desk    08:30 to 17:30, on an undialable number
 *   Evening     Tuesday and Thursday, 18:00 to 22:00, on the landline DUTY_LANDLINE
 *   Night       Tuesday 22:00 to 06:00, on the mobile DUTY_MOBILE; it names the member liu
 *   Next door   the neighbouring station, always, on NEXT_MOBILE */
#ifndef FEATURES_ESCALATION_STAGE_H
#define FEATURES_ESCALATION_STAGE_H

#include "features/emergency/alarm.h"
#include "features/notifications/channel.h"
#include "features/residents/people.h"
#include "support/hire.h"

#define DUTY_LANDLINE "01065529988"
#define DUTY_MOBILE "13800000001"
#define NEXT_MOBILE "13800000002"
#define HEAD_MOBILE "13800000003"
#define LIU_MOBILE "13800000004"
/* Every personal field that this fixture fills contains this text, so that a leak can be found. */
#define MARKER "Secret"

struct stage {
    struct world world;
    struct clerk head, liu; /* the manager, and the community worker of the area g1 */
    /* one line for each message that the hub has sent: "CHANNEL TYPE", "call PHONE" or "text
     * PHONE" */
    struct buf routes;
    struct buf words; /* the contents of all those messages */
    /* A message whose line in `routes` begins with this is rejected. May be NULL. */
    const char *failing;
    /* If set, a message that matches `failing` gets no connection instead of a rejection. */
    bool is_unreachable;
    /* If set, a message that matches `failing` gets this result instead of a rejection. */
    const struct messaging_result *refusal;
    /* If set, the hub can ask the provider how calls ended, and calls to this phone number are not
     * answered. */
    const char *asleep;
    enum messaging_pickup reply; /* If set, this is the outcome of calls to the phone `asleep`. */
    /* If set, the hub can ask the provider whether a text message was delivered, and gets this
     * reply. */
    enum messaging_pickup receipt;
    int questions;
    /* If false, messages about a broken alarm chain are accepted but not recorded. */
    bool hears_chain;
};

/* Starts the simulated hub and kiosk. `settings` holds more JSON members for the station's
 * escalation settings, each after a comma. With NULL the station has no such settings. */
void stage_start(struct stage *stage, const char *settings);
/* Works like stage_start, with further objects of content, each after a comma. They may replace the
 * care plan "c". */
void stage_start_with(struct stage *stage, const char *settings, const char *more);
void stage_stop(struct stage *stage);
/* Adds a message channel. If it is a provider of texts and calls, it gets all the templates for
 * messages to staff. */
void stage_add_channel(struct stage *stage, const char *id, enum messaging_kind kind,
                       const char *station);
void stage_set_phone(struct stage *stage, const char *member, const char *phone);

/* Sets the clock forward in one jump to this hour of this day. Day 0 is the Tuesday on which the
 * test starts. */
void stage_leap(struct stage *stage, int day, int hour);
/* Lets time pass at the hub, which sends what is due. The kiosk does not sync. */
void stage_pass(struct stage *stage, int seconds);
/* The kiosk syncs, the hub sends what is due, and the kiosk syncs again. */
void stage_sync(struct stage *stage);
/* Forgets the messages that have been sent so far. */
void stage_clear(struct stage *stage);
/* Returns the lines of `routes`, one for each message sent since this function last ran, sorted and
 * joined with ", ". The messages' contents stay in `words`. */
const char *stage_take_routes(struct stage *stage);
bool stage_has_said(const struct stage *stage, const char *text);
/* Restores the hub from the backup that world_copy made, as yizhanctl restore does. */
void stage_restore(struct stage *stage);

/* Makes an op at the kiosk without syncing, and writes the op's id to `id`. `by` is the staff
 * member who signs it, or NULL for a visitor. */
void stage_make(struct stage *stage, const struct clerk *by, enum op_kind kind, const char *body,
                char id[ALARM_ID_SIZE]);
/* Takes, withdraws or closes an alarm at the kiosk. */
void stage_move(struct stage *stage, const struct clerk *by, enum op_kind kind, const char *alarm);
/* Files a request at the kiosk, which has not sent it yet. The kinds are "flood" and "talk", with
 * the urgencies "now" (30 minutes) and "usual" (8 hours). "talk" is confidential. */
void stage_file(struct stage *stage, const char *kind, const char *urgency, const char *spot,
                char ticket[TICKET_SIZE]);
/* Files a report about a stairwell that is due in two hours. `what` is the chosen answer:
 * "clutter", or "smoke", for which the form shows a warning. */
void stage_report_stairs(struct stage *stage, const char *what, char ticket[TICKET_SIZE]);
/* Adds a resident with a care file. Liu must phone the resident every day by 10:00, and the
 * resident's curtain is watched as a sign of life. */
void stage_add_resident(struct stage *stage, char person[PERSON_ID_SIZE]);
void stage_enter_care(struct stage *stage, const char *person, const char *way, const char *result);

#endif
