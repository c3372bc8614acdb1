/* Remembers the final text of a visitor's search that found nothing useful, and hands it to the
 * usage statistics (use_counter.h) when the search is over. Main thread. */
#ifndef KIOSK_APP_MISSED_H
#define KIOSK_APP_MISSED_H

#include "core/domain/session.h"
#include "features/missed_words/missed_words.h"

struct app;

/* The current search. It is part of the search screen's state (the finder). */
struct missed_search {
    char words[MISSED_WORDS_SIZE]; /* the cleaned search words; "" if there is nothing to report */
    bool is_missed;
    /* the id of the request form into which the search words were copied, or "" */
    char form[CONTENT_ID_SIZE];
};

/* Call this when the search field has a new text that is not just a shortened one. */
void missed_note_text(struct app *app);
/* Call this when the search text suggests a personal crisis. No search words are then recorded for
 * the usage statistics until the search field has been emptied. */
void missed_note_crisis(struct app *app);
/* Call this when the visitor opens one of the results. */
void missed_note_opened(struct app *app);
/* Call this when the visitor opens this request's form with the search words in it. */
void missed_note_form(struct app *app, const char *request);
/* Call this when the search is over. */
void missed_end_search(struct app *app);
/* Call this after each event. A search whose words were sent in a form counts as failed, whatever
 * it found. */
void missed_follow(struct app *app);

#endif
