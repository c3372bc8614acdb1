/* Runs and prints the health checks (features/health/health.h) for the commands status and
 * doctor. */
#ifndef CTL_OPERATING_HEALTH_H
#define CTL_OPERATING_HEALTH_H

#include "ctl/common/ctl.h"
#include "features/health/health.h"

/* Runs the health checks. ctl->store is NULL if the database could not be opened. It first searches
 * a small database for damage, and on PostgreSQL it tries pg_dump. The result's store is NULL
 * unless it can be trusted. */
struct health ctl_judge_health(struct ctl *ctl, const char *db, struct arena *arena);

/* Prints a line for each finding of at least the level `least`, and one for its remedy. Kiosks
 * without a problem are only counted. */
void ctl_print_findings(const struct health *health, enum lang lang, enum health_level least);
/* Prints the findings as one JSON object, in both languages. */
void ctl_print_findings_json(const struct health *health);

#endif
