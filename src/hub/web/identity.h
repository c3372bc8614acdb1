/* Finds out who sends a request, from its cookies, its badge and its PIN. */
#ifndef HUB_WEB_IDENTITY_H
#define HUB_WEB_IDENTITY_H

#include "core/staff/linked_phone.h"
#include "hub/web/counter_private.h"

#define PHONE_COOKIE "yizhan_phone"
/* The path, after COUNTER_ROOT, for linking a staff member's phone. The QR code that the phone
 * scans leads to COUNTER_LINK "/CODE". */
#define COUNTER_LINK "/link"

/* Copies the value of the named cookie to `out`. `cookies` is the Cookie header, or NULL. Returns
 * false, with `out` set to "", if there is no such cookie. */
bool identity_take_cookie(const char *cookies, const char *name, char out[COOKIE_SIZE]);
/* Finds the request's login, staff member and language. The caller holds the mutex of
 * `turn->counter`. */
void identity_find(struct turn *turn);
/* Finds the staff member's linked phone that the cookies identify. Returns false if this browser is
 * not a linked phone. */
bool identity_find_phone(const struct counter *counter, struct store *store, const char *cookies,
                         struct linked_phone *out);
/* Finds the staff member who created the phone-linking code in `path`. `badge` may be NULL. Returns
 * false if the path has no code, or one that was used or has expired. */
bool identity_find_offer(struct counter *counter, const char *path, char member[CONTENT_ID_SIZE],
                         char badge[BADGE_CODE_SIZE]);

/* Copies the posted PIN into the request's job. `is_found` says that the job already has the staff
 * member and the badge's code to check it against. */
void identity_take_pin(struct turn *turn, bool is_found);
/* Puts the form's badge and PIN into the job. */
void identity_take_badge(struct turn *turn);
/* Checks the job's PIN, unless its badge is locked out for a while after wrong tries
 * (hub/web/sessions/attempts.h), and sets the job's status and keys. An unknown badge costs no
 * hashing, so strangers cannot keep the PIN-checking thread busy. */
void identity_check_pin(struct counter_job *job);

#endif
