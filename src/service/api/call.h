/* One call of the API, and the ways of answering it. service/api/api.h has its steps. */
#ifndef SERVICE_API_CALL_H
#define SERVICE_API_CALL_H

#include "core/content/catalogue/catalogue.h"
#include "core/crypto/api_mac.h"
#include "core/staff/access.h"
#include "features/api_keys/api_key.h"
#include "service/intent/outside.h"

struct api_endpoint;
struct json_t;
struct key_cache;

enum { API_BODY_MAX = 16 * 1024 };

/* The code of each error, with its HTTP status. The OpenAPI file lists the same codes. */
#define API_ERROR_LIST(X)                                                                          \
    X(BAD_PARAMETER, "bad_parameter", 400)                                                         \
    X(BAD_JSON, "bad_json", 400)                                                                   \
    X(BAD_IDEMPOTENCY_KEY, "bad_idempotency_key", 400)                                             \
    X(BAD_KEY, "bad_key", 401)                                                                     \
    X(REVOKED_KEY, "revoked_key", 401)                                                             \
    X(NEEDS_TLS, "needs_tls", 403)                                                                 \
    X(NO_RIGHT, "no_right", 403)                                                                   \
    X(CONFIDENTIAL, "confidential", 403)                                                           \
    X(NOT_YOURS, "not_yours", 403)                                                                 \
    X(NOT_FOUND, "not_found", 404)                                                                 \
    X(BAD_METHOD, "bad_method", 405)                                                               \
    X(REFUSED, "refused", 409)                                                                     \
    X(CURSOR_LOST, "cursor_lost", 410)                                                             \
    X(TOO_LARGE, "too_large", 413)                                                                 \
    X(INVALID, "invalid", 422)                                                                     \
    X(IDEMPOTENCY_MISMATCH, "idempotency_mismatch", 422)                                           \
    X(TOO_OFTEN, "too_often", 429)                                                                 \
    X(BUSY, "busy", 503)                                                                           \
    X(NOT_RECORDED, "not_recorded", 503)

#define API_ERROR_ENUM(name, code, status) API_##name,
enum api_error { API_ERROR_LIST(API_ERROR_ENUM) API_ERROR_COUNT };
#undef API_ERROR_ENUM

struct api_parameter {
    const char *name, *value; /* any bytes */
    struct api_parameter *next;
};

struct api_call {
    /* The caller zeroes the struct and sets these. No text is NULL. */
    const struct env *env;
    const struct hub_keys *keys;
    const struct contact_cost *cost;
    struct key_cache *figures;
    struct arena *arena; /* The caller wipes it after the answer. */
    instant now;
    const char *method, *path;                   /* the path after API_ROOT */
    const char *authorization, *idempotency_key; /* the headers */
    const char *body;
    size_t body_len;
    const struct api_parameter *parameters;

    /* The answer. The status is 0 until there is one. */
    int status;
    const char *json;
    const char *allow; /* with status 405 */

    /* The rest belongs to the files of this folder. */
    struct store *store; /* of the present step */
    struct api_key key;
    const struct api_endpoint *endpoint;
    char ticket[TICKET_SIZE]; /* from the path */
    struct op_id op_id;       /* from the idempotency key */
    char digest[2 * API_MAC_SIZE + 1];
    struct outside_op op;
    struct access access;
    bool is_withheld; /* The answer says that the resident has not agreed. */
    /* A refusal of personal data, which waits until it is recorded. */
    int refusal_status;
    const char *refusal_json;
};

/* A value in the body of a call that is wrong. */
struct api_problem {
    const char *field, *message;
    struct api_problem *next;
};

const char *api_error_code(enum api_error error);
/* These set the answer, in the place of any earlier one. api_answer releases `json`. The others
 * return false, so that a check can end with them. Their texts must be valid UTF-8. */
void api_answer(struct api_call *call, int status, struct json_t *json);
[[gnu::format(printf, 3, 4)]] bool api_fail(struct api_call *call, enum api_error error,
                                            const char *format, ...);
bool api_fail_field(struct api_call *call, const char *field, const char *message);
bool api_fail_fields(struct api_call *call, const struct api_problem *problems);
/* The hub is overloaded or its disk fails. */
bool api_fail_busy(struct api_call *call);
/* The hub's rules have refused the op. */
bool api_fail_refused(struct api_call *call, enum reason reason, const char *message);

/* NULL: the address has no such parameter, or it is empty. */
const char *api_parameter(const struct api_call *call, const char *name);
/* It leaves *out as it is without the parameter, and answers the call if the value is wrong. */
bool api_take_number(struct api_call *call, const char *name, int64_t least, int64_t most,
                     int64_t *out);
/* Returns the station with this id. If it is NULL, unknown or not the key's, it answers the call
 * and returns NULL. */
const struct station *api_find_station(struct api_call *call, const char *id);

#endif
