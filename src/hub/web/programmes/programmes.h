/* The pages on which staff add, change, stop and restart a station's programmes. Each change goes
 * into the member's draft, which the review page publishes. The rules are in service/setup.
 *
 *     COUNTER_CONTENT             the station's programmes, beside those on offer
 *     PROGRAMMES_ROOT             the former list, which now leads there
 *     PROGRAMMES_ROOT/KEY         adds, changes or restarts one, depending on its state
 *     PROGRAMMES_ROOT/KEY/stop    says what stopping it would do
 *     PROGRAMMES_FORM KEY         adds one by the editor's form, or else leads to the address above
 *     PROGRAMMES_FOLLOW KEY       draws that form's preview */
#ifndef HUB_WEB_PROGRAMMES_PROGRAMMES_H
#define HUB_WEB_PROGRAMMES_PROGRAMMES_H

#include "hub/web/counter_private.h"

#define PROGRAMMES_ROOT "/programmes"
#define PROGRAMMES_FORM PROGRAMMES_ROOT "/form/"
#define PROGRAMMES_FOLLOW PROGRAMMES_ROOT "/follow/"

turn_handler programmes_show_list;
/* Shows the page of the programme that turn->rest names, or handles its posted form. */
turn_handler programmes_handle_one;
/* Shows the page that adds estates and streets, or takes its form. */
turn_handler programmes_handle_nearby;
/* Writes a list item for each of the first few ready-made programmes that match the typed words. */
void programmes_put_found(struct turn *turn, struct html *html, const char *station,
                          const char *typed);

#endif
