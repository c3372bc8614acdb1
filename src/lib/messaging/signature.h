/* The signatures of the six services. Each function is checked against its maker's example. */
#ifndef LIB_MESSAGING_SIGNATURE_H
#define LIB_MESSAGING_SIGNATURE_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/instant.h"

/* These two return the signature for a DingTalk or Feishu chat robot, in Base64. */
const char *signature_dingtalk(struct arena *arena, const char *secret, int64_t now_ms);
const char *signature_feishu(struct arena *arena, const char *secret, instant now);
/* Returns a webhook's signature as "v1,BASE64", or NULL if the secret is not valid. */
const char *signature_webhook(struct arena *arena, const char *secret, const char *id, instant now,
                              const char *body);

/* What Aliyun and Tencent sign of a POST to the path "/". */
struct signed_request {
    const char *key_id, *secret;
    const char *query;          /* sorted and percent-encoded */
    const char *const *headers; /* "name:value", sorted, with the names in lower case */
    size_t headers_len;
    const char *body;
};
/* These two return the value of the Authorization header. */
const char *signature_aliyun(struct arena *arena, const struct signed_request *request);
const char *signature_tencent(struct arena *arena, const struct signed_request *request,
                              const char *service, instant now);

/* SHA-256 in lower-case hexadecimal. */
const char *signature_digest(struct arena *arena, const char *text);
/* Formats a time in UTC, as in "2023-10-26T10:22:32Z". */
const char *signature_utc(struct arena *arena, instant at);

#endif
