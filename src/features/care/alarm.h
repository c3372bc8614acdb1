/* Staff raise an alarm about a resident whom they cannot reach. It is an ordinary `whistle`
 * (features/emergency/alarm.h) whose words name only the building. Its body also has `resident`,
 * the resident's id. */
#ifndef FEATURES_CARE_ALARM_H
#define FEATURES_CARE_ALARM_H

#include "features/care/page.h"

/* A button that raises the alarm, or leads to it while it is open. */
struct outline_part care_alarm_make_button(struct ledger_call *call, const struct care_case *one);

/* Whether there is news of the resident while a whistle about her is still open. */
bool care_alarm_is_answered(struct ledger_call *call, const struct care_case *one);
/* care/help/PERSON then asks whether help is still needed. No entry ends an alarm by itself. */
bool care_page_help(struct ledger_call *call, const struct care_case *one);

/* For the page of a sensor's open alarm: adds where the resident is recorded to be, unless that is
 * at home. The caller has shown this member the door. */
void care_alarm_put_whereabouts(struct ledger_call *call, const char *person);

/* ---- for the mechanism ---- */

/* Adds the alarm to the history of the resident's file. */
void care_alarm_note(struct application *a);
void care_alarm_describe(struct ledger_call *call, const char *alarm);
/* Hub: finds the file that an open whistle is about. */
bool care_alarm_find_file(struct store *store, const char *alarm, struct care_file *out);

#endif
