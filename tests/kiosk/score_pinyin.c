/* Scores the input method on a file of phrases, and prints the misses.
 *
 *     score_pinyin [--least PERCENT] PHRASES [CONTENT]
 *
 * Each line has two columns with a tab between them: pinyin without tones or spaces, and the
 * characters that it stands for. A phrase is right if the first candidate at the station `demo` is
 * the whole of it. Phrases are typed key by key, to measure the time. With --least they are asked
 * whole, and the program fails if fewer are right. CONTENT is kiosk-config unless given. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "kiosk/screens/world.h"

constexpr int FILE_MAX = 1 << 20;

struct scorer {
    struct entry *entry;
    struct entry_answer answer;
    bool types_keys;
    int asked, right, keys;
    double slowest_ms, all_ms;
};

static double timed_ask_ms(struct scorer *scorer, const char *letters, size_t len)
{
    char typed[ENTRY_LETTERS_MAX + 1];
    (void)snprintf(typed, sizeof typed, "%.*s", (int)len, letters);
    clock_t start = clock();
    if (entry_pinyin(scorer->entry, typed, &scorer->answer) != OK) {
        scorer->answer.n = 0;
    }
    return 1000.0 * (double)(clock() - start) / CLOCKS_PER_SEC;
}

static void score(struct scorer *scorer, const char *letters, const char *wanted)
{
    size_t end = strlen(letters);
    for (size_t len = scorer->types_keys ? 1 : end; len <= end; len++) {
        double ms = timed_ask_ms(scorer, letters, len);
        scorer->slowest_ms = ms > scorer->slowest_ms ? ms : scorer->slowest_ms;
        scorer->all_ms += ms;
        scorer->keys++;
    }
    const struct entry_candidate *first = scorer->answer.n > 0 ? scorer->answer.items : nullptr;
    scorer->asked++;
    if (first != nullptr && str_equal(first->text, wanted) && first->letters == (int)end) {
        scorer->right++;
    } else {
        printf("miss %s: wanted %s, found %s\n", letters, wanted, first ? first->text : "nothing");
    }
}

static bool score_lines(struct scorer *scorer, char *text)
{
    char *rest = nullptr;
    for (char *line = strtok_r(text, "\r\n", &rest); line;
         line = strtok_r(nullptr, "\r\n", &rest)) {
        char *tab = strchr(line, '\t');
        if (tab == nullptr || tab == line) {
            (void)fprintf(stderr, "this line does not have two columns: %s\n", line);
            return false;
        }
        *tab = '\0';
        score(scorer, line, tab + 1);
    }
    return scorer->asked > 0;
}

int main(int argc, char **argv)
{
    static struct world world;
    SCOPED_ARENA arena = {};
    struct scorer scorer = {.types_keys = argc < 3 || !str_equal(argv[1], "--least")};
    int first = scorer.types_keys ? 1 : 3;
    int64_t least = 0;
    char *text = nullptr;
    size_t len = 0;
    if (argc <= first || (!scorer.types_keys && !str_to_int(argv[2], 0, 100, &least)) ||
        file_read(&arena, argv[first], FILE_MAX, &text, &len) != OK) {
        (void)fputs(
            "usage: score_pinyin [--least PERCENT] PHRASES [CONTENT]; PHRASES must be readable\n",
            stderr);
        return 2;
    }
    text_init();
    world_open(&world, argc > first + 1 ? argv[first + 1] : "kiosk-config", &world_measure, 1080,
               1920);
    entry_create(&(struct entry_options){.gather = world_gather_words, .gather_ctx = &world},
                 &scorer.entry);
    double first_ms = timed_ask_ms(&scorer, "l", 1);
    bool is_read = score_lines(&scorer, text);
    printf("first candidate right: %d of %d\n", scorer.right, scorer.asked);
    printf("processor time: first key %.1f ms, later keys %.1f ms on average and %.1f ms at most\n",
           first_ms, scorer.keys > 0 ? scorer.all_ms / scorer.keys : 0, scorer.slowest_ms);
    entry_destroy(scorer.entry);
    world_close(&world);
    if (!is_read) {
        return 2;
    }
    return INT64_C(100) * scorer.right < least * scorer.asked ? 1 : 0;
}
