/* One call of the hub's HTTP API, and the functions that set its response. service/api/api.h runs
 * the call's steps. */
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
    const char *name, *value; /* not validated, so they may hold any bytes */
    struct api_parameter *next;
};

struct api_call {
    /* The caller zeroes the struct and sets the members in this first group. No text is NULL. */
    const struct env *env;
    const struct hub_keys *keys;
    const struct contact_cost *cost;
    struct key_cache *figures;
    struct arena *arena; /* The caller wipes it after the answer. */
    instant now;
    const char *method, *path;                   /* the path after API_ROOT */
    const char *authorization, *idempotency_key; /* the values of these HTTP headers */
    const char *body;
    size_t body_len;
    const struct api_parameter *parameters;

    /* The HTTP response. `status` is 0 until it has been set. */
    int status;
    const char *json;
    const char *allow; /* the Allow header, for status 405 */

    /* The remaining members are private to the files of this folder. */
    struct store *store; /* the store that the current step uses */
    struct api_key key;
    const struct api_endpoint *endpoint;
    char ticket[TICKET_SIZE]; /* the ticket number from the path */
    struct op_id op_id;       /* derived from the idempotency key */
    char digest[2 * API_MAC_SIZE + 1];
    struct outside_op op;
    struct access access;
    /* The response must say that the resident has not consented to sharing the personal data. */
    bool is_withheld;
    /* A response that refuses personal data is held here until the attempt has been written to the
     * access log. */
    int refusal_status;
    const char *refusal_json;
};

/* One invalid value in the body of a call. */
struct api_problem {
    const char *field, *message;
    struct api_problem *next;
};

const char *api_error_code(enum api_error error);
/* These functions set the call's answer, replacing any earlier one. api_answer releases `json`. The
 * others return false, so that a check can return their result. Their texts must be valid UTF-8. */
void api_answer(struct api_call *call, int status, struct json_t *json);
[[gnu::format(printf, 3, 4)]] bool api_fail(struct api_call *call, enum api_error error,
                                            const char *format, ...);
bool api_fail_field(struct api_call *call, const char *field, const char *message);
bool api_fail_fields(struct api_call *call, const struct api_problem *problems);
/* Answers that the hub is overloaded or that its disk fails. */
bool api_fail_busy(struct api_call *call);
/* Answers that the hub's rules have refused the op. */
bool api_fail_refused(struct api_call *call, enum reason reason, const char *message);

/* Returns the value of a query parameter, or NULL if it is missing or empty. */
const char *api_parameter(const struct api_call *call, const char *name);
/* Reads a numeric query parameter into *out, which is unchanged if the parameter is missing. If the
 * value is invalid, it answers the call and returns false. */
bool api_take_number(struct api_call *call, const char *name, int64_t least, int64_t most,
                     int64_t *out);
/* Returns the station with this id. If the id is NULL, unknown or not among the API key's stations,
 * it answers the call and returns NULL. */
const struct station *api_find_station(struct api_call *call, const char *id);

#endif
