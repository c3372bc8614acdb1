/* The groups of checks. Private to this folder. */
#ifndef FEATURES_HEALTH_CHECKS_H
#define FEATURES_HEALTH_CHECKS_H

#include "features/health/health.h"

/* health_check_files is the only group that needs no store. */
void health_check_files(struct health *health);
void health_check_hub(struct health *health);
void health_check_backups(struct health *health);
void health_check_channels(struct health *health);
void health_check_stations(struct health *health);

/* Returns the advice on how to fix the fault named `word` (core/fleet/trouble.h). */
struct health_words health_say_help(const char *word);

/* In the table meta: when the last outage began and ended. */
#define HEALTH_META_OUTAGE_FROM "health_outage_from"
#define HEALTH_META_OUTAGE_UNTIL "health_outage_until"

#endif
