#include "service/sync/identity.h"

#include <stdio.h>

#include "base/str.h"
#include "core/crypto/hub_data.h"

enum status identity_record(struct store *store, const struct hub_keys *keys, char *why,
                            size_t why_size)
{
    char mine[HUB_KEY_HEX_SIZE];
    char recorded[META_VALUE_MAX];
    hub_data_record(keys, mine);
    if (!store_meta_get(store, "hub_key", recorded, sizeof recorded)) {
        enum status status = store_meta_set(store, "hub_key", mine);
        if (status != OK) {
            snprintf(why, why_size, "the database cannot be written: %s", status_text(status));
        }
        return status;
    }
    if (!str_equal(mine, recorded)) {
        snprintf(why, why_size,
                 "the database belongs to the hub key %.16s…, but the key file has %.16s…: give "
                 "the right file with --key",
                 recorded, mine);
        return ERR_CONFLICT;
    }
    return OK;
}

enum status identity_open(struct store *store, const char *key_path, const struct env *env,
                          struct hub_keys *out, char *why, size_t why_size)
{
    char recorded[META_VALUE_MAX] = "";
    (void)store_meta_get(store, "hub_key", recorded, sizeof recorded);
    enum status status = hub_data_keys(key_path, recorded, env, out, why, why_size);
    return status == OK ? identity_record(store, out, why, why_size) : status;
}
