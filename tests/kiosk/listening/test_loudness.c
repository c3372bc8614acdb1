/* Tests how the end of a spoken sentence is detected, and which recordings count as coming from a
 * dead microphone. */
#include <math.h>

#include "kiosk/audio/loudness.h"
#include "support/check.h"

constexpr int FRAME = 1600;
constexpr int FRAMES = 200;

/* A stretch of sound at one amplitude. In a list of them, the last has `frames` 0 and lasts to the
 * end. */
struct stretch {
    int amplitude, frames;
};

/* Feeds these stretches of a square wave with a DC offset to the loudness meter until it detects
 * the end of a sentence, and returns the meter's state. */
static struct loudness hear(const struct stretch *stretch)
{
    static int16_t samples[FRAMES * FRAME];
    struct loudness loudness = {};
    size_t n = 0;
    for (int done = 0; loudness.n < FRAMES && !loudness_ends_sentence(&loudness);) {
        for (int i = 0; i < FRAME; i++) {
            samples[n++] = (int16_t)(300 + (i % 2 != 0 ? stretch->amplitude : -stretch->amplitude));
        }
        loudness_measure(&loudness, samples, n);
        if (++done == stretch->frames) {
            stretch++;
            done = 0;
        }
    }
    return loudness;
}

#define HEAR(...) hear((const struct stretch[]){__VA_ARGS__})

/* Three seconds of a sine wave with hiss, on a DC offset (`pop`) that fades as a sound card
 * settles. */
struct signal {
    int hz, amplitude, hiss, pop;
    /* If set, half a second soon after the start is three times as loud, like a spoken word. */
    bool has_word;
};

static bool is_steady(struct signal signal)
{
    constexpr int SAMPLES = 30 * FRAME;
    static int16_t samples[SAMPLES];
    struct loudness loudness = {};
    uint32_t dice = 1;
    for (int i = 0; i < SAMPLES; i++) {
        double s = i / (10.0 * FRAME);
        dice = dice * 1664525 + 1013904223;
        double hiss = signal.hiss * (dice / (double)INT32_MAX - 1);
        samples[i] = (int16_t)(signal.amplitude * sin(6.283185307179586 * signal.hz * s) +
                               hiss * (signal.has_word && s >= 0.4 && s < 0.9 ? 3 : 1) +
                               signal.pop * exp(-s / 0.15));
    }
    loudness_measure(&loudness, samples, SAMPLES);
    return loudness_is_steady(&loudness);
}

static void test_a_test_tone_is_no_noise(void)
{
    CHECK(!is_steady((struct signal){.hz = 500, .amplitude = 12000}));
    CHECK(!is_steady((struct signal){.hz = 437, .amplitude = 2000}));
    CHECK(!is_steady((struct signal){.hz = 1000, .amplitude = 32000, .hiss = 1}));
    CHECK(is_steady((struct signal){.hiss = 60}));
    CHECK(is_steady((struct signal){.hz = 50, .amplitude = 12000})); /* mains hum */
    /* the whine of USB interference */
    CHECK(is_steady((struct signal){.hz = 1000, .amplitude = 500, .hiss = 10}));
}

static void test_a_settling_card_is_no_voice(void)
{
    CHECK(is_steady((struct signal){.hiss = 60, .pop = 30000}));
    CHECK(!is_steady((struct signal){.hiss = 60, .has_word = true}));
    CHECK(!is_steady((struct signal){.hiss = 60, .pop = 3000, .has_word = true}));
}

int main(void)
{
    test_a_test_tone_is_no_noise();
    test_a_settling_card_is_no_voice();
    struct loudness slow = HEAR({50, 60}, {3000, 6}, {50, 22}, {900, 10}, {50, 0});
    CHECK_INT(slow.n, 60 + 6 + 22 + 10 + 25);
    struct loudness quiet = HEAR({1, 10}, {6, 10}, {1, 0});
    CHECK(quiet.n == 10 + 10 + 25 && !loudness_is_dead(&quiet) && !loudness_is_even(&quiet));
    struct loudness knock = HEAR({20000, 2}, {50, 40}, {500, 10}, {50, 0});
    CHECK_INT(knock.n, 2 + 40 + 10 + 25);
    struct loudness hum = HEAR({400, 0});
    CHECK(hum.n == 80 && loudness_is_even(&hum) && !loudness_ends_note(&hum));
    struct loudness rumble = HEAR({300, 30}, {420, 10}, {350, 0});
    CHECK(loudness_is_steady(&rumble) && loudness_is_steady(&hum) && !loudness_is_steady(&quiet));
    CHECK_INT(loudness_grade_peak(&knock), 5);
    struct loudness dead = HEAR({9000, 1}, {0, 0});
    CHECK(dead.n == 80 && loudness_is_dead(&dead) && loudness_ends_note(&dead));
    struct loudness endless = HEAR({50, 40}, {3000, 0});
    CHECK_INT(endless.n, 150);
    CHECK(loudness_grade(&endless) == NOTE_LEVEL_MOST && loudness_grade(&dead) == 0);
    return check_done();
}
