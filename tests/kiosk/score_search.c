/* Scores the search on a file of queries, and prints the misses.
 *
 *     score_search [--heard] [--all] [--least N] QUERIES [CONTENT]
 *
 * Each line has four columns with tabs between them: what is typed (pinyin or English), zh or en,
 * the Chinese characters that it stands for, and the acceptable answers with spaces between them.
 * A Chinese query may leave out its pinyin. A line that begins with # is a comment.
 *
 * An answer is `found.KIND.ID`, or `none` for something that the station lacks. A query is right if
 * the search screen of the station `demo` lists such a result among its first three, or says "We do
 * not have that here" and `none` is acceptable. Results below that sentence do not count. A service
 * and the form, page or dates of the same id count as one. A Chinese query must be right in each of
 * its spellings.
 *
 * --heard takes the characters or the English for a speech recogniser's transcript, and ignores the
 * pinyin.
 *
 * --all prints the hits too. With --least, the exit status is 1 if fewer than N queries are right,
 * and each query is asked only once, whole.
 * CONTENT is kiosk-config unless given. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/file.h"
#include "base/str.h"
#include "base/utf8.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/world.h"
#include "service/search/transcript.h"

constexpr int FIRST_FEW = 3;
constexpr int SHOWN = 5;
constexpr int FILE_MAX = 1 << 20;
enum column { COLUMN_TYPED, COLUMN_LANG, COLUMN_CHARACTERS, COLUMN_WANTED, COLUMNS };
enum form { FORM_PINYIN, FORM_CHARACTERS, FORM_ENGLISH, FORMS };

struct scorer {
    struct app *app;
    struct arena arena;
    bool shows_hits, is_heard;
    bool is_timed; /* If set, each query is typed key by key and timed. */
    int asked[FORMS], hits[FORMS], keys;
    int queries, right, lacking, lacking_right;
    double first_ms, slowest_ms, all_ms;
};

static double timed_search_ms(struct scorer *scorer, const char *text)
{
    clock_t start = clock();
    if (scorer->is_heard) {
        finder_set_heard(scorer->app, transcript_clean(&scorer->arena, text));
    } else {
        finder_set(scorer->app, text);
    }
    return 1000.0 * (double)(clock() - start) / CLOCKS_PER_SEC;
}

static void type_key_by_key(struct scorer *scorer, const char *text)
{
    for (size_t len = 0, bytes, end = strlen(text); len < end;) {
        utf8_next(text + len, end - len, &bytes);
        len = scorer->is_timed ? len + bytes : end;
        double ms = timed_search_ms(scorer, arena_strndup(&scorer->arena, text, len));
        scorer->slowest_ms = ms > scorer->slowest_ms ? ms : scorer->slowest_ms;
        scorer->all_ms += ms;
        scorer->keys++;
    }
}

static bool is_wanted(struct scorer *scorer, const char *all, const struct search_hit *hit)
{
    static const char *const errands[] = {"service", "request", "series", "page"};
    const struct service *service = catalogue_find_service(scorer->app->setup.catalogue, hit->id);
    bool is_twin = hit->function == FUNCTION_NONE && service != nullptr &&
                   str_equal(service->action_ref, hit->id);
    for (size_t i = 0; is_twin && i < sizeof errands / sizeof errands[0]; i++) {
        if (strstr(all, arena_printf(&scorer->arena, " found.%s.%s ", errands[i], hit->id)) !=
            nullptr) {
            return true;
        }
    }
    return strstr(all, arena_printf(&scorer->arena, " found.%s.%s ", search_hit_kind(hit),
                                    hit->id)) != nullptr;
}

/* Returns whether the search gives the wanted result. An empty query counts as right. */
static bool score(struct scorer *scorer, enum form form, const char *text, const char *wanted)
{
    const struct finder *finder = &scorer->app->visit.finder;
    const char *all = arena_printf(&scorer->arena, " %s ", wanted);
    if (text[0] == '\0') {
        return true;
    }
    scorer->app->visit.lang = form == FORM_ENGLISH ? LANG_EN : LANG_ZH;
    type_key_by_key(scorer, text);
    bool is_lacking = finder->state == FINDER_NOTHING;
    bool is_hit = is_lacking && strstr(all, " none ") != nullptr;
    const char *shown = is_lacking ? " none; related:" : "";
    for (size_t i = 0; i < finder->n && i < SHOWN; i++) {
        const struct search_hit *hit = &finder->hits[i];
        is_hit |= !is_lacking && i < FIRST_FEW && is_wanted(scorer, all, hit);
        shown = arena_printf(&scorer->arena, "%s %s.%s %.2f", shown, search_hit_kind(hit), hit->id,
                             (double)hit->score);
    }
    scorer->asked[form]++;
    scorer->hits[form] += is_hit;
    if (!is_hit) {
        printf("miss %s\n  wanted %s\n  found %s\n", text, wanted, shown);
    } else if (scorer->shows_hits) {
        printf("hit  %s:%s\n", text, shown);
    }
    return is_hit;
}

static bool score_line(struct scorer *scorer, char *line)
{
    char *columns[COLUMNS] = {line};
    for (int i = 1; i < COLUMNS; i++) {
        char *tab = strchr(columns[i - 1], '\t');
        if (tab == nullptr) {
            return false;
        }
        *tab = '\0';
        columns[i] = tab + 1;
    }
    bool is_english = str_equal(columns[COLUMN_LANG], "en");
    const char *typed = columns[COLUMN_TYPED], *wanted = columns[COLUMN_WANTED];
    const char *characters = is_english ? "" : columns[COLUMN_CHARACTERS];
    typed = scorer->is_heard && !is_english ? "" : typed;
    if (typed[0] == '\0' && characters[0] == '\0') {
        return false;
    }
    bool is_right = score(scorer, is_english ? FORM_ENGLISH : FORM_PINYIN, typed, wanted);
    is_right &= score(scorer, FORM_CHARACTERS, characters, wanted);
    scorer->queries++;
    scorer->right += is_right;
    scorer->lacking += str_equal(wanted, "none");
    scorer->lacking_right += str_equal(wanted, "none") && is_right;
    return true;
}

static void print_totals(const struct scorer *scorer)
{
    static const char *const names[FORMS] = {"pinyin", "characters", "English"};
    for (int form = 0; form < FORMS; form++) {
        printf("%-10s %d of %d\n", names[form], scorer->hits[form], scorer->asked[form]);
    }
    printf("queries    %d of %d; of those for things that the station lacks, %d of %d\n",
           scorer->right, scorer->queries, scorer->lacking_right, scorer->lacking);
    printf("processor time: first key %.1f ms, later keys %.1f ms on average and %.1f ms at most\n",
           scorer->first_ms, scorer->keys > 0 ? scorer->all_ms / scorer->keys : 0,
           scorer->slowest_ms);
}

int main(int argc, char **argv)
{
    static struct world world;
    struct scorer scorer = {.app = &world.app};
    for (int i = 1; i < argc; i++) {
        scorer.shows_hits |= str_equal(argv[i], "--all");
        scorer.is_heard |= str_equal(argv[i], "--heard");
    }
    scorer.is_timed = !scorer.is_heard;
    int first = 1 + scorer.shows_hits + scorer.is_heard, status = 0;
    char *text, *rest;
    size_t len;
    int64_t least = 0;
    if (argc > first + 1 && str_equal(argv[first], "--least") &&
        str_to_int(argv[first + 1], 0, INT32_MAX, &least)) {
        first += 2;
        scorer.is_timed = false;
    }
    if (argc <= first || file_read(&scorer.arena, argv[first], FILE_MAX, &text, &len) != OK) {
        (void)fputs(
            "usage: score_search [--heard] [--all] [--least N] QUERIES [CONTENT]; QUERIES must be readable\n",
            stderr);
        return 2;
    }
    text_init();
    world_open(&world, argc > first + 1 ? argv[first + 1] : "kiosk-config", &world_measure, 1080,
               1920);
    scorer.first_ms = timed_search_ms(&scorer, "l");
    for (char *line = strtok_r(text, "\r\n", &rest); line != nullptr;
         line = strtok_r(nullptr, "\r\n", &rest)) {
        if (line[0] != '#' && !score_line(&scorer, line)) {
            (void)fprintf(stderr, "this line has no query or fewer than four columns: %s\n", line);
            status = 2;
        }
    }
    print_totals(&scorer);
    world_close(&world);
    arena_fini(&scorer.arena);
    return status == 0 && scorer.right < least ? 1 : status;
}
