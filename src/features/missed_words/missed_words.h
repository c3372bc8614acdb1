/* The words for which visitors' searches found nothing, so that staff can attach them to an item.
 *
 * The words travel with a kiosk's daily totals (features/kiosk_use/use.h). The kiosk cannot open an
 * envelope to add to it, so it encrypts each search by itself when the visit ends. The day's
 * envelope is {"sealed": [HEX…]}, and each of those opens to {"words": …}. So do the envelopes of:
 *
 *   search_dismiss  station by    staff do not want to see these words again
 *   search_miss     (no fields)   one search; only kiosks of 0.8 and earlier make this op
 *
 * The words exist nowhere else, not even as a hash: the page opens the envelopes and counts.
 * Attaching is an ordinary publication of a subject of the vocabulary. */
#ifndef FEATURES_MISSED_WORDS_MISSED_WORDS_H
#define FEATURES_MISSED_WORDS_MISSED_WORDS_H

#include "core/pages/ledger.h"

enum {
    /* the days until the encrypted words of a search that found nothing are erased */
    MISSED_WORDS_DAYS = 90,
    MISSED_WORDS_VISITS = 5, /* how many visits must have used the words before staff see them */
    MISSED_WORDS_SIZE = 181, /* room for 60 Chinese characters */
    MISSED_WORDS_SEALED_SIZE = 512,
};
#define MISSED_WORDS_SEALED "sealed"
#define MISSED_WORDS_PATH "missed_words"

struct application;

/* Writes to `out` what may be kept of a search text: its Chinese characters and lower-case words,
 * without numbers in any spelling. Hyphens join the words, as in the search vocabulary. Returns
 * false if too little is left to be worth keeping. */
bool missed_words_clean(const char *typed, char out[MISSED_WORDS_SIZE]);

/* At a kiosk: encrypts cleaned search words for the hub, as hexadecimal. Returns false if the kiosk
 * lacks the hub's key. */
bool missed_words_seal(struct store *store, const char *words, char out[MISSED_WORDS_SEALED_SIZE]);

/* For an op that carries the words of a failed search: the first function checks its envelope
 * before the op is accepted, and the second records the op once it is. `at` is when the search
 * found nothing. */
bool missed_words_has_proper_envelope(const struct application *a);
void missed_words_list_op(struct application *a, instant at);
/* At a kiosk: handles the hub's verdict on a day's search words. The kiosk keeps their envelope as
 * long as the op, in case the hub is restored from an older backup. */
void missed_words_follow_day(struct store *store, int64_t op, const struct verdict *verdict);

/* At a kiosk: erases stored search words that were not sent to a hub within their retention period.
 * Lowers *next_at to the time at which the next ones expire. Call it outside a transaction. */
void missed_words_erase_unsent(struct store *store, instant now, instant *next_at);

/* Returns whether missed_words_erase_unsent may have erased this op's envelope before the op was
 * sent. */
bool missed_words_may_be_erased(const struct op *op);

extern const struct ledger missed_words_pages;

#endif
