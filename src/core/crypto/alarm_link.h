/* The link in a chat message with which a staff member accepts responsibility for an alarm:
 * PUBLIC/A/ALARM.MAC. PUBLIC is the hub's public URL, and ALARM is the alarm's id in hexadecimal.
 * MAC is 128 bits that only the hub can compute. The link names no person and has no expiry time of
 * its own; the hub honours it while the alarm is open. */
#ifndef CORE_CRYPTO_ALARM_LINK_H
#define CORE_CRYPTO_ALARM_LINK_H

#include "base/buf.h"
#include "core/crypto/keys.h"

#define ALARM_LINK_PATH "/A/"

enum { ALARM_LINK_ID_SIZE = 33 };

/* Appends the link. `public_url` is the hub's setting of that name. Returns false and appends
 * nothing if the hub has no public address or `alarm_id` is not an alarm's id. */
bool alarm_link_put(const struct hub_keys *keys, const char *public_url, const char *alarm_id,
                    struct buf *out);
/* Checks the part of a URL after ALARM_LINK_PATH, which may be any text, and extracts the alarm's
 * id. Letter case does not matter. Returns false unless this hub made the link. */
bool alarm_link_check(const struct hub_keys *keys, const char *reference,
                      char alarm_id[ALARM_LINK_ID_SIZE]);

#endif
