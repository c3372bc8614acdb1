/* The steps that filing and moving have in common. A system's idempotency key decides the id of the
 * op, and the op's body has a digest of the call. So a repeated call is recognised for as long as
 * the op exists, also after a restore, and no further table is needed. */
#ifndef SERVICE_API_WRITE_H
#define SERVICE_API_WRITE_H

#include "service/api/call.h"

enum { API_IDEMPOTENCY_KEY_MAX = 128 };

/* Checks the idempotency key and reads the body. Returns the body, which the caller releases, if an
 * op has to be prepared. It returns NULL if it has answered the call, or if the op exists already.
 */
struct json_t *api_write_begin(struct api_call *call);
/* Whether all members of the object are among `names`, which NULL ends. If not, it answers. */
bool api_write_check_members(struct api_call *call, const struct json_t *object, const char *prefix,
                             const char *const *names);
/* Gives the prepared op its id and the digest. */
void api_write_complete(struct api_call *call);
/* Whether the call's op has been stored by an earlier call. */
bool api_write_is_repeat(const struct api_call *call);
void api_write_submit(struct api_call *call);
void api_write_answer(struct api_call *call);

#endif
