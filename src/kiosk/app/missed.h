/* Notes what a visitor finally looked for in vain, and submits it when the search is over
 * (features/missed_words/missed_words.h). Main thread. */
#ifndef KIOSK_APP_MISSED_H
#define KIOSK_APP_MISSED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/domain/session.h"
#include "features/missed_words/missed_words.h"

struct app;
struct effects;
struct event;
struct intent;

/* A visit reports at most so many different searches. */
enum { MISSED_PER_VISIT = 8 };

/* The search in hand. It is a part of the finder. */
struct missed_search {
    char words[MISSED_WORDS_SIZE]; /* cleaned; "" if there is nothing to report */
    bool is_missed;
    char form[CONTENT_ID_SIZE]; /* the request into which the words were copied, or "" */
};

/* What this visit has reported, so that it counts once for the same words. */
struct missed_visit {
    uint64_t hashes[MISSED_PER_VISIT];
    size_t n;
};

/* The report that is on its way to the worker. It outlives the visit. */
struct missed_report {
    char words[MISSED_WORDS_SIZE];
    struct intent *intent; /* NULL while none is under way */
};

/* The finder has a new text, which is not just a shortened one. */
void missed_note_text(struct app *app);
/* The text tells of a crisis, so nothing is reported until the field has been emptied. */
void missed_note_crisis(struct app *app);
/* The visitor has opened one of the results. */
void missed_note_opened(struct app *app);
/* The visitor has opened this request's form with the words in it. */
void missed_note_form(struct app *app, const char *request);
/* The search is over. */
void missed_end_search(struct app *app);

/* ---- missed_report.c ---- */

/* Call this after each event. */
void missed_follow(struct app *app, struct effects *effects);
/* Returns whether the event answers the report. */
bool missed_answered(struct app *app, const struct event *event);
/* Wipes and frees the report that is under way. */
void missed_drop_report(struct app *app);

#endif
