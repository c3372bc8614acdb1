/* A number keeps the letter on its slip, because a kiosk without a network does not hear that its
 * queue has a new one. The verdict of the op `queue` records that letter in `next`. */
#ifndef FEATURES_BOOKING_QUEUE_LETTER_H
#define FEATURES_BOOKING_QUEUE_LETTER_H

#include "base/arena.h"
#include "features/booking/queue.h"

/* Returns the number as its slip shows it, such as "A12". Kiosks of earlier releases record no
 * letter, so their numbers get `usual`. The store may be NULL. */
const char *queue_name_number(struct store *store, const struct queue_number *number,
                              const char *usual, struct arena *arena);

#endif
