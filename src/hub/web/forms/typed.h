/* Encrypts a search text for use in a URL. URLs stay in the browser's history and in proxy logs, so
 * the text is encrypted with a key derived from the login's cookie. Such a URL works in every tab
 * and after Back, and reveals nothing once the login has ended. */
#ifndef HUB_WEB_FORMS_TYPED_H
#define HUB_WEB_FORMS_TYPED_H

#include "hub/web/counter_private.h"

enum { TYPED_BYTES_MAX = 191 };

/* Returns the encrypted text as hexadecimal in the request's arena, or NULL if it is longer than
 * TYPED_BYTES_MAX bytes. */
const char *typed_encrypt(const struct turn *turn, const char *typed);
/* Returns the decrypted text, or NULL if another login encrypted it or it was tampered with. */
const char *typed_decrypt(const struct turn *turn, const char *hex);

#endif
