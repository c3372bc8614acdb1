#include "features/jobs/link.h"

#include <ctype.h>
#include <string.h>

#include "base/str.h"
#include "core/crypto/api_mac.h"
#include "core/crypto/ticket.h"

constexpr int ID_LEN = JOB_ID_SIZE - 1;
constexpr int MAC_LEN = 2 * API_MAC_SIZE;

static void sign(const struct hub_keys *keys, const char *job, char out[MAC_LEN + 1])
{
    unsigned char mac[API_MAC_SIZE];
    api_mac(keys, (const char *const[]){"job", job, nullptr}, mac);
    hex_encode(mac, sizeof mac, out);
}

const char *job_link_make_path(const struct hub_keys *keys, const char *job, struct arena *arena)
{
    char mac[MAC_LEN + 1];
    sign(keys, job, mac);
    char *path = arena_printf(arena, JOB_LINK_PATH "%s.%s", job, mac);
    for (char *at = path; *at != '\0'; at++) {
        *at = (char)toupper((unsigned char)*at);
    }
    return path;
}

const char *job_link_make(struct store *store, const struct hub_keys *keys, const char *job,
                          struct arena *arena)
{
    char url[META_VALUE_MAX];
    if (!store_setting_get(store, "public_url", url, sizeof url) || url[0] == '\0' ||
        str_equal(url, public_url_none)) {
        return nullptr;
    }
    return arena_printf(arena, "%s%s", url, job_link_make_path(keys, job, arena));
}

/* Verifies the signature in a job's URL, comparing it in constant time. */
bool job_link_check(const struct hub_keys *keys, const char *code, char job[JOB_ID_SIZE])
{
    char right[MAC_LEN + 1];
    int difference = 0;
    if (strlen(code) != ID_LEN + 1 + MAC_LEN || code[ID_LEN] != '.') {
        return false;
    }
    for (size_t i = 0; i < ID_LEN; i++) {
        job[i] = (char)tolower((unsigned char)code[i]);
    }
    job[ID_LEN] = '\0';
    sign(keys, job, right);
    for (size_t i = 0; i < MAC_LEN; i++) {
        difference |= right[i] ^ tolower((unsigned char)code[ID_LEN + 1 + i]);
    }
    return difference == 0;
}
