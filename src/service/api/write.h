/* The steps shared by the API calls that file a request and that act on one. The client's
 * idempotency key determines the op's id, and the op's body has a digest of the call. A repeated
 * call is therefore recognised for as long as the op exists, even after a restore, without an extra
 * table. */
#ifndef SERVICE_API_WRITE_H
#define SERVICE_API_WRITE_H

#include "service/api/call.h"

enum { API_IDEMPOTENCY_KEY_MAX = 128 };

/* Checks the idempotency key and reads the body. Returns the body, which the caller releases, if an
 * op has to be prepared. It returns NULL if it has answered the call, or if the op exists already.
 */
struct json_t *api_write_begin(struct api_call *call);
/* Returns whether all members of the object are among `names`, a list that ends with NULL. If not,
 * it answers the call with an error. */
bool api_write_check_members(struct api_call *call, const struct json_t *object, const char *prefix,
                             const char *const *names);
/* Gives the prepared op the id derived from the idempotency key, and adds the call's digest to its
 * body. */
void api_write_complete(struct api_call *call);
/* Whether the call's op has been stored by an earlier call. */
bool api_write_is_repeat(const struct api_call *call);
void api_write_submit(struct api_call *call);
void api_write_answer(struct api_call *call);

#endif
