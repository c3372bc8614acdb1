/* The page 报警畅通 (alarm readiness), which shows whether an alarm would reach a person
 * (features/alarm_chain/chain.h), and the forms of a drill. */
#ifndef HUB_WEB_ALARM_CHAIN_ALARM_CHAIN_H
#define HUB_WEB_ALARM_CHAIN_ALARM_CHAIN_H

#include "hub/web/counter_private.h"

#define ALARM_CHAIN_ROOT "/alarm_chain"

turn_handler alarm_chain_show, alarm_chain_take_form;
/* Writes the start page's banners: for all staff a running alarm drill, and for a manager a failed
 * check that would keep an alarm from reaching a person. Returns that check as "STATION/LINK",
 * where LINK names the broken link of the alarm chain, or "". */
const char *alarm_chain_put_banners(const struct turn *turn, struct html *html);

#endif
