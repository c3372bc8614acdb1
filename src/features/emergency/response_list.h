/* The residents whom staff call or carry in an emergency response, with their latest results. */
#ifndef FEATURES_EMERGENCY_RESPONSE_LIST_H
#define FEATURES_EMERGENCY_RESPONSE_LIST_H

#include "core/pages/ledger.h"
#include "features/emergency/response.h"

void response_list_show(struct ledger_call *call);
bool response_list_show_one(struct ledger_call *call);
/* Returns a summary of how many residents are on the list, and how many are not safe yet. */
const char *response_list_summarise(struct ledger_call *call);
/* Adds a warning and returns true if anybody who should be at home has not been reached. */
bool response_list_warn(struct ledger_call *call);
/* Returns a text that says who recorded the result of checking on a resident, and when. */
const char *response_list_say_when(struct ledger_call *call, const struct response_word *said);

#endif
