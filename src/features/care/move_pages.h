/* The ledger of transfers (features/care/move.h). Its paths, behind moves/:
 *   out/PERSON            ask/PERSON      at the old station
 *   in/PERSON[/decline]   accept/PERSON   at the new one; PERSON is still the old entry */
#ifndef FEATURES_CARE_MOVE_PAGES_H
#define FEATURES_CARE_MOVE_PAGES_H

#include "features/care/move.h"
#include "features/care/page.h"

/* ---- move_page_out.c ---- */

bool care_move_show_out(struct ledger_call *call);
bool care_move_show_ask(struct ledger_call *call);
/* Adds a note on what would end if staff recorded that the resident has moved away, and offers a
 * transfer to another station. Returns false if a transfer is already waiting, because staff then
 * cannot end the care. */
bool care_move_put_choice(struct ledger_call *call, const struct care_case *one);
/* Adds to a care file's page a note on its transfer, and on the station that it came from. */
void care_move_put_note(struct ledger_call *call, const struct care_case *one);
/* Adds a transfer's facts to the page: the new address, who agreed, and who asked when. */
void care_move_put_facts(struct ledger_call *call, const struct care_move *move);
/* Returns a text with the day of the last visit on which staff saw the resident, or "". */
const char *care_move_say_last_seen(struct ledger_call *call, const char *person);

/* ---- move_page_in.c ---- */

bool care_move_may_accept(const struct ledger_call *call, const struct care_move *move);
bool care_move_show_in(struct ledger_call *call);
bool care_move_show_accept(struct ledger_call *call);

#endif
