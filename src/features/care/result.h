/* The results that an entry of a care file can have. */
#ifndef FEATURES_CARE_RESULT_H
#define FEATURES_CARE_RESULT_H

#include "features/care/content.h"

#define CARE_RESULT_LIST(X)                                                                        \
    X(SEEN, "seen")             /* 见到了 */                                                       \
    X(NO_ANSWER, "no_answer")   /* 没开门: the visit stays due */                                  \
    X(PHONED, "phoned")         /* 电话; in a visit's place it counts for half its rhythm */       \
    X(UNANSWERED, "unanswered") /* 没人接 */                                                       \
    X(LATER, "later")           /* 改天: it counts once between two contacts */                    \
    X(AWAY, "away")             /* known to be elsewhere: all rests */                             \
    X(HOSPITAL, "hospital")     /* 住院: for longer */                                             \
    X(MOVED, "moved")           /* 搬走: so says the register then */                              \
    X(OPEN, "open")             /* 拉开 */                                                         \
    X(SHUT, "shut")             /* 未拉开 */                                                       \
    X(UNSEEN, "unseen")         /* 没去看 */                                                       \
    X(HOME, "home")             /* 出院回家了: somebody has said so, which is no contact */        \
    X(REACHED, "reached")       /* in an emergency response; it counts like `phoned` */            \
    X(UNREACHED, "unreached")   /* in an emergency response */                                     \
    X(ELSEWHERE, "elsewhere")   /* 联系上了，还在外面: a contact that ends no absence */           \
    X(EVACUATED, "evacuated")   /* 已转移: a contact, and an absence until the response ends */    \
    X(GOING, "going")           /* 我去: the member takes the case */                              \
    X(PLANNED, "planned")       /* 要出门: an absence is announced or called off; no news */       \
    X(MET, "met") /* 见到了，还在外面: only a button, whose entry has the result `seen` */
#define CARE_RESULT_ENUM(name, word) CARE_##name,
enum care_result { CARE_RESULT_LIST(CARE_RESULT_ENUM) CARE_RESULT_COUNT };
#undef CARE_RESULT_ENUM

const char *care_result_word(enum care_result result);
/* Returns the enum care_result that the word names, or -1. */
int care_result_parse(const char *word);
/* Returns whether this way of care (a visit, a call or a look at the curtain) can have this
 * result. */
bool care_result_fits(enum care_result result, enum care_way way);
/* Returns whether the result means that the resident was seen or heard. The macros list the same
 * results for SQL. */
bool care_result_is_contact(int result);
#define CARE_CONTACT_WORDS "'seen', 'phoned', 'reached', 'elsewhere', 'evacuated'"
#define CARE_CONTACT_RESULTS "(" CARE_CONTACT_WORDS ")"
/* SQL list of the results that only announce an intention, and are neither a check nor an attempt
 * at one. */
#define CARE_INTENTIONS "('going', 'planned')"
/* SQL list of the results that are a contact, or say where the resident is. */
#define CARE_NEWS_RESULTS "(" CARE_CONTACT_WORDS ", 'away', 'hospital')"
/* SQL list of the contacts that the check list of an emergency response records. */
#define CARE_CHECK_RESULTS "('reached', 'elsewhere', 'evacuated')"
/* SQL list of the contacts that the figures count. */
#define CARE_COUNTED_RESULTS "('seen', 'phoned')"

/* Returns whether the op `reach`, which records a check on a resident in an emergency, carries this
 * result in its separate field `exact`. Stored ops and rows may have it in that field too. */
static inline bool care_result_needs_exact(int result)
{
    return result == CARE_ELSEWHERE || result == CARE_EVACUATED;
}

#endif
