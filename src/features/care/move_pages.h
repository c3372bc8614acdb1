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
/* Says what recording a move would end, and offers a transfer. Returns false if a transfer is
 * waiting, because staff then cannot end the care. */
bool care_move_put_choice(struct ledger_call *call, const struct care_case *one);
/* For the page of a file: its transfer, and the station that it came from. */
void care_move_put_note(struct ledger_call *call, const struct care_case *one);
/* The new address, who agreed, and who asked when. */
void care_move_put_facts(struct ledger_call *call, const struct care_move *move);
/* The day of the last visit that found the resident, or "". */
const char *care_move_say_last_seen(struct ledger_call *call, const char *person);

/* ---- move_page_in.c ---- */

bool care_move_may_accept(const struct ledger_call *call, const struct care_move *move);
bool care_move_show_in(struct ledger_call *call);
bool care_move_show_accept(struct ledger_call *call);

#endif
