/* The machine's sound inputs: which one a name chooses, and how loud each is. SDL's audio system
 * must be running, and the caller must hold the lock on it to open and close. */
#ifndef KIOSK_AUDIO_INPUTS_H
#define KIOSK_AUDIO_INPUTS_H

#include <SDL.h>

#include "kiosk/app/event.h"
#include "kiosk/audio/loudness.h"

/* Opens, paused, the input whose name is `wanted` or else the only one whose name contains it, in
 * either case. NULL means the system's default. Returns 0 on failure, and describes the input in
 * any case. It never takes another input instead, because that may be an empty socket. */
SDL_AudioDeviceID inputs_open(const char *wanted, SDL_AudioCallback take, void *ctx,
                              struct sound_input *out);
/* Sets the state and the level of an open input. */
void inputs_judge(const struct loudness *loudness, struct sound_input *input);

/* Measures every input but the kiosk's own, and keeps none of their sound. */
struct input_meters;
struct input_meters *inputs_start_meters(const struct sound_input *own);
/* Appends the inputs as they have sounded so far. */
void inputs_read_meters(struct input_meters *meters, struct sound_inputs *to);
void inputs_end_meters(struct input_meters *meters);

#endif
