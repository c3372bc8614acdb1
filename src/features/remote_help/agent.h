/* The kiosk's side of remote help: the hub's open commands, and what has become of them. The link's
 * thread brings the commands and takes the reports, and the main thread carries the commands out.
 *
 * Commands are kept in memory only, so after a restart the kiosk acts on none until the hub has
 * listed it again. A command that changes something is first written into the file `commands` of
 * the data directory, and a command in that file is never carried out again. The file is outside
 * the database, so that it outlasts a repair. */
#ifndef FEATURES_REMOTE_HELP_AGENT_H
#define FEATURES_REMOTE_HELP_AGENT_H

#include "base/buf.h"
#include "base/env.h"
#include "features/remote_help/names.h"

struct json_t;
struct remote_agent;

/* The reason why the kiosk must not be disturbed. */
enum remote_use { REMOTE_USE_NONE, REMOTE_USE_VISIT, REMOTE_USE_STAFF, REMOTE_USE_ALARM };

struct remote_agent_setup {
    const char *dir; /* the data directory; it outlives the agent, as does env */
    const struct env *env;
    void *ctx;
    /* Called on the sync (link) thread when remote_agent_run has new work. */
    void (*wake)(void *ctx);
    /* Carries out a command from the hub and returns its outcome. It appends a log or a screenshot
     * to `result`. If it returns REMOTE_ASKED, remote_agent_finish gives the outcome later. It must
     * not call the agent. After REMOTE_RESTART the kiosk program must restart, and the new process
     * reports the outcome. */
    enum remote_state (*run)(void *ctx, enum remote_kind kind, struct buf *result);
};

struct remote_agent *remote_agent_open(const struct remote_agent_setup *setup);
void remote_agent_close(struct remote_agent *agent);

/* ---- the link's thread ---- */

/* Takes in the field `commands` of each sync response from the hub, which is NULL if no command is
 * open. */
void remote_agent_take_commands(struct remote_agent *agent, const struct json_t *commands);
/* Replaces `out` with the next report for the hub. Returns false and leaves `out` unchanged if
 * there is none. */
bool remote_agent_put_report(struct remote_agent *agent, struct buf *out);
/* Call it when the hub has answered the last report from remote_agent_put_report. */
void remote_agent_confirm_report(struct remote_agent *agent);

/* ---- the main thread ---- */

/* Returns whether any command from the hub is new, or is waiting until the kiosk is free. */
bool remote_agent_has_work(struct remote_agent *agent);
/* Carries out, defers or declines each new or waiting command. Returns true if there is a new
 * report to send. */
bool remote_agent_run(struct remote_agent *agent, enum remote_use use);
/* Gives the outcome of the command that is under way. */
void remote_agent_finish(struct remote_agent *agent, enum remote_state state);

#endif
