/* Walls: where what residents have asked for stands in public, and how neighbours answer it. The
 * rules of catalogue.h hold. */
#ifndef FEATURES_WALL_CONTENT_H
#define FEATURES_WALL_CONTENT_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/ever.h"

/* How neighbours answer what stands on it. */
enum wall_manner {
    WALL_CLAIM,   /* one of them takes it on, by the request `answers`, until that is due */
    WALL_SUPPORT, /* by one touch; everybody reads how many did */
    WALL_OPINION, /* by a touch on a phrase, or by the request `answers`; only staff read them */
};

struct wall_phrases {
    const struct text *list;
    size_t len;
};

/* The first is dated by posting, the last ends the posting; of WALL_CLAIM the second is the claim.
 */
enum { WALL_STEPS_MAX = 6, WALL_STEP_CLAIM = 1 };
struct wall_step {
    const char *id;
    struct text name;
    struct wall_phrases phrases; /* for staff, to say what came of it */
};

struct wall {
    const char *id, *station;
    const char *page;    /* for which it is shown; gives it name, line and icon */
    const char *request; /* by which something is proposed */
    const char *answers; /* a request, or "" */
    const char *follows; /* the request by which a posting is followed, or "" */
    const char *series;  /* the meeting at which it is talked over, or "" */
    enum wall_manner manner;
    bool is_by_phone;              /* Neighbours may claim a posting on their own phones. */
    const struct wall_step *steps; /* at least two */
    size_t steps_len;
    struct wall_phrases phrases, funds; /* for staff: public words, where the money comes from */
    const struct option *opinions;      /* they have id and name */
    size_t opinions_len;
    /* Words that would tell who it is; where there are any, the wall is anonymous. */
    const char *const *never;
    size_t never_len;
};

/* NULL: there is none; `catalogue` may be NULL. */
const struct wall *catalogue_find_wall(const struct catalogue *catalogue, const char *id);
const struct wall *catalogue_wall_of_page(const struct catalogue *catalogue, const char *station,
                                          const char *page);
/* The wall without whose posting this request means nothing, such as a claim; or NULL. */
const struct wall *catalogue_wall_answered_by(const struct catalogue *catalogue,
                                              const char *station, const char *request);
/* Whether this kind of request is a neighbour's claim, also on a retired wall. */
bool wall_is_claimed_by(const struct catalogue *catalogue, const char *request);
/* Tickets keep a wall's words in Chinese. This translates its steps and ready phrases, and notes
 * that the program wrote. Anything else is returned as it is. */
const char *wall_translate(const struct catalogue *catalogue, struct arena *arena, enum lang lang,
                           const char *words);
/* Separates a step's name from its words in a note. */
#define WALL_NOTE_JOINT " · "
/* For records: these also find a retired object (core/store/records/retired.h). */
const struct wall *catalogue_recall_wall(const struct catalogue *catalogue, const char *id);
const struct page *wall_recall_page(const struct catalogue *catalogue, const struct wall *wall);
/* -1: it has none such. */
int wall_find_step(const struct wall *wall, const char *id);

/* Why words must not stand on it. */
enum wall_leak { WALL_LEAK_NONE, WALL_LEAK_PHONE, WALL_LEAK_WORD };
/* A phone number on any wall; on an anonymous one also an estate's name or one of `never`, which is
 * *word then. Names of people are for staff to keep out. */
enum wall_leak wall_find_leak(const struct catalogue *catalogue, const struct wall *wall,
                              const char *words, const char **word);

CATALOGUE_LIST(catalogue_walls, struct wall, CONTENT_WALL)
CATALOGUE_EVER(catalogue_wall_ever, struct wall, CONTENT_WALL)

extern const struct schema wall_schema;
extern const struct catalogue_part wall_catalogue;

#endif
