/* Checks the signatures of pushes from sensor platforms. Every argument except the token may be
 * untrusted text. */
#ifndef HUB_SENSORS_SIGNATURE_H
#define HUB_SENSORS_SIGNATURE_H

#include "base/instant.h"

/* The headers of Standard Webhooks. */
struct webhook_headers {
    const char *id, *timestamp, *signature;
};

/* OneNET signs with Base64(MD5(token + nonce + msg)). */
bool signature_check_onenet(const char *token, const char *nonce, const char *msg,
                            const char *signature);
/* Checks a Standard Webhooks signature. The timestamp may be up to five minutes off. */
bool signature_check_webhook(const char *token, const struct webhook_headers *headers,
                             const char *body, instant now);

#endif
