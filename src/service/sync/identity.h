/* Whose database a hub's is: it records the hub's public key on first use. Another key would open
 * no envelope in it and convince none of its kiosks. */
#ifndef SERVICE_SYNC_IDENTITY_H
#define SERVICE_SYNC_IDENTITY_H

#include "core/crypto/keys.h"
#include "core/store/store.h"

/* Records these keys, or compares them with what is recorded: ERR_CONFLICT, with a sentence for the
 * operator in `why`; ERR_FULL, ERR_DB. */
enum status identity_record(struct store *store, const struct hub_keys *keys, char *why,
                            size_t why_size) MUST_CHECK;

/* The keys of the file, made where neither file nor record is, recorded; failures as hub_data_keys
 * has them. Within the caller's transaction, so that two programs do not make two pairs. */
enum status identity_open(struct store *store, const char *key_path, const struct env *env,
                          struct hub_keys *out, char *why, size_t why_size) MUST_CHECK;

#endif
