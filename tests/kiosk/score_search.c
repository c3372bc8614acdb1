/* Scores the search on a file of queries, and prints the misses.
 *
 *     score_search [--all] QUERIES [CONTENT]
 *
 * Each line has four columns with tabs between them: what is typed (pinyin or English), zh or en,
 * the Chinese characters that it stands for, and the acceptable results as `found.KIND.ID` with
 * spaces between them. A query is a hit if the search screen of the station `demo` lists one of
 * them among its first three. --all prints the hits too. CONTENT is kiosk-config unless given. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/file.h"
#include "base/str.h"
#include "base/utf8.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/world.h"

enum { FIRST_FEW = 3, SHOWN = 5, FILE_MAX = 1 << 20 };
enum column { COLUMN_TYPED, COLUMN_LANG, COLUMN_CHARACTERS, COLUMN_WANTED, COLUMNS };
enum form { FORM_PINYIN, FORM_CHARACTERS, FORM_ENGLISH, FORMS };

struct scorer {
    struct app *app;
    struct arena arena;
    bool shows_hits;
    int asked[FORMS], hits[FORMS], keys;
    double first_ms, slowest_ms, all_ms;
};

static double timed_search_ms(struct app *app, const char *text)
{
    clock_t start = clock();
    finder_set(app, text);
    return 1000.0 * (double)(clock() - start) / CLOCKS_PER_SEC;
}

static void type_key_by_key(struct scorer *scorer, const char *text)
{
    for (size_t len = 0, bytes, end = strlen(text); len < end;) {
        utf8_next(text + len, end - len, &bytes);
        len += bytes;
        double ms = timed_search_ms(scorer->app, arena_strndup(&scorer->arena, text, len));
        scorer->slowest_ms = ms > scorer->slowest_ms ? ms : scorer->slowest_ms;
        scorer->all_ms += ms;
        scorer->keys++;
    }
}

static void score(struct scorer *scorer, enum form form, const char *text, const char *wanted)
{
    const struct finder *finder = &scorer->app->visit.finder;
    const char *all = arena_printf(&scorer->arena, " %s ", wanted), *shown = "";
    bool is_hit = false;
    scorer->app->visit.lang = form == FORM_ENGLISH ? LANG_EN : LANG_ZH;
    type_key_by_key(scorer, text);
    for (size_t i = 0; i < finder->n && i < SHOWN; i++) {
        const struct search_hit *hit = &finder->hits[i];
        const char *name = arena_printf(&scorer->arena, "%s.%s", search_hit_kind(hit), hit->id);
        const char *id = arena_printf(&scorer->arena, " found.%s ", name);
        is_hit |= i < FIRST_FEW && strstr(all, id) != NULL;
        shown = arena_printf(&scorer->arena, "%s %s %.2f", shown, name, (double)hit->score);
    }
    scorer->asked[form]++;
    scorer->hits[form] += is_hit;
    if (!is_hit) {
        printf("miss %s\n  wanted %s\n  found %s\n", text, wanted, shown);
    } else if (scorer->shows_hits) {
        printf("hit  %s:%s\n", text, shown);
    }
}

static bool score_line(struct scorer *scorer, char *line)
{
    char *columns[COLUMNS] = {line};
    for (int i = 1; i < COLUMNS; i++) {
        char *tab = strchr(columns[i - 1], '\t');
        if (tab == NULL) {
            return false;
        }
        *tab = '\0';
        columns[i] = tab + 1;
    }
    bool is_english = str_equal(columns[COLUMN_LANG], "en");
    score(scorer, is_english ? FORM_ENGLISH : FORM_PINYIN, columns[COLUMN_TYPED],
          columns[COLUMN_WANTED]);
    if (!is_english) {
        score(scorer, FORM_CHARACTERS, columns[COLUMN_CHARACTERS], columns[COLUMN_WANTED]);
    }
    return true;
}

static void print_totals(const struct scorer *scorer)
{
    static const char *const names[FORMS] = {"pinyin", "characters", "English"};
    for (int form = 0; form < FORMS; form++) {
        printf("%-10s %d of %d\n", names[form], scorer->hits[form], scorer->asked[form]);
    }
    printf("processor time: first key %.1f ms, later keys %.1f ms on average and %.1f ms at most\n",
           scorer->first_ms, scorer->keys > 0 ? scorer->all_ms / scorer->keys : 0,
           scorer->slowest_ms);
}

int main(int argc, char **argv)
{
    static struct world world;
    struct scorer scorer = {.app = &world.app,
                            .shows_hits = argc > 1 && str_equal(argv[1], "--all")};
    int first = scorer.shows_hits ? 2 : 1, status = 0;
    char *text, *rest;
    size_t len;
    if (argc <= first || file_read(&scorer.arena, argv[first], FILE_MAX, &text, &len) != OK) {
        (void)fputs("usage: score_search [--all] QUERIES [CONTENT]; QUERIES must be readable\n",
                    stderr);
        return 2;
    }
    text_init();
    world_open(&world, argc > first + 1 ? argv[first + 1] : "kiosk-config", &world_measure, 1080,
               1920);
    scorer.first_ms = timed_search_ms(scorer.app, "l");
    for (char *line = strtok_r(text, "\r\n", &rest); line != NULL;
         line = strtok_r(NULL, "\r\n", &rest)) {
        if (!score_line(&scorer, line)) {
            (void)fprintf(stderr, "this line has fewer than four columns: %s\n", line);
            status = 2;
        }
    }
    print_totals(&scorer);
    world_close(&world);
    arena_fini(&scorer.arena);
    return status;
}
