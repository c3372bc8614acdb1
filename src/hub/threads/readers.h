/* Threads for work that only reads the database and may take long: staff pages, searches, reports
 * and the plan of an import. Each thread has a read-only connection of its own, so this work holds
 * up neither the writer nor the threads that carry the kiosks' requests.
 *
 * Every job belongs to a lane. The jobs of one lane run one at a time, in the order in which they
 * came. A lane therefore needs no lock for its own data, and cannot occupy more than one thread. */
#ifndef HUB_THREADS_READERS_H
#define HUB_THREADS_READERS_H

#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include "base/status.h"
#include "core/store/store.h"

enum { READERS_MAX = 8, READERS_LANE_MAX = 32, READERS_CROWD_MAX = 256 };

struct readers;

/* A job for a reader thread. The submitter embeds it in its own state for the request. */
struct reader_job {
    uint64_t lane;
    /* The job is for an unauthenticated client. All such jobs together occupy at most one thread,
     * whatever their lanes. */
    bool is_strangers;
    /* No person waits for this job. It lets all other jobs go first, even those of its own lane
     * (queue). Background jobs together use at most half of the processors, so that the writer
     * thread always finds a free one. */
    bool is_background;
    /* The job is one of many small ones that come at once. READERS_CROWD_MAX such jobs may wait in
     * a lane, besides READERS_LANE_MAX others. */
    bool is_of_crowd;
    /* Called once, on a reader thread. The job may be freed or submitted again during the call. */
    void (*run)(struct reader_job *job, struct store *reader);
    TAILQ_ENTRY(reader_job) queue; /* private */
};

/* Returns the lane (queue id) for a kind of work, such as "member", and the person or thing that it
 * is done for. */
uint64_t readers_lane(const char *kind, const char *name);

/* Starts the first thread; the others start when they are needed. What the options point to must
 * outlive the readers. On failure `why` has a sentence for the operator. */
enum status readers_start(const struct store_options *options, struct readers **out, char *why,
                          size_t why_size) MUST_CHECK;
/* Queues a new job, from any thread. Returns false if its lane is full or the hub is stopping, and
 * the job will then not run. */
bool readers_submit(struct readers *readers, struct reader_job *job) MUST_CHECK;
/* Queues the next step of work that has already begun. It is never refused. */
void readers_continue(struct readers *readers, struct reader_job *job);
/* Runs all jobs that wait, ends the threads and frees the readers. Only jobs may submit anything
 * meanwhile. NULL is fine. */
void readers_end(struct readers *readers);

#endif
