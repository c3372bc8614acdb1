/* Makes today's sync client report the level of an older release (core/fleet/level.h), and asserts
 * that it sends only ops which that release knows. Rules and screens remain today's. */
#ifndef SUPPORT_OLD_RELEASE_H
#define SUPPORT_OLD_RELEASE_H

#include "service/sync/client.h"

/* The releases that a test kiosk can pose as. The hub treats 0.9 as outdated. A kiosk that poses as
 * 0.9 reports today's compatibility level until it has content, because it stands for a kiosk that
 * was set up earlier. */
enum release { RELEASE_TODAY, RELEASE_0_9 };

const char *release_name(enum release release);
bool release_knows(enum release release, enum op_kind kind);
/* Rewrites the sync request from sync_client_next as `release` would send it. Aborts if the request
 * has an op that the release cannot make. */
void release_send(enum release release, struct sync_client *client, struct sync_request *request);

#endif
