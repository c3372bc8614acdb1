/* Finds what a station offers by what a visitor types: characters, pinyin with the usual slips,
 * initials, English, and mixtures of them.
 *
 *   index.c   splits the texts of items and of the vocabulary into phrases of symbols
 *   links.c   decides which items serve each subject of the vocabulary
 *   typed.c   lists the symbols that each part of the typed text may stand for
 *   match.c   finds the phrases, or parts of them, that the typed text contains
 *   rank.c    splits the typed text into words, and adds up what they say about each item
 *
 * The neighbours' offers have a second index, made from stand_in.c.
 *
 * crisis.h is asked beside it, and changes no result.
 *
 * The index is kept in memory until the content changes. The search never logs or keeps the typed
 * text. Only one thread at a time may use a search. */
#ifndef SERVICE_SEARCH_SEARCH_H
#define SERVICE_SEARCH_SEARCH_H

#include <stddef.h>

#include "base/lang.h"
#include "core/content/catalogue/catalogue.h"
#include "core/domain/session.h"
#include "service/search/functions.h"

/* the most letters and characters that a search reads; the rest is ignored */
enum { SEARCH_TYPED_MAX = 60 };

struct search_hit {
    enum search_function function; /* FUNCTION_NONE for an item of the content */
    enum content_kind kind;        /* CONTENT_STATION for an offer of a neighbouring station */
    char id[CONTENT_ID_SIZE];
    float score; /* the higher, the better */
    /* The station seems to lack what was asked for, so this hit is only related to it. All hits of
     * one search have the same value. */
    bool is_only_related;
};

struct search_question {
    const struct catalogue *catalogue;
    const char *station;
    /* the language of the screen; words of the other language count a little less */
    enum lang lang;
    const char *typed;
    instant now; /* Items that are not on offer at this time are left out. 0 keeps all items. */
};

struct search;

void search_create(struct search **out);
void search_destroy(struct search *search);
/* Builds the index unless it is up to date, so that the next query need not. Returns whether it
 * did. */
bool search_prepare(struct search *search, const struct catalogue *catalogue, const char *station);

/* Returns every item that fits, the best first, in the arena. */
struct search_hit *search_ask(struct search *search, const struct search_question *question,
                              struct arena *arena, size_t *n);
/* Returns the name of the hit's kind of content, or "function" for one of the kiosk's own
 * functions. */
const char *search_hit_kind(const struct search_hit *hit);

#endif
