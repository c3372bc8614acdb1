/* The note and the paging rows of a list that shows only some of its rows. */
#ifndef KIOSK_LAYOUT_MORE_H
#define KIOSK_LAYOUT_MORE_H

#include "kiosk/layout/chrome.h"

/* Adds a note with the number of rows that were left out, or nothing if there are none. The message
 * `words` says how to reach them. */
void more_put_note(const struct canvas *canvas, struct column *column, enum msg words,
                   int64_t more);
/* The rows that lead to the previous and to the next page of a list, where there is one.
 * Their action is ACT_SHOW with the index of the page. */
void more_put_previous(const struct canvas *canvas, struct column *column, struct list_page page);
void more_put_next(const struct canvas *canvas, struct column *column, struct list_page page);

#endif
