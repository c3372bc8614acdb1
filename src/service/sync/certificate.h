/* What a hub says, with its signature, of a kiosk that it enrolled. The kiosk keeps it and shows it
 * with each hello: a hub that went back to a copy from before that enrolment knows the kiosk again.
 * Private to sync/. */
#ifndef SERVICE_SYNC_CERTIFICATE_H
#define SERVICE_SYNC_CERTIFICATE_H

#include "core/store/records/query.h"
#include "service/sync/wire.h"

/* Appends the JSON object; shorter than META_VALUE_MAX. at: the hub's clock. */
void certificate_put(struct buf *out, const unsigned char secret[SECRET_KEY_SIZE],
                     const struct kiosk_row *kiosk, instant at);
/* false: it is none, or not signed by this hub. */
bool certificate_read(const json_t *object, const unsigned char hub_key[KEY_SIZE],
                      struct kiosk_row *kiosk, instant *at);

#endif
