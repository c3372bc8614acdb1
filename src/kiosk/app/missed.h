/* Notes the final words of a visitor's failed search, and leaves them for use_counter.h when the
 * search is over. Main thread. */
#ifndef KIOSK_APP_MISSED_H
#define KIOSK_APP_MISSED_H

#include "core/domain/session.h"
#include "features/missed_words/missed_words.h"

struct app;

/* The search in hand. It is a part of the finder. */
struct missed_search {
    char words[MISSED_WORDS_SIZE]; /* cleaned; "" if there is nothing to report */
    bool is_missed;
    char form[CONTENT_ID_SIZE]; /* the request into which the words were copied, or "" */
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
/* Call this after each event. Words that were sent in a form had no answer, whatever they found. */
void missed_follow(struct app *app);

#endif
