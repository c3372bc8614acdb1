#include "service/sync/standing.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/store/records/query.h"
#include "service/sync/certificate.h"

#define LOG_MODULE "sync"
#include "base/log.h"

/* The hub's word for it, in this kiosk's database; "" or nothing: it is not refused. */
#define META_REFUSED "refused"
/* What the hub has signed of this kiosk, as it came; "" or nothing: none. */
#define META_CERTIFICATE "certificate"

bool standing_kiosk(struct sync_client *client, char out[KIOSK_ID_SIZE])
{
    char text[META_VALUE_MAX];
    return store_meta_get(client->store, "kiosk", text, sizeof text) &&
           str_copy(out, KIOSK_ID_SIZE, text);
}

bool standing_hub_key(struct sync_client *client, unsigned char out[KEY_SIZE])
{
    char text[META_VALUE_MAX];
    return store_meta_get(client->store, "hub_key", text, sizeof text) &&
           hex_decode(text, out, KEY_SIZE);
}

enum sync_problem standing_refusal_of(const char *word)
{
    return str_equal(word, "retired")         ? SYNC_RETIRED
           : str_equal(word, "unknown_kiosk") ? SYNC_UNKNOWN_HERE
           : str_equal(word, "kiosk_taken")   ? SYNC_TAKEN
                                              : SYNC_OK;
}

static void log_refusal(const char *word)
{
    LOG_WARN("the hub refuses this kiosk (%s): bookings and requests are disabled until %s", word,
             standing_refusal_of(word) == SYNC_TAKEN
                 ? "a lost kiosk.key is put back, or it is enrolled with an empty data folder"
                 : "it is enrolled again with a new code from yizhanctl enroll");
}

enum sync_problem sync_refusal(struct store *store)
{
    char word[META_VALUE_MAX] = "";
    (void)store_meta_get(store, META_REFUSED, word, sizeof word);
    return standing_refusal_of(word);
}

void standing_log(struct store *store)
{
    char word[META_VALUE_MAX] = "";
    (void)store_meta_get(store, META_REFUSED, word, sizeof word);
    log_refusal(word);
}

void standing_refuse(struct sync_client *client, const char *word)
{
    enum sync_problem before = sync_refusal(client->store), now = standing_refusal_of(word);
    client->state = SYNC_REFUSED;
    client->problem = now;
    /* Whose number another one has is unknown as well. */
    if (now == before || (before == SYNC_TAKEN && now == SYNC_UNKNOWN_HERE)) {
        return;
    }
    /* Whoever was retired must not come back because the hub forgets it. */
    if (now == SYNC_RETIRED && store_meta_set(client->store, META_CERTIFICATE, "") != OK) {
        LOG_ERR("cannot delete this retired kiosk's certificate from its database");
    }
    log_refusal(word);
    if (store_meta_set(client->store, META_REFUSED, word) != OK) {
        LOG_ERR("cannot save that the hub refuses this kiosk");
    }
}

bool standing_readmit(struct sync_client *client)
{
    if (client->state != SYNC_REFUSED) {
        return true;
    }
    if (store_meta_set(client->store, META_REFUSED, "") != OK) {
        return false;
    }
    LOG_INFO("the hub accepts this kiosk again");
    client->state = SYNC_OFFLINE;
    return true;
}

/* ---- the hub's certificate ---- */

/* A newer one is kept when it says something else, or once a day: the hub takes its time for the
 * last contact. */
void standing_keep_certificate(struct sync_client *client, const json_t *fresh)
{
    char text[META_VALUE_MAX] = "", kiosk[KIOSK_ID_SIZE] = "";
    unsigned char hub_key[KEY_SIZE];
    struct kiosk_row now, before;
    instant at, before_at;
    standing_kiosk(client, kiosk);
    if (!standing_hub_key(client, hub_key) || !certificate_read(fresh, hub_key, &now, &at) ||
        !str_equal(now.id, kiosk) ||
        memcmp(now.key, client->keys->sign_public, sizeof now.key) != 0) {
        return; /* hubs two versions back give none */
    }
    (void)store_meta_get(client->store, META_CERTIFICATE, text, sizeof text);
    json_t *kept = json_loads(text, 0, NULL);
    bool is_known = certificate_read(kept, hub_key, &before, &before_at) &&
                    str_equal(before.station, now.station) && at >= before_at &&
                    at - before_at < DAY_S;
    json_decref(kept);
    if (is_known) {
        return;
    }
    char *json = json_dumps(fresh, JSON_COMPACT);
    if (json == NULL || store_meta_set(client->store, META_CERTIFICATE, json) != OK) {
        LOG_ERR("cannot save the certificate that the hub issued to this kiosk");
    }
    free(json);
}

void standing_certificate(struct sync_client *client, char out[META_VALUE_MAX])
{
    out[0] = '\0';
    (void)store_meta_get(client->store, META_CERTIFICATE, out, META_VALUE_MAX);
}
