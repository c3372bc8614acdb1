/* Staff raise an alarm about a resident whom they cannot reach. It is an ordinary alarm op,
 * `whistle` (features/emergency/alarm.h), whose text names only the building. Its body also has
 * `resident`, the resident's id. */
#ifndef FEATURES_CARE_ALARM_H
#define FEATURES_CARE_ALARM_H

#include "features/care/page.h"

/* Returns a button that raises an alarm about the resident, or leads to that alarm while it is
 * open. */
struct outline_part care_alarm_make_button(struct ledger_call *call, const struct care_case *one);

/* Returns whether an alarm about the resident is still open, although the resident's care file no
 * longer has an alert or a failed visit. */
bool care_alarm_is_answered(struct ledger_call *call, const struct care_case *one);
/* Builds the page care/help/PERSON, which asks whether help is still needed once a resident with an
 * open alarm has been heard from. Recording a visit or a call never ends an alarm by itself. */
bool care_page_help(struct ledger_call *call, const struct care_case *one);

/* Adds to the page of a sensor's open alarm where the resident is recorded to be, such as in
 * hospital, unless that is at home. The caller has already shown this staff member the address. */
void care_alarm_put_whereabouts(struct ledger_call *call, const char *person);

/* ---- hooks for struct mechanism ---- */

/* Adds the alarm to the history of the resident's file. */
void care_alarm_note(struct application *a);
void care_alarm_describe(struct ledger_call *call, const char *alarm);
/* Finds, on the hub, the care file that an open alarm is about. */
bool care_alarm_find_file(struct store *store, const char *alarm, struct care_file *out);

#endif
