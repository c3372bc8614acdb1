#include "kiosk/screens/browse/results.h"

#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/wipe.h"
#include "kiosk/layout/described.h"
#include "kiosk/screens/browse/found.h"
#include "service/describe/search_results.h"
#include "service/search/elsewhere.h"
#include "service/search/transcript.h"

static bool can_open(const void *app, const struct search_hit *hit)
{
    return found_can_open(app, hit);
}

static void ask(struct app *app, const char *text, bool is_heard)
{
    struct finder *finder = &app->visit.finder;
    struct describer by = described_by_model(app);
    if (by.station == nullptr) {
        return;
    }
    struct arena arena = {};
    by.arena = &arena;
    size_t n;
    struct search_question question = {app->setup.catalogue, app->setup.station, finder->lang, text,
                                       app->setup.now};
    const struct search_hit *hits =
        (is_heard ? search_ask_heard : search_ask)(app->setup.search, &question, &arena, &n);
    const struct results_reader reader = {&by, app_agenda_source(app), FINDER_HITS_MAX, can_open,
                                          app};
    struct search_results results = search_results_choose(&reader, hits, n);
    /* Offers of other stations are added only if there is no crisis, so that a visitor in a crisis
     * is not sent away. */
    if (finder->crisis == CRISIS_NONE) {
        hits = search_ask_elsewhere(app->setup.search, &question, elsewhere_get(by.catalogue),
                                    is_heard, &arena, &n);
        search_results_add_elsewhere(&reader, &results, hits, n);
    }
    memcpy(finder->hits, results.hits, results.n * sizeof *results.hits);
    finder->n = results.n;
    finder->more = results.more;
    finder->state = results.is_found ? FINDER_FOUND : FINDER_NOTHING;
    arena_wipe(&arena);
    arena_fini(&arena);
}

/* Writes the typed text, followed by the pinyin that is not yet converted to characters. */
static void whole(const struct app *app, char out[FINDER_ASKED_SIZE])
{
    memset(out, 0, FINDER_ASKED_SIZE);
    (void)snprintf(out, FINDER_ASKED_SIZE, "%s%s", app->visit.finder.typed, typing_composed(app));
}

void finder_refresh(struct app *app)
{
    struct finder *finder = &app->visit.finder;
    whole(app, finder->asked);
    finder->lang = app->visit.lang;
    finder->n = finder->more = 0;
    finder->state = FINDER_EMPTY;
    finder->crisis = CRISIS_NONE;
    app->is_stale = true;
    if (finder->asked[strspn(finder->asked, " ")] == '\0') {
        missed_end_search(app);
        finder->is_private = false;
        return;
    }
    finder->crisis = crisis_find(finder->asked);
    if (finder->crisis != CRISIS_NONE) {
        missed_note_crisis(app);
    }
    finder->state = FINDER_NOTHING;
    if (app->setup.search != nullptr && app->setup.catalogue != nullptr) {
        ask(app, finder->asked, false);
    }
}

void finder_follow(struct app *app, [[maybe_unused]] struct effects *effects)
{
    struct finder *finder = &app->visit.finder;
    char now[FINDER_ASKED_SIZE];
    SCOPED_WIPE(now);
    whole(app, now);
    /* Deleting characters does not make a new search text. The longer text still counts as what the
     * visitor searched for. */
    bool is_new_text = !str_starts(finder->asked, now);
    if (!str_equal(now, finder->asked) || finder->lang != app->visit.lang) {
        /* Keep the crisis help when pinyin is converted to characters, because the visitor may have
         * picked a wrong candidate. */
        bool is_converted = is_new_text && !str_starts(now, finder->asked);
        enum crisis before = is_converted ? finder->crisis : CRISIS_NONE;
        finder_refresh(app);
        finder->crisis = finder->crisis != CRISIS_NONE ? finder->crisis : before;
        /* Go to the first page, where the crisis help is shown. */
        if (finder->crisis != CRISIS_NONE) {
            app_location_mutable(app)->page = 0;
        }
    }
    if (is_new_text) {
        missed_note_text(app);
    }
}

void finder_set(struct app *app, const char *text)
{
    wipe_memory(app->visit.finder.typed, sizeof app->visit.finder.typed);
    app->visit.finder.is_private = false;
    (void)str_copy(app->visit.finder.typed, sizeof app->visit.finder.typed, text);
    finder_refresh(app);
    missed_note_text(app);
}

/* Drops the voice search's results that score far below the best, because every result is read
 * aloud. If the words suggest a crisis, only the best result stays beside the crisis help, in case
 * they were meant harmlessly. */
static void keep_best(struct finder *finder)
{
    static const float share_least = 0.4F;
    while (finder->n > 1 &&
           (finder->crisis != CRISIS_NONE ||
            finder->hits[finder->n - 1].score < share_least * finder->hits[0].score)) {
        finder->n--;
    }
}

void finder_set_heard(struct app *app, const char *transcript)
{
    struct finder *finder = &app->visit.finder;
    finder_wipe(app);
    finder->lang = app->visit.lang;
    finder->crisis = crisis_find_heard(transcript);
    finder->state = FINDER_NOTHING;
    app->is_stale = true;
    if (app->setup.search != nullptr && app->setup.catalogue != nullptr) {
        ask(app, transcript, true);
        keep_best(finder);
    }
}
