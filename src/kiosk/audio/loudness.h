/* Judges a recording by the loudness of each tenth of a second. A voice is compared with the room
 * and not with a fixed level, because voices and microphones differ a hundredfold. Pure. */
#ifndef KIOSK_AUDIO_LOUDNESS_H
#define KIOSK_AUDIO_LOUDNESS_H

#include <stddef.h>
#include <stdint.h>

#include "kiosk/app/note.h"

enum { LOUDNESS_FRAMES_PER_S = 10, LOUDNESS_FRAMES_MAX = NOTE_MOST_S * LOUDNESS_FRAMES_PER_S };

/* Zero it to begin. */
struct loudness {
    int levels[LOUDNESS_FRAMES_MAX]; /* mean distance of a frame's samples from their mean */
    size_t n;
    size_t tones; /* frames that hold a pure tone */
};

/* Takes the whole recording so far, and measures the frames that are new. */
void loudness_measure(struct loudness *loudness, const int16_t *samples, size_t n);
/* Adds one frame of a sound that is not kept. */
void loudness_add_frame(struct loudness *loudness, const int16_t *samples);
/* The last frame, from 0 to NOTE_LEVEL_MOST. */
int loudness_grade(const struct loudness *loudness);
/* The loudest frames apart from a click, on the same scale. */
int loudness_grade_peak(const struct loudness *loudness);
/* Whether there is no signal apart from a click. Even a quiet room gives one. */
bool loudness_is_dead(const struct loudness *loudness);
/* Whether there is only an even hiss or hum, for which a recogniser would invent words. */
bool loudness_is_even(const struct loudness *loudness);
/* Whether there is probably only noise. Unlike the above, this includes a rumble that wavers, and
 * so also a voice that hardly rises above it. A pure tone is a test signal, and no noise. */
bool loudness_is_steady(const struct loudness *loudness);
/* Whether the signal has been dead for so long that the visitor should not talk on. */
bool loudness_ends_note(const struct loudness *loudness);
/* Whether the visitor has finished a sentence, has not begun one in time, or is out of time. */
bool loudness_ends_sentence(const struct loudness *loudness);

#endif
