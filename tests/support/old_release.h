/* Makes today's sync client talk as a kiosk of an older release does. It announces that release's
 * keys of content, may send only its ops, and stores only what that release reads of the feed.
 * Rules and screens remain today's. */
#ifndef SUPPORT_OLD_RELEASE_H
#define SUPPORT_OLD_RELEASE_H

#include "service/sync/client.h"

/* 0.7 is release bcb53ca8, and 0.6 is 980583e1. RELEASE_TODAY changes nothing. */
enum release { RELEASE_TODAY, RELEASE_0_7, RELEASE_0_6 };

const char *release_name(enum release release);
bool release_knows(enum release release, enum op_kind kind);
/* Rewrites what sync_client_next has returned. It aborts on an op that the release cannot make. */
void release_send(enum release release, struct sync_client *client, struct sync_request *request);
/* It takes the place of sync_client_answer. */
void release_answer(enum release release, struct sync_client *client, int http_status,
                    const char *mac, int retry_after_s, const char *body, size_t len);

#endif
