/* Which children of one booking came, where children are signed in and out (collect.h).
 *
 * A check-in with `came` says how many of the party are there, and with `which` who they are. It
 * may follow an earlier check-in, and the latest one counts. A check-in without `came` leaves the
 * question open: staff are asked to confirm, and the figures count the whole party until then.
 *
 * `which` has one bit for each name: the names in the booking from bit 0, and the names that were
 * added later from bit PARTY_BOOKED_MAX. It therefore holds nothing personal. */
#ifndef FEATURES_BOOKING_PARTY_H
#define FEATURES_BOOKING_PARTY_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/buf.h"
#include "core/crypto/keys.h"
#include "core/i18n/text.h"
#include "core/store/store.h"

/* SQL for the number of people who came on a checked-in booking. It is the whole party unless they
 * were counted. */
#define PARTY_CAME_SQL "CASE WHEN came > 0 THEN came ELSE seats END"

enum { PARTY_BOOKED_MAX = 50 /* the largest party_max */, PARTY_NAMES_SIZE = 768 };

struct party {
    int32_t seats;                /* 0 unless the booking is for children who are collected */
    int32_t came;                 /* how many children came; 0 if nobody has said */
    int64_t which;                /* a bit for each child who came; 0 if nobody has said */
    int64_t named;                /* the bits of `which` that have an entry in `names` */
    char names[PARTY_NAMES_SIZE]; /* in the order of their bits, each followed by a newline */
};

/* ---- party.c ---- */

/* Reads which children are on the booking and who of them came, including a check-in that this
 * kiosk has not sent yet. Without `keys` the result has no names. The caller checks the right to
 * read the names, and wipes them. */
void party_read(struct store *store, const struct hub_keys *keys, const char *ticket,
                struct party *out);
/* Like party_read, but for whoever holds the slip, which may have been found in the street. The
 * names are cut to a few characters, and are left out unless check-in is open and the cut names
 * still differ. */
void party_read_for_holder(struct store *store, const struct hub_keys *keys, const char *ticket,
                           instant now, struct party *out);
/* Appends the JSON member "party", unless this is a booking for which nobody is asked which
 * children came. */
void party_put(const struct party *party, struct buf *out);
/* Reads the JSON member "party" of `object`. Without it, the party is empty. */
struct json_t;
void party_take(const struct json_t *object, struct party *out);
/* Returns the length of the first name in a booking's text of names, and sets `*next` to where the
 * next name begins. */
size_t party_split_name(const char *names, const char **next);
/* Adds a name to a booking's text of names, unless `len` is 0. */
void party_append_name(char *names, size_t size, const char *name, size_t len);
int32_t party_count_bits(int64_t bits);

/* ---- party_words.c ---- */

/* Returns whether the booking is for more than one child, so that the check-in asks who came. */
bool party_is_asked(const struct party *party);
/* Whether staff still have to confirm who came, once the booking is checked in. */
bool party_is_unconfirmed(const struct party *party);
/* Returns a text on which children of a checked-in booking came and which did not. Returns NULL if
 * the booking is for one child. */
const char *party_describe(const struct party *party, enum lang lang, struct arena *arena);

struct party_answer {
    const char *label;
    /* the mask of the children who came, for `which`; or, if there are no names, their number
     * negated, for `came` */
    int64_t value;
    /* True if choosing this option removes a child who was recorded as present. */
    bool is_correction;
};
/* Lists the options to offer for the question "who came?", leaving out those that would not change
 * the record. Returns their number. */
size_t party_list_answers(const struct party *party, enum lang lang, struct arena *arena,
                          struct party_answer **out);
/* Appends `came` and `which` to the body of a check-in, from a party_answer's value. The value 0
 * appends nothing. */
void party_put_answer(int64_t value, struct buf *body);

#endif
