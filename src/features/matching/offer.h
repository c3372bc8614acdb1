/* What partners and neighbours offer, and jobs. Partners' standing offers are
 * content; the rest staff enter, and it stands for as many days as content says unless they confirm
 * it. Whom to ring about it stands in an envelope, whose days begin to run when the offer is over.
 *
 *   offer_enter  by station sort what [what_en kinds grids times partner] [employer place pay]
 *                [ticket]   of the request by which it was handed in: that is done with this, and
 *                           its envelope is the offer's
 *                [op]       of the one that it corrects
 *                envelope {name phone}
 *   offer_renew  by op      it still stands; also up to OFFER_LAPSED_S after it has lapsed
 *   offer_end    by op
 *   offer_look   by op      puts on record who read whom to ring
 *
 * An offer follows the request that handed it in: `done` enters it as it was filed, and a reopening
 * ends it. A `need_order` for its last item, or with "last", takes it off the list. It returns when
 * that order is recalled or its need is given up, or by offer_renew.
 *
 * All need RIGHT_EDIT at its station. A terminal shows its own at once, and takes them back if the
 * hub refuses. Any thread that has a store. */
#ifndef FEATURES_MATCHING_OFFER_H
#define FEATURES_MATCHING_OFFER_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/request.h"
#include "core/store/store.h"
#include "features/matching/content.h"

enum offer_sort { OFFER_RESOURCE, OFFER_SKILL, OFFER_JOB, OFFER_SORT_COUNT };
const char *offer_sort_word(enum offer_sort sort);
/* False: the word is none of them. */
bool offer_sort_parse(const char *word, enum offer_sort *out);

/* The check of core/domain/public_words.h. Pay may be a range, such as 4000-6000. */
bool offer_words_have_phone(const char *text, bool is_pay);

enum {
    OFFER_WORDS_MOST = 24, /* characters of a text that is typed */
    OFFER_SET_SIZE = 72,
    OFFER_ERASE_DAYS = 30,
    OFFER_REMIND_S = 3 * DAY_S, /* before it lapses */
    OFFER_LAPSED_S = 14 * DAY_S,
};

/* Texts are never NULL; kinds, grids and times are sets (features/matching/content.h). */
struct offer {
    const char *id; /* of the op that entered it, hexadecimal; PARTNER.OFFER of content's */
    const char *station;
    enum offer_sort sort;
    const char *kinds, *grids, *times;
    const char *partner; /* "": a private person's, or a job */
    struct text what;
    const char *employer, *place, *pay; /* of a job */
    int64_t contact;                    /* hub: the op with its envelope; 0: there is none */
    instant checked_at, until;          /* 0: it is content's */
    bool is_ended;
    bool is_given;      /* It has ended because its last item was ordered, and may come back. */
    const char *ticket; /* of the request that handed it in */
};
enum { OFFER_GIVEN = 2 }; /* in the column is_ended */

/* Those of the station that are not ended and had not lapsed at `since`: content's, then the one
 * checked last first. In the arena. */
const struct offer *offer_list_at(struct store *store, const struct catalogue *catalogue,
                                  const char *station, instant since, struct arena *arena,
                                  size_t *len);
/* Also one that is over; NULL: there is none. */
const struct offer *offer_by_id(struct store *store, const struct catalogue *catalogue,
                                const char *id, struct arena *arena);
bool offer_stands(const struct offer *offer, instant now);
/* How long one of this sort stands; 0: the station has none such. */
int32_t offer_days(const struct matching *matching, enum offer_sort sort);
/* Whether a giver's request is open and not listed, or completed and was never listed. */
bool offer_may_enter(struct store *store, const char *ticket, enum request_state state);

/* ---- in words, for everybody ---- */
/* The partner or employer; of a private person no more than that it is a neighbour. */
const char *offer_from_words(const struct catalogue *catalogue, const struct offer *offer,
                             enum lang lang, struct arena *arena);
const char *offer_kinds_words(const struct catalogue *catalogue, const char *kinds, enum lang lang,
                              struct arena *arena);
const char *offer_grids_words(const struct catalogue *catalogue, const char *grids, enum lang lang,
                              struct arena *arena);
const char *offer_times_words(const char *times, enum lang lang, struct arena *arena);
/* The same of one offer: a job that names none is not for any time. */
const char *offer_when_words(const struct offer *offer, enum lang lang, struct arena *arena);
/* The station's grid with this id, or NULL; station "": any's. */
const struct grid *offer_find_grid(const struct catalogue *catalogue, const char *station,
                                   const char *id);

#endif
