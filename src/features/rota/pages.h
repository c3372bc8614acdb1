/* The staff pages of the rota. Every change is an ordinary publication of the station's duties.
 *
 *   rota[/DATE]               the week of that day
 *   rota/DATE/MINUTE/DUTY     who takes the shift that begins then, in the place of that duty
 *   rota/DATE/usual           the day goes back to the weekly duties
 *   rota/DATE/repeat          the week's dated duties are repeated in the next
 *   rota/attends              which of the stored duties are at the station */
#ifndef FEATURES_ROTA_PAGES_H
#define FEATURES_ROTA_PAGES_H

#include "core/pages/ledger.h"
#include "features/rota/change.h"
#include "features/rota/week.h"

/* The list of duties in the content editor, for browsers. The station follows. */
#define ROTA_TO_EDITOR "out/duties/"

/* ---- private to this folder ---- */

const char *rota_path(struct ledger_call *call, day_number day);
const char *rota_say_hours(struct ledger_call *call, int32_t starts_s, int32_t ends_s);
/* DUTY of a path. It changes with the duty's person, so that a form which was opened before a
 * colleague's change does not undo it. `duty` is NULL for a shift that has nobody. */
const char *rota_name_step(struct ledger_call *call, const struct duty *duty);
/* Takes over the edits. */
struct ledger_deed *rota_publish(struct ledger_call *call, struct json_t *edits, day_number day,
                                 const char *said);
bool rota_show_shift(struct ledger_call *call, const struct week *week,
                     const struct week_cell *cell);

/* Asks whether the shift is at the station, if that matters. Returns the value for the change. */
const char *rota_ask_attends(struct ledger_call *call, const struct rota_change *change);
/* These ask the manager the same about the duties that do not say it yet. */
void rota_remind_attends(struct ledger_call *call);
bool rota_show_attends(struct ledger_call *call);

#endif
