/* Encrypts the typed words of a search for use in a URL. Addresses stay in the browser's history
 * and in the logs of proxies, so the words are encrypted under the login's cookie. Such an address
 * works in every tab and after the back button, and opens nothing once the login has ended. */
#ifndef HUB_WEB_FORMS_TYPED_H
#define HUB_WEB_FORMS_TYPED_H

#include "hub/web/counter_private.h"

enum { TYPED_BYTES_MAX = 191 };

/* Hexadecimal, in the turn's arena. NULL: it has more than TYPED_BYTES_MAX bytes. */
const char *typed_encrypt(const struct turn *turn, const char *typed);
/* NULL: another login made it, or it was changed. */
const char *typed_decrypt(const struct turn *turn, const char *hex);

#endif
