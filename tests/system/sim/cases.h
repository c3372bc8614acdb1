/* Simulates residents in care who cannot be reached. A check of their curtains, a daily call and a
 * sensor take days to raise an alert, so some simulation runs begin with care files that are two
 * days old. */
#ifndef SYSTEM_SIM_CASES_H
#define SYSTEM_SIM_CASES_H

#include "world.h"

#define CASES_WARDEN "warden" /* The id of the account of a building's representative (warden). */

bool cases_are_played(const struct world *world);
/* Enters the care files and their first two days into a new hub. */
void cases_begin(struct world *world);
/* Counts the causes for a care alert that currently hold at the hub. At the end of the run
 * (`is_end`), it also checks that messages to staff are being escalated for a resident exactly if
 * she has an alert. */
void cases_look(struct world *world, bool is_end);

#endif
