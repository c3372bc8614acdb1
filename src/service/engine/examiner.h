/* A thread that searches a hub's database for damage after the start and then once a day, and
 * writes the damage note (core/store/disk/damage.h). A stand-alone kiosk has one too. */
#ifndef SERVICE_ENGINE_EXAMINER_H
#define SERVICE_ENGINE_EXAMINER_H

#include "base/env.h"
#include "base/status.h"

struct examiner;

struct examiner_setup {
    const char *db_path; /* db_path and env must outlive the examiner */
    const struct env *env;
    void (*found)(void *ctx); /* called on the thread after damage was noted; may be NULL */
    void *ctx;
};

/* Starts the thread that checks the database for damage. Call examiner_end even if this fails. */
enum status examiner_start(const struct examiner_setup *setup, struct examiner **out) MUST_CHECK;
/* Stops the thread, interrupting a check for damage that is under way. `examiner` may be NULL. */
void examiner_end(struct examiner *examiner);

#endif
