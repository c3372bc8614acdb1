#include "kiosk/app/missed.h"

#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/wipe.h"
#include "kiosk/app/app.h"

void missed_note_text(struct app *app)
{
    struct finder *finder = &app->visit.finder;
    wipe_memory(&finder->missed, sizeof finder->missed);
    if (finder->is_private || !missed_words_clean(finder->asked, finder->missed.words)) {
        wipe_memory(finder->missed.words, sizeof finder->missed.words);
    }
    finder->missed.is_missed = finder->state == FINDER_NOTHING;
}

void missed_note_crisis(struct app *app)
{
    app->visit.finder.is_private = true;
    wipe_memory(&app->visit.finder.missed, sizeof app->visit.finder.missed);
}

void missed_note_opened(struct app *app)
{
    wipe_memory(&app->visit.finder.missed, sizeof app->visit.finder.missed);
}

void missed_note_form(struct app *app, const char *request)
{
    struct missed_search *search = &app->visit.finder.missed;
    (void)str_copy(search->form, sizeof search->form, request);
}

static bool is_new_in_visit(struct missed_visit *visit, const char *words)
{
    if (visit->n >= MISSED_PER_VISIT) {
        return false;
    }
    uint64_t hash = hash_text(HASH_BEGIN, words);
    for (size_t i = 0; i < visit->n; i++) {
        if (visit->hashes[i] == hash) {
            return false;
        }
    }
    visit->hashes[visit->n++] = hash;
    return true;
}

void missed_end_search(struct app *app)
{
    struct missed_search *search = &app->visit.finder.missed;
    if (search->is_missed && search->words[0] != '\0' &&
        is_new_in_visit(&app->visit.missed, search->words)) {
        memcpy(app->lasting.missed.words, search->words, sizeof search->words);
    }
    wipe_memory(search, sizeof *search);
}
