/* Lets SQLite reuse its small blocks without going through the sanitizer's allocator, which
 * otherwise takes most of the time of a test that opens hundreds of databases. The sanitizer then
 * misses stale pointers into such blocks, so other tests do not use this. */
#ifndef CORE_STORE_SQLITE_POOL_H
#define CORE_STORE_SQLITE_POOL_H

/* Call it before the first database is opened. */
void sqlite_pool_install(void);

#endif
