/* The station's own wording for the input method. It is read from the content in force at a visit's
 * first pinyin key, so it follows every change of the content. */
#ifndef KIOSK_STATION_WORDS_H
#define KIOSK_STATION_WORDS_H

#include "core/store/store.h"
#include "lib/ime/entry.h"

/* Appends the content that visitors of this station write about, or its list of surnames. */
void station_words_append(struct store *store, const char *station, enum entry_purpose purpose,
                          struct buf *out);

#endif
