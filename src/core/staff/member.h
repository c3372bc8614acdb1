/* Members: staff who sign in (core/domain/member.h). The hub's operator or a station's head makes
 * them; the terminals of their station know them, so that they can sign in without a network.
 *
 * The accounts of wardens (features/wardens/warden.h) and of viewers are in the same table, but
 * only the functions that say so find them. So every rule, list and picker takes them for
 * strangers, and no kiosk gets such an account or encrypts anything for it. */
#ifndef CORE_STAFF_MEMBER_H
#define CORE_STAFF_MEMBER_H

#include <stdbool.h>
#include <stddef.h>

#include "base/arena.h"
#include "base/buf.h"
#include "core/domain/member.h"
#include "core/store/store.h"

bool member_find(struct store *store, const char *id, struct member *out);
/* Whose badge has this hash (core/crypto/badge.h); also one who signs in no more. */
bool member_find_badge(struct store *store, const char *hash, struct member *out);
/* Of one station and of all; "" everybody. By name, those last who sign in no more, so that they
 * take nobody's place. Returns how many there are. */
size_t member_list(struct store *store, const char *station, struct member *out, size_t max);

/* These also find wardens and viewers, or list only wardens. They are for signing in on the web
 * page, for administering accounts, and for showing a name. */
bool member_find_any(struct store *store, const char *id, struct member *out);
bool member_find_any_badge(struct store *store, const char *hash, struct member *out);
size_t member_list_wardens(struct store *store, const char *station, struct member *out,
                           size_t max);
/* Lists staff, then viewers, then wardens. */
size_t member_list_all(struct store *store, const char *station, struct arena *arena,
                       struct member **out);

/* A terminal without a network goes on with a badge that was renewed until it hears of that, and
 * what is signed there meanwhile counts. Eight days: the longest public holidays, in which nobody
 * mends a line. Whoever found the badge and knows the PIN has as long, at such a terminal alone. */
enum { MEMBER_FORMER_KEY_S = 8 * DAY_S };
/* Hub: the i-th of the keys that the member signed with before, as far as it counts for what was
 * made then; false: no more. */
bool member_former_key(struct store *store, const char *id, instant made_at, size_t i,
                       unsigned char out[HASH_SIZE]);
/* Hub: whether one who signs in no more still did then. */
bool member_was_active(struct store *store, const struct member *member, instant then);
/* Whether somebody who is changed so leaves what they had taken to others: at another station, or
 * with a role that may read less, they could not settle all of it, and nobody else could take it.
 */
bool member_leaves_matters(const struct member *before, const struct member *now);

/* The body of the op that makes or changes this member. Appends. Its field "narrows" asks for
 * owner_narrow, which the ops of earlier releases did without. */
void member_put_body(const struct member *member, struct buf *out);

/* Whether what this op asks for is confidential, by the content in force. */
bool member_op_is_confidential(struct store *store, const struct op_id *op);
/* Whether who booked this comes to that station, "": to any; so its staff let them in and tell them
 * of changes. Of what content has lost, the terminal's where it was booked. */
bool member_expects(struct store *store, const char *ticket, const char *programme,
                    const char *station);
/* How the ticket stands to the member, as far as this node knows; false: it is not here. */
bool member_matter(struct store *store, const struct member *member, const char *ticket,
                   struct right_matter *out);
/* The same in two steps, so that one reading of the database serves many members. */
struct matter_facts {
    bool suits_all; /* If it is false, the second step reads the ticket anew for its member. */
    bool is_booking, is_waiting, is_confidential, is_answering, is_barred;
    char programme[CONTENT_ID_SIZE], owner[CONTENT_ID_SIZE], grid[CONTENT_ID_SIZE];
    char station[KIOSK_ID_SIZE];
};
void member_prepare_matter(struct store *store, const char *ticket, struct matter_facts *out);
bool member_finish_matter(struct store *store, const struct member *member, const char *ticket,
                          const struct matter_facts *facts, struct right_matter *out);

#endif
