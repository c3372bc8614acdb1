/* Simulates the hub's sender thread and the services that it sends to: a chat group robot and a
 * provider of SMS and calls, which refuse, throttle, time out and enforce their limits. They
 * remember what they delivered, and the checker compares the hub's outbox with that. */
#ifndef SYSTEM_SIM_MESSAGES_H
#define SYSTEM_SIM_MESSAGES_H

#include "world.h"

bool messages_has_channels(const struct world *world);
/* Adds the channels and the staff's phone numbers, once the hub has started. */
void messages_begin(struct world *world);
void messages_end(struct world *world);
/* Drops the services' responses to all messages under way. Call it when the hub has stopped. */
void messages_lose_answers(struct world *world);

/* Makes the job with which the simulated sender thread stores the services' responses and takes the
 * next messages, for the hub's next transaction (hub_step). Returns false if the sender has nothing
 * to do. */
bool messages_make_job(struct world *world, struct hub_request *out);
/* Sends the messages that the job from messages_make_job took from the outbox. Call it once that
 * job's transaction is committed. */
void messages_send(struct world *world);
/* Returns when the sender next needs the hub to run its job, in simulated milliseconds, or -1. */
int64_t messages_next_ms(struct world *world);

/* Checks the messages at the end, once faults have stopped and all has synced. */
void messages_check(struct world *world);

#endif
