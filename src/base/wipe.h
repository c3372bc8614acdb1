/* Clears memory that has held secrets or personal data. */
#ifndef BASE_WIPE_H
#define BASE_WIPE_H

#include <stddef.h>

/* Overwrites secrets or personal data with zeros. A compiler may leave out a memset of memory that
 * is not read again, but not this. p may be NULL if size is 0. */
void wipe_memory(void *p, size_t size);

#endif
