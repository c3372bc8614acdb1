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
/* Every personal field that the stage fills has this in it. */
#define MARKER "Secret"

struct stage {
    struct world world;
    struct clerk head, liu; /* Liu is the officer of the grid g1. */
    struct buf routes;      /* "CHANNEL TYPE", "call PHONE" or "text PHONE", one line a message */
    struct buf words;       /* all that those messages said */
    const char *failing;    /* A message whose route begins with this is rejected. May be NULL. */
    bool is_unreachable;    /* Such a message gets no connection instead. */
    const struct messaging_result *refusal; /* If it is set, such a message gets this instead. */
    const char *asleep; /* If it is set, calls are asked about, and this phone does not answer. */
    enum messaging_pickup reply;   /* If it is set, this is the reply about that phone instead. */
    enum messaging_pickup receipt; /* If it is set, texts are asked about, and get this reply. */
    int questions;
    bool hears_chain; /* Otherwise the news of a broken alarm chain is accepted without a note. */
};

/* `settings` are more keys of the station's escalation, each after a comma; NULL: it has none. */
void stage_start(struct stage *stage, const char *settings);
/* The same with further objects of content, each after a comma. They may replace the care plan "c".
 */
void stage_start_with(struct stage *stage, const char *settings, const char *more);
void stage_stop(struct stage *stage);
/* A provider gets all templates for staff. */
void stage_add_channel(struct stage *stage, const char *id, enum messaging_kind kind,
                       const char *station);
void stage_set_phone(struct stage *stage, const char *member, const char *phone);

/* Sets the clock forward to this hour of this day, counted from the Tuesday, in one leap. */
void stage_leap(struct stage *stage, int day, int hour);
/* Lets time pass at the hub, which sends what is due. The kiosk is not asked. */
void stage_pass(struct stage *stage, int seconds);
/* The kiosk syncs, the hub sends what is due, and the kiosk syncs again. */
void stage_sync(struct stage *stage);
/* Forgets the messages so far. */
void stage_clear(struct stage *stage);
/* The routes of the messages since the last call, sorted and joined with ", ". Their words stay. */
const char *stage_take_routes(struct stage *stage);
bool stage_has_said(const struct stage *stage, const char *text);
/* Puts back the copy that world_copy made, as yizhanctl restore does. */
void stage_restore(struct stage *stage);

/* Makes an op at the kiosk, which has not sent it yet, and gives its id. `by` may be NULL. */
void stage_make(struct stage *stage, const struct clerk *by, enum op_kind kind, const char *body,
                char id[ALARM_ID_SIZE]);
/* Takes, withdraws or closes an alarm at the kiosk. */
void stage_move(struct stage *stage, const struct clerk *by, enum op_kind kind, const char *alarm);
/* Files a request at the kiosk, which has not sent it yet. The kinds are "flood" and "talk", with
 * the urgencies "now" (30 minutes) and "usual" (8 hours). "talk" is confidential. */
void stage_file(struct stage *stage, const char *kind, const char *urgency, const char *spot,
                char ticket[TICKET_SIZE]);
/* Files a request that is due in two hours. `what` is "clutter", or "smoke", which has a warning.
 */
void stage_report_stairs(struct stage *stage, const char *what, char ticket[TICKET_SIZE]);
/* Adds a resident with a care file, whom Liu calls every day by 10:00 and whose curtain is watched.
 */
void stage_add_resident(struct stage *stage, char person[PERSON_ID_SIZE]);
void stage_enter_care(struct stage *stage, const char *person, const char *way, const char *result);

#endif
