#include "kiosk/audio/loudness.h"

#include <stdlib.h>
#include <string.h>

#include "lib/speech/opus.h"

enum {
    FRAME_SAMPLES = OPUS_RATE_HZ / LOUDNESS_FRAMES_PER_S,
    LEVEL_PER_STEP = 16, /* the level of a frame whose samples are 1 away from their mean */
    CLICK_FRAMES = 2,    /* the most frames that a click or a knock on the screen takes */
    /* the silence that ends a sentence; an elder may look for a word for two seconds */
    PAUSE_FRAMES = 25,
    BEGIN_FRAMES = 80,
    SENTENCE_FRAMES = 150,
    SETTLED_FRAMES_LEAST = 10,
    TONE_PURITY = 3000, /* how many times stronger than everything else a pure tone must be */
};

static int measure_frame(const int16_t *samples)
{
    int sum = 0, distance = 0;
    for (size_t i = 0; i < FRAME_SAMPLES; i++) {
        sum += samples[i];
    }
    for (size_t i = 0; i < FRAME_SAMPLES; i++) {
        distance += abs(samples[i] - sum / FRAME_SAMPLES);
    }
    return distance / (FRAME_SAMPLES / LEVEL_PER_STEP);
}

/* Returns whether the frame is a pure tone. In a sine wave, each difference between two consecutive
 * samples is in a fixed ratio to the sum of the differences before and after it. The sum divided by
 * the difference is twice the cosine of the phase angle per sample, which gives the frequency and
 * so tells a tone from mains hum. */
static bool is_pure_tone(const int16_t *samples)
{
    const double factor_at_200_hz = 1.9938, factor_at_5000_hz = -0.77;
    double steps = 0, sums = 0, products = 0;
    for (size_t i = 3; i < FRAME_SAMPLES; i++) {
        double step = samples[i - 1] - samples[i - 2];
        double sum = samples[i] - samples[i - 3] - step;
        steps += step * step;
        sums += sum * sum;
        products += step * sum;
    }
    if (steps < 1) {
        return false;
    }
    double factor = products / steps, rest = sums - factor * products;
    return factor < factor_at_200_hz && factor > factor_at_5000_hz && rest * TONE_PURITY < steps;
}

void loudness_add_frame(struct loudness *loudness, const int16_t *samples)
{
    if (loudness->n < LOUDNESS_FRAMES_MAX) {
        loudness->levels[loudness->n++] = measure_frame(samples);
        loudness->tones += is_pure_tone(samples);
    }
}

void loudness_measure(struct loudness *loudness, const int16_t *samples, size_t n)
{
    while (loudness->n < n / FRAME_SAMPLES && loudness->n < LOUDNESS_FRAMES_MAX) {
        loudness_add_frame(loudness, samples + loudness->n * FRAME_SAMPLES);
    }
}

static int grade_level(int level)
{
    constexpr int FIRST_GRADE = 16 * LEVEL_PER_STEP;
    int grade = 0;
    for (; level >= FIRST_GRADE && grade < NOTE_LEVEL_MOST; level /= 2) {
        grade++;
    }
    return grade;
}

int loudness_grade(const struct loudness *loudness)
{
    return grade_level(loudness->n > 0 ? loudness->levels[loudness->n - 1] : 0);
}

static size_t count_above(const struct loudness *loudness, size_t first, int level)
{
    size_t n = 0;
    for (size_t i = first; i < loudness->n; i++) {
        n += loudness->levels[i] > level;
    }
    return n;
}

bool loudness_is_dead(const struct loudness *loudness)
{
    size_t live = count_above(loudness, 0, LEVEL_PER_STEP);
    return live <= CLICK_FRAMES && 2 * live <= loudness->n;
}

static int compare_levels(const void *a, const void *b)
{
    return *(const int *)a - *(const int *)b;
}

struct loudness_range {
    int room, voice;
};

static struct loudness_range find_range(const struct loudness *loudness, size_t first)
{
    size_t n = loudness->n - first;
    if (n <= CLICK_FRAMES) {
        return (struct loudness_range){0, 0};
    }
    int sorted[LOUDNESS_FRAMES_MAX];
    memcpy(sorted, loudness->levels + first, n * sizeof sorted[0]);
    qsort(sorted, n, sizeof sorted[0], compare_levels);
    return (struct loudness_range){sorted[n / 5], sorted[n - 1 - CLICK_FRAMES]};
}

bool loudness_is_even(const struct loudness *loudness)
{
    struct loudness_range range = find_range(loudness, 0);
    return range.voice <= range.room + range.room / 5;
}

/* Counts the first frames to ignore. Many sound cards begin each recording with a pop, which fades
 * over some tenths of a second. */
static size_t count_settling(const struct loudness *loudness)
{
    size_t n = 0;
    while (n + SETTLED_FRAMES_LEAST < loudness->n &&
           (n < CLICK_FRAMES || loudness->levels[n] > loudness->levels[n + 1])) {
        n++;
    }
    return n;
}

bool loudness_is_steady(const struct loudness *loudness)
{
    struct loudness_range range = find_range(loudness, count_settling(loudness));
    return range.voice <= range.room + range.room / 2 && 2 * loudness->tones <= loudness->n;
}

int loudness_grade_peak(const struct loudness *loudness)
{
    return grade_level(find_range(loudness, count_settling(loudness)).voice);
}

bool loudness_ends_note(const struct loudness *loudness)
{
    return loudness->n >= BEGIN_FRAMES && loudness_is_dead(loudness);
}

bool loudness_ends_sentence(const struct loudness *loudness)
{
    struct loudness_range range = find_range(loudness, 0);
    int above_room = range.room * 5 / 2 + LEVEL_PER_STEP, below_voice = range.voice / 8;
    int least = above_room > below_voice ? above_room : below_voice;
    size_t n = loudness->n;
    bool is_pausing = n >= PAUSE_FRAMES && count_above(loudness, n - PAUSE_FRAMES, least) == 0;
    return n >= SENTENCE_FRAMES || (is_pausing && (range.voice > least || n >= BEGIN_FRAMES));
}
