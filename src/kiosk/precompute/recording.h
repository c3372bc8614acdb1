/* Where the sound of a recording is found: in the database, where it came with the content; else in
 * the terminal's own folder, which serves content that an earlier release has loaded, and the time
 * before the first word of a hub. Any thread: it has a connection of its own while it reads. */
#ifndef KIOSK_PRECOMPUTE_RECORDING_H
#define KIOSK_PRECOMPUTE_RECORDING_H

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

/* The strings outlive it. */
struct recording_places {
    struct store_options store; /* of the terminal's database, read only */
    const char *content;        /* the folder that has sounds/ */
};

/* Its samples at VOICE_RATE_HZ in the arena; NULL: it is not here, or not yet whole. */
const int16_t *recording_read(const struct recording_places *places,
                              const struct recording *recording, struct arena *arena, size_t *n);

#endif
