/* Supplies the station's own vocabulary to the pinyin input method. It is read from the current
 * content at a visit's first pinyin key, so it follows every change of the content. */
#ifndef KIOSK_STATION_WORDS_H
#define KIOSK_STATION_WORDS_H

#include "core/store/store.h"
#include "lib/ime/entry.h"

/* Appends to `out` the station's content from which the input method learns its vocabulary. For
 * ENTRY_NAME that is only the content's lists of names. */
void station_words_append(struct store *store, const char *station, enum entry_purpose purpose,
                          struct buf *out);

#endif
