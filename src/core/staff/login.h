/* The hub's stored copy of the staff web page's logins, from which they continue after a restart.
 * While the hub runs, its memory decides who is signed in (hub/web/sessions/session.h). */
#ifndef CORE_STAFF_LOGIN_H
#define CORE_STAFF_LOGIN_H

#include "core/crypto/cookie.h"
#include "core/crypto/member.h"
#include "core/store/store.h"

/* The secret part of a login, which is stored only in encrypted form. It holds only bytes, so its
 * layout is the same on every machine. */
struct login_secrets {
    struct member_keys keys;
    unsigned char sign_public[HASH_SIZE];
    /* the code of the member's badge, which is needed to link a phone; "" in a login on a linked
     * phone */
    char badge[BADGE_CODE_SIZE];
    char phone[COOKIE_ID_SIZE]; /* the linked phone that signed in, or "" */
};

enum { LOGIN_BOX_SIZE = sizeof(struct login_secrets) + COOKIE_BOX_EXTRA };

/* A row of the table login. The table's definition in format_14_logins.c explains the fields. */
struct login_row {
    char id[COOKIE_ID_SIZE];
    char member[CONTENT_ID_SIZE];
    unsigned char box[LOGIN_BOX_SIZE];
    int64_t lang, boot, seen_ms, lasted_ms;
    instant seen_at;
};

/* Reads at most `max` stored logins into `out`, and returns how many it has read. */
size_t login_list(struct store *store, struct login_row *out, size_t max);
/* Makes the table hold exactly these rows, and writes only what differs. It sorts `rows`. Call it
 * inside a transaction. */
void login_save_all(struct store *store, struct login_row *rows, size_t n);

/* Ends all logins in a restored backup, which may hold logins and linked phones that have ended
 * since. A phone stays linked only if the database that the restore replaced still has it;
 * `replaced_path` is NULL if there is no such database. *unlinked counts the other phones. */
enum status login_note_restore(struct store *store, const char *replaced_path,
                               int64_t *unlinked) MUST_CHECK;

#endif
