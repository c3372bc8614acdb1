/* Keeps earlier versions of the duty rota at the hub for a year, because the content holds only
 * today's. They say who was on duty in a shift that is over. The rows are not derived from ops. */
#ifndef FEATURES_ROTA_PAST_H
#define FEATURES_ROTA_PAST_H

#include "core/pages/ledger.h"
#include "core/store/mechanism.h"

enum { ROTA_KEPT_DAYS = 366 };

/* Returns the call's catalogue with the duties that its station had at the time `at`, without their
 * phone numbers. Returns NULL if they are not known. */
const struct catalogue *rota_recall(struct ledger_call *call, instant at);

/* ---- for the mechanism ---- */

void rota_hear(struct application *a);
extern const struct due_kind rota_due[];

#endif
