/* The words for which visitors' searches found nothing, so that staff can attach them to an item.
 *
 *   search_miss     (no fields)   one visit looked in vain for the words in the envelope
 *   search_dismiss  station by    staff do not want to see the words in the envelope again
 *
 * Both envelopes are {"words": …}. The words exist nowhere else, not even as a hash: the page opens
 * the envelopes and counts. Attaching is an ordinary publication of a subject of the vocabulary. */
#ifndef FEATURES_MISSED_WORDS_MISSED_WORDS_H
#define FEATURES_MISSED_WORDS_MISSED_WORDS_H

#include "core/pages/ledger.h"

enum {
    MISSED_WORDS_DAYS = 90,  /* until an envelope is erased */
    MISSED_WORDS_VISITS = 5, /* that must have used the words before staff see them */
    MISSED_WORDS_SIZE = 181, /* 60 Chinese characters */
};

/* Writes what may be kept of a text: its Chinese characters and lower-case words, without numbers
 * in any spelling. A hyphen joins the words, as in an entry of the vocabulary. Returns false if too
 * little is left to be worth keeping. */
bool missed_words_clean(const char *typed, char out[MISSED_WORDS_SIZE]);

/* Kiosk: erases the words that no hub has fetched in time. Brings *next_at forward to when the next
 * ones are due. Call it outside a batch. */
void missed_words_erase_unsent(struct store *store, instant now, instant *next_at);

/* Whether a kiosk may have erased this op's envelope in that way before it sends the op. */
bool missed_words_may_be_erased(const struct op *op);

extern const struct ledger missed_words_pages;

#endif
