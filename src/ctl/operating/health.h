/* The health checks (features/health/health.h) as status and doctor get and print them. */
#ifndef CTL_OPERATING_HEALTH_H
#define CTL_OPERATING_HEALTH_H

#include "ctl/common/ctl.h"
#include "features/health/health.h"

/* ctl->store is NULL if the database could not be opened. This first searches a small database for
 * damage, and on PostgreSQL it tries pg_dump. The result's store is NULL unless it can be trusted.
 */
struct health ctl_judge_health(struct ctl *ctl, const char *db, struct arena *arena);

/* A line for each finding, and one for its remedy. Good kiosks are only counted. */
void ctl_print_findings(const struct health *health, enum lang lang, enum health_level least);
/* One object, with both languages. */
void ctl_print_findings_json(const struct health *health);

#endif
