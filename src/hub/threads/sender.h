/* The thread that sends the outbox's messages (features/notifications), many at once. It claims
 * messages and stores their results through jobs on the writer thread, so the writer never waits
 * for an outside service. It sleeps until the writer reports that a message is due, or until
 * another program, such as yizhanctl, closes the database. If no channel is set up, it opens no
 * connection and does not load libcurl. */
#ifndef HUB_THREADS_SENDER_H
#define HUB_THREADS_SENDER_H

#include <stdint.h>

#include "core/crypto/keys.h"
#include "hub/threads/shell.h"
#include "lib/messaging/messaging.h"

struct sender;

/* The sender's statistics since the hub started. */
struct sender_figures {
    uint64_t tries[MESSAGING_KIND_COUNT][MESSAGING_OUTCOME_COUNT];
    size_t under_way;
};

/* Creates the sender. Call it before shell_start, with arguments that outlive the sender. Returns
 * ERR_LIMIT if no pipe can be created. *out must be destroyed in either case. */
enum status sender_init(struct shell *shell, const struct hub_keys *keys, const struct env *env,
                        const char *db_path, struct sender **out) MUST_CHECK;
/* Starts the sender's thread. Returns ERR_LIMIT if no thread can be created. */
enum status sender_start(struct sender *sender) MUST_CHECK;
/* Stops the sender's thread; NULL is ignored. Call it before shell_stop. Messages being sent get
 * two more seconds, and then the results of all are stored. */
void sender_stop(struct sender *sender);
/* Frees the sender; NULL is ignored. Call it after shell_join. */
void sender_destroy(struct sender *sender);

/* Copies the sender's statistics. Any thread may call it. */
void sender_read_figures(struct sender *sender, struct sender_figures *out);

#endif
