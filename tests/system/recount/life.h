/* Months of the demo station, by a seed: all that figures count happens there, as ops at a real hub
 * under a virtual clock, with the corrections, second thoughts and last seconds of a month that
 * make counting hard. A second station does the same, and must not be counted. Aborts where it
 * cannot go on. One thread. */
#ifndef SYSTEM_RECOUNT_LIFE_H
#define SYSTEM_RECOUNT_LIFE_H

#include <stdio.h>

#include "core/domain/calendar.h"
#include "core/domain/member.h"
#include "support/link.h"

#define LIFE_STATION "demo"
#define LIFE_OTHER_STATION "riverside"

struct life_size {
    int residents; /* on the first day */
    int pace;      /* about so many ops a day; above 0 */
};

struct life_plan {
    const char *folder;  /* gets hub.db and hub.db.key */
    const char *content; /* kiosk-config */
    uint64_t seed;
    struct date first; /* after 2026-01-01: a hub believes no earlier clock */
    struct life_size own, other;
    /* NULL, or gets lines of JSON: each row of content as {"kind", "id", "object"}, then each op
     * that was not refused, but for those that time makes, as {"op", "id", "at", "station", "body",
     * "sealed", "due_at"}. */
    FILE *diary;
};

struct life;
struct life *life_begin(const struct life_plan *plan);
/* Opens the hub that a life has left in this folder, at the time `now`. It can be read and
 * restarted, but lives no further. */
struct life *life_reopen(const char *folder, instant now);
/* May be called again with a later time. The hub has then done what was due. */
void life_live(struct life *life, instant until);
/* Ends all care alerts, because the hub refuses content that would lose one. */
void life_end_alerts(struct life *life);
/* The hub is stopped and started, and has read its content. */
void life_restart(struct life *life);
/* Closes the database; the files stay. */
void life_end(struct life *life);

struct test_hub *life_hub(struct life *life);
instant life_now(const struct life *life);
/* The head of LIFE_STATION. */
const struct member *life_head(const struct life *life);
/* How many ops were made at LIFE_STATION, without those that time makes. */
int64_t life_own_ops(const struct life *life);

#endif
