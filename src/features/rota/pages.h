/* The staff pages of the rota. Every change is an ordinary publication of the station's duties.
 *
 *   rota[/DATE]               the week of that day
 *   rota/DATE/MINUTE/DUTY     who takes the shift that begins then, in the place of that duty
 *   rota/DATE/usual           the day goes back to the weekly duties
 *   rota/DATE/repeat          the week's dated duties are repeated in the next
 *   rota/attends              which of the stored duties are at the station
 *   rota/copies               which of them should follow the station's hours and phones */
#ifndef FEATURES_ROTA_PAGES_H
#define FEATURES_ROTA_PAGES_H

#include "core/pages/form.h"
#include "features/rota/change.h"
#include "features/rota/week.h"

/* The path of the list of duties in the content editor, for browsers. The caller appends the
 * station. */
#define ROTA_TO_EDITOR "out/duties/"

/* ---- private to this folder ---- */

const char *rota_path(struct ledger_call *call, day_number day);
const char *rota_say_hours(struct ledger_call *call, int32_t starts_s, int32_t ends_s);
/* Returns as text the hours that this duty really has in the rota table's cell, or those of the
 * cell itself if `duty` is NULL. */
const char *rota_say_cell(struct ledger_call *call, const struct week_cell *cell,
                          const struct duty *duty);
/* Returns the part of a path that identifies a duty. It changes with the duty's person, so that a
 * form which was opened before a colleague's change does not undo it. `duty` is NULL for a shift
 * that has nobody. */
const char *rota_name_step(struct ledger_call *call, const struct duty *duty);
/* Returns the page action whose op publishes the edits, and takes ownership of them. */
struct ledger_deed *rota_publish(struct ledger_call *call, struct json_t *edits, day_number day,
                                 const char *said);
bool rota_show_shift(struct ledger_call *call, const struct week *week,
                     const struct week_cell *cell);

/* Asks for the hours, the place and the phone, and fills in the change's `shift`. */
void rota_ask_shift(struct ledger_call *call, const struct week_cell *cell,
                    struct rota_change *change);
/* Adds the form field for whether the person on duty is at the station or reachable by phone, and
 * returns the choice. With `may_stay_away`, "away" is a third option. */
const char *rota_ask_place(struct ledger_call *call, struct ledger_field field, bool may_stay_away);
/* Returns a text with the duty's person, days and hours. */
const char *rota_say_duty(struct ledger_call *call, const struct duty *duty);
/* These offer to correct the duties that have copies of the station's hours or phones. */
void rota_remind_copies(struct ledger_call *call, bool is_only_if_misleading);
bool rota_show_copies(struct ledger_call *call);
/* These ask the manager about the duties that do not say yet where their person is. */
void rota_remind_attends(struct ledger_call *call);
bool rota_show_attends(struct ledger_call *call);

#endif
