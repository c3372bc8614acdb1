/* Where a text that is too long for its place is parted. */
#ifndef KIOSK_LAYOUT_SENTENCES_H
#define KIOSK_LAYOUT_SENTENCES_H

#include <stddef.h>

/* How many bytes of it to take: whole sentences, since half a date or number misleads; else, where
 * those would leave most of the room empty, whole words or characters. */
size_t sentences_len(const char *text, size_t most);

#endif
