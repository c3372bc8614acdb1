/* The parts that the files of this folder share. */
#ifndef HUB_WEB_ALARM_CHAIN_PARTS_H
#define HUB_WEB_ALARM_CHAIN_PARTS_H

#include "features/alarm_chain/chain.h"
#include "features/alarm_chain/drill.h"
#include "hub/web/alarm_chain/alarm_chain.h"

/* Fills `out` with the input for checking the alarm readiness of the staff member's own station, or
 * of the chosen one. Returns false if the content has no such station. */
bool chain_page_ask(const struct turn *turn, struct chain_question *out);
/* Returns the URL for `path`, the part after COUNTER_ROOT. The URL names the station if the staff
 * member can choose one. */
const char *chain_page_address(const struct turn *turn, const char *path, const char *station);

/* drill_card.c: these write the card of the alarm drill, and the list of past drills. */
void chain_page_put_drill(const struct turn *turn, struct html *html,
                          const struct chain_question *question);
void chain_page_put_drill_log(struct html *html, const char *station);
/* Writes a form with one button for an alarm drill. `move` is "take" to answer the drill, or "off"
 * to cancel it. */
void chain_page_put_drill_button(struct html *html, const struct drill *drill, const char *move,
                                 struct web_button button);

#endif
