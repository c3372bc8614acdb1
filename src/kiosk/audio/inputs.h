/* The machine's sound inputs: which one a name selects, and how loud each is. SDL's audio system
 * must be running, and the caller must hold its lock to open and close inputs. */
#ifndef KIOSK_AUDIO_INPUTS_H
#define KIOSK_AUDIO_INPUTS_H

#include <SDL.h>

#include "kiosk/app/event.h"
#include "kiosk/audio/loudness.h"

/* Opens, paused, the input whose name is `wanted`, or else the only one whose name contains it,
 * ignoring case. NULL means the system's default. Returns 0 on failure, and fills *out in any case.
 * It never falls back to another input, which might be an empty socket. */
SDL_AudioDeviceID inputs_open(const char *wanted, SDL_AudioCallback take, void *ctx,
                              struct sound_input *out);
/* Sets the state and the loudness level of an open sound input from the `loudness` measured on
 * it. */
void inputs_judge(const struct loudness *loudness, struct sound_input *input);

/* Starts measuring the loudness of every input except the one that the kiosk uses. None of their
 * sound is kept. */
struct input_meters;
struct input_meters *inputs_start_meters(const struct sound_input *own);
/* Appends each metered input, with its loudness so far. */
void inputs_read_meters(struct input_meters *meters, struct sound_inputs *to);
void inputs_end_meters(struct input_meters *meters);

#endif
