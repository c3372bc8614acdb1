/* Makes today's sync client report the level of an older release (core/fleet/level.h), and send
 * only that release's ops. Rules and screens remain today's. */
#ifndef SUPPORT_OLD_RELEASE_H
#define SUPPORT_OLD_RELEASE_H

#include "service/sync/client.h"

/* 0.9 is outdated. It stands for a kiosk that already has content, so it reports today's level
 * until it has some. */
enum release { RELEASE_TODAY, RELEASE_0_9 };

const char *release_name(enum release release);
bool release_knows(enum release release, enum op_kind kind);
/* Rewrites what sync_client_next has returned. It aborts on an op that the release cannot make. */
void release_send(enum release release, struct sync_client *client, struct sync_request *request);

#endif
