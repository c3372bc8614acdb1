/* When a sentence is over, and which recordings count as dead. */
#include "kiosk/audio/loudness.h"
#include "support/check.h"

enum { FRAME = 1600, FRAMES = 200 };

/* The last stretch lasts to the end, and has 0 frames. */
struct stretch {
    int amplitude, frames;
};

/* Measures a square wave around an offset until the sentence ends. */
static struct loudness hear(const struct stretch *stretch)
{
    static int16_t samples[FRAMES * FRAME];
    struct loudness loudness = {0};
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

int main(void)
{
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
