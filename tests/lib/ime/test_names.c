/* Characters of names: each has strokes and a glyph, and those that the build composes are found
 * when they are drawn otherwise than their templates. Of these a sample is drawn, each in one way;
 * with --all, every one in every way. */
#include <math.h>
#include <stdlib.h>

#include <ft2build.h>
#include FT_FREETYPE_H

#include "support/check.h"

#include "base/file.h"
#include "base/utf8.h"
#include "lib/fonts/faces.h"
#include "lib/ime/strokes.h"
#include "lib/ime/trial.h"

enum { SEED = 7, SHOWN = 9 /* candidates beside the pad */ };

struct points {
    int n;
    uint32_t *items;
};

/* Of the lines that are no comments, the first `most` characters. */
static struct points points_of(struct arena *arena, const char *path, int most)
{
    char *text = NULL;
    size_t len = 0;
    if (file_read(arena, path, 1 << 20, &text, &len) != OK) {
        fprintf(stderr, "%s cannot be read\n", path);
        exit(EXIT_FAILURE);
    }
    struct points points = {0, arena_array(arena, len, sizeof *points.items)};
    for (size_t at = 0, bytes = 0, left = (size_t)most; at < len; at += bytes) {
        uint32_t point = utf8_next(text + at, len - at, &bytes);
        if (point == '\n' || point == '#') {
            left = point == '#' ? 0 : (size_t)most;
        } else if (left > 0 && utf8_is_chinese(point)) {
            points.items[points.n++] = point;
            left--;
        }
    }
    return points;
}

static void fail_on(uint32_t point, const char *why)
{
    char text[5] = {0};
    utf8_put(point, text);
    check_fail("%s %s", text, why);
}

static void test_strokes(const struct strokes *strokes, struct points points)
{
    for (int i = 0; i < points.n; i++) {
        if (strokes_find(strokes, points.items[i]) < 0) {
            fail_on(points.items[i], "has no strokes");
        }
    }
}

/* ---- fonts ---- */

static void *font_open(void *ctx, const void *bytes, size_t len, long index)
{
    FT_Face face = NULL;
    return FT_New_Memory_Face(ctx, bytes, (FT_Long)len, index, &face) == 0 ? face : NULL;
}

static bool font_has(void *font, uint32_t point)
{
    return FT_Get_Char_Index(font, point) != 0;
}

static void font_close(void *font)
{
    FT_Done_Face(font);
}

/* In the main face of both weights: a name is not to be set in two kinds of type. */
static void test_glyphs(struct points points)
{
    FT_Library library = NULL;
    struct faces *faces = NULL;
    CHECK_INT(FT_Init_FreeType(&library), 0);
    struct face_reader reader = {library, font_open, font_has, font_close};
    CHECK_INT(faces_open("fonts/faces", &reader, &faces), OK);
    for (int weight = FACE_WEIGHT_REGULAR; faces != NULL && weight <= FACE_WEIGHT_BOLD; weight++) {
        void *font = faces_at(faces, faces_main(faces, (enum face_weight)weight));
        for (int i = 0; i < points.n; i++) {
            if (font == NULL || !font_has(font, points.items[i])) {
                fail_on(points.items[i], "is not in the main face");
            }
        }
    }
    faces_close(faces);
    FT_Done_FreeType(library);
}

/* ---- rates ---- */

/* Moves the middle of 0 … 255 by so much, and leaves the ends where they are. */
static float shift_middle(float at, float by)
{
    return at + by * sinf(3.1415927f * at / 255);
}

/* The templates in other proportions: one side, and top or bottom, take a twelfth of the square
 * from the other, and the whole leans. Which, goes through all eight cases. */
static struct trial_set warped_set(struct arena *arena, const struct strokes *strokes,
                                   struct points points)
{
    struct trial_set set = {0, arena_array(arena, (size_t)points.n, sizeof *set.characters)};
    for (int i = 0; i < points.n; i++) {
        int place = strokes_find(strokes, points.items[i]);
        if (place < 0) {
            continue;
        }
        struct trial_character *character = &set.characters[set.n++];
        struct ink *ink = &character->strokes;
        character->point = points.items[i];
        strokes_ink(strokes, place, ink);
        for (int j = 0; j < ink->n_points; j++) {
            float x = shift_middle(ink->x[j], i & 1 ? 21 : -21);
            float y = shift_middle(ink->y[j], i & 2 ? 21 : -21);
            ink->x[j] = (int16_t)lroundf(x + (i & 4 ? 0.1f : -0.1f) * (y - 128));
            ink->y[j] = (int16_t)lroundf(y);
        }
    }
    return set;
}

struct goal {
    const char *name;
    int every;        /* in the sample */
    int shown, first; /* in hundredths of the drawings */
};

static void test_rate(struct entry *entry, struct trial_set set, struct goal goal, bool is_all)
{
    int n = 0, shown = 0, first = 0;
    for (int i = 0; i < set.n; i += is_all ? 1 : goal.every) {
        for (int again = 0; again < (is_all ? TRIAL_WAYS : 1); again++, n++) {
            struct ink ink;
            struct entry_answer answer;
            trial_draw(&set.characters[i], (enum trial_way)(n % TRIAL_WAYS), SEED, &ink);
            CHECK_INT(entry_ink(entry, &ink, &answer), OK);
            int place = trial_place(&set.characters[i], &answer);
            shown += place >= 0 && place < SHOWN;
            first += place == 0;
        }
    }
    printf("%s: %d of %d, %d first\n", goal.name, shown, n, first);
    CHECK(n >= 10);
    CHECK(100 * shown >= goal.shown * n);
    CHECK(100 * first >= goal.first * n);
}

int main(int argc, char **argv)
{
    bool is_all = argc > 1 && strcmp(argv[1], "--all") == 0;
    struct arena arena = {0};
    struct strokes *strokes = NULL;
    struct entry *entry = NULL;
    if (strokes_open(TEST_STROKES_FILE, &strokes) != OK) {
        return EXIT_FAILURE;
    }
    struct points names = points_of(&arena, "tests/lib/ime/data/names.txt", INT16_MAX);
    struct points composed = points_of(&arena, "assets/strokes/composed.txt", 1);
    printf("%d characters of names, %d composed\n", names.n, composed.n);
    CHECK(names.n > 800 && composed.n > 150);
    test_strokes(strokes, names);
    test_strokes(strokes, composed);
    test_glyphs(names);
    test_glyphs(composed);
    entry_create(NULL, &entry);
    test_rate(entry, trial_load(&arena, "tests/lib/ime/data/composed_kanjivg.bin"),
              (struct goal){"KanjiVG", 2, 90, 45}, is_all);
    test_rate(entry, trial_load(&arena, "tests/lib/ime/data/composed_wenkai.bin"),
              (struct goal){"WenKai", 8, 95, 60}, is_all);
    test_rate(entry, warped_set(&arena, strokes, composed), (struct goal){"warped", 13, 93, 60},
              is_all);
    entry_destroy(entry);
    strokes_close(strokes);
    arena_fini(&arena);
    return check_done();
}
