/* The headphone jack, as Linux tells of it: an input device with the switch SW_HEADPHONE_INSERT,
 * which a sound card has for each jack that feels a plug. Only changes are told. A thread sleeps on
 * the devices; there is none on a machine without such a jack. Devices are looked for once. */
#ifndef KIOSK_AUDIO_JACK_H
#define KIOSK_AUDIO_JACK_H

#include <stdbool.h>

struct jack;

/* On the jack's thread; must only pass on what it is given. */
typedef void jack_tell(void *ctx, bool is_in);

/* path: of the one device to listen to; NULL: all that have the switch. Returns NULL where there is
 * none; one that cannot be read is named on the log. */
struct jack *jack_start(const char *path, jack_tell *tell, void *ctx);
/* Waits for the thread, and frees. NULL: nothing. */
void jack_end(struct jack *jack);

#endif
