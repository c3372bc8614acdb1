/* Judges a recording by the loudness of each tenth of a second. A voice is compared with the room
 * and not with a fixed level, because voices and microphones differ a hundredfold. Pure. */
#ifndef KIOSK_AUDIO_LOUDNESS_H
#define KIOSK_AUDIO_LOUDNESS_H

#include <stddef.h>
#include <stdint.h>

#include "kiosk/app/note.h"

enum { LOUDNESS_FRAMES_PER_S = 10, LOUDNESS_FRAMES_MAX = NOTE_MOST_S * LOUDNESS_FRAMES_PER_S };

/* The loudness of a recording, frame by frame. A frame is a tenth of a second. Zero the struct
 * before use. */
struct loudness {
    /* each frame's level: the mean distance of its samples from their mean */
    int levels[LOUDNESS_FRAMES_MAX];
    size_t n;
    size_t tones; /* frames that hold a pure tone */
};

/* Takes the whole recording so far, and measures the frames that are new. */
void loudness_measure(struct loudness *loudness, const int16_t *samples, size_t n);
/* Measures one more frame of samples, for sound that is only metered and not recorded. */
void loudness_add_frame(struct loudness *loudness, const int16_t *samples);
/* Returns the loudness of the last frame, from 0 to NOTE_LEVEL_MOST. */
int loudness_grade(const struct loudness *loudness);
/* Returns the loudness of the loudest frames, ignoring a click, from 0 to NOTE_LEVEL_MOST. */
int loudness_grade_peak(const struct loudness *loudness);
/* Whether there is no signal apart from a click. A working microphone gives one even in a quiet
 * room. */
bool loudness_is_dead(const struct loudness *loudness);
/* Whether there is only an even hiss or hum, for which a recogniser would invent words. */
bool loudness_is_even(const struct loudness *loudness);
/* Whether there is probably only noise. Unlike loudness_is_even, this includes a rumble that
 * wavers, and so also a voice that hardly rises above it. A pure tone is a test signal, not
 * noise. */
bool loudness_is_steady(const struct loudness *loudness);
/* Whether the microphone has given no signal for so long that a voice note should be ended, so that
 * the visitor does not talk on in vain. */
bool loudness_ends_note(const struct loudness *loudness);
/* Whether to stop a voice search's recording: the visitor has finished a sentence, has not begun
 * one in time, or has reached the time limit. */
bool loudness_ends_sentence(const struct loudness *loudness);

#endif
