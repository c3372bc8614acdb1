/* One block of the search index: the records that SEARCH_BLOCK_OPS consecutive ops made, as lines
 * of folded text (terms.h). A block depends only on those ops, their envelopes and the content, so
 * it can be thrown away and made again at any time. Nothing confidential goes into it. */
#ifndef FEATURES_RECORD_SEARCH_BLOCK_H
#define FEATURES_RECORD_SEARCH_BLOCK_H

#include "base/buf.h"
#include "features/residents/quick_copy.h"

/* In the order in which results are shown. */
enum record_kind { RECORD_RESIDENT, RECORD_REQUEST, RECORD_BOOKING, RECORD_LOAN, RECORD_KINDS };

/* A line that begins with this is a text that was typed into a step of a request. Its `id`,
 * `station` and `subject` are the request's, `text` begins with its author, and `personal` is the
 * text itself. These lines come first in a block. */
#define BLOCK_STEP 's'

struct block {
    struct buf text; /* Within each kind of record, the newest comes first. */
    /* The content that the block depends on: keys for block_digest_subject, each between spaces. */
    struct buf subjects;
    instant until; /* how long the block is searched */
    int cost;      /* how many records were read */
};

/* The parts of one line. The last three are folded. */
struct record {
    enum record_kind kind;
    const char *id;      /* a ticket, or the number of the op with a resident's envelope */
    const char *station; /* "" for a booking, whose station the content decides */
    const char *subject; /* the kind of request, the activity, the item or the estate */
    char *text;          /* what is not encrypted, then the phone numbers, then the personal part */
    char *phones, *personal;
};

/* The store must have content. */
void block_make(const struct quick_reader *reader, int64_t id, struct block *out);
void block_fini(struct block *block);
/* It changes when the content would give this subject other lines. */
int64_t block_digest_subject(struct store *store, const char *key);

/* Cuts a line, which has no newline, into its parts. A step's kind is RECORD_REQUEST. */
bool block_split_line(char *line, struct record *out);

/* Appends the encrypted text. */
void block_encrypt(const struct copy_key *key, int64_t id, const struct buf *text, struct buf *out);
/* Replaces the text in `out`. False: the box is damaged, or belongs to another block. */
bool block_decrypt(const struct copy_key *key, int64_t id, const void *box, size_t len,
                   struct buf *out);

#endif
