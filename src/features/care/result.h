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
    X(MET, "met")               /* 见到了，还在外面: a button that enters `seen` */
#define CARE_RESULT_ENUM(name, word) CARE_##name,
enum care_result { CARE_RESULT_LIST(CARE_RESULT_ENUM) CARE_RESULT_COUNT };
#undef CARE_RESULT_ENUM

const char *care_result_word(enum care_result result);
/* -1 when word is none of them. */
int care_result_parse(const char *word);
/* Whether that can come of going about it in this way. */
bool care_result_fits(enum care_result result, enum care_way way);
/* Whether somebody has seen or heard the resident; and the same results as a list in SQL. */
bool care_result_is_contact(int result);
#define CARE_CONTACT_WORDS "'seen', 'phoned', 'reached', 'elsewhere', 'evacuated'"
#define CARE_CONTACT_RESULTS "(" CARE_CONTACT_WORDS ")"
/* The entries that are neither a check nor an attempt at one. */
#define CARE_INTENTIONS "('going', 'planned')"
/* A contact, or word of where she is. */
#define CARE_NEWS_RESULTS "(" CARE_CONTACT_WORDS ", 'away', 'hospital')"
/* The contacts that the list of an emergency response records. */
#define CARE_CHECK_RESULTS "('reached', 'elsewhere', 'evacuated')"
/* The contacts that the figures count. */
#define CARE_COUNTED_RESULTS "('seen', 'phoned')"

/* The op `reach` gives these results in the field `exact`, as stored ops and rows may. */
static inline bool care_result_needs_exact(int result)
{
    return result == CARE_ELSEWHERE || result == CARE_EVACUATED;
}

#endif
