/* A simulated browser on the staff web page, using the database of a kiosk that is its own hub. It
 * has a file of its own because the kiosk's and the hub's test fixtures cannot be declared in one
 * file. */
#ifndef SYSTEM_WAYS_IN_WEB_H
#define SYSTEM_WAYS_IN_WEB_H

#include "core/crypto/keys.h"
#include "core/store/store.h"

void web_open(struct store *store, const struct env *env, const struct hub_keys *keys,
              const char *badge, const char *typed_pin);
void web_close(void);
/* Each of these functions returns the page, which stays valid until the next call. */
const char *web_get(const char *path);
/* Like web_get, but follows a redirect within the staff pages. For any other redirect, it returns
 * the target's address. */
const char *web_visit(const char *path);
/* Sends the form whose markup contains `mark`, and follows a redirect. */
const char *web_send(const char *mark, const char *fields);

#endif
