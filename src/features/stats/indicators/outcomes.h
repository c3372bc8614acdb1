/* How a station's requests ended, and how each outside party did with its jobs
 * (features/jobs/job.h). These are built in, so every station has them, whatever its content names.
 * Hub only; it only reads. */
#ifndef FEATURES_STATS_INDICATORS_OUTCOMES_H
#define FEATURES_STATS_INDICATORS_OUTCOMES_H

#include "core/i18n/text.h"
#include "features/stats/indicators/count.h"

/* The last segment of the page address figures/MONTHS/outcomes. It also names the kind of the
 * page's printable document. */
#define OUTCOMES_WORD "outcomes"

enum ending { ENDING_SETTLED, ENDING_REFERRED, ENDING_REFUSED, ENDINGS };

/* Returns the figure that counts the requests that ended in this way. If the content defines an
 * equivalent figure, the result takes its id, so that manual entries are included and both figures
 * agree. */
const struct figure *ending_figure(const struct count *count, enum ending ending);
/* Returns the figure of request endings that has this id, or NULL if there is none. */
const struct figure *ending_find_figure(const struct count *count, const char *id);

/* Statistics of the jobs that were passed to one outside party, such as a repairer, in a period.
 * Each job counts in its current state. */
struct party_figures {
    const char *id; /* the partner's id, or "" for all offices that the content does not list */
    struct text name;
    int64_t jobs, declined;
    /* accept_s is the median number of seconds until a job was first accepted */
    int64_t accepted, accept_s;
    int64_t done; /* jobs that were confirmed as done and not reopened since */
    /* jobs done on time and jobs due, judged by the request's due time when it was passed on */
    int64_t on_time, due;
    int64_t reopened; /* jobs that were reopened, before or after their confirmation */
    int64_t rated, stars;
};
struct parties {
    struct party_figures *all; /* the busiest partner first, the other offices last */
    size_t n;
};
/* Returns each outside party's job statistics for these months, allocated in the count's arena. */
struct parties parties_count(const struct count *count, struct months months);

/* One job that was passed to an outside party, and the amounts that it adds to the party's
 * statistics. */
struct counted_job {
    struct party_figures party;
    struct counted request;
    const struct counted_job *next;
};
const struct counted_job *parties_list_jobs(const struct count *count, struct months months);

enum party_column {
    PARTY_JOBS,
    PARTY_DECLINED,
    PARTY_MINUTES,
    PARTY_DONE,
    PARTY_ON_TIME, /* in percent */
    PARTY_REOPENED,
    PARTY_RATED,
    PARTY_RATING,
    PARTY_COLUMNS
};
enum msg party_column_name(enum party_column column);
/* Formats one column of a party's statistics, such as 12, 96.0% or 4.5. Returns NULL for a rate or
 * average whose divisor is 0. */
const char *party_number(const struct party_figures *party, enum party_column column,
                         struct arena *arena);

#endif
