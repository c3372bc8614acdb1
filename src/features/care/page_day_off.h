/* The staff's page and reminders for care calls that fall on days off (task.h). An offline kiosk
 * shows none of it. */
#ifndef FEATURES_CARE_PAGE_DAY_OFF_H
#define FEATURES_CARE_PAGE_DAY_OFF_H

#include "features/care/page.h"

/* Asks who calls this resident, if a call of the next two weeks falls on a day off. */
void care_day_off_ask(struct ledger_call *call, const struct care_case *one);
/* Adds the rows of 今天: the member's own calls, and those that lack a caller. */
void care_day_off_remind(struct ledger_call *call, struct care_cases cases);
/* care/off */
bool care_page_day_off(struct ledger_call *call);

#endif
