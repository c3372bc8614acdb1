/* Phones on which a staff member signs in to the web page by PIN alone. The phone's cookie holds a
 * random secret, and the hub stores the code of the member's badge encrypted under it. A link ends
 * with five wrong PINs in a row, with a renewed badge or an ended account, or when somebody unlinks
 * it. The phone's login ends with the link. Only the hub has these rows; change them in a
 * transaction. */
#ifndef CORE_STAFF_LINKED_PHONE_H
#define CORE_STAFF_LINKED_PHONE_H

#include "core/crypto/badge.h"
#include "core/crypto/cookie.h"
#include "core/domain/member.h"
#include "core/store/store.h"

enum { LINKED_PHONES_MAX = 3, LINKED_PHONE_TRIES = 5, LINKED_PHONE_KIND_SIZE = 24 };

struct linked_phone {
    char id[COOKIE_ID_SIZE]; /* not a secret, so it may be shown in a form */
    char member[CONTENT_ID_SIZE];
    unsigned char box[BADGE_CODE_SIZE + COOKIE_BOX_EXTRA];
    char kind[LINKED_PHONE_KIND_SIZE]; /* a key of the message group `phone_kind` */
    instant linked_at, used_at;
    int wrong_pins;
};

/* Reads the linked phone with this id. Returns false if no such phone is linked any more. */
bool linked_phone_find(struct store *store, const char *id, struct linked_phone *out);
/* Lists the member's linked phones, the most recently used first, and returns their number. */
size_t linked_phone_list(struct store *store, const char *member,
                         struct linked_phone out[LINKED_PHONES_MAX]);
/* Returns whether `by` may see and unlink the phones of `owner`. The owner may, and so may a
 * manager who works at the owner's station. */
bool linked_phone_may_manage(const struct member *by, const struct member *owner);
/* Unlinks a phone on behalf of `by`. Returns false if no such phone is linked, or `by` may not
 * unlink it. */
bool linked_phone_unlink(struct store *store, const struct member *by, const char *id);

/* Links a phone. If the owner already has LINKED_PHONES_MAX, the one that was unused for longest is
 * unlinked. */
void linked_phone_add(struct store *store, const struct member *owner,
                      const struct linked_phone *phone);
void linked_phone_remove(struct store *store, const char *id);
/* Records an attempt at the PIN, and unlinks the phone after too many wrong ones. Returns whether
 * the phone is still linked. */
bool linked_phone_note_try(struct store *store, const char *id, bool is_right, instant now);

#endif
