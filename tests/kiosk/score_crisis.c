/* Scores the search's help in a crisis on a file of queries, and prints the misses.
 *
 *     score_crisis [--heard] [--all] QUERIES
 *
 * Each line has two columns with a tab between them: what is typed, and the answer. The answer is
 * `none` for an ordinary query, `help` for any crisis, or a section of assets/search/crisis.txt.
 * Further columns are ignored, and a line that begins with # is a comment. --all prints the right
 * answers too. --heard takes the queries for a speech recogniser's transcripts. The exit status is
 * 1 if any answer is wrong. */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "service/search/transcript.h"

constexpr int FILE_MAX = 1 << 24;

struct score {
    bool shows_all, is_heard;
    int crises, helped, misplaced, ordinary, alarmed;
};

static bool is_answer(const char *word)
{
    for (enum crisis crisis = CRISIS_NONE + 1; crisis < CRISIS_COUNT; crisis++) {
        if (str_equal(word, crisis_find_help(crisis)->word)) {
            return true;
        }
    }
    return str_equal(word, "none") || str_equal(word, "help");
}

static bool score_line(struct score *score, char *line)
{
    char *rest = nullptr;
    const char *typed = strtok_r(line, "\t", &rest), *wanted = strtok_r(nullptr, "\t", &rest);
    if (wanted == nullptr || !is_answer(wanted)) {
        return false;
    }
    SCOPED_ARENA arena = {};
    enum crisis crisis =
        score->is_heard ? crisis_find_heard(transcript_clean(&arena, typed)) : crisis_find(typed);
    bool is_helped = crisis != CRISIS_NONE, is_crisis = !str_equal(wanted, "none");
    const char *found = is_helped ? crisis_find_help(crisis)->word : "none";
    bool is_right = str_equal(found, wanted) || (is_helped && str_equal(wanted, "help"));
    score->crises += is_crisis;
    score->helped += is_crisis && is_helped;
    score->misplaced += is_crisis && is_helped && !is_right;
    score->ordinary += !is_crisis;
    score->alarmed += !is_crisis && is_helped;
    if (!is_right || score->shows_all) {
        printf("%s %s: wanted %s, found %s\n", is_right ? "hit " : "miss", typed, wanted, found);
    }
    return true;
}

int main(int argc, char **argv)
{
    SCOPED_ARENA arena = {};
    struct score score = {};
    for (int i = 1; i < argc; i++) {
        score.shows_all |= str_equal(argv[i], "--all");
        score.is_heard |= str_equal(argv[i], "--heard");
    }
    char *text = nullptr, *rest = nullptr;
    size_t len = 0;
    int status = 0;
    if (argc != 2 + score.shows_all + score.is_heard ||
        file_read(&arena, argv[argc - 1], FILE_MAX, &text, &len) != OK) {
        (void)fputs("usage: score_crisis [--heard] [--all] QUERIES; QUERIES must be readable\n",
                    stderr);
        return 2;
    }
    clock_t start = clock();
    for (char *line = strtok_r(text, "\r\n", &rest); line != nullptr;
         line = strtok_r(nullptr, "\r\n", &rest)) {
        if (line[0] != '#' && !score_line(&score, line)) {
            (void)fprintf(stderr, "expected a tab and none, help or a crisis after: %s\n", line);
            status = 2;
        }
    }
    int all = score.crises + score.ordinary;
    printf("crisis queries with help    %d of %d; %d of them with that for another crisis\n",
           score.helped, score.crises, score.misplaced);
    printf("ordinary queries with help  %d of %d\n", score.alarmed, score.ordinary);
    printf("processor time: %.2f ms a query\n",
           all > 0 ? 1000.0 * (double)(clock() - start) / CLOCKS_PER_SEC / all : 0);
    bool is_right = all > 0 && score.helped == score.crises && score.misplaced + score.alarmed == 0;
    return status != 0 ? status : !is_right;
}
