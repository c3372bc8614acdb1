/* One block of the search index: the records that SEARCH_BLOCK_OPS consecutive ops made, as lines
 * of normalised ("folded") text (terms.h). A block depends only on those ops, their envelopes and
 * the content, so it can be thrown away and made again at any time. Nothing confidential goes into
 * it. */
#ifndef FEATURES_RECORD_SEARCH_BLOCK_H
#define FEATURES_RECORD_SEARCH_BLOCK_H

#include "base/buf.h"
#include "features/residents/quick_copy.h"

/* In the order in which results are shown. */
enum record_kind { RECORD_RESIDENT, RECORD_REQUEST, RECORD_BOOKING, RECORD_LOAN, RECORD_KINDS };

/* An index line that begins with this character holds a free text from a request's history (a
 * "step"). Its `id`, `station` and `subject` are the request's, `text` begins with its author, and
 * `personal` is the text itself. These lines come first in a block. */
#define BLOCK_STEP 's'

struct block {
    struct buf text; /* Within each kind of record, the newest comes first. */
    /* The content that the block depends on: keys for block_digest_subject, each between spaces. */
    struct buf subjects;
    instant until; /* the time after which searches skip this block */
    int cost;      /* how many records were read */
};

/* The parts of one line of the index. The last three are folded, that is, normalised for searching
 * (terms.h). */
struct record {
    enum record_kind kind;
    /* a ticket number, or the row of the op whose envelope holds a resident's details */
    const char *id;
    const char *station; /* "" for a booking, whose station the content decides */
    const char *subject; /* the id of the request kind, activity, loan item or housing estate */
    /* the unencrypted text, followed in the same string by `phones` and `personal` */
    char *text;
    char *phones, *personal;
};

/* Builds the block with this id. The store must have content. */
void block_make(const struct quick_reader *reader, int64_t id, struct block *out);
void block_fini(struct block *block);
/* Returns a hash that changes whenever a change of content would alter the index lines of the
 * records about this subject (a request kind, activity, item or estate). */
int64_t block_digest_subject(struct store *store, const char *key);

/* Splits an index line, which has no newline, into its parts. A BLOCK_STEP line gets the kind
 * RECORD_REQUEST. */
bool block_split_line(char *line, struct record *out);

/* Appends the encrypted text. */
void block_encrypt(const struct copy_key *key, int64_t id, const struct buf *text, struct buf *out);
/* Decrypts a block and replaces the text in `out`. Returns false if the ciphertext is damaged or
 * belongs to another block. */
bool block_decrypt(const struct copy_key *key, int64_t id, const void *box, size_t len,
                   struct buf *out);

#endif
