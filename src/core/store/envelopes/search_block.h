/* Drops outdated blocks from the index of the staff's search (features/record_search/index.h).
 * Dropping needs no key, so an erasure reaches the index in the same transaction, whichever program
 * erases. */
#ifndef CORE_STORE_ENVELOPES_SEARCH_BLOCK_H
#define CORE_STORE_ENVELOPES_SEARCH_BLOCK_H

#include "core/store/store.h"

/* The op with the row n belongs to the block n / SEARCH_BLOCK_OPS. */
enum { SEARCH_BLOCK_OPS = 256 };
/* The key in the table meta for the number of blocks of ops that the search has indexed. If a block
 * with a lower id has no row in search_block, it holds nothing to search for. */
#define SEARCH_BLOCK_META_KNOWN "search_blocks"

/* Drops the index block of an op whose envelope has changed or is being erased, and the blocks of
 * the texts typed for its record. */
void search_block_drop(struct store *store, const struct op_id *op);
/* Drops the index block of the op in this row. Call it when the op's typed texts have been linked
 * to their record, or are being erased. */
void search_block_drop_texts(struct store *store, int64_t op);
void search_block_drop_all(struct store *store);

#endif
