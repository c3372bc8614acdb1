/* How this kiosk stands with its hub, as its database remembers: who it is there, that the hub
 * refuses it, or what the hub has signed of it. Private to sync/. */
#ifndef SERVICE_SYNC_STANDING_H
#define SERVICE_SYNC_STANDING_H

#include "service/sync/exchange.h"

/* This kiosk's id, and the key by which its hub signs; false before enrolment. */
bool standing_kiosk(struct sync_client *client, char out[KIOSK_ID_SIZE]);
bool standing_hub_key(struct sync_client *client, unsigned char out[KEY_SIZE]);

/* What the hub's word for a refusal means; SYNC_OK: it is none. */
enum sync_problem standing_refusal_of(const char *word);
/* The hub has said it, or takes the kiosk back; false: that could not be written down. */
void standing_refuse(struct sync_client *client, const char *word);
bool standing_readmit(struct sync_client *client);
/* Tells the log that the hub refuses this kiosk, and why. */
void standing_log(struct store *store);

/* What the hub signs of this kiosk, to be shown to one that went back to a backup. */
void standing_keep_certificate(struct sync_client *client, const json_t *fresh);
/* "": none. */
void standing_certificate(struct sync_client *client, char out[META_VALUE_MAX]);

#endif
