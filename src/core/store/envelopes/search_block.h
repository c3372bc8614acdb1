/* Drops outdated blocks from the index of the staff's search (features/record_search/index.h).
 * Dropping needs no key, so an erasure reaches the index in the same transaction, whichever program
 * erases. */
#ifndef CORE_STORE_ENVELOPES_SEARCH_BLOCK_H
#define CORE_STORE_ENVELOPES_SEARCH_BLOCK_H

#include "core/store/store.h"

/* The op with the row n belongs to the block n / SEARCH_BLOCK_OPS. */
enum { SEARCH_BLOCK_OPS = 256 };
/* Below this id, a block without a row has no records. */
#define SEARCH_BLOCK_META_KNOWN "search_blocks"

/* The envelope of this op has changed, or is being erased. The blocks of its typed texts go too. */
void search_block_drop(struct store *store, const struct op_id *op);
/* The typed texts of the op in this row have found their record, or are being erased. */
void search_block_drop_texts(struct store *store, int64_t op);
void search_block_drop_all(struct store *store);

#endif
