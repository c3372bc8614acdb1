/* The ledgers of alarms (alarm_pages.c) and of the response (response_pages.c), and the words that
 * visitors' screens share with them. */
#ifndef FEATURES_EMERGENCY_PAGES_H
#define FEATURES_EMERGENCY_PAGES_H

#include "core/pages/ledger.h"
#include "features/emergency/alarm.h"

extern const struct ledger alarm_ledger, response_ledger;

/* “积水 · 纺机新村 3 号楼”, and before it the station where that is not `here`. */
const char *alarm_words(const struct alarm *alarm, struct text station_name, const char *here,
                        enum lang lang, struct arena *arena);
/* Names the taker and the due time, or says how the alarm has ended. */
const char *alarm_say_state(struct ledger_call *call, const struct alarm *alarm);
/* Hub: lists the station's open discreet alarms that concern the member. Only the staff web page
 * shows them. Returns how many. */
size_t alarm_list_discreet(struct store *store, const struct member *member, const char *station,
                           struct arena *arena, struct alarm **out);

#endif
