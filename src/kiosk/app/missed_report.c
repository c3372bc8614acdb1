/* Submits the words that missed.c has noted. */
#include <stdio.h>
#include <stdlib.h>

#include "base/str.h"
#include "base/wipe.h"
#include "kiosk/app/missed.h"
#include "kiosk/app/screen.h"
#include "kiosk/app/visit.h"

/* Nothing wipes an untouched home screen, so after this pause the next search is a new visit's. */
enum { NEXT_VISIT_MS = 60 * 1000 };

/* Nobody waits for the hub's verdict, so the intent is made as if the kiosk were offline. */
static void submit(struct app *app, struct effects *effects)
{
    struct intent *intent = app->lasting.missed.intent = xalloc(sizeof *intent);
    *intent = (struct intent){.id = app_number(app),
                              .kind = OP_SEARCH_MISS,
                              .link = INTENT_LINK_OFFLINE,
                              .is_whole = true,
                              .whole.body = "{}",
                              .person.erase_days = MISSED_WORDS_DAYS};
    /* Cleaned words contain nothing that JSON would escape. */
    (void)snprintf(intent->person.json, sizeof intent->person.json, "{\"words\":\"%s\"}",
                   app->lasting.missed.words);
    effects_add(effects, &(struct effect){.kind = EFFECT_SUBMIT, .intent = intent});
}

void missed_follow(struct app *app, struct effects *effects)
{
    struct missed_search *search = &app->visit.finder.missed;
    struct missed_report *report = &app->lasting.missed;
    const struct submission *submission = &app->visit.submission;
    if (submission->state == SUBMISSION_SENT && submission->intent.kind == OP_FILE &&
        str_equal(submission->intent.file.request, search->form)) {
        search->is_missed = true;
    }
    if (report->words[0] != '\0' && report->intent == NULL) {
        if (!app->link.is_refused) {
            submit(app, effects);
        }
        wipe_memory(report->words, sizeof report->words);
    }
    if (app->visit.missed.n > 0 && !visit_is_on(app) &&
        app->setup.at_ms - app->lasting.touched_ms >= NEXT_VISIT_MS) {
        wipe_memory(&app->visit.missed, sizeof app->visit.missed);
    }
}

void missed_drop_report(struct app *app)
{
    struct intent *intent = app->lasting.missed.intent;
    if (intent != NULL) {
        wipe_memory(intent, sizeof *intent);
        free(intent);
        app->lasting.missed.intent = NULL;
    }
}

bool missed_answered(struct app *app, const struct event *event)
{
    if (event->answer->kind != OP_SEARCH_MISS) {
        return false;
    }
    missed_drop_report(app);
    return true;
}
