/* The hub's side of remote help. core/staff/administration.h explains `by`. Only the hub makes the
 * two ops:
 *   remote_ask    kiosk station command [by]   A manager or the operator gives a command.
 *   remote_state  op station state             The kiosk has reported on that command, or it has
 *                                              expired or was withdrawn. */
#ifndef FEATURES_REMOTE_HELP_COMMAND_H
#define FEATURES_REMOTE_HELP_COMMAND_H

#include "core/staff/administration.h"
#include "features/remote_help/names.h"

struct json_t;

struct remote_command {
    int64_t op; /* the row of the remote_ask op that gave the command */
    char id[REMOTE_ID_SIZE];
    char kiosk[KIOSK_ID_SIZE];
    /* the member who gave the command, or "" for the hub's operator */
    char member[CONTENT_ID_SIZE];
    enum remote_kind kind;
    enum remote_state state;
    instant asked_at, ended_at;
};

/* A value of `seen` for a caller that has no form which could be out of date. */
enum { REMOTE_SEEN_ALL = -1 };

struct remote_request {
    const char *kiosk;
    enum remote_kind kind;
    /* The `op` of the latest command of this kind when the submitted form was shown, or 0. */
    int64_t seen;
};

struct remote_reply {
    enum admin_refusal refusal;
    bool is_repeated; /* No command was added, because the same one had been given already. */
    int64_t op;       /* the op of the new command, or of the one that was given already */
};

/* Whether the kiosk's program has said that it takes commands. */
bool remote_is_supported(struct store *store, const char *kiosk);
/* Gives a kiosk a command, within a batch. A command to pause withdraws an open one to resume, and
 * the other way round. */
enum status remote_ask(struct store *store, const struct member *by,
                       const struct remote_request *request, struct remote_reply *out) MUST_CHECK;

bool remote_find(struct store *store, int64_t op, struct remote_command *out);
bool remote_find_latest(struct store *store, const char *kiosk, enum remote_kind kind,
                        struct remote_command *out);
/* Lists a kiosk's commands, the newest first. */
size_t remote_list(struct store *store, const char *kiosk, struct remote_command *out, size_t max);
/* Finds the command whose log or screenshot is still kept, and appends that to `result` unless it
 * is NULL. */
bool remote_find_result(struct store *store, const char *kiosk, enum remote_kind kind,
                        struct remote_command *out, struct buf *result);

/* ---- for the sync protocol ---- */

/* Appends the field `commands` to a sync response if the kiosk has open commands. */
void remote_put_open(struct store *store, const char *kiosk, struct buf *out);
/* Records a kiosk's report about a command, within a batch. A report that is about no command of
 * this kiosk, or that says nothing new, is ignored. */
enum status remote_take_report(struct store *store, const char *kiosk,
                               const struct json_t *report) MUST_CHECK;

#endif
