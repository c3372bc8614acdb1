/* The staff's page and reminders for care calls that fall on days off (task.h). An offline kiosk
 * shows none of it. */
#ifndef FEATURES_CARE_PAGE_DAY_OFF_H
#define FEATURES_CARE_PAGE_DAY_OFF_H

#include "features/care/page.h"

/* Adds a form field that asks who calls this resident, if a call of the next two weeks falls on a
 * day off. */
void care_day_off_ask(struct ledger_call *call, const struct care_case *one);
/* Adds reminders to the page 今天 (today): the member's own calls on days off, and those that lack
 * a caller. */
void care_day_off_remind(struct ledger_call *call, struct care_cases cases);
/* Builds the page care/off. */
bool care_page_day_off(struct ledger_call *call);

#endif
